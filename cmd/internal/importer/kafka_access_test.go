package importer

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAccessToEachBroker(t *testing.T) {
	const project = `services:
  zk: {image: "zookeeper:3.8"}
  a:
    image: confluentinc/cp-kafka:7.6.0
    ports: ["9094:9094"]
    environment: &common
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,OUT:PLAINTEXT
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://a:9092,OUT://localhost:9094
  b:
    image: confluentinc/cp-kafka:7.6.0
    environment: {<<: *common, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://b:9092%s", %s}
`
	const authorizer = "KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer, "
	for _, c := range []struct{ listener, variables, want string }{
		{",OUT://b:9095", "", ""},
		{"", "", "b lacks the listener OUT"},
		{",OUT://localhost:9095", "", "the host does not forward"},
		{",OUT://a:9095", "", "does not lead to it"},
		{",OUT://c:9095", "", "does not lead to it"},
		{",OUT://b:9095", "KAFKA_LISTENERS: 'PLAINTEXT://:9092,OUT://:9094'", "does not lead to it"},
		{",OUT://b:9095", authorizer + "KAFKA_SUPER_USERS: 'User:admin'", "super.users lacks"},
		{",OUT://b:9095", authorizer + "KAFKA_SUPER_USERS: 'User:ANONYMOUS'", ""},
		{",OUT://b:9095", authorizer + "KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: 'true'", ""},
	} {
		inv, err := Read([]File{{"compose.yaml", fmt.Appendf(nil, project, c.listener, c.variables)}}, Options{})
		require.NoError(t, err)
		require.Contains(t, warningsOf(inv), c.want)
		require.Equal(t, c.want == "", len(inv.Clusters[0].Reading.Unread) == 0, warningsOf(inv))
	}
}

func TestTwoListenersOfOneBrokerAreNoReplicas(t *testing.T) {
	inv, err := Read([]File{{"compose.yaml", []byte(`services:
  a:
    image: confluentinc/cp-kafka:7.6.0
    environment: {KAFKA_ADVERTISED_LISTENERS: "A://bus.example.org:9094,B://bus.example.org:9094"}
`)}}, Options{})
	require.NoError(t, err)
	require.NotContains(t, warningsOf(inv), "all replicas advertise")
}
