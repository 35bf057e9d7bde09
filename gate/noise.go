package gate

import (
	"math"
	"slices"
)

// A comparison tests dozens of figures, so each test must rarely fire by chance. With ten seeds a side, each of the two
// below does so about once in 200 times or less, before budgets and floors (go test ./gate -run ErrorRates -v).
const (
	// standardErrors is by how many of them two means must differ.
	standardErrors = 4
	// rarely is the highest probability with which chance may put the worst runs all on the new side. It takes six of ten seeds
	// that are worse than the baseline's worst, or seven of thirty.
	rarely = 0.01
	// fewestPairs is how many seeds it takes to estimate the noise from their differences.
	fewestPairs = 5
)

// evidence is how sure it is that a figure has got worse.
type evidence int

const (
	absent evidence = iota
	weak            // chance could explain it, but hardly
	strong
)

// shift is the values of a figure before and after a change. Higher is worse.
type shift struct {
	before, after []float64
	// paired says that both sides have the same seeds, in the same order.
	paired bool
	// tolerance is the rise that does not matter, and noise one that chance is known to cause.
	tolerance, noise float64
}

func (s shift) reversed() shift {
	s.before, s.after = s.after, s.before
	return s
}

func (s shift) rise() float64 { return mean(s.after) - mean(s.before) }

// evidence tests whether the figure is worse by more than the tolerance: in its mean, or on so many seeds that chance
// does not explain it.
func (s shift) evidence() evidence {
	rise, worst, spread := s.rise(), slices.Max(s.before), s.standardError()
	matters := rise > s.tolerance
	switch {
	case matters && rise > max(standardErrors*spread, s.noise):
		return strong
	case s.chanceOf(s.above(worst+max(s.tolerance, s.noise))) <= rarely:
		return strong
	case matters && (rise > standardErrors*spread/2 || s.above(2*worst-slices.Min(s.before)+s.tolerance) > 0):
		return weak // half way there, or a seed lies further out than the baseline's range is wide
	}
	return absent
}

// standardError is that of the difference of the means; 0 if a side has one seed. Where a seed gives similar runs on
// both sides, the differences seed by seed vary less than the values do, and give the smaller error.
func (s shift) standardError() float64 {
	if len(s.before) < 2 || len(s.after) < 2 {
		return 0
	}
	squared := varianceOfMean(s.before) + varianceOfMean(s.after)
	if s.paired && len(s.before) >= fewestPairs {
		differences := slices.Clone(s.after)
		for i, v := range s.before {
			differences[i] -= v
		}
		squared = min(squared, varianceOfMean(differences))
	}
	return math.Sqrt(squared)
}

// above counts the new values beyond a limit.
func (s shift) above(limit float64) (n int) {
	for _, v := range s.after {
		if v > limit {
			n++
		}
	}
	return n
}

// chanceOf is the probability that the n worst of all values are new ones, if both sides come from one distribution.
func (s shift) chanceOf(n int) float64 { return chanceOfAllNew(n, len(s.before), len(s.after)) }

func chanceOfAllNew(n, before, after int) float64 {
	p := 1.0
	for i := 0; i < n && p > 0; i++ {
		p *= float64(after-i) / float64(before+after-i)
	}
	return p
}

func mean(values []float64) (sum float64) {
	for _, v := range values {
		sum += v
	}
	return sum / float64(len(values))
}

func varianceOfMean(values []float64) (sum float64) {
	m, n := mean(values), float64(len(values))
	for _, v := range values {
		sum += float64((v - m) * (v - m)) // the conversion keeps the compiler from fusing, which differs between CPUs
	}
	return sum / (n - 1) / n
}
