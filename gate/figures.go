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
	outage              // for how long, or for which share of the messages, service was impaired
	lag                 // messages that wait for their consumers. Its floor is a second of the baseline's throughput
	rate                // messages per second
	latency             // at the rate max it is mostly time in a queue
	cost                // bytes and fsyncs
)

// loads are the metrics with which figures of a kind grow. A figure that has only followed them has not moved.
var loads = map[kind]string{harm: "attempted", lag: "attempted", rate: "offered_rate", cost: "acked"}

// figure is a metric as the gate judges and prints it.
type figure struct {
	metric string
	kind   kind
	// floor is the largest change that is too small to matter.
	floor result.Number
	// label is what reports call it.
	label i18n.Msg
	// follows is the figure that explains its move, if that or one which it follows has moved in the same way. Only the verbose text then shows it.
	follows string
}

const (
	one         result.Number = 1_000_000
	second                    = one
	millisecond               = second / 1000
)

const peakLag = "peak_lag"

// figures are judged by default, and printed in this order. Reads pause for up to a second whenever a group
// rebalances, so their floors are higher than those of writes.
var figures = []figure{
	{"lost", loss, 0, "lost messages", ""},
	{"stranded", loss, 0, "stranded messages", "lost"},
	{"skipped", loss, 0, "skipped or unread messages", ""},
	{"corrupted", loss, 0, "corrupted messages", ""},
	{"phantom", loss, 0, "phantom messages", ""},
	{"violations", loss, 0, "violations", ""},
	{"split_brain", loss, 0, "split brain", ""},
	{"promoted_unsynced", loss, 0, "promotions of an unsynchronised mirror", "lost"},
	{"write_downtime", outage, second / 2, "write downtime", ""},
	{"read_downtime", outage, second, "read downtime", ""},
	{"write_outage", outage, second / 2, "longest write outage", "write_downtime"},
	{"read_outage", outage, second, "longest read outage", "read_downtime"},
	{"writes_stopped", outage, second / 2, "longest outage of all writes", "write_outage"},
	{"reads_stopped", outage, second, "longest outage of all reads", "read_outage"},
	{"write_availability", outage, one / 10, "write availability", "write_downtime"},
	{"read_availability", outage, one / 10, "read availability", "read_downtime"},
	{peakLag, lag, 0, "peak consumer lag", "read_availability"},
	{"failed_sends", harm, 10 * one, "failed sends", ""},
	{"weak_acks", harm, 10 * one, "weak acks", ""},
	{"waiting", harm, 10 * one, "unread messages", ""},
	{"duplicates", harm, 10 * one, "duplicated messages", ""},
	{"reordered", harm, 10 * one, "messages out of order", ""},
	{"throughput", rate, 0, "throughput", "failed_sends"},
	{sustainable, rate, 0, "sustainable throughput", "throughput"},
	{"delivered_rate", rate, 0, "delivery rate", "throughput"},
	{"p50", latency, millisecond, "ack latency p50", "write_availability"},
	{"p99", latency, 2 * millisecond, "ack latency p99", "write_availability"},
	{"e2e_p50", latency, millisecond, "end-to-end latency p50", "p50"},
	{"e2e_p99", latency, 2 * millisecond, "end-to-end latency p99", "p99"},
	{"network_bytes", cost, 128 * one, "network traffic", ""},
	{"replication_bytes", cost, 128 * one, "replication traffic", "network_bytes"},
	{"disk_bytes", cost, 128 * one, "disk writes", ""},
	{"fsyncs", cost, one / 10, "fsyncs", ""},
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
