package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func (k *call) createACLs(q *kmsg.CreateACLsRequest) {
	refused := kmsg.CreateACLsResponseResult{ErrorCode: int16(securityDisabled), ErrorMessage: new(noAuthorizer)}
	k.c.look(func() {
		k.answer(&kmsg.CreateACLsResponse{Results: slices.Repeat([]kmsg.CreateACLsResponseResult{refused}, len(q.Creations))})
	})
}
