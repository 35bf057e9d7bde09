package compare

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
)

func TestARepairedTemplateOfAQueueIsNotTakenAsRemoved(t *testing.T) {
	const head = "apiVersion: rabbitmq.com/v1beta1\nmetadata: {name: bus}\n"
	chart := files{
		"Chart.yaml": "name: bus\nversion: 1.0.0\n", "values.yaml": "a: 1\n",
		"templates/bus.yaml":    head + "kind: RabbitmqCluster\nspec: {image: 'rabbitmq:4.1'}\n",
		"templates/orders.yaml": head + "kind: Queue\nspec: {name: orders, rabbitmqClusterReference: {name: bus}}\n",
	}
	t.Chdir(filetree.NewRepository(t, chart.Replacing("kind: Queue", "kind: Queue\n{{ if }}")))
	chart.Write(t, ".")

	base, now, err := readAgainstHead(t, ".")
	require.NoError(t, err)
	require.NotEmpty(t, base.clusters[0].Reading.Unread)
	require.Empty(t, findUnreadChanges(base, now, base.clusters[0], now.clusters[0]))
}
