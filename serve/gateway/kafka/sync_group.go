package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) sync(q *kmsg.SyncGroupRequest) {
	m := &wire.SyncGroupRequest{Group: q.Group, Generation: q.Generation, Member: q.MemberID, Instance: word(q.InstanceID), Protocol: word(q.Protocol)}
	for _, a := range q.GroupAssignment {
		m.Assignments = append(m.Assignments, wire.Assignment{Member: a.MemberID, Data: a.MemberAssignment})
	}
	k.c.ask(m, func(a wire.Response) {
		x, r := a.(*wire.SyncGroupResponse), kmsg.NewPtrSyncGroupResponse()
		r.ErrorCode, r.MemberAssignment = int16(x.Err), x.Data
		if x.Err == wire.None {
			kind := k.g.protocolTypes[q.Group]
			r.ProtocolType, r.Protocol = &kind, &x.Protocol
			if x.Protocol == "" {
				r.Protocol = q.Protocol
			}
		}
		if r.MemberAssignment == nil {
			r.MemberAssignment = []byte{}
		}
		k.answer(r)
	})
}
