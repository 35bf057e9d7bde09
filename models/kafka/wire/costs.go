package wire

import "github.com/mqsim/mqsim/sim"

// CPU time in nanoseconds at cpu.speed 1, by the thread that spends it. Each number is a coefficient of a regression over
// measurements of Kafka 4.1 and its Java clients (cmd/dev/accuracy/cpucost). A cost per request includes its response.
const (
	// A broker's network threads.
	CostNetProduce = 101_000 / sim.Speedup
	CostNetInKiB   = 1_120 / sim.Speedup
	CostNetFetch   = 144_000 / sim.Speedup
	CostNetPart    = 24_600 / sim.Speedup // for each partition with records in a fetch response
	CostNetOutKiB  = 810 / sim.Speedup

	// Its request handlers. Those for a batch, a record and a KiB are spent under the lock of the log.
	CostProduce   = 53_300 / sim.Speedup
	CostPurgatory = 36_600 / sim.Speedup // further, with acks=all
	CostBatch     = 22_500 / sim.Speedup
	CostRecord    = 202 / sim.Speedup
	CostAppendKiB = 1_670 / sim.Speedup
	CostFetch     = 140_000 / sim.Speedup
	CostFetchPart = 7_480 / sim.Speedup // for each partition with records
	CostFetchIdle = 1_550 / sim.Speedup // for each other partition of the session

	// A follower's fetcher thread.
	CostFetcher     = 103_000 / sim.Speedup
	CostFetcherPart = 52_900 / sim.Speedup
	CostFetcherKiB  = 2_490 / sim.Speedup

	// A producer: the application's thread in send(), and the sender thread.
	CostSendRecord   = 1_020 / sim.Speedup
	CostSendKiB      = 479 / sim.Speedup
	CostSendBatch    = 2_710 / sim.Speedup
	CostSender       = 78_700 / sim.Speedup
	CostSenderBatch  = 9_520 / sim.Speedup
	CostSenderRecord = 200 / sim.Speedup
	CostSenderKiB    = 1_470 / sim.Speedup

	// A consumer's thread.
	CostConsumerFetch  = 152_000 / sim.Speedup
	CostConsumerPart   = 18_100 / sim.Speedup
	CostConsumerRecord = 290 / sim.Speedup
	CostConsumerKiB    = 1_680 / sim.Speedup

	// What TLS adds at each end of a connection.
	CostTLS    = 9_410 / sim.Speedup
	CostTLSKiB = 2_300 / sim.Speedup
)

// TLSCost is what one end of a connection spends on TLS for a request and its response, which have so many bytes together.
func TLSCost(c *sim.Conn, bytes int) sim.Time {
	if !c.Encrypted() {
		return 0
	}
	return CostTLS + sim.PerKiB(CostTLSKiB, bytes)
}
