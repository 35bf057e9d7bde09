package gate

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// kind is what a figure measures.
type kind int

const (
	other   kind = iota // it is judged only if the caller gives it a budget
	loss                // a broken guarantee; it fails if it appears on any seed
	harm                // messages that failed, were repeated or were delayed
	outage              // for how long service was impaired
	gap                 // a time without any success. It ends with the first one, so only its growth tells something
	rate                // messages per second
	latency             // at the rate max it is mostly time in a queue
	cost                // bytes and fsyncs
)

// loads are the metrics with which figures of a kind grow. A figure that has only followed them has not moved.
var loads = map[kind]string{harm: "attempted", rate: "offered_rate", cost: "acked"}

// successors replace the default budget of an older metric where both files have them. They depend less on chance.
var successors = map[string]string{"write_outage": "writes_stopped", "read_outage": "deliveries_stopped", "read_downtime": "delivery_downtime"}

// writeSides have, for a figure of reads, the one of writes from which a wait can move to it. With acks=1, for example, messages
// wait for a failed follower after their acknowledgement instead of before it. Such a figure has moved only if the sum of both has.
var writeSides = map[string]string{
	"read_downtime": "write_downtime", "read_outage": "write_outage", "read_unavailable": "write_unavailable", "read_served": "write_served",
}

// figure is a metric as the gate judges and prints it.
type figure struct {
	metric string
	kind   kind
	// floor is the largest change that is too small to matter.
	floor result.Number
	// label is what reports call it.
	label i18n.Msg
	// follows are figures that explain its move if they moved in the same way. Only the verbose text then shows it.
	follows []string
}

const (
	one         result.Number = 1_000_000
	second                    = one
	millisecond               = second / 1000
)

var (
	writeHarms = []string{"write_downtime", "write_degraded", "failed_sends"}
	readHarms  = []string{"delivery_downtime", "read_downtime", "read_degraded", "read_lagging", "write_downtime"}
)

// figures are judged by default, and printed in this order. Reads pause for up to a second whenever a group
// rebalances, so their floors are higher than those of writes.
var figures = []figure{
	{"lost", loss, 0, "lost messages", nil},
	{"stranded", loss, 0, "stranded messages", []string{"lost"}},
	{"skipped", loss, 0, "skipped or unread messages", nil},
	{"corrupted", loss, 0, "corrupted messages", nil},
	{"phantom", loss, 0, "phantom messages", nil},
	{"violations", loss, 0, "violations", nil},
	{"split_brain", loss, 0, "split brain", nil},
	{"promoted_unsynced", loss, 0, "promotions of an unsynchronised mirror", []string{"lost"}},
	{"write_downtime", outage, second / 2, "write downtime", nil},
	{"delivery_downtime", outage, second, "read downtime", []string{"write_downtime"}},
	{"read_downtime", outage, second, "wait of messages for their consumers", nil},
	{"write_degraded", outage, second, "writes degraded", nil},
	{"read_degraded", outage, second, "reads degraded", nil},
	{"read_lagging", outage, second, "reads lagging", nil},
	{"failed_sends", harm, 10 * one, "failed sends", nil},
	{"weak_acks", harm, 10 * one, "weak acks", nil},
	{"waiting", harm, 10 * one, "unread messages", nil},
	{"duplicates", harm, 10 * one, "duplicated messages", nil},
	{"reordered", harm, 10 * one, "messages out of order", nil},
	{"writes_stopped", gap, second / 2, "total write downtime", writeHarms},
	{"deliveries_stopped", gap, second, "total read downtime", append([]string{"writes_stopped"}, readHarms...)},
	{"write_outage", gap, second / 2, "longest gap in all writes", writeHarms},
	{"read_outage", gap, second, "longest gap in all reads", readHarms},
	{"write_unavailable", gap, second / 2, "sum of the gaps in all writes", append([]string{"writes_stopped", "write_outage"}, writeHarms...)},
	{"read_unavailable", gap, second, "sum of the gaps in all reads", append([]string{"deliveries_stopped", "read_outage"}, readHarms...)},
	{"write_served", outage, one / 10, "write availability", writeHarms},
	{"read_served", outage, one / 10, "read availability", readHarms},
	{"throughput", rate, 0, "throughput", []string{"failed_sends"}},
	{sustainable, rate, 0, "sustainable throughput", []string{"throughput"}},
	{"delivered_rate", rate, 0, "delivery rate", []string{"throughput"}},
	{"p50", latency, millisecond, "ack latency p50", writeHarms},
	{"p99", latency, 2 * millisecond, "ack latency p99", writeHarms},
	{"e2e_p50", latency, millisecond, "end-to-end latency p50", append([]string{"p50"}, readHarms...)},
	{"e2e_p99", latency, 2 * millisecond, "end-to-end latency p99", append([]string{"p99"}, readHarms...)},
	{"network_bytes", cost, 128 * one, "network traffic", nil},
	{"replication_bytes", cost, 128 * one, "replication traffic", []string{"network_bytes"}},
	{"disk_bytes", cost, 128 * one, "disk writes", nil},
	{"fsyncs", cost, one / 10, "fsyncs", nil},
}

// figureOf returns the figure of a metric. One that is not judged by default is printed by its name.
func figureOf(metric string) figure {
	if kind, isObjection := strings.CutPrefix(metric, objectionPrefix); isObjection {
		return figure{metric: metric, kind: loss, label: impact.FindGround(result.ObjectionKind(kind)).Label}
	}

	for _, f := range figures {
		if f.metric == metric {
			return f
		}
	}
	return figure{metric: metric}
}
