package ledger

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/interval"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	objections "github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// minRepeats is how often an incident must occur to be told once, with its count.
const minRepeats = 3

// skew is by how much consecutive incidents may overlap, because their partitions are served one after the other.
const skew = result.Number(1_000_000)

// Merge joins incidents that can be told as one: first those that lie within a longer one with the same causes, then
// those of similar length that hit the partitions of the longest at least three times. A joined incident has the times
// and the reasons of its longest member, so the headline figures change only if stray incidents add up. Incidents without
// a reason are only joined as repeats.
func Merge(list []result.Incident) []result.Incident {
	list = slices.Clone(list)
	slices.SortStableFunc(list, func(a, b result.Incident) int { return cmp.Compare(b.Length(), a.Length()) })
	var classes [][]*result.Incident
	index, rank := map[class]int{}, map[*result.Incident]int{}
	for i := range list {
		in := &list[i]
		c := class{in.Side, in.Kind, in.Subscriber}
		if _, known := index[c]; !known {
			index[c], classes = len(classes), append(classes, nil)
		}
		classes[index[c]], rank[in] = append(classes[index[c]], in), i
	}
	var merged []*result.Incident
	for _, alike := range classes {
		merged = append(merged, foldRepeats(joinCovered(alike))...)
	}
	slices.SortFunc(merged, func(a, b *result.Incident) int { return cmp.Or(cmp.Compare(a.From, b.From), rank[a]-rank[b]) })
	var out []result.Incident
	for _, in := range merged {
		out = append(out, *in)
	}
	return out
}

// class is what incidents must share to be told as one.
type class struct {
	side       result.Side
	kind       result.IncidentKind
	subscriber string
}

// joinCovered joins incidents of one class, the longest first, with the first longer one that covers them.
func joinCovered(list []*result.Incident) (distinct []*result.Incident) {
	periods := interval.NewTree(list, func(in *result.Incident) (result.Number, result.Number) { return in.From, in.To })
	isDistinct := map[*result.Incident]bool{}
	for _, in := range list {
		near := periods.Touching(in.From, in.To)
		i := slices.IndexFunc(near, func(d *result.Incident) bool { return isDistinct[d] && covers(d, in) })
		if i < 0 {
			distinct, isDistinct[in] = append(distinct, in), true
			continue
		}
		d := near[i]
		d.Share = min(d.Share+in.Share, result.Int(100))
		if d.HeadOfLine.IsZero() && !repeatsPart(d, in) { // otherwise all of the producer's messages waited until the end
			d.Uneven = d.Uneven || in.Length() < mostOf(d.Length()) || in.From-in.Idle > d.From+skew
			if first := cmp.Or(in.FirstResumed, in.To); first < d.To-margin(d) {
				d.Uneven, d.FirstResumed = true, min(cmp.Or(d.FirstResumed, first), first)
			}
		}
		d.Trickle += in.Trickle
		join(d, in)
	}
	return distinct
}

// foldRepeats lets the longest of the incidents of one class that recur stand for the others.
func foldRepeats(distinct []*result.Incident) (out []*result.Incident) {
	for len(distinct) > 0 {
		longest, rest := distinct[0], distinct[1:]
		main := MainReason(longest)
		repeats := func(in *result.Incident) bool {
			other := MainReason(in)
			same := main.Blocker == other.Blocker && (in.Kind != result.Down || sameRules(main, other))
			return (same || len(longest.ByPartition)*len(in.ByPartition) > 0) &&
				(main.Host == other.Host || sameReason(main, other)) &&
				in.Length() >= longest.Length()/largePart && !in.Open && (in.To <= longest.From+skew || in.From >= longest.To-skew) &&
				includes(longest.Partitions, in.Partitions) && !inflates(longest, in)
		}
		if again := slices.DeleteFunc(slices.Clone(rest), not(repeats)); len(again)+1 >= minRepeats {
			rest = slices.DeleteFunc(rest, repeats)
			fold(longest, again)
		}
		out, distinct = append(out, longest), rest
	}
	return out
}

// margin is the difference in time that does not matter for an incident.
func margin(in *result.Incident) result.Number {
	return min(max(skew, in.Length()/negligiblePart), result.Seconds(int64(maxSkew)))
}

// covers reports whether what is said about an incident is also true of a shorter one of its class.
func covers(long, short *result.Incident) bool {
	if len(short.Reasons) == 0 || short.From >= long.To || short.To <= long.From ||
		short.From < long.From-2*margin(long) || short.To > long.To+2*margin(long) {
		return false
	}
	if short.Open && !long.Open {
		return false // it would be said to have ended, and the run would lose its problem
	}
	if inflates(long, short) {
		return false
	}
	if short.Side == result.WriteSide && short.Kind == result.Down && !includes(long.Partitions, short.Partitions) && !includes(short.Clients, long.Clients) {
		return false // together they would name producers on partitions on which those were not down
	}
	if !long.HeadOfLine.IsZero() && includes(long.Clients, short.Clients) {
		return true
	}
	if repeatsPart(long, short) {
		return true
	}
	if short.Kind == result.Down && short.From-short.Idle > long.From+margin(long) {
		return false // its partitions still worked when the others went down
	}
	if short.Kind == result.Down && (short.To-long.From < long.Length()/largePart*(largePart-1) || (long.Open && !short.Open)) {
		return false // they worked for much of the time
	}
	differs := func(r result.Reason) bool {
		return timeOfReason(short, r) >= short.Length()/edgePart &&
			!slices.ContainsFunc(long.Reasons, func(o result.Reason) bool { return sameReason(o, r) })
	}
	return len(long.ByPartition)+len(short.ByPartition) == 0 && sameReason(MainReason(long), MainReason(short)) &&
		!slices.ContainsFunc(short.Reasons, differs)
}

