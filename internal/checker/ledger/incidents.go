package ledger

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file divides the late messages into the periods that reports explain. No metric depends on it.

// Incidents returns those of a run in order of time, without reasons, given what the rule has found for its Traffic.
func (l *Ledger) Incidents(writes, reads *outage.Figures) []result.Incident {
	list := l.addFailedFinalSends(l.listIncidents(result.WriteSide, writes, writes))
	if len(reads.Late) > 0 {
		// What keeps a message from being stored is told as an incident of writes.
		stored := reads.Traffic
		stored.Messages = l.yieldStored
		list = append(list, l.listIncidents(result.ReadSide, outage.Measure(stored, nil), reads)...)
	}
	slices.SortStableFunc(list, func(a, b result.Incident) int { return cmp.Compare(a.From, b.From) })
	return list
}

// yieldStored yields the waits for stored messages. They include the confirmed messages that were dropped while their partition
// could not be read anyway, or else reads would seem to resume when the drops begin.
func (l *Ledger) yieldStored(yield func(*outage.Message) bool) {
	for _, r := range l.readers {
		for _, m := range r.unserved {
			s := l.h.Send(m.ID)
			isDropped := m.Stored == workload.Never && s != nil && s.Outcome() == models.Acked && !l.h.Producers[m.ID.Producer()].Unconfirmed
			if !isDropped || !r.isUnreachable(s, m.End, m.End+l.run.SLO) {
				continue
			}

			m.Since, m.Sent = m.End, m.End
			m.Part = m.ServedBy
			if !yield(&m) {
				return
			}
		}
	}

	l.yieldReads(true, func(m *outage.Message) bool {
		if s := l.h.Send(m.ID); m.Served && s.Part != workload.NoPart && l.readers[m.Client].partOf(s.Part) == s.Part {
			m.Part = s.Part // a dead letter has waited in the queue to which it was sent
		}
		return yield(m)
	})
}

// incident is a result.Incident while its messages are counted.
type incident struct {
	result.Incident
	party int32 // the subscriber; all producers are one party
	parts map[uint32]bool
	waits map[int32]sim.Time // the longest, by producer or consumer
}

// teller finds the incidents of one side.
type teller struct {
	*Ledger
	*outage.Figures
	whole     *outage.Figures // it also has the messages that were never stored, or were skipped
	side      result.Side
	incidents []*incident
	producers users // see findUsers
}

func (l *Ledger) listIncidents(side result.Side, f, whole *outage.Figures) (list []result.Incident) {
	t := &teller{Ledger: l, Figures: f, whole: whole, side: side}
	incidentOf := t.addDowntime()

	slow := make([]slowMessage, 0, len(f.Late))
	for _, m := range f.Late {
		first, last := f.FindHolders(m)
		if in := incidentOf[first]; in != nil {
			t.count(in, m)
		}
		if in := incidentOf[last]; in != nil && in != incidentOf[first] {
			t.count(in, m)
		}

		from := m.Since
		if last != nil {
			from = last.To
		}
		if t.isGivenUp(m) { // it is told as skipped, and says nothing about the order in which the others were read
			continue
		}
		hasFailed := last == nil && !m.Served && side == result.WriteSide
		if hasFailed || m.End-from > f.Limit(m.Client)+t.measureProcessing(m) {
			slow = append(slow, slowMessage{Late: m, from: from, isOvertaken: m.Overtaken || t.isRetried(m)})
		}
	}
	t.addSlowService(slow)

	for _, in := range t.incidents {
		if len(in.parts) > 0 { // else it is a whole client's, whose messages are all told with their partitions
			list = append(list, t.finish(in))
		}
	}
	return list
}

func (t *teller) partyOf(client int32) int32 {
	if t.side == result.WriteSide {
		return outage.Nobody
	}
	return client
}

func (t *teller) newIncident(kind result.IncidentKind, party int32, from, to sim.Time) *incident {
	in := &incident{party: party, parts: map[uint32]bool{}, waits: map[int32]sim.Time{}}
	in.Incident = result.Incident{Side: t.side, Kind: kind, From: result.Seconds(from), To: result.Seconds(to)}
	t.incidents = append(t.incidents, in)
	return in
}

