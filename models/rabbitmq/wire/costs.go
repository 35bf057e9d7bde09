package wire

import "github.com/mqsim/mqsim/sim"

// CPU time for one message in nanoseconds at cpu.speed 1, by the Erlang process or thread that spends it. Each number is derived
// from measurements of RabbitMQ 4.2, 3.13 for mirrors, and the Java client (cmd/dev/accuracy/cpucost).
const (
	// A connection's reader, channel and writer. A publish includes its confirm, and a delivery its acknowledgement.
	CostRead     = 11_100 / sim.Speedup
	CostReadKiB  = 680 / sim.Speedup
	CostPublish  = 34_800 / sim.Speedup
	CostDeliver  = 14_500 / sim.Speedup
	CostWrite    = 23_300 / sim.Speedup
	CostWriteKiB = 911 / sim.Speedup

	// A classic queue, and the message store for bodies that are not embedded in its index.
	CostQueue        = 45_600 / sim.Speedup
	CostQueueDeliver = 26_300 / sim.Speedup
	CostQueueWrite   = 517_000 / sim.Speedup // for each time that it writes its buffers out
	CostStore        = 31_800 / sim.Speedup
	CostStoreKiB     = 344 / sim.Speedup

	// A mirror, and what it adds to the rest of the nodes. They include the later broadcast of the acknowledgement.
	CostMirror     = 78_300 / sim.Speedup
	CostMirrorKiB  = 21_100 / sim.Speedup // of a body that is embedded in the queue's index
	CostMirrorRest = 194_000 / sim.Speedup

	// A quorum queue's leader, a follower, and the write-ahead log of each member.
	CostRaCommand = 40_200 / sim.Speedup
	CostRaDeliver = 30_100 / sim.Speedup
	CostRaEntry   = 25_300 / sim.Speedup
	CostRaSettle  = 21_100 / sim.Speedup
	CostWAL       = 12_100 / sim.Speedup
	CostWALKiB    = 1_320 / sim.Speedup

	// A stream's writer, and a replica.
	CostStream        = 29_100 / sim.Speedup
	CostStreamKiB     = 614 / sim.Speedup
	CostStreamReplica = 31_400 / sim.Speedup

	// CostPacket is what two nodes spend together on a message of any kind that goes from one to the other. Busy queues put many
	// messages into one, so a rate costs more if it is spread over many queues.
	CostPacket = 105_000 / sim.Speedup

	// What TLS adds on a node.
	CostTLS    = 19_700 / sim.Speedup
	CostTLSKiB = 2_350 / sim.Speedup

	// Clients, and what TLS adds to them.
	CostClientPublish       = 18_500 / sim.Speedup
	CostClientPublishKiB    = 1_520 / sim.Speedup
	CostClientPublishTLSKiB = 675 / sim.Speedup
	CostClientDeliver       = 19_700 / sim.Speedup
	CostClientDeliverKiB    = 1_230 / sim.Speedup
	CostClientDeliverTLS    = 25_200 / sim.Speedup
	CostClientDeliverTLSKiB = 1_560 / sim.Speedup
)
