package criticalpath

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Outage is an outage in the world's time, and the step that ended it.
type Outage struct {
	From, To sim.Time
	End      uint32
	Names    []string // of the partition or queue of the message that ended it, and of the group that read it
	Read     bool
}

// Explanation is what a watched run tells of an outage.
type Explanation struct {
	// Parts are what it was spent on, in order of time. They follow each other without a gap.
	Parts []result.Part
	// Waits are, for each of them, what a program waited for, if it said so.
	Waits []models.Wait
	// Subjects are, for each of them, the hosts that it waited for. See Stretch.
	Subjects [][]string
	// Turn is the last change without which it would have gone on; nil: clients merely tried again.
	Turn *sim.DomainEvent
	// Missed is then the last takeover, of which clients heard late; nil if there was none. Reconnected says that they had to connect
	// anew.
	Missed      *sim.DomainEvent
	Reconnected bool
}

// Explain says what an outage was spent on. origin is t = 0 of the result.
func (r *Record) Explain(o Outage, origin sim.Time) Explanation {
	legs := r.walk(&o)
	turn := r.turn(legs, o)
	slices.Reverse(legs)
	why := Explanation{Turn: turn}
	if turn == nil {
		why.Missed = r.takeover(o)
		why.Reconnected = slices.ContainsFunc(legs, func(l leg) bool { return r.event(l.step, "client-reconnected") != nil })
	}
	for _, p := range r.parts(legs, &o, turn, origin) {
		why.Parts, why.Waits, why.Subjects = append(why.Parts, p.Part), append(why.Waits, p.wait), append(why.Subjects, p.subjects)
	}
	return why
}

// parts names the legs of an outage, which are in order of time, and joins those with the same name.
func (r *Record) parts(legs []leg, o *Outage, turn *sim.DomainEvent, origin sim.Time) (parts []part) {
	starting, stopping, asked := map[*sim.Host]bool{}, r.stopping(legs), lastAsked(legs)
	for i := range legs {
		r.start(&legs[i], starting)
		parts = join(parts, r.part(&legs[i], starting[legs[i].host], stopping[i], i < asked, turn))
	}
	parts = absorb(parts, (o.To-o.From)/1000)
	for i := range parts {
		p := &parts[i]
		// No write waits for a consumer's pause: the way leads there where requests of both have shared one sync.
		if p.polls > tried || (!o.Read && strings.HasPrefix(p.Setting, "consumer.")) {
			p.Kind, p.Text, p.Setting, p.wait, p.end = result.PartUnexplained, notFound.Text(), "", models.Wait{}, 0
		}
		p.From, p.To = result.Seconds(int64(p.from-origin)), result.Seconds(int64(p.to-origin))
	}
	return parts
}

// part is a part of an outage in the world's time.
type part struct {
	result.Part
	from, to sim.Time
	wait     models.Wait // what a program waited for in it, if it said so
	polls    int         // how many pauses of one kind are behind each other in it
	end      End
	subjects []string
	since    sim.Time // when the fault began whose end it waits for
}

// tried is how often a program may have asked in vain before it is called unexplained why the next time helped.
const tried = 2

// operator is the machine on which models run the tools of an operator.
const operator = "operator"

// long is how long work may take that needs no explanation.
const long = 500 * sim.Millisecond

// part is what one leg is called. early: the request that ended the outage was not under way yet.
func (r *Record) part(l *leg, starting, stopping, early bool, turn *sim.DomainEvent) part {
	p := part{from: l.from, to: l.to}
	client, kind := false, r.w.Step(l.step).Kind
	if l.host != nil {
		p.Host, client = l.host.Name, !l.host.Spec.Server
	}
	var wait models.Wait
	if l.cue != nil {
		wait = r.waits[l.cue.Why]
	}
	p.Setting, p.wait = wait.Setting, wait
	switch server := l.host != nil && !client; {
	case r.nameAwaited(&p, l):
	case server && starting:
		p.Kind, p.Text, p.end, p.subjects = result.PartRecovery, i18n.Textf("until %s had started", p.Host), Start, []string{p.Host}
	case server && stopping:
		p.Kind, p.Text, p.end = result.PartSilence, i18n.Textf("until %s had shut down and closed its connections", p.Host), Stop
	case !wait.Text.IsZero() && !client:
		p.Kind, p.Text = result.PartRecovery, worded(wait, p.Host)
	case client && nameClient(&p, kind, l):
	case l.host == nil && optional(kind, nil):
		p.Kind, p.Text, p.end = result.PartAsk, i18n.T("until TCP retransmitted"), Interval
	default:
		p.Kind, p.Text = r.nameWork(l, early, turn)
	}
	if l.cue != nil {
		p.follow(l, kind)
	}
	return p
}

