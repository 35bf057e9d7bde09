package harm

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// badSend is a message that was not acknowledged, or only weakly. Its times are those of the history.
type badSend struct {
	producer   *sim.Host
	index      int // of the producer
	part       uint32
	from, done sim.Time      // the period in which it waited
	waits      []Share       // of its producer and partition
	response   blocker.Cause // what was observed at the instant of its response
}

// brief reports whether the send was over too soon for samples to show what it waited for.
func (s *badSend) brief() bool { return s.done-s.from <= resolution }

// sends gives each send of the harm the cause that made it fail.
func (q *inquiry) sends() []Share {
	var t tally
	if q.harm.Status == result.Unsent {
		backlogs := map[sample.Lane]Share{}
		for _, m := range q.History.Missed {
			k := sample.Lane{Client: int(m.Producer), Part: m.Part}
			if _, known := backlogs[k]; !known {
				backlogs[k] = q.lastBacklog(k)
			}
			t.add(q.neverSent(m, backlogs[k]), m.Due)
		}
		return t.shares(q.isServer)
	}
	for p := range q.History.Producers {
		for seq, send := range q.History.Sends(p) {
			switch id := sim.NewMsgID(uint32(p), uint32(seq)); {
			case !q.wants(id) || !q.includes(id, &send):
			case q.harm.Status == ledger.Unanswered:
				t.add(q.unanswered(q.badSend(p, seq)), send.Due)
			default:
				t.add(q.answered(q.badSend(p, seq)), min(send.Done, timeOf(q.harm.Last)))
			}
		}
	}
	return t.shares(q.isServer)
}

// includes reports whether a send is one of the harm.
func (q *inquiry) includes(id sim.MsgID, send *workload.Send) bool {
	kind := result.HarmUnknown
	switch send.Outcome() {
	case models.Acked:
		return q.harm.Kind == result.HarmWeak && q.History.Statuses[send.Status] == q.harm.Status && !q.History.Withdrawn(id)
	case models.Rejected:
		kind = result.HarmFailed
	}
	return q.harm.Kind == kind && cmp.Or(q.errors[id], ledger.Unanswered) == q.harm.Status && !q.History.Withdrawn(id)
}

func (q *inquiry) badSend(p, seq int) *badSend {
	send := &q.History.Sends(p)[seq]
	part := sample.Blamed(send)
	return &badSend{
		producer: q.hosts[q.History.Producers[p].Name], from: sample.Begun(q.History, p, seq), done: send.Done, index: p, part: part,
		waits: q.Samples.Writes(p, part), response: causeAt(q.Samples.Failures(p, part), send.Done),
	}
}

// neverSent returns why a producer did not begin a send. It was down if it had begun none since its process ended.
func (q *inquiry) neverSent(m workload.Miss, backlog Share) blocker.Cause {
	p := int(m.Producer)
	if e := q.latest(q.History.Producers[p].Name, q.Origin+m.Due, "process-died", "host-down"); e != nil {
		sends := q.History.Sends(p)
		i := sort.Search(len(sends), func(i int) bool { return q.Origin+sends[i].Due > e.At })
		if i == len(sends) || sends[i].Due > m.Due {
			return ruleProducerDown.At(e.Host, e.Host)
		}
	}
	if backlog.Found() && m.Due >= backlog.From {
		return backlog.Cause
	}
	waits := q.Samples.Writes(p, m.Part)
	if c := causeAt(waits, m.Due); c.Found() {
		return c
	}
	return longest(within(waits, m.Due-resolution, m.Due+resolution), m.Due-resolution, m.Due+resolution)
}

