package reasons

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// badSend is a message that was not acknowledged, or only weakly.
type badSend struct {
	producer  int
	part      uint32
	due, done sim.Time // the period in which it waited
	at        sim.Time // the time that the ledger gives its harm
	dropped   sim.Time // when the application gave it up, if it was never sent
	orphaned  bool     // its producer died at done, before any response
	dirty     bool     // it was orphaned in a transaction, and a consumer that does not wait for commits has it
}

// reuse returns for how long the blocker at one failed send also stands for the next ones: longer once it has lasted.
func reuse(x *span) sim.Time {
	return min(max((x.seen-x.from)/32, 10*sim.Millisecond), 100*sim.Millisecond)
}

// NoteFailedSend records what blocks a send at the instant at which its producer gets an error or a weak status. A send
// that fails at once is over before any sample, and the samples around it may have other blockers.
func (s *Sampler) NoteFailedSend(id sim.MsgID) {
	k, now := key{client: int(id.Producer()), part: blamed(s.h.Send(id))}, s.now()
	if s.finder == nil || s.LedgerOnly {
		return
	}
	spans, events := s.failures[k], s.World.Trace.Events
	n := len(spans) - 1
	if n >= 0 && now-spans[n].seen < reuse(&spans[n]) && (len(events) == 0 || events[len(events)-1].At-s.Origin < spans[n].seen) {
		spans[n].to = now + 1
		return
	}
	parts := []uint32{k.part}
	if k.part == workload.NoPart {
		parts = spread(s.partsOf(k.client))
	}
	var b blocker.Blocker
	for i := 0; i < len(parts) && secondary(b); i++ {
		b = s.blockerOf(key{client: k.client, part: parts[i]})
	}
	if s.h.Send(id).Outcome() == models.Acked {
		b = s.withFailedRetry(k, b)
	}
	if n >= 0 && spans[n].Blocker == b {
		spans[n].seen, spans[n].to = now, now+1
		return
	}
	s.failures[k] = append(spans, span{Blocker: b, from: now, to: now + 1, seen: now})
}

// blamed returns the partition that explains the outcome of a send: for a weak acknowledgement the one that gave it,
// and otherwise that of the first attempt.
func blamed(send *workload.Send) uint32 {
	if send.Outcome() == models.Acked {
		return send.Part
	}
	return send.FirstPart()
}

// withFailedRetry adds to the reason of a weak acknowledgement what keeps another broker group from giving a better
// one, if the producer tries that.
func (s *Sampler) withFailedRetry(k key, b blocker.Blocker) blocker.Blocker {
	const retries = "retryAnotherBrokerWhenNotStoreOK"
	set := s.Driver.ProducerState(k.client).Set
	if !decisive(b) || k.part == workload.NoPart || set == nil || set.Table().Find(models.ProducerSection, retries) == nil || !set.Bool(models.ProducerSection, retries) {
		return b
	}
	own, _, _ := strings.Cut(s.h.Parts()[k.part].Name, "/")
	for _, part := range s.partsOf(k.client) {
		if !strings.HasPrefix(s.h.Parts()[part].Name, own+"/") {
			if other := s.blockerOf(key{client: k.client, part: part}); decisive(other) && other.Text != b.Text {
				b.Text, b.Core = i18n.Textf("%s; a retry on another broker group does not help: %s", b.Text, other.Text), i18n.Text{}
			}
			break
		}
	}
	return b
}