// follow completes a part with what the program of its leg has said about the wait.
func (p *part) follow(l *leg, kind uint16) {
	if p.end == 0 && p.Kind != result.PartUnexplained {
		p.end = Interval
	}
	if p.wait.Kind != "" {
		p.Kind = p.wait.Kind
	}
	if l.why == working && optional(kind, l.host) && l.to-l.from >= sim.Millisecond {
		p.polls = 1
	}
}

// nameAwaited names a leg that ends with a fault, an operation or a deadline, and reports whether it is one.
func (r *Record) nameAwaited(p *part, l *leg) bool {
	switch l.why {
	case broken:
		e := r.event(l.step, "fault-end")
		p.Kind, p.Text, p.end, p.subjects = result.PartFault, r.untilText(e), Recovery, e.About
		if start := findLast(r.faultStarts, -1, e.At, nil, func(o *sim.DomainEvent) bool { return o.Text == e.Text }); start != nil {
			p.since = start.At
		}
	case struck:
		p.Kind, p.Text, p.end = result.PartFault, r.untilText(r.event(l.step, "fault-start")), Intervene
	case ordered:
		p.Kind, p.Text, p.end = result.PartFault, r.untilText(r.event(l.step, "operation-start")), Intervene
	case waiting:
		p.Kind, p.Text, p.end, p.subjects = result.PartSilence, worded(p.wait, l.cue.Part), Deadline, []string{l.cue.Part}
	default:
		return false
	}
	return true
}

// nameClient names a leg in which a client had not asked yet, and reports whether it is one.
func nameClient(p *part, kind uint16, l *leg) bool {
	switch {
	case !p.wait.Text.IsZero():
		p.Text = worded(p.wait, p.Host)
	case kind >= sim.StepApp && kind < sim.StepBoot && l.to-l.from > 100*sim.Millisecond:
		p.Text = i18n.Textf("until the application on %s resumed", p.Host)
	case p.Host == operator:
		p.Text = i18n.T("until the operator's command had finished")
	case l.why == asking || l.cue != nil:
		p.Text = i18n.Textf("until %s retried", p.Host)
	default:
		return false
	}
	p.Kind = result.PartAsk
	return true
}

// nameWork returns the kind and the text of a leg in which no program waited for an event.
func (r *Record) nameWork(l *leg, early bool, turn *sim.DomainEvent) (string, i18n.Text) {
	switch {
	case l.host == nil && r.w.Step(l.step).Kind == sim.StepSqueezed:
		return result.PartService, i18n.T("until the data had crossed a bandwidth-limited link")
	case l.why == working && r.onDisk(l) != nil:
		return result.PartService, i18n.Textf("until the disk I/O of %s had completed", r.onDisk(l).Name)
	case l.why == lost || l.to-l.from > long:
		return result.PartUnexplained, notFound.Text()
	case turn == nil:
	case l.from < turn.At && strings.HasPrefix(turn.Kind, "isr-"):
		return result.PartElection, i18n.T("until the ISR had been changed")
	case l.from < turn.At:
		return result.PartElection, i18n.T("until the failover had been decided")
	case early && slices.Contains(takeovers, turn.Kind):
		return result.PartElection, i18n.T("until the servers had been notified of the new leader")
	}
	return result.PartService, i18n.T("for the request that succeeded")
}

// onDisk is the server whose disk held a leg up: that on which it ends, or whose message went out behind a call. nil: none.
func (r *Record) onDisk(l *leg) *sim.Host {
	h, s := l.host, r.w.Step(l.step)
	if h == nil {
		h = r.host(s.By)
	}
	if h == nil || !h.Spec.Server || l.to-l.from < sim.SlowCall || (s.Kind != sim.StepSynced && !r.blockedOnDisk(h, l.from, l.to)) {
		return nil
	}
	return h
}

const notFound i18n.Msg = "for an unknown reason"

// worded returns the text of a wait with a name in place of its %s, if it has one.
//
//mqsim:typography it fills in the placeholder
func worded(w models.Wait, name string) i18n.Text {
	return i18n.Text{En: strings.Replace(w.Text.En, "%s", name, 1), Zh: strings.Replace(w.Text.Zh, "%s", name, 1)}
}

// lastAsked is the last leg in which nobody had asked since all was ready: what was before served no request.
func lastAsked(legs []leg) int {
	for i := len(legs) - 1; i >= 0; i-- {
		if legs[i].why == asking {
			return i
		}
	}
	return 0
}

// start follows the programs that start on the way: whose are not ready yet at a leg.
func (r *Record) start(l *leg, starting map[*sim.Host]bool) {
	kind := r.w.Step(l.step).Kind
	switch {
	case l.why != working:
		clear(starting)
	case kind == sim.StepBoot || kind == sim.StepMachine:
		starting[l.host] = true
	case r.event(l.step, "process-ready") != nil:
		starting[l.host] = false
	}
}

