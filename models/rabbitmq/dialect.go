package rabbitmq

import (
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
)

var dialect = blocker.Dialect{
	Errors:  map[string]blocker.Kind{"basic.return": blocker.Unroutable, "basic.nack": blocker.QueueFull},
	Limited: limited,
}

// limited names the argument or the policy key by which a queue has a limit. If both are set, the lower one holds.
func limited(c blocker.Cause, limit string, set *models.Resolved) blocker.Cause {
	switch key := strings.TrimPrefix(limit, "x-"); key {
	case "consumer-timeout", "delivery-limit", "max-length", "max-length-bytes", "message-ttl":
		argument := "x-" + key
		if set.IsSet(models.Policy, key) && (!set.IsSet(models.Queue, argument) || set.Int(models.Policy, key) < set.Int(models.Queue, argument)) {
			return c.Set(set, models.Policy, key)
		}
		return c.Set(set, models.Queue, argument)
	}
	return c
}
