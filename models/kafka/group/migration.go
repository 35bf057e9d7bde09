package group

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Members of both protocols in one group, so that it can change over while it works (KIP-848, "Migration"). The first
// member with the consumer protocol makes the group one of that kind; the others go on with JoinGroup, SyncGroup and
// Heartbeat, each for itself, and get from them what the broker assigned. When the last one with the consumer protocol
// leaves, the group is a classic one again. group.consumer.migration.policy allows either way.

// classicSide is what a member with the classic protocol has beside the rest (ClassicMemberMetadata).
type classicSide struct {
	session   sim.Time
	protocols []wire.Protocol
}

// upgrade turns a classic group into one with the consumer protocol (convertToConsumerGroup). Members stay with what
// they have, and with the generation as their epoch.
func (t *change) upgrade() {
	g := t.g
	if g.generation > 0 || len(g.members) > 0 {
		t.note(groupKey(keyGroup, g.name), nil)
	}
	g.consumer = &consumerGroup{}
	for _, old := range g.members {
		m := consumerMember{id: old.id, instance: old.instance, client: old.client, rebalance: old.rebalance,
			epoch: g.generation, previous: g.generation, classic: &classicSide{old.session, old.protocols}}
		m.topics, _, _ = readSubscription(old.protocols)
		m.assigned = readAssignment(old.assigned)
		t.add(memberKey(keyMember, g.name, m.id), m.value())
		t.add(memberKey(keyTarget, g.name, m.id), putTags(t.k.putPartitions(flexible(), m.assigned)))
		t.add(memberKey(keyAssigned, g.name, m.id), t.k.assignedValue(&m))
		g.consumer.member(m.id).session = t.k.env.Now() + old.session
	}
	if len(g.members) > 0 {
		t.add(groupKey(keyEpoch, g.name), epochValue(g.generation))
		t.add(groupKey(keyTargetEpoch, g.name), epochValue(g.generation))
	}
}

// changed does what follows from a change of a group with the consumer protocol: what it was before is over, it may be
// a classic one again, or somebody's time may be over sooner.
func (g *group) changed() {
	if g.consumer == nil {
		return
	}
	g.retire()
	if g.k.cfg.Downgrade && g.consumer.classicOnly() {
		g.downgrade()
		return
	}
	g.watch()
}

// retire ends the classic group that a group was. Who waits is told to join again.
func (g *group) retire() {
	for _, m := range g.members {
		m.answerJoin(&wire.JoinGroupResponse{Err: wire.RebalanceInProgress, Generation: -1, Member: m.id})
		m.answerSync(&wire.SyncGroupResponse{Err: wire.RebalanceInProgress})
		g.k.forget(m)
	}
	for _, m := range g.pending {
		g.k.forget(m)
	}
	g.members, g.pending, g.state, g.generation = nil, nil, empty, 0
}

// classicOnly says that a group has members, and none of them speaks the consumer protocol.
func (g *consumerGroup) classicOnly() bool {
	return len(g.members) > 0 && !slices.ContainsFunc(g.members, func(m consumerMember) bool { return m.classic == nil })
}

// downgrade makes the group a classic one whose members have what they had, and rebalances (convertToClassicGroup).
func (g *group) downgrade() {
	k, was := g.k, g.consumer
	t := change{k: k, g: g}
	for i := range was.members {
		for _, key := range []int16{keyAssigned, keyTarget, keyMember} {
			t.note(memberKey(key, g.name, was.members[i].id), nil)
		}
	}
	for _, key := range g.keys() {
		t.note(groupKey(key, g.name), nil)
	}
	g.consumer, g.generation, g.state = nil, was.epoch, stable
	for i := range was.members {
		o := &was.members[i]
		m := &member{g: g, id: o.id, instance: o.instance, client: o.client, session: o.classic.session, rebalance: o.rebalance,
			protocols: o.classic.protocols, assigned: writeAssignment(o.target), synced: true}
		k.track(m)
		m.touch()
		g.members = append(g.members, m)
	}
	g.leader, g.protocol = g.members[0].id, g.vote()
	t.note(groupKey(keyGroup, g.name), g.value(k.env.Wall()))
	t.commit(func(wire.Error) {})
	if g.consumer != nil { // the log refused it
		g.retire()
		g.watch()
		return
	}
	g.prepare()
}

