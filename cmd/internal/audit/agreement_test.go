package audit

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file compares the audit with ordinary scenarios, which share neither their load nor their faults with it.

var (
	draws     = flag.Int("draws", 0, "clusters of each broker that TestAuditReportsEveryLossOfRun draws")
	firstDraw = flag.Int("first-draw", 0, "the seed of the first of them")
)

// mishap is a failure as a user writes it, with the ID of the same failure in an audit. A restart has no fault.
type mishap struct{ id, fault string }

// mishapsOf returns the failures that every broker can have.
func mishapsOf(fullDisk string) []mishap {
	const on = ", selector: primary"
	return []mishap{
		{"dies", "action: kill" + on}, {"freezes", "action: pause" + on}, {"cut-off", "action: partition, clients: majority" + on},
		{"loses-power", "action: power-loss" + on}, {"disk-lost", "action: wipe" + on}, {"disk-full", "action: disk-full, " + fullDisk + on},
		{rollingID, ""},
	}
}

// drawers draw the entry of a cluster in a scenario, and return it with the failures that it can have.
var drawers = map[string]func(*rand.Rand) (string, []mishap){kafka: drawKafka, rocketmq: drawRocketMQ, rabbitmq: drawRabbitMQ}

func drawKafka(r *rand.Rand) (string, []mishap) {
	brokers := oneOf(r, 1, 2, 3, 3, 3, 4)
	replicas := min(brokers, oneOf(r, 1, 2, 3, 3, 3))
	offsets := min(brokers, oneOf(r, 1, 3, 3))
	entry := fmt.Sprintf("%s, brokers: %d, broker: {offsets.topic.replication.factor: %d, offsets.topic.num.partitions: 4}, "+
		"topic: {replication.factor: %d, min.insync.replicas: %d, unclean.leader.election.enable: %t%s}, "+
		"producer: {acks: %s}, consumer: {auto.offset.reset: %s}",
		oneOf(r, `version: "2.8", coordination: zookeeper`, `version: "3.6", coordination: zookeeper`, `version: "3.9", coordination: kraft`, `version: "4.1"`),
		brokers, offsets, replicas, min(replicas, oneOf(r, 1, 2)), r.IntN(3) == 0, oneOf(r, "", "", ", flush.messages: 1"),
		oneOf(r, "1", "all", "all", "all"), oneOf(r, "earliest", "latest"))
	return entry, append(mishapsOf("free: 0B"), mishap{"controller-dies", "action: kill, selector: controller"})
}

func drawRocketMQ(r *rand.Rand) (string, []mishap) {
	version, mode, slaves := oneOf(r, "4.9", "5.3"), oneOf(r, "classic", "classic", "classic", "dledger"), oneOf(r, 0, 1, 1, 1, 2)
	if version == "5.3" {
		mode = oneOf(r, mode, mode, "controller", "acting-master")
	}
	settings := fmt.Sprintf("flushDiskType: %s, slaveReadEnable: %t", oneOf(r, "ASYNC_FLUSH", "SYNC_FLUSH"), r.IntN(2) == 0)
	switch {
	case mode == "dledger":
		slaves = 2
	case mode == "controller":
		slaves, settings = max(slaves, 1), settings+oneOf(r, "", ", allAckInSyncStateSet: true", ", allAckInSyncStateSet: true")
	case slaves == 0:
		mode = "classic"
	case r.IntN(4) > 0:
		settings += ", brokerRole: SYNC_MASTER"
		if version == "5.3" {
			settings += oneOf(r, "", ", inSyncReplicas: 2", ", inSyncReplicas: 2")
		}
	}
	entry := fmt.Sprintf("version: %q, mode: %s, brokerGroups: %d, slaves: %d, nameservers: 2, broker: {%s}", version, mode, oneOf(r, 1, 2), slaves, settings)
	mishaps := mishapsOf("fill: 92%")
	if slaves > 0 && mode != "dledger" && mode != "controller" { // the report states this assumption
		mishaps[slices.IndexFunc(mishaps, func(m mishap) bool { return m.id == "disk-lost" })].fault += ", permanent: true"
	}
	if slaves > 0 {
		mishaps = append(mishaps, mishap{"slave-dies", "action: kill, selector: replica"})
	}
	return entry, append(mishaps, mishap{"namesrv-dies", "action: kill, selector: namesrv-1"})
}

