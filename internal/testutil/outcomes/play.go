package outcomes

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// Played is a run up to the end of its drain, with its history in place of a judgement.
type Played struct {
	History     *workload.History
	Fault       sim.Time // start and end of the first fault; 0: there is none
	Healed      sim.Time
	ServerBytes int64 // between servers during the load
}

// Play runs a system as the runner does, for tests that compute from its history what somebody measured on a real cluster.
func Play(t *testing.T, model models.Model, sc *scenarios.Scenario, sys *scenarios.System, seed uint64) *Played {
	t.Helper()
	w := sim.NewWorld(seed, sc.HardwareOf(sys).NetSpec())
	cfg := sc.Config(sys)
	if sc.HardwareOf(sys).SharedCPU {
		cfg.Host.CPU = sim.NewCPU(sc.HardwareOf(sys).Cores, 0)
	}
	c, err := model.Build(w, cfg)
	require.NoError(t, err)
	sys.Locate(w)
	load := sc.Workload(sys)
	d := workload.NewDriver(w, c, cfg, &load)
	in := faults.New(w, c, sys.System, sc.Faults, append(slices.Clone(sc.Setup), sc.Operations...))
	until := func(ready func() (bool, i18n.Text)) {
		for ok, why := ready(); !ok; ok, why = ready() {
			require.Less(t, w.Now(), 300*sim.Second, "%s, seed %d: %s", sc.Name, seed, why.En)
			w.K.Run(w.Now() + 50*sim.Millisecond)
		}
	}
	c.Start()
	setup := in.Setup()
	until(c.Ready)
	d.StartBacklogs()
	until(d.BacklogStatus)
	setup.Start()
	until(setup.Status)
	d.StartClients()
	until(d.ClientStatus)

	origin, before := w.Now(), w.Net.ServerBytes
	c.(models.Marker).Mark()
	in.Schedule(origin, load.Duration)
	d.StartLoad()
	w.K.Run(origin + load.Duration)
	p := &Played{History: d.History(), ServerBytes: w.Net.ServerBytes - before}
	in.Heal()
	d.EndLoad()
	limit := w.Now() + load.Drain.Limit
	for !d.Drained() && w.Now() < min(limit, d.LastAnswer()+load.Drain.Quiet) {
		w.K.RunUntil(min(limit, d.LastAnswer()+load.Drain.Quiet), d.Drained)
	}
	d.Finish()
	for _, f := range in.Windows {
		if !f.Operation && p.Fault == 0 {
			p.Fault, p.Healed = f.From-origin, f.To-origin
		}
	}
	for _, v := range w.Trace.Violations {
		t.Errorf("%s, seed %d: %s", sc.Name, seed, v)
	}
	return p
}

// Gap is the longest time between two of these moments that ends behind a time.
func Gap(at []sim.Time, behind sim.Time) (longest sim.Time) {
	slices.Sort(at)
	for i := 1; i < len(at); i++ {
		if at[i] > behind {
			longest = max(longest, at[i]-at[i-1])
		}
	}
	return longest
}
