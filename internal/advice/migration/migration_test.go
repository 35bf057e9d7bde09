package migration

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
)

func TestAReversibleChangeIsNoPlan(t *testing.T) {
	for _, change := range []string{"broker.heartbeat=10", "topic.replication.factor=3", "policy.ha-sync-mode=automatic", "producer.acks=all",
		"hosts.broker-1.broker.rack=a", "/streams[0].consumers[0].count=6", "/duration=60s", "/streams[1]={name: a, partitions: 1}"} {
		require.Nil(t, Describe("kafka", models.Cure{Set: []string{change}}), change)
	}
}

func TestAPlanHasItsGoalAndTheVendorsPage(t *testing.T) {
	for _, c := range []struct {
		platform, set, goal, page string
		clients                   bool
	}{
		{"kafka", "brokers=3 topic.replication.factor=3 producer.acks=all", "3 brokers and replication factor 3", "expanding-your-cluster", false},
		{Strimzi, "controllers=3", "3 controllers", "strimzi.io", false},
		{"rocketmq", "mode=dledger slaves=2", "automatic failover with DLedger and 2 slaves per master", "dledger", false},
		{"rocketmq", "version=5.3", "an upgrade of the brokers to 5.3", "release-notes", false},
		{"rocketmq", "version=5.3", "an upgrade of the client libraries to 5.3", "sdk", true},
		{"rabbitmq", "queue.durable=true", "new queues with durable=true", "docs/queues", false},
	} {
		plan := Describe(c.platform, models.Cure{Set: strings.Fields(c.set), UpgradesClients: c.clients})
		require.Equal(t, c.goal, plan.Goal.En)
		require.Len(t, plan.Links, 1)
		require.Contains(t, plan.Links[0], c.page)
	}
	require.True(t, IsPlan(models.Cure{Set: []string{"/workload.partitionsPerTopic=8"}}), "partitions cannot be removed")
}