// sendsOf returns the messages of a harm to sends.
func (s *Sampler) sendsOf(h *result.Harm) (all []badSend) {
	if h.Status == result.Unsent {
		for _, m := range s.h.Missed {
			all = append(all, badSend{producer: int(m.Producer), part: m.Part, due: m.Due, done: m.Due, at: m.Due, dropped: m.Until})
		}
		return all
	}
	for p := range s.h.Producers {
		for seq, send := range s.h.Sends(p) {
			if acked := send.Outcome() == models.Acked; acked != (h.Kind == result.HarmWeak) {
				continue
			}
			id, kind, told := sim.NewMsgID(uint32(p), uint32(seq)), result.HarmUnknown, ""
			switch send.Outcome() {
			case models.Acked:
				kind, told = result.HarmWeak, s.h.Statuses[send.Status]
			case models.Rejected:
				kind = result.HarmFailed
				fallthrough
			default:
				told = cmp.Or(s.errorOf(id), ledger.Unanswered)
			}
			if kind != h.Kind || told != h.Status || s.h.Withdrawn(id) {
				continue
			}
			bad := badSend{producer: p, part: blamed(&send), due: s.begun(p, seq), done: send.Done, at: min(send.Done, timeOf(h.Last))}
			if told == ledger.Unanswered {
				bad.at = send.Due
				if from := &s.h.Producers[p]; from.Session(id.Seq()) < len(from.Sessions) || send.Done > s.last {
					if died := s.death(send.Due, bad.done, func(host *sim.Host) bool { return host.Name == from.Name }); died != nil {
						bad.done, bad.orphaned, bad.dirty = died.At-s.Origin, true, s.readUncommitted(id)
						bad.due = min(bad.due, bad.done)
					}
				}
			}
			all = append(all, bad)
		}
	}
	return all
}

// readUncommitted reports whether a consumer with isolation.level=read_uncommitted has received a message of a transaction.
func (s *Sampler) readUncommitted(id sim.MsgID) bool {
	return s.isTransactional(key{client: int(id.Producer())}) && slices.ContainsFunc(s.h.Audience(id), func(group int) bool {
		n := s.h.Received(group, id)
		if n == 0 {
			return false
		}
		set := s.Driver.SettingsOf(s.h.Consumers[s.h.Deliveries[n-1].Consumer].Name)
		return set != nil && set.Str(models.ConsumerSection, "isolation.level") == "read_uncommitted"
	})
}

// errorOf returns the last error that a send got, or "".
func (s *Sampler) errorOf(id sim.MsgID) string {
	if s.lastErrors == nil {
		s.lastErrors = make(map[sim.MsgID]string, len(s.h.Refusals))
		for _, r := range s.h.Refusals {
			s.lastErrors[r.ID] = s.h.Reasons[r.Reason]
		}
	}
	return s.lastErrors[id]
}

// death returns the first end of a process or loss of power on a matching host within a period, or nil.
func (s *Sampler) death(from, to sim.Time, match func(*sim.Host) bool) *sim.DomainEvent {
	events := s.World.Trace.Events
	first := sort.Search(len(events), func(i int) bool { return events[i].At-s.Origin >= from })
	for i := first; i < len(events) && events[i].At-s.Origin <= to; i++ {
		if e := &events[i]; (e.Kind == "process-died" && e.Part == "" || e.Kind == "host-down") && match(e.Host) {
			return e
		}
	}
	return nil
}

func isBroker(h *sim.Host) bool { return h.Service(models.ServerService) != nil }

// causesOfSends gives each send of a harm the blocker that made it fail. rule is the client library's reason
// for giving up, which stands in where none was observed.
func (f *facts) causesOfSends(h *result.Harm, rule blocker.Blocker) []span {
	sends := f.sendsOf(h)
	if len(sends) == 0 {
		return nil
	}
	from := slices.MinFunc(sends, func(a, b badSend) int { return cmp.Compare(a.due, b.due) }).due
	to := slices.MaxFunc(sends, func(a, b badSend) int { return cmp.Compare(a.done, b.done) }).done
	keys, _ := f.keys(scope{producers: h.Clients})
	w := f.window(keys, from-Interval, to+Interval)
	var causes attribution
	for _, send := range sends {
		k := key{client: send.producer, part: send.part}
		causes.add(f.withEndOfWait(h, send, w.causeOfSend(h, send, w.laneOf(k), rule)), send.at)
	}
	return causes.spans()
}

