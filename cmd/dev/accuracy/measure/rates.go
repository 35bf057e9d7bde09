//go:build linux

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"maps"
	"math"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/cmd/dev/accuracy/cpucost"
	"github.com/mqsim/mqsim/cmd/dev/accuracy/rates"
	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/cpuspeed"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// This file runs the comparison's setups under the loads of package rates. It takes every parameter from the scenario that the
// simulation runs.

// warmSeconds is the time under load after which the compilers of a model's brokers and clients have done most of their work.
var warmSeconds = map[string]int{"kafka": 80, "rocketmq": 45, "rabbitmq": 8}

// measureRates replaces the stored measurements of some setups. The name rates stands for all.
func measureRates(ctx context.Context, names []string) error {
	groups, err := groupSetups(ctx, names)
	for _, setups := range groups {
		for boot := 1; boot <= *boots && err == nil; boot++ {
			err = measureBoot(ctx, setups, boot)
		}
	}
	return err
}

// storeMeasurement replaces one line of a setup's file at once, so that a later failure loses nothing.
func storeMeasurement(m rates.Measurement) error {
	all, err := cpucost.Read[rates.Measurement](filepath.Join(*ratesDir, m.Setup+".jsonl"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	i := slices.IndexFunc(all, func(o rates.Measurement) bool { return o.Load == m.Load && o.Boot == m.Boot })
	if i < 0 {
		i, all = len(all), append(all, m)
	}
	all[i] = m

	return store(*ratesDir, m.Setup, func(out *json.Encoder) (err error) {
		for _, m := range all {
			err = errors.Join(err, out.Encode(m))
		}
		return err
	})
}

// groupSetups lets setups share a cluster if their servers have the same configuration.
func groupSetups(ctx context.Context, names []string) (groups [][]*scenarios.System, err error) {
	setups, err := rates.SelectSetups(slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == "rates" })...)
	if err != nil || len(names) == 0 {
		return nil, err
	}

	var last *cluster
	for _, setup := range setups {
		sc, err := rates.Loads[0].Build(setup, 1)
		if err != nil {
			return nil, err
		}
		c, err := describe(ctx, sc, "")
		if err != nil {
			return nil, err
		}

		if last == nil || c.Dist != last.Dist || !maps.Equal(c.Files, last.Files) {
			groups = append(groups, nil)
		}
		last, groups[len(groups)-1] = c, append(groups[len(groups)-1], setup)
	}
	return groups, nil
}

// measureBoot boots a cluster and measures its setups. Boots differ much only where the cores are full, so later ones repeat only
// saturation and waiting senders.
func measureBoot(ctx context.Context, setups []*scenarios.System, boot int) error {
	reference, err := cpuspeed.Measure(runtime.NumCPU(), time.Second)
	if err != nil {
		return err
	}
	sc, err := rates.Loads[0].Build(setups[0], 1)
	if err != nil {
		return err
	}

	return withCluster(ctx, sc, func(c *cluster) error { return c.replaceFlushes(ctx) }, func(c *cluster) {
		c.warmUp(setups)
		for _, l := range rates.ListLoads(setups[0].Name) {
			isRepeated := l.Limit == rates.Saturation || l.Limit == rates.Senders
			if (boot > 1 && !isRepeated) || (*loads != "" && !slices.Contains(strings.Split(*loads, ","), l.Name)) {
				continue
			}

			for _, setup := range setups {
				if !slices.Contains(rates.ListLoads(setup.Name), l) {
					continue
				}
				m := c.measureLoad(setup, l)
				m.Boot, m.Reference = boot, reference
				if c.err == nil {
					c.fail(storeMeasurement(m))
				}
			}
		}
	})
}

// warmUp lets the JVMs compile what both saturation and a single sender need. The flushes take no time, so that every setup reaches a high rate.
func (c *cluster) warmUp(setups []*scenarios.System) {
	kinds := []rates.Load{rates.FindLoad("max"), rates.FindLoad("one")}
	for i, end := 0, time.Now().Add(scaleWarmUp(warmSeconds[c.System.Model])); time.Now().Before(end) && c.err == nil; i++ {
		c.offer(setups[i%len(setups)], kinds[i/len(setups)%2], 0, func() { time.Sleep(6 * time.Second) })
		c.letCompile()
	}
}

