package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"
)

// noAuthorizer is the response to all ACL requests: the cluster is one without authorizer.class.name.
const noAuthorizer = "No Authorizer is configured."

func (k *call) describeACLs(*kmsg.DescribeACLsRequest) {
	k.c.look(func() {
		k.answer(&kmsg.DescribeACLsResponse{ErrorCode: int16(securityDisabled), ErrorMessage: new(noAuthorizer)})
	})
}
