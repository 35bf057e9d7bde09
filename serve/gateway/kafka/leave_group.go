package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// leave ends memberships. An operator names static members by their group.instance.id alone.
func (k *call) leave(q *kmsg.LeaveGroupRequest) {
	k.g.noteLeave(k.c.Client, q.Group)
	members := q.Members
	if k.version < 3 {
		members = []kmsg.LeaveGroupRequestMember{{MemberID: q.MemberID}}
	}
	if k.crowded(len(members)) {
		return
	}
	r := kmsg.NewPtrLeaveGroupResponse()
	var next func(i int)
	next = func(i int) {
		if i == len(members) {
			if k.version < 3 {
				r.ErrorCode, r.Members = r.Members[0].ErrorCode, nil
			}
			k.answer(r)
			return
		}
		id := members[i].MemberID
		if id == "" && members[i].InstanceID != nil {
			id = k.static(q.Group, *members[i].InstanceID)
		}
		k.c.ask(&wire.LeaveGroupRequest{Group: q.Group, Member: id}, func(a wire.Response) {
			one := kmsg.NewLeaveGroupResponseMember()
			one.MemberID, one.InstanceID, one.ErrorCode = members[i].MemberID, members[i].InstanceID, int16(a.(*wire.LeaveGroupResponse).Err)
			r.Members = append(r.Members, one)
			next(i + 1)
		})
	}
	if len(members) == 0 {
		k.answerAfterLook(r)
		return
	}
	next(0)
}

// static is the present member id of a group.instance.id.
func (k *call) static(name, instance string) string {
	if groups := k.g.c.Groups(k.c.broker); groups != nil {
		d, _ := groups.Describe(name)
		for _, m := range d.Members {
			if m.Instance == instance {
				return m.ID
			}
		}
	}
	return ""
}