// withEndOfWait adds to what a send had been waiting for the link to its error: the full buffer that blocked send(), or
// the failure that closed its connection.
func (f *facts) withEndOfWait(h *result.Harm, send badSend, wait blocker.Blocker) blocker.Blocker {
	producer, done := f.h.Producers[send.producer].Name, f.Origin+send.done
	switch {
	case send.dirty:
		return wait.Within("%s; consumers with isolation.level=read_uncommitted process these records even if their transaction is aborted")
	case h.Status == "FLUSH_SLAVE_TIMEOUT" && f.Settings.Quirk("slave-timeout-early") && send.done-send.due < f.Settings.Time(models.Broker, "syncFlushTimeout")/10*9:
		early := blocker.New(blocker.KnownDefect, nil, "the master stops waiting after five offset reports from the slave, before the timeout expires").Defect("slave-timeout-early")
		if decisive(wait) {
			early.Text = i18n.Textf("%s; %s", cmp.Or(wait.Core, wait.Text), early.Text)
		}
		return early
	case h.Kind != result.HarmFailed && !wait.Unshed.IsZero():
		wait.Text, wait.Setting, wait.Value = wait.Unshed, "", ""
	case strings.HasSuffix(h.Status, "out of send()"):
		e := f.latest(producer, done, "send-blocked")
		if e == nil || e.At < done-sim.Second || wait.Kind == blocker.InFlightLimit {
			break
		}
		b := blocker.New(blocker.InFlightLimit, e.Host, "send() waited in vain for the topic's metadata")
		if e.Text != "metadata" {
			b = blocker.New(blocker.InFlightLimit, e.Host, "earlier records had filled buffer.memory=%s, so send() could not add these",
				f.Driver.SettingsOf(producer).Str(models.ProducerSection, "buffer.memory"))
		}
		if wait.Kind == blocker.ClientRule || !wait.Found() {
			return b
		}
		wait.Text = i18n.Textf("%s; %s", wait.Text, b.Text)
	case h.Status == result.Unsent && !wait.Found() && f.latest(producer, done, "process-died", "host-down", "process-paused") == nil:
		return blocker.New(blocker.InFlightLimit, nil, "the messages fall due faster than the producer can send them")
	case h.Status == result.Unsent && wait.Kind != blocker.ClientDown:
		if f.first(producer, done, max(done, f.Origin+send.dropped), "process-died", "host-down") != nil {
			return wait.Within("%s; then %s stops before it has sent them", producer)
		}
	case f.model == "rocketmq" && h.Kind == result.HarmUnknown && (wait.Kind == blocker.NoController || wait.Kind == blocker.NoMajority):
		return f.toFailedMaster(send, wait)
	case h.Kind == result.HarmUnknown && h.Status == "NOT_ENOUGH_REPLICAS":
		return wait.Within("%s; that rejected the last attempt, but an earlier one had ended in a way that does not rule out an append")
	case h.Status == "NETWORK_EXCEPTION" && wait.Kind == blocker.TooFewInSync:
		if e := f.death(send.done-inFlight, send.done+inFlight, isBroker); e != nil {
			return wait.Within("%s; then the connection closes because %s goes down", e.Host.Name)
		}
	case f.model == "rocketmq" && rejects(wait) && (h.Kind == result.HarmUnknown || isTimeout(h.Status)) && !send.orphaned:
		return cmp.Or(f.otherAttempt(send), wait.Within("%s; another attempt gets no response"))
	case h.Status == "ShutdownSignalException" && wait.Kind == blocker.Partitioned && strings.HasSuffix(wait.Text.En, "are refused"):
		return blocker.New(wait.Kind, nil, "the connection of %s is reset before the confirms arrive", producer)
	case h.Status == "ShutdownSignalException" && !send.orphaned:
		e := f.death(send.done-inFlight, send.done, isBroker)
		if e == nil { // a node that is shut down closes its connections first
			e = f.death(send.done, send.done+3*sim.Second, isBroker)
			if e == nil || !wasShutDown(e) {
				return f.onDeadConnection(send, wait)
			}
		}
		if send.done-send.due <= resolution || wait.Kind == blocker.ClientRule {
			return blocker.New(blocker.ServerDown, e.Host, "%s goes down while the request is in flight", e.Host.Name)
		}
		if wait.Host != e.Host.Name || wait.Kind != blocker.ServerDown && wait.Kind != blocker.ServerStopping {
			return wait.Within("%s; then the connection closes because %s goes down", e.Host.Name)
		}
	}
	return wait
}

// rejects reports whether a RocketMQ master answers sends with an error at once, which leaves no doubt about them.
func rejects(b blocker.Blocker) bool { return b.Setting == "broker.diskSpaceWarningLevelRatio" }

