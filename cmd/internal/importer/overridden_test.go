package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVariableFilesOfTheCallerAreNamed(t *testing.T) {
	files := map[string][]byte{
		"modules/msk/main.tf": []byte(`variable "brokers" {}
resource "aws_msk_cluster" "events" {
  kafka_version          = "3.6.0"
  number_of_broker_nodes = var.brokers
}
`),
		"main.tf": []byte(`variable "brokers" { default = 3 }
module "msk" {
  source  = "./modules/msk"
  brokers = var.brokers
}
`),
		"stage.tfvars": []byte("brokers = 2\n"),
	}
	_, notes := imported(t, givenFiles(files, "", "modules/msk/main.tf"), inFolder(files))
	require.Contains(t, notes, "the cluster uses variables of this file, which was not read")
	scenario, notes := imported(t, givenFiles(files, "", "modules/msk/main.tf stage.tfvars"), inFolder(files))
	require.NotContains(t, notes, "the cluster uses variables of this file, which was not read")
	require.Contains(t, scenario, "brokers: 2")
}

func TestExportedAliasReplacesAnInvalidID(t *testing.T) {
	const pod = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: bitnami/kafka:3.6
          command: [sh, -c, "export NAME=1; exec /entrypoint.sh /run.sh"]
          env:
            - {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "zk.example.com:2181"}
            - {name: KAFKA_CFG_BROKER_ID, value: "$(hostname | tail -c 2)"}
`
	for name, warned := range map[string]bool{"OTHER": true, "KAFKA_BROKER_ID": false} {
		files := map[string][]byte{"mq.yaml": []byte(strings.Replace(pod, "NAME", name, 1))}
		_, notes := imported(t, givenFiles(files, "", "mq.yaml"), inFolder(files))
		require.Equal(t, warned, strings.Contains(notes, "the id is not a number"), notes)
	}
}
