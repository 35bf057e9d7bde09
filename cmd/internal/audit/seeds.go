package audit

import (
	"context"
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// This file repeats a failure with other seeds where its verdict can depend on them.

// dependsOnSeed reports whether another seed can turn the outcome of a failure into a further problem. The seed decides
// which timers fire between the steps of a rolling restart, and can lengthen an outage by the period of a timer.
func (f *failure) dependsOnSeed(first *outcome) bool {
	return first.unplayed.IsZero() && (f.id == rollingID || slices.ContainsFunc(first.sorted(), func(e effect) bool {
		x, longer := first.effects[e], first.effects[e]
		longer.size += longer.size / 2
		return !f.intolerable(e.symptom, x) && f.intolerable(e.symptom, longer)
	}))
}

// couldFailGate reports whether the outcome of a trial passes a gate on outages that another seed could fail. That goes
// for any failure: a timer of 30 s can cost nothing with one seed.
func (t trial) couldFailGate(first *outcome) bool {
	gate, f := t.plan.opt.Gate, t.failure
	judged := gate != nil && gate.Outage > 0 && f.id != healthyID && !f.inherent && !f.lossOnly
	return judged && first.unplayed.IsZero() && !t.exceedsGate(first)
}

func (t trial) exceedsGate(o *outcome) bool {
	return larger(o.longest, o.worst(writes, unready)).Cmp(t.plan.opt.Gate.Outage) > 0
}

// lossSeeds is the number of seeds with which a possible loss is sought.
const lossSeeds = 10

// rulesOutLoss reports whether the design of the cluster keeps every acknowledged message in a failure, whatever its timing.
func (p *plan) rulesOutLoss(f *failure) bool {
	hasLimits := p.brokersHaveLimit() || slices.ContainsFunc(p.kinds, func(k kind) bool { return len(p.listReachable(&k)) > 0 })
	destroysData := slices.ContainsFunc(f.faults, func(x fault) bool { return faults.KindOf(x.action).CutsPower || x.action == "disk-full" })
	hitsOneBroker := len(p.brokers())-len(p.survivors(f)) <= 1 && !f.lagging
	switch {
	case hasLimits || p.unconfirmed():
		return false
	case p.Model == rocketmq: // no slave takes over, and the page cache outlives the process
		return !p.promotes() && !destroysData && !p.anyBrokerHas("transientStorePoolEnable")
	case p.Model == kafka:
		// Before KIP-903, a broker that returns with less data can still count as in sync.
		return hitsOneBroker && p.electsOnlyCompleteReplicas() && (!destroysData || !p.set.Quirk("stale-alter-partition"))
	}
	// A member of a quorum queue that returns with an empty disk has forgotten its votes.
	return hitsOneBroker && !f.losesDisk() && !slices.ContainsFunc(p.kinds, func(k kind) bool { return k.queueType() != "quorum" || p.countMembers(&k) < 3 })
}

// electsOnlyCompleteReplicas reports whether Kafka acknowledges what two brokers have, and elects no other. 2.1 closed the gaps of KIP-101.
func (p *plan) electsOnlyCompleteReplicas() bool {
	isWeak := func(k kind) bool {
		set := p.resolved(&k, models.Topic)
		return min(set.Int(models.Topic, minISR), int64(p.replicasOf(&k))) < 2 || set.Bool(models.Topic, uncleanElection)
	}
	brokersAreAlike := len(p.victims) == 1
	return brokersAreAlike && p.set.AtLeast("2.1") && !p.electsLaggingReplicas() && !slices.ContainsFunc(p.kinds, isWeak)
}

func (p *plan) anyBrokerHas(flag string) bool {
	return slices.ContainsFunc(p.brokers(), func(host string) bool { return p.set.ForHost(host).Bool(models.Broker, flag) })
}

// course is a failure with one of its timings.
type course struct {
	id     string
	timing timing
}

// loses reports whether an outcome of the failure has a loss that counts.
func (f *failure) loses(o *outcome) bool { return !f.inherent && o.worst(lost, skipped, expired) > 0 }

// countOtherSeeds returns with how many other seeds a trial is repeated, as runner.Options takes it.
//
// If they have shown no further outage, they are not repeated for a fix that leaves the trial's trace as it was. Such a fix
// is assumed to change nothing with the other seeds either.
func (t trial) countOtherSeeds(first *outcome, seeksLoss bool) int {
	seeksLoss = seeksLoss && !t.plan.rulesOutLoss(t.failure)
	switch f := t.failure; {
	case !first.unplayed.IsZero() || f.inherent:
	case f.id == briefFreezeID: // whether the leader resumes just after the failover depends on the phases of timers
		return 2
	case t.plan.opt.Seeds > 0:
		return t.plan.opt.Seeds - 1
	case f.id != healthyID && !f.loses(first) && (seeksLoss || t.plan.unsteady[course{f.id, f.timing}]):
		return lossSeeds - 1
	case f.timing == usual && (t.couldFailGate(first) || (f.dependsOnSeed(first) && !t.plan.typicalTraces[first.runs[0].TraceHash])):
		return runner.AffordableSeeds
	}
	return 0
}

// addOtherSeeds repeats a trial with some other seeds, and adds those to its outcome that show a further problem.
func (pl *player) addOtherSeeds(ctx context.Context, t trial, o *outcome, count int) error {
	if count == 0 {
		return nil
	}
	others, err := pl.otherSeeds(ctx, t, count)
	if err != nil {
		return err
	}

	o.repetitions = append(o.repetitions, others...)
	trace := o.runs[len(o.runs)-1].TraceHash
	t.plan.typicalTraces[trace] = true
	for _, r := range others {
		other := t.plan.measure(t.failure, r, t.failure.seconds)
		known, problems := t.failure.problemsIn(o), t.failure.problemsIn(&other)
		o.bySeed[r.Seed] = append(o.bySeed[r.Seed], problems...)

		isNew := func(e effect) bool { return !slices.Contains(known, e) }
		if slices.ContainsFunc(problems, isNew) || (t.couldFailGate(o) && t.exceedsGate(&other)) {
			explained, err := pl.run(ctx, trial{t.plan, t.failure, r.Seed})
			if err != nil {
				return err
			}
			o.merge(explained[0])
			t.plan.typicalTraces[trace] = false
		}
	}
	return nil
}

// otherSeeds returns the figures of a trial with the seeds that follow its own.
func (pl *player) otherSeeds(ctx context.Context, t trial, count int) ([]*result.Result, error) {
	page := t.plan.scenario(t.failure, t.failure.seconds)
	key := trialKey{page.String(), t.seed}
	if others, known := pl.others[key]; known && len(others) >= count {
		return others, nil
	}
	sc, problems := page.Load(t.plan.Name)
	if len(problems) > 0 {
		return nil, problems
	}
	opt := pl.options(sc)
	opt.Seeds, opt.OtherSeeds = []uint64{t.seed}, count
	r, err := runner.Repeat(ctx, opt, pl.known[key].runs[0])
	if err != nil {
		return nil, err
	}
	pl.others[key] = r.WithOtherSeeds()[1:]
	pl.inspect(pl.others[key])
	return pl.others[key], nil
}

// problemsIn returns the intolerable effects of an outcome, apart from those that another one tells.
func (f *failure) problemsIn(o *outcome) []effect {
	return slices.DeleteFunc(o.sorted(), func(e effect) bool { return !f.intolerable(e.symptom, o.effects[e]) || o.followsLoss(e) })
}