// otherAttempt returns what held up a send on another broker group than the one that rejected it.
func (f *facts) otherAttempt(send badSend) blocker.Blocker {
	for _, part := range f.partsOf(send.producer) {
		if b := f.at(key{client: send.producer, part: part}, max(send.due, send.done-sim.Second)); decisive(b) && !rejects(b) {
			return b
		}
	}
	return blocker.Blocker{}
}

// toFailedMaster returns the failure of the RocketMQ master that left a send unanswered, in place of the stage that the
// failover had reached. The send would have timed out in any stage.
func (f *facts) toFailedMaster(send badSend, wait blocker.Blocker) blocker.Blocker {
	due := f.Origin + send.due
	if why := f.unreachable(nil, f.lastMaster(f.brokersOf(send.part), due), due, due+inFlight); why.Found() && send.part != workload.NoPart {
		return why.Within("%s and did not respond; it had not been replaced as master yet")
	}
	return wait
}

// onDeadConnection says that a send got no confirm because its node had lost power, if it waited for that node. How
// long the node takes to return does not matter then.
func (f *facts) onDeadConnection(send badSend, wait blocker.Blocker) blocker.Blocker {
	producer, done := f.h.Producers[send.producer].Name, f.Origin+send.done
	k := key{client: send.producer, part: send.part}
	for _, last := range []blocker.Blocker{f.at(k, send.done-resolution), f.concurrent.at(k, send.done-resolution)} {
		if last.Kind == blocker.DeadConnection && wait.Kind == blocker.NoMajority {
			return last // with a majority it would not have been confirmed either
		}
	}
	lost := f.latest(wait.Host, done, "host-down")
	timedOut := wait.Kind == blocker.Undetected && !f.happens(done-f.Origin-2*sim.Second, done-f.Origin+inFlight, func(e *sim.DomainEvent) bool {
		return e.Kind == "fault-start" || e.Kind == "operation-start" || e.Kind == "node-paused" // those close connections to running nodes
	})
	if lost == nil || !isAbsence(wait) && !timedOut || f.happens(lost.At-f.Origin, done-f.Origin-inFlight, func(e *sim.DomainEvent) bool {
		return e.Kind == "client-reconnected" && e.Host.Name == producer
	}) {
		return wait
	}
	if before := f.at(k, lost.At-f.Origin-resolution); f.Origin+send.due < lost.At-resolution && decisive(before) {
		return before.Within("%s; then %s loses power before it has confirmed these sends", wait.Host)
	}
	return blocker.New(blocker.DeadConnection, lost.Host, "%s lost power, which closes no connection, so %s went on sending into a dead one", wait.Host, producer)
}

// explicitErrors are the errors that point to a kind of blocker. If one of that kind was observed, whatever else held up
// the producer at that moment is a coincidence. ClientRule marks those that only the client's rule explains.
var explicitErrors = map[string]blocker.Kind{
	"INVALID_TXN_STATE": blocker.ClientRule, "INVALID_PRODUCER_EPOCH": blocker.ClientRule, "PRODUCER_FENCED": blocker.ClientRule,
	"TransactionAbortedException": blocker.ClientRule, "transaction rolled back": blocker.ClientRule,
	"MESSAGE_TOO_LARGE": blocker.Invalid, "MESSAGE_ILLEGAL": blocker.Invalid,
	"NOT_ENOUGH_REPLICAS": blocker.TooFewInSync, "NOT_ENOUGH_REPLICAS_AFTER_APPEND": blocker.TooFewInSync,
	"NO_PERMISSION": blocker.Unroutable, "basic.return": blocker.Unroutable, "basic.nack": blocker.QueueFull,
}