func drawRabbitMQ(r *rand.Rand) (string, []mishap) {
	version, queue := oneOf(r, "3.8", "3.13", "4.1"), "queue: {x-queue-type: classic}"
	switch r.IntN(5) {
	case 0, 1:
		version, queue = oneOf(r, "3.7", "3.8", "3.13"), fmt.Sprintf("policy: {%s, ha-sync-mode: %s, ha-promote-on-failure: %s}",
			oneOf(r, "ha-mode: all", "ha-mode: exactly, ha-params: 2"), oneOf(r, "manual", "automatic"), oneOf(r, "always", "when-synced"))
	case 2:
		queue = "queue: {x-queue-type: quorum}"
	case 3:
		version, queue = oneOf(r, "3.13", "4.1"), "queue: {x-queue-type: stream}, consumer: {prefetch: 100}"
	}
	entry := fmt.Sprintf("version: %q, nodes: %d, broker: {cluster_partition_handling: %s}, %s, producer: {confirms: %t}",
		version, oneOf(r, 1, 2, 3, 3, 3), oneOf(r, "ignore", "pause_minority", "autoheal"), queue, r.IntN(6) > 0)
	return entry, append(mishapsOf("free: 40MB"), mishap{"split", "action: partition, selector: primary"})
}

// ordinaryScenario has a fault during a peak of traffic, and goes on after the recovery. One application reads all the
// time, one starts during the fault, and one starts after the recovery.
func ordinaryScenario(r *rand.Rand, model, entry, fault string) string {
	lasts, boot := oneOf(r, 2, 20, 140), oneOf(r, 3, 30)
	recovered := 10 + lasts + boot + 25
	event := fmt.Sprintf("faults: [{at: 10s, duration: %ds, %s}]", lasts, fault)
	switch {
	case fault == "":
		event = "operations: [{at: 10s, do: restart, selector: primary, wait: in-sync}]"
	case strings.Contains(fault, "permanent"):
		event = fmt.Sprintf("faults: [{at: 10s, %s}]", fault)
	}
	text := fmt.Sprintf("name: ordinary\nseed: %d\nduration: %ds\nboot: {os: %ds}\nsystems: {%s: {%s}}\n%s\nstreams:\n",
		1+r.IntN(1000), recovered+10, boot, model, entry, event)
	for i, start := range []int{0, 10 + lasts/2, recovered} {
		text += fmt.Sprintf("- {name: orders%d, consumers: [{group: app%[1]d, start: %ds}],\n"+
			"   producers: [{count: 2, rate: [{from: 0s, rate: 4}, {from: 9.95s, rate: 2000}, {from: 10.01s, rate: 2}]}]}\n", i, start)
	}
	return text
}

// harmsOfRun returns how a scenario loses or skips acknowledged messages. While a fault is never repaired, what a group
// cannot reach counts as skipped too; an audit reports that as downtime.
func harmsOfRun(t *testing.T, sc *scenarios.Scenario, repaired bool) (harms []string) {
	t.Helper()
	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true, Brief: true})
	require.NoError(t, err)
	for _, h := range file.Summarize().Results[0].Harms {
		if h.Kind == result.HarmLost || (h.Kind == result.HarmSkipped && repaired) {
			harms = append(harms, fmt.Sprintf("%d %s of %s (%s, %s)", h.Count, h.Kind, strings.Join(h.Partitions, " "), h.Cause, h.By))
		}
	}
	return harms
}

