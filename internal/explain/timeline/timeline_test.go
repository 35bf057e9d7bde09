package timeline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/internal/testutil/chinese"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

const s = sim.Second

// view is a run of a minute on three brokers, of which the first leads t0-0. Nothing has happened in it.
func view(t *testing.T, system string) *runview.Run {
	t.Helper()
	sc, problems := scenarios.Load("t.yaml", []byte("name: t\nduration: 60s\nworkload: {producerRate: 50}\nsystems:\n  "+system))
	require.Empty(t, problems)
	sys := sc.Systems[0]
	run := &runview.Run{Model: sys.Model, Settings: sys.Set, Streams: sys.Streams, Duration: 60 * s, Ended: 70 * s, Assigned: len(sys.Assignment) > 0}
	hosts := map[string][]string{
		"kafka": {"broker-1", "broker-2", "broker-3"}, "rabbitmq": {"n1", "n2", "n3"}, "rocketmq": {"broker-a-0", "broker-a-1"},
	}[sys.Model]
	roles := map[string][2]string{"kafka": {"leader", "follower"}, "rabbitmq": {"master", "mirror"}, "rocketmq": {"master", "slave"}}[sys.Model]
	for i, h := range hosts {
		run.Hosts = append(run.Hosts, runview.Host{Name: h})
		run.Roles = append(run.Roles, runview.RoleChange{At: -s, Host: h, Role: roles[min(i, 1)]})
	}
	run.Hosts = append(run.Hosts, runview.Host{Name: "zk-1", Kind: runview.Coordinator}, runview.Host{Name: "consumer-0", Kind: runview.Client})
	run.Start.Leaders = []runview.Leader{{Partition: "t0-0", Host: hosts[0], Replicas: len(hosts)}}
	if sys.Model == "rocketmq" {
		run.Start.Leaders[0].Partition = "a"
	}
	return run
}

const kafka = `kafka: {version: "4.2"}`

func fault(action, host string, from, to sim.Time, spec faults.Spec) faults.Window {
	spec.Disk = -1
	return faults.Window{Name: fmt.Sprint(action, from), Action: action, Hosts: []string{host}, From: from, To: to, TookHold: true, Spec: &spec}
}

func event(at sim.Time, host, kind, partition, text string, about ...string) runview.Event {
	return runview.Event{At: at, Host: host, Kind: kind, Partition: partition, Text: text, Message: i18n.Raw(text), About: about}
}

// firstScreen returns the entries that are not minor, and checks that each has its Chinese.
func firstScreen(t *testing.T, run *runview.Run, r *result.Result) (lines []string) {
	finished := *run // it gets the index, so the test may still change run
	t.Helper()
	for _, m := range Build(&finished, r)[1:] {
		text := m.Sentence()
		chinese.Require(t, text)
		require.NotContains(t, text.En+text.Zh, "%!")
		if !m.Minor {
			lines = append(lines, m.T.Fixed(1)+" "+text.En)
		}
	}
	return lines
}

func TestSystemNamesVersionModeAndDecidingSettings(t *testing.T) {
	const assumed = ", confirms and persistent messages (mqsim's default)"
	for system, want := range map[string]string{
		`kafka: {version: "3.9.1", coordination: zookeeper, producer: {acks: 1}, broker: {zookeeper.session.timeout.ms: 6000}}`: "Kafka 3.9.1 " +
			"with ZooKeeper, 3 brokers, replication factor 3 (mqsim's default; Kafka's is 1), acks=1, min.insync.replicas=1, zookeeper.session.timeout.ms=6000",
		`rocketmq: {version: "4.9.8", broker: {flushDiskType: SYNC_FLUSH}}`: "RocketMQ 4.9.8, 1 master + 1 slave, ASYNC_MASTER, SYNC_FLUSH",
		`rocketmq: {version: "5.3.3", mode: dledger, brokerGroups: 2}`:      "RocketMQ 5.3.3 with DLedger, 2 broker groups of 1 master + 2 slaves, ASYNC_FLUSH",
		`rabbitmq: {version: "3.10.25", policy: {ha-mode: all}}`:            "RabbitMQ 3.10.25, 3 nodes, classic queue mirrored on 3 nodes" + assumed,
		`rabbitmq: {version: "3.7.28", policy: {ha-mode: all}}`:             "RabbitMQ 3.7.28, 3 nodes, classic queue mirrored on 3 nodes" + assumed,
		`rabbitmq: {version: "4.2.9", queue: {x-queue-type: quorum}}`:       "RabbitMQ 4.2.9, 3 nodes, quorum queue with 3 replicas" + assumed,
	} {
		setup, _ := describeSystem(view(t, system))
		require.Equal(t, want, setup.En)
	}
}

