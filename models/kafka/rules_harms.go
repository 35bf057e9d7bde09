package kafka

import "github.com/mqsim/mqsim/models/blocker"

// shortenings are the lines of the guarantee table by which a log loses committed messages.
var shortenings = []string{"KIP-966", "unclean-election", "unclean.leader.election.enable=true"}

// The causes of harms to messages. Package harm finds each by its role.
var (
	_ = causeRules.Add(blocker.Rule{ID: "not-buffered", Role: blocker.NotBuffered, Params: "CAUSE VALUE", Setting: "producer.buffer.memory",
		Explains: []string{"TimeoutException out of send()"},
		Msg:      "%s; earlier records had filled buffer.memory=%s"})
	_ = causeRules.Add(blocker.Rule{ID: "poll-timeout", Role: blocker.PollTimeout, Kind: blocker.Eviction, Params: "CONSUMER",
		Setting: "consumer.max.poll.interval.ms", Source: "KIP-62",
		Msg: "%s exceeded max.poll.interval.ms and was evicted"})
	_ = causeRules.Add(blocker.Rule{ID: "appended-twice", Role: blocker.AppendedTwice, Kind: blocker.NotGuaranteed,
		Explains: []string{"enable.idempotence=false"}, Source: "KIP-98",
		Msg: "a request timed out or failed, but reached the log, and so did its retry; without idempotence, the broker keeps both copies"})
	_ = causeRules.Add(blocker.Rule{ID: "offsets-expired", Role: blocker.OffsetsExpired, Kind: blocker.NotGuaranteed,
		Setting: "broker.offsets.retention.minutes",
		Msg:     "the group's committed offsets had expired, so it consumed the log again from the beginning"})
	_ = causeRules.Add(blocker.Rule{ID: "leader-alone", Role: blocker.LeaderAlone, Kind: blocker.NotGuaranteed, Params: "BROKER1 BROKER2",
		Explains: []string{"acks=1"},
		Msg:      "%s acknowledged the messages without waiting for its followers, and the new leader, %s, had not received them"})
	_ = causeRules.Add(blocker.Rule{ID: "deposed-leader", Role: blocker.DeposedLeader, Kind: blocker.NotGuaranteed, Params: "BROKER1 BROKER2",
		Explains: []string{"acks=1", "flush.messages (default: never)"},
		Msg:      "%s did not know that %s had replaced it as leader and went on acknowledging messages by itself"})
	_ = causeRules.Add(blocker.Rule{ID: "diverged", Role: blocker.Diverged, Kind: blocker.KnownDefect, Params: "BROKER1 BROKER2", Quirk: "truncate-hw",
		Source: "KIP-101",
		Msg:    "the logs diverged, because a follower truncates only to its own high watermark: %s still has these messages, but the leader %s has others"})
	_ = causeRules.Add(blocker.Rule{ID: "out-of-retries", Role: blocker.OutOfRetries, Kind: blocker.Redelivery,
		Setting: "consumer.error.handler.max.retries", Explains: []string{"fail"},
		Msg: "the application failed at every attempt, so its error handler gave the message up after the last retry and committed a later offset"})
	_ = causeRules.Add(blocker.Rule{ID: "no-commit", Role: blocker.NoCommit, Kind: blocker.NotGuaranteed, Setting: "consumer.auto.offset.reset",
		Explains: append([]string{"auto.offset.reset=latest"}, shortenings...),
		Msg:      "the group had no committed offset for the partition, so it started at the end of the log"})
	_ = causeRules.Add(blocker.Rule{ID: "shorter-log", Role: blocker.ShorterLog, Kind: blocker.NotGuaranteed, Setting: "consumer.auto.offset.reset",
		Explains: shortenings,
		Msg:      "the new leader's log was shorter than the group's position, so the consumer jumped to its end, past the messages that had just been appended"})
	_ = causeRules.Add(blocker.Rule{ID: "jumped-after-retention", Role: blocker.JumpedAfterRetention, Params: "CAUSE",
		Setting: "consumer.auto.offset.reset", When: "latest", Explains: []string{byRetention},
		Msg: "%s, and with auto.offset.reset=latest a consumer whose position is deleted skips the rest"})
)