// causeOfSend uses only what was observed while a send was waiting, or at the instant of its response.
func (w *window) causeOfSend(h *result.Harm, send badSend, lane []span, rule blocker.Blocker) blocker.Blocker {
	k := key{client: send.producer, part: send.part}
	var few [4]blocker.Blocker
	met := few[:0] // in order of time
	for _, x := range within(lane, send.due, send.done+1) {
		met = append(met, x.Blocker)
	}
	brief := send.done-send.due <= resolution
	if kind, explicit := explicitErrors[h.Status]; explicit {
		for _, x := range slices.Concat(within(w.failures[k], send.done, send.done+1),
			within(lane, send.done-sim.Second, send.done+resolution)) {
			if x.Kind == kind {
				return x.Blocker
			}
		}
		if kind == blocker.ClientRule || h.Status == "MESSAGE_ILLEGAL" {
			return rule
		}
	}
	if send.orphaned {
		producer := w.World.HostNamed(w.h.Producers[send.producer].Name)
		if i := slices.IndexFunc(met, decisive); i >= 0 && !brief && met[i].Kind != blocker.ClientDown {
			return met[i].Within("%s; then %s stops before it has a response", producer.Name)
		}
		return blocker.New(blocker.ClientDown, producer, "%s stops before it has a response", producer.Name)
	}
	var exact blocker.Blocker
	if spans := within(w.failures[k], send.done, send.done+1); len(spans) > 0 {
		exact = cmp.Or(w.joint[spans[0].Blocker], spans[0].Blocker)
	}
	if h.Kind == result.HarmUnknown && brief && exact.Kind != blocker.ServerDown && exact.Kind != blocker.ServerStopping {
		involved := func(h *sim.Host) bool {
			return isBroker(h) && (exact.Host == h.Name || exact.Host == "" || !decisive(exact) ||
				exact.Kind == blocker.StaleRoute || exact.Kind == blocker.Election)
		}
		if e := w.death(send.due-Interval, send.done, involved); e != nil { // the failover that follows is not what harmed it
			return blocker.New(blocker.ServerDown, e.Host, "%s goes down while the request is in flight", e.Host.Name)
		}
	}
	queued := !w.h.Producers[send.producer].Serial && len(within(w.producers[send.producer].held, send.due, send.due+Interval)) > 0
	switch {
	case h.Status == result.Unsent:
	case !brief && (h.Status == "NETWORK_EXCEPTION" || h.Status == "REQUEST_TIMED_OUT") && w.at(k, send.done-resolution).Kind == blocker.DeadConnection:
		last := w.at(k, send.done-resolution)
		return cmp.Or(w.joint[last], last) // its request has outlasted the failover
	case !brief && ((h.Kind == result.HarmUnknown || h.Kind == result.HarmWeak && isTimeout(h.Status)) && !queued || isTimeout(h.Status) && w.h.Producers[send.producer].Serial):
		met = append(byTimeSpent(within(lane, send.due, send.done+1), send.due, send.done), exact)
	case !brief && (h.Kind == result.HarmUnknown || isTimeout(h.Status)):
		slices.Reverse(met)
		met = append(met, exact)
	default: // a response, which what the send had waited for before does not explain
		met = slices.DeleteFunc(met[max(0, len(met)-1):], func(b blocker.Blocker) bool { return b.Kind == blocker.ClientDown })
		met = slices.Insert(met, 0, exact)
	}
	if i := slices.IndexFunc(met, decisive); i >= 0 {
		return met[i]
	}
	return cmp.Or(rule, cmp.Or(met...))
}

// isTimeout reports whether the error of a send says that it took too long.
func isTimeout(status string) bool {
	return strings.Contains(strings.ToLower(status), "timeout") || strings.Contains(status, "TooMuch")
}

// byTimeSpent returns the blockers of some spans, ordered by how much of a period each of them took.
func byTimeSpent(spans []span, from, to sim.Time) (out []blocker.Blocker) {
	if len(spans) == 1 {
		return []blocker.Blocker{spans[0].Blocker}
	}
	total := map[blocker.Blocker]sim.Time{}
	for i, x := range spans {
		if i > 0 && sameAbsence(out[i-1], x.Blocker) {
			x.Blocker = out[i-1]
		}
		out, total[x.Blocker] = append(out, x.Blocker), total[x.Blocker]+x.overlap(from, to)
	}
	slices.SortStableFunc(out, func(a, b blocker.Blocker) int { return cmp.Compare(total[b], total[a]) })
	return out
}

// decisive reports whether a blocker can be the reason why a send fails, rather than a consequence of that.
func decisive(b blocker.Blocker) bool { return !secondary(b) && b.Kind != blocker.Reconnecting }
