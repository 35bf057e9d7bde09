package inputs

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
)

const (
	rabbitCluster = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: bus}\nspec: {replicas: 3, image: 'rabbitmq:4.1'}\n"
	rabbitQueue   = "apiVersion: rabbitmq.com/v1beta1\nkind: Queue\nmetadata: {name: orders}\n" +
		"spec: {name: orders, type: quorum, durable: true, rabbitmqClusterReference: {name: bus}}\n"
)

func TestPassedFilesJoinTheirCluster(t *testing.T) {
	operator := []string{"cluster/cluster.yaml", rabbitCluster, "orders/queue.yaml", rabbitQueue, "orders/kustomization.yaml", "resources: [queue.yaml]"}
	for name, c := range map[string]struct {
		tree, dirs, passed []string
		declared           []int // the number of topics or queues of each cluster
		remaining          int
	}{
		"a file that is asked for": {operator, []string{"cluster"}, []string{"orders/queue.yaml"}, []int{1}, 0},
		"its folder":               {operator, []string{"cluster", "orders"}, nil, []int{1}, 0},
		"a file within the folder": {operator, []string{"."}, []string{"orders/queue.yaml"}, []int{1}, 0},
		"topics of two environments": {[]string{"a/compose.yaml", compose, "b/compose.yaml", compose, "x/y/t.txt", topics},
			[]string{"a", "b"}, []string{"x/y/t.txt"}, []int{1, 1}, 0},
		"a missing mount": {[]string{"a/compose.yaml", mounting, "x/y/server.properties", properties},
			[]string{"a"}, []string{"x/y/server.properties"}, []int{0}, 0},
		"another cluster": {[]string{"a/compose.yaml", compose, "b/server.properties", properties},
			[]string{"a"}, []string{"b/server.properties"}, []int{0}, 1},
	} {
		opt := optionsFor(c.tree...)
		var passed []importer.File
		for _, file := range c.passed {
			data, err := opt.Open(file)
			require.NoError(t, err, name)
			passed = append(passed, importer.File{Name: file, Data: data})
		}

		all, remaining := FindAll(c.dirs, passed, opt, new(Memo))
		require.Len(t, remaining, c.remaining, name)
		var declared []int
		for _, found := range all {
			for _, cluster := range found.Clusters {
				declared = append(declared, len(cluster.Declared))
				for _, o := range cluster.Reading.Unread {
					require.True(t, o.Assumed, "%s: %s", name, o.Why.En)
				}
			}
		}
		require.Equal(t, c.declared, declared, name)
	}
}

func TestAnOverlayDoesNotAskForTheQueuesOfAnother(t *testing.T) {
	for listed, wanted := range map[string][]string{", queue.yaml": nil, "": {"queue.yaml"}} {
		found, err := Find(".", optionsFor("README.md", "", "base/cluster.yaml", rabbitCluster, "base/kustomization.yaml", "resources: [cluster.yaml]",
			"dev/kustomization.yaml", "resources: [../base]",
			"prod/kustomization.yaml", "resources: [../base"+listed+"]", "prod/queue.yaml", rabbitQueue))
		require.NoError(t, err)

		var asked []string
		for _, o := range found.Clusters[0].Reading.Unread {
			if !o.Assumed && !slices.Contains(asked, filepath.Base(o.Name)) {
				asked = append(asked, filepath.Base(o.Name))
			}
		}
		require.Equal(t, wanted, asked, listed)
	}
}
