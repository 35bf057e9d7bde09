package runner

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/sim"
)

// maxLeaders is how many partitions the timeline follows from the start.
const maxLeaders = 200

// recordPlacement notes the controller and the leaders at the start of the load.
func (x *execution) recordPlacement() {
	for i := range x.sys.Streams {
		for p := range x.cluster.Partitions(i) {
			name := x.cluster.PartitionName(i, int32(p))
			x.place(name, func() *sim.Host { return x.selectOne("primary", name) })
		}
	}
	x.start.Controller = hostName(x.selectOne("controller", ""))
}

// place adds a partition to the placement, unless it is known. A RocketMQ master leads all queues of its broker group,
// so these count as one.
func (x *execution) place(partition string, leader func() *sim.Host) {
	unit := partition
	if x.sys.Model == "rocketmq" {
		unit, _, _ = strings.Cut(partition, "/")
	}
	known := func(l runview.Leader) bool { return l.Partition == unit }
	if len(x.start.Leaders) < maxLeaders && !slices.ContainsFunc(x.start.Leaders, known) {
		replicas := 1 + len(x.cluster.Select("replica", partition, true))
		x.start.Leaders = append(x.start.Leaders, runview.Leader{Partition: unit, Host: hostName(leader()), Replicas: replicas})
	}
}

func (x *execution) selectOne(role, partition string) *sim.Host {
	if hosts := x.cluster.Select(role, partition, false); len(hosts) > 0 {
		return hosts[0]
	}
	return nil
}
