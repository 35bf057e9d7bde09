// Package rocketmq holds mqsim's own model of RocketMQ's Java client against the real one.
package rocketmq

import (
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mqsim/mqsim/examples/samefault"
	"github.com/mqsim/mqsim/mqsimtest"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

// cluster is what both use. The application of the model sends and reads as Steady.java does.
const cluster = `name: same-fault
title: "RocketMQ's Java client and its model"
duration: 80s
boot: {rocketmq: 2s}
hardware: cloud-ssd
streams: [{name: orders, partitions: 4, messageSize: 256B, producers: [{rate: 20, send: sync}], consumers: [{}]}]
systems:
  rocketmq: {version: "4.9", brokerGroups: %d, slaves: 1}
`

const holds = 6 * time.Second

// observe lets the real client go through the fault, and returns the report and the exceptions that the client has counted.
func observe(t *testing.T, groups int, action string, after time.Duration) (r *result.Result, exceptions string) {
	t.Helper()
	c := mqsimtest.Start(t, serve.Options{File: "same-fault.yaml", Text: fmt.Sprintf(cluster, groups), System: "rocketmq"})
	java := samefault.Start(t, "mvn", "-q", "-B", "compile", "exec:java", "-Dexec.mainClass=Steady", "-Dexec.args="+strings.Join(c.Addresses(), ";"))
	if action == "kill" {
		c.Kill("master(a)")
	} else {
		c.Pause("master(a)")
	}
	time.Sleep(holds)
	c.Heal()
	c.WaitHealthy(time.Minute)
	time.Sleep(after) // reads go on later than writes
	output := strings.Join(java.End(), "\n")
	t.Log(output)
	found := regexp.MustCompile(`given up: \{(.*)\}`).FindStringSubmatch(output)
	if found == nil {
		t.Fatal("the client did not print its exceptions")
	}
	return c.Report(), found[1]
}

// TestModelOfTheClient: the real client stands still for as long as the model says, and gives up for the same reasons.
func TestModelOfTheClient(t *testing.T) {
	if _, err := exec.LookPath("mvn"); err != nil {
		t.Skip("no Maven")
	}
	for _, c := range []struct {
		groups int
		action string
		after  time.Duration
		reads  func(*testing.T, *result.Result) float64
	}{
		{1, "kill", 30 * time.Second, samefault.ReadsResume},
		{2, "pause", 3 * time.Second, samefault.NoReads}, // the producer is blocked, so no message need wait for a reader
	} {
		t.Run(fmt.Sprintf("%s a master of %d", c.action, c.groups), func(t *testing.T) {
			fault := fmt.Sprintf("faults: [{name: blow, at: 10s..40s, duration: %s, action: %s, selector: master(a)}]\n", holds, c.action)
			runs := samefault.Predict(t, fmt.Sprintf(cluster, c.groups)+fault, 20)
			real, exceptions := observe(t, c.groups, c.action, c.after)
			compare := func(what string, of func(r *result.Result) float64, slack float64) {
				var model []float64
				for _, r := range runs {
					model = append(model, of(r))
				}
				samefault.Compare(t, what, of(real), model, slack)
			}
			compare("seconds without writes", func(r *result.Result) float64 { return samefault.NoWrites(t, r) }, 1.5) // of a busy machine
			compare("seconds without reads", func(r *result.Result) float64 { return c.reads(t, r) }, 1.5)
			compare("messages of unknown fate", func(r *result.Result) float64 { return samefault.Metric(t, r, "unknown") }, 2)
			// No broker sees a send for which the client gets no connection, so only the client can tell of it.
			const refused = "RemotingConnectException"
			if !slices.ContainsFunc(runs, func(r *result.Result) bool {
				return slices.ContainsFunc(r.GivenUp, func(m result.GivenUp) bool { return m.Status == refused }) == strings.Contains(exceptions, refused)
			}) {
				t.Errorf("the model and the real client disagree on %s; the client had {%s}", refused, exceptions)
			}
			for _, g := range real.GivenUp {
				// A served cluster cannot see which exception ends a send that was in flight at the fault, and always names this
				// one. Such sends are those of unknown fate, which are compared above.
				if g.Status == "RemotingSendRequestException" && float64(g.Count) <= samefault.Metric(t, real, "unknown") {
					continue
				}
				if !slices.ContainsFunc(runs, func(r *result.Result) bool {
					return slices.ContainsFunc(r.GivenUp, func(m result.GivenUp) bool { return m.Status == g.Status })
				}) {
					t.Errorf("the real client gave messages up: %s; the model does not", g.Status)
				}
			}
		})
	}
}
