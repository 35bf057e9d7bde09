package audit

import (
	"cmp"
	"context"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
)

// This file simulates the failure that stands for a deployment in a history. One seed would let a harmless edit look like a trend.

// trackedSeeds is the default number of its seeds.
const trackedSeeds = 10

// track returns an audit that has only the valid runs of auditrecord.TrackedFailure.
func (p *plan) track(ctx context.Context, pl *player) (*auditrecord.Cluster, error) {
	var trials []trial
	failures := p.failures()
	if i := slices.IndexFunc(failures, func(f failure) bool { return f.id == auditrecord.TrackedFailure }); i >= 0 {
		for seed := range cmp.Or(p.opt.Seeds, trackedSeeds) {
			trials = append(trials, trial{p, &failures[i], uint64(seed + 1)})
		}
	}

	outcomes, err := pl.run(ctx, trials...)
	if err != nil {
		return nil, err
	}

	out := &auditrecord.Cluster{Name: cmp.Or(p.Title, p.Name), Model: p.Model, Record: &auditrecord.Record{}}
	for _, o := range outcomes {
		if o.unplayed.IsZero() {
			out.Record.Runs = append(out.Record.Runs, o.runs...)
		}
	}
	return out, nil
}
