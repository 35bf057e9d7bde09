//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/cmd/dev/accuracy/cpucost"
	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/scenarios"
)

// This file measures the CPU time of each thread under the loads of a rig.

const (
	// maxBytes keeps the disk from becoming the limit, in bytes per second.
	maxBytes = 100e6
	// The two loads of a shape, in percent of the highest rate that the machine reaches.
	lowPercent, highPercent = 30, 70
)

// session measures one rig.
type session struct {
	*cluster
	rig
	window time.Duration
	out    *json.Encoder
}

func measureCosts(ctx context.Context, r rig, out *json.Encoder) error {
	sc, problems := scenarios.Load("rig", fmt.Appendf(nil, "{name: cost, duration: 10s, systems: {%s}, streams: [{name: t, producers: [{rate: 1}]}]}", r.system))
	if len(problems) > 0 {
		return problems
	}

	return withCluster(ctx, sc, addMeters, func(c *cluster) {
		s := session{cluster: c, rig: r, window: *window, out: out}
		s.run(scaleWarmUp(r.warm))
	})
}

// addMeters runs each Java broker within a class that counts its requests or times its lock. RocketMQ then also accepts TLS, with a
// certificate that it makes itself.
func addMeters(c *cluster) error {
	class, isJava := map[string]string{"kafka": "KafkaMeter", "rocketmq": "RocketMeter"}[c.System.Model]
	if !isJava {
		return nil
	}

	c.Compile, c.meter = append(c.Compile, c.copy(class+".java")), c.Brokers[0]
	for _, host := range c.Brokers {
		s := c.Servers[host]
		s.Program = production(s.Program, brokerClasses[c.System.Model], class)
	}
	for _, s := range c.Servers {
		s.Args = slices.DeleteFunc(s.Args, func(arg string) bool { return strings.HasPrefix(arg, "-Dtls.server.mode") })
	}
	return nil
}

// run warms the cluster up and writes its windows, in an order that is unrelated to their shapes.
func (s *session) run(warm time.Duration) {
	var shapes []shape
	for i := 0; i < len(s.shapes); i += *every {
		shapes = append(shapes, s.shapes[i])
	}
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
			median := s.ask(producer, agent.New("ping", "count", s.window.Milliseconds()/8))["p50"]
			s.write(cpucost.Window{Shape: sh, Load: cpucost.Ping, Latency: median / 1000})
		})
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

// with calls f while one producer, and a consumer if the shape has one, use a new topic that the first broker leads.
func (s *session) with(sh shape, f func()) {
	replicas, contact, burst, consumers := s.Brokers[0], s.Brokers[0], sh.Batch, 0
	if sh.Replicated {
		replicas += " " + s.Brokers[1]
	}
	if sh.Remote {
		contact = s.Brokers[1]
	}
	if sh.Read {
		consumers = 1
	}

	command := agent.New("", "size", sh.Size, "producers", 1, "consumers", consumers, "tls", sh.TLS, "wait", sh.Wait,
		"replicas", strings.Join(slices.Repeat([]string{replicas}, sh.Partitions+sh.Unused), ","),
		"masters", 1, "threads", 20, "queue", sh.Queue, "contacts", contact, "prefetch", 1000, "turns", sh.Partitions)
	if s.System.Model == "kafka" {
		burst *= sh.Partitions // a request carries a batch for each partition
		command.With("set.", configureBatches(sh))
	}

	command.Set("burst", fmt.Sprint(burst))
	command.Set("window", fmt.Sprint(max(10*burst, 200)))
	s.withLoad(command, f)
}

// configureBatches returns the settings with which Kafka's producer sends the batches of a shape.
func configureBatches(sh shape) map[string]string {
	const batchHeader, recordHeader, sizeEstimate = 61, 12, 64

	set := map[string]string{"acks": "1", "linger.ms": "0", "batch.size": "0"}
	if sh.Wait {
		set["acks"] = "all"
	}
	if sh.Batch > 1 {
		set["linger.ms"], set["batch.size"] = "20", fmt.Sprint(batchHeader+sizeEstimate+sh.Batch*(sh.Size+recordHeader))
	}
	return set
}

// measure offers a rate, and watches the cluster for some time.
func (s *session) measure(sh shape, load string, rate int, length time.Duration) cpucost.Window {
	w := cpucost.Window{Shape: sh, Load: load, Offered: rate}
	if s.err != nil {
		return w
	}

	s.ask(producer, agent.New("rate", "rate", rate))
	time.Sleep(s.window / 5)
	seen := s.watch([]string{s.Brokers[0], s.Brokers[1], producer, consumer}, length)
	w.Counts = seen.counts
	w.CPU = map[string]map[string]int64{
		leader: seen.cpu[s.Brokers[0]], follower: seen.cpu[s.Brokers[1]], producer: seen.cpu[producer], consumer: seen.cpu[consumer],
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

func (s *session) profile() map[string]map[string]int64 {
	times := map[string]map[string]int64{leader: {}, follower: {}}
	for key, micros := range s.ask(s.meter, agent.New("profile", "millis", s.window.Milliseconds()/3)) {
		role, module, _ := strings.Cut(key, ".")
		times[role][module] = micros
	}
	return map[string]map[string]int64{leader: lump(times[leader]), follower: lump(times[follower])}
}
