package audit

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

func TestAutomaticTopicsBesideNamedOnes(t *testing.T) {
	testflag.Long(t)
	with := func(setting string) *plan {
		return read(t, importer.Options{Nodes: 3, Version: "3.6"}, "server.properties\nzookeeper.connect=a:2181,b:2181,c:2181\n"+setting,
			"topics.sh\nkafka-topics.sh --bootstrap-server a:9092 --create --topic orders --replication-factor 3")
	}
	for _, setting := range []string{"auto.create.topics.enable=false", "default.replication.factor=3", "min.insync.replicas=2"} {
		require.Len(t, with(setting).kinds, 1, setting)
	}
	f := audited(t, with(""), 0).Findings[0]
	require.True(t, f.Loss)
	require.Equal(t, automaticTopics(), f.Affects)
	require.Contains(t, f.Note.En, "auto.create.topics.enable=false")
}

func TestEditedStreamsAreAudited(t *testing.T) {
	c := read(t, importer.Options{Nodes: 3}, "topics.sh\nkafka-topics.sh --create --topic orders --replication-factor 3").Cluster
	find(c.Streams[0].Settings, topicFactor).Value = "2"
	p, err := newPlan(c, Options{})
	require.NoError(t, err)
	require.Equal(t, 2, p.kinds[0].replicas)
}
