package runner

import (
	"context"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
)

// Each of these failures is advised the mitigation that its operators apply.
func TestAdviceForEverydayFailures(t *testing.T) {
	for _, c := range [][3]string{
		{"poison-message", "kafka", "consumer.error.handler.max.retries=3"},
		{"poison-message", "rocketmq-orderly", "consumer.maxReconsumeTimes=3"},
		{"blocking-consumer", "rabbitmq-blocking", "consumer.blocking=false"},
		{"shared-client-id", "rocketmq-4.9-named", "consumer.instanceName=DEFAULT"},
		{"add-partitions", "kafka-latest", "consumer.auto.offset.reset=earliest"},
		{"add-queues", "rocketmq", "consumer.pollNameServerInterval=1000"},
		{"broker-busy", "rocketmq-4.3", "broker.sendMessageThreadPoolNums=32"},
		{"two-data-centres", "rocketmq", "zones=[dc1,dc2,third]"},
		{"idle-connection", "rabbitmq-no-heartbeat", "producer.heartbeat=30"},
		{"throttled-reassignment", "kafka", "broker.leader.replication.throttled.rate=100000"},
		{"zone-outage", "kafka-no-racks", "hosts.broker-1.broker.rack=a"},
		{"two-data-centres", "rabbitmq", "zones=[dc1,dc2,third]"},
		{"../report/testdata/cases/poll-too-long-never-advances-in-json.yaml", "kafka", "consumer.max.poll.records=50"},
		{"../report/testdata/cases/shared-client-id.yaml", "rocketmq", "consumer.instanceName=DEFAULT"},
		{"rolling-deployment", "kafka-eager", "consumer.group.instance.id=member"},
		{"../report/testdata/cases/restart-stalls-the-group.yaml", "kafka", "consumer.group.instance.id=member"},
	} {
		t.Run(c[0]+"/"+c[1], func(t *testing.T) {
			testflag.OneIn(t, 6)
			e, _, inLibrary := scenarios.Find(c[0])
			if !inLibrary {
				var err error
				e.Data, err = os.ReadFile(c[0])
				require.NoError(t, err)
			}
			sc, problems := scenarios.Load(c[0], e.Data)
			require.Empty(t, problems.String())
			f, err := Run(context.Background(), Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{c[1]}, Advice: SomeAdvice})
			require.NoError(t, err)
			require.NotEmpty(t, f.Results[0].Advice)
			require.Contains(t, f.Results[0].Advice[0].Set, c[1]+"."+c[2])
		})
	}
}
