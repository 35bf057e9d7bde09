package spelling

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDescribe(t *testing.T) {
	for set, want := range map[string]string{
		"producer.pollNameServerInterval=5000 consumer.pollNameServerInterval=5000": "pollNameServerInterval=5000 in the clients",
		"brokerGroups=2 producer.sendLatencyFaultEnable=true":                       "2 broker groups + sendLatencyFaultEnable=true in the producers",
		"broker.brokerRole=SYNC_MASTER broker.inSyncReplicas=2":                     "brokerRole=SYNC_MASTER on the masters + inSyncReplicas=2 on the brokers",
		"broker.diskSpaceCleanForciblyRatio=50":                                     "-Drocketmq.broker.diskSpaceCleanForciblyRatio=0.5 on the brokers",
		"broker.broker.session.timeout.ms=4000":                                     "broker.session.timeout.ms=4000 on the controllers",
		"producer.stay=false consumer.stay=false":                                   "letting clients reconnect to any node",
	} {
		var changes []Change
		for change := range strings.FieldsSeq(set) {
			changes = append(changes, Parse(change))
		}
		require.Equal(t, want, Describe("4.9.8", changes).En)
	}
}
