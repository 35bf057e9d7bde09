package cpucost

// withData is the number of partitions with records in the responses to some fetches.
func withData(fetches quantity) quantity {
	return func(w Window) float64 { return min(fetches(w)*float64(w.Partitions), batches(w)) }
}

func unused(w Window) float64 { return float64(w.Unused) }

// pooled selects the windows that tell the network threads from the request handlers.
func pooled(w Window) bool { return w.Counts["networkNanos"] > 0 }

func kafkaRegressions() []regression {
	served, servedParts := plus(fetches, frames), plus(withData(fetches), withData(frames))
	return []regression{
		{title: "network threads", time: count("networkNanos"), where: pooled, terms: []term{
			{"CostNetProduce", "produce request", requests},
			{"CostNetInKiB", "KiB in", kib},
			{"CostNetFetch", "fetch", served},
			{"CostNetPart", "fetched partition", servedParts},
			{"CostNetOutKiB", "KiB out", plus(deliveredKiB, only(replicated, kib))},
			{"CostTLS", "request with TLS", only(encrypted, plus(requests, fetches))},
			{"CostTLSKiB", "KiB with TLS", only(encrypted, plus(kib, deliveredKiB))},
		}},
		{title: "request handlers", time: count("handlerNanos"), where: pooled, terms: []term{
			{"CostProduce", "produce request", requests},
			{"CostPurgatory", "wait for followers", only(waits, requests)},
			{"CostBatch", "batch", batches},
			{"CostRecord", "record", messages},
			{"CostAppendKiB", "KiB", kib},
			{"CostFetch", "fetch", served},
			{"CostFetchPart", "fetched partition", servedParts},
			{"CostFetchIdle", "idle partition in a fetch", times(served, unused)},
		}},
		{title: "replica fetcher", time: threads("follower", "ReplicaFetcher"), where: replicated, terms: []term{
			{"CostFetcher", "fetch", frames},
			{"CostFetcherPart", "partition", withData(frames)},
			{"CostFetcherKiB", "KiB", kib},
			{units: times(frames, unused)},
		}},
		{title: "producer's caller", time: threads("producer", "application"), terms: []term{
			{"CostSendBatch", "batch", batches},
			{"CostSendRecord", "record", messages},
			{"CostSendKiB", "KiB", kib},
		}},
		{title: "producer's sender", time: threads("producer", "kafka-producer"), terms: []term{
			{"CostSender", "request", requests},
			{"CostSenderBatch", "batch", batches},
			{"CostSenderRecord", "record", messages},
			{"CostSenderKiB", "KiB", kib},
			{units: only(encrypted, requests)},
			{units: only(encrypted, kib)},
		}},
		{title: "consumer", time: threads("consumer", "application"), where: read, terms: []term{
			{"CostConsumerFetch", "fetch", fetches},
			{"CostConsumerPart", "partition", withData(fetches)},
			{"CostConsumerRecord", "record", delivered},
			{"CostConsumerKiB", "KiB", deliveredKiB},
			{units: times(fetches, unused)},
			{units: only(encrypted, fetches)},
			{units: only(encrypted, deliveredKiB)},
		}},
	}
}
