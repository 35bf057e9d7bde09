package sweep

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// span are the seeds from first to last.
type span struct{ first, last uint64 }

// parseSpans reads 7, 1..20 and lists of both.
func parseSpans(text string) (out []span, err error) {
	for part := range strings.SplitSeq(text, ",") {
		first, last, isRange := strings.Cut(part, "..")
		s := span{}
		s.first, err = strconv.ParseUint(first, 10, 64)
		s.last = s.first
		if err == nil && isRange {
			s.last, err = strconv.ParseUint(last, 10, 64)
		}
		if err != nil {
			return nil, i18n.Errorf("%q is neither a number (20) nor a range (1..20)", part)
		}
		if s.last < s.first {
			return nil, i18n.Errorf("%q ends before it begins", part)
		}
		out = append(out, s)
	}
	return out, nil
}

// joined puts spans in order and makes one of those that overlap or touch.
func joined(list []span) (out []span) {
	slices.SortFunc(list, func(a, b span) int { return cmp.Compare(a.first, b.first) })
	for _, s := range list {
		if n := len(out) - 1; n >= 0 && (s.first <= out[n].last || s.first == out[n].last+1) {
			out[n].last = max(out[n].last, s.last)
			continue
		}
		out = append(out, s)
	}
	return out
}

func spansText(list []span) string {
	var parts []string
	for _, s := range list {
		part := strconv.FormatUint(s.first, 10)
		if s.last > s.first {
			part += ".." + strconv.FormatUint(s.last, 10)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, ",")
}

// ErrSeeds says that a call names too many seeds.
var ErrSeeds = i18n.Errorf("too many seeds")

// ParseSeeds reads a list of seeds and ranges, such as 7,10..20, in the order in which it is written. text names the same
// seeds in their shortest form.
func ParseSeeds(from string, most int) (seeds []uint64, text string, err error) {
	list, err := parseSpans(from)
	if err != nil {
		return nil, "", err
	}
	all := joined(slices.Clone(list))
	n := uint64(0)
	for _, s := range all {
		if s.last-s.first >= uint64(most) || n+s.last-s.first >= uint64(most) {
			return nil, "", i18n.Errorf("%w: the limit is %d per command", ErrSeeds, most)
		}
		n += s.last - s.first + 1
	}
	seeds = make([]uint64, 0, n)
	for i, s := range list {
		for k := range s.last - s.first + 1 {
			seed := s.first + k
			if !slices.ContainsFunc(list[:i], func(s span) bool { return s.first <= seed && seed <= s.last }) {
				seeds = append(seeds, seed)
			}
		}
	}
	return seeds, spansText(all), nil
}

// seedsOf finds the seeds within what was swept.
var seedsOf = regexp.MustCompile(`\bseeds (\d[\d.,]*\d|\d)`)

// familyOf is what is swept without its seeds: two files with the same are of one sweep.
func familyOf(what string) string { return seedsOf.ReplaceAllString(what, "seeds") }

// widened is what is swept with the seeds of both. They are of one sweep.
func widened(a, b string) string {
	x, y := seedsOf.FindStringSubmatch(a), seedsOf.FindStringSubmatch(b)
	if x == nil || y == nil {
		return a
	}
	p, err := parseSpans(x[1])
	q, err2 := parseSpans(y[1])
	if err != nil || err2 != nil {
		return a
	}
	return strings.Replace(a, x[0], "seeds "+spansText(joined(append(p, q...))), 1)
}
