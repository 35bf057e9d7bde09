package importer

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func TestStartupAgreesWithKafka(t *testing.T) {
	const topic = "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n" // with it, a lone controller is read too
	data, err := os.ReadFile("testdata/kafka-validation.txt")
	require.NoError(t, err)
	rows := strings.Split(strings.TrimSpace(nearby.CommentLine.ReplaceAllString(string(data), "")), "\n")
	head := strings.Split(rows[0], " | ")
	for _, row := range rows[1:] {
		cells, settings, file := strings.Split(row, " | "), map[string]string{}, ""
		for _, cell := range slices.Concat(head[1:], cells[1:]) {
			name, value, _ := strings.Cut(cell, "=")
			settings[name] = value
		}
		for _, name := range source.SortedKeys(settings) {
			if settings[name] != "" {
				file += name + "=" + settings[name] + "\n"
			}
		}
		for i, version := range strings.Fields(head[0]) {
			inv, err := Read([]File{{"server.properties", []byte(file)}, {"topics.txt", []byte(topic)}}, Options{Version: version})
			require.NoError(t, err)
			said := warningsOf(inv)
			rejected := strings.Contains(said, "not start") || strings.Contains(said, "this file lacks")
			require.Equal(t, strings.Fields(cells[0])[i] == "no", rejected, "%s: %s\n%s", version, row, said)
		}
	}
}
