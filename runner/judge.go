package runner

import (
	"fmt"
	"runtime"
	"slices"
	"sync"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/origin"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// judged is a run with its judgement, before expectations that look at other systems are checked.
type judged struct {
	res      *result.Result
	judge    *checker.Judgement
	findings []autopsy.Finding
	first    *execution
	watched  *sim.World // that has the traces of the lost messages, mostly a replay; nil if none was needed
	cut      bool       // see interrupted
	short    bool       // there was no time for the other seeds, or for all advice

	reasonsOf func([]sim.MsgID) [][]result.Reason // see playback.Verdict

	others  []*judged // the repetitions with other seeds
	replays []*judged // those of them that were run again for their causes
	worst   *uint64   // see result.SeedSpread
	hasLoss bool      // it is a replay with a kind of loss that the run's own seed lacks

	mitigations []models.Cure // that advice may try
	recommended []models.Cure // see models.Curer
	defects     []string      // the quirks behind its incidents
}

// forget lets go of the worlds and biographies.
func (d *judged) forget() {
	if d.first != nil {
		d.first.release()
		discardSteps(d.first.w)
	}
	if d.watched != nil {
		discardSteps(d.watched)
	}
	d.first, d.watched = nil, nil
	d.findings, d.reasonsOf = nil, nil
}

// rename gives the system of a run another name.
func (d *judged) rename(system string) {
	d.res.System = system
	for _, replay := range d.replays {
		replay.res.System = system
	}
}

// judge judges a run. If messages are lost it finds out why.
func (x *execution) judge() (*judged, error) {
	out := &judged{first: x}
	in := x.input()
	if x.live == nil { // the checker and a replay take the place of the files
		x.release()
	}
	first := sync.OnceValue(func() *checker.Judgement { return checker.Judge(in) }) // before the causes of losses are known
	walks, until := x.missingSteps(first)
	x.walks = walks
	if until > 0 {
		discardSteps(x.w) // the replay records them
	}
	until = max(until, x.sampledUntil(first))
	if x.recorder != nil && !x.how.plain {
		x.tracer, until = x.recorder.NewTracer(x.lost), max(until, x.load.Duration)
	}
	missing := len(x.lost)+len(x.vanished) > 0
	if missing || until > 0 {
		if err := out.findCauses(in, until); err != nil {
			return nil, err
		}
	}
	in.Broken = x.w.Trace.ViolationCount > 0
	if missing || in.Broken {
		out.judge = checker.Judge(in)
	} else {
		out.judge = first()
	}
	out.res = x.result()
	out.judge.Fill(out.res)
	if x.how.unexplained {
		impact.Record(out.res)
		out.res = figuresOf(out.res)
		return out, nil
	}
	if slices.Max(append(x.behind, 0)) > 0 {
		out.res.Series.Behind = x.behind
	}
	x.stories(out.res, out.watched)
	out.explain()
	view := x.view()
	origin.Propose(out.res, view.Faults)
	if runtime.GOOS != "js" && x.how.ablate { // the linker then drops it from the engine for browsers
		x.ablate(out.res)
		out.res.Caveats = append(out.res.Caveats, x.describeIdleFaults(out.res)...)
	}
	origin.Tell(out.res, view.Faults, func(own []faults.Window) i18n.Text { return timeline.Origin(view, own) })
	if x.notReady.IsZero() && !x.how.brief && !x.how.rerun {
		out.res.Story = timeline.Build(view, out.res)
	}
	cite(out.res, x.sys.Set.Version())
	out.res.Picture = out.picture()
	impact.Record(out.res)
	if out.res.Picture != nil {
		out.res.Picture.Block = summary.ComposeAlone(out.res)
	}
	return out, nil
}

// findCauses reads the traces of the lost messages (design rule 8). Of those that a broker was seen to drop the
// cause is known; the first of each kind and producer is watched for its evidence.
func (d *judged) findCauses(in *checker.Input, until sim.Time) error {
	x := d.first
	in.Causes, in.Seen = make([]string, len(x.lost)), make([][]string, len(x.lost))
	watch := []sim.MsgID{}
	var at []int // in x.lost
	type drop struct {
		why      string
		producer uint32
	}
	first := map[drop]int{}       // in x.lost
	shared := map[sim.MsgID]int{} // where in x.lost the first message of a fate is
	for i, id := range x.lost {
		if x.fate != nil {
			if _, known := shared[x.fate(id)]; known {
				continue
			}
			shared[x.fate(id)] = i
			id = x.fate(id)
		}
		if why := x.whyDropped(id); why != "" {
			in.Causes[i] = why
			if _, told := first[drop{why, id.Producer()}]; told {
				continue
			}
			first[drop{why, id.Producer()}] = i
		}
		watch, at = append(watch, id), append(at, i)
	}
	if err := d.trace(append(watch, x.vanished...), until, func(id sim.MsgID) sim.MsgID {
		if x.fate != nil {
			return x.lost[shared[id]]
		}
		return id
	}); err != nil || d.watched == nil {
		return err
	}
	in.Vanished = map[sim.MsgID]autopsy.Finding{}
	for _, f := range d.findings[len(watch):] {
		in.Vanished[f.ID] = f
	}
	d.findings = d.findings[:len(watch)]
	for k, f := range d.findings {
		why := &in.Causes[at[k]]
		if *why != "" && *why != f.Cause {
			x.w.Violate("dropped-message", fmt.Sprintf("%s was dropped as %s and lost as %s", f.ID, *why, f.Cause))
		}
		*why, in.Seen[at[k]] = f.Cause, f.Seen
	}
	for i, id := range x.lost { // what is true of the first that was dropped so is true of the others
		if k, told := first[drop{x.whyDropped(id), id.Producer()}]; told && in.Seen[i] == nil {
			in.Seen[i] = in.Seen[k]
		}
	}
	for i, id := range x.lost {
		if x.fate != nil {
			in.Causes[i], in.Seen[i] = in.Causes[shared[x.fate(id)]], in.Seen[shared[x.fate(id)]]
		}
	}
	return nil
}

// trace finds out what became of some messages, by a replay that goes at least until an instant unless the first run has
// traced them. It leaves watched nil if the replay can explain nothing. message returns the one for which a trace stands.
func (d *judged) trace(ids []sim.MsgID, until sim.Time, message func(sim.MsgID) sim.MsgID) error {
	x := d.first
	explain := func(traced *execution, open []sim.MsgID) {
		d.watched = traced.w
		d.findings = append(traced.findings, autopsy.Explain(open, traced.w, &x.w.Trace, func(id sim.MsgID) autopsy.Place {
			return x.withScan(message(id), traced.placeOf(message(id)))
		})...)
	}
	if until == 0 && x.hasTraced(ids) {
		explain(x, ids)
		return nil
	}
	again, same, err := x.again(ids, until)
	if err != nil {
		return err
	}
	defer again.release()
	if again.stopped() {
		return errStopped
	}
	if !same {
		x.w.Violate("watched-run", "the watched run was another one: it came to trace hash "+again.hash())
		if x.live != nil {
			return nil
		}
	}
	if x.live != nil {
		x.observer = again.observer
	}
	explain(again, again.open)
	return nil
}