// joinAmong is a JoinGroup to a group with the consumer protocol (classicGroupJoinToConsumerGroup): the member gets its
// epoch at once as its generation, for there is nobody to wait for, and fetches its partitions with SyncGroup.
func (g *group) joinAmong(c *sim.Conn, req *wire.JoinGroupRequest) {
	k := g.k
	answer := func(r *wire.JoinGroupResponse) {
		r.Corr = req.Corr
		k.env.Reply(c, r)
	}
	topics, owned, ok := readSubscription(req.Protocols)
	t := change{k: k, g: g}
	id, e := req.Member, wire.None
	switch {
	case k.cfg.RefusesClassic || !ok || !g.consumer.supports(req.Protocols, id):
		e = wire.InconsistentGroupProtocol
	case id == "" && req.Instance == "":
		id, e = wire.RandomUUID(k.env.Rand()), wire.MemberIDRequired
	default:
		id, e = t.admitClassic(id, req.Instance)
	}
	if e != wire.None {
		answer(&wire.JoinGroupResponse{Err: e, Generation: -1, Member: id})
		return
	}
	side := &classicSide{sim.Time(req.SessionTimeoutMs) * sim.Millisecond, req.Protocols}
	m := t.advance(id, memberUpdate{instance: req.Instance, client: req.Client, topics: topics, owned: owned, classic: side,
		rebalance: sim.Time(req.RebalanceTimeoutMs) * sim.Millisecond})
	m.session, m.stepBy = k.env.Now()+side.session, k.env.Now()+m.rebalance
	r := &wire.JoinGroupResponse{Generation: m.epoch, Protocol: req.Protocols[0].Name, Member: id}
	t.commit(func(e wire.Error) {
		if e != wire.None {
			r = &wire.JoinGroupResponse{Err: e, Generation: -1, Member: id}
		}
		answer(r)
	})
	g.changed()
}

// admitClassic finds the member that joins, or lets a new one in. A static member takes its old place, whichever
// protocol it spoke before.
func (t *change) admitClassic(id, instance string) (string, wire.Error) {
	old := t.g.consumer.static(instance)
	switch {
	case id == "":
		id = wire.RandomUUID(t.k.env.Rand())
		if old != nil {
			t.replace(*old, id)
		}
	case instance != "" && old == nil:
		return id, wire.UnknownMemberID
	case instance != "" && old.id != id:
		return id, wire.FencedInstanceID
	}
	return id, wire.None
}

// supports says whether a member with these protocols can live with the others that are classic (supportsClassicProtocols).
func (g *consumerGroup) supports(p []wire.Protocol, id string) bool {
	return slices.ContainsFunc(p, func(p wire.Protocol) bool {
		return !slices.ContainsFunc(g.members, func(m consumerMember) bool {
			return m.classic != nil && m.id != id &&
				!slices.ContainsFunc(m.classic.protocols, func(q wire.Protocol) bool { return q.Name == p.Name })
		})
	})
}

// among finds a member with the classic protocol for SyncGroup and Heartbeat, at its generation.
func (g *group) among(id, instance string, generation int32) (*consumerMember, wire.Error) {
	m := g.consumer.member(id)
	if s := g.consumer.static(instance); s != nil && s.id != id {
		return nil, wire.FencedInstanceID
	}
	switch {
	case m == nil || m.classic == nil:
		return nil, wire.UnknownMemberID
	case m.epoch != generation:
		return nil, wire.IllegalGeneration
	}
	m.session = g.k.env.Now() + m.classic.session
	return m, wire.None
}

// callBack tells a member to join again, within its rebalance time-out.
func (g *group) callBack(m *consumerMember) wire.Error {
	if m.stepBy == 0 {
		m.stepBy = g.k.env.Now() + m.rebalance
	}
	return wire.RebalanceInProgress
}

