package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
)

func TestConfluentMergesTheFilesOfOneGroup(t *testing.T) {
	files := map[string][]byte{
		"hosts.yml":            []byte("zookeeper: {hosts: {z: }}\nkafka_broker: {hosts: {a: , b: , c: }}\n"),
		"group_vars/all/a.yml": []byte("kafka_broker_custom_properties: {offsets.topic.replication.factor: 7}\n"),
		"group_vars/all/b.yml": []byte("kafka_broker_custom_properties: {num.partitions: 2}\n"),
	}
	inv, err := Read(givenFiles(files, ".", "hosts.yml"), inFolder(files))
	require.NoError(t, err)
	require.Contains(t, warningsOf(inv), "a.yml:1:")
}

func TestDictInAnINIInventory(t *testing.T) {
	files := map[string][]byte{"hosts.ini": []byte("[zookeeper]\nz\n[kafka_broker]\na\nb\nc\n[kafka_broker:vars]\n" +
		"kafka_broker_custom_properties={'offsets.topic.replication.factor': '7'}\n")}
	inv, err := Read(givenFiles(files, ".", "hosts.ini"), inFolder(files))
	require.NoError(t, err)
	require.Regexp(t, `hosts.ini:8:\d+: offsets.topic.replication.factor`, warningsOf(inv))
}

func TestHashBehaviour(t *testing.T) {
	for behaviour, want := range map[string]string{"merge": "7", "replace": "5"} {
		inv := readTexts(t, "site.yml", "- {hosts: mq, roles: [kafka]}",
			"ansible.cfg", "[defaults]\nhash_behaviour = "+behaviour,
			"hosts.yml", "mq: {hosts: {a: {mq: {id: 1}}}}",
			"roles/kafka/defaults/main.yml", "mq: {isr: 7}",
			"roles/kafka/tasks/main.yml", "- template: {src: s.j2, dest: /etc/kafka/server.properties}",
			"roles/kafka/templates/s.j2", "broker.id={{ mq.id }}\nzookeeper.connect=z:2181\nmin.insync.replicas={{ mq.isr | default(5) }}\n")
		require.Equal(t, want, inv.Clusters[0].Setting(models.Broker, "min.insync.replicas").Value)
	}
}

func TestLoopOverAMissingGroup(t *testing.T) {
	for group, want := range map[string]bool{"['zk_nodes']": false, "['zk-nodes']": true, ".zk": true, ".zk | default([])": false} {
		inv := readTexts(t, "site.yml", "- {hosts: kafka, tasks: [template: {src: s.j2, dest: /etc/kafka/server.properties}]}",
			"hosts", "[kafka]\na\n[zk_nodes]\nz\n",
			"s.j2", "broker.id=1\nzookeeper.connect={% for h in groups"+group+" %}{{ h }}:2181{% endfor %}\n")
		require.Equal(t, want, strings.Contains(warningsOf(inv), "the play fails"), group)
	}
}
