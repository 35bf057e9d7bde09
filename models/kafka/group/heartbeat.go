package group

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// ConsumerHeartbeat is GroupMetadataManager.consumerGroupHeartbeat, the one request of the consumer protocol: it joins,
// leaves, keeps the session alive, and takes the member a step further towards its target assignment.
func (k *Coordinator) ConsumerHeartbeat(c *sim.Conn, req *wire.ConsumerGroupHeartbeatRequest) {
	r := &wire.ConsumerGroupHeartbeatResponse{Member: req.Member, Epoch: req.Epoch}
	t := change{k: k}
	answer := func(e wire.Error) {
		if e != wire.None {
			r = &wire.ConsumerGroupHeartbeatResponse{Err: e}
		}
		r.Corr = req.Corr
		k.env.Reply(c, r)
	}
	e := k.check(req.Group)
	switch {
	case !k.cfg.Consumer:
		e = wire.UnsupportedVersion // KafkaApis.handleConsumerGroupHeartbeat
	case e != wire.None:
	case !valid(req):
		e = wire.InvalidRequest
	case req.Assignor != "" && !slices.Contains(k.cfg.Assignors, req.Assignor):
		e = wire.UnsupportedAssignor
	case req.Epoch < 0:
		e = t.leave(req)
	default:
		e = t.beat(req, r)
	}
	if e != wire.None {
		answer(e)
		return
	}
	t.commit(answer)
	t.g.changed()
}

// valid is throwIfConsumerGroupHeartbeatRequestIsInvalid: who joins says everything, and owns nothing.
func valid(req *wire.ConsumerGroupHeartbeatRequest) bool {
	switch {
	case req.Epoch == wire.JoinEpoch:
		return req.RebalanceTimeoutMs >= 0 && req.Owned != nil && len(req.Owned) == 0 && len(req.Topics) > 0
	case req.Epoch == wire.LeaveStaticEpoch:
		return req.Member != "" && req.Instance != ""
	}
	return req.Member != "" && req.Epoch >= wire.LeaveEpoch
}

// open finds the group. A new member makes one where there is none, and turns a classic one into one of its own kind if
// that has no members left or may be upgraded (getOrMaybeCreateConsumerGroup).
func (t *change) open(name string, create bool) wire.Error {
	g := t.k.get(name)
	switch {
	case g == nil && !create, g != nil && g.consumer == nil && !(create && (g.vacant() || t.k.cfg.Upgrade)):
		return wire.GroupIDNotFound
	case g == nil:
		g = t.k.create(name)
	}
	t.g = g
	if g.consumer == nil {
		t.upgrade()
	}
	return wire.None
}

// beat is a regular heartbeat.
func (t *change) beat(req *wire.ConsumerGroupHeartbeatRequest, r *wire.ConsumerGroupHeartbeatResponse) wire.Error {
	if e := t.open(req.Group, req.Epoch == wire.JoinEpoch); e != wire.None {
		return e
	}
	id := req.Member
	if id == "" { // until 4.0 (KIP-1082) the coordinator names the members
		id = wire.RandomUUID(t.k.env.Rand())
	}
	had, e := t.admit(id, req)
	if e != wire.None {
		return e
	}
	m := t.advance(id, memberUpdate{
		instance: req.Instance, client: req.Client, assignor: req.Assignor, topics: req.Topics, owned: req.Owned,
		rebalance: sim.Time(req.RebalanceTimeoutMs) * sim.Millisecond,
	})
	m.session = t.k.env.Now() + t.k.cfg.ConsumerSession
	r.Member, r.Epoch, r.HeartbeatIntervalMs = id, m.epoch, wire.Millis(t.k.cfg.ConsumerHeartbeat)
	full := req.RebalanceTimeoutMs >= 0 && req.Topics != nil && req.Owned != nil
	if req.Epoch == wire.JoinEpoch || full || !slices.Equal(had, m.assigned) {
		r.Assigned = append([]wire.TopicPartition{}, m.assigned...)
	}
	return wire.None
}

// memberUpdate is what a member says about itself; "", nil and less than a millisecond stand for: as before.
type memberUpdate struct {
	instance, client, assignor string
	rebalance                  sim.Time
	topics                     []string
	owned                      []wire.TopicPartition
	classic                    *classicSide // replaces what was there
}

// advance notes what a member says, has the group divided anew if that is due, and takes the member a step further
// towards its target.
func (t *change) advance(id string, s memberUpdate) *consumerMember {
	g := t.g.consumer
	asks := t.subscribe(id, s)
	if sizes := t.sizes(); !slices.Equal(sizes, g.topics) {
		t.add(groupKey(keyTopics, t.g.name), t.k.topicsValue(sizes))
		asks = true
	}
	if asks {
		t.raise()
	}
	if g.epoch > g.target && t.k.env.Now() >= g.assignAt { // canComputeNextTargetAssignment
		t.assign()
	}
	m := g.member(id)
	if next := g.step(*m, s.owned); !next.same(m) {
		t.add(memberKey(keyAssigned, t.g.name, id), t.k.assignedValue(&next))
		m.stepBy = 0
		if m.state == unrevoked {
			m.stepBy = t.k.env.Now() + m.rebalance
		}
	}
	return m
}

