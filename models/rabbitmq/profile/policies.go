package profile

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// checksAtDeclaration is the first release that checks the keys when a queue is declared. Earlier ones give a new queue any policy,
// and check only when policies change, which is not modelled (rabbit_amqqueue:is_policy_applicable).
const checksAtDeclaration = "3.9.15"

// unsupported is unsupported_policies in capabilities/0 of rabbit_classic_queue, rabbit_quorum_queue and rabbit_stream_queue.
var unsupported = []struct{ types, since, until, keys string }{
	{"quorum stream", "", "", "ha-mode ha-params ha-sync-mode ha-sync-batch-size ha-promote-on-shutdown ha-promote-on-failure"},
	{"quorum stream", checksAtDeclaration, "", "queue-mode queue-master-locator"},
	{"classic quorum", checksAtDeclaration, "", "max-age stream-max-segment-size-bytes initial-cluster-size"},
	{"classic", checksAtDeclaration, "4.0", "queue-leader-locator"},
	{"classic", "3.10", "", "delivery-limit dead-letter-strategy"},
	{"classic", "3.12.7", "", "max-in-memory-length max-in-memory-bytes target-group-size"},
	{"quorum", checksAtDeclaration, "3.10", "message-ttl queue-leader-locator"},
	{"stream", checksAtDeclaration, "", "expires message-ttl dead-letter-exchange dead-letter-routing-key dead-letter-strategy"},
	{"stream", checksAtDeclaration, "", "max-length max-in-memory-length max-in-memory-bytes overflow delivery-limit"},
	{"stream", "3.12.7", "", "target-group-size"},
}

// FindUnsupported returns the keys of a policy that a type of queue does not support. With any such key the whole policy
// does not match the queue, and the next one is tried (rabbit_policy:matches).
func FindUnsupported(version, queueType string, policy models.Settings) (keys []string) {
	for _, row := range unsupported {
		holds := models.CompareVersions(version, row.since) >= 0 && (row.until == "" || models.CompareVersions(version, row.until) < 0)
		if !holds || !strings.Contains(row.types, cmp.Or(queueType, "classic")) {
			continue
		}
		for key := range strings.FieldsSeq(row.keys) {
			if _, ok := policy.Get(key); ok {
				keys = append(keys, key)
			}
		}
	}
	return keys
}

// DescribeIgnored is the warning about a policy with such a key.
func DescribeIgnored(queueType, key string) i18n.Text {
	return i18n.Textf("RabbitMQ ignores the whole policy for %s queues, because they do not support %s", cmp.Or(queueType, "classic"), key)
}

func ignoresPolicy(queue *models.Resolved, policy models.Settings) bool {
	return len(FindUnsupported(queue.Version(), queue.Str(models.Queue, "x-queue-type"), policy)) > 0
}

// warnOfIgnoredPolicies is silent about a system's policy that applies to some streams, and has nothing for the others.
func (c *checker) warnOfIgnoredPolicies(streams []models.Stream) {
	used := slices.ContainsFunc(streams, func(s models.Stream) bool { return len(c.r.SelectPolicy(&s)) > 0 })
	for _, s := range streams {
		kind := c.r.With(models.Queue, s.Queue).Str(models.Queue, "x-queue-type")
		policy := c.sys.Sections[models.Policy].With(s.Policy)
		keys := FindUnsupported(c.r.Version(), kind, policy)
		if len(keys) == 0 || (used && len(s.Policy) == 0 && len(keys) == len(policy)) {
			continue
		}

		path := "policy." + keys[0]
		if len(s.Policy) > 0 {
			path = "streams[" + s.Name + "]." + path
		}
		c.add(models.Problem{Pos: c.place(policy, keys[0]), Path: path, Warn: true}.With(DescribeIgnored(kind, keys[0])))
	}
}
