package gate

import (
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/report/benchtable"
	"github.com/mqsim/mqsim/result"
)

// This file judges the sustainable rates of compare --against.

// allowedFall is the default budget of such a rate, in percent. It exceeds the noise of both states.
const allowedFall = 25 * one

// stateLabels are in the order of auditrecord.States.
var stateLabels = [...]i18n.Msg{"healthy", "a broker is down"}

// AddThroughput is for compare --against, which calls it between AddAudits and Enforce. It judges the rates of the clusters,
// and lets Enforce fill Benchmarks.
func (c *Comparison) AddThroughput(list []auditrecord.Throughput, budgets []Budget) {
	budget := Budget{Metric: sustainable, Percent: allowedFall}
	if i := slices.IndexFunc(budgets, func(b Budget) bool { return b.Metric == sustainable && !b.byDefault }); i >= 0 {
		budget = budgets[i]
	}

	for _, p := range c.clusters {
		i := slices.IndexFunc(list, func(t auditrecord.Throughput) bool {
			return t.Path == p.now.Source.Path && t.Name == p.now.Name && t.Model == p.now.Model
		})
		if i < 0 {
			continue
		}

		p.throughput = &list[i]
		if p.base == nil { // after a repair, the former rates are those of the defaults that stood in for a file
			p.throughput.Base = nil
		}
		p.compareThroughput(budget)
	}
	c.conclude(c.regressed(), "regression")
}

func (p *clusterPair) compareThroughput(budget Budget) {
	t := p.throughput
	keys, unjudged := p.addRateKeys()
	if len(unjudged) > 0 {
		p.decline(p.name, NotSimulated, unjudged, i18n.T("mqsim cannot tell all that this hardware does to the rate of a real cluster"))
	}

	if t.New != nil && !t.New.Shortage.IsZero() {
		p.reportShortage(keys)
	}

	// A defect explains the lack of a rate, unless the baseline had one in spite of it.
	isExplained := p.now.hasDefect() && (!sustains(t.Base) || !p.base.hasDefect())

	switch {
	case isExplained && !sustains(t.New):
	case !t.Unmeasured.IsZero():
		p.decline(p.name, notAudited, nil, i18n.Textf("the sustainable throughput could not be measured: %s", t.Unmeasured), p.name.exemption(sustainable))
	case t.New == nil:
	case t.Base == nil:
		p.warnOfOverload(newCluster, "the cluster does not sustain the stated load of %s")
	case !sustains(t.Base) && !sustains(t.New):
		p.decline(p.name, InvalidRuns, nil, i18n.Textf("neither side sustains any rate: %s", t.New.States[0].Limit))
	case !p.reportOverload(keys):
		p.reportFall(keys, budget)
		p.warnOfOverload(InvalidRuns, "neither side sustains the stated load of %s")
	}
}

// warnOfOverload says that a deployment does not carry its stated load, where no baseline that did can make that a regression.
func (p *clusterPair) warnOfOverload(reason Doubt, why i18n.Msg) {
	is := p.throughput.New
	for state := range is.States {
		if !p.now.isOfScenario() && isOverloaded(is, state) {
			p.decline(p.name, reason, nil, inState(state, i18n.Textf(why, wordRate(is.Load))))
			return
		}
	}
}

// reportShortage fails a cluster whose stated disks have become too small. Like an overload, that is a warning if no baseline had enough.
func (p *clusterPair) reportShortage(keys []Difference) {
	t := p.throughput
	why := i18n.Textf("the disks are too small for the load and the retention: %s", t.New.Shortage)
	switch {
	case sustains(t.Base) && t.Base.Shortage.IsZero():
		p.report(Problem{Class: Regression, metric: sustainable, isFinal: true, Why: why, Failures: []string{auditrecord.States[0]}}, keys)
	case p.now.isOfScenario(): // its runs may be meant to fill a disk
	case t.Base == nil:
		p.decline(p.name, newCluster, nil, why)
	default:
		p.decline(p.name, InvalidRuns, nil, why)
	}
}

// isOverloaded reports whether a cluster cannot carry its load in a state. To take no writes at all while a broker is down is no
// overload but an outage, which can be intended.
func isOverloaded(r *auditrecord.Rates, state int) bool {
	rate := r.States[state].Value
	return rate < r.Load && (state == 0 || rate > 0)
}

func sustains(r *auditrecord.Rates) bool { return r != nil && r.States[0].Value > 0 }

func (p *clusterPair) hasEqualAudits() bool {
	return p.base != nil && p.now.Record.Digest != "" && p.now.Record.Digest == p.base.Record.Digest
}

// differsInRates reports whether anything has changed that can decide the rates.
func (p *clusterPair) differsInRates() bool {
	t := p.throughput
	return t != nil && (t.New != nil || len(t.Keys) > 0 || !t.Unmeasured.IsZero())
}

