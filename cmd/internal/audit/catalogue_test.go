package audit

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// The reference takes its IDs from the default clusters. The library has the configurations that get other mitigations.
func TestEveryMitigationHasOneListedID(t *testing.T) {
	reference := Reference()
	ids := map[string]string{} // by the sorted changes
	for _, entry := range testflag.Sample(scenarios.Library(), 10) {
		sc, problems := entry.Load()
		require.Empty(t, problems)
		for _, system := range sc.Systems {
			list, err := runner.Mitigations(sc, system)
			require.NoError(t, err)
			for _, m := range slices.DeleteFunc(list, func(m models.Cure) bool { return len(m.Set) == 0 }) {
				id := m.Only(m.Set).ID
				require.NotEmpty(t, id, "declare the ID of %v with Named", m.Set)
				require.True(t, strings.Contains(reference, "`"+id+"`"), "the reference lacks %s", id)

				changes := strings.Join(slices.Sorted(slices.Values(m.Set)), " ")
				if earlier, ok := ids[changes]; !ok {
					ids[changes] = id
				} else if !m.LastResort { // the safest settings are not tried if the same changes have helped
					require.Equal(t, earlier, id, "two IDs for %s", changes)
				}
			}
		}
	}
	require.NotEmpty(t, ids)
}

func TestIDOfAFixDoesNotDependOnTheOrderOfItsEdits(t *testing.T) {
	threeBrokers := read(t, importer.Options{Nodes: 3}, kraft)
	for _, c := range []struct {
		plan      *plan
		set, want string
	}{
		{read(t, importer.Options{Version: "4.9"}, rocketMQPair("a")...), "mode=dledger slaves=2", "dledger"},
		{read(t, importer.Options{Nodes: 1}, "rabbitmq.conf\nheartbeat = 10"), "nodes=3 queue.x-queue-type=quorum", "servers"},
		// The topics inherit these settings.
		{threeBrokers, "topic.replication.factor=3 producer.acks=all topic.min.insync.replicas=2", "default-copies"},
		{threeBrokers, "topic.flush.messages=1", "log.flush.interval.messages"},
		// The first part is in force already.
		{read(t, importer.Options{Version: "4.9"}, rocketGroups("brokerRole=SYNC_MASTER\n")...),
			"broker.brokerRole=SYNC_MASTER broker.flushDiskType=SYNC_FLUSH producer.requireSendOK=true", "flush"},
	} {
		list, err := c.plan.modelMitigations(effect{})
		require.NoError(t, err)
		set := strings.Fields(c.set)
		i := slices.IndexFunc(list, func(m models.Cure) bool { return slices.Equal(m.Set, set) })
		require.NotEqual(t, -1, i, c.set)

		for range 2 {
			var m mitigation
			m.plan, m.edits = c.plan.apply(set, 0)
			m.declared = list[i].Only(listSources(m.edits))
			require.Equal(t, c.want, m.id(), set)
			slices.Reverse(set)
		}
	}
}
