package rocketmq_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/fidelity"
	"github.com/mqsim/mqsim/internal/testutil/outcomes"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

var truthSeeds = flag.Int("truth-seeds", 5, "seeds that predict each measured run; -update takes those of the README")

// measured is one case of testdata/truth/rocketmq.json.
type measured struct {
	ID, What, Scenario, System string
	Runs                       []measuredRun
	Metrics                    map[string][]float64 // by run
}

// measuredRun is what happened when, in seconds: from and to of each fault, and how long the killed broker took to boot.
type measuredRun struct {
	Faults map[string][2]float64
	Boot   float64
}

// TestTruth holds the model to figures of real clusters. Each measured run is repeated with its own timeline; a figure agrees
// when in more than half of the runs the measured value lies in the range over the seeds, widened by a quarter or by 0.6 s or
// what is sent in that time.
//
// One thing happened once and is not modelled: after a pause (A-d, first run) the broker read a heartbeat from a connection
// whose end it had noticed already, and registered that. GET_CONSUMER_LIST then named the consumer twice, which took half of
// its queues for the two minutes until the dead channel was dropped: 130 messages were not delivered by the end.
func TestTruth(t *testing.T) {
	testflag.Long(t)
	var file struct{ Cases []measured }
	b, err := os.ReadFile("testdata/truth/rocketmq.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(b, &file))
	require.Len(t, file.Cases, 11)
	seeds := *truthSeeds
	if testflag.Update() {
		seeds = fidelity.Seeds
	}
	section := fidelity.NewSection(t, "rocketmq", seeds)
	for _, c := range file.Cases {
		t.Run(c.ID, func(t *testing.T) {
			t.Parallel()
			t.Log(c.What)
			c.compare(t, section, seeds)
		})
	}
}

func (c *measured) compare(t *testing.T, section *fidelity.Section, seeds int) {
	predicted := make([][]map[string]float64, len(c.Runs))
	for i := range c.Runs {
		sc := c.repeated(t, &c.Runs[i])
		for seed := range seeds {
			p := outcomes.Play(t, rocketmq.Model{}, sc, sc.System(c.System), uint64(seed+1))
			predicted[i] = append(predicted[i], figures(p, sc.Duration))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.Metrics)) {
		values := c.Metrics[name]
		good, text := 0, ""
		var simulated []float64
		for i, v := range values {
			low, high := rangeOf(predicted[i], name)
			simulated = append(simulated, low, high)
			text += fmt.Sprintf("  %g in %.4g..%.4g", v, low, high)
			if near(name, v, low, high) {
				good++
			}
		}
		section.Add(fidelity.Figure{Case: c.ID + " " + c.Scenario, Name: name, Measured: values, Simulated: simulated,
			Agrees: 2*good > len(values), Shown: name == "write outage retry2" || name == "read gap"})
		report := t.Logf
		if 2*good <= len(values) {
			report = t.Errorf
		}
		report("%-26s %d of %d agree:%s", name, good, len(values), text)
	}
}

// repeated is the scenario of a case with the timeline of one run.
func (c *measured) repeated(t *testing.T, r *measuredRun) *scenarios.Scenario {
	path := "testdata/truth/" + c.Scenario + ".yaml"
	src, err := os.ReadFile(path)
	require.NoError(t, err)
	sc, problems := scenarios.Load(path, src)
	require.Empty(t, problems, problems.String())
	for _, f := range sc.Faults {
		at, ok := r.Faults[f.Name]
		require.True(t, ok, f.Name)
		require.NoError(t, sc.Set("faults."+f.Name+".at", fmt.Sprintf("%.3fs", at[0])))
		require.NoError(t, sc.Set("faults."+f.Name+".duration", fmt.Sprintf("%.3fs", at[1]-at[0])))
	}
	if r.Boot > 0 {
		require.NoError(t, sc.Set("boot.rocketmq", fmt.Sprintf("%.3fs", r.Boot)))
	}
	if rate := sc.System(c.System).Streams[0].Producers[0].Rate; len(rate) > 1 { // the load ends a second before the fault
		rate[1].From = sim.Time(r.Faults["crash"][0]*1e9) - sim.Second
	}
	return sc
}

// figures computes what the measuring client wrote down.
func figures(p *outcomes.Played, end sim.Time) map[string]float64 {
	h, m := p.History, map[string]float64{}
	for i, name := range []string{"retry2", "retry0"}[:len(h.Producers)] {
		var acks []sim.Time
		for seq := range h.Sends(i) {
			s := &h.Sends(i)[seq]
			received := h.ReceivedByAny(sim.NewMsgID(uint32(i), uint32(seq)))
			switch {
			case s.Outcome() == models.Acked:
				acks = append(acks, s.Done)
				if h.Statuses[s.Status] == "SLAVE_NOT_AVAILABLE" {
					m["SLAVE_NOT_AVAILABLE "+name]++
				}
				if !received {
					m["acked, never delivered"]++
				}
			case received:
				m["not acked, yet delivered"]++
				fallthrough
			default:
				m["not acked "+name]++
			}
		}
		m["write outage "+name] = seconds(outcomes.Gap(acks, p.Fault))
	}
	var live []sim.Time
	for i := range h.Deliveries {
		d := &h.Deliveries[i]
		if d.Flags&workload.FirstOfAll == 0 {
			m["duplicates"]++
		}
		if d.At < end {
			live = append(live, d.At)
		}
	}
	m["read gap"] = seconds(outcomes.Gap(live, p.Fault))
	m["lost"] = float64(len(h.Lost()))
	return m
}

func seconds(t sim.Time) float64 { return float64(t/sim.Millisecond) / 1000 }

func rangeOf(runs []map[string]float64, name string) (low, high float64) {
	var values []float64
	for _, r := range runs {
		values = append(values, r[name])
	}
	return slices.Min(values), slices.Max(values)
}

// near widens the range. Each producer sends three messages a second.
func near(name string, v, low, high float64) bool {
	slack := 0.6
	if !strings.Contains(name, "outage") && name != "read gap" {
		slack = 2
	}
	return v >= min(low*0.75, low-slack) && v <= max(high*1.25, high+slack)
}
