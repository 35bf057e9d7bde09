package importer

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

const twoFaults = `services:
  zk: {image: "zookeeper:3.9"}
  a: {image: "wurstmeister/kafka:2.13-2.8.1", ports: ["9092:9092"], env_file: gone.env,
      environment: &env {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_LISTENERS: "PLAINTEXT://:9092"}}
  b: {image: "wurstmeister/kafka:2.13-2.8.1", ports: ["9092:9092"], environment: *env, depends_on: [nothing], networks: [default, other]}
`

// reportedIDs returns the IDs of the faults and omissions of twoFaults.
func reportedIDs(t *testing.T, ignore ...string) (ids []string, inv *Inventory) {
	inv, err := Read([]File{{"compose.yaml", []byte(twoFaults)}}, Options{Ignore: ignore})
	require.NoError(t, err)
	for _, f := range inv.Clusters[0].Facts {
		if f.Kind != "no-volume" {
			ids = append(ids, f.Check)
		}
	}
	for _, o := range inv.Clusters[0].Reading.Unread {
		ids = append(ids, o.ID)
	}
	return source.Distinct(ids), inv
}

func TestIgnoringRemovesOnlyItsOwn(t *testing.T) {
	all, plain := reportedIDs(t)
	require.ElementsMatch(t, []string{"shared-ports", "kafka-broker-ids", "compose-project", "unread:gone.env"}, all)
	require.Empty(t, plain.Clusters[0].Reading.Ignored)
	for _, id := range all {
		require.True(t, Ignorable(id), id)
		rest, inv := reportedIDs(t, id)
		require.ElementsMatch(t, all, append(rest, id))
		require.NotEmpty(t, inv.Clusters[0].Reading.Ignored, id)
		for _, ignored := range inv.Clusters[0].Reading.Ignored {
			require.Equal(t, id, ignored.ID)
			require.Contains(t, warningsOf(plain), ignored.Text.En)
			require.NotContains(t, warningsOf(inv), ignored.Text.En)
		}
	}
	for _, id := range []string{"", "unread:", "shared-port"} {
		require.False(t, Ignorable(id), id)
	}
}

func TestWhatIsOverALimitCannotBeIgnored(t *testing.T) {
	files := []File{{"compose.yaml", []byte(`services: {a: {image: "rabbitmq:3.13", command: [sh, -c, "f() { f; f; }; f; rabbitmq-server"]}}`)}}
	inv, err := Read(files, Options{Ignore: []string{"", "unread:compose.yaml"}})
	require.NoError(t, err)
	require.True(t, slices.ContainsFunc(inv.Clusters[0].Reading.Unread, func(o Omission) bool { return o.OverLimit }))
}
