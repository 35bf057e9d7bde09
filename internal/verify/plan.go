// Package verify runs a scenario in the simulation and on real brokers, and compares what the clients saw.
package verify

import (
	"errors"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/verify/agent"
	"github.com/mqsim/mqsim/internal/verify/dist"
	"github.com/mqsim/mqsim/internal/verify/product"
	"github.com/mqsim/mqsim/internal/verify/sandbox"
	"github.com/mqsim/mqsim/scenarios"
)

// Main must be the first call of a program that verifies: it starts copies of itself, and in those Main does not return.
func Main() {
	sandbox.Main()
	agent.Main()
}

// DefaultSeeds returns the seeds 1 to 20. The range of n runs holds one more run with a probability of (n-1)/(n+1), so it
// takes about 20 for a correct model to cover nine real runs in ten.
func DefaultSeeds() (seeds []uint64) {
	for i := range uint64(20) {
		seeds = append(seeds, i+1)
	}
	return seeds
}

// Options say what to verify, and on which brokers.
type Options struct {
	// Systems are the names of the systems to run; empty: all.
	Systems []string
	// Set are the --set arguments with which the scenario was loaded.
	Set   []string
	Seeds []uint64
	// Homes are installed distributions, which take precedence over those of the cache.
	Homes []dist.Distribution
	Cache dist.Cache
	// Fetch allows downloads into the cache.
	Fetch bool
	// Keep is a directory for the configuration, the logs and the history of each system; "": nothing is kept.
	Keep string
	// Progress, if set, is told what happens next.
	Progress func(system string, step i18n.Text)
}

// Plan is a scenario of which everything can be done for real.
type Plan struct {
	Options
	scenario *scenarios.Scenario
	targets  []target
}

// target is a system with the distribution that runs it.
type target struct {
	system   *scenarios.System
	dist     dist.Distribution
	withheld []string
}

// NewPlan changes the versions in a scenario to those that will run, and returns a plan or all that prevents one.
// It starts and downloads nothing.
func NewPlan(sc *scenarios.Scenario, opt Options) (*Plan, scenarios.Problems) {
	p := &Plan{Options: opt, scenario: sc}
	var versions []string
	for _, sys := range sc.Systems {
		version := sys.Set.Version()
		if len(opt.Systems) == 0 || slices.Contains(opt.Systems, sys.Name) {
			d := opt.distribution(sys)
			p.targets, version = append(p.targets, target{system: sys, dist: d}), d.Version
		}
		versions = append(versions, sys.Name+".version="+strconv.Quote(version)) // of all, since one may be like another
	}
	problems, _ := errors.AsType[scenarios.Problems](sc.SetAll(versions))
	c := &checker{scenario: sc, problems: problems}
	for i := range p.targets {
		t := &p.targets[i]
		t.system = sc.System(t.system.Name)
		c.target, c.product = t, product.Of(t.system.Model)
		c.check()
	}
	if len(c.problems) > 0 {
		slices.SortStableFunc(c.problems, func(a, b scenarios.Problem) int { return a.Line - b.Line })
		return nil, c.problems
	}
	return p, nil
}

// distribution prefers a home of the system's line of releases, then any home of its model, then the pinned release.
func (o *Options) distribution(sys *scenarios.System) dist.Distribution {
	version := sys.Set.Version()
	homes := slices.DeleteFunc(slices.Clone(o.Homes), func(d dist.Distribution) bool { return d.Model != sys.Model })
	if len(homes) > 0 {
		return homes[max(0, slices.IndexFunc(homes, func(d dist.Distribution) bool { return dist.Line(d.Version) == dist.Line(version) }))]
	}
	if d, ok := o.Cache.Pinned(sys.Model, version); ok {
		return d
	}
	return dist.Distribution{Model: sys.Model, Version: version} // the checker refuses it
}

// Obstacles returns what this machine lacks to run the plan.
func (p *Plan) Obstacles() (all []i18n.Text) {
	if err := sandbox.Probe(); err != nil {
		all = append(all, i18n.ErrorText(err))
	}
	for _, t := range p.targets {
		missing := t.dist.MissingTools()
		if !t.dist.Installed() && !p.Fetch {
			missing = append(missing, i18n.Textf("%s %s is not installed: download it with --fetch, or name its directory with --home", t.dist.Model, t.dist.Version))
		}
		all = append(all, slices.DeleteFunc(missing, func(text i18n.Text) bool { return slices.Contains(all, text) })...)
	}
	return all
}
