package broker

import (
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// quitWait bounds the unregistration (BrokerOuterAPI.unregisterBroker: 3000 ms for each NameServer).
const quitWait = 3 * sim.Second

// threadJoins is how long a shutdown waits for its service threads, beside its fixed sleeps. In real stops of 4.9.7 and 5.5.1, the
// peers noticed the end 0.3 to 1.3 s after those sleeps.
var threadJoins = sim.Range{Min: 200 * sim.Millisecond, Max: 1500 * sim.Millisecond}

// storeSleep returns how long a shutdown sleeps between closing the listeners and closing the store: 1 s in
// DefaultMessageStore.shutdown of 4.x; from 5.0, 3 s there and 2 s in PopBufferMergeService.run.
func (c *Config) storeSleep() sim.Time {
	if c.UnregistersFirst {
		return 5 * sim.Second
	}
	return sim.Second
}

// Stop shuts down gracefully (BrokerController.shutdown). The listeners close, and seconds later replication ends, the store is
// flushed and its abort file is removed. From 5.0 the broker unregisters from the NameServers before all that, and in 4.x after it.
func (b *Broker) Stop() {
	b.p.Service.Respawn = 0
	switch {
	case b.phase < serving:
		b.p.Exit() // the abort file stays
	case b.phase > serving:
	case b.cfg.UnregistersFirst:
		b.phase = leaving
		b.unregister(0)
	default:
		b.closeListeners()
	}
}

// unregister turns to NameServer i, unless that has been done. They are told one after the other, so a silent one holds up the rest.
func (b *Broker) unregister(i int) {
	if i < b.leavers {
		return
	}
	b.leavers = i + 1
	if i == len(b.registry) {
		b.unregistered()
		return
	}
	l := b.registry[i]
	l.Failed = func() { b.unregister(i + 1) }
	l.Answer = func(wire.Response) { b.unregister(i + 1) }
	l.send(&wire.UnregisterBrokerRequest{Cluster: b.cfg.Cluster, Broker: b.cfg.Name, ID: b.cfg.ID, Addr: b.cfg.Host})
	b.p.After(quitWait, timerQuit, uint32(i+1))
}

func (b *Broker) unregistered() {
	if b.cfg.UnregistersFirst {
		b.closeListeners()
	} else {
		b.p.Exit()
	}
}

// closeListeners disconnects the clients. Replication and the heartbeats to the controllers go on until closeStore.
func (b *Broker) closeListeners() {
	b.phase = leaving
	b.p.StopListening(wire.ClientPort)
	for _, d := range b.peers {
		if d.c != nil {
			d.c.Close()
			d.c = nil
		}
	}
	b.p.After(b.cfg.storeSleep()+b.p.Rand("shutdown").Range(threadJoins.Min, threadJoins.Max), timerClose, 0)
}

// closeStore ends replication, and writes everything to the disk.
func (b *Broker) closeStore() {
	b.phase = closing
	if b.cfg.Ledger != nil {
		b.p.StopListening(wire.LedgerPort)
	} else {
		b.p.StopListening(wire.HAPort)
	}
	b.slave.Stop()
	b.writeOver()
	if b.pops != nil && b.cfg.isMaster() {
		b.pops.unmerge(true)
	}
	b.persistAll()
	b.store.shutdown(func() {
		if b.cfg.UnregistersFirst {
			b.p.Exit()
		} else {
			b.unregister(0)
		}
	})
}
