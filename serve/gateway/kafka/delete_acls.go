package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func (k *call) deleteACLs(q *kmsg.DeleteACLsRequest) {
	refused := kmsg.DeleteACLsResponseResult{ErrorCode: int16(securityDisabled), ErrorMessage: new(noAuthorizer)}
	k.c.look(func() {
		k.answer(&kmsg.DeleteACLsResponse{Results: slices.Repeat([]kmsg.DeleteACLsResponseResult{refused}, len(q.Filters))})
	})
}
