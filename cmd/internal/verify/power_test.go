//go:build !js

package verify

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// twoNodes returns a scenario with one fault.
func twoNodes(fault string) string {
	return rabbitEntry + ", nodes: 2}}\nname: x\nduration: 4s\nboot: {os: 1s}\nstreams: [{name: q, producers: [{rate: 5}]}]\nfaults: [{at: 1s, " + fault + "}]"
}

// switchboard is a machine that notes what is done to its hosts. Its queue is on n1, and on the mirror if there is one.
type switchboard struct {
	splitBrain
	mirror string
	steps  []string
}

func (m *switchboard) Do(r sandbox.Request) {
	switch {
	case r.Flush:
		m.steps = append(m.steps, "flush")
	case r.PowerOff != nil:
		m.steps = append(m.steps, fmt.Sprint("off ", r.PowerOff))
	case r.PowerOn != "":
		m.steps = append(m.steps, "on "+r.PowerOn)
	case r.Signal != "":
		m.steps = append(m.steps, string(r.Signal))
	case r.Start != nil:
		m.steps = append(m.steps, "start "+r.Start.Host)
	}
	m.splitBrain.Do(r)
}

func (m *switchboard) Next(deadline sim.Time) (realrun.Event, error) {
	e, err := m.splitBrain.Next(deadline)
	if agent.Parse(e.Line).Verb == "roles" {
		e.Line = agent.New("roles", "primary(q-0)", "n1", "replica(q-0)", m.mirror).String()
	}
	return e, err
}

func (m *switchboard) play(t *testing.T, fault string) *realrun.Outcome {
	p, cluster := planCluster(t, twoNodes(fault))
	out, err := realrun.Run(p.scenario, cluster, m, func(i18n.Text) {})
	require.NoError(t, err)
	return out
}

func TestAHostIsOffBeforeItsProcessDies(t *testing.T) {
	const loss = "action: power-loss, duration: 1s, selector: "
	for fault, want := range map[string]string{
		loss + "brokers, mode: all":                   "off [{n1 true} {n2 true}], KILL, KILL, on n1, on n2, start n1, start n2",
		loss + "n2, crash: none":                      "off [{n2 false}], KILL, on n2, start n2",
		loss + "producer-0":                           "off [{producer-0 false}], KILL, on producer-0, start producer-0",
		"action: wipe, permanent: true, selector: n1": "off [{n1 false}], KILL",
	} {
		m := &switchboard{}
		require.Empty(t, m.play(t, fault).Doubts, fault)
		require.Contains(t, strings.Join(m.steps, ", "), "flush, start producer-0, "+want, fault)
	}
}

func TestAnUnreadableQueueIsSurelyLostOnlyIfAllItsHostsAreWiped(t *testing.T) {
	for _, c := range []struct {
		action, mirror string
		doubts         int
	}{{"wipe", "", 0}, {"wipe", "n2", 1}, {"power-loss", "", 1}} {
		m := &switchboard{mirror: c.mirror, splitBrain: splitBrain{refusals: map[string]int{"n2": 1000}}}
		out := m.play(t, "permanent: true, selector: n1, action: "+c.action)
		require.Positive(t, out.Metrics["lost"], "%+v", c)
		require.Len(t, out.Doubts, c.doubts, "%+v", c)
	}
}

func TestOnlyDroppingUnflushedDataNeedsDisks(t *testing.T) {
	t.Setenv("PATH", "") // no machine has disks without mkfs.ext4
	for fault, needs := range map[string]bool{"power-loss": true, "power-loss, crash: none": false, "wipe, permanent: true": false} {
		p, _ := planCluster(t, twoNodes("selector: n1, action: "+fault))
		require.Equal(t, needs, p.probeDisks() != nil, fault)
		if needs && sandbox.Probe() == nil {
			require.Contains(t, p.Obstacles()[0].En, "`crash: none`")
		}
	}
}

func TestAPowerLossIsPredictedAtItsWorst(t *testing.T) {
	for written, want := range map[string]string{"typical": "all", "pages": "all", "none": "none"} {
		p, _ := planCluster(t, twoNodes("action: power-loss, selector: n1, crash: "+written))
		require.Equal(t, want, p.scenario.Faults[0].Crash)

		prediction, err := p.Predict(t.Context(), nil)
		require.NoError(t, err)
		require.Equal(t, want == "all", prediction.Compare(&realrun.Outcome{Metrics: result.Metrics{"lost": result.Int(1000)}}), written)
	}
}

func TestTheAmountThatAPowerLossTakesIsNotCompared(t *testing.T) {
	for _, c := range []struct {
		metric            string
		low, high, actual int64
		says              string
	}{
		{"lost", 100, 110, 1, "1 or more +1 +agrees\n\n  Power loss"},
		{"skipped", 100, 110, 900, "1 or more +900 +agrees"},
		{"lost", 100, 110, 0, "1 or more +0 +differs"},
		{"lost", 0, 0, 1, "0 +1 +differs"},
		{"lost", 0, 1, 900, "0 or more +900 +agrees\n\n.*too wide"},
		{"failed_sends", 100, 110, 900, "900 +differs"},
	} {
		s := &System{Blind: &Prediction{dropsUnflushed: true}, Real: &realrun.Outcome{Metrics: result.Metrics{c.metric: result.Int(c.actual)}}}
		for _, value := range []int64{c.low, c.high} {
			s.Blind.Runs = append(s.Blind.Runs, &result.Result{Ended: result.Int(60), Metrics: result.Metrics{c.metric: result.Int(value)}})
		}
		s.conclude()
		r := &Report{Systems: []*System{s}}
		require.Regexp(t, c.says, string(render(t, r, "table")))

		var stored Report
		require.NoError(t, json.Unmarshal(render(t, r, "json"), &stored))
		require.Equal(t, s.Blind.Figures, stored.Systems[0].Blind.Figures)
	}
}

func TestTheDrainWaitsForAnOperatingSystemToBoot(t *testing.T) {
	p, cluster := planCluster(t, twoNodes("action: power-loss, selector: n1")+"\ndrain: {quiet: 10s}")
	out, err := realrun.Run(p.scenario, cluster, &splitBrain{}, func(i18n.Text) {})
	require.NoError(t, err)

	const load, boot, quiet = 4, 1, 10
	require.InDelta(t, load+boot+quiet, float64(out.History.Ended)/float64(sim.Second), 0.2)
}
