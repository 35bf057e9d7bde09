package impact

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// This file compares the figures of a system without and with a change.

// Key is the name of a count in result.WorstSeed.Harms. Two kinds share their metric with another, and have their own name there.
func (f Figure) Key() string {
	if f.Harm == Expired || f.Harm == result.HarmWaiting {
		return string(f.Harm)
	}
	return f.Target()
}

// MeasureHighest returns, for each figure of the table, the highest value that any of some runs has, and the problems of all.
func MeasureHighest(runs ...*result.Result) result.WorstSeed {
	worst := result.WorstSeed{Writes: MeasureWorst(runs, result.WriteSide), Reads: MeasureWorst(runs, result.ReadSide), Harms: result.Metrics{}}
	for _, f := range figures {
		if n := f.Measure(f.FindWorst(runs)); f.Harm != "" && n > 0 {
			worst.Harms[f.Key()] = n
		}
	}
	for _, r := range runs {
		worst.Problems = sliceutil.AppendNew(worst.Problems, ListKinds(r)...)
	}
	return worst
}

// Recovers reports whether the cluster and its clients do so.
func Recovers(s result.WorstSeed) bool {
	return !slices.Contains(s.Problems, Stuck) && !s.Writes.Unrecovered && !s.Reads.Unrecovered
}

// IsClearlyLess reports whether a figure has fallen by over a fifth. Any change of timing can move it by a tenth.
func IsClearlyLess(after, before result.Number) bool { return after < before-before/5 }

// Improves reports whether a change leaves clearly less of a figure.
func (f Figure) Improves(without, with result.WorstSeed) bool {
	if f == Recovery {
		return !Recovers(without) && Recovers(with)
	}
	if f.Harm != "" {
		return IsClearlyLess(with.Harms[f.Key()], without.Harms[f.Key()])
	}

	before, after := without.Writes, with.Writes
	if f.Side == result.ReadSide {
		before, after = without.Reads, with.Reads
	}
	if f.Kind == result.Down {
		return (before.Unrecovered && !after.Unrecovered) || isShorter(after.Down, before.Down) ||
			(isShorter(after.Stopped, before.Stopped) && !Exceeds(after.Down.Length, before.Down.Length))
	}
	isMoreAvailable := IsClearlyLess(after.Unavailable, before.Unavailable) && after.Unavailable+result.Int(1) <= before.Unavailable
	return isMoreAvailable || IsClearlyLess(after.PeakLag, before.PeakLag)
}

// ImprovesAny reports whether a change leaves clearly less of any loss, downtime or failed sends, notable or not.
func ImprovesAny(without, with result.WorstSeed) bool {
	return slices.ContainsFunc(figures, func(f Figure) bool { return f.Rank <= RankFailed && f.Improves(without, with) })
}

// isShorter reports whether a period has ended, and is clearly shorter than another: by a fifth, and by a second.
func isShorter(after, before result.Extent) bool {
	return !after.Open && IsClearlyLess(after.Length, before.Length) && after.Length+result.Int(1) <= before.Length
}

// AddsLoss reports whether a change brings a kind of loss that no seed had, or clearly raises one. Messages that are lost only
// after delivery are no new kind in the place of messages that never arrived.
func AddsLoss(without, with result.WorstSeed) bool {
	missedMessages := slices.ContainsFunc(figures, func(f Figure) bool { return f.Rank == RankLoss && without.Harms[f.Key()] > 0 })
	return slices.ContainsFunc(figures, func(f Figure) bool {
		before, after := without.Harms[f.Key()], with.Harms[f.Key()]
		if !f.IsLoss() || (f.Rank == RankErased && before == 0 && missedMessages) {
			return false
		}
		chance := min(before, result.Int(FewMessages)) // any change of timing moves a few messages
		return IsClearlyLess(before, after) && after > before+chance
	})
}
