//go:build linux

package main

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/dev/accuracy/cpucost"
)

// This file has the clusters and loads from which the costs of the models' threads are derived.

type shape = cpucost.Shape

// rig is a cluster and the loads with which it is measured.
type rig struct {
	system string // its entry in a scenario
	// warm is the time under load, in seconds, after which the compilers have little left to do on two vCPUs.
	warm          int
	shapes, pings []shape
}

var rigs = map[string]rig{
	"kafka": {"kafka: {version: '4.1', brokers: 2, controllers: combined, topic: {replication.factor: 2}}", 180, kafkaShapes(),
		[]shape{{}, {Replicated: true}, {Replicated: true, Wait: true}}},
	"rocketmq": {"rocketmq: {version: '4.9', nameservers: 1, broker: {brokerRole: SYNC_MASTER, brokerFastFailureEnable: false}}", 145, rocketShapes(),
		[]shape{{Replicated: true}, {Replicated: true, Wait: true}}},
	"rabbitmq": {"rabbitmq: {version: '4.2', nodes: 3}", 25, rabbitShapes(),
		[]shape{{Queue: "transient"}, {Queue: "classic"}, {Queue: "quorum"}, {Queue: "stream"}}},
	"mirrored": {"rabbitmq: {version: '3.13', nodes: 2}", 10,
		grid([]shape{{Queue: "classic", Read: true}, {Queue: "mirrored", Read: true}}, burstSizes),
		[]shape{{Queue: "classic"}, {Queue: "mirrored"}}},
}

// grid returns each kind of load with each pair of a size and a batch.
func grid(kinds []shape, sizes [][2]int) (shapes []shape) {
	for _, s := range kinds {
		for _, pair := range sizes {
			s.Size, s.Batch, s.Partitions = pair[0], pair[1], max(1, s.Partitions)
			shapes = append(shapes, s)
		}
	}
	return shapes
}

func kafkaShapes() []shape {
	return slices.Concat(
		grid([]shape{{}, {Read: true}, {Replicated: true, Wait: true}, {TLS: true}, {TLS: true, Read: true}},
			[][2]int{{100, 1}, {100, 150}, {20, 2000}, {1000, 16}, {10000, 25}}),
		grid([]shape{{Partitions: 8}, {Partitions: 8, Read: true}, {Partitions: 8, Replicated: true, Wait: true}, {Replicated: true}},
			[][2]int{{100, 1}, {100, 150}, {1000, 16}}),
		grid([]shape{{Unused: 40, Read: true}, {Unused: 40, Replicated: true, Wait: true}}, [][2]int{{100, 1}, {1000, 16}}))
}

func rocketShapes() []shape {
	kinds := []shape{{}, {Wait: true}, {Read: true}, {TLS: true}, {TLS: true, Read: true}}
	for i := range kinds {
		kinds[i].Replicated, kinds[i].Partitions = true, 4
	}
	return grid(kinds, [][2]int{{100, 1}, {1000, 1}, {16000, 1}, {100, 32}, {2000, 32}})
}

// rabbitSizes lie on both sides of queue_index_embed_msgs_below.
var rabbitSizes = [][2]int{{100, 1}, {100, 100}, {2000, 1}, {5000, 100}, {32000, 1}}

// burstSizes all fill the mailboxes, as the regressions for mirrors need it.
var burstSizes = [][2]int{{100, 20}, {100, 100}, {500, 50}, {1000, 100}, {2000, 100}, {5000, 100}}

func rabbitShapes() []shape {
	return slices.Concat(
		grid([]shape{{Queue: "classic"}, {Queue: "classic", Read: true}, {Queue: "quorum"}, {Queue: "quorum", Read: true}}, rabbitSizes),
		grid([]shape{
			{Queue: "transient", Read: true}, {Queue: "classic", Read: true, Remote: true}, {Queue: "stream"}, {Queue: "stream", Read: true},
			{Queue: "classic", TLS: true}, {Queue: "classic", Read: true, TLS: true},
		}, [][2]int{{100, 1}, {2000, 100}, {32000, 1}}))
}
