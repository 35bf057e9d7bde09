package rabbitmq_test

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/exempt"
	"github.com/mqsim/mqsim/internal/testutil/fidelity"
	"github.com/mqsim/mqsim/internal/testutil/outcomes"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

var truthSeeds = flag.Int("truth-seeds", 1, "seeds of the comparison with measured figures; -update takes those of the README")

// measured is one queue of one case of testdata/truth/rabbitmq-3.10.json.
type measured struct {
	Case, Queue, Fault string
	Config             struct{ Text string }
	Metrics            map[string]figure
}

type figure struct{ Median, Min, Max float64 }

// truthRun is a scenario that has run with one seed, up to the end of its drain.
type truthRun struct {
	sc *scenarios.Scenario
	*outcomes.Played
}

func playTruth(t *testing.T, path string, seed uint64) *truthRun {
	t.Helper()
	src, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	sc, problems := scenarios.Load(path, src)
	if sc == nil {
		t.Fatalf("%s: %v", path, problems)
	}
	require.NoError(t, sc.Set(sc.Systems[0].Name+".boot", "6800ms..7800ms"), "the boot time of the measured machine")
	return &truthRun{sc, outcomes.Play(t, rabbitmq.Model{}, sc, sc.Systems[0], seed)}
}

// figures computes what the measured client wrote down for one queue.
func (r *truthRun) figures(queue string) map[string]float64 {
	m := map[string]float64{}
	stream := slices.IndexFunc(r.History.Streams, func(s workload.StreamInfo) bool { return s.Name == queue })
	var merged []sim.Time
	rank := 0
	for p, info := range r.History.Producers {
		if info.Stream != stream {
			continue
		}
		var acks []sim.Time
		for seq := range r.History.Sends(p) {
			s := &r.History.Sends(p)[seq]
			r.count(m, s, r.History.ReceivedByAny(sim.NewMsgID(uint32(p), uint32(seq))))
			if s.Outcome() == models.Acked {
				acks = append(acks, s.Done)
			}
		}
		merged = append(merged, acks...)
		if rank++; !r.backlog(p) {
			m[fmt.Sprintf("publishOutageP%d", rank)] = r.outage(acks)
		}
	}
	m["publishOutageMerged"] = r.outage(merged)
	r.deliveries(m, stream)
	if m["confirmed"] > 0 {
		m["n2nPerMsg"] = float64(r.ServerBytes) / m["confirmed"]
	}
	return m
}

func (r *truthRun) backlog(p int) bool {
	return len(r.History.Sends(p)) > 0 && r.History.Sends(p)[0].Backlog()
}

func (r *truthRun) count(m map[string]float64, s *workload.Send, received bool) {
	m["attempted"]++
	switch {
	case s.Returned():
		m["returned"]++
	case s.Outcome() == models.Acked:
		m["confirmed"]++
		if received {
			return
		}
		m["loss"]++
		if s.Backlog() {
			m["backlogLoss"]++
		}
		switch {
		case s.Done < r.Fault:
			m["lossConfirmedBefore"]++
		case s.Done < r.phaseEnd():
			m["lossConfirmedDuring"]++
		default:
			m["lossConfirmedAfter"]++
		}
	case s.Nacked():
		m["nacked"]++
	default:
		m["unknown"]++
		if received {
			m["unknownReceived"]++
		}
	}
}

// phaseEnd is where the measured phase "during" ends: at the heal of a cut, 5 s after the start of a
// killed node.
func (r *truthRun) phaseEnd() sim.Time {
	if len(r.sc.Faults) == 0 {
		return r.sc.Duration
	}
	if r.sc.Faults[0].Action == "kill" {
		return r.Healed + 5*sim.Second
	}
	return r.Healed
}

// outage is the longest interval without events that ends after the fault began; the measuring client
// kept those of 0.15 s and more.
func (r *truthRun) outage(at []sim.Time) float64 {
	longest := outcomes.Gap(at, r.Fault)
	if longest < 150*sim.Millisecond {
		return 0
	}
	return float64(longest) / float64(sim.Second)
}

