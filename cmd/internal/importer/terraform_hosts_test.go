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

func TestDisabledGroupWithMoreNodes(t *testing.T) {
	inv, err := Read([]File{{"main.tf", []byte(`module "mq" {
  source     = "terraform-aws-modules/autoscaling/aws"
  create_asg = false
  user_data  = "echo heartbeat = 9 > /etc/rabbitmq/rabbitmq.conf"
}
`)}}, Options{Nodes: 3})
	require.NoError(t, err)
	require.Contains(t, warningsOf(inv), "create_asg: with these variables the cluster is not created")
	require.Equal(t, "3", inv.Clusters[0].Topological("nodes"))
	require.Empty(t, inv.Clusters[0].Together)
}

func TestUnknownValueInAScriptIsNotEmpty(t *testing.T) {
	inv, err := Read([]File{{"main.tf", []byte(`resource "aws_instance" "mq" {
  user_data = <<EOT
cat > /etc/broker.conf <<EOF
brokerName=a
brokerIP1=${aws_eip.mq.public_ip}
EOF
sh /opt/rocketmq/bin/mqbroker -c /etc/broker.conf
EOT
}`)}}, Options{})
	require.NoError(t, err)
	require.NotContains(t, warningsOf(inv), "empty value")
}
