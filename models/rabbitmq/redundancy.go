package rabbitmq

import (
	"slices"
	"strings"
)

// ToleratesCrashes implements models.Redundant. Quorum queues and streams need a majority of their members. Khepri and the
// strategies that pause need a majority of the nodes (clustering.md, partitions.md).
func (c *Cluster) ToleratesCrashes() bool {
	isDown := func(s *server) bool { return s.serving() == nil } // also a node that waits for the tables of a dead one
	serving := slices.DeleteFunc(slices.Clone(c.nodes), isDown)
	if len(serving) == 0 {
		return false
	}

	pauses := strings.HasPrefix(c.terms().partitions, "pause")
	if (pauses || serving[0].view.Rules.Khepri) && 2*len(serving) <= len(c.nodes) {
		return false
	}

	for _, q := range c.queues {
		v, _ := serving[0].serving().View(q.name)
		members := append([]int{v.Home}, v.Mirrors...)
		up := slices.DeleteFunc(slices.Clone(members), func(i int) bool { return isDown(c.nodes[i]) })
		if (v.Quorum || v.Stream) && 2*len(up) <= len(members) {
			return false
		}
	}
	return true
}