// compareWithRun draws a cluster and runs each of its failures. It returns how many of them lose messages.
func compareWithRun(t *testing.T, model string, seed int) (losses int) {
	t.Helper()
	r := rand.New(rand.NewPCG(uint64(seed), 66))
	entry, mishaps := drawers[model](r)
	for _, m := range mishaps {
		text := ordinaryScenario(r, model, entry, m.fault)
		sc, problems := scenarios.Load("ordinary.yaml", []byte(text))
		require.Empty(t, problems, text)
		p, err := newPlan(importer.Of(sc.Systems[0]), Options{})
		require.NoError(t, err)
		failures := p.failures()
		i := slices.IndexFunc(failures, func(f failure) bool { return f.id == m.id })
		if i < 0 { // the cluster has no such server
			continue
		}
		harms := harmsOfRun(t, sc, !strings.Contains(m.fault, "permanent"))
		if len(harms) == 0 {
			continue
		}
		losses++

		// With ZooKeeper the controller is one of the brokers, and the placement decides whether its crash is a leader's too.
		same := []*failure{&failures[i]}
		if m.id == "controller-dies" && p.topology("coordination") == "zookeeper" {
			same = append(same, &failures[slices.IndexFunc(failures, func(f failure) bool { return f.id == "dies" })])
		}
		outcomes, err := newPlayer(Options{}).play(t.Context(), p, same...)
		require.NoError(t, err)
		loses := func(o outcome) bool { return o.worst(lost, skipped, expired) > 0 }
		assert.True(t, slices.ContainsFunc(outcomes, loses), "draw %d, %s: run finds %q in\n%s", seed, m.id, harms, text)
	}
	return losses
}

// For a wider search: go test ./cmd/internal/audit -run EveryLoss -draws 200.
func TestAuditReportsEveryLossOfRun(t *testing.T) {
	testflag.Long(t)
	n := testflag.Size(4, 8)
	if *draws > 0 {
		n = *draws
	}
	for _, model := range []string{kafka, rocketmq, rabbitmq} {
		t.Run(model, func(t *testing.T) {
			losses := 0
			for seed := range n {
				losses += compareWithRun(t, model, *firstDraw+seed)
			}
			t.Logf("%d failures of %d clusters lose messages", losses, n)
			require.Positive(t, losses, "the draws show nothing")
		})
	}
}

// downtimeOfRun returns for how long a failure stops writes or reads at the load that import writes.
func downtimeOfRun(t *testing.T, model, entry, fault string, seconds int) (*scenarios.Scenario, result.Number) {
	t.Helper()
	text := fmt.Sprintf("name: imported\nduration: %ds\nsystems: {%s: {%s}}\nfaults: [{at: 10s, %s}]\n"+
		"streams: [{name: orders, producers: [{rate: %d}], consumers: [{count: 1}]}]", 10+seconds, model, entry, fault, importer.AssumedRate)
	sc, problems := scenarios.Load("imported.yaml", []byte(text))
	require.Empty(t, problems, text)
	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true, Brief: true})
	require.NoError(t, err)
	m := file.Summarize().Results[0].Metrics
	return sc, max(m["write_outage"], m["read_outage"])
}

// If run finds a cluster down for much longer than a gate allows, the gate fails. The margin is for the phase of timers.
func TestAnOutageGateHoldsAgainstRun(t *testing.T) {
	testflag.Long(t)
	gate, outages := &Gate{Outage: result.Int(30)}, 0
	for _, model := range []string{kafka, rocketmq, rabbitmq} {
		t.Run(model, func(t *testing.T) {
			for seed := range cmp.Or(*draws, testflag.Size(2, 8)) {
				entry, mishaps := drawers[model](rand.New(rand.NewPCG(uint64(*firstDraw+seed), 66)))
				for _, m := range mishaps[:4] { // those that every cluster has, and that do not depend on the disk
					sc, down := downtimeOfRun(t, model, entry, m.fault, 70)
					if down <= gate.Outage*3/2 {
						continue
					}
					p, err := newPlan(importer.Of(sc.Systems[0]), Options{Gate: gate})
					require.NoError(t, err)
					failures := p.failures()
					i := slices.IndexFunc(failures, func(f failure) bool { return f.id == m.id })
					if i < 0 || failures[i].inherent { // a single server, whose downtime no gate judges
						continue
					}
					outages++
					outcomes, err := newPlayer(p.opt).play(t.Context(), p, &failures[i])
					require.NoError(t, err)
					assert.True(t, trial{plan: p}.exceedsGate(&outcomes[0]), "draw %d, %s: run is down for %s s with %s", seed, m.id, down, entry)
				}
			}
		})
	}
	require.Positive(t, outages, "the draws show nothing")
}