// stopping says of each leg whether its server's program was about to end: the way leads from there to its end.
func (r *Record) stopping(legs []leg) []bool {
	out := make([]bool, len(legs))
	var ends *sim.Host // whose program ends next
	for i := len(legs) - 1; i >= 0; i-- {
		if legs[i].why != working {
			ends = nil
			continue
		}
		if e := r.event(legs[i].step, "process-died"); e != nil {
			ends = e.Host
		}
		out[i] = ends != nil && ends == legs[i].host
	}
	return out
}

// join adds a part, to the last one if that is of the same kind.
func join(parts []part, p part) []part {
	if n := len(parts); n > 0 && parts[n-1].Kind == p.Kind && parts[n-1].Text == p.Text {
		parts[n-1].to = p.to
		parts[n-1].polls += p.polls
		return parts
	}
	return append(parts, p)
}

// absorb adds parts that are too short to speak of to those that follow them.
func absorb(parts []part, least sim.Time) []part {
	least = max(least, sim.Millisecond)
	var out []part
	for i, p := range parts {
		if n := len(out); n > 0 && out[n-1].to-out[n-1].from < least {
			p.from = out[n-1].from
			out = out[:n-1]
		}
		if n := len(out); n > 0 && i == len(parts)-1 && p.to-p.from < least {
			out[n-1].to = p.to
			break
		}
		out = join(out, p)
	}
	return out
}

// changes are the domain events that can turn an outage, the weightier later: returns, then others.
var changes = slices.Concat(returns, []string{"group-rebalance", "isr-expand", "isr-shrink"}, takeovers)

var (
	returns   = []string{"fault-end", "process-resumed", "process-ready"}
	takeovers = []string{"role-changed", "promoted", "leader-elected"}
)

// weight is how much an event says about the end of an outage; -1: nothing.
func (o *Outage) weight(e *sim.DomainEvent) int {
	if !concerns(e.Part, o.Names) || (e.Host != nil && !e.Host.Spec.Server) {
		return -1
	}
	return slices.Index(changes, e.Kind)
}

// turn is the last change on the way back from a success; of a host that returned, the weightiest that happened to it. Where the
// way meets none, it is the last change behind the last silence that names the partition.
func (r *Record) turn(legs []leg, o Outage) *sim.DomainEvent {
	since := o.From
	for _, l := range legs {
		var turn *sim.DomainEvent
		for _, e := range r.events[l.step] {
			if w := o.weight(e); w >= 0 && (turn == nil || w > o.weight(turn)) {
				turn = e
			}
		}
		if turn != nil {
			return findLast(r.changes, o.From, o.To, turn, func(e *sim.DomainEvent) bool {
				if o.Read && strings.HasPrefix(e.Kind, "isr-") {
					return false // it was for writers that the return of a replica counted
				}
				return slices.Contains(returns, turn.Kind) && o.weight(e) > o.weight(turn) && (e.Host == turn.Host || slices.Contains(turn.About, e.Host.Name))
			})
		}
		if l.why == waiting {
			since = max(since, l.to)
		}
	}
	return findLast(r.changes, since, o.To, nil, func(e *sim.DomainEvent) bool { return e.Part != "" && o.weight(e) >= 0 })
}

// findLast returns the last of the events between two instants that is as wanted, or else the other one.
func findLast(events []*sim.DomainEvent, from, to sim.Time, other *sim.DomainEvent, wanted func(*sim.DomainEvent) bool) *sim.DomainEvent {
	for _, e := range slices.Backward(within(events, func(e **sim.DomainEvent) sim.Time { return (*e).At }, from+1, to)) {
		if wanted(e) {
			return e
		}
	}
	return other
}

// soon is how long before an outage somebody may have taken over of whom clients had not heard when it began.
const soon = sim.Second

// takeover is the last one that concerned an outage, while it lasted or just before.
func (r *Record) takeover(o Outage) *sim.DomainEvent {
	return findLast(r.takeovers, o.From-soon, o.To, nil, func(e *sim.DomainEvent) bool { return o.weight(e) >= 0 })
}

// StepAt finds the step in which something happened to a host at an instant. What an outside client waits for may be told to
// another machine: one of its application, or of its group. It returns 0, from which no way leads back, if there is no such step.
func (r *Record) StepAt(host string, at sim.Time) uint32 {
	h := r.w.HostNamed(host)
	lo, hi := 1, r.w.Steps()
	for lo < hi {
		mid := (lo + hi) / 2
		if r.w.Step(uint32(mid)).At < at {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	other := uint32(0)
	for ; lo < r.w.Steps() && r.w.Step(uint32(lo)).At == at; lo++ {
		switch x := r.host(uint32(lo)); {
		case x == h:
			return uint32(lo)
		case other == 0 && x != nil && !x.Spec.Server:
			other = uint32(lo)
		}
	}
	return other
}
