package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFlawsOfOtherServices(t *testing.T) {
	requireFlawsFound(t, `
-- compose.yaml --
services:
  r: {image: "rabbitmq:3.13", hostname: r, ports: ["5672:5672", "80:15672"], volumes: ["./r:/var/lib/rabbitmq"]}
  web: {image: nginx, ports: ["81:80"], depends_on: [r]}
  cli: {image: rabbitmq, entrypoint: sleep 9}
`, []flaw{
		{"hostname: r", "hostname: r, port: 1", "port: a service has no such key"},
		{"[r]", "[s]", "no service is called s"},
		{"hostname: r", "hostname: r, depends_on: [web]", "form a cycle"},
		{"nginx", "nginx, network_mode: host, networks: [default]", "beside network_mode"},
		{"81:80", "80:80", "r publishes this port too"},
		{"hostname: r", "hostname: r, depends_on: {cli: {condition: service_healthy}}", "cli has no health check"},
	})
}

func TestDockerfileInLowerCase(t *testing.T) {
	scenario, _ := importedFrom(t, "compose.yaml", "services: {a: {build: mq}}", "mq/dockerfile", "FROM rabbitmq:3.12")
	require.Contains(t, scenario, `version: "3.12"`)
}

func TestServiceWithoutNetworkOrWithAHiddenVolume(t *testing.T) {
	require.Contains(t, composeWarnings(t, "  a: {image: rabbitmq, network_mode: none}"), "has no network")
	require.Contains(t, composeWarnings(t, "  a: {image: rabbitmq, volumes: ['./x:/data', './y:/data/']}"), "is not mounted")
	require.NotContains(t, composeWarnings(t, "  a: {image: rabbitmq, volumes: ['./x:/data', './x:/data']}"), "is not mounted")
}
