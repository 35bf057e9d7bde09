package report

import (
	"fmt"
	"maps"

	"github.com/mqsim/mqsim/result"
)

// The fixtures are written by hand: numbers of the right shape, not the outcome of any run.

// shape is one system of the fixture under a crash of its primary.
type shape struct {
	system, model  string
	from, to       int64 // ms of the outage; equal: none
	how, by        string
	lost           int64
	cause, allowed string
	class          result.Class
	duplicates     int64
	p50, p99       int64 // us
	amplification  int64 // percent
	expect         []result.Expectation
	why            []result.Why
}

func crashShapes() []shape {
	return []shape{
		{system: "kafka", model: "kafka", from: 10_600, to: 24_800, how: "new leader", by: "failover", p50: 1100, p99: 4200, amplification: 203,
			expect: []result.Expectation{{Check: "lost == 0", Pass: true, Actual: "0", Line: 52},
				{Check: "write_outage in 12s..23s", Pass: true, Actual: "14.2 s", Line: 52}}},
		{system: "kafka-acks1", model: "kafka", from: 10_600, to: 24_800, how: "new leader", by: "failover", lost: 3, cause: "unreplicated-tail",
			class: result.Allowed, allowed: "acks=1", p50: 700, p99: 3100, amplification: 203,
			expect: []result.Expectation{{Check: "lost == 0", Pass: false, Actual: "3", Line: 58,
				Because: result.Text{En: "this expectation is here to fail", Zh: "此处故意不成立"}}}},
		{system: "rocketmq", model: "rocketmq", from: 10_600, to: 41_600, how: "same master back", by: "repair", p50: 900, p99: 3000, amplification: 108,
			expect: []result.Expectation{{Check: "lost == 0", Pass: true, Actual: "0", Line: 61}, {Check: "write_outage >= 30s", Pass: true, Actual: "31 s", Line: 61}},
			why: []result.Why{{Text: result.Text{En: "classic RocketMQ promotes no slave: writes wait for the same master",
				Zh: "经典模式的 RocketMQ 不会提升从节点：写入要等原主节点恢复"}, Source: "BrokerController.java, 4.9", Against: "kafka"}}},
		{system: "rocketmq-2-groups", model: "rocketmq", from: 10_600, to: 10_600, p50: 900, p99: 3000, amplification: 108, duplicates: 2,
			expect: []result.Expectation{{Check: "write_outage <= 1s", Pass: true, Actual: "0 s", Line: 62}}},
		{system: "rabbitmq-classic", model: "rabbitmq", from: 10_600, to: 10_600, lost: 12740, cause: "acked-while-home-down",
			class: result.Known, allowed: "drop-and-ack 3.8-3.10", p50: 2300, p99: 9800, amplification: 0},
		{system: "rabbitmq-mirrored", model: "rabbitmq", from: 10_600, to: 11_020, how: "promoted mirror", by: "failover", p50: 2600, p99: 11_000, amplification: 412,
			expect: []result.Expectation{{Check: "write_outage < 2s", Pass: true, Actual: "0 s", Line: 64}}},
	}
}

const (
	millis int64 = 1_000_000
	slo          = 1000 * millis
)

