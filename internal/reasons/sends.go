package reasons

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/blocker"
	"github.com/mqsim/mqsim/internal/ledger"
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
	orphaned  bool     // its producer died at done, before any response
}

// reuse returns for how long the blocker at one failed send also stands for the next ones: longer once it has lasted.
func reuse(x *span) sim.Time {
	return min(max((x.seen-x.from)/32, 10*sim.Millisecond), 100*sim.Millisecond)
}

// NoteFailedSend records what blocks a send at the instant at which its producer gets an error or a weak status. A send
// that fails at once is over before any sample, and the samples around it may have other blockers.
func (s *Sampler) NoteFailedSend(id sim.MsgID) {
	k, now := key{client: int(id.Producer()), part: s.h.Send(id).FirstPart()}, s.now()
	if s.finder == nil {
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
		b = s.blockerOf(key{client: k.client, part: parts[i]}, nil)
	}
	if n >= 0 && spans[n].Blocker == b {
		spans[n].seen, spans[n].to = now, now+1
		return
	}
	s.failures[k] = append(spans, span{Blocker: b, from: now, to: now + 1, seen: now})
}

// sendsOf returns the messages of a harm to sends.
func (s *Sampler) sendsOf(h *result.Harm) (all []badSend) {
	if h.Status == result.Unsent {
		for _, m := range s.h.Missed {
			all = append(all, badSend{producer: int(m.Producer), part: m.Part, due: m.Due, done: m.Due, at: m.Due})
		}
		return all
	}
	if s.lastErrors == nil {
		s.lastErrors = make(map[sim.MsgID]string, len(s.h.Refusals))
		for _, r := range s.h.Refusals {
			s.lastErrors[r.ID] = s.h.Reasons[r.Reason]
		}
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
				told = cmp.Or(s.lastErrors[id], ledger.Unanswered)
			}
			if kind != h.Kind || told != h.Status || s.h.Withdrawn(id) {
				continue
			}
			bad := badSend{producer: p, part: send.FirstPart(), due: s.begun(p, seq), done: send.Done, at: min(send.Done, timeOf(h.Last))}
			if told == ledger.Unanswered {
				bad.at = send.Due
				if from := &s.h.Producers[p]; from.Session(id.Seq()) < len(from.Sessions) || send.Done > s.last {
					if died := s.death(bad.due, bad.done, func(host *sim.Host) bool { return host.Name == from.Name }); died != nil {
						bad.done, bad.orphaned = died.At-s.Origin, true
					}
				}
			}
			all = append(all, bad)
		}
	}
	return all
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
func (s *Sampler) causesOfSends(h *result.Harm, rule blocker.Blocker) []span {
	sends := s.sendsOf(h)
	if len(sends) == 0 {
		return nil
	}
	from := slices.MinFunc(sends, func(a, b badSend) int { return cmp.Compare(a.due, b.due) }).due
	to := slices.MaxFunc(sends, func(a, b badSend) int { return cmp.Compare(a.done, b.done) }).done
	keys, _ := s.keys(scope{producers: h.Clients})
	w := s.window(keys, from-Interval, to+Interval)
	var causes attribution
	for _, send := range sends {
		k := key{client: send.producer, part: send.part}
		causes.add(w.causeOfSend(h, send, w.laneOf(k), rule), send.at)
	}
	return causes.spans()
}

// causeOfSend uses only what was observed while a send was waiting, or at the instant of its response.
func (w *window) causeOfSend(h *result.Harm, send badSend, lane []span, rule blocker.Blocker) blocker.Blocker {
	var few [4]blocker.Blocker
	met := few[:0] // in order of time
	for _, x := range within(lane, send.due, send.done+1) {
		met = append(met, x.Blocker)
	}
	brief := send.done-send.due <= resolution
	if send.orphaned {
		producer := w.World.HostNamed(w.h.Producers[send.producer].Name)
		if i := slices.IndexFunc(met, decisive); i >= 0 && !brief && met[i].Kind != blocker.ClientDown {
			return met[i].Within("%s; then %s stops before it has a response", producer.Name)
		}
		return blocker.New(blocker.ClientDown, producer, "%s stops before it has a response", producer.Name)
	}
	var exact blocker.Blocker
	if spans := within(w.failures[key{client: send.producer, part: send.part}], send.done, send.done+1); len(spans) > 0 {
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
	case h.Kind == result.HarmUnknown && !brief && !queued:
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
	for _, x := range spans {
		out, total[x.Blocker] = append(out, x.Blocker), total[x.Blocker]+x.overlap(from, to)
	}
	slices.SortStableFunc(out, func(a, b blocker.Blocker) int { return cmp.Compare(total[b], total[a]) })
	return out
}

// decisive reports whether a blocker can be the reason why a send fails, rather than a consequence of that.
func decisive(b blocker.Blocker) bool { return !secondary(b) && b.Kind != blocker.Reconnecting }

// attribution counts the messages of a harm by cause.
type attribution []span

// add counts a message that was harmed at a time.
func (a *attribution) add(b blocker.Blocker, at sim.Time) {
	i := slices.IndexFunc(*a, func(x span) bool { return x.Text == b.Text })
	if i < 0 {
		i, *a = len(*a), append(*a, span{Blocker: b, from: at, to: at})
	}
	x := &(*a)[i]
	x.from, x.to, x.count = min(x.from, at), max(x.to, at), x.count+1
}

// spans returns the causes, the most frequent first. Messages without a cause go to one that applied within the
// resolution of the samples.
func (a attribution) spans() []span {
	if i := slices.IndexFunc(a, func(x span) bool { return !x.Found() }); i >= 0 {
		unknown := a[i]
		if k := slices.IndexFunc(a, func(x span) bool {
			return x.Found() && unknown.from >= x.from-resolution && unknown.to <= x.to+resolution
		}); k >= 0 && unknown.count*10 < a[k].count {
			a[k].count += unknown.count
			a = slices.Delete(a, i, i+1)
		}
	}
	a = a.joined()
	slices.SortStableFunc(a, func(x, y span) int { return cmp.Compare(y.count, x.count) })
	return a
}

// joined makes one cause of those that differ only in the client that they name.
func (a attribution) joined() (out attribution) {
	var kin [][]blocker.Blocker
	pattern := func(x span) string { return clientName.ReplaceAllString(x.Text.En, "") + x.Value }
	for _, x := range a {
		i := slices.IndexFunc(out, func(o span) bool { return pattern(o) == pattern(x) })
		if i < 0 {
			out, kin = append(out, x), append(kin, []blocker.Blocker{x.Blocker})
			continue
		}
		o := &out[i]
		o.from, o.to, o.count, kin[i] = min(o.from, x.from), max(o.to, x.to), o.count+x.count, append(kin[i], x.Blocker)
	}
	for i := range out {
		slices.SortStableFunc(kin[i], func(x, y blocker.Blocker) int { return cmp.Compare(x.Text.En, y.Text.En) })
		out[i].Blocker = likewise(kin[i])
	}
	return out
}