func (r *truthRun) deliveries(m map[string]float64, stream int) {
	var live []sim.Time
	last := map[uint32]uint32{}
	for i := range r.History.Deliveries {
		d := &r.History.Deliveries[i]
		if r.History.Consumers[d.Consumer].Stream != stream {
			continue
		}
		if d.Flags&workload.Redelivered != 0 {
			m["redelivered"]++
		}
		if d.Flags&workload.FirstOfAll == 0 {
			m["duplicates"]++
		} else if p, seq := d.ID.Producer(), d.ID.Seq(); seq+1 < last[p] {
			m["reordered"]++
		} else {
			last[p] = seq + 1
		}
		if d.At < r.sc.Duration {
			live = append(live, d.At)
		}
	}
	m["consumeOutage"] = r.outage(live)
}

// What is compared, and how: by range, or only whether it is 0.
var (
	truthDurations = []string{"publishOutageP1", "publishOutageP2", "publishOutageMerged", "consumeOutage"}
	truthCounts    = []string{"attempted", "confirmed", "nacked", "unknown", "returned", "loss", "lossConfirmedBefore",
		"lossConfirmedDuring", "lossConfirmedAfter", "backlogLoss", "duplicates"}
	truthVerdicts = []string{"redelivered", "reordered", "unknownReceived"}
)

// truthMiss are the figures in which the model is known to differ from what was measured, with [fidelity.Seeds] seeds.
var truthMiss = exempt.Table{
	"A c.p unknownReceived": exempt.Within(0, unconfirmed,
		"in about one seed in ten the fault hits a publish between its write and its confirm; it did in none of three real runs"),

	"C ma.c unknownReceived":                exempt.Within(0, unconfirmed, busyMachine),
	"C ma.cb unknownReceived":               exempt.Within(0, unconfirmed, busyMachine),
	"F-pause_minority ma.g unknownReceived": exempt.Within(0, unconfirmed, busyMachine),
	"F-pause_minority qq.f unknownReceived": exempt.Within(0, unconfirmed, busyMachine),
	"G-kill qq.g unknownReceived":           exempt.Within(0, unconfirmed, busyMachine),
	"G-kill qq.g redelivered":               exempt.Within(0, unconfirmed, busyMachine),

	"F-pause_minority qq.f publishOutageP2":     exempt.Within(5.2, 11.2, atenPhase),
	"F-pause_minority qq.f publishOutageMerged": exempt.Within(5.2, 11.2, atenPhase),
	"F-pause_minority qq.f consumeOutage":       exempt.Within(5.2, 11.2, atenPhase),

	autohealNacks: exempt.Within(0.6*185, 1.4*185,
		"publishes are nacked for as long as the master's node restarts: 0.9 s in the model, where the measured count implies 0.7 s"),
}

const autohealNacks = "F-autoheal-unsynced ma.g nacked"

// unconfirmed is one message for each of a queue's two publishers, which get a confirm before their next message is due.
const unconfirmed = 2

// atenPhase: a silent leader is replaced after 5.2 to 11.2 s, as the polls of the failure detectors fall.
const atenPhase = "a silent leader is replaced after 5.2 to 11.2 s, depending on when the failure detector polls; all three real runs took 8 to 9 s"

// busyMachine: these count what is stored and not yet confirmed at the moment of the fault, which is the
// publish rate times the confirm latency. Latencies of the measured machine do not carry over.
const busyMachine = "three nodes and the client shared two cores: confirms took 10 to 27 ms there, and take half a millisecond in the simulation"

