package importer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
)

func TestAByteOrderMarkIsReadAsTheBrokerReadsIt(t *testing.T) {
	const (
		mark, ignored = "\ufeff", "the server ignores its first setting"
		minISR, kafka = "min.insync.replicas=2\n", "broker.id=1\nzookeeper.connect=zk:2181\ndefault.replication.factor=3\n"
		mounting      = "services:\n  mq:\n    image: rabbitmq:%s\n    volumes: [./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf]\n"
		rocket        = "services:\n  a:\n    image: apache/rocketmq:5.3.3\n    command: sh mqbroker -c /b.conf\n    volumes: [./b.conf:/b.conf]\n"
		variables     = "services:\n  k:\n    image: apache/kafka:4.1.0\n    env_file: k.conf\n"
	)
	for name, c := range map[string]struct {
		files       []string
		setting     string
		isSimulated bool
		fault       string
	}{
		"Kafka":           {[]string{"server.properties", mark + minISR + kafka}, "min.insync.replicas: 2", false, ignored + ", min.insync.replicas"},
		"after a comment": {[]string{"server.properties", mark + "# ours\n" + minISR + kafka}, "min.insync.replicas: 2", true, ""},
		"set again":       {[]string{"server.properties", mark + minISR + kafka + minISR}, "min.insync.replicas: 2", true, ""},
		"UTF-16":          {[]string{"server.properties", inUTF16(t, mark+minISR+kafka, false)}, "min.insync.replicas: 2", true, "can read none of it"},
		"RocketMQ":        {[]string{"compose.yml", rocket, "b.conf", mark + "flushDiskType=SYNC_FLUSH\nbrokerName=a\n"}, "SYNC_FLUSH", false, ignored},
		"Compose's own":   {[]string{"compose.yml", mark + variables, "k.conf", mark + "KAFKA_LOG_RETENTION_HOURS=7\n"}, "log.retention.hours: 7", true, ""},
		"RabbitMQ 3.13":   {[]string{"compose.yml", fmt.Sprintf(mounting, "3.13"), "rabbitmq.conf", mark + "heartbeat = 7\n"}, "heartbeat: 7", true, "cannot parse"},
		"RabbitMQ 4.2":    {[]string{"compose.yml", fmt.Sprintf(mounting, "4.2"), "rabbitmq.conf", mark + "heartbeat = 7\n"}, "heartbeat: 7", true, ""},
	} {
		scenario, notes := importedFrom(t, c.files...)
		assert.Equal(t, c.isSimulated, strings.Contains(scenario, c.setting), "%s\n%s%s", name, notes, scenario)
		assert.NotContains(t, notes, "unread", name)
		if c.fault == "" {
			assert.NotRegexp(t, "byte-order mark|UTF-16", notes, name)
		} else {
			assert.Contains(t, notes, c.fault, name)
		}
	}
}

// The audit refuses a fix that adds a fault.
func TestAnIgnoredSettingCanBeSetAgain(t *testing.T) {
	inv, err := Read([]File{{"server.properties", []byte("\ufeffmin.insync.replicas=2\nbroker.id=1\nzookeeper.connect=zk:2181\n")}}, Options{Nodes: 3})
	require.NoError(t, err)
	c := inv.Clusters[0]
	require.Equal(t, "ignored-setting", c.Facts[0].Kind)
	require.Empty(t, c.With(models.Broker, "min.insync.replicas", "2").Recheck())
}
