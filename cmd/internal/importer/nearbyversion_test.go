package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVersionOfANearbyInstaller(t *testing.T) {
	for name, text := range map[string]string{
		"get.sh":           "KAFKA_VER=2.8.1",
		"setup/unpack.sh":  "tar xf kafka_2.13-2.8.1.tgz",
		"image/Dockerfile": "FROM debian\nENV KAFKA_VERSION 2.8.1",
	} {
		inv := readTexts(t, "conf/server.properties", "broker.id=1\nzookeeper.connect=z:2181\n", name, text)
		require.Equal(t, "2.8.1", inv.Clusters[0].full, name)
	}
}
