package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Each line was tried on RabbitMQ 4.2.5.
func TestValuesOfRabbitMQ(t *testing.T) {
	for line, want := range map[string]string{
		`disk_free_limit.relative = 2`:            "needs a decimal point",
		`heartbeat = "30"`:                        "quotation marks.*does not start",
		`cluster_partition_handling = "autoheal"`: "quotation marks.*does not start",
		`cluster_partition_handling = 'autoheal'`: "^0 settings",
		`disk_free_limit.absolute = 1.5GB`:        "the default is simulated",
		`disk_free_limit.absolute = "2GB"`:        "the default is simulated",
		`disk_free_limit.absolute = 2 GB`:         "the default is simulated",
	} {
		_, notes := importedFrom(t, "rabbitmq.conf", line)
		require.Regexp(t, want, notes, line)
	}
}
