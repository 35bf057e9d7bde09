package rocketmq_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// TestLedgerChaos kills, stops, freezes and cuts off members of a DLedger group at random while clients
// work: nothing that was acknowledged is lost, and no invariant breaks. With power losses, never of two
// members within ten seconds, it is the same: the files are flushed every 10 ms.
func TestLedgerChaos(t *testing.T) {
	for _, seed := range testflag.Sample([]uint64{1, 2, 3, 4, 5, 6}, 3) {
		modeChaos(t, seed, "dledger", []string{"4.9", "5.3"}[seed%2], seed > 3)
	}
}

// TestActingChaos does the same to a group with an acting master, without power losses.
func TestActingChaos(t *testing.T) {
	testflag.Long(t)
	for seed := uint64(1); seed <= 3; seed++ {
		modeChaos(t, seed, "acting-master", "5.3", false)
	}
}

// TestReplicasChaos does it to controller mode with the settings that lose nothing, to controllers as well as to
// brokers.
func TestReplicasChaos(t *testing.T) {
	for _, seed := range testflag.Sample([]uint64{1, 2, 3, 4, 5, 6}, 3) {
		modeChaos(t, seed, "controller", "5.3", seed > 3, models.Entry{Name: "allAckInSyncStateSet", Value: "true"}, models.Entry{Name: "minInSyncReplicas", Value: "2"})
	}
}

func modeChaos(t *testing.T, seed uint64, mode, version string, power bool, settings ...models.Entry) {
	t.Run(fmt.Sprint(seed), func(t *testing.T) {
		b := newBench(t, setup{seed: seed, slaves: 2, rate: 100, duration: 150 * sim.Second, parts: 2, consumers: 2,
			mode: mode, version: version, broker: settings})
		rnd := sim.NewRand(seed, "chaos")
		step := sim.Range{Min: sim.Second, Max: 8 * sim.Second}
		if power {
			step = sim.Range{Min: 16 * sim.Second, Max: 22 * sim.Second}
		}
		for at := 2 * sim.Second; at < 120*sim.Second; at += rnd.Range(step.Min, step.Max) {
			b.at(at)
			servers := b.c.Servers()
			h := servers[rnd.Below(uint64(len(servers)))]
			p := h.Services()[0]
			down := rnd.Range(100*sim.Millisecond, 9*sim.Second)
			switch k := rnd.Below(5); {
			case k < 2 && power:
				h.PowerOff(sim.CrashKind(0))
				h.After(down, func() { h.PowerOn(sim.Second) })
			case k == 0:
				p.Pause()
				h.After(down, p.Resume)
			case k == 1:
				p.Stop()
				h.After(down, p.Start)
			case k == 2:
				b.cut(h, down)
			default:
				p.Kill()
				h.After(down, p.Start)
			}
		}
		b.at(132 * sim.Second)
		for _, h := range b.c.Servers() {
			h.Services()[0].Resume()
			h.Services()[0].Start()
		}
		h := b.finish(150 * sim.Second)
		n, _, _ := counts(h)
		if n[models.Pending] != 0 || n[models.Acked] == 0 {
			t.Errorf("%v", n)
		}
		if lost := lostOK(h); lost != 0 {
			b.dump()
			t.Errorf("%d lost", lost)
		}
		t.Logf("%v, %d deliveries, %d lost", n, len(h.Deliveries), len(h.Lost()))
	})
}

// lostOK counts the lost messages whose answer was SEND_OK; the other statuses promise less.
func lostOK(h *workload.History) (n int) {
	for _, id := range h.Lost() {
		if h.Statuses[h.Send(id).Status] == profile.SendOK {
			n++
		}
	}
	return n
}

// cut cuts a host off from all the other servers for a while.
func (b *bench) cut(h *sim.Host, d sim.Time) {
	var others []*sim.Host
	for _, x := range b.c.Servers() {
		if x != h {
			others = append(others, x)
		}
	}
	one, rest := sim.NewHostSet(h), sim.NewHostSet(others...)
	for _, r := range []*sim.Rule{{From: one, To: rest, Cut: true}, {From: rest, To: one, Cut: true}} {
		b.w.Net.Add(r)
		h.After(d, func() { b.w.Net.RemoveRule(r) })
	}
}

// Follows NettyRemotingClient.start, whose first scan waits for a timer from 5.1.1, and BrokerOuterAPI.registerBrokerAll.
func TestAStartCanMissItsRegistration(t *testing.T) {
	for version, races := range map[string]bool{"4.9": false, "5.1.0": false, "5.1.1": true, "5.5": true} {
		late := map[bool]bool{}
		for seed := range uint64(8) {
			b := newBench(t, setup{seed: seed + 1, version: version, rate: 1, duration: 20 * sim.Second})
			b.w.Vary()
			slave := b.one("replica", "").Service(models.ServerService)
			slave.Kill()
			slave.Start()

			b.at(12 * sim.Second) // the boot takes 3 s
			restarted := slave.Program().(*broker.Broker)
			late[restarted.Slave().Master() == ""] = true
			b.at(14 * sim.Second)
			require.Equal(t, "broker-a-0", restarted.Slave().Master(), version)
		}
		require.Equal(t, races, late[true], version)
		require.True(t, late[false], version)
	}
}