func TestSetupMarksWhatItsSettingsDoNotSay(t *testing.T) {
	for system, want := range map[string]string{
		`kafka: {version: "4.1", topic: {replication.factor: 3}}`:                       "replication factor 3, acks",
		`kafka: {version: "4.1", broker: {default.replication.factor: 3}}`:              "replication factor 3, acks",
		`kafka: {version: "4.1", assignment: [[1, 2, 3]]}`:                              "replication factor 3, acks",
		`kafka: {version: "4.1", topic: {min.insync.replicas: 2}, producer: {acks: 1}}`: "min.insync.replicas=2 (writes wait for them only with acks=all)",

		`kafka: {version: "3.9", coordination: kraft, broker: {zookeeper.session.timeout.ms: 6000}}`: "6000 (no effect in this mode)",

		`rocketmq: {version: "5.3", broker: {brokerRole: SYNC_MASTER}}`:                "SYNC_MASTER that waits for no slave",
		`rocketmq: {version: "5.3", mode: dledger, broker: {brokerRole: SYNC_MASTER}}`: "SYNC_MASTER (no effect in this mode)",
		`rocketmq: {version: "5.3", broker: {inSyncReplicas: 2}}`:                      "inSyncReplicas=2 (no effect with ASYNC_MASTER)",
		`rocketmq: {version: "4.9", slaves: 0, broker: {brokerRole: SYNC_MASTER}}`:     "SYNC_MASTER (there is no slave)",

		`rocketmq: {version: "5.3", consumer: {process: 5ms}}`:   "consumeThreadMin=1 (mqsim's default; RocketMQ's is 20)",
		`rabbitmq: {version: "4.2", producer: {confirms: true}}`: "nodes, persistent messages (mqsim's default)",
	} {
		setup, _ := describeSystem(view(t, system))
		require.Contains(t, setup.En, want)
	}
}

func TestSetupLeavesFurtherSettingsToItsDetails(t *testing.T) {
	setup, details := describeSystem(view(t, `kafka: {version: "4.1", producer: {linger.ms: 7, batch.size: 700, request.timeout.ms: 7000}}`))
	require.Contains(t, setup.En, ", 2 more settings")
	require.Equal(t, 2, strings.Count(details.En, "=7"), details.En)
}

func TestSystemHasTheSettingsOfItsStreams(t *testing.T) {
	run := view(t, kafka)
	second := run.Streams[0].Producers[0]
	second.Settings = models.Settings{{Name: "acks", Value: "1"}}
	run.Streams[0].Producers = append(run.Streams[0].Producers, second)
	setup, _ := describeSystem(run)
	require.Contains(t, setup.En, "acks=all/1")
}

func TestFaultsHaveTheirMeasureAndDirection(t *testing.T) {
	servers := []string{"broker-2", "broker-3", "zk-1"}
	for _, c := range []struct {
		action string
		spec   faults.Spec
		others []string
		want   string
	}{
		{"partition", faults.Spec{}, servers, "network partition: broker-1 is cut off from all other servers"},
		{"partition", faults.Spec{Direction: "from"}, servers, "one-way network partition: packets from broker-1 to all other servers are dropped"},
		{"partition", faults.Spec{Direction: "to", Port: "replication"}, servers[:1], "one-way network partition: packets from broker-2 to broker-1 are dropped (replication traffic only)"},
		{"loss", faults.Spec{PPM: 30_000}, append(servers, "consumer-0"), "3% of the packets between broker-1 and all other servers and clients are dropped"},
		{"delay", faults.Spec{Latency: 200 * sim.Millisecond}, servers[:1], "packets between broker-1 and broker-2 are delayed by 200 ms"},
		{"bandwidth", faults.Spec{Rate: 2_000_000}, servers[:1], "bandwidth between broker-1 and broker-2 is limited to 2 MB/s"},
		{"disk-slow", faults.Spec{Factor: 2500, Ops: []string{"sync"}}, nil, "disk I/O on broker-1 takes 2.5 times as long (sync calls only)"},
		{"disk-full", faults.Spec{Fill: 950_000}, nil, "the disk of broker-1 fills to 95%"},
		{"cpu", faults.Spec{Factor: 10_000}, nil, "CPU work on broker-1 takes 10 times as long"},
		{"clock-jump", faults.Spec{By: -5 * s}, nil, "the clock of broker-1 jumps back by 5 s"},
	} {
		f := fault(c.action, "broker-1", s, 2*s, c.spec)
		if c.others != nil {
			f.Sides = [][2][]string{{f.Hosts, c.others}}
		}
		require.Equal(t, c.want, FaultStart(view(t, kafka), &f).En)
	}
}

