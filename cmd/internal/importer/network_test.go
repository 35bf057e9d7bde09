package importer

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func TestAddressOfThreeParts(t *testing.T) {
	links := deployment.LinksOf(&source.Item{Value: "1@10.7.21:9093,2@10.7.1.22:9093"})
	require.Equal(t, "10.7.0.21", links[0].Host)
	require.Equal(t, "10.7.1.22", links[1].Host)
}

func TestExternalNetwork(t *testing.T) {
	const services = `services:
  zk: {image: zookeeper}
  k: {image: 'confluentinc/cp-kafka:7.4.0', networks: [outer], environment: {KAFKA_ZOOKEEPER_CONNECT: 'zk:2181'}}
networks: `
	_, notes := importedFrom(t, "compose.yaml", services+"{outer: {external: true}}")
	require.Contains(t, notes, "no network in common")
	for _, same := range []string{"{outer: {external: true, name: app_default}}", "{outer: {external: true}, default: {name: outer}}"} {
		_, notes = importedFrom(t, "compose.yaml", services+same)
		require.NotContains(t, notes, "no network in common")
	}
}

func TestAnAddressAsHostnameIsThatOfTheHost(t *testing.T) {
	text := "services:\n  zk: {image: 'zookeeper:3.9'}\n"
	for id := range 2 {
		text += fmt.Sprintf(`  k%d: {image: "bitnami/kafka:3.4", hostname: 192.0.2.10, ports: ["909%[1]d:9092"], environment: [ALLOW_PLAINTEXT_LISTENER=yes,
    KAFKA_CFG_BROKER_ID=%[1]d, "KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181", "KAFKA_CFG_LISTENERS=PLAINTEXT://:9092",
    "KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://192.0.2.10:909%[1]d"]}
`, id)
	}
	inv, err := Read([]File{{"compose.yaml", []byte(text)}}, Options{})
	require.NoError(t, err)
	require.Contains(t, summary(inv), "brokers=2")
	require.NotContains(t, warningsOf(inv), "reach")
}
