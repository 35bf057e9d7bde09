package audit

import (
	"cmp"
	"context"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/result"
)

// This file measures the main failures for a history. One seed would let a harmless edit look like a trend.

// trackedSeeds is the default number of seeds of a mean.
const trackedSeeds = 10

// track returns an audit that has only the means of the main failures, and an event that says of each failure whether most of its seeds
// lose messages. It leaves out the failures that cannot be simulated, and those whose effects no setting prevents.
func (p *plan) track(ctx context.Context, pl *player) (*auditrecord.Cluster, error) {
	out := &auditrecord.Cluster{Name: cmp.Or(p.Title, p.Name), Model: p.Model, Record: &auditrecord.Record{}}
	for _, f := range p.failures() {
		isMain := slices.Contains(auditrecord.MainFailures, f.id)
		if f.inherent && !isMain {
			continue
		}

		seeds := 1
		if isMain {
			seeds = cmp.Or(p.opt.Seeds, trackedSeeds)
		}
		bySeed, err := pl.playSeeds(ctx, p, &f, seeds)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(bySeed, func(o outcome) bool { return !o.unplayed.IsZero() }) {
			continue
		}

		if !f.inherent {
			losing := slices.DeleteFunc(slices.Clone(bySeed), func(o outcome) bool { return o.findWorst("lost", 0) == 0 })
			out.Events = append(out.Events, auditrecord.Event{ID: f.id, Lost: 2*len(losing) > seeds})
		}
		if isMain {
			out.Record.Means = append(out.Record.Means, listMeans(&f, bySeed)...)
		}
	}
	return out, nil
}

func listMeans(f *failure, bySeed []outcome) (means []auditrecord.Mean) {
	for _, metric := range auditrecord.FailureMetrics {
		var sum result.Number
		for i := range bySeed {
			sum += bySeed[i].findWorst(metric, result.Int(int64(f.seconds-failsAt)))
		}
		means = append(means, auditrecord.Mean{Failure: f.id, Metric: metric, Value: sum / result.Number(len(bySeed))})
	}
	return means
}

// playSeeds returns the outcome of a failure, with all its timings, for each of the first seeds.
func (pl *player) playSeeds(ctx context.Context, p *plan, f *failure, seeds int) ([]outcome, error) {
	bySeed := make([]outcome, seeds)
	for _, timing := range append([]timing{usual}, p.timings(f)...) {
		var trials []trial
		for i := range seeds {
			trials = append(trials, trial{p, f.timed(timing), uint64(i + 1)})
		}

		outcomes, err := pl.run(ctx, trials...)
		if err != nil {
			return nil, err
		}
		for i, o := range outcomes {
			bySeed[i].merge(o)
		}
	}
	return bySeed, nil
}

// findWorst returns one of auditrecord.FailureMetrics. untilRepair stands for an outage that lasts as long as the failure.
func (o *outcome) findWorst(metric string, untilRepair result.Number) result.Number {
	downtime, isDowntime := auditrecord.SelectDowntime(o.downtime, metric)
	switch {
	case !isDowntime:
		return o.worst(lost, expired)
	case downtime.IsNever():
		return untilRepair
	}
	return downtime
}
