package models

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Further evidence that a run can show about a message; see Promise.Needs.
const (
	// Synced means that some server had flushed the message to disk before it was acknowledged.
	Synced = "synced"
	// Unsynced means that a server lost power before it had flushed the message, whether or not the bytes survived.
	Unsynced = "unsynced"
	// NotOnNewLeader means that the next leader after the acknowledgement never received the message.
	NotOnNewLeader = "not-on-new-leader"
	// UnsyncedOnNewLeader means that a server lost the message with its page cache, and was the next to take the lead.
	UnsyncedOnNewLeader = "unsynced-on-new-leader"
	// ProcessingFailed means that the consumer group received the message and its application failed to process it.
	ProcessingFailed = "processing-failed"
	// StoredLate means that the log has the message after a later one of the same producer.
	StoredLate = "stored-late"
	// ReadLate means that the log has the message in order, and the group received a later one first.
	ReadLate = "read-late"
	// OvertakenByPeer means that only other members of the group had finished a later offset of the partition.
	OvertakenByPeer = "overtaken-by-peer"
	// Resent means that the application sent the message again after its library had given it up.
	Resent = "resent"
	// InDoubt means that the producer gave the message up without knowing whether it was stored.
	InDoubt = "in-doubt"
	// Redelivered means that the broker delivered the message with its redelivered flag.
	Redelivered = "redelivered"
	// Unsubscribed means that the filter of every member of the group excludes the message.
	Unsubscribed = "unsubscribed"
	// PartlySubscribed means that the filters of some members of the group exclude the message, and others do not.
	PartlySubscribed = "partly-subscribed"
	// AfterFailure means that the group's application failed on an earlier message of the same partition, and kept
	// retrying that one.
	AfterFailure = "after-failure"
	// BeforeFirstRead means that the group read nothing of the partition, or only what came after the message.
	BeforeFirstRead = "before-first-read"
	// TakenByRival means that another group received the message from a topic or queue that the group reads.
	TakenByRival = "taken-by-rival"
	// CutShort means that the drain ended before the consumers could be expected to be done.
	CutShort = "cut-short"
	// AfterPartition means that a network partition had begun when the message was delivered again.
	AfterPartition = "after-partition"
	// ReceivedCorrupt: the group received a corrupt body at the message's offset.
	ReceivedCorrupt = "received-corrupt"
	// OtherQueue means that the group had first received the message from another partition or queue.
	OtherQueue = "other-queue"
	// Removed means that the topics or queues that the group reads no longer served the message at
	// the end of the run.
	Removed = "removed"
)

// Allow returns a line that attributes an outcome to a setting, provided that the run shows the evidence in needs.
func Allow(setting, source string, why i18n.Msg, needs ...string) Promise {
	return Promise{Class: Allowed, By: setting, Why: why.Text(), Source: source, Needs: needs}
}

// Defect returns a line that attributes an outcome to a known defect, provided that the run shows the evidence in needs.
func Defect(id, source string, why i18n.Msg, needs ...string) Promise {
	p := Allow(id, source, why, needs...)
	p.Class = Known
	return p
}

// Guarantee returns a line that names the setting which rules an outcome out, so that the outcome is a violation.
func Guarantee(setting, source string, why i18n.Msg) Promise {
	p := Allow(setting, source, why)
	p.Class = Violation
	return p
}

// Circumstance returns a Promise.By that is a phrase and not the name of a setting or defect. It enters the catalogue,
// so that reports can translate it.
func Circumstance(phrase i18n.Msg) string { return string(phrase) }

// Given returns the line with other required evidence.
func (p Promise) Given(needs ...string) Promise {
	p.Needs = needs
	return p
}

// Passing returns the line with Passes set.
func (p Promise) Passing() Promise {
	p.Passes = true
	return p
}

// StreamPromiser is a Cluster that has a guarantee table for each stream, so that an outcome is not attributed to the
// settings of another one.
type StreamPromiser interface {
	// PromisesOf returns the table that the settings of one stream and its clients give; nil if other streams matter too.
	PromisesOf(stream int) []Promise
}

// Filter is a Cluster whose consumers can subscribe to a part of a topic's messages.
type Filter interface {
	// Subscribes reports whether a consumer with these settings asks for the messages of a producer with those.
	Subscribes(consumer, producer *Resolved) bool
}

// Sentence returns the reason followed by its source.
func (p *Promise) Sentence() i18n.Text {
	return i18n.Text{En: withSource(p.Why.En, p.Source, "en"), Zh: withSource(p.Why.Zh, p.Source, "zh")}
}

//mqsim:typography the source goes before the full stop
func withSource(why, source, lang string) string {
	if why == "" || source == "" {
		return why
	}
	stop := i18n.Msg(".").In(lang)
	return i18n.Sprintf(lang, "%s (%s).", strings.TrimSuffix(why, stop), source)
}

// Promised is a guarantee table under construction. The first line that holds for a message counts, so specific lines
// come before general ones.
type Promised []Promise

// Add appends a copy of line for each of the loss causes and anomalies.
func (t *Promised) Add(line Promise, causes ...string) {
	for _, line.Cause = range causes {
		*t = append(*t, line)
	}
}