// inflates reports whether joining would give an incident that counts in the figures the length of a stray one, which does not.
// Runs without reasons are not merged, so their figures would be different.
func inflates(long, short *result.Incident) bool {
	return objections.IsStray(long) && !objections.IsStray(short)
}

// repeatsPart reports whether write downtime only has some of the traffic of a longer one of a single producer, which
// names the partitions that waited for the others too.
func repeatsPart(long, short *result.Incident) bool {
	return short.Side == result.WriteSide && short.Kind == result.Down && len(long.Clients) == 1 &&
		includes(long.Clients, short.Clients) && includes(long.Partitions, short.Partitions)
}

// MainReason returns the reason that accounts for most of an incident's time; the zero Reason if it has none.
func MainReason(in *result.Incident) (main result.Reason) {
	type identity struct {
		blocker string
		text    result.Text
	}
	totals := map[identity]result.Number{}
	for _, r := range in.Reasons {
		totals[identity{r.Blocker, r.Text}] += r.To - r.From
	}
	most := result.Number(-1)
	for _, r := range in.Reasons {
		if total := totals[identity{r.Blocker, r.Text}]; total > most {
			main, most = r, total
		}
	}
	return main
}

// timeOfReason adds up all occurrences of a reason in an incident.
func timeOfReason(in *result.Incident, r result.Reason) (total result.Number) {
	for _, other := range in.Reasons {
		if sameReason(other, r) {
			total += other.To - other.From
		}
	}
	return total
}

// sameRules reports whether two reasons differ at most in their hosts and figures.
func sameRules(a, b result.Reason) bool { return a.Rule == b.Rule && a.Because == b.Because }

func sameReason(a, b result.Reason) bool { return a.Blocker == b.Blocker && a.Text == b.Text }

func not(test func(*result.Incident) bool) func(*result.Incident) bool {
	return func(in *result.Incident) bool { return !test(in) }
}

// fold makes an incident stand for its other occurrences too.
func fold(into *result.Incident, again []*result.Incident) {
	periods := [][2]result.Number{{into.From, into.To}}
	for i := range again {
		periods = append(periods, [2]result.Number{again[i].From, again[i].To})
		join(into, again[i])
	}
	slices.SortFunc(periods, func(a, b [2]result.Number) int { return cmp.Compare(a[0], b[0]) })
	for _, p := range periods {
		if n := len(into.Occurrences); n > 0 && p[0] < into.Occurrences[n-1][1]-skew {
			into.Occurrences[n-1][1] = max(into.Occurrences[n-1][1], p[1])
		} else {
			into.Occurrences = append(into.Occurrences, p)
		}
	}
	into.Repeats = len(into.Occurrences)
}

// join adds the partitions, clients and messages of an incident to a longer one.
func join(into, in *result.Incident) {
	into.Partitions, into.Clients = union(into.Partitions, in.Partitions), union(into.Clients, in.Clients)
	slices.SortStableFunc(into.Partitions, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	into.Messages += in.Messages
	into.Failed += in.Failed
	into.Uncounted = into.Uncounted || in.Uncounted
	into.Weak += in.Weak
	into.FinalReason = cmp.Or(into.FinalReason, in.FinalReason)
	if in.LongestWait > into.LongestWait {
		into.LongestWait, into.Example = in.LongestWait, in.Example
	}
}

func union(a, b []string) []string {
	a, has := slices.Clone(a), sliceutil.Set(a)
	for _, name := range b {
		if !has[name] {
			a, has[name] = append(a, name), true
		}
	}
	return a
}

func includes(list, other []string) bool { return len(union(list, other)) == len(list) }

// TimeIn returns for how long any of the matching incidents lasted, with all of their occurrences.
func TimeIn(incidents []result.Incident, match func(*result.Incident) bool) (total result.Number) {
	var periods [][2]result.Number
	for _, in := range incidents {
		if match(&in) {
			periods = append(append(periods, in.Occurrences...), [2]result.Number{in.From, in.To})
		}
	}
	slices.SortFunc(periods, func(a, b [2]result.Number) int { return a[0].Cmp(b[0]) })
	var until result.Number
	for _, p := range periods {
		total, until = total+max(0, p[1]-max(p[0], until)), max(until, p[1])
	}
	return total
}
