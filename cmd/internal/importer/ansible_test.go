package importer

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNoSecretOfAPlaybookIsShown(t *testing.T) {
	files := []File{{"hosts", []byte("[kafka]\na ansible_password=hidden1\n[kafka:vars]\nsecret=hidden2")}, {"site.yml", []byte(`
- hosts: kafka
  vars: {key: "hidden3\nhidden4=hidden5"}
  tasks:
    - copy: {dest: /etc/kafka/server.properties, content: "log.dirs=/d\nssl.key.password={{ key }}\nown.token={{ secret }}\n{{ secret }}"}
    - shell: kafka-configs.sh --alter --entity-type users --add-config password={{ secret }}; {{ ansible_password }} a.conf
    - copy: {src: "https://user:{{ secret }}@example.com/k?token={{ secret }}", dest: /opt/kafka/config/k.properties}
    - docker_container: {name: mq, image: rabbitmq, env: {RABBITMQ_ERLANG_COOKIE: "{{ secret }}"}, command: "start.sh --password {{ secret }}"}`)}}
	inv, err := Read(files, Options{})
	require.NoError(t, err)
	require.NotContains(t, fmt.Sprint(warningsOf(inv), inv.Scenario(files, "en"), inv.Clusters[0].Reading), "hidden")
}

func TestRestartKeepsAContainer(t *testing.T) {
	for _, image := range []string{"", ", image: own"} {
		inv, err := Read([]File{{"hosts", []byte("[mq]\na ansible_host=a")}, {"site.yml", []byte(`
- hosts: mq
  tasks:
    - docker_container: {name: one, image: own, env: {RABBITMQ_NODENAME: rabbit@a}, ports: ["5672:5672"]}
    - docker_container: {name: one, state: started, restart: true` + image + "}")}}, Options{})
		require.NoError(t, err)
		require.Len(t, inv.Clusters, 1)
	}
}