// lastBacklog returns the last decisive cause of a lane, from its end on, if the producer was working off the backlog of
// that cause up to its last send: all later sends were late, and the delay was falling. Otherwise it returns zero.
func (q *inquiry) lastBacklog(k sample.Lane) Share {
	delay := func(s workload.Send) sim.Time { return s.Done - s.Due }
	for _, x := range slices.Backward(q.Samples.Writes(k.Client, k.Part)) {
		if !decisive(x.Cause) {
			continue
		}
		later := q.History.Sends(k.Client)
		later = later[sort.Search(len(later), func(i int) bool { return later[i].Due >= x.To }):]
		notLate := func(s workload.Send) bool { return !sample.Succeeded(&s) || delay(s) <= resolution }
		if len(later) == 0 || slices.ContainsFunc(later, notLate) || delay(later[len(later)-1])+resolution >= delay(later[0]) {
			break
		}
		return Share{Cause: ruleBacklog.Because(x.Cause), From: x.To}
	}
	return Share{}
}

// unanswered returns the cause of a send that got no response before its producer or the run ended.
func (q *inquiry) unanswered(s *badSend) blocker.Cause {
	s.done = min(s.done, timeOf(q.result.Ended))
	if s.producer == nil {
		return q.line
	}
	e := q.died(s.producer, q.Origin+s.from, q.Origin+s.done)
	if e == nil {
		return cmp.Or(s.waitedFor(), q.line)
	}
	s.done = e.At - q.Origin
	if c := s.waitedFor(); c.Found() && !s.brief() && c.Kind != blocker.ClientDown {
		return ruleStoppedWaiting.Because(c, s.producer)
	}
	return ruleStoppedInFlight.At(s.producer, s.producer)
}

func (s *badSend) waitedFor() blocker.Cause {
	return longest(within(s.waits, s.from, s.done), s.from, s.done)
}

// answered returns the cause of a send that ended with an error or a weak status.
func (q *inquiry) answered(s *badSend) blocker.Cause {
	if c := q.namedByError(s); c.Found() {
		return c
	}
	c := q.observed(s)
	if c.Has(blocker.Rejects) && q.unansweredInTime() {
		c = q.otherAttempt(s)
	}
	if c.Has(blocker.Sheds) && q.harm.Kind != result.HarmFailed && c.Rule.Traits&blocker.Sheds != 0 {
		c = c.Inner() // this send was not refused
	}
	if r := q.rule(blocker.EarlyTimeout); r != nil && q.Settings.Quirk(r.Quirk) && s.done-s.from+resolution < r.Duration(q.Settings) {
		return after(c.Root(), r.At(nil))
	}
	if q.harm.Kind == result.HarmUnknown {
		c = cmp.Or(q.lostWithServer(s, c), c)
	}
	if r := q.rule(blocker.NotBuffered); r != nil && c.Found() {
		if e := q.latest(s.producer.Name, q.Origin+s.done, "send-blocked"); e != nil && "producer."+e.Text == r.Setting {
			return r.Because(c, q.ClientSettings[s.producer.Name].Str(models.ProducerSection, e.Text))
		}
	}
	return cmp.Or(c, q.line, s.response, causeAt(s.waits, s.done))
}

// namedByError returns the observed cause of the kind that the error points to. Whatever else held up the producer at
// that moment is a coincidence.
func (q *inquiry) namedByError(s *badSend) blocker.Cause {
	switch kind := q.Rules.ErrorKind(q.harm.Status); kind {
	case "", blocker.Waiting:
		return blocker.Cause{}
	case s.response.Kind:
		return s.response
	case blocker.ClientRule, blocker.Invalid: // nothing else can explain these
		return cmp.Or(ofKind(within(s.waits, s.done-reaction, s.done+resolution), kind), q.line)
	default:
		return ofKind(within(s.waits, s.done-reaction, s.done+resolution), kind)
	}
}

// unansweredInTime reports whether the sends of the harm ended for lack of a response.
func (q *inquiry) unansweredInTime() bool {
	return q.harm.Kind == result.HarmUnknown || q.Rules.ErrorKind(q.harm.Status) == blocker.Waiting
}

// otherAttempt returns what held up a send on another partition than the one that rejected it.
func (q *inquiry) otherAttempt(s *badSend) blocker.Cause {
	for i, part := range q.History.Parts() {
		if part.Stream != q.History.Producers[s.index].Stream {
			continue
		}
		if c := causeAt(q.Samples.Writes(s.index, uint32(i)), max(s.from, s.done-resolution)); decisive(c) && !c.Has(blocker.Rejects) {
			return c
		}
	}
	return blocker.Cause{}
}