func TestRecoveryIsToldOnlyWhenItIsTrue(t *testing.T) {
	run := view(t, kafka)
	slow := faults.Spec{Factor: 5000}
	run.Faults = []faults.Window{fault("disk-slow", "broker-2", 5*s, 25*s, slow), fault("disk-slow", "broker-2", 10*s, 12*s, slow)}
	require.Equal(t, []string{
		"5.0 disk I/O on broker-2 (follower) takes 5 times as long",
		"10.0 disk I/O on broker-2 (follower) takes 5 times as long",
		"12.0 the fault that began at 10.0 s ends, but another one still affects broker-2",
		"25.0 disk I/O on broker-2 returns to normal speed",
	}, firstScreen(t, run, &result.Result{}))

	run.Faults = []faults.Window{fault("partition", "broker-2", 5*s, 25*s, faults.Spec{}), fault("partition", "broker-3", 10*s, 12*s, faults.Spec{})}
	for i := range run.Faults {
		run.Faults[i].Sides = [][2][]string{{run.Faults[i].Hosts, {"broker-1"}}}
	}
	require.Equal(t, []string{
		"12.0 the network fault that began at 10.0 s ends, but another one still affects broker-2",
		"25.0 the network partition heals",
	}, firstScreen(t, run, &result.Result{})[2:])
}

func TestBootTimeAndElectionOfADeadBroker(t *testing.T) {
	run := view(t, kafka)
	run.Faults = []faults.Window{fault("power-loss", "broker-2", 10*s, 15*s, faults.Spec{})}
	run.Events = []runview.Event{
		event(10*s, "broker-2", "host-down", "", ""), event(19*s, "broker-2", "leader-elected", "t0-0", ""),
		event(45*s, "broker-2", "host-up", "", ""), event(50*s, "broker-2", "process-ready", "", "server"),
	}
	require.Equal(t, []string{
		"10.0 broker-2 (follower) loses power",
		"15.0 power returns to broker-2",
		"19.0 the controller, unaware that broker-2 is down, elects it leader of t0-0",
		"50.0 broker-2 is up again; booting the OS took 30.0 s and starting the process 5.0 s",
	}, firstScreen(t, run, &result.Result{}))
}

func TestAServerThatNeverStoppedIsNotUpAgain(t *testing.T) {
	run := view(t, kafka)
	run.Events = []runview.Event{event(50*s, "zk-3", "process-ready", "", "zookeeper")}
	require.NotContains(t, strings.Join(firstScreen(t, run, &result.Result{}), "\n"), "up again")
}

func TestFailuresOfTheRunItself(t *testing.T) {
	for want, events := range map[string][]runview.Event{
		"broker-2 exits on its own (log directory failed)": {
			event(s, "broker-2", "process-died", "", "server: log directory failed")},
		"the session of consumer-0 expires, and it is evicted from group g": {
			event(s, "broker-1", "group-member-expired", "g", "consumer-0")},
		"consumer-0 does not call poll() within max.poll.interval.ms=300 and is evicted from group g": {
			event(s, "consumer-0", "poll-timeout", "g", "300")},
		"n1 closes the connection of consumer-0 after missed heartbeats": {
			event(s, "n1", "heartbeat-timeout", "", "", "consumer-0")},
		"the committed offsets of group g for t0-0 and t0-1 expire (offsets.retention.minutes)": {
			event(s, "", "offsets-expired", "t0-0", "g"), event(s, "", "offsets-expired", "t0-1", "g")},
		"n2 cannot finish booting: it is waiting for the schema tables of its peers": {
			event(s, "n2", "tables-awaited", "", ""), event(s, "n3", "tables-awaited", "", ""), event(s+1, "n3", "tables-loaded", "", "")},
	} {
		run := view(t, kafka)
		run.Events = events
		require.Equal(t, []string{"1.0 " + want}, firstScreen(t, run, &result.Result{}))
	}
}

