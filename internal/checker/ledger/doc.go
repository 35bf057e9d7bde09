// Package ledger measures what clients suffered. It reads the history of a finished run, gives every message one
// write outcome and one read outcome for each subscriber, and finds the incidents and harms among the bad ones. It
// knows no broker and no cluster.
//
// # Operations and lanes
//
// A write begins when its message is due, whether or not the producer ever sends it, and ends with its response. A
// read begins when the message is acknowledged (or when the subscriber starts, if that is later) and ends with its
// first delivery to the subscriber, or with the run if it is still waiting. Lost and skipped messages are no reads:
// they cause no incident. A stall begins with the first of them that waited in it, which excludes those that were never
// stored and those that a failure cut off together. Messages that expire or are skipped while their subscriber cannot
// read do form a stall.
// An operation is bad if it does not succeed within its limit: the SLO plus the waits that the workload asks for.
//
// A lane is the traffic of one producer or subscriber on one partition. A write belongs to the partition of its first
// attempt. Operations without a partition are spread evenly over those of their topic, except for
// the unsent messages of a producer that is getting others through: they belong to the partition that it is writing to.
//
// # Incidents
//
// A run is a sequence of bad operations of a lane, in the order in which they began; good ones interrupt it only if
// they last for the limit, and so does a long break in which its producer has nothing to send, or succeeds on other partitions.
// A stall is a period within a run in which nothing succeeds for longer than the limit. It
// lasts from when the first operation began to wait until the next success, or until the last failure if no success
// follows within the limit. A trickle, which serves less than a tenth of the demand, does not end it.
//
// A stall is downtime if it is half of its run, or 1.5 times the median wait of the run's late operations, or ten
// times the limit; three times, or two seconds more than the limit, are enough if a failure kept its partition from being read.
// For consumers that take time to process a message, every stall is downtime unless the lane's
// consumer was busy with other messages and could have read the lane for most of the time.
// Nor is a stall downtime in which a producer steadily works off its earlier messages to other partitions.
// A subscriber's wait to join, or its pause after a message that it failed to
// process, is not downtime unless it is ten times the limit, or three times if it holds up more than a few messages.
// Nor is an incident downtime if more messages got through during it than it held up.
// Write stalls of up to two seconds that recur at once and fail no send are one degraded period.
// The rest of a run is lag if it is read in order, and degraded service otherwise.
//
// A write incident is open if the last send of one of its lanes has failed, and so has the final send after the drain (workload.FinalSend).
// A failed final send without such an incident is open downtime of no length. recovery.go has these rules.
//
// A producer that waits for each response is down on all of its partitions while it gets no message through.
// Lanes that go down together and resume together form one incident, as do lanes that are degraded or lagging at the
// same time; for different streams, that has to begin and end at about the same time. The figures of lag include the
// backlog of the downtime before it, and a brief gap does not end lag while the rest of the backlog is on a partition that is down.
// Downtime within the limit is not reported, nor is a single send that fails within it, nor are other
// incidents within twice the limit, unless several of their sends fail until the end. Nor is a write incident that begins after the load.
// The metrics write_downtime and read_downtime are the lengths of the longest incidents of the kind down.
//
// # Known errors
//
// A RocketMQ send that is retried on another broker group counts on its first queue, so the downtime of single queues can be wrong if both
// groups fail. In a served session, a partition that is down while its consumer works through a backlog is reported as lagging.
//
// Incidents that are each too small for the figures can add up to one that counts when Merge joins them. Reruns and other seeds have no
// reasons and are not merged, so their figures leave it out.
package ledger
