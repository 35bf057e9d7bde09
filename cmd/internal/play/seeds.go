//go:build !js

package play

import (
	"context"
	"errors"

	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Seeds repeats the runs of a request with other seeds, and returns what they change about the conclusion. A page asks
// for that after its playback has ended, so no picture waits for it. A request that Play refuses has no findings.
func (e *Engine) Seeds(ctx context.Context, r *Request) ([]report.SeedFindings, error) {
	sc, err := e.compose(r, &Answer{})
	if refused := err != nil || affordable(sc, r.Systems) != nil; refused || e.OtherSeeds == 0 {
		return nil, nil
	}
	limit, cancel := context.WithTimeout(ctx, maxWait)
	defer cancel()
	f, err := runner.Run(limit, runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: r.Systems, Jobs: e.Jobs, OtherSeeds: e.OtherSeeds})
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case errors.Is(err, context.DeadlineExceeded):
		return nil, nil
	case err != nil:
		return nil, err
	}
	return report.FindingsOfSeeds(f), nil
}
