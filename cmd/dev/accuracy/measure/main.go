//go:build linux

// Command measure measures real brokers and their clients. It needs an idle machine, a C compiler, and what 'mqsim verify --fetch' needs.
//
//	measure speed                                                  prints this machine's cpu.speed
//	measure [flags] machine|kafka|rocketmq|rabbitmq|mirrored ...   replaces these files of CPU costs
//	measure [flags] rates|SETUP ...                                replaces the rates of all or some setups of the comparison
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/verify/cpuspeed"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
)

var (
	costs    = flag.String("costs", "cmd/dev/accuracy/cpucost/data", "the folder of the CPU costs")
	ratesDir = flag.String("rates", "cmd/dev/accuracy/rates/testdata/real", "the folder of the rates")
	window   = flag.Duration("window", time.Second, "the length of a measurement of CPU costs")
	warm     = flag.Float64("warm", 1, "a factor for the time of the warm-up")
	boots    = flag.Int("boots", 2, "how often each cluster boots for the rates at saturation and of waiting senders")
	loads    = flag.String("loads", "", "measure the rates under these loads only, such as one,link")
	every    = flag.Int("every", 1, "take only every n-th kind of load, for a trial")
	keep     = flag.Bool("keep", false, "keep the clusters' logs")
)

func main() {
	sandbox.Main()
	flag.Parse()
	log.SetFlags(log.Ltime)
	if flag.NArg() == 0 || *every < 1 || *window < 100*time.Millisecond {
		log.Fatal("usage: measure [-window 100ms or more] [-every 1 or more] speed|machine|kafka|rocketmq|rabbitmq|mirrored|rates|SETUP ...")
	}

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, flag.Args())
	stop()
	if err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, names []string) error {
	var setups []string
	for _, name := range names {
		var err error
		switch r, isRig := rigs[name]; {
		case name == "speed":
			err = printSpeed()
		case name == "machine":
			err = store(*costs, name, writeMachine)
		case isRig:
			err = store(*costs, name, func(out *json.Encoder) error { return measureCosts(ctx, r, out) })
		default:
			setups = append(setups, name)
		}
		if err != nil {
			return err
		}
	}
	return measureRates(ctx, setups)
}

// store replaces a file of JSON lines, unless the measurement fails.
func store(folder, name string, write func(*json.Encoder) error) error {
	var lines bytes.Buffer
	if err := write(json.NewEncoder(&lines)); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(folder, name+".jsonl"), lines.Bytes(), 0o644)
}

func writeMachine(out *json.Encoder) error {
	m, err := measureMachine(os.TempDir(), *window)
	return errors.Join(err, out.Encode(m))
}

func scaleWarmUp(seconds int) time.Duration {
	return time.Duration(*warm * float64(seconds) * float64(time.Second))
}

func printSpeed() error {
	speed, err := cpuspeed.OfThisMachine(*window)
	if err != nil {
		return err
	}
	_, err = fmt.Printf("cpu: {cores: %d, speed: %.2f}\n", runtime.NumCPU(), speed)
	return err
}
