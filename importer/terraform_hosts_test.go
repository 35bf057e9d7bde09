package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTopicsOfAClientMachineAreNamedAsUnread(t *testing.T) {
	inv, err := Read([]File{{"main.tf", []byte(`resource "aws_msk_cluster" "c" {
  kafka_version          = "3.6.0"
  number_of_broker_nodes = 3
}
resource "aws_instance" "client" {
  user_data = "kafka-topics.sh --create --topic orders --replication-factor 1"
}
`)}}, Options{})
	require.NoError(t, err)
	require.Contains(t, warningsOf(inv), "kafka-topics: this defines or changes")
}
