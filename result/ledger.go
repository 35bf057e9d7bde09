package result

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Ledger accounts for every message of a run: one write outcome for each message that was due, and one read outcome
// for each acknowledged message and each subscriber that was owed it.
type Ledger struct {
	// SLO is how long an acknowledgement or a delivery may take, beyond the waits that the workload itself asks for
	// (linger.ms, a transaction's duration, a delivery delay, processing time), before it counts as late.
	SLO    Number         `json:"slo"`
	Writes WriteOutcomes  `json:"writes"`
	Reads  []ReadOutcomes `json:"reads,omitempty"`
	// Released counts, for a served session, the messages that were not delivered because the application asked for
	// that, by reason. It includes queues and topics without consumers.
	Released map[string]int64 `json:"released,omitempty"`
}

// WriteOutcomes counts messages by what their producer was told.
// Due = InTime + Late + Weak + Failed + Unknown + Withdrawn.
type WriteOutcomes struct {
	Due    int64 `json:"due"`
	InTime int64 `json:"in_time"`
	Late   int64 `json:"late"`
	// Weak messages were acknowledged with a status that withholds a guarantee, such as FLUSH_SLAVE_TIMEOUT.
	Weak int64 `json:"weak"`
	// Failed messages were rejected, or never sent because the producer was blocked or not running.
	Failed int64 `json:"failed"`
	// Unknown messages got no definite response: the broker may or may not have stored them.
	Unknown int64 `json:"unknown"`
	// Unsent is the part of Failed that was never handed to the client library.
	Unsent int64 `json:"unsent,omitempty"`
	// Withdrawn messages of a served session were aborted by their producer, or returned to it as unroutable.
	Withdrawn int64 `json:"withdrawn,omitempty"`
}

// ReadOutcomes counts the acknowledged messages that one subscriber was owed.
// Owed = InTime + Late + Duplicated + Lost + Skipped + Waiting + the sum of Released.
type ReadOutcomes struct {
	// Subscriber is a consumer group, the consumers of a queue, or one broadcast consumer.
	Subscriber string `json:"subscriber"`
	Owed       int64  `json:"owed"`
	InTime     int64  `json:"in_time"`
	Late       int64  `json:"late"`
	// Duplicated messages were delivered more than once, whether in time or late.
	Duplicated int64 `json:"duplicated"`
	// Lost messages were not delivered, and the cluster no longer serves them.
	Lost int64 `json:"lost"`
	// Skipped messages were not delivered because the subscriber moved past them.
	Skipped int64 `json:"skipped"`
	// Waiting messages were still in the subscriber's backlog when the run ended.
	Waiting int64 `json:"waiting"`
	// Released counts the messages that are no longer owed, by reason: filtered, expired, purged, compacted and so on.
	Released map[string]int64 `json:"released,omitempty"`
}

// Absence is a producer or a subscriber of a served session that a fault interrupted, and that did not resume its work.
type Absence struct {
	Side Side `json:"side"`
	// Name is that of the producer, the consumer group or the queue, or of a client that had not yet sent or subscribed.
	Name string `json:"name"`
	// Interrupted is when its connection or request failed. Left is when the last consumer of a subscriber had gone;
	// for a producer the two are the same.
	Interrupted Number `json:"interrupted"`
	Left        Number `json:"left"`
	// Unread counts the acknowledged messages that were still waiting for a subscriber in the end.
	Unread int64 `json:"unread,omitempty"`
	// Text says all this in a sentence.
	Text Text `json:"text"`
}

// Miss counts the acknowledged messages that a subscriber of a served session will never receive, because a fault had
// interrupted it or removed its queue. The broker has followed its configuration, so they are not among the Harms.
type Miss struct {
	// Subscriber is the consumer group or the queue.
	Subscriber string `json:"subscriber"`
	// Reason is expired, length-limit, delivery-limit, retention, deleted, unrouted, offset-reset or queue-gone.
	// For queue-gone, Interrupted is when the first of the messages was sent.
	Reason      string `json:"reason"`
	Interrupted Number `json:"interrupted"`
	Count       int64  `json:"count"`
	// Text says all this in a sentence.
	Text Text `json:"text"`
}

// Side says whether producers or consumers were affected.
type Side string

// The sides.
const (
	WriteSide Side = "write"
	ReadSide  Side = "read"
)

// IncidentKind says how service was impaired.
type IncidentKind string

