package main

import (
	"fmt"

	"github.com/mqsim/mqsim/sim"
)

// drawSplit returns a scenario in which pause_minority may fail to keep a mirrored queue in one piece. The seeds take freezes and
// partitions in turn, which end before their detection, just after it (twice), and when the node monitor has given up reconnecting.
func drawSplit(seed uint64, attempt int) string {
	d := &draft{Rand: sim.NewRand(seed, fmt.Sprint("real/", attempt)), keys: map[string]map[string]any{}}
	tick, target := pick(d, 8, 12), pick(d, "n1", "n1", "n2", "n3")

	d.set("system", "version", `"3.13"`)
	d.set("broker", "cluster_partition_handling", "pause_minority")
	d.set("broker", "net_ticktime", tick)
	d.set("queue", "x-queue-type", "classic")
	d.set("policy", "ha-mode", "all")
	d.set("policy", "ha-sync-mode", "automatic")
	d.set("stream", "name", "t")
	d.set("stream", "home", "n1")
	d.set("stream", "messageSize", "200B")
	d.set("producers", "count", 3) // one on each node
	d.set("producers", "rate", 30)
	d.set("consumers", "count", 1)
	d.set("consumers", "start", "drain")

	turn, detected := (seed-splitSeeds.from)%8, tick*5/4
	lengths := [][2]int{{tick - 4, tick - 1}, {detected, detected + 4}, {detected, detected + 4}, {detected + 9, detected + 14}}[turn/2]
	d.fault(target, d.between(lengths[0], lengths[1]), "action: "+[]string{"pause", "partition"}[turn%2]+", selector: %s")
	d.faultAt(pick(d, target, target, "n1", "n2"), d.to+d.between(10, 14), 2000, "action: kill, selector: %s")
	return d.text(seed, "rabbitmq", 18)
}
