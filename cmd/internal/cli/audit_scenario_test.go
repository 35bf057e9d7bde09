package cli

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

func loadCluster(t *testing.T, producers, system string) *importer.Cluster {
	sc, problems := scenarios.Load("s.yaml", []byte("{name: s, duration: 5s, streams: [{name: t, producers: ["+producers+"]}], systems: {"+system+"}}"))
	require.Empty(t, problems)
	return clusterOfScenario(sc, sc.Systems[0])
}

func TestAnAuditTakesTheSettingsThatAllProducersShare(t *testing.T) {
	c := loadCluster(t, "{rate: 1, tags: a, sendMsgTimeout: 500}, {rate: 1, tags: a, sendMsgTimeout: 500, retryTimesWhenSendFailed: 0}", "rocketmq: {}")
	require.Len(t, c.Settings[models.ProducerSection], 1, "tags belong to the load")
	require.Equal(t, "500", c.Setting(models.ProducerSection, "sendMsgTimeout").Value)
	require.Equal(t, "retryTimesWhenSendFailed", c.Reading.Unread[0].Name)
}

func TestTheZonesOfAScenarioFailInItsAudit(t *testing.T) {
	testflag.Long(t)
	for zones, losesMajority := range map[string]bool{"a, b, c": false, "a, b": true} {
		c := loadCluster(t, "{rate: 1}", `kafka: {version: "4.1", topic: {min.insync.replicas: 2}, zones: [`+zones+"]}")
		r, err := audit.Run(t.Context(), []*importer.Cluster{c}, audit.Options{Brief: true})
		require.NoError(t, err)
		require.Equal(t, losesMajority, slices.ContainsFunc(r.Clusters[0].Events, func(e auditrecord.Event) bool { return e.Writes.IsNever() && !e.LossOnly }), zones)
	}
}
