package inputs

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

func loadCluster(t *testing.T, producers, system string) *importer.Cluster {
	sc, problems := scenarios.Load("s.yaml", []byte("{name: s, duration: 5s, streams: [{name: t, producers: ["+producers+"]}], systems: {"+system+"}}"))
	require.Empty(t, problems)
	return ClusterOf(sc, sc.Systems[0])
}

func TestAnAuditTakesTheSettingsThatAllProducersShare(t *testing.T) {
	c := loadCluster(t, "{rate: 1, tags: a, sendMsgTimeout: 500}, {rate: 1, tags: a, sendMsgTimeout: 500, retryTimesWhenSendFailed: 0}", "rocketmq: {}")
	require.Len(t, c.Settings[models.ProducerSection], 1, "tags belong to the load")
	require.Equal(t, "500", c.Setting(models.ProducerSection, "sendMsgTimeout").Value)
	require.Equal(t, "retryTimesWhenSendFailed", c.Reading.Unread[0].Name)
}
