package capacity

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// Target is a rate in either messages or bytes per second.
type Target struct{ Messages, Bytes float64 }

// ParseTarget reads 50000, 50000/s or 200MB/s.
func ParseTarget(text string) (Target, error) {
	if n, err := result.ParseNumber(strings.TrimSuffix(text, "/s")); err == nil && float(n) >= 1 && float(n) <= highestRate {
		return Target{Messages: float(n)}, nil
	}
	if bytes, err := models.ParseBandwidth(text); err == nil && bytes > 0 {
		return Target{Bytes: float64(bytes)}, nil
	}
	return Target{}, i18n.Errorf("%q is not a rate; write messages/s (50000) or a bandwidth (200MB/s)", text)
}

func (t Target) rate(messageSize float64) float64 { return t.Messages + math.Ceil(t.Bytes/messageSize) }

// Sizing says which cluster carries a target rate in all states.
type Sizing struct {
	Rate    float64 `json:"rate"`
	Carried bool    `json:"carried"` // by the given cluster
	// WithinRange says that a real cluster may answer otherwise: Rate lies within the range of the weakest state.
	WithinRange bool `json:"within_range"`
	// Key is the topology key that was varied, Given its value, and Smallest the lowest that carries the rate; 0: none found.
	Key      string    `json:"key"`
	Given    int       `json:"given"`
	Smallest int       `json:"smallest,omitempty"`
	Why      i18n.Text `json:"why"`
	// AtLowEnd is Smallest for a real cluster that reaches only the low end of the range. WhyNoLowEnd says why only that was not found.
	AtLowEnd    int       `json:"at_low_end,omitempty"`
	WhyNoLowEnd i18n.Text `json:"why_no_low_end,omitzero"`
	// GivenMachines, Machines and MachinesAtLowEnd count the servers of Given, Smallest and AtLowEnd, coordinators included.
	GivenMachines    int `json:"given_machines,omitempty"`
	Machines         int `json:"machines,omitempty"`
	MachinesAtLowEnd int `json:"machines_at_low_end,omitempty"`
}

var sizeKeys = map[string]string{"kafka": "brokers", "rocketmq": "brokerGroups", "rabbitmq": "nodes"}

// worthwhile is the least gain from twice the machines at which still more are tried.
const worthwhile = 1.1

const needsReplicas i18n.Msg = "More machines alone do not help: each partition or queue needs a replica that survives the failure."

// sizer searches for the smallest cluster.
type sizer struct {
	*cluster
	Sizing
	step     int     // sizes are multiples of it, so that zones stay equal
	tooSmall int     // the largest size that is ruled out
	healthy  float64 // the capacity of the given cluster
	// space is what the given cluster needs for the target. Unlike a rate, it has no range, so the low end needs no more.
	space *Space
	// known has the states of each size that was tried, the gravest first. A search for a higher rate continues them.
	known map[int][]*search
}

// wholeRate is the rate that is sustained with all partitions; 0 if some are offline.
func (s *search) wholeRate() float64 {
	if s.countOffline() > 0 {
		return 0
	}
	return s.rate()
}

func weakest(searches []*search) *search {
	return slices.MinFunc(searches, func(a, b *search) int { return cmp.Compare(a.wholeRate(), b.wholeRate()) })
}

// withinRange reports whether a target is carried at the high ends of the states' ranges, but not at the low ends.
func withinRange(target float64, states []State) bool {
	surelyMissed := slices.ContainsFunc(states, func(s State) bool { return s.Range == nil || s.Offline > 0 || s.Range[1] < target })
	return !surelyMissed && slices.ContainsFunc(states, func(s State) bool { return s.Range[0] < target })
}

// sizeWithRange sizes a cluster for the simulated rate, and for the low end of the range of its weakest state.
func (c *cluster) sizeWithRange(ctx context.Context, target float64, given []*search, states []State) (*Sizing, error) {
	known := map[int][]*search{}
	z, err := c.size(ctx, target, given, known)
	if err != nil {
		return nil, err
	}
	z.WithinRange = withinRange(target, states)
	worst := cmp.Or(weakest(given).best, given[0].best)
	if z.Smallest == 0 || worst == nil {
		return z, nil
	}
	cautious, err := c.size(ctx, round(target*worst.offered/c.likelyRange(worst)[0]), given, known)
	if err != nil {
		return nil, err
	}

	z.AtLowEnd, z.MachinesAtLowEnd = cautious.Smallest, cautious.Machines
	if z.AtLowEnd == 0 {
		z.WhyNoLowEnd = cautious.Why
	}
	return z, nil
}

// size doubles the cluster until it carries the target or stops gaining, and then bisects. Where partitions divide unevenly, a smaller
// cluster than the one found may also carry it.
func (c *cluster) size(ctx context.Context, target float64, given []*search, known map[int][]*search) (*Sizing, error) {
	key, worst := sizeKeys[c.sys.Model], weakest(given)
	z := &sizer{cluster: c, step: 1, healthy: given[0].rate(), space: given[0].space, known: known}
	z.Sizing = Sizing{Rate: target, Carried: worst.wholeRate() >= target && z.space.fits(), Key: key, Given: int(c.sys.Set.Int(models.Topology, key))}
	z.GivenMachines = len(c.sys.Hosts)
	if c.sys.Model != "rocketmq" { // a broker group brings its own replicas and spans the zones
		z.step = max(1, len(c.sys.ZoneNames()))
		for _, p := range given[0].trials[0].Partitions { // a default of three replicas must not shrink with the cluster
			z.tooSmall = max(z.tooSmall, min(3, len(p.Replicas))-1)
		}
	}
	var err error
	switch {
	case z.Carried:
		z.Smallest = z.Given
	case worst.countOffline() > 0:
		z.Why = needsReplicas.Text()
	default:
		err = z.grow(ctx, worst)
	}
	if err == nil && z.Smallest > 0 {
		err = z.shrink(ctx)
	}

	if z.Smallest == z.Given {
		z.Machines = z.GivenMachines
	} else if states := known[z.Smallest]; states != nil {
		z.Machines = len(states[0].sys.Hosts)
	}
	return &z.Sizing, err
}

