package gate

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
)

func TestTopicsWithDotsKeepTheirNames(t *testing.T) {
	declare := func(topic string) edits {
		return edits{func(c *auditedCluster) {
			c.Record.Topics[topic] = []int{1}
			c.Record.Settings["streams."+topic+".replication.factor"] = auditrecord.SimulatedSetting{Value: "3", Topic: topic}
		}}
	}

	summary := CompareAudits(auditWith(declare("shop.old")), auditWith(declare("shop.new"))).Markdown("en", false, CommentLimit)
	require.Regexp(t, "`streams.shop.new` .*added.*\n.*`streams.shop.old` .*removed", summary)
}

func TestAnotherCoordinationInventsNoServers(t *testing.T) {
	coordinate := func(kind, key, count string) edits {
		return edits{func(c *auditedCluster) {
			c.Record.Settings["coordination"] = auditrecord.SimulatedSetting{Value: kind}
			c.Record.Settings[key] = auditrecord.SimulatedSetting{Value: count, Default: "3"}
		}}
	}

	var changes []string
	for _, d := range CompareAudits(auditWith(coordinate("zookeeper", "zookeepers", "1")), auditWith(coordinate("kraft", "controllers", "combined"))).Differences {
		changes = append(changes, d.Key+": "+d.Base+" -> "+d.New)
	}
	require.Equal(t, []string{"kafka.controllers:  -> combined", "kafka.coordination: zookeeper -> kraft"}, changes)
}
