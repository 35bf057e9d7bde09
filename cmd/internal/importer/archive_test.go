package importer

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func packed(t *testing.T, files map[string]string) []byte {
	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	archive := tar.NewWriter(zipped)
	for _, name := range source.SortedKeys(files) {
		require.NoError(t, archive.WriteHeader(&tar.Header{Name: name, Size: int64(len(files[name]))}))
		_, err := archive.Write([]byte(files[name]))
		require.NoError(t, err)
	}
	require.NoError(t, archive.Close())
	require.NoError(t, zipped.Close())
	return out.Bytes()
}

func TestPackedSubchart(t *testing.T) {
	const archive = "charts/rabbitmq-1.0.0.tgz"
	files := map[string][]byte{
		"Chart.yaml":  []byte("name: shop\nversion: 1.0.0\n"),
		"values.yaml": []byte("rabbitmq: {nodes: 5}\n"),
		archive: packed(t, map[string]string{
			"rabbitmq/Chart.yaml":  "name: rabbitmq\n",
			"rabbitmq/values.yaml": "nodes: 1\ntag: 3.12.14\n",
			"rabbitmq/templates/cluster.yaml": "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: mq}\n" +
				"spec:\n  replicas: {{ .Values.nodes }}\n  image: rabbitmq:{{ .Values.tag }}\n",
		}),
	}
	inv, err := Read(givenFiles(files, "", "values.yaml"), inFolder(files))
	require.NoError(t, err)
	require.Subset(t, summary(inv), []string{"nodes=5", "version=3.12.14", "unread=0"})

	files[archive] = files[archive][:len(files[archive])/2]
	inv, _ = Read(givenFiles(files, "", "values.yaml"), inFolder(files))
	require.NotContains(t, summary(inv), "unread=0")
}
