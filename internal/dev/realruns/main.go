// Command realruns keeps the runs on real brokers that docs/fidelity.md rests on. It runs in the root of the repository:
//
//	realruns run SEEDS    verifies the random scenarios of these seeds on real brokers, unless they are stored
//	realruns score SEEDS  scores stored random runs, blind and with today's models
//	realruns publish      rewrites the pages and records that describe the stored runs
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

	"github.com/mqsim/mqsim/internal/verify"
	"github.com/mqsim/mqsim/internal/verify/dist"
	"github.com/mqsim/mqsim/sweep"
)

var (
	store  = flag.String("store", randomDir, "the `directory` of the random runs")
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
	if name == "publish" {
		cases, err := allCases()
		if err != nil {
			return err
		}
		return publish(cases)
	}
	withSeeds := map[string]func(context.Context, []uint64) error{"run": runCampaign, "score": printScore}[name]
	if withSeeds == nil {
		return errors.New("usage: realruns [FLAGS] run SEEDS | score SEEDS | publish")
	}
	seeds, _, err := sweep.ParseSeeds(seedList, 10_000)
	if err != nil {
		return err
	}
	if slices.Contains(seeds, 0) {
		return errors.New("seeds begin with 1")
	}
	return withSeeds(ctx, seeds)
}

func runCampaign(ctx context.Context, seeds []uint64) error {
	cache, err := dist.UserCache()
	if err != nil {
		return err
	}
	c := campaign{
		store:   *store,
		logs:    cmp.Or(*logs, filepath.Join(filepath.Dir(string(cache)), "real-runs")),
		options: verify.Options{Seeds: verify.DefaultSeeds(), Cache: cache, Fetch: true},
		run:     runOnBrokers,
	}
	if *budget > 0 {
		c.deadline = time.Now().Add(*budget)
	}
	left, err := c.play(ctx, seeds)
	if err != nil {
		return err
	}
	cases, err := randomCases(*store, seeds)
	if err != nil {
		return err
	}
	fmt.Printf("%s\nStill to run: %v. The logs are in %s.\n", scoreBlind(cases), left, c.logs)
	return nil
}

func printScore(ctx context.Context, seeds []uint64) error {
	cases, err := randomCases(*store, seeds)
	if err != nil {
		return err
	}
	if len(cases) == 0 {
		return errors.New("none of these runs is stored")
	}
	today, err := scoreToday(ctx, cases)
	if err != nil {
		return err
	}
	fmt.Printf("Blind:\n\n%s\nToday's models, with the real roles and boot times:\n\n%s", scoreBlind(cases), today)
	return nil
}