// The kinds of incidents, from worst to mildest.
const (
	Down     IncidentKind = "down"     // requests failed or stalled throughout
	Degraded IncidentKind = "degraded" // requests were served, but late, or only some of them
	Lagging  IncidentKind = "lagging"  // a subscriber was consuming, but had a backlog
)

// IncidentMetric names the metric that shows the incidents of a side and kind.
func IncidentMetric(side Side, kind IncidentKind) string {
	switch kind {
	case Down:
		return string(side) + "_downtime"
	case Lagging:
		return "peak_lag"
	}
	return string(side) + "_availability"
}

// Incident is a period for which a report finds causes: an outage of writes, the part of an outage in which stored messages waited
// for one subscriber, or slow service. Only files from before 0.9.0 have Diverted, Trickle, Weak, Repeats and Occurrences.
type Incident struct {
	Side Side         `json:"side"`
	Kind IncidentKind `json:"kind"`
	// From is when the first affected message began to wait, To when service resumed. For a repeating incident they
	// are those of its longest occurrence.
	From Number `json:"from"`
	To   Number `json:"to"`
	// Open says that service did not recover: the length is a lower bound. For writes, a send after the drain has tested that.
	Open bool `json:"open,omitempty"`
	// Idle is for how long before From no message was waiting on the partition that was affected first. A fault may
	// have begun at any time in that period.
	Idle Number `json:"idle,omitempty"`
	// Quiet is set if write downtime ended only because the producers had nothing more to send. It is the time from To
	// until their next message was due.
	Quiet Number `json:"quiet,omitempty"`
	// Diverted says that write downtime ended because the sends went elsewhere: its partitions stored none at that time.
	Diverted bool `json:"diverted,omitempty"`
	// Trickle counts the operations that succeeded during downtime. They were too few to end it.
	Trickle int64 `json:"trickle,omitempty"`
	// Uneven says that the incident was much shorter for some of its partitions or clients. If some of them resumed well
	// before To, FirstResumed is when the first one did.
	Uneven       bool   `json:"uneven,omitempty"`
	FirstResumed Number `json:"first_resumed,omitempty"`
	// Partitions names the affected partitions or queues, out of PartitionsOf that carry traffic on this side.
	Partitions   []string `json:"partitions"`
	PartitionsOf int      `json:"partitions_of"`
	// Subscriber is the affected subscriber of a read incident.
	Subscriber string `json:"subscriber,omitempty"`
	// Clients names the affected producers, or the consumers that finally received the affected messages, out of
	// ClientsOf. The one with the longest wait is first.
	Clients   []string `json:"clients,omitempty"`
	ClientsOf int      `json:"clients_of,omitempty"`
	// Share is that of the outage to which downtime belongs.
	Share Number `json:"share"`
	// Messages counts the affected messages of all occurrences; Failed is how many of them were never acknowledged.
	Messages int64 `json:"messages"`
	Failed   int64 `json:"failed,omitempty"`
	// Uncounted says that both are lower bounds, because a client of a served session was away.
	Uncounted bool `json:"uncounted,omitempty"`
	// Weak is how many of Messages were acknowledged in time, but with a status that withholds a guarantee.
	Weak int64 `json:"weak,omitempty"`
	// LongestWait is the longest time that one message waited, and Example is that message.
	LongestWait Number `json:"longest_wait"`
	Example     string `json:"example,omitempty"`
	// Repeats is the number of occurrences, and Occurrences lists them in order; both are absent if there was one.
	Repeats     int         `json:"repeats,omitempty"`
	Occurrences [][2]Number `json:"occurrences,omitempty"`
	// Reasons say what blocked service between From and To, in order of time. If that differed between the partitions,
	// they are those of the most partitions, and ByPartition has those of each.
	Reasons     []Reason           `json:"reasons,omitempty"`
	ByPartition []PartitionReasons `json:"by_partition,omitempty"`
	// FinalReason says why the test messages of open write downtime failed, if the load had not met that reason.
	FinalReason *Reason `json:"final_reason,omitempty"`
	// HeadOfLine says why a producer's blocked sends also delayed its messages to other partitions, if they did.
	HeadOfLine Text `json:"head_of_line,omitzero"`
	// Needs lists what the incident did not occur without, as far as reruns have tested that.
	Needs []Condition `json:"needs,omitempty"`
}

// PartitionReasons are the reasons of an incident on some of its partitions, in order of time.
type PartitionReasons struct {
	Partitions []string `json:"partitions"`
	Reasons    []Reason `json:"reasons"`
}

