package importer

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/models"
)

// onlyCluster reads the outputs of some tools, and checks that they make a valid scenario of one cluster.
func onlyCluster(t *testing.T, outputs ...string) *Cluster {
	t.Helper()
	var files []File
	for i, text := range outputs {
		files = append(files, File{fmt.Sprint(i, ".txt"), []byte(text)})
	}
	inv, err := Read(files, Options{})
	require.NoError(t, err)
	require.Empty(t, inv.Warnings)
	require.Len(t, inv.Clusters, 1)
	_, problems := inv.Scenario(files, "en").Load("scenario")
	require.Empty(t, problems)
	return inv.Clusters[0]
}

const twoPartitions = "Topic: %s\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: retention.ms=%d\n" +
	"\tTopic: %[1]s\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n\tTopic: %[1]s\tPartition: 1\tLeader: 1\tReplicas: %[3]s\tIsr: %[3]s\n"

func TestScenarioHasTheTopicsWithFewestReplicas(t *testing.T) {
	topics := ""
	for i := range maxExamples {
		topics += fmt.Sprintf(twoPartitions, fmt.Sprint("t", i), 1000+i, "1,2,3")
	}
	require.Zero(t, onlyCluster(t, topics).Abridgement())
	c := onlyCluster(t, topics+fmt.Sprintf(twoPartitions, "payments", 1000, "1"))
	require.Len(t, c.Declared, maxExamples+1)
	require.Len(t, c.Streams, maxExamples)
	require.Equal(t, "payments", c.Streams[0].Name)
	require.NotZero(t, c.Abridgement())
}

func TestClusterDefaultsApplyWithoutProperties(t *testing.T) {
	c := onlyCluster(t, fmt.Sprintf(twoPartitions, "a", 1000, "1,2,3"), "Default configs for brokers in the cluster are:\n"+
		"  unclean.leader.election.enable=true sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:unclean.leader.election.enable=true}\n")
	require.Equal(t, "3", c.Topological("brokers"))
	require.Equal(t, "true", valueOf(c.Settings[models.Broker], "unclean.leader.election.enable"))
}

func TestListedMembersCount(t *testing.T) {
	c := onlyCluster(t, `[{"name": "q", "vhost": "/", "durable": true, "type": "quorum",
		"arguments": {"x-quorum-initial-group-size": 5}, "members": ["rabbit@a", "rabbit@b"]}]`)
	require.Equal(t, "2", valueOf(c.Declared[0].Settings, product.GroupSize))
	require.Equal(t, "2", c.Topological("nodes"))
}

func TestOutputOfGetBrokerConfig(t *testing.T) {
	const broker = "============%s============\nbrokerName   =  a\nbrokerId     =  %d\nbrokerRole   =  %s\nnamesrvAddr  =  ns1:9876\n\n"
	c := onlyCluster(t, fmt.Sprintf(broker, "My Master: 192.0.2.1:10911=====Slave: 192.0.2.2:10911", 1, "SLAVE")+
		fmt.Sprintf(broker, "Master: 192.0.2.1:10911", 0, "SYNC_MASTER"))
	require.Equal(t, "1", c.Topological("slaves"))
	role := c.Setting(models.Broker, "brokerRole")
	require.Equal(t, "SYNC_MASTER", role.Value)
	require.Equal(t, 10, role.At.Line)
}

func TestTableOfQueuesNamesTheWayOut(t *testing.T) {
	for _, heading := range []string{"", "Timeout: 60.0 seconds ...\nListing queues for vhost / ...\n"} {
		_, err := Read([]File{{"queues.txt", []byte(heading + "name\tmessages\norders\t0\n")}}, Options{})
		require.ErrorContains(t, err, "export_definitions")
	}
}