// timedOut returns what a send waited for the longest. If it may have spent that time in a queue of its producer, or if
// its connection has outlasted all else, it returns the last cause instead.
func (q *inquiry) timedOut(s *badSend) blocker.Cause {
	if end := s.done - resolution; q.harm.Kind == result.HarmUnknown {
		for _, last := range []blocker.Cause{causeAt(s.waits, end), q.Samples.Besides(s.index, s.part, end)} {
			if last.Kind == blocker.DeadConnection {
				return last
			}
		}
	}
	if !q.History.Producers[s.index].Serial && (q.harm.Kind == result.HarmFailed || q.Samples.AtLimit(s.index, s.from)) {
		for _, x := range slices.Backward(within(s.waits, s.from, s.done)) {
			if decisive(x.Cause) {
				return x.Cause
			}
		}
	}
	return s.waitedFor()
}

// observed returns what a send waited for if it ran out of time, and otherwise what held when it was refused.
func (q *inquiry) observed(s *badSend) blocker.Cause {
	if !s.brief() && q.unansweredInTime() {
		if c := q.timedOut(s); c.Found() {
			return c
		}
	}
	if decisive(s.response) {
		return s.response
	}
	if c := causeAt(s.waits, s.done); decisive(c) && c.Kind != blocker.ClientDown {
		return c
	}
	return blocker.Cause{}
}

// lostWithServer says that a send got no response because its server failed. The failover or restart that was observed
// meanwhile is not what harmed it.
func (q *inquiry) lostWithServer(s *badSend, observed blocker.Cause) blocker.Cause {
	from, done := q.Origin+s.from, q.Origin+s.done
	if s.brief() && observed.Kind != blocker.MinorityPaused {
		if e := q.firstDeath(q.brokersOf(s.part), from-inFlight, done); e != nil {
			return ruleDownInFlight.At(e.Host, e.Host)
		}
	}
	switch silent := q.rule(blocker.SilentMaster); {
	case s.brief() && observed.Kind == blocker.Partitioned && q.rule(blocker.SentToDeadHost) != nil: // its connection was reset
		return q.line
	case silent != nil && s.part != workload.NoPart && (observed.Kind == blocker.NoController || observed.Kind == blocker.NoMajority):
		master, _ := q.masters(s.part, from, from)
		return silent.Because(q.unreachable(nil, master, from, from+inFlight))
	case absent(observed.Kind) || observed.Kind == blocker.Undetected:
		return q.sentToDeadHost(s, observed.Host)
	case observed.Kind == blocker.SlowNetwork || observed.Kind == blocker.DiskSlow: // these alone would only have delayed it
		if e := q.firstDeath(q.brokersOf(s.part), done-inFlight, done); e != nil {
			return ruleStillWaiting.Because(observed, death(e))
		}
	}
	return blocker.Cause{}
}

// sentToDeadHost says that a producer stayed connected to a server without power, unless the send was held up before.
func (q *inquiry) sentToDeadHost(s *badSend, server string) blocker.Cause {
	done := q.Origin + s.done
	r, e := q.rule(blocker.SentToDeadHost), q.latest(server, done, "host-down")
	if r == nil || e == nil || s.producer == nil || q.first(s.producer.Name, e.At, done-inFlight, "client-reconnected") != nil {
		return blocker.Cause{}
	}
	if before := e.At - q.Origin - resolution; s.from < before && decisive(causeAt(s.waits, before)) {
		return ruleStillWaiting.Because(causeAt(s.waits, before), death(e))
	}
	closes := func(e sim.DomainEvent) bool { // these can close a connection to a running server
		return (e.Kind == "fault-start" || e.Kind == "operation-start" || e.Kind == "node-paused") && e.At > done-reaction && e.At <= done
	}
	if slices.ContainsFunc(q.Trace.Events, closes) {
		return blocker.Cause{}
	}
	return r.At(e.Host, e.Host, s.producer)
}