// Length is the duration of the incident, or of its longest occurrence.
func (i *Incident) Length() Number { return i.To - i.From }

// IsFinalSend reports whether only the sends after the drain show the incident. It then has no messages and no length.
func (i *Incident) IsFinalSend() bool {
	return i.Side == WriteSide && i.Open && i.Messages == 0 && i.Length() == 0 && !i.Uncounted
}

// MainReason returns the reason that accounts for most of the time; the zero Reason if there is none.
func (i *Incident) MainReason() (main Reason) {
	totals := map[Text]Number{}
	for _, r := range i.Reasons {
		totals[r.Text] += r.To - r.From
	}

	most := Number(-1)
	for _, r := range i.Reasons {
		if totals[r.Text] > most {
			main, most = r, totals[r.Text]
		}
	}
	return main
}

// Reason is one cause of an incident or a harm, and the period in which it applied.
type Reason struct {
	// Blocker identifies the cause for programs, such as no-leader or isr-below-minimum.
	Blocker string `json:"blocker"`
	// Rule is the ID of the cause's rule, which mqsim explain describes. Because has those of the causes behind it,
	// separated by spaces.
	Rule    string `json:"rule,omitempty"`
	Because string `json:"because,omitempty"`
	// Hosts are the servers and clients that Text names, separated by spaces.
	Hosts string `json:"hosts,omitempty"`
	From  Number `json:"from"`
	To    Number `json:"to"`
	// Host is the server or client at which the cause lay; empty if there is no single one.
	Host string `json:"host,omitempty"`
	Text Text   `json:"text"`
	// Fault names the fault or operation that led to the cause, and Origin says what it did. Both are empty if Text names
	// a failure itself, or if the run does not show which one it was.
	Fault  string `json:"fault,omitempty"`
	Origin Text   `json:"origin,omitzero"`
	// OtherFaults names the further faults without which it would not have arisen either, separated by spaces. Origin includes them.
	OtherFaults string `json:"other_faults,omitempty"`
	// Setting is the setting that decides, as --set takes it after the system's name
	// (broker.zookeeper.session.timeout.ms), and Value is its value in this run. Both are empty if none does.
	Setting string `json:"setting,omitempty"`
	Value   string `json:"value,omitempty"`
	// Until is a clause that says what ended this part of an incident, if Text and Setting do not.
	Until Text `json:"until,omitzero"`
	// Incidental says that Setting is a timer that did not decide how long the incident was, or that a safer value loses as
	// many messages. Reports leave it out.
	Incidental bool `json:"incidental,omitempty"`
	// Unexpired says that Setting is a timeout that did not expire, because the failure ended first.
	Unexpired bool `json:"unexpired,omitempty"`
	// Outlasted says that the next reason without this mark held already, so this one did not decide the length.
	Outlasted bool `json:"outlasted,omitempty"`
	// Combined says that it stands for like causes on several servers, so it need not hold throughout its period.
	Combined bool `json:"combined,omitempty"`
	// Quirk names the known defect of the broker without which the cause would not arise.
	Quirk string `json:"quirk,omitempty"`
	// Source says where the broker's rule is written down.
	Source string `json:"source,omitempty"`
	// Count is how many messages of a harm have this cause; 0 if they were not attributed one by one.
	Count int64 `json:"count,omitempty"`
}

// Chain returns Text after its Origin, if it has one.
func (r *Reason) Chain() Text {
	switch {
	case r.Origin.IsZero():
		return r.Text
	case r.Blocker == "unknown":
		return i18n.Textf("%s; mqsim cannot tell how that led to this", r.Origin)
	}
	return i18n.Textf("%s; %s", r.Origin, r.Text)
}

// HarmKind says what happened to the messages of a Harm.
type HarmKind string

// The kinds of harm, from worst to mildest.
const (
	HarmLost      HarmKind = "lost"      // acknowledged, and then served to no consumer
	HarmSkipped   HarmKind = "skipped"   // acknowledged, and passed over by a subscriber
	HarmCorrupted HarmKind = "corrupted" // delivered with a damaged body
	HarmPhantom   HarmKind = "phantom"   // delivered although the send was rejected or never made
	HarmDiscarded HarmKind = "discarded" // acknowledged and delivered, and then removed from the log by a failure; no subscriber skipped it
	HarmFailed    HarmKind = "failed"    // rejected, or never sent
	HarmUnknown   HarmKind = "unknown"   // sent without a definite response
	HarmWeak      HarmKind = "weak"      // acknowledged with a status that withholds a guarantee
	HarmWaiting   HarmKind = "waiting"   // still in a subscriber's backlog when the run ended
	HarmDuplicate HarmKind = "duplicate" // delivered to a subscriber more than once
	HarmReordered HarmKind = "reordered" // delivered after a later message of the same producer
)