// run makes the result of a shape; stretch (ms) lengthens its outage, as another seed would.
func (s shape) run(seed uint64, stretch int64) *result.Result {
	to := s.to
	if to > s.from {
		to += stretch
	}
	gap := (to - s.from) * millis
	r := &result.Result{
		Scenario: "primary-crash", System: s.system, Model: s.model, Seed: seed, Verdict: result.Pass, Digest: "d1",
		Config: result.Config{Set: map[string]string{"producer.acks": "all", "topic.min.insync.replicas": "2"}},
		Window: [2]result.Number{result.Int(2), result.Int(60)}, Ended: result.Seconds(66_200 * millis), EventsTotal: 1234567,
		Metrics: s.metrics(gap), Phases: result.Phases{"steady": {}, "fault": {}, "recovery": {}},
		Faults: []result.Fault{{Name: "crash", Action: "kill", Hosts: []string{"broker-1"}, From: result.Seconds(s.from * millis),
			To: result.Seconds((s.from + 30_000) * millis), TookHold: true, Healed: true, Touched: 1}},
		Series: s.series(to), Why: s.why, Fidelity: []string{"CPU costs are assumptions"}, TraceHash: "h1",
		Expectations: append([]result.Expectation{{Check: "corrupted == 0", Pass: true, Actual: "0", Line: 50},
			{Check: "violations == 0", Pass: true, Actual: "0"}}, s.expect...),
	}
	r.Config.Instead = map[string]string{"topic.min.insync.replicas": "1"}
	r.Roles, r.Events, r.Flow = s.roles(to), s.events(to), s.flow()
	r.Story, r.Advice, r.GivenUp = s.story(to), s.advice(gap), s.givenUp()
	for _, e := range r.Expectations {
		if !e.Pass {
			r.Verdict = result.Fail
		}
	}
	if gap > slo {
		for _, kind := range []string{"write", "read"} {
			r.Outages = append(r.Outages, result.Outage{Kind: kind, Scope: "full", From: result.Seconds(s.from * millis), To: result.Seconds(to * millis),
				Fault: "crash", Edge: "start", EndedBy: s.by, EndedHow: s.how, Share: result.Int(100), Stopped: result.Extent{Length: result.Seconds(gap)}})
		}
	}
	s.account(r, to)
	if s.lost > 0 {
		r.Losses = []result.Loss{{Cause: s.cause, Class: s.class, By: s.allowed, Count: s.lost, Examples: []string{"p0-20418", "p1-7"}}}
		r.Losses[0].Copies, r.Losses[0].Story = copies(), story()
		r.Promises = []result.Promise{{Cause: s.cause, Class: s.class, By: s.allowed, Why: "the leader answers before a follower fetched"}}
	}
	return r
}

// account adds the ledger, with a write incident for an outage above the SLO.
func (s shape) account(r *result.Result, to int64) {
	r.Load.Rate = result.Text{En: "500 messages/s", Zh: "每秒 500 条消息"}
	r.Ledger = &result.Ledger{SLO: result.Int(1), Writes: result.WriteOutcomes{Due: 30000, InTime: 30000}}
	if to-s.from > 1000 {
		r.Ledger.Writes.InTime, r.Ledger.Writes.Late = 29500, 500
		r.Incidents = []result.Incident{{
			Side: result.WriteSide, Kind: result.Down, From: ms(s.from), To: ms(to), Partitions: []string{"t0-0"}, PartitionsOf: 1,
			Share: result.Int(100), Messages: 500, LongestWait: ms(to - s.from),
			Reasons: []result.Reason{{Blocker: "leader-down", From: ms(s.from), To: ms(to), Text: leaderDown, Setting: "broker.session.timeout.ms", Value: "18000"}},
		}}
	}
	for _, h := range []result.Harm{
		{Kind: result.HarmLost, Count: s.lost}, {Kind: result.HarmDuplicate, Count: s.duplicates},
		{Kind: result.HarmFailed, Count: r.Metrics["given_up"].Whole()},
	} {
		if h.Count > 0 {
			r.Harms = append(r.Harms, h)
		}
	}
}

var leaderDown = result.Text{En: "the leader broker-1 is down, and its session has not expired yet", Zh: "leader broker-1 已宕机，其会话尚未过期"}

