package harm

import (
	"sort"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// facts indexes what the records know about hosts, readings and single messages. Its times are on the clock of the
// trace, unless they are said to be those of the history.
type facts struct {
	Run
	hosts     map[string]*sim.Host
	about     map[string][]*sim.DomainEvent // by host or partition, in order of time
	readings  map[holding][]*sim.Reading    // in order of their start
	endings   map[*sim.Reading]ending
	newest    map[*sim.Reading]sim.Time // see newestBefore
	marks     map[sim.MsgID][]*sim.Mark
	failed    map[sim.MsgID][]*workload.Delivery
	dropped   map[sim.MsgID][]*workload.Delivery // see History.Abandoned
	errors    map[sim.MsgID]string               // the last one that a send got
	traces    map[sim.MsgID]*autopsy.Finding
	repeats   map[int]map[sim.MsgID][]int // by group, the deliveries after the first; made for the first duplicate
	discarded []ledger.Victim             // of all harms that may share the lost tail of a log
}

// holding is a partition as a consumer reads it, or as its whole group does if consumer is nil.
type holding struct {
	consumer *sim.Host
	group    int
	part     string
}

func newFacts(run Run) *facts {
	h := run.History
	if run.Rules == nil {
		run.Rules = blocker.NewTable("")
	}
	f := &facts{
		Run: run, hosts: map[string]*sim.Host{}, about: bySubject(run.Trace), readings: map[holding][]*sim.Reading{},
		endings: map[*sim.Reading]ending{}, marks: map[sim.MsgID][]*sim.Mark{}, failed: byMessage(h.Failures), dropped: byMessage(h.Abandoned),
		errors: make(map[sim.MsgID]string, len(h.Refusals)), traces: map[sim.MsgID]*autopsy.Finding{}, newest: map[*sim.Reading]sim.Time{},
	}
	for _, host := range run.Hosts {
		f.hosts[host.Name] = host
	}
	groups := map[string]int{}
	for _, c := range h.Consumers {
		groups[c.Name] = c.Group
	}
	for _, r := range run.Trace.Readings {
		if group, known := groups[r.Consumer.Name]; known {
			for _, k := range []holding{{r.Consumer, group, r.Part}, {nil, group, r.Part}} {
				f.readings[k] = append(f.readings[k], r)
			}
		}
	}
	for i, m := range run.Trace.Marks {
		f.marks[m.ID] = append(f.marks[m.ID], &run.Trace.Marks[i])
	}
	for _, r := range h.Refusals {
		f.errors[r.ID] = h.Reasons[r.Reason]
	}
	for i := range run.Findings {
		f.traces[run.Findings[i].ID] = &run.Findings[i]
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

func (f *facts) isServer(name string) bool { return f.hosts[name] != nil && f.hosts[name].Spec.Server }

func (f *facts) groupOf(d *workload.Delivery) int { return f.History.Consumers[d.Consumer].Group }

// partition returns the name of a partition; "" for workload.NoPart.
func (f *facts) partition(part uint32) string {
	if part == workload.NoPart {
		return ""
	}
	return f.History.Parts()[part].Name
}

// due and acked return when a message was to be sent, and when its send ended.
func (f *facts) due(id sim.MsgID) sim.Time   { return f.Origin + f.History.Send(id).Due }
func (f *facts) acked(id sim.MsgID) sim.Time { return f.Origin + f.History.Send(id).Done }

// receipt is a delivery, or an attempt that failed or was abandoned, with its place in the run.
type receipt struct {
	*workload.Delivery
	host        *sim.Host
	taken, done sim.Time
	reading     *sim.Reading // nil if the message came from no reading of a declared partition
}

// receiptAt returns delivery k of the history.
func (f *facts) receiptAt(k int) receipt {
	return f.receiptOf(&f.History.Deliveries[k], f.History.Taken(k))
}

// receiptOf places a delivery that the application received at a time of the history.
func (f *facts) receiptOf(d *workload.Delivery, taken sim.Time) receipt {
	c := &f.History.Consumers[d.Consumer]
	r := receipt{Delivery: d, host: f.hosts[c.Name], taken: f.Origin + taken, done: f.Origin + d.At}
	if d.Part != workload.NoPart && r.host != nil {
		r.reading = f.readingAt(holding{r.host, c.Group, f.History.Parts()[d.Part].Name}, r.taken)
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

// rivals returns the failed or abandoned attempts before a receipt that bear on it: those of its group, or in a queue
// without offsets those of all its consumers.
func (f *facts) rivals(list []*workload.Delivery, r receipt) (own []receipt) {
	shared := r.Offset < 0 && r.Part != workload.NoPart
	for _, d := range list {
		if d.At <= r.At && ((shared && d.Part == r.Part) || (!shared && f.groupOf(d) == f.groupOf(r.Delivery))) {
			own = append(own, f.receiptOf(d, d.At))
		}
	}
	return own
}

// marked returns the first mark of a kind that a message had by a time, or nil.
func (f *facts) marked(id sim.MsgID, kind sim.MarkKind, until sim.Time) *sim.Mark {
	for _, m := range f.marks[id] {
		if m.What == kind && m.At <= until {
			return m
		}
	}
	return nil
}

// under names the setting of a cause's rule, as a client has it.
func (f *facts) under(c blocker.Cause, client *sim.Host) blocker.Cause {
	return c.Under(f.ClientSettings[client.Name])
}