// syncAmong is a SyncGroup to a group with the consumer protocol (classicGroupSyncToConsumerGroup).
func (g *group) syncAmong(c *sim.Conn, req *wire.SyncGroupRequest) {
	m, e := g.among(req.Member, req.Instance, req.Generation)
	r := &wire.SyncGroupResponse{Protocol: req.Protocol}
	switch {
	case e != wire.None:
	case g.consumer.epoch > m.epoch && m.state != unrevoked:
		e = g.callBack(m)
	default:
		m.stepBy = 0
		r.Data = writeAssignment(m.assigned)
	}
	t := change{k: g.k, g: g}
	t.commit(func(late wire.Error) {
		if e = cmp.Or(e, late); e != wire.None {
			r = &wire.SyncGroupResponse{Err: e}
		}
		r.Corr = req.Corr
		g.k.env.Reply(c, r)
	})
	g.watch()
}

// beatAmong is a Heartbeat to a group with the consumer protocol (classicGroupHeartbeatToConsumerGroup): the member joins
// again when there is a new assignment, when it has to give something up, or when what it waits for is free.
func (g *group) beatAmong(c *sim.Conn, req *wire.HeartbeatRequest) {
	m, e := g.among(req.Member, req.Instance, req.Generation)
	if e == wire.None && (m.epoch < g.consumer.epoch || m.state == unrevoked || m.state == unreleased && !g.consumer.waits(m)) {
		e = g.callBack(m)
	}
	g.k.env.Reply(c, &wire.HeartbeatResponse{RespHeader: wire.RespHeader{Corr: req.Corr}, Err: e})
	g.watch()
}

// waits says that somebody still holds what a member is to get (waitingOnUnreleasedPartition).
func (g *consumerGroup) waits(m *consumerMember) bool {
	return slices.ContainsFunc(m.target, func(tp wire.TopicPartition) bool { return !slices.Contains(m.assigned, tp) && g.held(tp) })
}

// leaveAmong is a LeaveGroup of a member with the classic protocol (classicGroupLeaveToConsumerGroup).
func (g *group) leaveAmong(c *sim.Conn, req *wire.LeaveGroupRequest) {
	r := &wire.LeaveGroupResponse{RespHeader: wire.RespHeader{Corr: req.Corr}, Member: req.Member, Err: wire.UnknownMemberID}
	t := change{k: g.k, g: g}
	if m := g.consumer.member(req.Member); m != nil && m.classic != nil {
		r.Err = wire.None
		g.k.env.Emit("group-member-left", g.name, sim.Verbatim(m.client))
		t.fence(m.id)
	}
	t.commit(func(e wire.Error) {
		r.Err = cmp.Or(r.Err, e)
		g.k.env.Reply(c, r)
	})
	g.changed()
}

// readSubscription reads the topics and the owned partitions from a member's first protocol
// (ConsumerProtocolSubscription.json).
func readSubscription(p []wire.Protocol) (topics []string, owned []wire.TopicPartition, ok bool) {
	if len(p) == 0 {
		return nil, nil, false
	}
	r := reader{b: p[0].Metadata}
	version := r.int16()
	for n := r.int32(); n > 0 && !r.bad; n-- {
		topics = append(topics, r.string())
	}
	r.bytes()
	owned = []wire.TopicPartition{}
	if version > 0 {
		owned = append(owned, r.plainPartitions()...)
	}
	return topics, owned, !r.bad && len(topics) > 0
}

// readAssignment reads a ConsumerProtocolAssignment; no bytes: none.
func readAssignment(b []byte) []wire.TopicPartition {
	r := reader{b: b}
	r.int16()
	list := r.plainPartitions()
	if r.bad {
		return nil
	}
	return list
}

// plainPartitions reads partitions below the names of their topics.
func (r *reader) plainPartitions() []wire.TopicPartition {
	var list []wire.TopicPartition
	for n := r.int32(); n > 0 && !r.bad; n-- {
		topic := r.string()
		for m := r.int32(); m > 0 && !r.bad; m-- {
			list = append(list, wire.TopicPartition{Topic: topic, Partition: r.int32()})
		}
	}
	slices.SortFunc(list, wire.TopicPartition.Compare)
	return list
}

// writeAssignment is a ConsumerProtocolAssignment v3 without user data.
func writeAssignment(list []wire.TopicPartition) []byte {
	runs := byTopic(list)
	b := putInt32(putInt16(nil, 3), int32(len(runs)))
	for _, run := range runs {
		b = putInt32(putString(b, run[0].Topic), int32(len(run)))
		for _, tp := range run {
			b = putInt32(b, tp.Partition)
		}
	}
	return putInt32(b, -1)
}
