// Package placer assigns the replicas of new partitions to brokers, as Kafka's controllers do.
package placer

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/sim"
)

// Racks holds the broker.rack of each broker, by broker ID minus 1.
type Racks []string

// Distinct returns the names of the racks, sorted.
func (r Racks) Distinct() []string { return sliceutil.SortedSet(r) }

// members returns the IDs of the brokers of each rack, in the order of Distinct.
func (r Racks) members() [][]int32 {
	names := r.Distinct()
	members := make([][]int32, len(names))
	for i, rack := range r {
		k := slices.Index(names, rack)
		members[k] = append(members[k], int32(i+1))
	}
	return members
}

// Alternating places partitions as a ZooKeeper cluster does (KIP-36, AdminUtils.assignReplicasToBrokersRackAware).
// Leaders rotate through a list of the brokers in which the racks alternate, starting with the broker first. Followers
// come from the same list after a shift, skipping racks that already have a replica until every rack has one. With a
// single rack this is assignReplicasToBrokersRackUnaware.
func (r Racks) Alternating(partitions, factor int, first int32, shift int) (assignment [][]int32) {
	members, n := r.members(), len(r)
	var list []int32
	for i := 0; len(list) < n; i++ {
		for _, rack := range members {
			if i < len(rack) {
				list = append(list, rack[i])
			}
		}
	}
	for p := range partitions {
		if p > 0 && p%n == 0 {
			shift++
		}
		leader := (p + slices.Index(list, first)) % n
		ids, used := []int32{list[leader]}, map[string]bool{r[list[leader]-1]: true}
		for k := 0; len(ids) < factor; k++ {
			id := list[(leader+1+(shift*len(members)+k)%(n-1))%n]
			if (!used[r[id-1]] || len(used) == len(members)) && !slices.Contains(ids, id) {
				ids, used[r[id-1]] = append(ids, id), true
			}
		}
		assignment = append(assignment, ids)
	}
	return assignment
}

// Striped places partitions as a KRaft controller does (StripedReplicaPlacer). Each partition takes one broker from
// every rack in turn, starting one rack and one broker further than the previous partition. The first partition is led
// by the broker first. After as many partitions as there are brokers, the racks and the brokers of each are shuffled,
// so that the partitions of one leader have different successors. Brokers without a rack form a rack of their own.
func (r Racks) Striped(partitions, factor int, first int32, rnd *sim.Rand) [][]int32 {
	return r.striped(partitions, factor, first, func(racks []rack) {
		shuffle(racks, rnd)
		shuffleBrokers(racks, rnd)
	})
}

// StripedInOrder is Striped with racks that keep their order.
func (r Racks) StripedInOrder(partitions, factor int, first int32, rnd *sim.Rand) [][]int32 {
	return r.striped(partitions, factor, first, func(racks []rack) { shuffleBrokers(racks, rnd) })
}

// rack is StripedReplicaPlacer.BrokerList.
type rack struct {
	brokers []int32
	offset  int // of the broker that the next partition takes first
}

func (r Racks) striped(partitions, factor int, first int32, reorder func([]rack)) (assignment [][]int32) {
	members, start := r.members(), slices.Index(r.Distinct(), r[first-1])
	racks := make([]rack, len(members))
	for k, brokers := range members {
		racks[k] = rack{brokers, slices.Index(members[start], first)}
	}
	for p := range partitions {
		if p > 0 && p%len(r) == 0 {
			reorder(racks)
		}
		var ids []int32
		taken := make([]int, len(racks))
		for k := (start + p) % len(racks); len(ids) < factor; k = (k + 1) % len(racks) {
			if brokers := racks[k].brokers; taken[k] < len(brokers) {
				ids = append(ids, brokers[(racks[k].offset+taken[k])%len(brokers)])
				taken[k]++
			}
		}
		for k := range racks {
			racks[k].offset += min(1, taken[k])
		}
		assignment = append(assignment, ids)
	}
	return assignment
}

func shuffleBrokers(racks []rack, rnd *sim.Rand) {
	for _, r := range racks {
		shuffle(r.brokers, rnd)
	}
}

func shuffle[T any](list []T, rnd *sim.Rand) {
	old := slices.Clone(list)
	for to, from := range rnd.Perm(len(list)) {
		list[to] = old[from]
	}
}
