package faults_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/testutil/toy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

func TestEveryActionHasARow(t *testing.T) {
	require.ElementsMatch(t, scenarios.ActionNames(), slices.Collect(maps.Keys(faults.Kinds)))
}

// neededKeys are those that an action needs for an effect.
var neededKeys = map[string]string{
	"delay": "latency: 1s", "loss": "percent: 5", "bandwidth": "rate: 1kB", "disk-full": "free: 0B", "memory": "used: 50%",
	"clock-jump": "by: 1h", "clock-drift": "ppm: 1000",
}

// loadFault reads a fault as a scenario has it.
func loadFault(t *testing.T, action, selector string) faults.Spec {
	sc, problems := scenarios.Load("fault.yaml", fmt.Appendf(nil, `
name: fault
duration: 10s
streams: [{name: t0, producers: [{rate: 5}], consumers: [{count: 1}]}]
systems: {kafka: {version: "4.1"}}
faults: [{at: 1s, action: %s, selector: %q, %s}]`, action, selector, neededKeys[action]))
	require.Empty(t, problems)
	return sc.Faults[0]
}

// injectIntoToy runs a toy cluster with a producer until a second after the start of a fault.
func injectIntoToy(f faults.Spec) (*sim.World, *faults.Window) {
	streams := []models.Stream{{Name: "t0", Partitions: 1, MessageSize: 100,
		Producers: []models.ProducerGroup{{Count: 1, Rate: []models.RateStep{{Milli: 10_000}}, MaxInFlight: 100}}}}
	w, sys := sim.NewWorld(1, sim.NetSpec{Latency: sim.Millisecond}), &models.System{Name: "toy"}
	cluster := toy.New(w, 3, sim.HostSpec{Cores: 1, Memory: 1 << 30}, sim.Second, streams)
	clients := workload.NewDriver(w, cluster, &models.Config{System: sys, Streams: streams}, &workload.Spec{Streams: streams, Duration: sim.Minute})
	injector := faults.New(w, cluster, sys, []faults.Spec{f}, nil)

	cluster.Start()
	clients.StartClients()
	w.K.Run(2 * sim.Second)

	injector.Schedule(w.Now(), sim.Minute)
	clients.StartLoad()
	w.K.Run(4 * sim.Second)
	return w, injector.Windows[0]
}

func TestAimsAtClients(t *testing.T) {
	for selector, want := range map[string]bool{
		"consumer-0": true, "producers": true, "producer-0+consumers": true,
		"primary": false, "all": false, "consumer-0+broker-1": false, "not(consumer-0)": false,
	} {
		f := loadFault(t, "kill", selector)
		require.Equal(t, want, f.AimsAtClients(), selector)
	}
}

func TestActionsDoWhatTheyDeclare(t *testing.T) {
	for action, declared := range faults.Kinds {
		t.Run(action, func(t *testing.T) {
			selector := "primary"
			if action == "client-crash" {
				selector = "producer-0"
			}

			f := loadFault(t, action, selector)
			f.Duration = 5 * sim.Second
			w, window := injectIntoToy(f)
			require.True(t, window.TookHold, window.Text.En)

			host := w.HostNamed(window.Hosts[0])
			ended := !host.Services()[0].Running()
			shutDown := slices.ContainsFunc(w.Trace.Events, func(e sim.DomainEvent) bool {
				return e.Kind == "process-died" && strings.HasSuffix(e.Text, "stopped")
			})
			seen := declared // two properties are rules for random schedules, which the world does not show
			seen.EndsProcess, seen.Crashes, seen.CutsPower = ended, ended && !shutDown, !host.Up
			seen.ShiftsClock, seen.Once = host.Wall() != w.HostNamed("s3").Wall(), window.To == window.From
			seen.WipesDisk = slices.ContainsFunc(host.Disks, func(d *sim.Disk) bool { return d.Stats.Wiped > 0 })
			seen.SlowsDisk = slices.ContainsFunc(host.Disks, func(d *sim.Disk) bool {
				return d.WouldSlow(sim.OpWrite, "log", sim.Millisecond) > 0 || d.WouldStall(sim.OpWrite, "log")
			})
			require.Equal(t, declared, seen)
		})
	}
}