// admit finds the member that a heartbeat comes from, or lets a new one in, and says what it was assigned
// (getOrMaybeSubscribeDynamicConsumerGroupMember, getOrMaybeSubscribeStaticConsumerGroupMember). A static member that
// comes back takes over from the old one, but only if that one has said good-bye.
func (t *change) admit(id string, req *wire.ConsumerGroupHeartbeatRequest) ([]wire.TopicPartition, wire.Error) {
	g := t.g.consumer
	joins := req.Epoch == wire.JoinEpoch
	m := g.member(id)
	if req.Instance != "" {
		m = g.static(req.Instance)
		switch {
		case m == nil:
		case joins && m.epoch != wire.LeaveStaticEpoch && m.classic == nil:
			return nil, wire.UnreleasedInstanceID
		case joins:
			had := m.assigned
			t.replace(*m, id)
			return had, wire.None
		case m.id != id:
			return nil, wire.FencedInstanceID
		}
	}
	switch {
	case m == nil && !joins:
		return nil, wire.UnknownMemberID
	case m == nil:
		return nil, wire.None // subscribe brings it in
	case joins && !t.k.cfg.FencedStayOut:
	case req.Epoch != m.epoch && !(req.Epoch == m.previous && m.ownsAtMost(req.Owned)):
		t.k.env.Probe("kafka-group-member-fenced")
		return nil, wire.FencedMemberEpoch
	}
	return m.assigned, wire.None
}

// ownsAtMost says that a member says to own nothing but what it may read: then the answer that told it of its newest
// epoch may just have been lost (throwIfConsumerGroupMemberEpochIsInvalid).
func (m *consumerMember) ownsAtMost(owned []wire.TopicPartition) bool {
	return owned != nil && !slices.ContainsFunc(owned, func(tp wire.TopicPartition) bool { return !slices.Contains(m.assigned, tp) })
}

// replace gives a static member's place to its next incarnation (replaceMember).
func (t *change) replace(m consumerMember, id string) {
	t.remove(m.id)
	m.id, m.epoch, m.previous = id, 0, 0
	t.add(memberKey(keyMember, t.g.name, id), m.value())
	t.add(memberKey(keyTarget, t.g.name, id), putTags(t.k.putPartitions(flexible(), m.target)))
	t.add(memberKey(keyAssigned, t.g.name, id), t.k.assignedValue(&m))
}

// subscribe takes over what a heartbeat says of its member. It reports whether the member reads something else now
// (hasMemberSubscriptionChanged), or has changed the group's assignor where that counts.
func (t *change) subscribe(id string, s memberUpdate) bool {
	m := consumerMember{id: id}
	if old := t.g.consumer.member(id); old != nil {
		m = *old
	}
	old := m
	m.instance, m.client, m.assignor, m.classic = cmp.Or(s.instance, m.instance), s.client, cmp.Or(s.assignor, m.assignor), s.classic
	if s.rebalance >= sim.Millisecond {
		m.rebalance = s.rebalance
	}
	if s.topics != nil {
		m.topics = s.topics
	}
	if slices.Equal(m.value(), old.value()) {
		return false
	}
	first := t.k.cfg.Assignors[0]
	assignor := t.g.consumer.preferred(first)
	t.add(memberKey(keyMember, t.g.name, id), m.value())
	return !slices.Equal(m.topics, old.topics) || (t.k.cfg.FollowsAssignor && t.g.consumer.preferred(first) != assignor)
}

// sizes are the topics that somebody reads, as the metadata know them (computeSubscriptionMetadata).
func (t *change) sizes() []topicSize {
	var list []topicSize
	for i := range t.g.consumer.members {
		for _, name := range t.g.consumer.members[i].topics {
			known := slices.ContainsFunc(list, func(s topicSize) bool { return s.name == name })
			if n := t.k.env.Partitions(name); n > 0 && !known {
				list = append(list, topicSize{name, n})
			}
		}
	}
	slices.SortFunc(list, func(a, b topicSize) int { return cmp.Compare(a.name, b.name) })
	return list
}

// raise asks for a new assignment.
func (t *change) raise() {
	t.add(groupKey(keyEpoch, t.g.name), epochValue(t.g.consumer.epoch+1))
}

// assign computes the target assignment for the group's epoch (updateTargetAssignment).
func (t *change) assign() {
	g := t.g.consumer
	for i, target := range g.divide(g.preferred(t.k.cfg.Assignors[0])) {
		if m := &g.members[i]; !slices.Equal(target, m.target) {
			t.add(memberKey(keyTarget, t.g.name, m.id), putTags(t.k.putPartitions(flexible(), target)))
		}
	}
	t.add(groupKey(keyTargetEpoch, t.g.name), epochValue(g.epoch))
	g.assignAt = t.k.env.Now() + t.k.cfg.AssignmentInterval
	t.k.env.Emit("group-rebalance", t.g.name, sim.Rewordf("epoch %d, %d members", "epoch %d, group size %d", g.epoch, len(g.members)))
}