// addDowntime adds an incident for each set of lanes that went down and resumed together, since others can have other causes.
// It returns the incident of each span.
func (t *teller) addDowntime() map[*outage.Span]*incident {
	onPartitions, ofClients := t.ListByLane()
	slices.SortStableFunc(onPartitions, func(a, b outage.Outage) int { return cmp.Compare(a.From, b.From) })

	var cohorts []*cohort
	byParty := map[int32][]*cohort{}
	for _, o := range slices.Concat(onPartitions, ofClients) {
		own := newCohort(o)
		party := t.partyOf(o.Spans[0].Client)
		c := t.findCohort(byParty[party], own)
		if c == nil {
			cohorts, byParty[party] = append(cohorts, own), append(byParty[party], own)
			continue
		}
		for _, s := range o.Spans {
			c.Add(s)
		}
	}

	incidentOf := map[*outage.Span]*incident{}
	for _, c := range cohorts {
		in := t.newIncident(result.Down, t.partyOf(c.Spans[0].Client), c.From, c.To)
		t.describeOutage(in, &c.Outage)
		for _, s := range c.Spans {
			incidentOf[s] = in
		}
	}
	return incidentOf
}

// cohort is the outage of some lanes. The first of them failed and recovered within these periods, which are long if it has little traffic.
type cohort struct {
	outage.Outage
	failed, recovered [2]sim.Time
}

func newCohort(o outage.Outage) *cohort {
	return &cohort{o, [2]sim.Time{max(o.Spans[0].Worked, o.From-o.Spans[0].UsualBreak), o.From}, [2]sim.Time{o.To, o.Spans[len(o.Spans)-1].WorksAgain}}
}

// findCohort returns the cohort to which the outage of one lane belongs, or nil. That of a whole client adds nothing to one that covers it.
func (t *teller) findCohort(list []*cohort, own *cohort) *cohort {
	meet := func(a, b [2]sim.Time) bool { return max(a[0], b[0])-t.SLO <= min(a[1], b[1]) }
	first := own.Spans[0]
	wasDown := func(c *cohort) bool { return c.From-t.SLO <= own.From && own.From < c.To }
	isTold := first.Part == outage.Anywhere && slices.ContainsFunc(list, wasDown) // so it must not backdate a later cohort
	for _, c := range slices.Backward(list) {
		if isTold && !wasDown(c) {
			continue
		}
		if c.From <= own.To && own.From <= c.To && meet(c.failed, own.failed) && meet(c.recovered, own.recovered) {
			return c
		}
	}

	for _, c := range list {
		covers := first.Part == outage.Anywhere && c.From-t.SLO <= own.From && own.To <= c.To+t.SLO
		if covers && slices.ContainsFunc(c.Spans, func(s *outage.Span) bool { return s.Client == first.Client }) {
			return c
		}
	}
	return nil
}

func (t *teller) describeOutage(in *incident, o *outage.Outage) {
	in.Idle = result.Seconds(max(0, o.From-max(o.Spans[0].Worked, 0)))
	for _, s := range o.Spans {
		in.Open = in.Open || t.isUnrecovered(s)
		if s.Part == outage.Anywhere {
			continue
		}
		in.parts[s.Part] = true
		in.Uneven = in.Uneven || s.Worked > o.From+t.SLO
		if s.Ending != nil && s.To < o.To-t.SLO {
			in.Uneven, in.FirstResumed = true, min(cmp.Or(in.FirstResumed, in.To), result.Seconds(s.To))
		}
	}

	showsEnd := func(s *outage.Span) bool {
		return s.Part != outage.Anywhere && o.To <= s.WorksAgain && s.WorksAgain <= o.To+s.UsualBreak
	}
	if t.side == result.WriteSide && !in.Open && o.Unseen > 0 && !slices.ContainsFunc(o.Spans, showsEnd) { // only a final send may have succeeded since
		next := t.run.Duration
		if i := sort.Search(len(t.Outages), func(i int) bool { return t.Outages[i].From > o.To }); i < len(t.Outages) {
			next = t.Outages[i].From // a message was due then, although it did not succeed
		}
		in.Quiet = result.Seconds(max(sim.Millisecond, min(o.Unseen, next-o.To)))
	}
}

// isUnrecovered reports whether a lane was still down when the run ended.
func (t *teller) isUnrecovered(s *outage.Span) bool {
	if !s.IsLast() || !s.HasFailed {
		return false
	}
	if t.side == result.WriteSide {
		return t.isFailing(s.Client, s.Part)
	}
	return s.Unseen == workload.Never && !t.isRepaired(s)
}

