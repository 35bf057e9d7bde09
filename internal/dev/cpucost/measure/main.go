//go:build linux

// Command measure measures the CPU time of real brokers and clients. It needs an idle machine and what 'mqsim verify --fetch' needs.
//
//	measure speed                             prints this machine's cpu.speed
//	measure [flags] machine|kafka|rocketmq|rabbitmq|mirrored ...   replaces these files of the data
package main

import (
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

	"github.com/mqsim/mqsim/internal/verify/cpuspeed"
	"github.com/mqsim/mqsim/internal/verify/realrun"
	"github.com/mqsim/mqsim/internal/verify/sandbox"
)

var (
	data   = flag.String("data", "internal/dev/cpucost/data", "the folder of the data")
	window = flag.Duration("window", time.Second, "the length of a measurement")
	warm   = flag.Float64("warm", 1, "a factor for the time of the warm-up")
	every  = flag.Int("every", 1, "take only every n-th kind of load, for a trial")
	keep   = flag.Bool("keep", false, "keep the clusters' logs")
)

func main() {
	sandbox.Main()
	flag.Parse()
	log.SetFlags(log.Ltime)
	if flag.NArg() == 0 || *every < 1 || *window < 100*time.Millisecond {
		log.Fatal("usage: measure [-window 100ms or more] [-every 1 or more] speed|machine|kafka|rocketmq|rabbitmq|mirrored ...")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	var err error
	for i := 0; i < flag.NArg() && err == nil; i++ {
		err = run(ctx, flag.Arg(i))
	}
	stop()
	if err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, name string) (err error) {
	r, known := rigs[name]
	switch {
	case name == "speed":
		return printSpeed()
	case !known && name != "machine":
		return fmt.Errorf("%q is nothing that can be measured", name)
	}
	file, err := os.Create(filepath.Join(*data, name+".jsonl"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	out := json.NewEncoder(file)
	if known {
		return measureRig(ctx, r, out)
	}
	m, err := measureMachine(os.TempDir(), *window)
	return errors.Join(err, out.Encode(m))
}

func printSpeed() error {
	speed, err := cpuspeed.OfThisMachine(*window)
	if err != nil {
		return err
	}
	_, err = fmt.Printf("cpu: {cores: %d, speed: %.2f}\n", runtime.NumCPU(), speed)
	return err
}

func measureRig(ctx context.Context, r rig, out *json.Encoder) error {
	dir, err := os.MkdirTemp("", "mqsim-cost-")
	if err != nil {
		return err
	}
	all := r.shapes
	r.shapes = nil
	for i := 0; i < len(all); i += *every {
		r.shapes = append(r.shapes, all[i])
	}
	c, err := describe(ctx, r, dir)
	if err == nil {
		c.machine, err = realrun.Open(ctx, c.Cluster, realrun.Options{Keep: *keep})
	}
	if err != nil {
		return errors.Join(err, os.RemoveAll(dir))
	}
	defer c.machine.Close()
	log.Printf("%s %s in %s", r.model, c.Dist.Version, dir)
	c.boot()
	s := session{cluster: c, window: *window, out: out}
	s.run(time.Duration(*warm * float64(r.warm) * float64(time.Second)))
	return c.err
}
