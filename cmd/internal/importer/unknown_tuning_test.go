package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTuningLeavesAnAuditCertain(t *testing.T) {
	for setting, isUncertain := range map[string]bool{"serverPooledByteBufAllocatorEnable=true": false, "duplicationEnable=true": true} {
		inv, err := Read([]File{{Name: "broker.conf", Data: []byte("brokerName=a\n" + setting + "\n")}}, Options{Version: "5.3"})
		require.NoError(t, err)
		require.Equal(t, isUncertain, len(inv.Clusters[0].Reading.Unread) > 0, "%s: %v", setting, inv.Clusters[0].Reading.Unread)
	}
}
