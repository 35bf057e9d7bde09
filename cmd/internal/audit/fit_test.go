package audit

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
)

func TestAssumedLoadSuitsTheSettings(t *testing.T) {
	for _, file := range []string{
		kraft + "log.cleanup.policy=compact\nlog.roll.ms=2000\nlog.cleaner.backoff.ms=1000",
		kraft + "message.max.bytes=1000",
		kraft + "group.initial.rebalance.delay.ms=30000",
		kraft + "auto.create.topics.enable=false\nmin.insync.replicas=2",
		"producer.properties\nbootstrap.servers=a:9092\nmax.request.size=500",
		"broker.conf\nbrokerName=a\nmaxMessageSize=512",
		"rabbitmq.conf\nmax_message_size=512",
		"rabbitmq.conf\ndisk_free_limit.absolute=500GB",
		"rabbitmq.conf\ntotal_memory_available_override_value=128GB\nvm_memory_high_watermark.absolute=1GB",
		"rabbitmq.conf\ntotal_memory_available_override_value=80GB\nvm_memory_high_watermark.absolute=150MB",
		"rabbitmq.conf\nvm_memory_high_watermark.relative=0.01",
	} {
		p := read(t, importer.Options{Version: map[bool]string{true: "3.6"}[strings.HasPrefix(file, kraft)]}, file)
		healthy, err := sharedPlayer.play(t.Context(), p, &p.failures()[0])
		require.NoError(t, err, file)
		require.Empty(t, healthy[0].effects, file)
		require.Zero(t, healthy[0].unplayed, file)
	}
}
