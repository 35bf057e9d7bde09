// Package kafka holds mqsim's own model of Kafka's Java client against the real one.
package kafka

import (
	"fmt"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/mqsim/mqsim/examples/samefault"
	"github.com/mqsim/mqsim/mqsimtest"
	"github.com/mqsim/mqsim/serve"
)

// cluster is what both use. The application of the model sends and reads as Steady.java does.
const cluster = `name: same-fault
title: "Kafka's Java client and its model"
duration: 60s
streams: [{name: orders, partitions: 1, messageSize: 256B, producers: [{rate: 20}], consumers: [{auto.offset.reset: earliest}]}]
systems:
  kafka: {version: "4.1", brokers: 3, broker: {broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500}, producer: {%s}}
`

// seen is what a fault cost an application.
type seen struct {
	writes, reads float64        // seconds without them
	errors        map[string]int // messages that the library gave up, by what the application caught
}

func (s seen) gaveUp() (n float64) {
	for _, of := range s.errors {
		n += float64(of)
	}
	return n
}

func predict(t *testing.T, cluster, action string) (out []seen) {
	t.Helper()
	for _, r := range samefault.Predict(t, cluster+fmt.Sprintf("faults: [{name: blow, at: 10s..20s, duration: 60s, action: %s, selector: leader(orders-0)}]\n", action), 10) {
		s := seen{samefault.NoWrites(t, r), samefault.NoReads(t, r), map[string]int{}}
		for _, g := range r.GivenUp {
			exception, _, _ := strings.Cut(g.Status, " ") // what follows is the last error before
			s.errors[exception] += int(g.Count)
		}
		out = append(out, s)
	}
	return out
}

// observe lets the real client go through the fault, and ends so long after it.
func observe(t *testing.T, classes, cluster, action string, settings []string, after time.Duration) seen {
	t.Helper()
	c := mqsimtest.Start(t, serve.Options{File: "same-fault.yaml", Text: cluster, System: "kafka"})
	java := samefault.Start(t, "java", append([]string{"-XX:TieredStopAtLevel=1", "-cp", classes, "Steady", strings.Join(c.Addresses(), ",")}, settings...)...)
	if action == "kill" {
		c.Kill("leader(orders-0)")
	} else {
		c.Pause("leader(orders-0)")
	}
	time.Sleep(after)
	s := seen{errors: map[string]int{}}
	for _, line := range java.End() {
		switch what, value, _ := strings.Cut(line, ": "); what {
		case "given up":
			s.errors[value]++
		case "without writes": // the cluster never hears of messages that expire in the library, so the application says it
			ms, err := strconv.Atoi(value)
			if err != nil {
				t.Fatal(err)
			}
			s.writes = float64(ms) / 1000
		default:
			t.Log(line)
		}
	}
	s.reads = samefault.NoReads(t, c.Report())
	return s
}

// TestModelOfTheClient: the real client stands still for as long as the model says, and gives messages up with the same errors.
func TestModelOfTheClient(t *testing.T) {
	if _, err := exec.LookPath("mvn"); err != nil {
		t.Skip("no Maven")
	}
	classes := samefault.Compile(t, ".")
	for _, c := range []struct {
		name, action string
		settings     []string // of the producer
		after        time.Duration
	}{
		{"the leader is killed", "kill", nil, 10 * time.Second},
		{"the leader is killed, acks=1", "kill", []string{"acks=1"}, 10 * time.Second},
		// A batch expires as a whole, so the number of messages given up jumps at each multiple of delivery.timeout.ms.
		// The outage lasts over 3 s, and at most 5.2 s on a busy machine: between the first jump and the second.
		{"the leader is killed, and messages may wait for 2.7 s", "kill", []string{"request.timeout.ms=1000", "delivery.timeout.ms=2700"}, 10 * time.Second},
		{"the leader is paused", "pause", nil, 38 * time.Second}, // request.timeout.ms is 30 s
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			cluster := fmt.Sprintf(cluster, strings.ReplaceAll(strings.Join(c.settings, ", "), "=", ": "))
			runs, real := predict(t, cluster, c.action), observe(t, classes, cluster, c.action, c.settings, c.after)
			var writes, reads, gaveUp []float64
			for _, r := range runs {
				writes, reads, gaveUp = append(writes, r.writes), append(reads, r.reads), append(gaveUp, r.gaveUp())
			}
			samefault.Compare(t, "seconds without writes", real.writes, writes, 1.5) // of a busy machine
			samefault.Compare(t, "seconds without reads", real.reads, reads, 1.5)
			samefault.Compare(t, "messages given up", real.gaveUp(), gaveUp, 30) // less than one expired batch
			for exception, n := range real.errors {
				if !slices.ContainsFunc(runs, func(r seen) bool { return r.errors[exception] > 0 }) {
					t.Errorf("the real client gave %d messages up with %s; the model does not", n, exception)
				}
			}
		})
	}
}
