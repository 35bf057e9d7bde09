package reasons

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/verdict/autopsy"
	"github.com/mqsim/mqsim/workload"
)

// This file indexes what the trace knows about hosts, readings and single messages. All of its times are on the
// world's clock. Its clauses are in the past tense.

// inFlight is how long a message or a response may be under way in a network without faults.
const inFlight = 200 * sim.Millisecond

// cut is a period in which a network partition separated two hosts.
type cut struct{ from, to sim.Time }

// noteCuts records the partitions and disk errors that the start or the end of a fault has made or healed.
func (s *Sampler) noteCuts(e sim.DomainEvent) {
	if e.Kind != "fault-start" && e.Kind != "fault-end" {
		return
	}
	for i := range s.diskErrors {
		s.diskErrors[i].to = min(s.diskErrors[i].to, e.At)
	}
	for _, server := range s.World.Hosts {
		if !isBroker(server) {
			continue
		}
		if b := blocker.Disk(server); b.Kind == blocker.DiskFailed {
			s.diskErrors = append(s.diskErrors, span{Blocker: b, from: e.At, to: workload.Never})
		}
		for _, peer := range s.World.Hosts {
			class, pair := sim.PortClient, [2]*sim.Host{peer, server}
			if isBroker(peer) {
				class = sim.PortReplication
			}
			s.noteLink(pair, blocker.Impaired(peer, server, class), e.At)
			list := s.cuts[pair]
			switch open, apart := len(list) > 0 && list[len(list)-1].to == workload.Never, !blocker.Reachable(peer, server, class); {
			case apart && !open:
				s.cuts[pair] = append(list, cut{e.At, workload.Never})
			case open && !apart:
				list[len(list)-1].to = e.At
			}
		}
	}
}

// noteLink records from when a link between a host and a broker is slow, or no longer is.
func (s *Sampler) noteLink(pair [2]*sim.Host, b blocker.Blocker, at sim.Time) {
	if list := s.slowLinks[pair]; len(list) > 0 {
		list[len(list)-1].to = min(list[len(list)-1].to, at)
	}
	if b.Found() {
		s.slowLinks[pair] = append(s.slowLinks[pair], span{Blocker: b, from: at, to: workload.Never})
	}
}

// slowLink returns what slowed the link between a host and a broker down at an instant.
func (s *Sampler) slowLink(h, server *sim.Host, at sim.Time) blocker.Blocker {
	if spans := within(s.slowLinks[[2]*sim.Host{h, server}], at, at+1); len(spans) > 0 {
		return spans[0].Blocker
	}
	return blocker.Blocker{}
}

// facts answers questions about a finished run.
type facts struct {
	*Sampler
	poppedFrom   map[sim.MsgID][]string // the brokers that handed a message out by POP
	model        string
	about        map[string][]*sim.DomainEvent // by host, client or partition, in order of time
	readings     map[holding][]*sim.Reading    // in order of their start
	marks        map[sim.MsgID][]*sim.Mark
	failed       map[sim.MsgID][]*workload.Delivery
	dropped      map[sim.MsgID][]*workload.Delivery // see History.Abandoned
	unfinished   map[uint16][]sim.Time              // by consumer: when it had received those, on the clock of the history
	endings      map[*sim.Reading]ending
	traces       map[sim.MsgID]*autopsy.Finding // see traceOf
	discarded    []ledger.Victim                // of all harms that may share the lost tail of a log
	hastyRetries bool                           // a RocketMQ producer gave a send up at the moment at which it retried it
}

// holding is a partition as a consumer reads it, or as its whole group does if consumer is nil.
type holding struct {
	consumer *sim.Host
	group    int
	part     string
}

