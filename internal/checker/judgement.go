package checker

import (
	"fmt"
	"slices"
	"sync"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Judgement is the verdict on one run, before and after its expectations were checked.
type Judgement struct {
	in       *Input
	f        *facts
	found    *findings
	all      *gauge // of the whole run
	metrics  result.Metrics
	byPeriod map[[2]string]result.Metrics // by during and after
	byScope  map[Scope]*gauge
	invalid  []i18n.Text
	// outages and incidents are those of the whole run, without their causes.
	outages   func() []result.Outage
	incidents func() []result.Incident
}

// Judge measures a run and classifies what went wrong. The history must be closed.
func Judge(in *Input) *Judgement {
	j := &Judgement{in: in, f: newFacts(in), byPeriod: map[[2]string]result.Metrics{}, byScope: map[Scope]*gauge{}, invalid: in.invalid()}
	j.outages, j.incidents = sync.OnceValue(j.listOutages), sync.OnceValue(j.listIncidents)
	j.all = j.f.countAll()
	j.found = j.all.found
	j.metrics = j.all.measure(nil)
	j.wholeRun()
	return j
}

// wholeRun adds the metrics that exist for a whole run only, and asserts that every message has
// ended in exactly one way.
func (j *Judgement) wholeRun() {
	m, in := j.metrics, j.in
	if sum := m["acked"] + m["rejected"] + m["unknown"]; m["attempted"] != sum {
		panic(fmt.Sprintf("verdict: attempted %v is not acked %v + rejected %v + unknown %v",
			m["attempted"], m["acked"], m["rejected"], m["unknown"]))
	}
	m["violations"] = result.Int(j.found.violations)
	j.lossTimes()
	measureOutcomes(m, j.f.ledger.Outcomes())

	var body int64 // the world counts its bytes during the load, so only what was acked then stands against them
	for cell, from := range j.f.cells.from {
		if from >= 0 && from < in.Duration {
			body += j.all.tallies[cell].ackedBody
		}
	}
	c := &in.Counters
	m["network_bytes"], m["replication_bytes"] = result.Int(c.NetworkBytes), result.Int(c.ReplicationBytes)
	m["cross_zone_bytes"] = result.Int(c.CrossZoneBytes)
	m["amplification"] = result.Ratio(c.ReplicationBytes, body)
	m["traffic"] = measureTraffic(in.Resources, m["throughput_bytes"])
	m["disk_bytes"], m["fsyncs"] = result.Int(c.DiskBytes), result.Int(c.Fsyncs)
	m["busy_cpu"], m["busy_nic"], m["busy_disk"] = result.Number(c.BusyCPU), result.Number(c.BusyNIC), result.Number(c.BusyDisk)
	m["sustainable_throughput"] = impact.ScaleToDisks(m["throughput"], in.Resources)
	if in.Unreplicated > impact.LagSwing {
		m["sustainable_throughput"] = min(m["sustainable_throughput"], m["throughput"].Share(result.Int(100)-in.Unreplicated))
	}
	m["catch_up"] = seconds(in.catchUp(1 + max(0, m["throughput"]).Whole()/int64(max(1, len(j.f.h.Parts())))))
	for _, own := range in.Model {
		switch {
		case own.Null:
			m[own.Name] = result.Never
		case own.Unit == "s":
			m[own.Name] = result.Seconds(own.Value)
		default:
			m[own.Name] = result.Int(own.Value)
		}
	}
}

// measureTraffic divides the bytes that servers send by the acknowledged ones, both per second.
func measureTraffic(resources result.Resources, acknowledged result.Number) result.Number {
	var sent int64
	for _, link := range resources {
		if link.Kind == result.NetworkOut && !link.Client {
			sent += link.Demand
		}
	}
	return result.Ratio(sent, acknowledged.Whole())
}

// lossTimes: rpo reaches back from the first fault to the ack of the oldest lost message, the loss
// window from there to the newest.
func (j *Judgement) lossTimes() {
	oldest, newest := never, before
	for _, id := range j.f.lost {
		acked := j.f.h.Send(id).Done
		oldest, newest = min(oldest, acked), max(newest, acked)
	}
	if oldest == never {
		j.metrics["rpo"], j.metrics["loss_window"] = 0, 0
		return
	}
	j.metrics["loss_window"] = seconds(newest - oldest)
	j.metrics["rpo"] = result.Never // something is lost, and no fault to reach back from
	if first, ok := j.in.firstFault(); ok {
		j.metrics["rpo"] = seconds(max(0, first-oldest))
	}
}

// Metrics are the metrics of the whole run.
func (j *Judgement) Metrics() result.Metrics { return j.metrics }

// Victims are the messages of each harm of the result.
func (j *Judgement) Victims() [][]ledger.Victim { return j.f.ledger.Victims() }

// Incidents are those of the ledger, without their reasons.
func (j *Judgement) Incidents() []result.Incident { return slices.Clone(j.incidents()) }

// value is the value of a metric, narrowed by scope and phase. Without one, the text says why; it is
// empty if the model has no such metric.
func (j *Judgement) value(r Ref, during, after string) (result.Number, bool, i18n.Text) {
	if r.Scope.Kind == "fault" {
		if side, ok := findSide(r.Metric); ok && during+after == "" {
			return j.measureFault(r, side)
		}
		if during == "" {
			during = r.Scope.Name
		}
		r.Scope = Scope{}
	}
	m, why := j.measured(r, during, after)
	if !why.IsZero() {
		return 0, false, why
	}
	if v, ok := m[r.Name()]; ok {
		return v, true, i18n.Text{}
	}
	if side, ok := findSide(r.Metric); ok && side == result.ReadSide && j.all.readsOnlyDeadLetters() {
		return 0, false, i18n.T("not measured, because the consumers receive only dead letters")
	}
	return 0, j.counted(r), i18n.Text{}
}

// counted says whether a part that does not appear is one that happened not to occur.
func (j *Judgement) counted(r Ref) bool {
	switch {
	case r.Part == "":
		return false
	case isStatus(r.Part):
		return slices.Contains(j.f.h.Statuses, r.Part)
	}
	return true
}

func (j *Judgement) measured(r Ref, during, after string) (result.Metrics, i18n.Text) {
	when, why := j.in.within(during, after)
	if !why.IsZero() {
		return nil, why
	}
	if r.Scope.Name == "" {
		if when == nil {
			return j.metrics, i18n.Text{}
		}
		return j.phase(during, after, when), i18n.Text{}
	}
	sel, why := j.f.selectScope(r.Scope)
	if !why.IsZero() {
		return nil, why
	}
	if sel.oneGroup() && !r.Metric.ofConsumers {
		return nil, i18n.Textf("%s is not measured for consumers", r.Metric.Name)
	}
	return j.countScope(r.Scope, sel).measure(when), i18n.Text{}
}

// countScope counts what a scope selects once.
func (j *Judgement) countScope(s Scope, sel *selection) *gauge {
	if j.byScope[s] == nil {
		j.byScope[s] = j.f.count(j.found, sel)
		j.byScope[s].countServices()
	}
	return j.byScope[s]
}

// phase measures a phase once.
func (j *Judgement) phase(during, after string, when periods) result.Metrics {
	key := [2]string{during, after}
	m, ok := j.byPeriod[key]
	if !ok {
		m = j.all.measure(when)
		j.byPeriod[key] = m
	}
	return m
}

// Fill writes the judge's part of a result: all but who ran, the configuration, the timelines, and
// what Check adds.
func (j *Judgement) Fill(r *result.Result) {
	in := j.in
	r.SetInvalid(j.invalid...)
	r.Window = [2]result.Number{seconds(in.Warmup), seconds(in.Duration)}
	r.Ended = seconds(in.Ended)
	r.Metrics = j.metrics
	r.Phases = j.phases()
	r.Ledger, r.Harms = j.f.ledger.Outcomes(), j.f.ledger.Harms()
	r.Outages, r.Incidents = slices.Clone(j.outages()), j.Incidents()
	r.FailedWithoutFault = j.countFailedWithoutFault()
	r.Losses, r.Anomalies = j.found.losses, j.found.anomalies
	if j.metrics["given_up"] > 0 {
		r.GivenUp = j.f.givenUp()
	}
	for i, p := range in.Promises {
		if slices.ContainsFunc(in.Promises[:i], func(o models.Promise) bool { return len(o.Needs) == 0 && o.Covers(p.Cause, p.Status) }) {
			continue // an earlier line is always in force
		}
		r.Promises = append(r.Promises, result.Promise{Cause: p.Cause, Class: result.Class(p.Class.String()), By: p.By}.WithWhy(p.Sentence()))
	}
	for i := range in.Faults {
		f := &in.Faults[i]
		if f.Kind != Fault {
			continue
		}
		r.Faults = append(r.Faults, result.Fault{
			Name: f.Name, Action: f.Action, Hosts: f.Hosts, From: seconds(f.From), To: seconds(f.To),
			TookHold: f.TookHold, Healed: f.Healed, Touched: f.Touched, Absorbed: f.Absorbed,
		}.WithNote(f.Note))
	}
	r.Flow = j.all.flow.sorted()
	r.Series = j.all.series()
	r.Verdict = j.verdict(nil)
	r.Metrics[impact.Metric] = result.Int(int64(len(impact.Objections(r)))) // impact.Record counts again once the result is complete
}

// phases measures the three phases, and single faults and operations where there are several.
func (j *Judgement) phases() result.Phases {
	out := result.Phases{}
	steady, fault, recovery := j.in.phases()
	add := func(name string, when periods) {
		if len(when.clip(before, max(j.in.Ended, j.in.Duration))) > 0 {
			out[name] = j.phase(name, "", when)
		}
	}
	add("steady", steady)
	add("fault", fault)
	add("recovery", recovery)
	var names []string
	for i := range j.in.Faults {
		if name := j.in.Faults[i].Name; name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if len(names) < 2 {
		return out
	}
	for _, name := range names {
		if _, taken := out[name]; !taken {
			when, _ := j.in.named(name)
			add(name, when)
		}
	}
	return out
}

// Check answers the expectations and gives the verdict. others finds the judgement of another system
// of the same scenario and seed; nil if that was not run, and then what compares with it is left out.
// `violations == 0` is expected of every system whose scenario says nothing about violations.
// With an allowance, every problem that it does not cover fails the run.
func (j *Judgement) Check(r *result.Result, list []Expectation, allowed *Allowance, others func(system string) *Judgement) {
	judgementOf := func(ref Ref) *Judgement {
		if ref.System == "" {
			return j
		}
		return others(ref.System)
	}
	lookup := func(ref Ref, during, after string) (result.Number, bool, i18n.Text) {
		of := judgementOf(ref)
		ref.System = ""
		return of.value(ref, during, after)
	}

	r.Expectations = nil
	var evaluated []Expectation
	for _, e := range withImplied(list) {
		if slices.ContainsFunc(e.Systems(), func(system string) bool { return others(system) == nil }) {
			continue
		}
		out := e.eval(lookup)
		if out.skipped {
			continue
		}
		if e.Left.Metric.Name == impact.Metric && e.Right == nil {
			out.actual = nameProblems(out.actual.En, impact.Objections(r))
		}
		if out.pass {
			out = e.evalAtWorst(out, lookup, judgementOf)
		}
		evaluated = append(evaluated, e)
		r.Expectations = append(r.Expectations, result.Expectation{
			Check: e.Check, Pass: out.pass, Line: e.Line,
			During: e.During, After: e.After, Because: e.Because,
		}.WithActual(out.actual))
	}

	if allowed != nil {
		r.Expectations = append(r.Expectations, j.checkProblems(r, evaluated, allowed)...)
	}
	r.Verdict = j.verdict(r.Expectations)
}

var noViolations = Expectation{
	Check: "violations == 0", Op: Equal, Factor: one,
	Left: Ref{Metric: MetricInfo{Name: "violations", Top: result.Never}},
}

func withImplied(list []Expectation) []Expectation {
	for _, e := range list {
		if e.Left.Metric.Name == noViolations.Left.Metric.Name {
			return list
		}
	}
	return append(slices.Clip(list), noViolations)
}

func (j *Judgement) verdict(checks []result.Expectation) result.Verdict {
	if len(j.invalid) > 0 || j.in.Broken {
		return result.Invalid
	}
	for _, c := range checks {
		if !c.Pass {
			return result.Fail
		}
	}
	return result.Pass
}

// Harms returns the ledger's harms, without their reasons.
func (j *Judgement) Harms() []result.Harm { return j.f.ledger.Harms() }
