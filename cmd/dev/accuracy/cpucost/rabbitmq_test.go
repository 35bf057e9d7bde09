package cpucost

// A loaded node has full mailboxes, as bursts make them. Single messages cost less at the margin, because they begin to share
// wake-ups and syncs, so those count only where they are large, for the cost of bytes.
func bursts(w Window) bool        { return w.Batch > 1 }
func burstsOrLarge(w Window) bool { return w.Batch > 1 || w.Size >= 10_000 }

// stored selects the bodies that go to the message store.
func stored(w Window) bool { return w.Size > 4096 }

func embeddedKiB(w Window) float64 { return min(sizeKiB(w), 4) }

func queue(kind string) func(Window) bool { return func(w Window) bool { return w.Queue == kind } }

func node(role string) quantity { return threads(role, "erts_") }

func rabbitRegressions() []regression {
	classic, quorum, mirrored, stream := queue("classic"), queue("quorum"), queue("mirrored"), queue("stream")
	both, bothKiB := plus(messages, delivered), plus(kib, deliveredKiB)
	return []regression{
		{title: "reader", time: processes("leader", "rabbit_reader"), where: all(local, burstsOrLarge), terms: []term{
			{"CostRead", "publish", messages}, {"CostReadKiB", "KiB", kib},
		}},
		{title: "channel", time: processes("leader", "rabbit_channel"), where: all(local, bursts), terms: []term{
			{"CostPublish", "publish", messages}, {"CostDeliver", "delivery", delivered},
		}},
		{title: "writer", time: processes("leader", "rabbit_writer"), where: all(local, plain, read, burstsOrLarge), terms: []term{
			{"CostWrite", "delivery", delivered}, {"CostWriteKiB", "KiB", deliveredKiB},
		}},
		{title: "TLS processes", time: processes("leader", "ssl_gen_statem", "tls_sender"), where: all(encrypted, burstsOrLarge), terms: []term{
			{"CostTLS", "publish or delivery", both}, {"CostTLSKiB", "KiB", bothKiB},
		}},
		{title: "classic queue", time: processes("leader", "rabbit_amqqueue_process"), where: all(classic, bursts), terms: []term{
			{"CostQueue", "publish", messages}, {"CostQueueDeliver", "delivery", delivered},
		}},
		{title: "message store", time: processes("leader", "rabbit_msg_store"), where: all(classic, stored), terms: []term{
			{"CostStore", "message over 4 KiB", messages}, {"CostStoreKiB", "KiB", kib},
		}},
		{title: "quorum leader", time: processes("leader", "ra_server_proc"), where: all(quorum, bursts), terms: []term{
			{"CostRaCommand", "publish", messages}, {"CostRaDeliver", "delivery", delivered},
		}},
		{title: "quorum follower", time: processes("follower", "ra_server_proc"), where: all(quorum, bursts), terms: []term{
			{"CostRaEntry", "publish", messages}, {"CostRaSettle", "delivery", delivered},
		}},
		{title: "write-ahead log", time: processes("leader", "ra_log_wal"), where: all(quorum, burstsOrLarge), terms: []term{
			{"CostWAL", "publish", messages}, {"CostWALKiB", "KiB", kib}, {units: delivered},
		}},
		{title: "stream writer", time: processes("leader", "osiris_writer"), where: all(stream, burstsOrLarge), terms: []term{
			{"CostStream", "publish", messages}, {"CostStreamKiB", "KiB", kib},
		}},
		{title: "stream replica's node", time: node("follower"), where: all(stream, bursts), terms: []term{{"CostStreamReplica", "publish", messages}}},
		{title: "mirror (3.13)", data: "mirrored", time: processes("follower", "rabbit_prequeue"), where: all(mirrored, bursts),
			terms: []term{{"CostMirror", "message", messages}, {"CostMirrorKiB", "KiB, up to 4", times(messages, embeddedKiB)}}},
		{title: "publisher", time: threads("producer", "application", "AMQP"), where: burstsOrLarge, terms: []term{
			{"CostClientPublish", "publish", messages}, {"CostClientPublishKiB", "KiB", kib},
			{"CostClientPublishTLSKiB", "KiB with TLS", only(encrypted, kib)}, {units: only(encrypted, messages)},
		}},
		{title: "consumer", time: threads("consumer", "pool", "AMQP"), where: all(read, burstsOrLarge), terms: []term{
			{"CostClientDeliver", "delivery", delivered}, {"CostClientDeliverKiB", "KiB", deliveredKiB},
			{"CostClientDeliverTLS", "delivery with TLS", only(encrypted, delivered)},
			{"CostClientDeliverTLSKiB", "KiB with TLS", only(encrypted, deliveredKiB)},
		}},
	}
}
