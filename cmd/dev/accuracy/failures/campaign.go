package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/report"
)

// campaign runs scenarios on real brokers in turn, and stores each as soon as it has finished.
type campaign struct {
	store, logs string
	deadline    time.Time // after which no run starts; zero: none
	options     verify.Options
	run         func(context.Context, *verify.Plan) (*verify.Report, error)
}

// play returns the seeds that are left when the time is up or the context ends.
func (c *campaign) play(ctx context.Context, seeds []uint64) (left []uint64, err error) {
	for _, seed := range seeds {
		if exists(filepath.Join(c.store, randomName(seed)+".json")) {
			continue
		}
		if c.isOver(ctx) {
			left = append(left, seed)
			continue
		}
		err := c.playOne(ctx, seed)
		if errors.Is(err, context.Canceled) {
			left = append(left, seed)
		} else if err != nil {
			return nil, fmt.Errorf("seed %d: %w", seed, err)
		}
	}
	return left, nil
}

func (c *campaign) isOver(ctx context.Context) bool {
	return ctx.Err() != nil || (!c.deadline.IsZero() && time.Now().After(c.deadline))
}

// playOne runs the scenario of a seed, and stores its report.
func (c *campaign) playOne(ctx context.Context, seed uint64) error {
	text, err := c.scenario(ctx, seed)
	if err != nil {
		return err
	}

	r, err := c.measure(ctx, randomName(seed), func(opt verify.Options) (*verify.Plan, error) { return planText(text, opt) })
	if err != nil {
		return err
	}
	return saveRun(filepath.Join(c.store, randomName(seed)), r, r.Systems[0])
}

// measure plans a run and plays it, with its logs in a directory of that name.
func (c *campaign) measure(ctx context.Context, name string, plan func(verify.Options) (*verify.Plan, error)) (*verify.Report, error) {
	opt := c.options
	opt.Keep = filepath.Join(c.logs, name)
	if err := os.RemoveAll(opt.Keep); err != nil { // of an earlier try
		return nil, err
	}

	p, err := plan(opt)
	if err != nil {
		return nil, err
	}
	return c.run(ctx, p)
}

// saveRun stores the record of a real run, and its history, so that a new metric can be scored without running it again.
// The record comes last, because it marks the run as done.
func saveRun(path string, record any, s *verify.System) error {
	if s.Real != nil {
		var packed bytes.Buffer
		out := gzip.NewWriter(&packed)
		if err := errors.Join(s.Real.History.Write(out, false), out.Close()); err != nil {
			return err
		}
		if err := save(path+".history.jsonl.gz", packed.Bytes()); err != nil {
			return err
		}
	}

	text, err := json.Marshal(record)
	if err != nil {
		return err
	}
	return save(path+".json", append(text, '\n'))
}

// scenario returns the scenario of a seed. It is stored when it is drawn, so that a second try gets the same one.
func (c *campaign) scenario(ctx context.Context, seed uint64) (string, error) {
	path := filepath.Join(c.store, randomName(seed)+".yaml")
	if exists(path) {
		text, err := os.ReadFile(path)
		return string(text), err
	}
	text, _, err := drawValid(ctx, seed, c.options)
	if err != nil {
		return "", err
	}
	return text, save(path, []byte(text))
}

// runOnBrokers is campaign.run for real brokers. It prints the progress and the report.
func runOnBrokers(ctx context.Context, p *verify.Plan) (*verify.Report, error) {
	var obstacles []error
	for _, text := range p.Obstacles() {
		obstacles = append(obstacles, errors.New(text.En))
	}
	if len(obstacles) > 0 {
		return nil, errors.Join(obstacles...)
	}
	if warning := realrun.Busy(); !warning.IsZero() {
		fmt.Println("warning:", warning.En)
	}
	name, began := p.Report().Scenario, time.Now()
	p.Progress = func(_ string, step i18n.Text) {
		fmt.Printf("%s, %3.0f s: %s\n", name, time.Since(began).Seconds(), step.En)
	}
	r, err := p.Run(ctx)
	if err != nil {
		return nil, err
	}
	return r, r.Write(os.Stdout, "table", report.Options{})
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// save writes a file whole or not at all.
func save(path string, data []byte) error {
	if err := os.WriteFile(path+".part", data, 0o644); err != nil {
		return err
	}
	return os.Rename(path+".part", path)
}
