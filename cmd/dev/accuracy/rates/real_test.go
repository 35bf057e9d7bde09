package rates

import (
	"fmt"
	"math"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/dev/accuracy/cpucost"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/exempt"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file compares the models with the measurements of real brokers in testdata/real.

const realSimulatedFile = "testdata/real/simulated.yaml"

// cores are those of the machine of the measurements, in microseconds of CPU time per second.
const cores = 2e6

// figures are those of a setup under a load, on either side.
type figures struct {
	// Rate is the lower of the acknowledged and the delivered messages per second.
	Rate float64
	// P50 and P99 are the latencies of sends, and CPU the time of all hosts for a message, in microseconds.
	P50, P99, CPU float64
	// Traffic is the bytes that the brokers send for each byte of a message, and Flushes their flushes for each message.
	Traffic, Flushes float64
	Limit            impact.LimitKind `yaml:",omitempty"`
}

// trial is a setup under a load.
type trial struct {
	Load
	setup           *scenarios.System
	boots           []Measurement
	real, simulated figures
}

func (r trial) id() string { return r.Name + "/" + r.setup.Name }

func (r trial) rateError() float64 { return r.simulated.Rate / r.real.Rate }

// readTrials returns all trials by load and setup, with their stored figures.
func readTrials(t *testing.T) (trials []trial) {
	setups, err := SelectSetups()
	require.NoError(t, err)
	simulated := read[map[string]figures](t, realSimulatedFile)

	for _, l := range Loads {
		for _, setup := range setups {
			all, err := cpucost.Read[Measurement]("testdata/real/" + setup.Name + ".jsonl")
			require.NoError(t, err)

			r := trial{Load: l, setup: setup, boots: sliceutil.Filter(all, func(m Measurement) bool { return m.Load == l.Name })}
			require.NotEmpty(t, r.boots, r.id())
			r.real, r.simulated = r.summarize(), simulated[r.id()]
			trials = append(trials, r)
		}
	}
	return trials
}

// average returns the mean of a figure over the boots.
func (r trial) average(of func(Measurement) float64) (mean float64) {
	for _, m := range r.boots {
		mean += of(m) / float64(len(r.boots))
	}
	return mean
}

func (r trial) summarize() figures {
	perMessage := func(of func(Measurement) int64) float64 {
		return r.average(func(m Measurement) float64 { return ratio(of(m), m.Counts["messages"]) })
	}
	return figures{
		Rate:    r.average(measureRate),
		P50:     r.average(func(m Measurement) float64 { return float64(m.P50) }),
		P99:     r.average(func(m Measurement) float64 { return float64(m.P99) }),
		CPU:     perMessage(sumWork),
		Traffic: perMessage(func(m Measurement) int64 { return m.Counts["sent"] }) / float64(r.Size),
		Flushes: perMessage(func(m Measurement) int64 { return m.Counts["flushes"] }),
	}
}

func measureRate(m Measurement) float64 {
	return float64(max(1, min(m.Counts["messages"], m.Counts["delivered"])))
}

// sumWork returns the CPU time of all brokers and clients, without that of the JVMs' compilers.
func sumWork(m Measurement) (micros int64) {
	for _, threads := range m.CPU {
		for _, time := range threads {
			micros += time
		}
	}
	return micros - cpucost.Window{CPU: m.CPU}.Compiling()
}

// findSpeed returns the cpu.speed of the real run. At saturation, the simulation does not get the share of the cores that compilers and
// the kernel's own threads took.
func (r trial) findSpeed() float64 {
	speed := r.average(func(m Measurement) float64 {
		if r.Limit != Saturation {
			return m.Reference.Speed()
		}
		return m.Reference.Speed() * min(1, float64(sumWork(m)+m.Counts["idle"])/cores)
	})
	return math.Round(100*speed) / 100
}

func (r trial) simulate(t *testing.T) figures {
	sc, err := r.Build(r.setup, r.findSpeed())
	require.NoError(t, err)
	run := runSystem(t, sc, r.setup.Name)

	value := func(n result.Number) float64 { return float64(n) / float64(result.Int(1)) }
	metric := func(name string) float64 { return value(run.Metrics[name]) }
	f := figures{
		Rate: max(1, min(metric("throughput"), metric("delivered_rate"))), P50: 1e6 * metric("p50"), P99: 1e6 * metric("p99"),
		Traffic: metric("traffic"), Flushes: metric("fsyncs") / metric("acked"), Limit: classify(run),
	}
	for _, use := range run.Resources {
		if use.Kind == result.CPU { // the hosts share it
			f.CPU = max(f.CPU, value(use.Utilization)/100*cores/metric("throughput"))
		}
	}

	for _, x := range []*float64{&f.Rate, &f.P50, &f.P99, &f.CPU, &f.Traffic, &f.Flushes} {
		*x = math.Round(100**x) / 100
	}
	return f
}

func classify(run *result.Result) impact.LimitKind {
	if limit, saturated := run.Resources.Limit(); saturated {
		return impact.ClassifyLimit(limit, run.Resources, run.Load.WaitingSenders)
	}
	return impact.LimitWaiting
}

// bound is how far a simulated figure may be from the real one.
type bound struct {
	figure    string
	applies   func(trial) bool
	of        func(figures) float64
	low, high float64
}

func rateOf(f figures) float64    { return f.Rate }
func p50Of(f figures) float64     { return f.P50 }
func trafficOf(f figures) float64 { return f.Traffic }

// Links, flushes and bytes are arithmetic, so they get 25 %. CPU time differs by a third between two boots of one machine.
var (
	oneSend    = bound{"p50", func(r trial) bool { return r.Window*r.Producers == 1 }, p50Of, 0.75, 1.25}
	traffic    = bound{"traffic", func(r trial) bool { return r.Limit == Senders || r.Limit == Steady }, trafficOf, 0.75, 1.25}
	linkRate   = bound{"rate", func(r trial) bool { return r.Limit == Link }, rateOf, 0.75, 1.25}
	senderRate = bound{"rate", func(r trial) bool { return r.Limit == Senders }, rateOf, 0.5, 2}
	topRate    = bound{"rate", func(r trial) bool { return r.Limit == Saturation }, rateOf, 0.5, 2}
	lowP99     = bound{"p99", func(r trial) bool { return r.Limit == Steady }, func(f figures) float64 { return f.P99 }, 0, 1}
)

func (b bound) measureError(r trial) float64 { return b.of(r.simulated) / b.of(r.real) }

func (b bound) holds(r trial) bool { return b.measureError(r) >= b.low && b.measureError(r) <= b.high }

// misses has the figures of the loads for corrections that are outside their bounds, as the simulated over the real one.
var misses = exempt.Table{
	"one/rabbitmq-classic/p50":      exempt.Within(0.25, 0.75, backToBack),
	"one/rabbitmq-classic/rate":     exempt.Within(2, 4, backToBack),
	"sixteen/rabbitmq-classic/rate": exempt.Within(2, 4, backToBack),
	"link/kafka-acks-1/rate": exempt.Within(1.25, 5,
		"producers fill the links, and consumers get what the starved followers fetch, which is at most a third of what is acknowledged"),
	"link/rocketmq-sync-2m2s/rate": exempt.Within(1.25, 2, "real producers avoided one of the two masters for a time, so only one link was always full"),
}

const backToBack = "a real message cost two to three times the CPU time that the model charges; Erlang's threads pay nothing for waking, " +
	"and the delay of a lone send shrinks when sends follow each other closely"

// TestModelsAgreeWithRealBrokers simulates every trial in an exhaustive run, and otherwise those of one sender. A load that is held out has
// no bounds, since a failing check would lead to a correction; like all others it must still give its stored figures.
func TestModelsAgreeWithRealBrokers(t *testing.T) {
	stored := map[string]figures{}
	for _, r := range readTrials(t) {
		t.Run(r.id(), func(t *testing.T) {
			if r.Name != "one" && !*measure {
				testflag.Campaign(t)
			}

			now := r.simulate(t)
			t.Logf("simulated %+v\n     real %+v", now, r.real)
			if *measure {
				stored[r.id()] = now
				return
			}
			for _, of := range []func(figures) float64{rateOf, p50Of, trafficOf} {
				assert.InEpsilon(t, of(r.simulated), of(now), 0.05, "run this package's tests with -measure")
			}
		})
	}

	if *measure {
		storeSimulated(t, realSimulatedFile, stored)
	}
}

func TestStoredFiguresAreWithinTheirBounds(t *testing.T) {
	var names []string
	for _, r := range sliceutil.Filter(readTrials(t), forCorrections) {
		for _, b := range []bound{oneSend, traffic, linkRate, senderRate, topRate, lowP99} {
			if b.applies(r) {
				name := r.id() + "/" + b.figure
				names = append(names, name)
				assert.NoError(t, misses.Check(exempt.Figure{Name: name, Values: []float64{b.measureError(r)}, Passes: b.holds(r)}))
			}
		}
	}
	require.NoError(t, misses.Validate(names))
}

func heldOut(r trial) bool        { return r.HeldOut }
func forCorrections(r trial) bool { return !r.HeldOut }

// storeSimulated replaces some entries of a file, with a line for each.
func storeSimulated[T any](t *testing.T, file string, changed map[string]T) {
	all := read[map[string]T](t, file)
	for id, value := range changed {
		all[id] = value
	}

	var doc yaml.Node
	require.NoError(t, doc.Encode(all))
	for _, entry := range doc.Content {
		entry.Style |= yaml.FlowStyle
	}
	text, err := yaml.Marshal(&doc)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, fmt.Appendf(nil, "# Generated with -measure.\n%s", text), 0o644))
}
