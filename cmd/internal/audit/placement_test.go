package audit

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// failingTogether reports whether some failure of a plan takes down all the hosts at once.
func failingTogether(p *plan, hosts ...string) bool {
	return slices.ContainsFunc(p.failures(), func(f failure) bool {
		return len(f.faults) > 0 && !slices.ContainsFunc(hosts, func(h string) bool { return !slices.Contains(f.faults[0].targets, h) })
	})
}

func TestDeadLetterQueueIsSimulated(t *testing.T) {
	p := read(t, importer.Options{Nodes: 3}, "definitions.json\n"+`{"exchanges": [{"name": "dlx", "vhost": "/", "type": "fanout"}],
		"bindings": [{"source": "dlx", "vhost": "/", "destination": "failed", "destination_type": "queue"}],
		"queues": [{"name": "orders", "vhost": "/", "durable": true, "arguments": {"x-queue-type": "quorum", "x-dead-letter-exchange": "dlx"}},
			{"name": "failed", "vhost": "/", "durable": true, "arguments": {"x-queue-type": "classic"}}]}`)
	require.Len(t, p.kinds, 2)
	require.Equal(t, "failed", p.kinds[0].text.En)
	require.Equal(t, "classic", p.kinds[0].queueType())
}

// However the brokers are numbered, the rack with two of three controllers fails.
func TestRackWithMajorityOfControllersFails(t *testing.T) {
	for racks, majority := range map[string][]string{"abbacc": {"broker-2", "broker-3"}, "aabbcc": {"broker-1", "broker-2"}, "abaccb": {"broker-1", "broker-3"}} {
		var files []string
		for i, rack := range racks {
			roles := map[bool]string{true: "broker,controller", false: "broker"}[i < 3]
			files = append(files, fmt.Sprintf("%d.properties\nnode.id=%[1]d\nprocess.roles=%s\nbroker.rack=%c\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\n", i+1, roles, rack))
		}
		require.True(t, failingTogether(read(t, importer.Options{}, files...), majority...), racks)
	}
}

func TestControllerFailsWithTheRackOfItsBroker(t *testing.T) {
	var files []string
	for i, rack := range "aabb" {
		roles := map[bool]string{true: "broker,controller", false: "broker"}[i == 3]
		files = append(files, fmt.Sprintf("%d.properties\nnode.id=%[1]d\nprocess.roles=%s\nbroker.rack=%c\ncontroller.quorum.voters=4@d:1\n", i+1, roles, rack))
	}
	require.True(t, failingTogether(read(t, importer.Options{}, files...), "broker-3", "broker-4", "controller-1"))
}

func TestMachineWithSeveralCoordinatorsFails(t *testing.T) {
	broker := "server.properties\nbroker.id=1\nzookeeper.connect=%s\n"
	require.True(t, failingTogether(read(t, importer.Options{Nodes: 3}, fmt.Sprintf(broker, "alpha:2181,alpha:2182,beta:2181")), "zk-1", "zk-2"))
	require.False(t, failingTogether(read(t, importer.Options{Nodes: 3}, fmt.Sprintf(broker, "alpha:2181,beta:2181,gamma:2181")), "zk-1", "zk-2"))
}

// The simulated replicas share a machine if and only if the real ones do.
func TestAssignmentFollowsMachines(t *testing.T) {
	for _, c := range []struct {
		machines, replicas string
		want               []int
	}{{"xyxy", "1,3", []int{1, 3}}, {"xyxy", "1,2", []int{1, 2}}, {"xxyy", "1,2", []int{1, 2}}, {"xxyy", "2,4", []int{1, 3}}} {
		files := []string{fmt.Sprintf("topics.txt\nTopic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs:\n"+
			"\tTopic: orders\tPartition: 0\tLeader: %s\tReplicas: %s\tIsr: %[2]s\n", c.replicas[:1], c.replicas)}
		for i, machine := range c.machines {
			files = append(files, fmt.Sprintf("%d.properties\nbroker.id=%[1]d\nlisteners=PLAINTEXT://host-%c:909%[1]d\nzookeeper.connect=a:1,b:1,c:1\n", i+1, machine))
		}
		p := read(t, importer.Options{}, files...)
		require.Equal(t, c.want, p.assignment(0, &p.kinds[len(p.kinds)-1]), c)
	}
}

func TestGroupWithDifferentSlaveFails(t *testing.T) {
	files := rocketGroups("")
	files[3] += "slaveReadEnable=true\n"
	p := read(t, importer.Options{}, files...)
	require.Equal(t, []string{"broker-a-0", "broker-b-0"}, p.victims)
	require.True(t, failingTogether(p, "broker-b-1"))
}

func TestISRBelowMinimumFailsEveryGate(t *testing.T) {
	topic := "topics.txt\nTopic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n" +
		"\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1"
	for isr, want := range map[string]bool{"\n": true, ",2\n": false} {
		p := read(t, importer.Options{}, topic+isr)
		c := &auditrecord.Cluster{Findings: slices.Concat(p.presentFaults(), p.missingVolumes(), p.latentFaults())}
		require.Len(t, c.Findings, 1)
		require.Equal(t, want, fails(t, c, "loss"))
	}
}

func TestMissingSettingIsPlacedInItsBrokersFile(t *testing.T) {
	var files []string
	for i, line := range []string{defaultFactor + "=3", defaultFactor + "=3", ""} {
		files = append(files, fmt.Sprintf("%d.properties\nbroker.id=%[1]d\nzookeeper.connect=a:1,b:1,c:1\n%s\n", i+1, line))
	}
	settings := read(t, importer.Options{}, files...).settings(models.Broker, defaultFactor)
	require.Len(t, settings, 3)
	require.Equal(t, "3.properties", settings[2].At.File)
}

func TestTheZonesOfAScenarioFailInItsAudit(t *testing.T) {
	testflag.Long(t)
	for zones, losesMajority := range map[string]bool{"a, b, c": false, "a, b": true} {
		sc, problems := scenarios.Load("s.yaml", []byte(`{name: s, duration: 5s, streams: [{name: t, producers: [{rate: 1}]}], `+
			`systems: {kafka: {version: "4.1", topic: {min.insync.replicas: 2}, zones: [`+zones+"]}}}"))
		require.Empty(t, problems)
		r, err := Run(t.Context(), inputs.ClustersOf(sc), Options{Brief: true})
		require.NoError(t, err)
		require.Equal(t, losesMajority, slices.ContainsFunc(r.Clusters[0].Events, func(e auditrecord.Event) bool { return e.Writes.IsNever() && !e.LossOnly }), zones)
	}
}
