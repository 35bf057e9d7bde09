package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/group"
	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) describeGroups(q *kmsg.DescribeGroupsRequest) {
	k.c.look(func() {
		r := kmsg.NewPtrDescribeGroupsResponse()
		groups := k.g.c.Groups(k.c.broker)
		for _, name := range q.Groups {
			one := kmsg.NewDescribeGroupsResponseGroup()
			one.Group = name
			d, e := group.Description{}, wire.CoordinatorNotAvailable
			if groups != nil {
				d, e = groups.Describe(name)
			}
			if q.IncludeAuthorizedOperations {
				one.AuthorizedOperations = groupOperations
			}
			if e == wire.None && d.Consumer { // ConsumerGroupDescribe is for such groups
				d = group.Description{State: "Dead"}
			}
			if e == wire.None && d.State == "Dead" && k.version >= 6 { // KIP-1043
				e, one.ErrorMessage = wire.GroupIDNotFound, new("Group "+name+" not found.")
			}
			if d.State != "Stable" {
				d.Protocol = ""
			}
			one.ErrorCode, one.State, one.Protocol = int16(e), d.State, d.Protocol
			if e == wire.None && d.State != "Dead" {
				one.ProtocolType = k.g.protocolTypes[name]
			}
			for _, m := range d.Members {
				o := kmsg.NewDescribeGroupsResponseGroupMember()
				o.MemberID, o.InstanceID, o.ClientID, o.ClientHost = m.ID, orNull(m.Instance), m.Client, "/127.0.0.1"
				if d.State == "Stable" {
					o.ProtocolMetadata, o.MemberAssignment = m.Metadata, m.Assigned
				}
				one.Members = append(one.Members, o)
			}
			r.Groups = append(r.Groups, one)
		}
		k.answer(r)
	})
}
