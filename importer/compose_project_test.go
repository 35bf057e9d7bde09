package importer

import "testing"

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