func (c *cluster) measureLoad(setup *scenarios.System, l rates.Load) rates.Measurement {
	m := rates.Measurement{Setup: setup.Name, Load: l.Name, Version: c.Dist.Version, Received: map[string]int64{}}
	settle, length := l.Times()

	c.offer(setup, l, rates.Flush, func() {
		time.Sleep(settle)
		seen := c.watchCompiled(length)
		for _, host := range c.Brokers {
			m.Received[host] = seen.counts[host]
			delete(seen.counts, host)
			if m.Received[host] < 1000 {
				c.fail(fmt.Errorf("%s has dropped out of %s under the load %s, so the figures would be those of another setup", host, setup.Name, l.Name))
			}
		}
		m.Counts, m.CPU, m.P50, m.P99 = seen.counts, seen.cpu, seen.p50, seen.p99
	})

	if m.Counts["messages"] == 0 || m.Counts["delivered"] == 0 {
		c.fail(fmt.Errorf("%s acknowledged or delivered nothing under the load %s", setup.Name, l.Name))
	}
	log.Printf("%s has run %s", setup.Name, l.Name) // without figures, which may be held out
	return m
}

// watchCompiled watches the cluster and its devices. A new load makes the JVMs compile again, so it takes the first period in which
// that needs less than a tenth of two cores, or else the fourth.
func (c *cluster) watchCompiled(length time.Duration) (seen observation) {
	for range 4 {
		before := c.readDevices()
		seen = c.watch(append(slices.Clone(c.System.Hosts), producer, consumer), length)
		addRates(seen.counts, before, c.readDevices())

		if (cpucost.Window{CPU: seen.cpu}).Compiling() < 200_000 {
			return seen
		}
	}

	log.Print("the JVMs are still compiling; repeat the next load with -loads and a longer warm-up")
	return seen
}

// offer calls f while the clients of a load run on a new topic.
func (c *cluster) offer(setup *scenarios.System, l rates.Load, flush time.Duration, f func()) {
	sc, err := l.Build(setup, 1)
	c.fail(err)
	if c.err != nil {
		return
	}
	simulated, err := product.Simulate(sc, sc.Systems[0], 1)
	c.fail(err)
	if c.err != nil {
		return
	}

	link, rate := int64(0), math.MaxInt32
	if l.Link > 0 {
		link = sc.Hardware.NIC
	}
	if l.Rate > 0 {
		rate = l.Rate
	}

	command := describeLoad(product.NewCluster(sc.Systems[0], simulated, c.Dist, c.Dir))
	command.Set("transient", fmt.Sprint(l.Transient))
	c.withLoad(command, func() {
		c.limit(link, flush)
		c.ask(producer, agent.New("rate", "rate", rate))
		f()
		c.limit(0, 0)
		c.ask(producer, agent.New("rate", "rate", 0))
	})
	c.awaitQuiet()
}

// describeLoad returns the command for the clients of a cluster's only stream.
func describeLoad(c *product.Cluster) agent.Message {
	stream := &c.System.Streams[0]
	set, producers, consumers := c.System.Set.ForStream(stream), stream.Producers[0], stream.Consumers[0]

	var replicas []string
	for _, p := range c.Partitions[0] {
		replicas = append(replicas, strings.Join(slices.Concat(c.Roles[product.Role("primary", p)], c.Roles[product.Role("replica", p)]), " "))
	}

	command := c.ProducerConfig(&models.ProducerSpec{Set: set.With(models.ProducerSection, producers.Settings)})
	for key, value := range map[string]any{
		"size": stream.MessageSize, "replicas": strings.Join(replicas, ","), "masters": len(replicas) / stream.Partitions, "contacts": strings.Join(c.Brokers, ","),
		"producers": producers.Count, "window": producers.MaxInFlight, "burst": 1, "turns": 0, "wait": true,
		"consumers": consumers.Count, "prefetch": consumers.Prefetch, "threads": models.Threads(set), "queue": "classic",
	} {
		command.Set(key, fmt.Sprint(value))
	}

	switch {
	case c.System.Model == "kafka":
		for key := range c.Setup[0].Values { // the settings with which verify creates the topic
			if name, isSetting := strings.CutPrefix(key, "set."); isSetting {
				command.Set("topic."+name, c.Setup[0].Get(key))
			}
		}
	case command.Has("queue.x-queue-type"):
		command.Set("queue", command.Get("queue.x-queue-type"))
	case len(c.System.Sections[models.Policy]) > 0:
		command.Set("queue", "mirrored")
	}
	return command
}

// awaitQuiet lets replicas that have fallen behind catch up, so that the next load has the cluster to itself.
func (c *cluster) awaitQuiet() {
	const pause, quietBytes = 200 * time.Millisecond, 200_000

	for last := int64(0); c.err == nil; time.Sleep(pause) {
		sent := c.readDevices()["sent"]
		if sent-last < quietBytes {
			return
		}
		last = sent
	}
}