func TestRebalancesAreTold(t *testing.T) {
	run := view(t, `rocketmq: {version: "4.9"}`)
	run.Hosts, run.Streams[0].Partitions = append(run.Hosts, runview.Host{Name: "consumer-1", Kind: runview.Client}), 2
	run.Events = []runview.Event{
		event(-s, "consumer-0", "queues-assigned", "", "g", "a/t0-0"), event(-s, "consumer-1", "queues-assigned", "", "g", "a/t0-1"),
		event(10*s, "broker-a-0", "member-silent", "g", "120", "consumer-1"),
		event(10*s, "consumer-0", "queues-assigned", "", "g", "a/t0-0", "a/t0-1"),
		event(20*s, "consumer-1", "queues-assigned", "", "g"),
	}
	require.Equal(t, []string{
		"10.0 broker-a-0 removes consumer-1 from group g after 120 s of silence",
		"10.0 rebalance: consumer-0 is assigned t0-0 and t0-1 on broker-a",
		"20.0 rebalance: consumer-1 is assigned nothing",
	}, firstScreen(t, run, &result.Result{}))
}

func TestRetentionIsToldIfItCostsMessages(t *testing.T) {
	run := view(t, kafka)
	run.Events = []runview.Event{event(s, "broker-1", "segments-deleted", "t0-0", ""), event(3*s, "broker-2", "segments-deleted", "t0-0", "")}
	require.Empty(t, firstScreen(t, run, &result.Result{}))
	run.Events = append(run.Events, event(5*s, "consumer-0", "offset-reset", "t0-0", "latest", "g", "9", "0"))
	require.Equal(t, []string{
		"1.0 retention deletes the oldest segments of t0-0 on broker-1",
		"5.0 consumer-0 finds that its next records in t0-0 have been deleted (OFFSET_OUT_OF_RANGE), and applies auto.offset.reset=latest",
	}, firstScreen(t, run, &result.Result{}))
}

func TestAPreferredElectionIsNamed(t *testing.T) {
	run := view(t, kafka)
	run.Events = []runview.Event{
		event(s, "broker-2", "leader-elected", "t0-0", "broker-2 after broker-1, epoch 1, ISR [2,3]"),
		event(30*s, "broker-1", "leader-elected", "t0-0", "broker-1 after broker-2, epoch 2, ISR [2,3,1]"),
	}
	require.Equal(t, []string{
		"1.0 broker-2 is elected leader of t0-0", "30.0 broker-1 takes the leadership of t0-0 back (preferred leader election)",
	}, firstScreen(t, run, &result.Result{}))
}

func TestRateNamesItsChanges(t *testing.T) {
	run := view(t, kafka)
	check := func(want string, varying bool) {
		text, varies := Rate(run)
		require.Equal(t, want, text.En)
		require.Equal(t, varying, varies)
	}
	check("50 messages/s", false)
	run.Streams[0].Producers[0].Rate = append(run.Streams[0].Producers[0].Rate, models.RateStep{From: 15 * s}, models.RateStep{From: 60 * s, Max: true})
	check("initially 50 messages/s, none from 15 s", true)
	run.Faults = []faults.Window{{Action: "set-rate", Operation: true}}
	check("initially 50 messages/s", true)
}

func TestWhatRepeatsIsToldOnce(t *testing.T) {
	run := view(t, kafka)
	for at := 5 * s; at < 60*s; at += 5 * s {
		run.Events = append(run.Events, event(at, "n1", "heartbeat-timeout", "", "", "consumer-0"))
	}
	require.Equal(t, []string{"5.0 n1 closes the connection of consumer-0 after missed heartbeats (the first of 11 times; the last is at 55.0 s)"},
		firstScreen(t, run, &result.Result{}))
}

