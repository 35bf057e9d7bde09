package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPolicyDuringBuildNeedsAServer(t *testing.T) {
	const policy = `rabbitmqctl set_policy p '.*' '{"ha-mode":"all"}'`
	scenario, notes := importedFrom(t, "Dockerfile", "FROM rabbitmq:3.12\nRUN "+policy)
	require.NotContains(t, scenario, "ha-mode")
	require.Contains(t, notes, "no server runs while the image is built")
	scenario, _ = importedFrom(t, "Dockerfile", "FROM rabbitmq:3.12\nRUN rabbitmq-server -detached && "+policy)
	require.Contains(t, scenario, "ha-mode")
}
