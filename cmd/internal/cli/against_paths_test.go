package cli

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has what compare --against reads of its paths.

func TestTheLimitCountsChangedClusters(t *testing.T) {
	testflag.Long(t)
	start := files{}
	for i := range inputs.MaxClusters + 1 {
		start[fmt.Sprint("env", i, "/server.properties")] = "broker.id=1\nlog.retention.hours=168\n"
	}
	t.Chdir(filetree.NewRepository(t, start))

	requireGate(t, "HEAD .", codeOK, "in 21 clusters, nothing that is simulated has changed")
	requireGate(t, "HEAD . -f benchmark-action", codeUsage, "has more than 20 clusters")

	start.Replacing("168", "100").Write(t, ".")
	requireGate(t, "HEAD .", codeUsage, "more than 20 clusters have changed")
}

func TestAFileBesideADirectoryJoinsItsCluster(t *testing.T) {
	const queue = "apiVersion: rabbitmq.com/v1beta1\nkind: Queue\nmetadata: {name: orders}\n" +
		"spec:\n  name: orders\n  type: quorum\n  durable: true\n  rabbitmqClusterReference: {name: bus}\n"
	start := files{"cluster/cluster.yaml": rabbitCluster, "orders/queue.yaml": queue, "orders/kustomization.yaml": "resources: [queue.yaml]\n"}
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("{name: orders}", "{name: orders, labels: {team: shop}}").Write(t, ".")
	requireGate(t, "HEAD cluster", codeFail, "^INCOMPLETE")
	for _, paths := range []string{"cluster orders/queue.yaml", "cluster orders", ". orders/queue.yaml"} {
		verdict := requireGate(t, "HEAD "+paths, codeOK, "in 1 cluster, nothing that is simulated has changed")
		require.NotContains(t, verdict, "queue.yaml", paths)
	}
}
