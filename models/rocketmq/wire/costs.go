package wire

import "github.com/mqsim/mqsim/sim"

// CPU time in nanoseconds at cpu.speed 1, by the thread that spends it. Each number is derived from measurements of RocketMQ and
// its Java clients: of 5.5 at saturation for what comes with each send, and else of 4.9 (cmd/dev/accuracy/cpucost). A cost per request
// includes its response.
const (
	// A broker's Netty threads.
	CostSelectorSend  = 20_100 / sim.Speedup
	CostSelectorInKiB = 687 / sim.Speedup
	CostSelectorPull  = 96_800 / sim.Speedup
	CostCodec         = 13_500 / sim.Speedup
	CostCodecKiB      = 546 / sim.Speedup

	// Its send threads, outside of the append lock and under it.
	CostSend      = 13_100 / sim.Speedup
	CostMessage   = 1_130 / sim.Speedup
	CostSendKiB   = 408 / sim.Speedup
	CostAppend    = 457 / sim.Speedup // for each message
	CostAppendKiB = 1_550 / sim.Speedup

	// Its other threads.
	CostRespond  = 4_950 / sim.Speedup // for each send
	CostDispatch = 8_090 / sim.Speedup // for each message
	CostPull     = 62_700 / sim.Speedup

	// Replication, for each frame: the master's writer, its reader, GroupTransferService, and the slave.
	CostFrame       = 29_700 / sim.Speedup
	CostFrameKiB    = 88 / sim.Speedup
	CostReport      = 12_000 / sim.Speedup
	CostTransferred = 7_740 / sim.Speedup
	CostApply       = 63_200 / sim.Speedup
	CostApplyKiB    = 879 / sim.Speedup

	// DLedger, for each entry and follower: the leader, and the follower.
	CostEntryPush = 52_800 / sim.Speedup
	CostEntry     = 66_500 / sim.Speedup

	// A producer: the calling thread, Netty's threads, and the callback.
	CostCaller            = 5_410 / sim.Speedup
	CostCallerMessage     = 1_530 / sim.Speedup
	CostCallerKiB         = 311 / sim.Speedup
	CostClientSelector    = 22_300 / sim.Speedup
	CostClientSelectorKiB = 884 / sim.Speedup
	CostClientCodec       = 10_000 / sim.Speedup
	CostClientCodecKiB    = 924 / sim.Speedup
	CostCallback          = 3_420 / sim.Speedup

	// A consumer's workers, for each message.
	CostConsume    = 7_100 / sim.Speedup
	CostConsumeKiB = 1_610 / sim.Speedup

	// What TLS adds at each end of a connection.
	CostTLS    = 6_430 / sim.Speedup
	CostTLSKiB = 2_450 / sim.Speedup
)

// ParkCost is the sim.Proc.ParkCost of brokers and clients. Unlike the costs above it is fitted, to the loads one and sixteen
// (cmd/dev/accuracy/rates).
const ParkCost = 30 * sim.Microsecond / sim.Speedup
