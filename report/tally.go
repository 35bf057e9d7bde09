package report

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/internal/evidence/lookup"
	"github.com/mqsim/mqsim/result"
)

// This file adds up the incidents that one heading stands for.

// incidentTally has the length of the longest of some incidents, and the partitions and clients of those that last about as long at the same time.
// Its messages and Repeats are those of all.
type incidentTally struct {
	result.Incident
	subscribers []string
	// wider says that the shorter incidents also hit other partitions or clients.
	wider bool
}

// listAlike returns the incidents of a run that have the side and kind of one and are not stray, the longest first.
func listAlike(r *result.Result, like *result.Incident) (list []*result.Incident) {
	for i := range r.Incidents {
		if in := &r.Incidents[i]; in.Side == like.Side && in.Kind == like.Kind && !impact.IsStray(in) {
			list = append(list, in)
		}
	}
	slices.SortStableFunc(list, func(a, b *result.Incident) int { return b.Length().Cmp(a.Length()) })
	return list
}

// tally adds up the incidents of a subject's run that are like the longest of some topics; without topics, on all of them.
func (sub *subject) tally(longest *result.Incident, topics []string) incidentTally {
	isForeign := func(topic string) bool { return len(topics) > 0 && !slices.Contains(topics, topic) }
	return tallyIncidents(longest, slices.DeleteFunc(listAlike(sub.run, longest), func(in *result.Incident) bool {
		own := topicsOf(sub.run, in.Partitions)
		return sub.alone || in.Length() > longest.Length() || (len(own) > 0 && len(slices.DeleteFunc(own, isForeign)) == 0)
	}))
}

// tallyIncidents adds the others of a list, which is in order of length, to one incident.
func tallyIncidents(longest *result.Incident, list []*result.Incident) incidentTally {
	sum := incidentTally{Incident: *longest, subscribers: []string{longest.Subscriber}}
	periods, counted := listPeriods(longest), lookup.Set(longest.Partitions)
	for _, in := range list {
		if in == longest {
			continue
		}
		periods = append(periods, listPeriods(in)...)
		sum.Uncounted = sum.Uncounted || in.Uncounted

		// A message can wait in several incidents of its partition, and for several subscribers.
		shared := slices.ContainsFunc(in.Partitions, func(p string) bool { return counted[p] })
		if shared && in.Side == result.ReadSide {
			sum.Uncounted = sum.Uncounted || in.Subscriber == longest.Subscriber
		} else {
			sum.Messages, sum.Failed, sum.Weak = sum.Messages+in.Messages, sum.Failed+in.Failed, sum.Weak+in.Weak
			sum.LongestWait = max(sum.LongestWait, in.LongestWait)
			maps.Copy(counted, lookup.Set(in.Partitions))
		}

		joined := sum
		joined.Partitions = sortedSet(slices.Concat(sum.Partitions, in.Partitions))
		joined.subscribers = sortedSet(slices.Concat(sum.subscribers, []string{in.Subscriber}))
		if in.Side == result.WriteSide {
			joined.Clients = sortedSet(slices.Concat(sum.Clients, in.Clients))
		}
		if !impact.Exceeds(longest.Length(), min(in.To, longest.To)-max(in.From, longest.From)) {
			sum = joined
		}
		sum.wider = sum.wider || joined.countAffected() > sum.countAffected()
	}

	sum.Repeats = countSeparate(periods)
	return sum
}

func (s *incidentTally) countAffected() int {
	return len(s.Partitions) + len(s.Clients) + len(s.subscribers)
}

func listPeriods(in *result.Incident) [][2]result.Number {
	return append([][2]result.Number{{in.From, in.To}}, in.Occurrences...)
}

// countSeparate counts periods, of which those that overlap are one.
func countSeparate(periods [][2]result.Number) (n int) {
	slices.SortFunc(periods, func(a, b [2]result.Number) int { return a[0].Cmp(b[0]) })

	var end result.Number
	for i, p := range periods {
		if i == 0 || p[0] >= end {
			n++
		}
		end = max(end, p[1])
	}
	return n
}