func TestSplitBrain(t *testing.T) {
	run := view(t, `rabbitmq: {version: "3.10", policy: {ha-mode: all}}`)
	run.Events = []runview.Event{event(9*s, "n2", "promoted", "t0-0", "n2"), event(9*s, "n2", "leader-elected", "t0-0", "n2")}
	promotion := "9.0 the mirror on n2 is promoted to master of t0-0"
	require.Equal(t, []string{promotion + ", while n1 still acts as master (split brain)"}, firstScreen(t, run, &result.Result{}))
	run.Roles = append(run.Roles, runview.RoleChange{At: 8 * s, Host: "n1", Role: "down"})
	require.Equal(t, []string{promotion}, firstScreen(t, run, &result.Result{}))
}

func reason(from, to int64, text, setting, value string) result.Reason {
	return result.Reason{From: result.Int(from), To: result.Int(to), Text: i18n.Raw(text), Setting: setting, Value: value}
}

func TestIncidents(t *testing.T) {
	base := result.Incident{Side: result.WriteSide, Kind: result.Down, From: result.Int(10), To: result.Int(30), Partitions: []string{"t0-1"}, PartitionsOf: 1}
	for want, edit := range map[string]func(*result.Incident){
		"30.0 writes resume after 20.0 s of downtime. Cause: no leader (18.0 s, session.timeout.ms=18000); " +
			"further waits, which -v lists, take the other 2.0 s": func(in *result.Incident) {
			in.Reasons = []result.Reason{reason(10, 28, "no leader", "broker.session.timeout.ms", "18000"), reason(28, 30, "backoff", "", "")}
		},
		"30.0 writes resume after 20.0 s of downtime. Cause: no power (5.0 s); then booting (15.0 s)": func(in *result.Incident) {
			in.Reasons = []result.Reason{reason(10, 15, "no power", "", ""), reason(15, 30, "booting", "", "")}
		},
		"30.0 writes resume after 20.0 s of downtime. Cause: for t0-0: no leader. For t0-1: a dead follower": func(in *result.Incident) {
			in.ByPartition = []result.PartitionReasons{
				{Partitions: []string{"t0-0"}, Reasons: []result.Reason{reason(10, 30, "no leader", "", "")}},
				{Partitions: []string{"t0-1"}, Reasons: []result.Reason{reason(10, 30, "a dead follower", "", "")}},
			}
		},
		"30.0 writes resume after up to 20.0 s of downtime (a part of this traffic had resumed at 22.0 s)": func(in *result.Incident) {
			in.Uneven, in.FirstResumed = true, result.Int(22)
		},
		"10.0 reads lag for 20.0 s: 9 messages wait up to 4.0 s. Cause: a slow link; also, a slow disk": func(in *result.Incident) {
			in.Side, in.Kind, in.Messages, in.LongestWait = result.ReadSide, result.Lagging, 9, result.Int(4)
			in.Reasons = []result.Reason{reason(10, 15, "a slow link", "", ""), reason(15, 22, "a slow disk", "", ""), reason(22, 30, "a slow link", "", "")}
			in.Reasons[1].Blocker = "disk-slow"
		},
		"30.0 writes to t0-1 (1 of 3 partitions) resume after 20.0 s of downtime": func(in *result.Incident) { in.PartitionsOf = 3 },
		"30.0 writes by producer-1 resume after 20.0 s of downtime": func(in *result.Incident) {
			in.Clients, in.ClientsOf = []string{"producer-1"}, 2
		},
		"10.0 writes are down for at least 20.0 s and have not recovered by the end of the last send": func(in *result.Incident) { in.Open = true },
		"10.0 reads lag for 20.0 s: 1,200 messages wait up to 4.0 s": func(in *result.Incident) {
			in.Side, in.Kind, in.Messages, in.LongestWait = result.ReadSide, result.Lagging, 1200, result.Int(4)
		},
	} {
		in := base
		edit(&in)
		require.Equal(t, []string{want}, firstScreen(t, view(t, kafka), &result.Result{Incidents: []result.Incident{in}}))
	}
}

func TestAnEndBelongsToItsOwnReason(t *testing.T) {
	reasons := []result.Reason{reason(10, 27, "no leader", "", ""), reason(27, 35, "a stuck request", "", "")}
	reasons[0].Outlasted, reasons[1].Until = true, i18n.Raw("until the thaw")
	require.Equal(t, "a stuck request; until the thaw", waits(result.Down, reasons).En)
	reasons[0].Outlasted = false
	require.Equal(t, "no leader (17.0 s); then a stuck request; until the thaw (8.0 s)", waits(result.Down, reasons).En)
}