func (s *Sampler) newFacts(model string) *facts {
	f := &facts{
		Sampler: s, model: model, about: map[string][]*sim.DomainEvent{}, readings: map[holding][]*sim.Reading{}, marks: map[sim.MsgID][]*sim.Mark{},
		failed: byMessage(s.h.Failures), dropped: byMessage(s.h.Abandoned), endings: map[*sim.Reading]ending{},
	}
	trace := s.World.Trace
	for _, events := range [][]sim.DomainEvent{trace.Events, trace.Notices} {
		for i := range events {
			if name := subject(&events[i]); name != "" {
				f.about[name] = append(f.about[name], &events[i])
			}
		}
	}
	for _, list := range f.about { //mqsim:unordered each list is sorted by itself
		sort.SliceStable(list, func(i, k int) bool { return list[i].At < list[k].At })
	}
	groups := map[string]int{}
	for _, c := range s.h.Consumers {
		groups[c.Name] = c.Group
	}
	for _, r := range trace.Readings {
		if group, known := groups[r.Consumer.Name]; known {
			for _, k := range []holding{{r.Consumer, group, r.Part}, {nil, group, r.Part}} {
				f.readings[k] = append(f.readings[k], r)
			}
		}
	}
	f.unfinished = map[uint16][]sim.Time{}
	for _, d := range s.h.Abandoned {
		f.unfinished[d.Consumer] = append(f.unfinished[d.Consumer], d.At)
	}
	f.poppedFrom = map[sim.MsgID][]string{}
	for i := range trace.Marks {
		switch m := &trace.Marks[i]; m.What {
		case sim.Diverted:
		case sim.Popped:
			if !slices.Contains(f.poppedFrom[m.ID], m.Text) {
				f.poppedFrom[m.ID] = append(f.poppedFrom[m.ID], m.Text)
			}
		default:
			f.marks[m.ID] = append(f.marks[m.ID], m)
			if send := s.h.Send(m.ID); model == "rocketmq" && m.What == sim.RetriedInDoubt && send != nil && strings.Contains(s.errorOf(m.ID), "RemotingTimeout") {
				f.hastyRetries = f.hastyRetries || s.Origin+send.Done-m.At < together
			}
		}
	}
	return f
}

func byMessage(list []workload.Delivery) map[sim.MsgID][]*workload.Delivery {
	index := map[sim.MsgID][]*workload.Delivery{}
	for i := range list {
		index[list[i].ID] = append(index[list[i].ID], &list[i])
	}
	return index
}

// subject returns the name of the host or partition that an event befell; "" if the event explains no harm.
func subject(e *sim.DomainEvent) string {
	switch e.Kind {
	case "process-died":
		if service, _, _ := strings.Cut(e.Text, ":"); e.Part == "" && e.Host.Service(service) != nil {
			return e.Host.Name
		}
		return e.Part // a queue or a message store may die alone
	case "host-down", "process-ready", "process-paused", "process-resumed", "node-paused", "poll-timeout",
		"subscription-replaced", "send-blocked", "disk-wiped", "queues-divided", "client-reconnected", "consumer-assigned":
		return e.Host.Name
	case "heartbeat-timeout", "consumer-timeout":
		return e.About[0]
	case "group-member-expired", "node-down":
		name, _, _ := strings.Cut(e.Text, " ")
		return strings.TrimSuffix(name, ":")
	case "leader-elected", "promoted", "truncated", "dead-letter-dropped":
		return e.Part
	}
	return ""
}

// events returns what befell a host or a partition within a period.
func (f *facts) events(name string, from, to sim.Time) []*sim.DomainEvent {
	list := f.about[name]
	list = list[sort.Search(len(list), func(i int) bool { return list[i].At >= from }):]
	return list[:sort.Search(len(list), func(i int) bool { return list[i].At > to })]
}

// first returns the first event of some kinds that befell a host or a partition within a period, or nil.
func (f *facts) first(name string, from, to sim.Time, kinds ...string) *sim.DomainEvent {
	for _, e := range f.events(name, from, to) {
		if slices.Contains(kinds, e.Kind) {
			return e
		}
	}
	return nil
}

// latest returns the last event of some kinds that had befallen a host or a partition by a time, or nil.
func (f *facts) latest(name string, at sim.Time, kinds ...string) *sim.DomainEvent {
	for _, e := range slices.Backward(f.events(name, 0, at)) {
		if slices.Contains(kinds, e.Kind) {
			return e
		}
	}
	return nil
}

