package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

func (k *call) join(q *kmsg.JoinGroupRequest) {
	m := &wire.JoinGroupRequest{Group: q.Group, SessionTimeoutMs: q.SessionTimeoutMillis, RebalanceTimeoutMs: q.RebalanceTimeoutMillis, Member: q.MemberID, Instance: word(q.InstanceID)}
	if k.version == 0 {
		m.RebalanceTimeoutMs = q.SessionTimeoutMillis
	}
	for _, p := range q.Protocols {
		m.Protocols = append(m.Protocols, wire.Protocol{Name: p.Name, Metadata: p.Metadata})
	}
	if e := k.checkJoin(q); e != wire.None {
		r := kmsg.NewPtrJoinGroupResponse()
		r.ErrorCode, r.MemberID = int16(e), q.MemberID
		k.answerAfterLook(r)
		return
	}
	if groups := k.g.c.Groups(k.c.broker); groups != nil && groups.Owns(q.Group) {
		k.g.protocolTypes[q.Group] = q.ProtocolType
	}

	if q.ProtocolType == "consumer" && len(q.Protocols) > 0 {
		var meta kmsg.ConsumerMemberMetadata
		_ = meta.ReadFrom(q.Protocols[0].Metadata) // the topics come first, and some libraries leave out later fields
		k.g.noteJoin(k.c.Conn, q.Group, subscription{names: meta.Topics})
	}
	k.joined(q, m)
}

// checkJoin checks what the simulated coordinators do not keep: a group's protocol type, consumer or connect.
func (k *call) checkJoin(q *kmsg.JoinGroupRequest) wire.Error {
	if q.Group == "" {
		return wire.InvalidGroupID
	}
	groups, config := k.g.c.Groups(k.c.broker), k.g.c.BrokerConfig(k.c.broker)
	timeout := sim.Time(q.SessionTimeoutMillis) * sim.Millisecond
	if groups == nil || timeout < config.Time(models.Broker, "group.min.session.timeout.ms") ||
		timeout > config.Time(models.Broker, "group.max.session.timeout.ms") { // the coordinator rejects that first
		return wire.None
	}
	d, e := groups.Describe(q.Group)
	if e == wire.None && (q.ProtocolType == "" || (len(d.Members) > 0 && k.g.protocolTypes[q.Group] != q.ProtocolType)) {
		return wire.InconsistentGroupProtocol
	}
	return wire.None
}

func (k *call) joined(q *kmsg.JoinGroupRequest, m *wire.JoinGroupRequest) {
	k.c.ask(m, func(a wire.Response) {
		x, r := a.(*wire.JoinGroupResponse), kmsg.NewPtrJoinGroupResponse()
		if x.Err == wire.MemberIDRequired && k.version < 4 { // before KIP-394 clients do not know that they are to come again
			again := *m
			again.Member = x.Member
			k.joined(q, &again)
			return
		}
		r.ErrorCode, r.Generation, r.LeaderID, r.MemberID, r.SkipAssignment = int16(x.Err), x.Generation, x.Leader, x.Member, x.SkipAssignment
		if x.Err == wire.None {
			k.g.account.readers.Join(k.c.Client, q.Group)
			k.g.account.coordinatorResponds(k.c.Conn, q.Group, x.Err)
			r.ProtocolType, r.Protocol = &q.ProtocolType, &x.Protocol
		}
		for _, o := range x.Members {
			one := kmsg.NewJoinGroupResponseMember()
			one.MemberID, one.InstanceID, one.ProtocolMetadata = o.Member, orNull(o.Instance), o.Metadata
			r.Members = append(r.Members, one)
		}
		k.answer(r)
	})
}
