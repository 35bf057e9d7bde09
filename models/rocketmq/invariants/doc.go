// Package invariants knows what is true of a group of RocketMQ brokers, whatever single ones believe, and judges by it.
// Brokers tell it facts: this log ends at 900, a producer has SEND_OK for what lies below 900. They decide nothing by it. A
// broken invariant is a bug of mqsim, never a finding about RocketMQ.
//
//	rocketmq-sync-master-has-a-copy         replication.go  what SYNC_MASTER answers with SEND_OK is in a slave's log, too
//	rocketmq-slave-stores-what-master-sent  replication.go  a slave stores all that its master sent at once, or nothing
//	rocketmq-queue-offsets-are-dense        queues.go       a master gives the offsets of a queue one after the other
//	rocketmq-offset-given-twice             queues.go       and none to two messages
//
// The same truth says which transactions were committed twice (transactions.go).
package invariants