// leave is consumerGroupLeave. A static member that will be back keeps its partitions until its session ends.
func (t *change) leave(req *wire.ConsumerGroupHeartbeatRequest) wire.Error {
	if e := t.open(req.Group, false); e != wire.None {
		return e
	}
	m := t.g.consumer.member(req.Member)
	if req.Instance != "" {
		m = t.g.consumer.static(req.Instance)
	}
	switch {
	case m == nil:
		return wire.UnknownMemberID
	case m.id != req.Member:
		return wire.FencedInstanceID
	case req.Epoch == wire.LeaveStaticEpoch:
		away := *m
		away.epoch, away.revoking = wire.LeaveStaticEpoch, nil
		t.add(memberKey(keyAssigned, t.g.name, m.id), t.k.assignedValue(&away))
		return wire.None
	}
	t.k.env.Emit("group-member-left", t.g.name, sim.Verbatim(m.client))
	t.fence(m.id)
	return wire.None
}

// fence ends a membership (consumerGroupFenceMember). The next heartbeat of somebody else finds that the group needs
// a new assignment.
func (t *change) fence(id string) {
	t.remove(id)
	if sizes := t.sizes(); !slices.Equal(sizes, t.g.consumer.topics) {
		t.add(groupKey(keyTopics, t.g.name), t.k.topicsValue(sizes))
	}
	t.raise()
	if g := t.g.consumer; t.k.cfg.EmptyStartsAfresh && len(g.members) == 0 {
		t.add(groupKey(keyTargetEpoch, t.g.name), epochValue(g.epoch))
		g.assignAt = 0
	}
}

// remove writes a member's tombstones.
func (t *change) remove(id string) {
	for _, key := range []int16{keyAssigned, keyTarget, keyMember} {
		t.add(memberKey(key, t.g.name, id), nil)
	}
}

// writeAgain is the pause before an expiry that the log refused is tried again
// (CoordinatorRuntime.EventBasedCoordinatorTimer).
const writeAgain = 500 * sim.Millisecond

// watch arms the group's timer for the next member whose time may be over.
func (g *group) watch() {
	if g.consumer == nil {
		return
	}
	next := sim.Time(0)
	for i := range g.consumer.members {
		m := &g.consumer.members[i]
		for _, at := range []sim.Time{m.session, m.stepBy} {
			if at > 0 && (next == 0 || at < next) {
				next = at
			}
		}
	}
	if next == 0 {
		return
	}
	if now := g.k.env.Now(); next <= now {
		next = now + writeAgain
	}
	g.deadline = next
	g.arm()
}

// loaded gives the members of a group that was just read a full session (GroupMetadataManager.onLoaded).
func (g *group) loaded() {
	if g.consumer == nil {
		return
	}
	now := g.k.env.Now()
	for i := range g.consumer.members {
		m := &g.consumer.members[i]
		m.session = now + g.k.cfg.ConsumerSession
		if m.classic != nil {
			m.session = now + m.classic.session
		}
		if m.state == unrevoked {
			m.stepBy = now + m.rebalance
		}
	}
	g.watch()
}

// expireMembers removes members that were silent for a session, or kept for too long what they had to give up.
func (g *group) expireMembers() {
	now := g.k.env.Now()
	for _, m := range slices.Clone(g.consumer.members) {
		late := m.stepBy > 0 && m.stepBy <= now
		if m.session > now && !late {
			continue
		}
		why := sim.Verbatim(m.client)
		if late {
			why = sim.Rewordf("%s did not change over in time", "%s did not revoke its partitions in time", m.client)
			g.k.env.Waited("rebalance", m.client, m.stepBy-m.rebalance)
		} else {
			g.k.env.Waited("consumer-member", m.client, m.session-g.k.cfg.ConsumerSession)
		}
		g.k.env.Probe("kafka-group-session-expired")
		g.k.env.Emit("group-member-expired", g.name, why)
		t := change{k: g.k, g: g}
		t.fence(m.id)
		t.commit(func(wire.Error) {})
	}
	g.changed()
}

// mayCommit judges a commit (ConsumerGroup.validateOffsetCommit): whoever holds the partitions now has the newest epoch.
func (g *consumerGroup) mayCommit(req *wire.OffsetCommitRequest) wire.Error {
	m := g.member(req.Member)
	switch {
	case req.Generation < 0 && len(g.members) == 0:
		return wire.None
	case m == nil:
		return wire.UnknownMemberID
	case m.epoch == req.Generation:
	case m.classic != nil:
		return wire.IllegalGeneration
	default:
		return wire.StaleMemberEpoch
	}
	return wire.None
}
