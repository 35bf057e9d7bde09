package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) heartbeat(q *kmsg.HeartbeatRequest) {
	k.c.ask(&wire.HeartbeatRequest{Group: q.Group, Generation: q.Generation, Member: q.MemberID, Instance: word(q.InstanceID)}, func(a wire.Response) {
		r := kmsg.NewPtrHeartbeatResponse()
		e := a.(*wire.HeartbeatResponse).Err
		r.ErrorCode = int16(e)
		k.g.account.coordinatorResponds(k.c.Conn, q.Group, e)
		k.answer(r)
	})
}
