package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file runs the cells of the comparison on real brokers, and reads their stored runs.

const cellsDir = realDir + "/comparison"

// failures are the columns of the comparison that are measured. Its rates are not.
var failures = []string{"crash", "dead", "isolated", "rolling", "destroyed", "blackout"}

// cellSettings shorten the wait for late deliveries after a loss. The final read still finds every stored message.
var cellSettings = []string{"drain.quiet=45s"}

// mostRuns is how often a cell runs that does not agree, and after how many inconclusive runs one command gives it up.
const mostRuns = 3

// cell is one setup in one case, with its real runs in their order.
type cell struct {
	scenario *scenarios.Scenario
	system   string
	runs     []*cellRun
	// failed counts the inconclusive runs of this command. Their cause may pass, so the next command tries again.
	failed int
}

// cellRun is a report of verify, with the figures of the table.
type cellRun struct {
	*verify.Report
	// Table was simulated before the run, and later corrections of the models do not change it.
	Table  cellPrediction `json:"table"`
	Actual cellFigures    `json:"actual"`
}

func (r *cellRun) isInconclusive() bool { return r.Verdict() == verify.Inconclusive }

func (r *cellRun) judgeBlind() agreement { return r.Table.judge(r).findWorst() }

// loadCase returns a case of the library's comparison.
func loadCase(name string, sets []string) (*scenarios.Scenario, error) {
	entry, _, _ := scenarios.Find("comparison")
	parent, problems := entry.Load()
	if len(problems) > 0 {
		return nil, problems
	}

	cases, problems := parent.Cases(sets, name)
	if len(cases) == 0 {
		return nil, errors.Join(problems.Err(), fmt.Errorf("the comparison has no case %q", name))
	}
	return cases[0], nil
}

// loadCells returns the cells that are named as CASE or CASE/SETUP, with the runs that a directory has of them.
func loadCells(dir string, names []string) (cells []*cell, err error) {
	for _, name := range names {
		column, setup, _ := strings.Cut(name, "/")
		sc, err := loadCase(column, nil)
		if err != nil {
			return nil, err
		}
		if setup != "" && sc.System(setup) == nil {
			return nil, fmt.Errorf("%s has no setup %q", sc.Name, setup)
		}

		for _, sys := range sc.Systems {
			c := &cell{scenario: sc, system: sys.Name}
			isListed := slices.ContainsFunc(cells, func(other *cell) bool { return other.name() == c.name() })
			if cmp.Or(setup, sys.Name) == sys.Name && !isListed {
				cells = append(cells, c)
			}
		}
	}

	for _, c := range cells {
		for exists(c.nameNextRun(dir) + ".json") {
			run := &cellRun{}
			if err := decode(c.nameNextRun(dir)+".json", json.Unmarshal, run); err != nil {
				return nil, err
			}
			c.runs = append(c.runs, run)
		}
	}
	return cells, nil
}

func (c *cell) name() string { return c.scenario.Case.Name + "/" + c.system }

// nameNextRun returns the path of the next run, without an extension.
func (c *cell) nameNextRun(dir string) string {
	return filepath.Join(dir, fmt.Sprintf("%s.%s.%d", c.scenario.Case.Name, c.system, len(c.runs)+1))
}

func (c *cell) listConclusive() []*cellRun {
	return slices.DeleteFunc(slices.Clone(c.runs), (*cellRun).isInconclusive)
}

// needsRun reports whether a cell has fewer conclusive runs than are asked for, or than a disagreement needs.
func (c *cell) needsRun(least int) bool {
	runs := c.listConclusive()
	if len(runs) > 0 && runs[0].judgeBlind() != agrees {
		least = max(least, mostRuns)
	}
	return len(runs) < least
}

// predict simulates the cell with today's models.
func (c *cell) predict(ctx context.Context, seeds []uint64) (cellPrediction, error) {
	p := cellPrediction{Show: c.scenario.Case.Show, Shown: min(1+c.scenario.MaxOtherSeeds, len(seeds))}
	f, err := runner.Run(ctx, runner.Options{Scenarios: []*scenarios.Scenario{c.scenario}, Systems: []string{c.system}, Seeds: seeds, Plain: true, Brief: true})
	if err != nil {
		return p, err
	}

	for _, r := range f.Results {
		p.Seeds = append(p.Seeds, measureCell(r))
	}
	return p, nil
}

// plan prepares the real run. It loads the case again, because a plan changes its scenario.
func (c *cell) plan(opt verify.Options) (*verify.Plan, error) {
	sc, err := loadCase(c.scenario.Case.Name, cellSettings)
	if err != nil {
		return nil, err
	}

	opt.Systems, opt.Set = []string{c.system}, cellSettings
	plan, problems := verify.NewPlan(sc, opt)
	return plan, problems.Err()
}

// playCells runs each cell once before it repeats any. It returns those that still need a run when it stops.
func (c *campaign) playCells(ctx context.Context, cells []*cell, least int) (left []*cell, err error) {
	for {
		left = slices.DeleteFunc(slices.Clone(cells), func(x *cell) bool { return !x.needsRun(least) })
		open := slices.DeleteFunc(slices.Clone(left), func(x *cell) bool { return x.failed >= mostRuns })
		if len(open) == 0 || c.isOver(ctx) {
			return left, nil
		}

		next := slices.MinFunc(open, func(a, b *cell) int { return len(a.listConclusive()) - len(b.listConclusive()) })
		if err := c.playCell(ctx, next); err != nil && !errors.Is(err, context.Canceled) {
			return nil, fmt.Errorf("%s: %w", next.name(), err)
		}
	}
}

// playCell runs a cell once more, and stores the result.
func (c *campaign) playCell(ctx context.Context, x *cell) (err error) {
	run, path := &cellRun{}, x.nameNextRun(c.store)
	if exists(path + ".json") {
		return fmt.Errorf("%s.json exists already, and no run is replaced", path)
	}

	if run.Table, err = x.predict(ctx, c.options.Seeds); err != nil {
		return err
	}
	if run.Report, err = c.measure(ctx, filepath.Base(path), x.plan); err != nil {
		return err
	}
	if actual := run.Systems[0].Real; actual != nil {
		run.Actual = measureCell(actual.Result)
	}
	if run.isInconclusive() {
		x.failed++
	}

	x.runs = append(x.runs, run)
	return saveRun(path, run, run.Systems[0])
}
