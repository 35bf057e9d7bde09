// Command realruns keeps the runs on real brokers that docs/accuracy.md rests on. It runs in the root of the repository:
//
//	realruns run SEEDS      verifies the random scenarios of these seeds on real brokers, unless they are stored
//	realruns cells [CELL…]  runs the comparison's failures, or those named as CASE or CASE/SETUP, unless they are stored
//	realruns score [SEEDS]  scores the stored runs, or the random ones of these seeds, blind and with today's models
//	realruns publish        rewrites the pages and records that describe the stored runs
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
)

var (
	store  = flag.String("store", randomDir, "the `directory` of the random runs")
	repeat = flag.Int("runs", 1, "the least `number` of conclusive runs of each cell")
	logs   = flag.String("logs", "", "keep the logs of the brokers in this `directory`; by default beside the brokers' cache")
	budget = flag.Duration("budget", 0, "start no run after this time; 0: no limit")
)

func main() {
	verify.Main()
	log.SetFlags(0)
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := command(ctx, flag.Arg(0), flag.Arg(1))
	stop()
	if err != nil {
		log.Fatal(err)
	}
}

func command(ctx context.Context, name, seedList string) error {
	switch {
	case name == "run":
		seeds, err := parseSeeds(seedList)
		if err != nil {
			return err
		}
		return runCampaign(ctx, seeds)
	case name == "cells":
		return runCells(ctx, flag.Args()[1:])
	case name != "score" && name != "publish":
		return errors.New("usage: realruns [FLAGS] run SEEDS | cells [CELL...] | score [SEEDS] | publish")
	}
	cases, err := storedRuns(seedList)
	switch {
	case err != nil:
		return err
	case name == "publish":
		return publish(cases)
	case len(cases) == 0:
		return errors.New("none of these runs is stored")
	}
	text, err := scoreToday(ctx, cases)
	fmt.Print(text)
	return err
}

func parseSeeds(list string) ([]uint64, error) {
	seeds, _, err := sweep.ParseSeeds(list, 10_000)
	if err == nil && slices.Contains(seeds, 0) {
		err = errors.New("seeds begin with 1")
	}
	return seeds, err
}

// storedRuns returns the random runs of some seeds, or all runs if the list is empty.
func storedRuns(seedList string) ([]*realCase, error) {
	if seedList == "" {
		return allCases()
	}
	seeds, err := parseSeeds(seedList)
	if err != nil {
		return nil, err
	}
	return randomCases(*store, seeds)
}

// newCampaign returns a campaign on real brokers that stores its runs in a directory.
func newCampaign(dir string) (*campaign, error) {
	cache, err := install.UserCache()
	if err != nil {
		return nil, err
	}

	c := &campaign{
		store:   dir,
		logs:    cmp.Or(*logs, filepath.Join(filepath.Dir(string(cache)), "real-runs")),
		options: verify.Options{Seeds: verify.DefaultSeeds(), Cache: cache, Fetch: true},
		run:     runOnBrokers,
	}
	if *budget > 0 {
		c.deadline = time.Now().Add(*budget)
	}
	return c, os.MkdirAll(dir, 0o755)
}

func runCells(ctx context.Context, names []string) error {
	if len(names) == 0 {
		names = failures
	}
	cells, err := loadCells(cellsDir, names)
	if err != nil {
		return err
	}

	c, err := newCampaign(cellsDir)
	if err != nil {
		return err
	}
	left, err := c.playCells(ctx, cells, *repeat)
	if err == nil {
		fmt.Printf("%d of these %d cells need another run. The logs are in %s.\n", len(left), len(cells), c.logs)
	}
	return err
}

func runCampaign(ctx context.Context, seeds []uint64) error {
	c, err := newCampaign(*store)
	if err != nil {
		return err
	}
	left, err := c.play(ctx, seeds)
	if err != nil {
		return err
	}
	cases, err := randomCases(*store, seeds)
	if err != nil {
		return err
	}
	fmt.Printf("%s\nStill to run: %v. The logs are in %s.\n", scoreHead+scoreRow("blind", blindRuns(cases)), left, c.logs)
	return nil
}
