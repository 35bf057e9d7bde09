package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) deleteGroups(q *kmsg.DeleteGroupsRequest) {
	if k.crowded(len(q.Groups)) {
		return
	}
	r := kmsg.NewPtrDeleteGroupsResponse()
	var next func(i int)
	next = func(i int) {
		if i == len(q.Groups) {
			k.answer(r)
			return
		}
		k.c.ask(&wire.DeleteGroupRequest{Group: q.Groups[i]}, func(a wire.Response) {
			one := kmsg.NewDeleteGroupsResponseGroup()
			one.Group, one.ErrorCode = q.Groups[i], int16(a.(*wire.DeleteGroupResponse).Err)
			r.Groups = append(r.Groups, one)
			if one.ErrorCode == 0 {
				delete(k.g.protocolTypes, one.Group)
			}
			next(i + 1)
		})
	}
	if len(q.Groups) == 0 {
		k.answerAfterLook(r)
		return
	}
	next(0)
}