// story has the system, the fault, the new leader, the incident, a minor event and the loss.
func (s shape) story(to int64) []result.Moment {
	moment := func(t int64, kind, en, zh string) result.Moment {
		return result.Moment{T: ms(t), Kind: kind, Text: result.Text{En: en, Zh: zh}}
	}
	terms := map[string]string{"kafka": "acks=all", "kafka-acks1": "acks=1", "rocketmq": "SYNC_MASTER", "rocketmq-2-groups": "SYNC_MASTER"}[s.system]
	if terms == "" {
		terms = "confirms=true"
	}
	out := []result.Moment{moment(0, result.MomentScene, "Broker 1.0, 3 brokers, "+terms, "Broker 1.0，3 个 broker，"+terms),
		moment(s.from, result.MomentFault, "broker-1 (leader of t0-0) is killed", "broker-1（t0-0 的 leader）被强制终止")}
	if length := released(span(ms(to - s.from))); to > s.from {
		resumed := moment(to, result.MomentResumed, "writes resume after "+length+" of downtime", "写入恢复，共中断 "+length)
		resumed.Because = leaderDown
		out = append(out, moment(to-160, result.MomentNoticed, "the session of broker-1 expires", "broker-1 的会话过期"),
			moment(to-155, result.MomentTakesOver, "broker-2 leads t0-0", "broker-2 当选 t0-0 的 leader"))
		if (to-s.from)*millis > slo {
			out = append(out, resumed)
		}
	}
	out = append(out, moment(42_000, result.MomentBack, "broker-1 is up again", "broker-1 启动完成"))
	out[len(out)-1].Minor = true
	if s.lost > 0 {
		out = append(out, moment(42_100, result.MomentLost, fmt.Sprintf("%d acknowledged messages are lost", s.lost), fmt.Sprintf("%d 条已确认的消息丢失", s.lost)))
		out[len(out)-1].Because = result.Text{En: "the new leader never received them", Zh: "新 leader 从未收到这些消息"}
	}
	return out
}

// advice is for those who stood still for more than a second.
func (s shape) advice(gap int64) []result.Advice {
	if gap < 1000*millis {
		return nil
	}
	return []result.Advice{
		{For: "write_outage", Set: []string{s.system + ".broker.session.timeout.ms=6000"}, Before: result.Seconds(gap), After: result.Seconds(gap / 3),
			Price:   []result.Change{{Metric: "p99", Before: ms(4), After: ms(6), Better: -1}},
			Remains: []result.Change{{Metric: "lost", Before: result.Int(3), After: result.Int(3)}, {Metric: "duplicates", Before: result.Int(90), After: result.Int(9)}},
			Widens:  []result.Widening{{Metric: "write_downtime", Before: 1, BeforeOf: 3, After: 3, AfterOf: 3}},
			Note:    result.Text{En: "A broker that pauses for longer is considered failed.", Zh: "停顿更久的 broker 会被判定失效。"}},
		{For: "write_outage", Set: []string{s.system + ".brokers=5", s.system + ".topic.replication.factor=5"}, Before: result.Seconds(gap), After: 0},
	}
}

// givenUp are the sends that were refused.
func (s shape) givenUp() []result.GivenUp {
	if s.system != "rocketmq" {
		return nil
	}
	return []result.GivenUp{{Status: "SYSTEM_BUSY", Count: 500, Why: result.Text{En: "This client does not send it to another master.", Zh: "该客户端不会换 master 重发。"},
		Source: "MQClientAPIImpl", Examples: []string{"p0-3"}}}
}

// budgetOf is silence, and then the client's pause.
func budgetOf(from, to int64) []result.Part {
	return []result.Part{
		{From: ms(from), To: ms(to - 100), Kind: result.PartSilence, Text: result.Text{En: "until broker-1 was taken for dead", Zh: "直到判定 broker-1 失效"}, Setting: "broker.session.timeout.ms", Value: "18000"},
		{From: ms(to - 100), To: ms(to), Kind: result.PartAsk, Text: result.Text{En: "until producer-0 asked again", Zh: "直到 producer-0 再次请求"}},
	}
}

// roles has a leader that dies and comes back as a follower, one that takes over, and coordinators.
func (s shape) roles(to int64) []result.Role {
	role := func(host, role string, from, to int64) result.Role {
		return result.Role{Host: host, Role: role, From: ms(from), To: ms(to)}
	}
	return []result.Role{role("zk-1", "follower", 0, 66_200), role("zk-2", "leader", 0, 66_200),
		role("broker-1", "leader", 0, s.from), role("broker-1", "down", s.from, 42_000), role("broker-1", "follower", 42_000, 66_200),
		role("broker-2", "follower", 0, to), role("broker-2", "leader", to, 66_200),
		{Host: "broker-3", Role: "follower", From: 0, To: ms(66_200), Also: "active controller"}}
}