// isRepaired reports whether the failure that ended a subscriber's reads is over, and has left no stored message unread. No delivery can
// show that, so the cluster is asked.
func (t *teller) isRepaired(s *outage.Span) bool {
	r := t.readers[s.Client]
	if hasUnread := r.out.Waiting+r.out.Skipped > 0; hasUnread {
		return false
	}

	parts := []uint32{s.Part}
	if s.Part == outage.Anywhere {
		parts = r.parts
	}
	isUnreachable := func(at sim.Time) bool {
		return slices.ContainsFunc(parts, func(part uint32) bool {
			return t.findAccess(reading{r.group, part}).unreachable.measure(at-t.SLO, at) > 0
		})
	}
	return isUnreachable(s.To) && !isUnreachable(t.run.Ended)
}

// count adds a message to an incident.
func (t *teller) count(in *incident, m *outage.Late) {
	client, wait := m.Client, m.End-m.Since
	if t.side == result.ReadSide {
		client = m.Consumer
	}
	in.parts[m.Part] = true
	in.waits[client] = max(in.waits[client], wait)
	if m.ID == noMessage {
		in.Uncounted = true
		return
	}

	in.Messages++
	if s := t.h.Send(m.ID); t.side == result.WriteSide && (s == nil || s.Outcome() != models.Acked) {
		in.Failed++
	}
	if seconds := result.Seconds(wait); seconds > in.LongestWait || in.Messages == 1 {
		in.LongestWait, in.Example = seconds, ""
		if m.ID.Seq() != unsentSeq {
			in.Example = m.ID.String()
		}
	}
}

// finish names the clients and partitions of an incident.
func (t *teller) finish(in *incident) result.Incident {
	delete(in.waits, outage.Nobody)
	clients := slices.SortedFunc(maps.Keys(in.waits), func(a, b int32) int { //mqsim:unordered they are sorted
		return cmp.Or(cmp.Compare(in.waits[b], in.waits[a]), cmp.Compare(a, b))
	})

	owners, all := []int32{in.party}, t.findUsers(in.party)
	if t.side == result.WriteSide {
		owners, in.ClientsOf = clients, all.clients
	} else {
		in.Subscriber, in.ClientsOf = t.h.Groups[in.party].Name, len(t.index.Members(int(in.party)))
	}
	for _, c := range clients {
		in.Clients = append(in.Clients, t.nameClient(c))
	}

	if in.parts[outage.Anywhere] && (in.Kind == result.Down || len(in.parts) == 1) { // these messages could have gone to any
		for _, owner := range owners {
			for _, part := range t.listUsed(owner) {
				in.parts[part] = true
			}
		}
	}
	in.Partitions = partNames(t.h, in.parts)
	in.PartitionsOf = max(all.parts, len(in.Partitions))
	return in.Incident
}

func (t *teller) nameClient(client int32) string {
	if t.side == result.WriteSide {
		return t.h.Producers[client].Name
	}
	return t.h.Consumers[client].Name
}

// listUsed returns the partitions on which a client has traffic, or else all that it could use.
func (t *teller) listUsed(client int32) []uint32 {
	used := t.whole.ListPartitions(client)
	switch {
	case len(used) > 0:
		return used
	case t.side == result.WriteSide:
		return t.index.PartsOf(t.h.Producers[client].Stream)
	}
	return t.readers[client].parts
}

// users counts the clients of a party that have traffic, and the partitions on which they have it.
type users struct{ clients, parts int }

func (t *teller) findUsers(party int32) users {
	if party != outage.Nobody {
		return users{clients: 1, parts: len(t.listUsed(party))}
	}

	if t.producers.clients == 0 {
		parts := map[uint32]bool{}
		for p := range int32(len(t.h.Producers)) {
			if t.HasTraffic(p) {
				t.producers.clients++
				for _, part := range t.listUsed(p) {
					parts[part] = true
				}
			}
		}
		t.producers.parts = len(parts)
	}
	return t.producers
}

// partNames names a set of partitions in their order.
func partNames(h *workload.History, set map[uint32]bool) []string {
	names := []string{}
	for _, part := range slices.Sorted(maps.Keys(set)) { //mqsim:unordered they are sorted
		if part != workload.NoPart {
			names = append(names, h.Parts()[part].Name)
		}
	}
	return names
}
