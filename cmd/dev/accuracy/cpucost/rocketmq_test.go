package cpucost

func rocketRegressions() []regression {
	commands, bothKiB, locked := plus(requests, fetches), plus(kib, deliveredKiB), count("lockNanos")
	return []regression{
		{title: "selector", time: threads("leader", "NettyServerNIO"), terms: []term{
			{units: requests}, {"CostSelectorInKiB", "KiB in", kib}, {"CostSelectorPull", "pull", fetches},
		}},
		{title: "codec threads", time: threads("leader", "NettyServerCode"), terms: []term{
			{units: commands}, {"CostCodecKiB", "KiB", bothKiB}, {"CostTLSKiB", "KiB with TLS", only(encrypted, bothKiB)},
			{units: only(encrypted, commands)},
		}},
		{title: "send threads, with `putMessageLock`", time: locked, terms: []term{
			{"CostAppend", "message", messages}, {"CostAppendKiB", "KiB", kib},
		}},
		{title: "send threads, without it", time: minus(threads("leader", "SendMessage"), locked), terms: []term{
			{units: requests}, {"CostMessage", "message", messages}, {"CostSendKiB", "KiB", kib},
		}},
		{title: "pull threads", time: threads("leader", "PullMessage"), where: read, terms: []term{{"CostPull", "pull", fetches}}},
		{title: "writer to the slave", time: threads("leader", "WriteSocket"), terms: []term{{"CostFrame", "frame", frames}, {"CostFrameKiB", "KiB", kib}}},
		{title: "reader from the slave", time: threads("leader", "ReadSocket"), terms: []term{{"CostReport", "frame", frames}}},
		{title: "waiting for the slave", time: threads("leader", "GroupTransfer"), where: waits, terms: []term{{"CostTransferred", "frame", frames}}},
		{title: "slave", time: threads("follower", "HAClient"), terms: []term{{"CostApply", "frame", frames}, {"CostApplyKiB", "KiB", kib}}},
		{title: "producer's caller", time: threads("producer", "application", "AsyncSender"), terms: []term{
			{units: requests}, {"CostCallerMessage", "message", messages}, {"CostCallerKiB", "KiB", kib},
		}},
		{title: "producer's selector", time: threads("producer", "NettyClientSele"), terms: []term{
			{units: requests}, {"CostClientSelectorKiB", "KiB", kib},
		}},
		{title: "producer's codec threads", time: threads("producer", "NettyClientWork"), terms: []term{
			{units: requests}, {"CostClientCodecKiB", "KiB", kib},
			{"CostTLS", "send with TLS", only(encrypted, requests)}, {units: only(encrypted, kib)},
		}},
		{title: "consumer's workers", time: threads("consumer", "NettyClientPubl", "PullMessage", "ConsumeMessage"), where: read, terms: []term{
			{"CostConsume", "message", delivered}, {"CostConsumeKiB", "KiB", deliveredKiB},
		}},
	}
}
