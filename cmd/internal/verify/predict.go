package verify

import (
	"context"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// furtherSeeds is how many more seeds are tried for each one, at most, to find those that elect what the real cluster has elected.
const furtherSeeds = 20

func predict(ctx context.Context, sc *scenarios.Scenario, sys *scenarios.System, seeds []uint64) (*Prediction, error) {
	f, err := runner.Run(ctx, runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{sys.Name}, Seeds: seeds, Plain: true, Brief: true})
	if err != nil {
		return nil, err
	}
	return &Prediction{Seeds: seeds, Runs: f.Results, dropsUnflushed: dropsUnflushed(sc, sys)}, nil
}

// Predict simulates the first system of the plan. With the outcome of a real run, which may be nil, it is adjusted to that.
func (p *Plan) Predict(ctx context.Context, actual *realrun.Outcome) (*Prediction, error) {
	sc, sys := p.Machine.host(p.scenario, p.targets[0].system)
	if actual != nil {
		adjusted, err := Adjust(ctx, sc, sys, p.Seeds, actual)
		if adjusted != nil || err != nil {
			return adjusted, err
		}
	}
	return predict(ctx, sc, sys, p.Seeds)
}

// Adjust predicts again with what a scenario cannot dictate to a real cluster: how long a restart takes, who wins the
// first elections, and which time of a range is drawn. It returns nil if the first prediction had all of these.
func Adjust(ctx context.Context, sc *scenarios.Scenario, sys *scenarios.System, seeds []uint64, actual *realrun.Outcome) (*Prediction, error) {
	scenario, system, entry := *sc, *sys, *sys.System
	scenario.Systems, system.System = []*scenarios.System{&system}, &entry
	scenario.Faults, scenario.Operations = slices.Clone(sc.Faults), slices.Clone(sc.Operations)
	simulated, err := product.Simulate(sc, sys, sc.Seed)
	if err != nil {
		return nil, err
	}
	boot := restartTimes(capped(actual.Boots, simulated.Brokers), simulated.Brokers)
	if boot != nil {
		entry.Boot = span(boot[0], boot[1])
	}
	pinned := pinTimes(&scenario, actual)
	clients := simulated.Hosts[len(sys.Hosts):]
	clientBoot := restartTimes(actual.Boots, clients)
	if clientBoot != nil {
		delayClients(&scenario, span(clientBoot[0], clientBoot[1]))
	}
	matching, unmatched, err := matchRoles(&scenario, &system, seeds, actual.Roles)
	if err != nil || (boot == nil && clientBoot == nil && !pinned && unmatched == nil && slices.Equal(matching, seeds)) {
		return nil, err
	}
	p, err := predict(ctx, &scenario, &system, matching)
	if err != nil {
		return nil, err
	}
	p.Boot, p.ClientBoot, p.Unmatched = boot, clientBoot, unmatched
	return p, nil
}

func span(from, to result.Number) sim.Range {
	return sim.Range{Min: sim.Time(from.Nanoseconds()), Max: sim.Time(to.Nanoseconds())}
}

// capped returns the boots, with no restart of some servers longer than their slowest first boot. A server's restart may also
// wait for its peers or for an old session to expire, and the model has to predict that itself.
func capped(boots []realrun.Boot, servers []string) []realrun.Boot {
	var slowest result.Number
	boots = slices.Clone(boots)
	for i, b := range boots {
		switch {
		case !slices.Contains(servers, b.Host):
		case b.Restart:
			boots[i].Took = min(b.Took, slowest)
		default:
			slowest = max(slowest, b.Took)
		}
	}
	return boots
}

// restartTimes returns the shortest and the longest restart of some hosts, or nil.
func restartTimes(boots []realrun.Boot, hosts []string) []result.Number {
	var restarts []result.Number
	for _, b := range boots {
		if b.Restart && slices.Contains(hosts, b.Host) {
			restarts = append(restarts, b.Took)
		}
	}
	if restarts == nil {
		return nil
	}
	return []result.Number{slices.Min(restarts), slices.Max(restarts)}
}

// delayClients makes the restarts of simulated clients, which take no time, as long as the real ones.
func delayClients(sc *scenarios.Scenario, boot sim.Range) {
	for i := range sc.Faults {
		if f := &sc.Faults[i]; faults.KindOf(f.Action).EndsProcess && f.AimsAtClients() {
			f.Boot = &boot
		}
	}
	for i := range sc.Operations {
		if op := &sc.Operations[i]; op.Do == "restart-client" { // the real pause has begun while the client was loading
			op.Took, op.Pause = op.Took+boot.Min, max(0, op.Pause-boot.Min)
		}
	}
}

// pinTimes replaces each range of start times by the real start, and reports whether there was any.
func pinTimes(sc *scenarios.Scenario, actual *realrun.Outcome) (pinned bool) {
	began := map[string]result.Number{}
	for _, f := range slices.Backward(actual.Faults) {
		began[f.Name] = f.From
	}
	for _, op := range actual.Operations {
		began[op.Name] = op.At
	}
	pin := func(name string, at *sim.Range) {
		if t, ok := began[name]; ok && at.Max > at.Min {
			*at, pinned = span(t, t), true
		}
	}
	for i := range sc.Faults {
		pin(sc.Faults[i].Name, &sc.Faults[i].At)
	}
	for i := range sc.Operations {
		pin(sc.Operations[i].Name, &sc.Operations[i].At)
	}
	return pinned
}

// matchRoles returns as many seeds as it is given: those whose clusters begin with most of the real roles. It also
// returns the roles that some of them give to another host.
func matchRoles(sc *scenarios.Scenario, sys *scenarios.System, seeds []uint64, actual map[string]string) (best []uint64, unmatched []string, err error) {
	candidates, last := slices.Clone(seeds), slices.Max(seeds)
	for i := range uint64(furtherSeeds * len(seeds)) {
		candidates = append(candidates, last+1+i)
	}
	wrong := map[uint64][]string{}
	for _, seed := range candidates {
		simulated, err := product.Simulate(sc, sys, seed)
		if err != nil {
			return nil, nil, err
		}
		for role, host := range actual {
			if !slices.Contains(simulated.Roles[role], host) {
				wrong[seed] = append(wrong[seed], role)
			}
		}
		best = append(best, seed)
		if len(best)-len(wrong) == len(seeds) {
			break
		}
	}
	slices.SortStableFunc(best, func(a, b uint64) int { return len(wrong[a]) - len(wrong[b]) })
	best = best[:len(seeds)]
	for _, role := range slices.Sorted(maps.Keys(actual)) {
		if slices.ContainsFunc(best, func(seed uint64) bool { return slices.Contains(wrong[seed], role) }) {
			unmatched = append(unmatched, role)
		}
	}
	return best, unmatched, nil
}
