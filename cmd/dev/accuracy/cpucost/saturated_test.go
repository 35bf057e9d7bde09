package cpucost

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/dev/accuracy/rates"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/sim"
)

// This file derives the costs that come with each request or packet from the comparison's setups at saturation. A regression on the
// difference between two rates makes them too low, because it leaves out the system calls and wake-ups that a saturated host still has.

// remainder is the CPU time of some threads that the costs of their other work do not explain, for each unit of one kind of work.
type remainder struct {
	title  string
	setups []string
	time   quantity
	term   term
	known  []term // these have their costs from a regression, or from an earlier remainder
}

// derive returns the cost in each boot of the setups, in order.
func (r remainder) derive(t *testing.T, costs map[string]float64) (boots []float64) {
	for _, setup := range r.setups {
		for _, w := range loadSaturated(t, setup) {
			rest := r.time(w)
			for _, k := range r.known {
				require.Contains(t, costs, k.constant)
				rest -= costs[k.constant] * k.units(w)
			}
			boots = append(boots, rest/r.term.units(w))
		}
	}
	slices.Sort(boots)
	return boots
}

// loadSaturated returns the load max of a setup, with the times that the machine of the regressions would take. The busiest broker
// is the leader. The followers are the others together, and the brokers all together.
func loadSaturated(t *testing.T, setup string) (windows []Window) {
	all, err := Read[rates.Measurement](repo.Path("cmd/dev/accuracy/rates/testdata/real/" + setup + ".jsonl"))
	require.NoError(t, err)

	l := rates.FindLoad("max")
	for _, m := range slices.DeleteFunc(all, func(m rates.Measurement) bool { return m.Load != l.Name }) {
		w := Window{Shape: Shape{Size: l.Size}, Counts: m.Counts, CPU: map[string]map[string]int64{}}
		add := func(role, host string) {
			if w.CPU[role] == nil {
				w.CPU[role] = map[string]int64{}
			}
			for name, micros := range m.CPU[host] {
				if !strings.Contains(name, "Compiler") {
					w.CPU[role][name] += int64(float64(micros) * m.Reference.Speed() * sim.Speedup)
				}
			}
		}

		add("producer", "producer")
		add("consumer", "consumer")
		busy := func(host string) float64 { return threads(host, "")(Window{CPU: m.CPU}) }
		for i, host := range slices.SortedFunc(maps.Keys(m.Received), func(a, b string) int { return cmp.Compare(busy(b), busy(a)) }) {
			add([]string{"leader", "followers"}[min(i, 1)], host)
			add("brokers", host)
		}
		windows = append(windows, w)
	}
	return windows
}

func scaled(factor float64, q quantity) quantity {
	return func(w Window) float64 { return factor * q(w) }
}

func rocketRemainders() []remainder {
	async, dledger := []string{"rocketmq-async"}, []string{"rocketmq-dledger"}
	entries, bothKiB := scaled(2, messages), plus(kib, deliveredKiB) // each of two followers gets an entry for each message
	return []remainder{
		{"selector", async, threads("leader", "NettyServerNIO"), term{"CostSelectorSend", "send", requests},
			[]term{{"CostSelectorInKiB", "", kib}, {"CostSelectorPull", "", fetches}}},
		{"codec threads", async, threads("leader", "NettyServerCode"), term{"CostCodec", "request", plus(requests, fetches)},
			[]term{{"CostCodecKiB", "", bothKiB}}},
		{"send threads", async, threads("leader", "SendMessage"), term{"CostSend", "send", requests},
			[]term{{"CostMessage", "", messages}, {"CostSendKiB", "", kib}, {"CostAppend", "", messages}, {"CostAppendKiB", "", kib}}},
		{"responding threads", async, threads("leader", "PutMessage"), term{"CostRespond", "send", requests}, nil},
		{"dispatch to queues", async, threads("leader", "ReputMessage"), term{"CostDispatch", "message", messages}, nil},
		{"producer's selector", async, threads("producer", "NettyClientSele"), term{"CostClientSelector", "send", requests},
			[]term{{"CostClientSelectorKiB", "", kib}}},
		{"producer's codec threads", async, threads("producer", "NettyClientWork"), term{"CostClientCodec", "send", requests},
			[]term{{"CostClientCodecKiB", "", kib}}},
		{"producer's callbacks", async, threads("producer", "NettyClientPubl"), term{"CostCallback", "send", requests}, nil},
		{"rest of a producer", async, minus(threads("producer", ""), threads("producer", "NettyClient")), term{"CostCaller", "send", requests},
			[]term{{"CostCallerMessage", "", messages}, {"CostCallerKiB", "", kib}}},
		{"DLedger's leader", dledger, threads("leader", "NettyClient", "EntryDispatcher", "QuorumAck"), term{"CostEntryPush", "entry and follower", entries}, nil},
		{"DLedger's follower", dledger, minus(threads("followers", ""), threads("followers", "ReputMessage")), term{"CostEntry", "entry", entries},
			[]term{{"CostApplyKiB", "", scaled(2, kib)}}},
	}
}

