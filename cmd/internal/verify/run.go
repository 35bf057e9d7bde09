package verify

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Run fetches what is missing and verifies one system after the other. A cluster that does not work makes its system
// inconclusive, and does not stop the others. If the context ends after a system has finished, Run returns both its error and a
// report in which the rest is inconclusive.
func (p *Plan) Run(ctx context.Context) (*Report, error) {
	for i := range p.targets {
		t := &p.targets[i]
		t.dist = p.distribution(t.system)
		if !t.dist.Installed() && p.Fetch {
			p.progress(t, i18n.Textf("fetching %s %s", t.dist.Model, t.dist.Version))
			var err error
			if t.dist, err = p.Cache.Fetch(ctx, t.dist.Model, t.dist.Version); err != nil {
				return nil, err
			}
		}
	}
	var err error
	if p.Machine, err = measureMachine(); err != nil {
		return nil, err
	}
	r := p.Report()
	r.Machine = p.Machine
	r.Date = time.Now().UTC().Format(time.DateOnly)
	for i, s := range r.Systems {
		err := p.verify(ctx, &p.targets[i], s)
		if ctx.Err() != nil {
			return r.interrupted(i), ctx.Err()
		}
		if err != nil {
			s.Verdict, s.Doubts = Inconclusive, append(s.Doubts, i18n.ErrorText(err))
		}
		p.progress(&p.targets[i], i18n.T(verdictWords[s.Verdict]))
	}
	return r, nil
}

// interrupted returns the report after so many systems have finished, or nil if none has.
func (r *Report) interrupted(finished int) *Report {
	if finished == 0 {
		return nil
	}
	for _, s := range r.Systems[finished:] {
		s.Verdict, s.Doubts, s.Real, s.Blind, s.Adjusted = Inconclusive, []i18n.Text{i18n.T("the command was interrupted")}, nil, nil, nil
	}
	return r
}

func (p *Plan) progress(t *target, step i18n.Text) {
	if p.Progress != nil {
		p.Progress(t.system.Name, step)
	}
}

func (p *Plan) verify(ctx context.Context, t *target, s *System) (err error) {
	p.progress(t, i18n.T("predicting"))
	sc, sys := p.Machine.host(p.scenario, t.system)
	if s.Blind, err = predict(ctx, sc, sys, p.Seeds); err != nil {
		return err
	}
	if s.Real, err = p.measure(ctx, t); err != nil {
		return err
	}
	p.progress(t, i18n.T("comparing"))
	return p.compare(ctx, t, s)
}

// compare repeats the prediction with what the real run has shown, and gives the verdict.
func (p *Plan) compare(ctx context.Context, t *target, s *System) (err error) {
	s.Real.Result.Config, s.Real.Result.Load = s.Blind.Runs[0].Config, s.Blind.Runs[0].Load
	sc, sys := p.Machine.host(p.scenario, t.system)
	if s.Adjusted, err = Adjust(ctx, sc, sys, p.Seeds, s.Real); err != nil {
		return err
	}
	s.conclude()
	return nil
}

func (p *Plan) measure(ctx context.Context, t *target) (*realrun.Outcome, error) {
	simulated, err := product.Simulate(p.scenario, t.system, p.scenario.Seed)
	if err != nil {
		return nil, err
	}
	dir := filepath.Join(p.Keep, t.system.Name)
	if p.Keep == "" {
		if dir, err = os.MkdirTemp("", "mqsim-verify-"); err != nil {
			return nil, err
		}
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return nil, err
	}
	cluster := product.NewCluster(t.system, simulated, t.dist, dir)
	machine, err := realrun.Open(ctx, cluster, realrun.Options{Keep: p.Keep != "", Disks: dropsUnflushed(p.scenario, t.system)})
	if err != nil {
		return nil, err
	}
	defer machine.Close()
	actual, err := realrun.Run(p.scenario, cluster, machine, func(step i18n.Text) { p.progress(t, step) })
	if err != nil || p.Keep == "" {
		return actual, err
	}
	var operations bytes.Buffer
	if err := actual.History.Write(&operations, false); err != nil {
		return nil, err
	}
	return actual, os.WriteFile(filepath.Join(dir, OperationsFile), operations.Bytes(), 0o644)
}

// OperationsFile is the name of the file, in a system's directory below Options.Keep, that has the real history as --history writes it.
const OperationsFile = "operations.jsonl"
