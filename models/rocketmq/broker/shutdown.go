package broker

import (
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// quitWait bounds the unregistration (BrokerOuterAPI.unregisterBroker: 3000 ms for each NameServer).
const quitWait = 3 * sim.Second

// eventPoll is how long a NettyEventExecutor polls at a time. It is joined without an interrupt (NettyRemotingAbstract.java).
const eventPoll = 3 * sim.Second

// otherServices is the longest time that a real broker took to end its other threads.
const otherServices = 600 * sim.Millisecond

// joinEventThread returns how long a Netty endpoint takes to end if no event wakes its NettyEventExecutor.
func (b *Broker) joinEventThread() sim.Time { return b.p.Rand("shutdown").Range(0, eventPoll) }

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
		b.exit() // the abort file stays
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
		b.exit()
	}
}

// closeListeners disconnects the clients. Replication and the heartbeats to the controllers go on until closeStore.
func (b *Broker) closeListeners() {
	b.phase = leaving
	b.p.StopListening(wire.ClientPort)

	var mainUsed, vipUsed bool
	for _, d := range b.peers {
		if d.c != nil {
			mainUsed, vipUsed = true, vipUsed || d.vip
			d.c.Close()
			d.c = nil
		}
	}

	random := b.p.Rand("shutdown")
	wait := b.cfg.storeSleep() + random.Range(0, otherServices)
	for _, woken := range []bool{mainUsed, vipUsed} { // a closing connection wakes the thread of its listener
		if !woken {
			wait += b.joinEventThread()
		}
	}
	if vipUsed && random.Chance(1, 3) { // as in two of six real shutdowns, it closed just before the thread was told to end
		wait += eventPoll
	}
	b.p.After(wait, timerClose, 0)
}

// exit ends the process. The joins of its own Netty client and of DLedger's come when its peers have noticed the end, so they
// delay only the next start.
func (b *Broker) exit() {
	var wait sim.Time
	if b.cfg.JoinsClients {
		wait = b.joinEventThread()
		if b.cfg.Ledger != nil {
			wait += b.joinEventThread()
		}
	}

	b.p.Service.Exit = sim.Range{Min: wait, Max: wait}
	b.p.Exit()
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
			b.exit()
		} else {
			b.unregister(0)
		}
	})
}