func (z *sizer) setting(size int) string { return fmt.Sprintf("%s=%d", z.Key, size) }

// grow sets Smallest to a size that carries the target, or Why to the reason that there is none.
func (z *sizer) grow(ctx context.Context, worst *search) error {
	largest := int(z.sys.Table.Find(models.Topology, z.Key).Max) / z.step * z.step
	space := z.space
	for z.tooSmall = z.Given; z.tooSmall < largest; {
		size := min(largest, (max(3, 2*z.tooSmall)+z.step-1)/z.step*z.step)
		next, err := z.weakestAt(ctx, size, func(s *search) error { return s.find(ctx, 2*cmp.Or(worst.rate(), z.healthy, 1), z.Rate) })
		if invalid, ok := errors.AsType[*runner.InputError](err); ok {
			z.Why = i18n.Textf("%s could not be tried: %s", z.setting(size), invalid.Text())
			return nil
		}
		isDoubled := size >= 2*z.tooSmall
		switch {
		case err != nil:
			return err
		case next == nil:
			z.Smallest = size
			return nil
		case next.countOffline() > 0:
			z.Why = needsReplicas.Text()
			return nil
		case !next.space.fits():
			if size == largest || (isDoubled && !next.space.isClearlyBelow(space)) {
				z.Why = i18n.Textf("More machines alone do not help: with %s, a broker needs %s.", z.setting(size), next.space.Brokers[0].wordNeed())
				return nil
			}
			z.tooSmall, space = size, next.space
			continue
		case next.rate() <= worthwhile*worst.rate() && isDoubled:
			z.Why = i18n.Textf("More machines alone do not help beyond %s: %s sustains %s messages/s (%s). %s",
				z.setting(z.tooSmall), z.setting(size), figure(next.rate()), next.failure.label(), next.state().Why)
			return nil
		}
		z.tooSmall, worst = size, next
	}
	z.Why = i18n.Textf("The largest cluster that mqsim simulates, %s, sustains %s messages/s.", z.setting(z.tooSmall), figure(worst.rate()))
	return nil
}

// shrink lowers Smallest as far as the target allows.
func (z *sizer) shrink(ctx context.Context) error {
	var untried i18n.Text
	for {
		low, high := z.tooSmall/z.step+1, (z.Smallest-1)/z.step
		if low > high {
			break
		}
		size := (low + high) / 2 * z.step
		failed, err := z.weakestAt(ctx, size, func(s *search) error {
			if s.rate() >= z.Rate || (s.above != nil && s.above.offered <= z.Rate) { // an earlier run has decided it
				return nil
			}
			return s.try(ctx, z.Rate)
		})
		switch invalid, ok := errors.AsType[*runner.InputError](err); {
		case ok:
			z.tooSmall, untried = size, i18n.Textf("%s could not be tried: %s", z.setting(size), invalid.Text())
		case err != nil:
			return err
		case failed != nil:
			z.tooSmall, untried = size, i18n.Text{}
		default:
			z.Smallest = size
		}
	}
	z.Why = i18n.Textf("The smallest cluster that carries it has %s.", z.setting(z.Smallest))
	if z.step > 1 && z.Smallest%z.step == 0 {
		z.Why = i18n.Textf("The smallest cluster with equal zones that carries it has %s.", z.setting(z.Smallest))
	}
	z.Why = sentences(z.Why, untried)
	return nil
}

// weakestAt measures the states of a cluster of another size, the gravest first. It returns the first that does not
// carry the target, or nil.
func (z *sizer) weakestAt(ctx context.Context, size int, measure func(*search) error) (*search, error) {
	if z.known[size] == nil {
		states, err := z.listStates(ctx, size)
		if err != nil {
			return nil, err
		}
		z.known[size] = states
	}

	states := z.known[size]
	if healthy := states[len(states)-1]; !healthy.space.fits() {
		return healthy, nil
	}
	for _, s := range states {
		if s.outage || s.countOffline() > 0 {
			return s, nil
		}
		if err := measure(s); err != nil || s.rate() < z.Rate {
			return s, err
		}
	}
	return nil, nil
}

// listStates returns the searches of a cluster of another size, the gravest first.
func (z *sizer) listStates(ctx context.Context, size int) ([]*search, error) {
	sc, problems := z.sc.Resized(z.sys, z.Key, size)
	if len(problems) > 0 {
		return nil, &runner.InputError{Err: problems[:1]}
	}
	c := z.of(sc, sc.System(z.sys.Name))
	c.name += " " + z.setting(size)
	healthy, capacity := &search{cluster: c, failure: noFailure}, min(z.Rate, cmp.Or(z.healthy, 1))
	placed, err := healthy.probe(ctx, lightRate(capacity), true)
	if err != nil {
		return nil, err
	}

	if z.space != nil && z.space.Stated > 0 {
		if healthy.space, err = c.measureSpace(ctx, z.space.Rate, capacity); err != nil || !healthy.space.fits() {
			return []*search{healthy}, err
		}
	}

	states, err := c.failures(ctx, placed.Measurement, capacity)
	slices.Reverse(states)
	return append(states, healthy), err
}