// died returns the first end of a host's process within a period, or nil.
func (f *facts) died(h *sim.Host, from, to sim.Time) *sim.DomainEvent {
	return f.first(h.Name, from, to, "host-down", "process-died")
}

// wasShutDown reports whether an event is the graceful end of a process.
func wasShutDown(e *sim.DomainEvent) bool {
	return e.Kind == "process-died" && strings.Contains(e.Text, ": stopped")
}

// describeDeath says how a process ended.
func describeDeath(e *sim.DomainEvent) blocker.Blocker {
	kind := blocker.ClientDown
	if isBroker(e.Host) {
		kind = blocker.ServerDown
	}
	switch {
	case e.Kind == "host-down":
		return blocker.New(kind, e.Host, "%s lost power", e.Host.Name)
	case wasShutDown(e):
		return blocker.New(kind, e.Host, "%s was shut down", e.Host.Name)
	}
	return blocker.New(kind, e.Host, "%s crashed", e.Host.Name)
}

// paused says that a host's process was paused at some time of a period.
func (f *facts) paused(h *sim.Host, from, to sim.Time) blocker.Blocker {
	before := f.latest(h.Name, from, "process-paused", "process-resumed", "process-died", "host-down")
	if (before == nil || before.Kind != "process-paused") && f.first(h.Name, from, to, "process-paused") == nil {
		return blocker.Blocker{}
	}
	if isBroker(h) {
		return blocker.New(blocker.ServerPaused, h, "%s was paused", h.Name)
	}
	return blocker.New(blocker.ClientDown, h, "%s was paused", h.Name)
}

// separated says that a network partition separated a host from a broker at some time of a period.
func (f *facts) separated(h, server *sim.Host, from, to sim.Time) blocker.Blocker {
	if !slices.ContainsFunc(f.cuts[[2]*sim.Host{h, server}], func(c cut) bool { return c.from <= to && c.to >= from }) {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.Partitioned, server, "a network partition separated %s from %s", h.Name, server.Name)
}

// unreachable returns what kept a host from reaching a broker, which may be nil, at some time of a period.
func (f *facts) unreachable(h, server *sim.Host, from, to sim.Time) blocker.Blocker {
	if server == nil {
		return blocker.Blocker{}
	}
	if e := f.latest(server.Name, from, "process-ready", "process-died", "host-down"); e != nil && e.Kind != "process-ready" ||
		f.died(server, from, to) != nil {
		return blocker.New(blocker.ServerDown, server, "%s was down", server.Name)
	}
	if b := f.separated(h, server, from, to); b.Found() {
		return b
	}
	return f.paused(server, from, to)
}

// impaired says that a fault slowed the link between a host and a broker, which may be nil, at some time of a period.
// Latency counts only if it adds at least so much to a round trip.
func (f *facts) impaired(h, server *sim.Host, from, to, least sim.Time) blocker.Blocker {
	for _, x := range within(f.slowLinks[[2]*sim.Host{h, server}], from, to+1) {
		switch {
		case strings.Contains(x.Text.En, "packet loss"):
			return blocker.New(x.Kind, server, "the link between %s and %s was losing packets", h.Name, server.Name)
		case x.RoundTrip == 0:
			return blocker.New(x.Kind, server, "the bandwidth between %s and %s was limited", h.Name, server.Name)
		case x.RoundTrip >= least:
			return blocker.New(x.Kind, server, "packets between %s and %s were delayed", h.Name, server.Name)
		}
	}
	return blocker.Blocker{}
}

// hindered returns what stopped or slowed the traffic that a host sent to a broker, which may be nil, at an instant.
func (f *facts) hindered(h, server *sim.Host, at sim.Time) blocker.Blocker {
	return cmp.Or(f.unreachable(h, server, at, at+inFlight), f.impaired(h, server, at, at+inFlight, 0))
}

