package result

import "github.com/mqsim/mqsim/internal/base/i18n"

// definition is a Metric whose description is not translated yet.
type definition struct {
	name   string
	unit   Unit
	better int
	traits Traits
	parts  string
	doc    i18n.Msg
}

// The directions of Metric.Better.
const (
	less    = -1
	neither = 0
	more    = 1
)

// table lists the metrics of the scenario language, in the order of every report.
var table = []definition{
	{"attempted", UnitCount, neither, OfSends, "",
		"Messages that a producer attempted to send: acked + rejected + unknown."},
	{"acked", UnitCount, more, OfSends, "",
		"Messages that were acknowledged on any attempt."},
	{"rejected", UnitCount, less, OfSends, "",
		"Messages that were rejected on every attempt, and so were certainly not stored."},
	{"unknown", UnitCount, less, OfSends, "",
		"Messages that were neither acknowledged nor rejected: the broker may or may not have stored them."},
	{"nacked", UnitCount, less, OfSends | OfSomeModels, "",
		"Sends to which RabbitMQ responded with basic.nack."},
	{"returned", UnitCount, less, OfSends | OfSomeModels, "",
		"Sends that RabbitMQ returned as unroutable (basic.return)."},
	{"not_attempted", UnitCount, less, OfSends, "",
		"Messages that were scheduled but never sent, because the producer was blocked or not running."},
	{"given_up", UnitCount, less, OfSends, "",
		"Messages whose send failed and that no consumer can read."},
	{"delivered", UnitCount, more, OfDeliveries, "",
		"Distinct messages that at least one consumer finished processing."},
	{"late", UnitCount, less, OfDeliveries, "",
		"Messages that were first delivered after the load had ended."},
	{"duplicates", UnitCount, less, OfDeliveries, "",
		"Deliveries of a message that the same consumer group had already processed."},
	{"redelivered", UnitCount, less, OfDeliveries, "",
		"Deliveries that carried the broker's redelivered flag."},
	{"reordered", UnitCount, less, OfDeliveries, "",
		"Messages that a group received after a later message from the same producer and the same partition or " +
			"queue."},
	{"lost", UnitCount, less, OfSends, "CAUSE or lost.STATUS",
		"Acknowledged messages that no consumer received and that the cluster no longer serves. lost.CAUSE and " +
			"lost.STATUS count only those with that cause or send status."},
	{"stranded", UnitCount, less, OfSends, "",
		"Lost messages that are still intact on the disk of some replica."},
	{"skipped", UnitCount, less, OfSends, "",
		"Acknowledged messages that were not lost, but that a subscribed group never received."},
	{"phantom", UnitCount, less, OfDeliveries, "",
		"Messages that were delivered although the producer was told that they were rejected."},
	{"corrupted", UnitCount, less, OfDeliveries, "",
		"Messages that were read with a wrong checksum or a damaged body."},
	{"violations", UnitCount, less, 0, "",
		"Losses and other outcomes of messages that neither the configuration nor a known defect of the version explains. Every " +
			"system is expected to have none."},
	{"problems", UnitCount, less, 0, "",
		"The number of problems: each kind of message that was lost, lost after delivery, expired, skipped, corrupted or unread, " +
			"sends that failed without a fault, downtime that did not end, and a cluster that did not recover. " +
			"Downtime that ended and duplicates do not count."},
	{"failed_sends", UnitCount, less, 0, "",
		"Messages that were due to be sent but never acknowledged: rejected + unknown + not_attempted."},
	{"weak_acks", UnitCount, less, 0, "",
		"Messages acknowledged with a status indicating that a guarantee was not met, such as RocketMQ's FLUSH_SLAVE_TIMEOUT."},
	{"late_acks", UnitCount, less, 0, "",
		"Messages that were fully acknowledged, but more than the SLO (1 s) after their scheduled send " +
			"time. Configured waits such as linger.ms extend the SLO."},
	{"late_deliveries", UnitCount, less, 0, "",
		"Messages that were delivered once, but more than the SLO (1 s) after their acknowledgement, " +
			"summed over all subscribers."},
	{"waiting", UnitCount, less, 0, "",
		"Acknowledged messages that were still in a subscriber's backlog when the run ended, summed over all " +
			"subscribers."},
	{"write_availability", UnitPercent, more, OfSends | Nullable, "",
		"Of the messages that were due in the measurement window, the share that was acknowledged within the SLO (1 s)."},
	{"read_availability", UnitPercent, more, OfDeliveries | Nullable, "",
		"Of the messages that were due in the measurement window, the share that subscribers processed within the SLO (1 s). " +
			"The time that a consumer spends processing does not count."},
	{"write_downtime", UnitSeconds, less, OfSends, "",
		"The sum of all outages of writes. An outage lasts while messages of any producer wait or fail on a partition or queue, " +
			"and none is acknowledged there for longer than the SLO (1 s)."},
	{"read_downtime", UnitSeconds, less, OfDeliveries, "",
		"The sum of all outages of reads. An outage lasts while messages are due for any subscriber on a partition or queue, and it " +
			"receives none from there for longer than the SLO (1 s), whether writes or reads are at fault."},
	{"write_outage", UnitSeconds, less, OfSends, "",
		"The longest outage of writes, even if it hit only one producer or partition."},
	{"read_outage", UnitSeconds, less, OfDeliveries, "",
		"The longest outage of reads, even if it hit only one subscriber or partition."},
	{"writes_stopped", UnitSeconds, less, OfSends, "",
		"The longest time in which writes were down for all producers on all partitions or queues."},
	{"reads_stopped", UnitSeconds, less, OfDeliveries, "",
		"The longest time in which reads were down for all subscribers on all partitions or queues."},
	{"peak_lag", UnitCount, less, OfDeliveries, "",
		"The highest number of acknowledged messages that one subscriber had yet to process, sampled every 100 ms."},
	{"rpo", UnitSeconds, less, Nullable, "",
		"The recovery point: how long before the first fault the oldest lost message was acknowledged. It is 0 if " +
			"no message from before the fault was lost."},
	{"loss_window", UnitSeconds, less, 0, "",
		"The time between the acknowledgements of the first and the last lost message."},
	{"catch_up", UnitSeconds, less, Nullable, "",
		"The time from the end of the last fault until no replica lags by more than before the faults, or by more than a " +
			"second of its messages. It is null if that did not happen during the load."},
	{"offered_rate", UnitRate, neither, OfSends | Nullable, "",
		"Messages per second that were due in the measurement window or phase. It is null if a producer has the rate max."},
	{"throughput", UnitRate, more, OfSends | Nullable, "",
		"Acknowledgements per second in the measurement window or phase."},
	{"kept_throughput", UnitRate, more, OfSends | Nullable, "",
		"The throughput without the messages that were lost after their acknowledgement. Reports show this one."},
	{"sustainable_throughput", UnitRate, more, Nullable, "",
		"The part of the throughput that the busiest disk can write, and that the running replicas keep up with."},
	{"throughput_bytes", UnitByteRate, more, OfSends | Nullable, "",
		"Bytes of message bodies acknowledged per second in the measurement window or phase."},
	{"delivered_rate", UnitRate, more, OfDeliveries | Nullable, "",
		"First deliveries per second in the measurement window or phase."},
	{"p50", UnitSeconds, less, OfSends | Nullable, "",
		"The median write latency: from a message's scheduled send time to its acknowledgement. Failed " +
			"sends do not count."},
	{"p99", UnitSeconds, less, OfSends | Nullable, "",
		"The 99th percentile of the write latency. It is a lower bound, because real brokers also pause and stall."},
	{"p999", UnitSeconds, less, OfSends | Nullable, "",
		"The 99.9th percentile of the write latency."},
	{"max", UnitSeconds, less, OfSends | Nullable, "",
		"The highest write latency."},
	{"e2e_p50", UnitSeconds, less, OfDeliveries | Nullable, "",
		"The median end-to-end latency: from a message's scheduled send time to its delivery."},
	{"e2e_p99", UnitSeconds, less, OfDeliveries | Nullable, "",
		"The 99th percentile of the end-to-end latency. It is a lower bound, because real brokers also pause and stall."},
	{"e2e_p999", UnitSeconds, less, OfDeliveries | Nullable, "",
		"The 99.9th percentile of the end-to-end latency."},
	{"e2e_max", UnitSeconds, less, OfDeliveries | Nullable, "",
		"The highest end-to-end latency."},
	{"network_bytes", UnitBytes, less, 0, "",
		"Protocol bytes sent over all links during the load, without TCP/IP headers."},
	{"replication_bytes", UnitBytes, less, 0, "",
		"The part of network_bytes that servers sent to each other."},
	{"cross_zone_bytes", UnitBytes, less, 0, "",
		"The part of network_bytes that was sent between hosts in different zones."},
	{"amplification", UnitFactor, less, Nullable, "",
		"Replication traffic per byte of payload: replication_bytes divided by the body bytes acknowledged during " +
			"the load."},
	{"traffic", UnitFactor, less, Nullable, "",
		"The bytes that servers send, to each other and to clients, for each byte of a message body that was acknowledged in the measurement window."},
	{"disk_bytes", UnitBytes, less, 0, "",
		"Bytes written to all disks."},
	{"fsyncs", UnitCount, less, 0, "",
		"The number of fsync calls on all disks."},
	{"busy_cpu", UnitPercent, neither, 0, "",
		"The utilization of the busiest CPU, thread or lock of any server in the measurement window."},
	{"busy_nic", UnitPercent, neither, 0, "",
		"The utilization of the busiest inbound or outbound link of any server in the measurement window."},
	{"busy_disk", UnitPercent, neither, 0, "",
		"The utilization of the busiest disk in the measurement window. Group commits keep a disk busy far below its capacity."},
	{"elections", UnitCount, neither, OfSomeModels, "",
		"Leader changes completed after the load began."},
	{"isr_min", UnitCount, more, OfSomeModels, "",
		"The smallest size of any ISR in the measurement window (Kafka)."},
	{"isr_shrinks", UnitCount, less, OfSomeModels, "",
		"The number of times that an ISR shrank (Kafka)."},
	{"truncated", UnitCount, less, OfSomeModels, "",
		"Messages that replicas truncated from their logs to match a new leader."},
	{"promoted_unsynced", UnitCount, less, OfSomeModels, "",
		"The number of times that an unsynchronised mirror was promoted (RabbitMQ)."},
	{"split_brain", UnitSeconds, less, OfSomeModels, "",
		"The split-brain duration: how long two servers were both leader of the same partition or queue and both acknowledged writes."},
	{"send_status", UnitCount, neither, OfSends | OfSomeModels, "STATUS",
		"Sends that ended with this status (RocketMQ: SEND_OK, FLUSH_DISK_TIMEOUT, FLUSH_SLAVE_TIMEOUT, " +
			"SLAVE_NOT_AVAILABLE)."},
}