// events end in the drain, so that the axis of the page goes on behind the load.
func (s shape) events(to int64) []result.Event {
	return []result.Event{{T: ms(s.from), Host: "broker-1", Kind: "process-died", Text: "server: killed"}, {T: ms(to), Host: "broker-2", Kind: "leader-elected", Text: "t0-0: epoch 1"},
		{T: ms(62_300), Host: "broker-1", Kind: "isr-expand", Text: "t0-0: ISR 2 -> 2,1"}}
}

func (s shape) flow() []result.Flow {
	out := []result.Flow{{Told: "acked", Stored: "served", Received: "once", Count: 29500 - s.lost, Examples: []string{"p0-0"}}}
	if s.lost > 0 {
		out = append(out, result.Flow{Told: "acked", Stored: "truncated", Received: "never", Count: s.lost, Examples: []string{"p0-20418", "p1-7"}})
	}
	return append(out, result.Flow{Told: "unknown", Stored: "no", Received: "never", Count: 500, Examples: []string{"p0-3"}})
}

// copies and story are those of a message that only the old leader held.
func copies() []result.Copy {
	return []result.Copy{
		{Host: "broker-1", Process: ms(10_402), Cache: ms(10_403), Platter: ms(17_982), Gone: ms(25_096), By: "truncated to epoch 0 end offset 17192 (leader broker-2)"},
		{Host: "broker-2", Process: result.Never, Cache: result.Never, Platter: result.Never, Gone: result.Never},
	}
}

func story() []result.Step {
	const log = "kafka-logs/t0-0/00000000000000000000.log"
	return []result.Step{
		{T: ms(10_400), Host: "producer-0", What: "sent", Detail: "to broker-1"},
		{T: ms(10_402), Host: "broker-1", What: "arrived", Detail: "from producer-0"},
		{T: ms(10_403), Host: "broker-1", What: "written", Detail: log},
		{T: ms(10_404), Host: "producer-0", What: "acked", Detail: "by broker-1"},
		{T: ms(17_982), Host: "broker-1", What: "synced", Detail: log},
		{T: ms(25_096), Host: "broker-1", What: "removed", Detail: log + ": truncated to epoch 0 end offset 17192 (leader broker-2)"},
	}
}

func (s shape) metrics(gap int64) result.Metrics {
	if gap <= slo {
		gap = 0
	}
	down, availability := result.Seconds(gap), result.Percent(58_000*millis-gap, 58_000*millis)
	return result.Metrics{
		"attempted": result.Int(30000), "acked": result.Int(29500), "rejected": result.Int(0), "unknown": result.Int(500),
		"delivered": result.Int(29500 - s.lost), "duplicates": result.Int(s.duplicates), "lost": result.Int(s.lost),
		"write_downtime": down, "read_downtime": down, "write_outage": down, "read_outage": down, "writes_stopped": down, "reads_stopped": down,
		"write_availability": availability, "read_availability": availability,
		"given_up": result.Int(map[string]int64{"rocketmq": 500}[s.system]),
		"p50":      result.Seconds(s.p50 * 1000), "p99": result.Seconds(s.p99 * 1000), "amplification": result.Ratio(s.amplification, 100),
	}
}

// series has steps of 200 ms with 100 sends due; what was due in the outage is acked in a burst behind it.
func (s shape) series(to int64) *result.Series {
	out := &result.Series{Step: result.Ratio(2, 10)}
	burst := int64(0)
	for ms := int64(0); ms < 60_000; ms += 200 {
		out.Due = append(out.Due, 100)
		if ms >= s.from && ms < to {
			out.Acked = append(out.Acked, 0)
			burst += 100
			continue
		}
		out.Acked = append(out.Acked, 100+burst)
		burst = 0
	}
	for i, n := range out.Acked {
		out.Delivered, out.Lag, out.Behind = append(out.Delivered, n), append(out.Lag, int64(i%3)), append(out.Behind, int64(i%5))
		out.P50, out.P99 = append(out.P50, ms(1)), append(out.P99, ms(4+int64(i%5)))
	}
	if s.lost > 0 {
		out.Lost = make([]int64, len(out.Acked))
		out.Lost[s.from/200-1] = min(s.lost, 100)
	}
	return out
}

