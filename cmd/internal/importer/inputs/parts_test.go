package inputs

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
)

// withQueues returns a cluster, and some queues that each have a folder which is too far away to be searched.
func withQueues(n int) []string {
	tree := []string{"cluster/cluster.yaml", rabbitCluster}
	for i := range n {
		tree = append(tree, fmt.Sprint("apps/shop/a", i, "/queue.yaml"), strings.ReplaceAll(rabbitQueue, "orders", fmt.Sprint("q", i)))
	}
	return tree
}

func TestPartsJoinInOneReading(t *testing.T) {
	const queues = 12
	for _, dirs := range [][]string{{"."}, {"cluster", "apps"}, {".", "apps"}} {
		var memo Memo
		tree := withQueues(queues)
		passed := []importer.File{{Name: "./" + tree[2], Data: []byte(tree[3])}}
		all, remaining := FindAll(dirs, passed, optionsFor(tree...), &memo)
		require.Empty(t, remaining, dirs)

		var resources, filesRead int
		for _, found := range all {
			for _, c := range found.Clusters {
				for _, s := range c.Reading.Storage {
					if s.Stream != "" {
						resources++
					}
				}
			}
		}
		for _, r := range memo.readings {
			filesRead += len(r.files)
		}
		require.Equal(t, queues, resources, dirs)
		require.Less(t, filesRead, 6*queues, dirs) // alone and with the cluster, and again if the paths overlap
	}
}

func TestAPartThatCannotJoinKeepsNoOtherOut(t *testing.T) {
	s := newSearch(".", optionsFor(withQueues(5)...), new(Memo))
	s.readCandidates(unlimited)
	broken := s.serverless[2]
	broken.files = []importer.File{{Name: "broken.yaml", Data: []byte("kind: [")}}

	joined := s.join(s.deployments[0], s.serverless)
	require.Equal(t, slices.Delete(slices.Clone(s.serverless), 2, 3), joined)
	require.Len(t, s.deployments[0].files, 5)
}

// The revision reuses the work tree's reading of the cluster's own file, and must still see that it lacks the other.
func TestAReusedReadingKeepsToItsOwnTree(t *testing.T) {
	var memo Memo
	tree := withQueues(1)
	now, _ := FindAll([]string{"cluster", "apps"}, nil, optionsFor(tree...), &memo)
	first := memo.readings[tree[0]]

	withoutQueue := optionsFor(tree[0], tree[1], "apps/shop/a0/README", "")
	base, _ := FindAll([]string{"cluster"}, nil, withoutQueue, &memo)
	require.Same(t, first, memo.readings[tree[0]])
	require.NotEmpty(t, new(importer.Tracer).Trace(base[0].Clusters[0], now[0].Clusters[0]))
}