// Only the first node counts the packets that it sends, and all three do the same work.
func rabbitRemainders() []remainder {
	packets, twice := scaled(3, frames), scaled(2, messages)
	channels := []term{
		{"CostRead", "", messages}, {"CostReadKiB", "", kib}, {"CostPublish", "", messages},
		{"CostDeliver", "", delivered}, {"CostWrite", "", delivered}, {"CostWriteKiB", "", deliveredKiB},
	}
	return []remainder{
		{"two nodes, with quorum queues", []string{"rabbitmq-quorum"}, threads("brokers", ""), term{"CostPacket", "packet between them", packets},
			append([]term{
				{"CostRaCommand", "", messages}, {"CostRaDeliver", "", delivered}, {"CostRaEntry", "", twice}, {"CostRaSettle", "", twice},
				{"CostWAL", "", scaled(3, messages)}, {"CostWALKiB", "", scaled(3, kib)},
			}, channels...)},
		{"rest of the nodes, with mirrored queues", []string{"rabbitmq-mirrored"}, threads("brokers", ""), term{"CostMirrorRest", "message and mirror", twice},
			append([]term{
				{"CostQueue", "", messages}, {"CostQueueDeliver", "", delivered}, {"CostMirror", "", twice}, {"CostMirrorKiB", "", scaled(2, kib)},
				{"CostQueueWrite", "", count("flushes")},
			}, channels...)},
	}
}

func saturatedTable(t *testing.T) string {
	table := "| at saturation | µs per | in the boots |\n|---|---|--:|\n"
	for _, b := range brokers {
		costs := deriveCosts(t, b)
		for _, r := range b.remainders {
			boots := r.derive(t, costs)
			table += fmt.Sprintf("| %s: %s | %s %g | %.1f to %.1f |\n", strings.Fields(b.title)[0], r.title, r.term.per,
				float64(rounded(costs[r.term.constant]))/1000, boots[0]/1000, boots[len(boots)-1]/1000)
		}
	}
	return table
}

// Under the same loads, a second machine must be at least as much faster as its cpu.speed says. Otherwise that would explain rates that are too high.
func TestTheReferenceWorkloadDoesNotOverrateASecondMachine(t *testing.T) {
	perMessage := func(w Window) float64 { return plus(threads("leader", ""), threads("follower", ""))(w) / messages(w) }
	first := load[Window](t, "rabbitmq")

	var gains []float64
	for _, w := range load[Window](t, "epyc/rabbitmq") {
		if i := slices.IndexFunc(first, func(o Window) bool { return o.Shape == w.Shape && o.Load == Max }); w.Load == Max {
			gains = append(gains, perMessage(first[i])/perMessage(w))
		}
	}
	slices.Sort(gains)

	predicted := load[Machine](t, "epyc/machine")[0].Crowded.Speed() * sim.Speedup
	t.Logf("the reference workload is %.2f times as fast, and RabbitMQ %.2f", predicted, gains[len(gains)/2])
	require.LessOrEqual(t, predicted, gains[len(gains)/2])
}