// Unsent is the Status of failed messages that were never handed to the client library.
const Unsent = "unsent"

// Retrying is the Status of waiting messages that the application failed to process, and whose next retry is pending.
const Retrying = "retrying"

// Harm is a group of messages that suffered the same bad outcome.
type Harm struct {
	Kind  HarmKind `json:"kind"`
	Count int64    `json:"count"`
	// Shared is how many of these skipped or waiting messages a harm of the same kind already counts for another subscriber.
	Shared int64 `json:"shared,omitempty"`
	// First and Last are when the first and the last of them were affected: the time of the acknowledgement for lost,
	// discarded, skipped, waiting and weak messages, of the error for failed and unknown ones (the due time if they
	// were never sent), and of the delivery for the others.
	First      Number   `json:"first"`
	Last       Number   `json:"last"`
	Partitions []string `json:"partitions,omitempty"`
	// Storage says where lost, skipped and discarded messages were when the run ended.
	Storage Storage `json:"storage,omitzero"`
	// Subscriber is the affected subscriber; empty for write outcomes and for lost messages, which affect all.
	Subscriber string `json:"subscriber,omitempty"`
	// Clients names the producers or consumers that saw it.
	Clients []string `json:"clients,omitempty"`
	// Status is what the producer was told: the status of a weak acknowledgement, the error of a send, or Unsent. For
	// waiting messages it may be Retrying.
	Status string `json:"status,omitempty"`
	// Cause, Class and By are those of the entry of Losses or Anomalies that the messages belong to, if there is one.
	Cause    string   `json:"cause,omitempty"`
	Class    Class    `json:"class,omitempty"`
	By       string   `json:"by,omitempty"`
	Examples []string `json:"examples,omitempty"`
	Reasons  []Reason `json:"reasons,omitempty"`
	// Needs lists what the harm did not occur without, as far as reruns have tested that.
	Needs []Condition `json:"needs,omitempty"`
}

// Storage counts messages by what the cluster still has of them. It leaves out those for which the run cannot tell.
type Storage struct {
	// Readable messages were served to the final read.
	Readable int64 `json:"readable,omitempty"`
	// Stranded messages were not, although the disk of a server has them.
	Stranded int64 `json:"stranded,omitempty"`
	// Gone messages were deleted by the broker, or are on no disk.
	Gone int64 `json:"gone,omitempty"`
}

// Condition is a part of a scenario that a rerun has left out.
type Condition struct {
	// Kind is one of the Condition… constants.
	Kind string `json:"kind"`
	// Name is that of the fault, the operation or the quirk, or the setting as in Reason.
	Name string `json:"name"`
	// Text says how the rerun differed: "without the packet loss at 15.0 s".
	Text Text `json:"text"`
	// Remains is the length of an incident that the rerun has only shortened, to less than half.
	Remains Number `json:"remains,omitempty"`
}

// The kinds of a Condition.
const (
	ConditionFault   = "fault"   // or an operation
	ConditionSetting = "setting" // the rerun had its default
	ConditionQuirk   = "quirk"
)

// Unconfirmed reports whether the messages counted as acknowledged only because their producer waits for no response.
func (h *Harm) Unconfirmed() bool {
	return h.By == "acks=0" || h.By == "send: oneway" || h.By == "confirms: false"
}

// Expired reports whether the messages were removed unread by a configured TTL, length limit or retention. The metric
// lost counts them.
func (h *Harm) Expired() bool {
	limits := []string{"message-ttl", "expiration", "max-length", "max-age", "retention.", "fileReservedTime"}
	return h.Kind == HarmLost && h.Cause == "retention" && slices.ContainsFunc(limits, func(name string) bool { return strings.Contains(h.By, name) })
}

// DroppedAtOnce reports whether the messages were lost because they counted as acknowledged without ever being stored.
func (h *Harm) DroppedAtOnce() bool {
	return h.Kind == HarmLost && (h.Cause == "acked-while-home-down" || h.Cause == "unroutable" || h.Cause == "taken-for-repeated" ||
		(h.Cause == "process-buffer" && h.Unconfirmed()))
}
