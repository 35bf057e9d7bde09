package result

import "github.com/mqsim/mqsim/internal/base/i18n"

// definition is a Metric whose description is not translated yet.
type definition struct {
	name   string
	unit   Unit
	better int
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
	{"attempted", UnitCount, neither, "",
		"Messages that a producer attempted to send: acked + rejected + unknown."},
	{"acked", UnitCount, more, "",
		"Messages that were acknowledged on any attempt."},
	{"rejected", UnitCount, less, "",
		"Messages that were rejected on every attempt, and so were certainly not stored."},
	{"unknown", UnitCount, less, "",
		"Messages that were neither acknowledged nor rejected: the broker may or may not have stored them."},
	{"nacked", UnitCount, less, "",
		"Sends to which RabbitMQ responded with basic.nack."},
	{"returned", UnitCount, less, "",
		"Sends that RabbitMQ returned as unroutable (basic.return)."},
	{"not_attempted", UnitCount, less, "",
		"Messages that were scheduled but never sent, because the producer was blocked or not running."},
	{"given_up", UnitCount, less, "",
		"Messages whose send failed and that no consumer can read."},
	{"delivered", UnitCount, more, "",
		"Distinct messages that at least one consumer finished processing."},
	{"late", UnitCount, less, "",
		"Messages that were first delivered after the load had ended."},
	{"duplicates", UnitCount, less, "",
		"Deliveries of a message that the same consumer group had already processed."},
	{"redelivered", UnitCount, less, "",
		"Deliveries that carried the broker's redelivered flag."},
	{"reordered", UnitCount, less, "",
		"Messages that a group received after a later message from the same producer and the same partition or " +
			"queue."},
	{"lost", UnitCount, less, "CAUSE or lost.STATUS",
		"Acknowledged messages that no consumer received and that the cluster no longer serves. lost.CAUSE and " +
			"lost.STATUS count only those with that cause or send status."},
	{"stranded", UnitCount, less, "",
		"Lost messages that are still intact on the disk of some replica."},
	{"skipped", UnitCount, less, "",
		"Acknowledged messages that were not lost, but that a subscribed group never received."},
	{"phantom", UnitCount, less, "",
		"Messages that were delivered although the producer was told that they were rejected."},
	{"corrupted", UnitCount, less, "",
		"Messages that were read with a wrong checksum or a damaged body."},
	{"violations", UnitCount, less, "",
		"Losses and other outcomes of messages that neither the configuration nor a known defect of the version explains. Every " +
			"system is expected to have none."},
	{"problems", UnitCount, less, "",
		"The number of problems: each kind of message that was lost, lost after delivery, expired, skipped, corrupted or unread, " +
			"sends that failed without a fault, downtime that did not end, and a cluster that did not recover. " +
			"Downtime that ended and duplicates do not count."},
	{"failed_sends", UnitCount, less, "",
		"Messages that were due to be sent but never acknowledged: rejected + unknown + not_attempted."},
	{"weak_acks", UnitCount, less, "",
		"Messages acknowledged with a status indicating that a guarantee was not met, such as RocketMQ's FLUSH_SLAVE_TIMEOUT."},
	{"late_acks", UnitCount, less, "",
		"Messages that were fully acknowledged, but more than the SLO (1 s) after their scheduled send " +
			"time. Configured waits such as linger.ms extend the SLO."},
	{"late_deliveries", UnitCount, less, "",
		"Messages that were delivered once, but more than the SLO (1 s) after their acknowledgement, " +
			"summed over all subscribers."},
	{"waiting", UnitCount, less, "",
		"Acknowledged messages that were still in a subscriber's backlog when the run ended, summed over all " +
			"subscribers."},
	{"writes_stopped", UnitSeconds, less, "",
		"Total write downtime: the longest time in which messages were due and no producer received any acknowledgement. " +
			"Unlike write_outage, it is followed into the drain. " +
			"Interruptions shorter than outageThreshold and the configured waits, such as linger.ms, do not count."},
	{"deliveries_stopped", UnitSeconds, less, "",
		"Total read downtime: the longest time in which messages were due or waiting and no consumer received any, whether writes or reads were " +
			"at fault. It is followed into the drain, without groups that start there. " +
			"Interruptions shorter than outageThreshold and the time to process a message do not count."},
	{"writes_resumed", UnitCount, more, "",
		"0 if no acknowledgement followed the downtime that writes_stopped measures, so that its length is a lower bound; otherwise 1."},
	{"deliveries_resumed", UnitCount, more, "",
		"0 if no delivery followed the downtime that deliveries_stopped measures, so that its length is a lower bound; otherwise 1."},
	{"delivery_downtime", UnitSeconds, less, "",
		"The longest time for which a subscriber received nothing from a partition or queue: read downtime, joined with the " +
			"idle time before and after it. Partial downtime that hit fewer than ten messages does not count."},
	{"write_downtime", UnitSeconds, less, "",
		"The longest time for which a producer's sends to a partition or queue failed or stalled. Interruptions " +
			"within the SLO (1 s) do not count, nor does a single send that fails within it."},
	{"read_downtime", UnitSeconds, less, "",
		"The longest time for which messages waited in a partition or queue and a subscriber received " +
			"none of them, or very few."},
	{"write_degraded", UnitSeconds, less, "",
		"The longest time for which sends to a partition or queue were acknowledged late or with a weak status, or only " +
			"some of them succeeded."},
	{"read_degraded", UnitSeconds, less, "",
		"The longest time for which some messages were delayed while later ones were delivered."},
	{"read_lagging", UnitSeconds, less, "",
		"The longest time for which a subscriber kept consuming but lagged by more than the SLO (1 s)."},
	{"read_idle", UnitSeconds, neither, "",
		"The longest time for which the consumers of a partition or queue had nothing to read, because its writes were " +
			"down or were being lost. Interruptions within the SLO (1 s) do not count."},
	{"write_outage", UnitSeconds, less, "",
		"The longest period in which a message was due to be sent and no producer received any " +
			"acknowledgement. Interruptions shorter than outageThreshold do not count. One healthy partition masks outages of the " +
			"others: see write_downtime."},
	{"read_outage", UnitSeconds, less, "",
		"The longest period in which a message was waiting and no consumer in a group received " +
			"anything, taking the maximum over all groups. See also read_downtime."},
	{"write_outage_partial", UnitSeconds, less, "",
		"The longest write outage of a single producer; with `route: each`, it is measured per producer and partition."},
	{"read_outage_partial", UnitSeconds, less, "",
		"The longest read outage of one group on one partition or queue."},
	{"write_unavailable", UnitSeconds, less, "",
		"The sum of all outages that count towards write_outage."},
	{"read_unavailable", UnitSeconds, less, "",
		"The sum of all outages that count towards read_outage."},
	{"write_availability", UnitPercent, more, "",
		"100 x (1 - write_unavailable / measurement window). It depends on the length of the run, so read it " +
			"together with the downtime."},
	{"read_availability", UnitPercent, more, "",
		"100 x (1 - read_unavailable / measurement window). It depends on the length of the run, so read it " +
			"together with the downtime."},
	{"write_availability_partial", UnitPercent, more, "",
		"The average write availability over all producers."},
	{"read_availability_partial", UnitPercent, more, "",
		"The average read availability over all groups and all partitions or queues."},
	{"write_served", UnitPercent, more, "",
		"Of the messages scheduled to be sent in the measurement window, the share that was acknowledged within the SLO (1 s)."},
	{"read_served", UnitPercent, more, "",
		"Of the messages acknowledged in the measurement window, the share that was delivered within " +
			"the SLO (1 s) of acknowledgement."},
	{"failover", UnitSeconds, less, "",
		"The time from the start of a fault to the end of the first write outage that it caused, for the worst " +
			"fault. It is 0 without an outage, and null if writes had not resumed when the load ended."},
	{"rpo", UnitSeconds, less, "",
		"The recovery point: how long before the first fault the oldest lost message was acknowledged. It is 0 if " +
			"no message from before the fault was lost."},
	{"loss_window", UnitSeconds, less, "",
		"The time between the acknowledgements of the first and the last lost message."},
	{"catch_up", UnitSeconds, less, "",
		"The time from the end of the last fault until no replica lags by more than before the faults, or by more than a " +
			"second of its messages. It is null if that did not happen during the load."},
	{"offered_rate", UnitRate, neither, "",
		"Messages per second that were due in the measurement window or phase. It is null if a producer has the rate max."},
	{"throughput", UnitRate, more, "",
		"Acknowledgements per second in the measurement window or phase."},
	{"kept_throughput", UnitRate, more, "",
		"The throughput without the messages that were lost after their acknowledgement. Reports show this one."},
	{"sustainable_throughput", UnitRate, more, "",
		"The part of the throughput that the busiest disk can write, and that the running replicas keep up with."},
	{"throughput_bytes", UnitByteRate, more, "",
		"Bytes of message bodies acknowledged per second in the measurement window or phase."},
	{"delivered_rate", UnitRate, more, "",
		"First deliveries per second in the measurement window or phase."},
	{"p50", UnitSeconds, less, "",
		"The median write latency: from a message's scheduled send time to its acknowledgement. Failed " +
			"sends do not count."},
	{"p99", UnitSeconds, less, "",
		"The 99th percentile of the write latency. It is a lower bound, because real brokers also pause and stall."},
	{"p999", UnitSeconds, less, "",
		"The 99.9th percentile of the write latency."},
	{"max", UnitSeconds, less, "",
		"The highest write latency."},
	{"e2e_p50", UnitSeconds, less, "",
		"The median end-to-end latency: from a message's scheduled send time to its delivery."},
	{"e2e_p99", UnitSeconds, less, "",
		"The 99th percentile of the end-to-end latency. It is a lower bound, because real brokers also pause and stall."},
	{"e2e_p999", UnitSeconds, less, "",
		"The 99.9th percentile of the end-to-end latency."},
	{"e2e_max", UnitSeconds, less, "",
		"The highest end-to-end latency."},
	{"network_bytes", UnitBytes, less, "",
		"Protocol bytes sent over all links during the load, without TCP/IP headers."},
	{"replication_bytes", UnitBytes, less, "",
		"The part of network_bytes that servers sent to each other."},
	{"cross_zone_bytes", UnitBytes, less, "",
		"The part of network_bytes that was sent between hosts in different zones."},
	{"amplification", UnitFactor, less, "",
		"Replication traffic per byte of payload: replication_bytes divided by the body bytes acknowledged during " +
			"the load."},
	{"traffic", UnitFactor, less, "",
		"The bytes that servers send, to each other and to clients, for each byte of a message body that was acknowledged in the measurement window."},
	{"disk_bytes", UnitBytes, less, "",
		"Bytes written to all disks."},
	{"fsyncs", UnitCount, less, "",
		"The number of fsync calls on all disks."},
	{"busy_cpu", UnitPercent, neither, "",
		"The utilization of the busiest CPU, thread or lock of any server in the measurement window."},
	{"busy_nic", UnitPercent, neither, "",
		"The utilization of the busiest inbound or outbound link of any server in the measurement window."},
	{"busy_disk", UnitPercent, neither, "",
		"The utilization of the busiest disk in the measurement window. Group commits keep a disk busy far below its capacity."},
	{"elections", UnitCount, neither, "",
		"Leader changes completed after the load began."},
	{"isr_min", UnitCount, more, "",
		"The smallest size of any ISR in the measurement window (Kafka)."},
	{"isr_shrinks", UnitCount, less, "",
		"The number of times that an ISR shrank (Kafka)."},
	{"truncated", UnitCount, less, "",
		"Messages that replicas truncated from their logs to match a new leader."},
	{"promoted_unsynced", UnitCount, less, "",
		"The number of times that an unsynchronised mirror was promoted (RabbitMQ)."},
	{"split_brain", UnitSeconds, less, "",
		"The split-brain duration: how long two servers were both leader of the same partition or queue and both acknowledged writes."},
	{"send_status", UnitCount, neither, "STATUS",
		"Sends that ended with this status (RocketMQ: SEND_OK, FLUSH_DISK_TIMEOUT, FLUSH_SLAVE_TIMEOUT, " +
			"SLAVE_NOT_AVAILABLE)."},
}
