package broker

import (
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// syncWait is the time-out of each request of the metadata sync (BrokerOuterAPI: 3000 ms).
const syncWait = 3 * sim.Second

// listTables returns the requests of SlaveSynchronize.syncAll.
func listTables() []wire.Request {
	return []wire.Request{&wire.AllTopicsRequest{}, &wire.AllOffsetsRequest{}, &wire.AllDelayOffsetsRequest{}, &wire.AllGroupsRequest{}}
}

// syncFromMaster begins one round of the metadata sync outside controller mode.
func (b *Broker) syncFromMaster() {
	requests := listTables()
	if b.usesTimer() { // the real one asks for it every 3 s
		requests = append(requests, &wire.TimerCheckpointRequest{})
	}
	b.askMaster(requests, func() {})
}

func (b *Broker) usesTimer() bool { return b.store.queueMax(timerTopic, 0) > 0 }

// askMaster sends one request after the other, each to the address that is known by then. One that fails ends nothing else.
func (b *Broker) askMaster(requests []wire.Request, done func()) {
	if len(requests) == 0 || b.phase != serving || b.masterAt == "" || b.masterAt == b.cfg.Host {
		done()
		return
	}

	if b.upstream == nil || b.upstream.Host.Name != b.masterAt {
		if b.upstream != nil {
			b.upstream.Forget()
			b.upstream.Close()
		}
		b.upstream = b.newLink(b.p.W.HostNamed(b.masterAt), wire.BrokerPort, syncWait)
	}

	b.upstream.Answer = func(r wire.Response) {
		b.synced(r)
		b.askMaster(requests[1:], done)
	}
	b.upstream.Failed = func() {
		b.p.Probe("rocketmq-metadata-sync-failed")
		b.askMaster(requests[1:], done)
	}
	b.upstream.send(requests[0])
}

// synced takes one table of the master. Topics and groups are replaced when their version differs;
// consumer offsets are put over the slave's own without a look, even when those are newer.
func (b *Broker) synced(m wire.Response) {
	switch m := m.(type) {
	case *wire.AllTopicsResponse:
		if m.Version != b.topics.version {
			b.topics.replace(m.Version, m.Topics)
			b.persistTopics()
		}
	case *wire.AllOffsetsResponse:
		for i := range m.Offsets {
			o := &m.Offsets[i]
			if mine, ok := b.offsets.get(o.Group, o.Queue); ok && mine > o.Offset && !b.cfg.OlderOffsets {
				continue
			}
			if b.offsets.put(o.Group, o.Queue, o.Offset) {
				b.p.Probe("rocketmq-sync-overwrote-newer-offset")
			}
		}
		if b.offsets.version != m.Version {
			b.offsets.version, b.offsets.dirty = m.Version, true
		}
		b.persistOffsets()
	case *wire.AllDelayOffsetsResponse:
		// Only the file is written (SlaveSynchronize.syncDelayOffset); ScheduleMessageService.start reads it since 4.9.0.
		b.writeDelays(m.Version, m.Offsets)
		if !b.cfg.OldDelays && (b.cfg.SyncLoadsDelays || !b.cfg.isMaster()) {
			b.delays.offsets, b.delays.version = slices.Clone(m.Offsets), m.Version
		}
	case *wire.TimerCheckpointResponse:
		if m.Code == wire.Success && b.usesTimer() {
			b.writeFile(fileTimer, m.TimerCheckpoint)
		}
	case *wire.AllGroupsResponse:
		if m.Version != b.groups.version {
			b.groups.names, b.groups.version, b.groups.dirty = slices.Clone(m.Groups), m.Version, true
			b.persistGroups()
		}
	}
}

// handleSync answers a slave.
func (b *Broker) handleSync(c *sim.Conn, m any) bool {
	switch m := m.(type) {
	case *wire.AllTopicsRequest:
		c.Data.(*peer).vip = true
		b.reply(c, &wire.AllTopicsResponse{RespHeader: wire.RespHeader{Opaque: m.Opaque}, Version: b.topics.version, Topics: b.topics.configs()})
	case *wire.AllOffsetsRequest:
		b.reply(c, &wire.AllOffsetsResponse{RespHeader: wire.RespHeader{Opaque: m.Opaque}, Version: b.offsets.version, Offsets: slices.Clone(b.offsets.list)})
	case *wire.AllDelayOffsetsRequest:
		b.reply(c, &wire.AllDelayOffsetsResponse{RespHeader: wire.RespHeader{Opaque: m.Opaque}, Version: b.delays.version, Offsets: slices.Clone(b.delays.offsets)})
	case *wire.AllGroupsRequest:
		b.reply(c, &wire.AllGroupsResponse{RespHeader: wire.RespHeader{Opaque: m.Opaque}, Version: b.groups.version, Groups: slices.Clone(b.groups.names)})
	case *wire.ExchangeHARequest:
		if b.cfg.Role == Slave {
			b.slave.SetMaster(m.Master)
		}
		b.reply(c, &wire.Answer{RespHeader: wire.RespHeader{Opaque: m.Opaque}})
	default:
		return false
	}
	return true
}
