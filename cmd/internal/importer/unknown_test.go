package importer

import (
	"testing"

	"github.com/mqsim/mqsim/models"
	"github.com/stretchr/testify/require"
)

func TestHintsKeepTheMeaning(t *testing.T) {
	names := []string{"log.retention.ms", "advertised.port", "min.insync.replicas", "flushDiskType", "group.max.session.timeout.ms"}
	for name, want := range map[string]string{
		"local.retention.ms": "", "log.retention.days": "", "log.retention.s": "", "advertised.host": "", "group.min.session.timeout.ms": "",
		"min.insync.replica": "min.insync.replicas", "min.in.sync.replicas": "min.insync.replicas", "flushDsikType": "flushDiskType",
		"log.retension.ms": "log.retention.ms",
	} {
		require.Equal(t, want, models.Misspelt(name, names), name)
	}
}

func TestARetryQueueOfAPolicyIsNotTheMainQueue(t *testing.T) {
	inv, err := Read([]File{{"definitions.json", []byte(`{"queues": [{"name": "wait"}, {"name": "work"}], "policies": [
		{"name": "a", "pattern": "work", "definition": {"dead-letter-exchange": "", "dead-letter-routing-key": "wait"}},
		{"name": "b", "pattern": "wait", "definition": {"message-ttl": 5000, "dead-letter-exchange": "", "dead-letter-routing-key": "work"}}]}`)}}, Options{})
	require.NoError(t, err)
	for _, s := range inv.Clusters[0].Streams {
		require.Equal(t, s.Name == "wait", s.Dead, s.Name)
	}
}

func TestMisspeltPrefix(t *testing.T) {
	require.Contains(t, composeWarnings(t, "  k: {image: apache/kafka, environment: [KAFAK_NUM_IO_THREADS=2]}"), "misspelling of KAFKA_")
	require.NotContains(t, composeWarnings(t, "  k: {image: apache/kafka, environment: [KAFKA2_NUM_IO_THREADS=2]}"), "misspelling")
}
