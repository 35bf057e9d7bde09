package placer

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// The tests of KRaft's placement follow StripedReplicaPlacer of Kafka 3.9.

// The example in the documentation of AdminUtils.assignReplicasToBrokers, with broker IDs from 1.
func TestAlternatingMatchesKafkasExample(t *testing.T) {
	racks := Racks{"rack1", "rack3", "rack3", "rack2", "rack2", "rack1"}
	require.Equal(t, [][]int32{{1, 4, 2}, {4, 2, 6}, {2, 6, 5}, {6, 5, 3}, {5, 3, 1}, {3, 1, 4}, {1, 5, 3}},
		racks.Alternating(7, 3, 1, 0))
}

func TestReplicasSpanAsManyRacksAsPossible(t *testing.T) {
	for _, racks := range []Racks{{"a", "a", "b", "b", "c", "c"}, {"a", "a", "a", "b"}, {"b", "", "a", "a", ""}, {"a"}} {
		for factor := 1; factor <= len(racks); factor++ {
			for first := int32(1); int(first) <= len(racks); first++ {
				for _, assignment := range [][][]int32{
					racks.Alternating(20, factor, first, 1), racks.Striped(20, factor, first, sim.NewRand(1, "test")),
				} {
					require.Equal(t, first, assignment[0][0])
					for _, ids := range assignment {
						var used Racks
						for _, id := range ids {
							used = append(used, racks[id-1])
						}
						require.Len(t, used.Distinct(), min(factor, len(racks.Distinct())), "%v in %v", ids, racks)
						require.Len(t, slices.Compact(slices.Sorted(slices.Values(ids))), factor)
					}
				}
			}
		}
	}
}

// When a leader fails, the second replica takes over. No broker may inherit nearly all of its partitions.
func TestSuccessorsOfALeaderAreSpread(t *testing.T) {
	for _, racks := range []Racks{{"a", "b", "c"}, {"", "", ""}, {"a", "b", "c", "a", "b", "c"}, make(Racks, 6)} {
		for _, assignment := range [][][]int32{racks.Alternating(600, 3, 1, 0), racks.Striped(600, 3, 1, sim.NewRand(1, "test"))} {
			led, successors := 0, map[int32]int{}
			for _, ids := range assignment {
				if ids[0] == 1 {
					led++
					successors[ids[1]]++
				}
			}
			require.Equal(t, 600/len(racks), led, "%q", racks)
			for id, n := range successors {
				require.LessOrEqual(t, 10*n, 6*led, "%q: broker %d", racks, id)
			}
		}
	}
}
