package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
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
