package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSedOnSampleFile(t *testing.T) {
	const unread = ""
	for script, want := range map[string]string{
		`s/1@localhost:9093/1@a:9093,2@b:9093/`: "controller.quorum.voters=1@a:9093,2@b:9093",
		`s/localhost:2181/zk:2181/`:             "zookeeper.connect=zk:2181",
		`s,/tmp/kafka-logs,/data,`:              "log.dirs=/data",
		`s/factor=1/factor=2/`:                  "offsets.topic.replication.factor=2\ntransaction.state.log.replication.factor=2",
		`/^offsets/d`:                           "#offsets.topic.replication.factor=1",
		`s/^offsets/#&/`:                        "#offsets.topic.replication.factor=1",
		`s/^log.dirs=.*/log.dirs=x/`:            "log.dirs=x",
		`24d`:                                   unread,
		`s/localhost/bus/`:                      unread,
	} {
		got, trace := evaluated("sed '" + script + "' /opt/kafka/config/server.properties > /out")
		require.Equal(t, want, got, script)
		require.Equal(t, want == unread, trace.Incomplete(), script)
	}
}
