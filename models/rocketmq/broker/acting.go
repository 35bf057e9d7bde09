package broker

import (
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// enableSlaveActingMaster of 5.x: brokers send heartbeats to the NameServers, and a master that comes back
// to living slaves first copies from them what they learned while they acted for it.

// ActingConfig are the settings of that mode.
type ActingConfig struct {
	MaxGap    int64 `setting:"haMaxGapNotInSync"`
	Auto      bool  `setting:"enableAutoInSyncReplicas"`
	MinInSync int   `setting:"minInSyncReplicas"` // with Auto
	Escape    bool  `setting:"enableRemoteEscape"`
}

// heartbeatEvery is brokerHeartbeatInterval, onlineRetry the pause of BrokerPreOnlineService between looks
// (waitBrokerBackOnline: 1 s).
const (
	heartbeatEvery = sim.Second
	onlineRetry    = sim.Second
)

// heartbeatRegistry tells every NameServer that this broker lives, unless it has not registered yet. A
// NameServer that forgot it waits for the next registration.
func (b *Broker) heartbeatRegistry() {
	if b.phase != serving || b.isolated {
		return
	}
	for _, l := range b.registry {
		l.Tell(&wire.BrokerHeartbeatRequest{Header: wire.Header{Oneway: true}, Addr: b.cfg.Host})
	}
}

// startActing begins the heartbeats; a master asks who else of its group lives before it registers
// (BrokerPreOnlineService.java@5.3.3).
//
// Unlike in RocketMQ, where any broker waits for its group if totalReplicas is above 1, a master always waits and a slave never does.
// The master takes offsets from the first slave only.
func (b *Broker) startActing() {
	b.p.Every(heartbeatEvery, timerBeatNS, 0)
	b.isolated = b.cfg.isMaster()
	if b.isolated {
		b.preOnline()
	} else if b.cfg.Acting.Escape {
		b.startEscape()
	}
}

// preOnline asks the first NameServer that answers for the members of the group.
func (b *Broker) preOnline() {
	if b.phase != serving || !b.isolated {
		return
	}
	for _, l := range b.registry {
		l.Answer = func(m wire.Response) {
			if r, ok := m.(*wire.MemberGroupResponse); ok && b.isolated {
				b.groupKnown(r.Addrs)
			}
		}
		l.send(&wire.MemberGroupRequest{Broker: b.cfg.Name})
	}
	b.p.After(onlineRetry, timerOnline, 0)
}

// groupKnown: without living slaves the master is online at once. Else a slave has to be connected, and
// its tables are taken; the slaves are told where the HA service is.
func (b *Broker) groupKnown(addrs []wire.BrokerAddr) {
	addrs = slices.DeleteFunc(slices.Clone(addrs), func(a wire.BrokerAddr) bool { return a.Addr == b.cfg.Host })
	switch {
	case len(addrs) == 0:
		b.online()
	case b.recovering:
	case b.master.Connections() < len(addrs):
		for _, a := range addrs {
			b.tellHA(a.Addr)
		}
	default:
		b.recovering = true
		b.takeBack(b.newLink(b.p.W.HostNamed(addrs[0].Addr), wire.BrokerPort, syncWait), 0)
	}
}

// tellHA sends EXCHANGE_BROKER_HA_INFO to a slave.
func (b *Broker) tellHA(slave string) {
	l := b.exchange[slave]
	if l == nil {
		if b.exchange == nil {
			b.exchange = map[string]*link{}
		}
		l = b.newLink(b.p.W.HostNamed(slave), wire.BrokerPort, syncWait)
		b.exchange[slave] = l
	}
	if !l.Busy() {
		l.send(&wire.ExchangeHARequest{Master: b.cfg.Host})
	}
}

// takeBack copies consumer offsets and the progress of delayed messages from the slave that acted, unless the master's
// own tables have a newer version (syncMetadataReverse). Versions move with every 500th commit only: after a short
// outage it is the master's, which the slave had not heard of yet, and the offsets of the outage are not taken.
func (b *Broker) takeBack(l *link, step int) {
	if step == 2 {
		b.online()
		return
	}
	l.Answer = func(m wire.Response) {
		switch m := m.(type) {
		case *wire.AllOffsetsResponse:
			if b.offsets.version.Compare(m.Version) > 0 {
				b.p.Probe("rocketmq-offsets-not-taken-back")
				break
			}
			for i := range m.Offsets {
				b.offsets.put(m.Offsets[i].Group, m.Offsets[i].Queue, m.Offsets[i].Offset)
			}
			b.offsets.version, b.offsets.dirty = m.Version, true
			b.persistOffsets()
		case *wire.AllDelayOffsetsResponse:
			if b.delays.version.Compare(m.Version) > 0 {
				b.p.Probe("rocketmq-delay-offsets-not-taken-back")
				break
			}
			copy(b.delays.offsets, m.Offsets)
			b.delays.version, b.delays.dirty = m.Version, true
			b.persistDelays()
		}
		b.takeBack(l, step+1)
	}
	l.Failed = func() { b.recovering = false } // the next look begins anew
	if step == 0 {
		l.send(&wire.AllOffsetsRequest{})
		return
	}
	l.send(&wire.AllDelayOffsetsRequest{})
}

// online ends the isolation.
func (b *Broker) online() {
	b.isolated, b.recovering = false, false
	b.p.Probe("rocketmq-pre-online-done")
	b.register()
}

// Isolated says whether a master still copies from its slaves.
func (b *Broker) Isolated() bool { return b.isolated }

// copiesWanted is how many copies a send of a SYNC_MASTER waits for, the master's own included (0: the rules of 4.x), and
// whether there are enough replicas to take it. With acting masters a slave counts while it is connected and not further
// behind than haMaxGapNotInSync, and enableAutoInSyncReplicas wants no more than there are, down to minInSyncReplicas
// (CommitLog.calcNeedAckNums@5.3.3); in controller mode the SyncStateSet counts.
func (b *Broker) copiesWanted() (copies int, ok bool) {
	copies = b.cfg.HA.InSync
	if r := b.replicas; r != nil {
		return copies, r.set.Size() >= r.cfg.MinInSync
	}
	a := b.cfg.Acting
	if a == nil || b.cfg.Role != SyncMaster || copies == 1 && !a.Auto {
		return copies, true
	}
	n := b.master.InSync(b.store.MaxOffset(), a.MaxGap)
	if a.Auto {
		copies = max(min(copies, n), a.MinInSync)
	}
	return copies, copies <= n
}

// allAck says whether a send waits for the whole SyncStateSet (allAckInSyncStateSet).
func (b *Broker) allAck() bool { return b.replicas != nil && b.replicas.set.AllAck }