func file(results ...*result.Result) *result.File {
	return &result.File{
		Schema: result.Schema, Version: "0.0.1", Results: results,
		Scenarios: []result.Scenario{{Name: "primary-crash", File: "scenarios/primary-crash.yaml", Library: true,
			Title: result.Text{En: "The primary's process is killed and restarts 30 s later", Zh: "主节点进程被杀，30 秒后重启"}}},
	}
}

// crash is one seed of everything.
func crash() *result.File {
	f := file()
	for _, s := range crashShapes() {
		f.Results = append(f.Results, s.run(42, 0))
	}
	return f
}

// older is a file of a release that had no timeline and no ledger, and whose outages were the gaps between two successes.
func older() *result.File {
	f := crash()
	for i, s := range crashShapes() {
		r, gap := f.Results[i], (s.to-s.from)*millis
		maps.DeleteFunc(r.Metrics, func(name string, _ result.Number) bool { return result.IsRedefined(name) })
		r.Outages = nil
		for _, side := range []string{"write", "read"} {
			r.Metrics[side+"_outage"], r.Metrics[side+"_served"] = result.Seconds(gap), result.Percent(58_000*millis-gap, 58_000*millis)
			if gap > 0 {
				r.Outages = append(r.Outages, result.Outage{Kind: side, Scope: "full", From: ms(s.from), To: ms(s.to),
					Fault: "crash", Edge: "start", EndedBy: s.by, EndedHow: s.how, Budget: budgetOf(s.from, s.to)})
			}
		}
		r.Story, r.Advice, r.GivenUp = nil, nil, nil
		r.Ledger, r.Incidents, r.Harms, r.Load.Rate = nil, nil, nil, result.Text{}
	}
	return f
}

// crashSeeds is five seeds: outages last longer with each, and the second loses more.
func crashSeeds() *result.File {
	f := file()
	for i, s := range crashShapes() {
		for seed := range uint64(5) {
			r := s.run(seed+1, int64(seed)*700)
			if seed == 1 && s.lost > 0 {
				r.Metrics["lost"] += result.Int(9)
				r.Losses[0].Count += 9
				r.Harms[0].Count += 9
			}
			if seed == 1 && i == 1 {
				r.Expectations[2].Actual = r.Metrics["lost"].String()
			}
			if seed > 1 && i == 1 {
				r.Verdict, r.Expectations[2].Pass = result.Pass, true
			}
			f.Results = append(f.Results, r)
		}
	}
	return f
}

// troubled has a run that is invalid, one with a violation and one with a broken invariant.
func troubled() *result.File {
	f := crash()
	f.Set = []string{"*.broker.x=a b"}
	f.Scenarios[0].Library = false
	bad := f.Results[0]
	bad.Verdict = result.Invalid
	bad.Invalid = []string{`the fault "crash" did not take hold: the selector primary named broker-1, whose process was already dead`}
	loss := f.Results[5]
	loss.Verdict = result.Fail
	loss.Metrics["lost"], loss.Metrics["violations"] = result.Int(3), result.Int(3)
	loss.Losses = []result.Loss{{Cause: "unsynced-page-cache", Class: result.Violation, Count: 3, Examples: []string{"p0-17", "p0-18", "p1-9"}}}
	loss.Harms = []result.Harm{{Kind: result.HarmLost, Count: 3}}
	loss.Expectations[1].Pass, loss.Expectations[1].Actual = false, "3"
	broken := f.Results[3]
	broken.Verdict = result.Invalid
	broken.Broken = []result.Broken{{Invariant: "slave-equals-master", Detail: "broker-a-1 holds other bytes at offset 4096", T: result.Seconds(12_345 * millis), Step: 88123}}
	f.Results[2].Stuck = "broker-a-1 stays a slave: nothing promotes it"
	f.Results[2].Incidents[0].Open, f.Results[2].Incidents[0].PartitionsOf = true, 2
	f.Results[2].Outages[0].Open, f.Results[2].Outages[0].Stopped.Open = true, true
	return f
}
