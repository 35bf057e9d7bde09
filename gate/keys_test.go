package gate

import (
	"strings"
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

func TestLinesWithoutValuesShareAWarning(t *testing.T) {
	const hidden = auditrecord.Hidden
	edited := auditWith(nil)
	for _, k := range []auditrecord.Key{
		{Name: "command", Base: hidden, New: hidden, At: "c.yaml:3"}, {Name: "extra_hosts", New: hidden, At: "c.yaml:5"},
		{Name: "max.connections", New: "5", At: "c.yaml:6"}, {Name: "restart", Base: hidden, At: "c.yaml:7"}, {Name: "user", New: hidden, At: "c.yaml:30"},
	} {
		edited.Clusters[0].Source.Unsimulated = append(edited.Clusters[0].Source.Unsimulated, auditrecord.Edit{Key: k})
	}

	var named []string
	for _, n := range CompareAudits(auditWith(nil), edited).NotJudged {
		keys, _, _ := strings.Cut(n.Why.String(), ":")
		named = append(named, keys+" at "+n.at)
	}
	require.Equal(t, []string{"command has changed, extra_hosts is new at c.yaml:3", "max.connections (not set) -> 5 at c.yaml:6",
		"restart was removed at c.yaml:7", "user is new at c.yaml:30"}, named)
}
