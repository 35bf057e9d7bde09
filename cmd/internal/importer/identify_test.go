package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOwnImageWithAClientVariable(t *testing.T) {
	scenario, _ := importedFrom(t, "compose.yaml", "services: {broker-1: {image: me/kafka-slim, environment: [NODE_ID=1, BOOTSTRAP_SERVERS=a]}}",
		"Dockerfile", "FROM java\nCOPY k.properties /\nCMD kafka-server-start.sh /k.properties", "k.properties", "log.retention.hours=7")
	require.Contains(t, scenario, "log.retention.hours: 7")
}
