//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/cmd/dev/accuracy/cpucost"
	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// The roles. The clients' are also the names of their hosts.
const (
	leader   = "leader"
	follower = "follower"
	producer = "producer"
	consumer = "consumer"
)

const patience = 2 * sim.Minute

// cluster is a real cluster in its sandbox. After the first error, its methods do nothing.
type cluster struct {
	*product.Cluster
	// load is the program of both clients, and meter the host whose process counts the requests of the first broker, if one does.
	load  product.Program
	meter string

	machine   *realrun.Sandbox
	now       sim.Time
	processes map[string]int // the latest of each host
	started   int
	topics    int
	err       error
}

// describe returns the cluster that 'mqsim verify' would start for the first system of a scenario.
func describe(ctx context.Context, sc *scenarios.Scenario, dir string) (*cluster, error) {
	system := sc.Systems[0]
	simulated, err := product.Simulate(sc, system, 1)
	if err != nil {
		return nil, err
	}
	servers := slices.Index(simulated.Hosts, product.Operator)
	simulated.Hosts = append(simulated.Hosts[:servers], product.Operator, producer, consumer)

	cache, err := install.UserCache()
	if err != nil {
		return nil, err
	}
	d, err := cache.Fetch(ctx, system.Model, system.Set.Version())
	if err != nil {
		return nil, err
	}
	return &cluster{Cluster: product.NewCluster(system, simulated, d, dir), processes: map[string]int{}}, nil
}

// withCluster boots the cluster of a scenario with the clients of this program and some further changes, and calls use.
func withCluster(ctx context.Context, sc *scenarios.Scenario, change func(*cluster) error, use func(*cluster)) error {
	dir, err := os.MkdirTemp("", "mqsim-measure-")
	if err != nil {
		return err
	}

	c, err := describe(ctx, sc, dir)
	if err == nil {
		err = adapters[c.System.Model](ctx, c)
	}
	if err == nil {
		err = change(c)
	}
	if err == nil {
		c.machine, err = realrun.Open(ctx, c.Cluster, realrun.Options{Keep: *keep})
	}
	if err != nil {
		return errors.Join(err, os.RemoveAll(dir))
	}
	defer c.machine.Close()

	log.Printf("%s %s in %s", c.System.Model, c.Dist.Version, dir)
	c.boot()
	use(c)
	return c.err
}

// boot starts the servers stage by stage, and then the clients.
func (c *cluster) boot() {
	stages := map[int][]string{}
	for _, host := range c.System.Hosts {
		s := c.Servers[host]
		stages[s.Stage] = append(stages[s.Stage], host)
		if s.Format != nil {
			c.start(host, product.Program{Args: s.Format, Env: s.Env})
			c.await(func(e realrun.Event) bool { return e.Exit == sandbox.Success })
		}
	}
	for stage := range len(stages) {
		booting := stages[stage]
		log.Print("starting ", booting)
		for _, host := range booting {
			c.start(host, c.Servers[host].Program)
		}
		c.await(func(e realrun.Event) bool {
			booting = slices.DeleteFunc(booting, func(host string) bool { return host == e.Host && strings.Contains(e.Line, c.Servers[host].Ready) })
			return len(booting) == 0
		})
	}
	c.start(producer, c.load)
	c.start(consumer, c.load)
	if c.meter == product.Operator {
		c.start(c.meter, c.Agent)
		c.ask(c.meter, agent.New("prepare"))
	}
}

// start lets only the lines that are awaited become events. Nothing reads events during a measurement, so a full pipe would block a
// process that logs. A metered broker has two such lines and reports all; its measurements are short.
func (c *cluster) start(host string, p product.Program) {
	marker := agent.New("answer").String()
	if s := c.Servers[host]; s != nil {
		marker = s.Ready
		if host == c.meter {
			marker = ""
		}
	}

	c.started++
	c.processes[host] = c.started
	dir := filepath.Join(c.Dir, host)
	c.machine.Do(sandbox.Request{Process: c.started, Start: &sandbox.Command{
		Host: host, Args: p.Args, Env: p.Env, Dir: dir, Log: filepath.Join(dir, realrun.LogFile), Marker: marker,
	}})
}

