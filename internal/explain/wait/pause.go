package wait

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/explain/criticalpath"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/sim"
)

// Pause returns in order of time the causes of a pause of all writes that is too short to be an incident. path is its
// critical path, if that is known.
func Pause(ev *sample.Evidence, from, to sim.Time, path []Stretch) []sample.Span {
	lanes, _ := ev.Lanes(sample.Scope{})
	end := to
	for _, k := range lanes {
		for _, x := range sample.Within(ev.Log[k], from, to) {
			if x.Seen > to { // it was found after the pause
				end = max(from, min(end, x.From))
			}
		}
	}
	spans := longestFirst(exactly(ev, sample.Scope{}, from, end))
	whole := span{From: from, To: to}
	guessed := slices.ContainsFunc(spans, func(x span) bool { return is(x.Cause, forecast) })
	for _, t := range path {
		if t.takesMostOf(whole) && (len(spans) == 0 || (guessed && t.End == criticalpath.Stop)) { // a pause can be over before the next sample
			whole.Cause = onPath.On(t.Host, t.Text)
			return []span{whole}
		}
	}
	slices.SortStableFunc(spans, func(a, b span) int { return cmp.Compare(a.From, b.From) })
	return spans
}
