package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSettingsThatAreLeftOutAreNamedWithoutTheirValues(t *testing.T) {
	inv, err := Read([]File{{"server.properties", []byte(`broker.id=1
zookeeper.connect=zk:2181
advertised.listeners=PLAINTEXT://localhost:9092
ssl.keystore.password=hunter2
log.dirs=/data
num.io.threads=8
socket.request.max.bytes=1024
setting.of.tomorrow=1
`)}}, Options{Version: "3.6", Nodes: 3})
	require.NoError(t, err)
	var page Page
	page.Add(0, "name: x\nduration: 10s\nworkload: {producerRate: 1}\nsystems:", "", Place{})
	inv.Clusters[0].Entry(&page)
	require.NotContains(t, page.String(), "hunter2")
	s, problems := page.Load("x")
	require.Empty(t, problems.String())
	require.Equal(t, []string{"advertised.listeners", "setting.of.tomorrow", "socket.request.max.bytes", "ssl.*"},
		s.Systems[0].NotSimulated)
	require.Len(t, s.Caveats(s.Systems[0]), 2)
}
