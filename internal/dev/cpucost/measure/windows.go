//go:build linux

package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/dev/cpucost"
	"github.com/mqsim/mqsim/internal/verify/agent"
	"github.com/mqsim/mqsim/internal/verify/product"
)

const (
	// maxBytes keeps the disk from becoming the limit, in bytes per second.
	maxBytes = 100e6
	// The two loads of a shape, in percent of the highest rate that the machine reaches.
	lowPercent, highPercent = 30, 70
)

// session measures one cluster.
type session struct {
	*cluster
	window time.Duration
	out    *json.Encoder
	topics int
}

// run warms the cluster up and writes its windows, in an order that is unrelated to their shapes.
func (s *session) run(warm time.Duration) {
	if slices.ContainsFunc(s.shapes, func(sh shape) bool { return sh.Queue == "mirrored" }) {
		s.ask(s.meter, agent.New("mirror"))
	}
	shapes := slices.Clone(s.shapes)
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(shapes), func(i, j int) { shapes[i], shapes[j] = shapes[j], shapes[i] })
	for i, end := 0, time.Now().Add(warm); time.Now().Before(end) && s.err == nil; i++ {
		sh := shapes[len(shapes)-1-i%len(shapes)]
		s.with(sh, func() { s.measure(sh, cpucost.Max, maxBytes/sh.Size, 2*s.window) })
		s.letCompile()
	}
	for _, sh := range shapes {
		s.with(sh, func() { s.measureShape(sh) })
	}
	for _, sh := range slices.Repeat(s.pings, 3) {
		sh.Size, sh.Batch, sh.Partitions = 100, 1, 1
		s.with(sh, func() {
			median := s.ask(producer, agent.New("ping", "count", s.window.Milliseconds()/8))["median"]
			s.write(cpucost.Window{Shape: sh, Load: cpucost.Ping, Latency: median / 1000})
		})
	}
}

// letCompile leaves the machine to the JVMs' compilers while they use more than one core. Under load they get too little of it.
func (s *session) letCompile() {
	for processes := processesIn(s.Dir); ; {
		before := readThreads(processes)
		time.Sleep(s.window / 4)
		cpu, _ := readThreads(processes).since(before)
		if (cpucost.Window{CPU: map[string]map[string]int64{"": cpu}}).Compiling() < 1e6 {
			return
		}
	}
}

func (s *session) measureShape(sh shape) {
	most := s.measure(sh, cpucost.Max, maxBytes/sh.Size, s.window/2)
	s.write(most)
	rate := int(most.Counts["messages"])
	if sh.Read {
		rate = min(rate, int(most.Counts["delivered"]))
	}
	s.write(s.measure(sh, cpucost.Low, rate*lowPercent/100, s.window))
	s.write(s.measure(sh, cpucost.High, rate*highPercent/100, s.window))
}

func (s *session) write(w cpucost.Window) {
	if s.err == nil {
		s.err = s.out.Encode(w)
	}
}

// with calls f while the clients of a shape are connected to a new topic.
func (s *session) with(sh shape, f func()) {
	s.topics++
	burst := sh.Batch
	if s.model == "kafka" { // its requests carry a batch for each partition
		burst *= sh.Partitions
	}
	command := agent.New("produce", "topic", fmt.Sprint("t", s.topics), leader, s.Brokers[0], follower, s.Brokers[1],
		"size", sh.Size, "batch", sh.Batch, "partitions", sh.Partitions, "unused", sh.Unused,
		"burst", burst, "window", max(10*burst, 200), "queue", sh.Queue,
		"replicated", sh.Replicated, "wait", sh.Wait, "tls", sh.TLS, "remote", sh.Remote, "address", s.Address(s.Brokers[0]))
	s.ask(producer, command)
	command.Verb = "consume"
	if sh.Read {
		s.ask(consumer, command)
	}
	f()
	if sh.Read {
		s.ask(consumer, agent.New("close"))
	}
	s.ask(producer, agent.New("close"))
}

// measure offers a rate, and reads the counters at both ends of a window.
func (s *session) measure(sh shape, load string, rate int, length time.Duration) cpucost.Window {
	w := cpucost.Window{Shape: sh, Load: load, Offered: rate, Counts: map[string]int64{}, CPU: map[string]map[string]int64{}}
	if s.err != nil {
		return w
	}
	s.ask(producer, agent.New("rate", "rate", rate))
	processes, counts, threads := map[string][]string{}, map[string]map[string]int64{}, map[string]reading{}
	for role, host := range s.hosts() {
		processes[role] = processesIn(filepath.Join(s.Dir, host))
	}
	time.Sleep(s.window / 5)
	for _, host := range []string{s.meter, producer, consumer} {
		counts[host] = s.ask(host, agent.New("count"))
	}
	roles := []string{leader, follower, producer, consumer}
	for _, role := range roles {
		threads[role] = readThreads(processes[role])
	}
	time.Sleep(length)
	for _, role := range roles {
		cpu, writes := readThreads(processes[role]).since(threads[role])
		w.CPU[role] = cpu
		w.Counts["frames"] += writes["WriteSocketServ"] / 2 // RocketMQ's master writes a header and a body
	}
	for _, host := range []string{s.meter, producer, consumer} {
		addRates(w.Counts, counts[host], s.ask(host, agent.New("count")))
	}
	if s.meter == product.Operator && (load == cpucost.Low || load == cpucost.High) {
		w.Processes = s.profile()
	}
	s.ask(producer, agent.New("rate", "rate", 0))
	s.drain(w)
	log.Printf("%+v %s: %d/s, compilers %d %%", sh, load, w.Counts["messages"], w.Compiling()/1e4)
	return w
}

// drain lets a consumer that has fallen behind catch up.
func (s *session) drain(w cpucost.Window) {
	for last := int64(-1); w.Read && s.err == nil; time.Sleep(20 * time.Millisecond) {
		delivered := s.ask(consumer, agent.New("count"))["delivered"]
		if delivered == last {
			return
		}
		last = delivered
	}
}

func addRates(rates, before, after map[string]int64) {
	micros := cmp.Or((after["nanos"]-before["nanos"])/1000, 1)
	for name, count := range after {
		if name != "nanos" && count != before[name] {
			rates[name] += (count - before[name]) * 1e6 / micros
		}
	}
}

func (s *session) profile() map[string]map[string]int64 {
	times := map[string]map[string]int64{leader: {}, follower: {}}
	for key, micros := range s.ask(s.meter, agent.New("profile", "millis", s.window.Milliseconds()/3)) {
		role, module, _ := strings.Cut(key, ".")
		times[role][module] = micros
	}
	return map[string]map[string]int64{leader: lump(times[leader]), follower: lump(times[follower])}
}