// reconfigured reports whether an operator had changed settings or policies by a time. The values of the scenario
// need not be in force then.
func (s *Sampler) reconfigured(by sim.Time) bool {
	return slices.ContainsFunc(s.World.Trace.Events, func(e sim.DomainEvent) bool {
		return e.Kind == "operation-start" && e.At <= by && (e.Text == "set-config" || e.Text == "set-policy" || e.Text == "clear-policy")
	})
}

// receipt is a delivery, or an attempt that failed or was abandoned, with its place in the run.
type receipt struct {
	*workload.Delivery
	host        *sim.Host
	taken, done sim.Time
	reading     *sim.Reading // nil if the message came from no reading of a declared partition
}

// receiptAt returns delivery k of the history.
func (f *facts) receiptAt(k int) receipt { return f.receiptOf(&f.h.Deliveries[k], f.h.Taken(k)) }

// receiptOf places a delivery that the application received at a time of the history.
func (f *facts) receiptOf(d *workload.Delivery, taken sim.Time) receipt {
	c := &f.h.Consumers[d.Consumer]
	r := receipt{Delivery: d, host: f.World.HostNamed(c.Name), taken: f.Origin + taken, done: f.Origin + d.At}
	if d.Part != workload.NoPart && r.host != nil {
		r.reading = f.readingAt(holding{r.host, c.Group, f.h.Parts()[d.Part].Name}, r.taken)
	}
	return r
}

// readingAt returns the last reading that had begun by a time, or nil.
func (f *facts) readingAt(of holding, at sim.Time) *sim.Reading {
	list := f.readings[of]
	if i := sort.Search(len(list), func(i int) bool { return list[i].From > at }); i > 0 {
		return list[i-1]
	}
	return nil
}

// ofGroup returns the failed or abandoned attempts that a group's consumers had made by a time of the history.
func (f *facts) ofGroup(list []*workload.Delivery, group int, until sim.Time) (own []*workload.Delivery) {
	for _, d := range list {
		if f.h.Consumers[d.Consumer].Group == group && d.At <= until {
			own = append(own, d)
		}
	}
	return own
}

// rivals returns the failed or abandoned attempts that bear on a later receipt: those of its group, or in RabbitMQ
// those of all consumers of its queue.
func (f *facts) rivals(list []*workload.Delivery, r receipt, until sim.Time) []*workload.Delivery {
	if f.model != "rabbitmq" || r.Offset >= 0 {
		return f.ofGroup(list, f.h.Consumers[r.Consumer].Group, until)
	}
	return slices.DeleteFunc(slices.Clone(list), func(d *workload.Delivery) bool { return d.At > until || d.Part != r.Part })
}

// marked returns the last mark of some kinds that a message had by a time, or nil.
func (f *facts) marked(id sim.MsgID, until sim.Time, kinds ...sim.MarkKind) *sim.Mark {
	for _, m := range slices.Backward(f.marks[id]) {
		if m.At <= until && slices.Contains(kinds, m.What) {
			return m
		}
	}
	return nil
}

// consumerSetting names a setting of a consumer as the one that decides.
func (f *facts) consumerSetting(b blocker.Blocker, consumer *sim.Host, name string) blocker.Blocker {
	if f.Settings.Table().Find(models.ConsumerSection, name) == nil { // of another broker
		return b
	}
	return b.Set(f.Driver.SettingsOf(consumer.Name), models.ConsumerSection, name)
}

// queueSetting names the argument or the policy key by which a consumer's RabbitMQ queue had a limit at a time. If both
// are set the lower one holds. It names nothing if an operator may have changed the limit.
func (f *facts) queueSetting(b blocker.Blocker, consumer, key string, at sim.Time) blocker.Blocker {
	set, argument := f.Driver.SettingsOf(consumer), "x-"+key
	switch {
	case set == nil || f.reconfigured(at):
		b.Setting, b.Value = "", ""
		return b
	case set.IsSet(models.Policy, key) && (!set.IsSet(models.Queue, argument) || set.Int(models.Policy, key) < set.Int(models.Queue, argument)):
		return b.Set(set, models.Policy, key)
	}
	return b.Set(set, models.Queue, argument)
}