// addRateKeys returns the changed keys that can decide the rates, and those of hardware that the rates do not judge. It adds to the
// differences those that no audit or run has listed.
func (p *clusterPair) addRateKeys() (keys, unjudged []Difference) {
	var own []Difference
	for _, k := range p.throughput.Keys {
		d := Difference{Scenario: p.name.Scenario, Key: k.Name, Base: k.Base, New: k.New, at: k.At, path: p.name.path}
		hasFailed := p.hasSmallerVolume && d.names(diskSize)
		if k.IsUnjudged && !hasFailed {
			unjudged = append(unjudged, d)
		}
		if !slices.ContainsFunc(p.keys, func(o Difference) bool { return o.Key == d.Key }) {
			own = append(own, d)
		}
	}

	isOfScenario := p.now.Record.Scenario != ""
	if !isOfScenario && len(own) > 0 {
		p.Differences = append(p.Differences, own...)
		p.changes = append(p.changes, changedScenario{scenario: p.name.Scenario, keys: own, known: true})
	}

	// A scenario's own keys have the settings of its streams, as --set spells them.
	audited := slices.DeleteFunc(slices.Clone(p.keys), func(d Difference) bool { return isOfScenario && d.topic != "" })
	return append(own, audited...), unjudged
}

// reportOverload fails a cluster that newly cannot carry the load that its files state.
func (p *clusterPair) reportOverload(keys []Difference) bool {
	was, is := p.throughput.Base, p.throughput.New
	problem := Problem{Class: Regression, metric: sustainable, isFinal: true}
	for i := range is.States {
		carried := was.States[i].Value > 0 && was.States[i].Value >= was.Load && was.States[i].Offline == 0
		if carried && isOverloaded(is, i) {
			problem.Failures = append(problem.Failures, auditrecord.States[i])
		}
	}
	if problem.Failures == nil {
		return false
	}

	state := slices.Index(auditrecord.States[:], problem.Failures[0])
	problem.Why = inState(state, i18n.Textf("the cluster sustains only %s of its load of %s, which cannot be accepted",
		wordRate(is.States[state].Value), wordRate(is.Load)))
	p.report(problem, keys)
	p.Audited[len(p.Audited)-1].acceptance = nil
	return true
}

// reportFall fails the rates that have fallen beyond a budget, apart from the cost of settings that remove a problem.
func (p *clusterPair) reportFall(keys []Difference, budget Budget) {
	was, is := p.throughput.Base, p.throughput.New
	fallen := findFalls(was, is, budget)
	if fallen == nil {
		return
	}

	p.cost = p.throughput.FindCost()
	if p.cost.Without != nil {
		is = p.cost.Without
		fallen = slices.DeleteFunc(findFalls(was, is, budget), func(state int) bool { return !slices.Contains(fallen, state) })
		keys = slices.DeleteFunc(keys, func(d Difference) bool { return slices.ContainsFunc(p.cost.Settings, d.names) })
	}
	if len(fallen) == 0 {
		return
	}

	problem := Problem{Class: Regression, metric: sustainable}
	for _, state := range fallen {
		problem.Failures = append(problem.Failures, auditrecord.States[state])
	}

	before, after := was.States[fallen[0]].Value, is.States[fallen[0]].Value
	fall := benchtable.Round(-float(changeOf(before, after)), 2)
	why := i18n.Textf("the sustainable throughput falls by %s %%, and the budget is %s", fall, wordBudget(budget))
	if p.cost.Without != nil {
		why = i18n.Textf("apart from the cost of %s, %s", i18n.Names(p.cost.Settings), why)
	}
	problem.Why = inState(fallen[0], why)
	p.report(problem, keys)
}

// findFalls returns the states whose rate has fallen by more than a budget and the noise. A rate that was reached only with offline
// partitions is no measure for one with all of them.
func findFalls(was, is *auditrecord.Rates, budget Budget) (states []int) {
	for i, before := range was.States {
		allowed := max(result.Number(budget.allowed(float64(before.Value))), before.Value.Share(before.Noise))
		isBackOnline := before.Offline > 0 && is.States[i].Offline == 0 && is.States[i].Value > 0
		if before.Value-is.States[i].Value > allowed && !isBackOnline {
			states = append(states, i)
		}
	}
	return states
}

func inState(state int, text i18n.Text) i18n.Text {
	if state == 0 {
		return text
	}
	return i18n.Textf("with a broker down, %s", text)
}

func wordRate(rate result.Number) i18n.Text { return benchtable.Quantity(rate, result.UnitRate, 3) }

func wordBudget(b Budget) i18n.Text {
	if b.Absolute {
		return wordRate(b.Amount)
	}
	return i18n.Raw(b.Percent.String() + " %")
}
