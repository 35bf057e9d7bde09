package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLowWatermark(t *testing.T) {
	for setting, want := range map[string]string{
		"absolute = 50MB":  "an idle node uses more memory",
		"absolute = 128MB": "^0 settings",
		"relative = 0.01":  "20GiB is assumed",
		"relative = 0.0":   "watermark of 0 blocks",
	} {
		_, notes := importedFrom(t, "rabbitmq.conf", "vm_memory_high_watermark."+setting)
		require.Regexp(t, want, notes, setting)
	}
}
