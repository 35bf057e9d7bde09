package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) findCoordinator(q *kmsg.FindCoordinatorRequest) {
	names := q.CoordinatorKeys
	if k.version < 4 {
		names = []string{q.CoordinatorKey}
	}
	if k.crowded(len(names)) {
		return
	}
	r := kmsg.NewPtrFindCoordinatorResponse()
	var next func(i int)
	next = func(i int) {
		if i == len(names) {
			if k.version < 4 {
				one := r.Coordinators[0]
				r.ErrorCode, r.NodeID, r.Host, r.Port, r.Coordinators = one.ErrorCode, one.NodeID, one.Host, one.Port, nil
			}
			k.answer(r)
			return
		}
		if q.CoordinatorType == 0 { // a consumer that has lost all other connections shows that it still tries
			k.g.account.readers.NoteMember(k.c.Conn, names[i])
		}
		k.c.ask(&wire.FindCoordinatorRequest{Group: names[i], Transactional: q.CoordinatorType == 1}, func(a wire.Response) {
			m := a.(*wire.FindCoordinatorResponse)
			one := kmsg.NewFindCoordinatorResponseCoordinator()
			one.Key, one.ErrorCode, one.NodeID, one.Port = names[i], int16(m.Err), m.Node.ID, -1
			if q.CoordinatorType != 0 && q.CoordinatorType != 1 { // neither a group nor a transaction
				one.ErrorCode, one.NodeID = int16(wire.InvalidRequest), -1
			} else if m.Err == wire.None {
				at := k.c.at(m.Node.ID)
				one.Host, one.Port = at.Host, at.Port
			}
			r.Coordinators = append(r.Coordinators, one)
			next(i + 1)
		})
	}
	if len(names) == 0 {
		k.answerAfterLook(r)
		return
	}
	next(0)
}
