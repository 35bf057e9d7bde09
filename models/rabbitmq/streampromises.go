package rabbitmq

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/channel"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
)

// streams notes that a queue is a stream, and what it forgets.
func (t *terms) streams(r *models.Resolved) {
	t.stream = true
	if r.Str(models.Queue, "x-max-age") != "" { // as an argument or in a policy
		join(&t.limited, "x-max-age")
	}
}

// logs: what a stream does not promise.
func (t *terms) logs(out *models.Promised) {
	if !t.stream {
		return
	}
	const by = "x-queue-type: stream"
	out.Add(models.Allow(by, "osiris_writer.erl, streams.md, Data Safety",
		"A confirm means that a majority has written the message, not that it was fsynced. The message "+
			"can be lost if a majority of the members lose power."), "unsynced-page-cache")
	out.Add(models.Allow(by, "osiris_writer.erl, rabbit_stream_coordinator:select_leader",
		"A member that lost power can restart without messages that it had acknowledged, and a majority can "+
			"then elect a leader that lacks them.",
		models.PageCache), "unreplicated-tail", "truncated-by-new-leader")
	out.Add(models.Allow(by, "streams.md",
		"A message is lost if a majority of the members lose their disks."), "disk-lost")
	out.Add(models.Allow(by, "streams.md",
		"A stream has no leader without a majority of its members."), "stranded")
	out.Add(models.Defect(by, "osiris_writer:is_duplicate",
		"A stream deduplicates by each channel's highest sequence number. If a write is lost when a "+
			"connection closes and is retried after a later write, it is confirmed but not stored."), "taken-for-repeated")
	out.Add(models.Allow(by, "osiris_log:init",
		"The stream lost the end of its log or was declared anew, so offsets that consumers had already seen were assigned again.",
		stats.LostTail), "inconsistent-offset", "offset-backwards", "uncommitted-read", "reordered")
	out.Add(models.Allow(by, "rabbit_stream_queue:stream_entries",
		"The offsets of lost messages are assigned again, so a consumer that resumes after its last known "+
			"offset skips the new messages.",
		stats.LostTail, models.OffsetReused), "skipped")
	out.Add(models.Allow(by, "streams.md",
		"Every consumer reads the whole stream, and one that reconnects starts at the offset that it "+
			"requests."), "duplicate")
	if t.several && (t.streamOffset != "" || t.limitedBy("max-age", "max-length-bytes") != "") {
		out.Add(models.Allow(models.Circumstance("several consumers"), "streams.md",
			"Each consumer of a stream has its own position, and one had started beyond messages that another had yet to process."),
			"offset-backwards")
	}
	if t.streamOffset != "" {
		out.Add(models.Allow("x-stream-offset: "+t.streamOffset, "streams.md",
			"A consumer of a stream starts at x-stream-offset and does not read earlier messages.",
			models.BeforeFirstRead).Passing(), "skipped")
		out.Add(models.Allow("x-stream-offset: "+t.streamOffset, "streams.md",
			"The broker stores no offset for an AMQP consumer of a stream, so a restarted consumer attaches at x-stream-offset "+
				"again and misses the messages that were published in the meantime.",
			channel.AttachedAfter).Passing(), "skipped")
	}
	out.Add(models.Allow("fail", "streams.md",
		"A stream does not redeliver a message that the application failed to process.",
		models.ProcessingFailed).Passing(), "skipped", "offset-backwards")
}