// TestTruth holds the model to the figures of a real cluster. For each queue of each case: a measured
// maximum of 0 of what must not be lost is 0 with every seed, a measured minimum above 0 is above 0, and
// in nine of ten seeds every figure lies in the measured range, widened by a quarter of its median or by
// 0.6 s, 20 messages or what is sent in 0.1 s. With eight seeds and more the medians of outages from half a second on differ by
// less than a factor of two.
func TestTruth(t *testing.T) {
	testflag.Long(t)
	runs := map[string][]*truthRun{}
	section := fidelity.NewSection(t, "rabbitmq", fidelity.Seeds)
	good, all := 0, 0
	figures := []string{autohealNacks}
	for _, c := range readTruth(t) {
		path := "testdata/truth/" + c.Case + ".yaml"
		if _, err := os.Stat(path); err != nil {
			t.Logf("%s %s: no scenario", c.Case, c.Queue)
			continue
		}
		seeds := fidelity.CountSeeds(*truthSeeds, truthMiss, c.listFigures())
		for seed := len(runs[c.Case]) + 1; seed <= seeds; seed++ {
			runs[c.Case] = append(runs[c.Case], playTruth(t, path, uint64(seed)))
		}
		if !slices.ContainsFunc(runs[c.Case][0].History.Streams, func(s workload.StreamInfo) bool { return s.Name == c.Queue }) {
			t.Logf("%s %s: no such queue in the scenario", c.Case, c.Queue)
			continue
		}
		figures = append(figures, c.listFigures()...)
		t.Run(c.Case+"/"+c.Queue, func(t *testing.T) {
			g, a := holdTo(t, section, &c, runs[c.Case][:seeds])
			good, all = good+g, all+a
		})
	}
	t.Logf("%d of %d figures hold", good, all)
	t.Run("F-autoheal", func(t *testing.T) { holdAutoheal(t, section, fidelity.CountSeeds(*truthSeeds, nil, nil)) })
	require.NoError(t, truthMiss.Validate(figures))
}

