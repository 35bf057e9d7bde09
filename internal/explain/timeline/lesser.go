package timeline

import (
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file chooses the incidents that are left to -v.

// maxIncidents is how many incidents of each side are on the first screen: the worst ones.
const maxIncidents = 5

// isLesser reports whether group k is left off the first screen.
func (b *builder) isLesser(groups []incidentGroup, k int) bool {
	in := groups[k].main
	if slices.ContainsFunc(groups[:k], func(g incidentGroup) bool { return b.isAftershock(in, g.main) }) {
		return true
	}
	if isLongest(in, b.result.Incidents) {
		return false
	}
	place, _ := placeOf(groups, k)
	return place >= maxIncidents && !hasNewCause(groups, k) && !precedesShown(groups, k) ||
		slices.ContainsFunc(groups[:k], func(g incidentGroup) bool { return isInterlude(in, g.main) })
}

func (b *builder) hasLesser(groups []incidentGroup, side result.Side) bool {
	for k, g := range groups {
		if g.main.Side == side && b.isLesser(groups, k) {
			return true
		}
	}
	return false
}

// isInterlude reports whether an incident is lag between or beside the stalls of a longer downtime of the same group.
func isInterlude(in, of *result.Incident) bool {
	from, to := extent(of)
	return in.Kind == result.Lagging && of.Kind == result.Down && in.Subscriber == of.Subscriber && in.Length() < of.Length() &&
		in.From >= from && in.From < to-slack
}

// isAftershock reports whether an incident is brief, and begins after a far longer one of the same clients without a new fault.
func (b *builder) isAftershock(in, of *result.Incident) bool {
	return in.Side == of.Side && in.Subscriber == of.Subscriber && !in.Open && in.Repeats == 0 && in.From >= of.From-slack &&
		in.Length() < min(result.Int(5), of.Length()/4) && !slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool {
		return f.From > timeOf(of.From+slack) && f.From < timeOf(in.To)
	})
}

// isLongest reports whether an incident is the longest of its side and kind, whose length the table may show.
func isLongest(in *result.Incident, all []result.Incident) bool {
	return !slices.ContainsFunc(all, func(o result.Incident) bool { return o.Side == in.Side && o.Kind == in.Kind && o.Worse(in) })
}

// hasNewCause reports whether group k is long, and no worse one of its side has the same main cause.
func hasNewCause(groups []incidentGroup, k int) bool {
	in := groups[k].main
	cause := func(in *result.Incident) string { return hostName.ReplaceAllString(ledger.MainReason(in).Text.En, "") }
	return in.Length() >= result.Int(5) && in.Messages > fewMessages && !slices.ContainsFunc(groups[:k], func(g incidentGroup) bool {
		return g.main.Side == in.Side && cause(g.main) == cause(in)
	})
}

// precedesShown reports whether group k is the first downtime of its partitions, and a shorter one of theirs is shown for its cause.
// That would seem to be their first.
func precedesShown(groups []incidentGroup, k int) (found bool) {
	in := groups[k].main
	for i, g := range groups {
		if o := g.main; i != k && o.Kind == result.Down && o.Side == in.Side && o.Subscriber == in.Subscriber && len(without(o.Partitions, in.Partitions)) < len(o.Partitions) {
			if o.From < in.From {
				return false
			}
			found = found || i > k && hasNewCause(groups, i)
		}
	}
	return found && in.Kind == result.Down
}

// hiddenAlike names the other subscribers that have a read incident of the same kind and period, which is left to -v.
func (b *builder) hiddenAlike(groups []incidentGroup, in *result.Incident) (others []i18n.Text) {
	for k, g := range groups {
		if o := g.main; o.Side == in.Side && o.Kind == in.Kind && o.Subscriber != in.Subscriber && o.Repeats == in.Repeats && slices.Equal(o.Partitions, in.Partitions) &&
			min(o.To, in.To)-max(o.From, in.From) > max(o.Length(), in.Length())/10*9 && b.isLesser(groups, k) {
			others = append(others, b.subscriber(o.Subscriber))
		}
	}
	return others
}
