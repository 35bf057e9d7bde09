package rocketmq

import (
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
)

var dialect = blocker.Dialect{
	Errors: map[string]blocker.Kind{
		"transaction rolled back": blocker.ClientRule, "MESSAGE_ILLEGAL": blocker.Invalid, "NO_PERMISSION": blocker.Unroutable,
		"RemotingTimeoutException": blocker.Waiting, "RemotingTooMuchRequestException": blocker.Waiting,
		"DEFAULT ASYNC send call timeout": blocker.Waiting, "FLUSH_DISK_TIMEOUT": blocker.Waiting, "FLUSH_SLAVE_TIMEOUT": blocker.Waiting,
	},
	BrokerPrefix: func(queue string) string { return "broker-" + brokerGroupOf(queue) + "-" },
	RetryQueue:   func(queue, group string) string { return brokerGroupOf(queue) + "/" + client.RetryTopic(group) + "-0" },
	SameIdentity: func(a, b *models.Resolved) bool {
		return client.SharedID(a) != "" && client.SharedID(a) == client.SharedID(b)
	},
}

// brokerGroupOf returns the broker group of a queue with a name such as a/t0-2.
func brokerGroupOf(queue string) string {
	group, _, _ := strings.Cut(queue, "/")
	return group
}