func readTruth(t *testing.T) []measured {
	t.Helper()
	var file struct{ Cases []measured }
	b, err := os.ReadFile("testdata/truth/rabbitmq-3.10.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(b, &file))
	return file.Cases
}

// listMetrics returns the metrics that were measured and are compared.
func (c *measured) listMetrics() []string {
	names := slices.Concat(truthDurations, truthCounts, truthVerdicts)
	if strings.HasPrefix(c.Case, "I-") {
		names = []string{"n2nPerMsg"}
	}
	return slices.DeleteFunc(names, func(name string) bool {
		_, ok := c.Metrics[name]
		return !ok
	})
}

// listFigures returns the names that those metrics have in truthMiss.
func (c *measured) listFigures() (figures []string) {
	for _, name := range c.listMetrics() {
		figures = append(figures, c.Case+" "+c.Queue+" "+name)
	}
	return figures
}

// holdAutoheal compares the two figures that are on record for the runs with autoheal: 4,048 and 4,244 confirmed
// messages were lost, and about 185 publishes of a run were nacked.
func holdAutoheal(t *testing.T, section *fidelity.Section, seeds int) {
	var lost, nacked []float64
	for seed := range uint64(seeds) {
		lost = append(lost, playTruth(t, "testdata/truth/F-autoheal.yaml", seed+1).figures("ma.g")["loss"])
	}
	held, why := figure{Median: 4146, Min: 4048, Max: 4244}.holds("loss", 300, lost)
	assert.True(t, held, why)
	section.Add(fidelity.Figure{Case: "F-autoheal ma.g", Name: "loss", Measured: []float64{4048, 4244}, Simulated: lost,
		Agrees: held, Shown: true})

	// Autoheal restarts the master only in the seeds in which it puts that node into the wrong group.
	for seed := range uint64(max(seeds, 20)) {
		if n := playTruth(t, "testdata/truth/F-autoheal-unsynced.yaml", seed+1).figures("ma.g")["nacked"]; n > 0 {
			nacked = append(nacked, n)
		}
	}
	require.NotEmpty(t, nacked)
	held, _ = figure{Median: 185, Min: 185, Max: 185}.holds("nacked", 300, nacked)
	section.Add(fidelity.Figure{Case: "F-autoheal-unsynced ma.g", Name: "nacked", Measured: []float64{185}, Simulated: nacked,
		Agrees: held, Shown: true, Reason: truthMiss[autohealNacks].Reason})
	assert.NoError(t, truthMiss.Check(exempt.Figure{Name: autohealNacks, Values: nacked, Passes: held}))
}

// holdTo compares one queue of one case and counts the figures that hold.
func holdTo(t *testing.T, section *fidelity.Section, c *measured, runs []*truthRun) (good, all int) {
	t.Logf("%s; %s", c.Config.Text, c.Fault)
	var sim []map[string]float64
	for _, r := range runs {
		sim = append(sim, r.figures(c.Queue))
	}
	rate := 0.0
	for _, s := range runs[0].sc.Systems[0].Streams {
		for _, p := range s.Producers {
			if s.Name == c.Queue {
				rate += float64(p.Rate[0].Milli) / 1000
			}
		}
	}
	for _, name := range c.listMetrics() {
		f := c.Metrics[name]
		all++
		values := make([]float64, len(sim))
		for i := range sim {
			values[i] = sim[i][name]
		}
		held, why := f.holds(name, rate, values)
		slices.SortFunc(values, cmp.Compare)
		if m := values[len(values)/2]; held && len(values) >= 8 && slices.Contains(truthDurations, name) && f.Median >= 0.5 && (m > 2*f.Median || 2*m < f.Median) {
			held, why = false, "the medians are too far apart"
		}
		line := fmt.Sprintf("%-20s measured %9.6g (%g..%g)  simulated %9.6g (%g..%g)", name, f.Median, f.Min, f.Max,
			values[len(values)/2], values[0], values[len(values)-1])
		id := c.Case + " " + c.Queue + " " + name
		section.Add(fidelity.Figure{Case: c.Case + " " + c.Queue, Name: name, Measured: []float64{f.Min, f.Max},
			Simulated: values, Agrees: held, Reason: truthMiss[id].Reason, Shown: name == "publishOutageMerged" || (name == "loss" && f.Max > 0)})

		t.Log(line, why)
		assert.NoError(t, truthMiss.Check(exempt.Figure{Name: id, Values: values, Passes: held, Sampled: len(values) != fidelity.Seeds}))
		if held {
			good++
		}
	}
	return good, all
}

// holds applies the rule to one figure over all seeds.
func (f figure) holds(name string, rate float64, values []float64) (bool, string) {
	strict := slices.Contains([]string{"loss", "backlogLoss", "returned"}, name)
	verdict := slices.Contains(truthVerdicts, name)
	slack := 0.0
	switch {
	case name == "n2nPerMsg":
		return f.near(values, f.Median/4+1, 1)
	case slices.Contains(truthDurations, name):
		slack = max(f.Median/4, 0.6)
	default:
		slack = max(f.Median/4, 20, rate/10)
	}
	if strict || verdict {
		wrong := 0
		for _, v := range values {
			if f.Max == 0 && v > 0 || f.Min > 0 && v == 0 {
				wrong++
			}
		}
		if strict && wrong > 0 || wrong*10 > len(values) {
			return false, fmt.Sprintf("zero or not differs in %d of %d seeds", wrong, len(values))
		}
		if verdict {
			return true, ""
		}
	}
	return f.near(values, slack, 10)
}

// near says whether all but one in tenth of the values lie in the range, widened by slack.
func (f figure) near(values []float64, slack float64, tenth int) (bool, string) {
	out := 0
	for _, v := range values {
		if v < f.Min-slack || v > f.Max+slack {
			out++
		}
	}
	if tenth == 1 && out > 0 || out*tenth > len(values) {
		return false, fmt.Sprintf("%d of %d seeds outside %g..%g", out, len(values), f.Min-slack, f.Max+slack)
	}
	return true, ""
}
