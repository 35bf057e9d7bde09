package runner

import (
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/interval"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/internal/explain/criticalpath"
	"github.com/mqsim/mqsim/internal/explain/harm"
	"github.com/mqsim/mqsim/internal/explain/reasons"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file connects a run with package reasons.

// observer records what the reasons of a run need while it goes on.
type observer struct {
	sampler  *sample.Sampler
	impaired *harm.Faults
}

func (x *execution) newObserver() observer {
	run := sample.Run{World: x.w, Cluster: x.cluster, Driver: x.driver, Origin: x.origin, SLO: x.load.SLO, LedgerOnly: x.how.unexplained}
	if x.how.brief {
		run.Period = 2 * sim.Second
	} else if x.how.plain && x.how.picture { // a preview, which has to be quick
		run.Period = 500 * sim.Millisecond
	}
	return observer{sample.New(run), harm.Watch(x.w)}
}

// observe is called between events of the load and the drain.
func (x *execution) observe() {
	x.sampler.Sample()
	x.limitSteps()
}

// sampleBetweenEvents keeps the sampler's pace in a long run, which leaves the event loop less often. Leaving it more
// often would change the trace hash. It returns the function that undoes this.
func (x *execution) sampleBetweenEvents() (undo func()) {
	k := x.w.K
	before := k.After
	k.After = func() {
		x.observe()
		if before != nil {
			before()
		}
	}
	return func() { k.After = before }
}

// sampledUntil returns how far a served session has to be replayed for its samples. Its history exists only at its end.
func (x *execution) sampledUntil(judgement func() *checker.Judgement) sim.Time {
	if x.live == nil {
		return 0
	}
	var r result.Result
	judgement().Fill(&r)
	var last result.Number
	for i := range r.Incidents {
		last = max(last, r.Incidents[i].To)
	}
	for i := range r.Harms {
		last = max(last, r.Harms[i].Last)
	}
	if last == 0 {
		return 0
	}
	return min(x.ended-x.origin, sim.Time(last.Nanoseconds())+3*sample.Interval)
}

// explain adds the reasons of incidents and harms to the result, and says how its outages ended.
func (d *judged) explain() {
	x, r := d.first, d.res
	o := x.observer
	if o.sampler == nil {
		o = x.newObserver()
	}
	run := reasons.Run{Run: o.sampler.Run(), Settings: x.sys.Set, Sampled: o.sampler.Finish()}
	recorded := d.watched
	if x.w.Steps() > 0 {
		recorded = x.w
	}
	if c, ok := x.cluster.(reasons.Waiter); ok && recorded != nil && recorded.Steps() > 0 && !x.how.plain {
		windows := interval.NewTree(x.inject.Windows, func(f *faults.Window) (sim.Time, sim.Time) { return f.From, max(f.From, f.To) })
		run.Record = criticalpath.Read(recorded, c.Waits(), func(e *sim.DomainEvent) i18n.Text { return x.describeEvent(e, windows.Touching(e.At, e.At)) })
	}
	explainer := reasons.New(run, r)
	d.defects = explainer.Incidents()
	victims := d.judge.Victims()
	for i := range r.Harms {
		r.Harms[i].Storage = x.locate(&r.Harms[i], victims[i])
	}
	d.reasonsOf = explainer.Harms(o.impaired, victims, d.findings)
	r.Caveats = append(r.Caveats, x.caveats()...)
	explainer.EndOutages(d.judge.Endings())
	reasons.AddRules(r, x.cluster)
}

// locate says where the messages of a harm were when the run ended.
func (x *execution) locate(h *result.Harm, victims []ledger.Victim) (s result.Storage) {
	if h.Kind != result.HarmLost && h.Kind != result.HarmSkipped && h.Kind != result.HarmDiscarded {
		return s
	}

	deleted := h.Cause == autopsy.Retention || h.Cause == autopsy.ProcessBuffer // a log may keep such bytes for a while
	for _, v := range victims {
		switch send := x.driver.History().Send(v.ID); {
		case send.Served():
			s.Readable++
		case send.OnDisk() && !deleted:
			s.Stranded++
		case deleted || x.hasScanned():
			s.Gone++
		case h.Kind == result.HarmSkipped && x.live == nil && x.driver.History().ReceivedByAny(v.ID):
			s.Gone++ // a queue has deleted it when a rival consumed it; one that vanishes from a log causes a scan
		}
	}
	return s
}

// describeEvent tells the start or the end of a fault, or an operator's command, given the windows of its time.
func (x *execution) describeEvent(e *sim.DomainEvent, windows []*faults.Window) i18n.Text {
	i := slices.IndexFunc(windows, func(f *faults.Window) bool {
		name := f.Name
		if f.Operation {
			name = f.Action
		}
		return name == e.Text && (f.From == e.At || f.To == e.At)
	})
	if i < 0 {
		return i18n.T("another fault or operation occurs in the meantime")
	}
	switch f := windows[i]; {
	case f.Operation:
		return timeline.Operation(x.sys.Model, f)
	case e.Kind == "fault-start":
		return x.describeFault(f)
	default:
		return timeline.FaultEnd(f)
	}
}