func TestWritesResumeOnlyIfNothingCastsDoubt(t *testing.T) {
	down := func(from, to int64) result.Incident {
		return result.Incident{
			Side: result.WriteSide, Kind: result.Down, From: result.Int(from), To: result.Int(to),
			Partitions: []string{"t0-0"}, Clients: []string{"producer-0"},
		}
	}
	next := func(kind result.HarmKind) []result.Harm {
		return []result.Harm{{Kind: kind, Count: 9, First: result.Int(30), Last: result.Int(40)}}
	}
	first := func(harms []result.Harm, incidents ...result.Incident) string {
		return firstScreen(t, view(t, kafka), &result.Result{Incidents: incidents, Harms: harms})[0]
	}
	require.Equal(t, "30.0 writes resume after 20.0 s of downtime", first(next(result.HarmDuplicate), down(10, 30), down(35, 45)))
	require.Equal(t, "10.0 writes are down for 20.0 s", first(nil, down(10, 30), down(30, 45)))
	require.Equal(t, "10.0 writes are down for 20.0 s", first(next(result.HarmLost), down(10, 30)))
	require.Equal(t, "10.0 writes are down for 20.0 s", first(next(result.HarmWeak), down(10, 30)))
}

func TestAHarmlessDiskStallIsAnAssumption(t *testing.T) {
	run := view(t, `rocketmq: {version: "5.3"}`)
	run.Faults = []faults.Window{fault("disk-stall", "broker-a-0", 10*s, 50*s, faults.Spec{})}
	require.Equal(t, []string{
		"10.0 disk I/O on broker-a-0 (master of broker-a) stalls",
		"10.0 mqsim assumes that the page cache absorbs the writes (ASYNC_FLUSH); a real broker may block and reject sends as busy",
		"50.0 the disk stall on broker-a-0 ends",
	}, firstScreen(t, run, &result.Result{}))
}

func TestHarmsHaveTheirPeriodAndCause(t *testing.T) {
	noMaster := []result.Reason{reason(0, 0, "no master", "", "")}
	harms := []result.Harm{
		{Kind: result.HarmLost, Count: 18744, First: result.Int(12), Last: result.Int(49), Reasons: []result.Reason{reason(0, 0, "dropped", "", "")}},
		{Kind: result.HarmFailed, Count: 900, First: result.Int(20), Last: result.Int(30), Status: "NO_ROUTE", Reasons: noMaster},
		{Kind: result.HarmFailed, Count: 100, First: result.Int(10), Last: result.Int(20), Status: result.Unsent, Reasons: noMaster},
	}
	require.Equal(t, []string{
		"20.0 100 messages that are due from 10.0 s to 20.0 s are never sent. Cause: no master",
		"30.0 900 sends fail from 20.0 s to 30.0 s (NO_ROUTE). Cause: no master",
		"49.0 18,744 messages, acknowledged from 12.0 s to 49.0 s, are lost. Cause: dropped",
	}, firstScreen(t, view(t, kafka), &result.Result{Harms: harms}))
}

// However many events a run has, the first screen stays short and keeps the incident and the election that ended it.
func TestLongTimelineKeepsWhatMatters(t *testing.T) {
	run := view(t, kafka)
	for i := range 40 {
		run.Events = append(run.Events, event(sim.Time(i)*s, fmt.Sprint("c", i), "controller-elected", "", ""))
	}
	run.Events = append(run.Events, event(55*s, "broker-2", "leader-elected", "t0-0", ""))
	lines := firstScreen(t, run, &result.Result{Incidents: []result.Incident{{Side: result.WriteSide, Kind: result.Down, From: result.Int(50), To: result.Int(56)}}})
	require.Len(t, lines, maxNotable+1)
	require.True(t, slices.Contains(lines, "55.0 broker-2 is elected leader of t0-0"), lines)
	require.True(t, strings.HasPrefix(lines[maxNotable], "56.0 writes resume"), lines)
}

func TestChineseSpacing(t *testing.T) {
	require.Equal(t, "n1（master）断电，30 秒重启，n2 的速率", i18n.Typeset(i18n.Text{Zh: "n1（master） 断电，30 秒 重启，n2的速率"}).Zh)
}