// await discards events up to the wanted one. The end of any process is an error.
func (c *cluster) await(wanted func(realrun.Event) bool) (e realrun.Event) {
	for c.err == nil {
		e, c.err = c.machine.Next(c.now + patience)
		c.now = e.At
		switch {
		case c.err != nil || wanted(e):
			return e
		case e.Process == 0:
			c.err = fmt.Errorf("nothing happened for %v %s", patience, e.Failure)
		case e.Exit != "":
			output, _ := os.ReadFile(filepath.Join(c.Dir, e.Host, realrun.LogFile)) // only adds detail
			c.err = fmt.Errorf("%s ended (%s):\n%s", e.Host, e.Exit, output[max(0, len(output)-3000):])
		}
	}
	return e
}

// ask sends a command to the process of a host, and returns the numbers in its answer.
func (c *cluster) ask(host string, command agent.Message) map[string]int64 {
	c.machine.Do(sandbox.Request{Process: c.processes[host], Input: command.String()})
	answer := agent.Parse(c.await(func(e realrun.Event) bool { return e.Host == host && agent.Parse(e.Line).Verb == "answer" }).Line)
	numbers := map[string]int64{}
	for key := range answer.Values {
		numbers[key] = answer.Int(key)
	}
	return numbers
}

// withLoad calls f while the clients that a command describes are connected to a new topic.
func (c *cluster) withLoad(command agent.Message, f func()) {
	c.topics++
	command.Set("topic", fmt.Sprint("t", c.topics))

	command.Verb = "produce"
	c.ask(producer, command)
	if command.Int("consumers") > 0 {
		command.Verb = "consume"
		c.ask(consumer, command)
	}

	f()
	c.ask(consumer, agent.New("close"))
	c.ask(producer, agent.New("close"))
}

// letCompile leaves the machine to the JVMs' compilers while they use more than one core. Under load they get too little of it.
func (c *cluster) letCompile() {
	for processes := processesIn(c.Dir); ; {
		before := readThreads(processes)
		time.Sleep(time.Second / 4)
		cpu, _ := readThreads(processes).since(before)
		if (cpucost.Window{CPU: map[string]map[string]int64{"": cpu}}).Compiling() < 1e6 {
			return
		}
	}
}

// watch returns the CPU time of some hosts during a period, and the rates of all that their processes count.
func (c *cluster) watch(hosts []string, length time.Duration) (w observation) {
	counters := slices.DeleteFunc([]string{c.meter, consumer, producer}, func(host string) bool { return host == "" })
	processes, counts, threads := map[string][]string{}, map[string]map[string]int64{}, map[string]reading{}
	for _, host := range hosts {
		processes[host] = processesIn(filepath.Join(c.Dir, host))
	}
	for _, host := range counters {
		counts[host] = c.ask(host, agent.New("count"))
	}
	for _, host := range hosts {
		threads[host] = readThreads(processes[host])
	}

	time.Sleep(length)

	w.counts, w.cpu = map[string]int64{}, map[string]map[string]int64{}
	for _, host := range hosts {
		cpu, writes := readThreads(processes[host]).since(threads[host])
		w.cpu[host] = cpu
		if frames := writes["WriteSocketServ"] / 2; frames > 0 { // RocketMQ's master writes a header and a body
			w.counts["frames"] += frames
		}
	}
	for _, host := range counters {
		after := c.ask(host, agent.New("count"))
		w.p50, w.p99 = after["p50"]/1000, after["p99"]/1000 // the producer comes last
		addRates(w.counts, counts[host], after)
	}
	return w
}

// observation is what watch has seen. CPU time is by host and thread, and the latencies of sends are in microseconds.
type observation struct {
	counts   map[string]int64
	cpu      map[string]map[string]int64
	p50, p99 int64
}

// addRates adds the growth of counters per second. Each reading has its time under the name nanos.
func addRates(rates, before, after map[string]int64) {
	micros := max(1, (after["nanos"]-before["nanos"])/1000)
	for name, count := range after {
		if !slices.Contains([]string{"nanos", "p50", "p99"}, name) && count != before[name] {
			rates[name] += (count - before[name]) * 1e6 / micros
		}
	}
}
