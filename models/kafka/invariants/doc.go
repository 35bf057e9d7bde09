// Package invariants knows what is true of a Kafka cluster, whatever single brokers believe, and judges by it. Engines
// tell it facts: this replica's log ends at 900, this broker leads in epoch 5, everything below 900 is acknowledged. They
// decide nothing by what is known here. A broken invariant is a bug of mqsim, never a finding about Kafka.
//
// Each invariant has a function that says it in one sentence:
//
//	kafka-I1                highwatermark.go  the high watermark is within the log, and a leader's does not fall
//	kafka-I2                acks.go           what is acknowledged to acks=all is in the logs of all replicas in sync
//	kafka-I3                leaders.go        a leader that was elected cleanly has all that was committed
//	kafka-I4                logs.go           replicas with the same epoch at the same offset have the same log up to there
//	kafka-I5                leaders.go        an epoch has one leader
//	kafka-I6                epochs.go         the epochs of partitions and controllers rise
//	kafka-I7                epochs.go         so do those in a leader epoch checkpoint, within the log
//	kafka-I8                highwatermark.go  consumers get nothing above the high watermark
//	kafka-I9                logs.go           an idempotent producer's batch is appended once
//	kafka-raft              metadata.go       all nodes of a quorum apply the same metadata records
//	zk-total-order          zookeeper.go      all servers of an ensemble apply the same transactions
//	zk-leader-completeness  zookeeper.go      a new leader of an ensemble has all that was committed
//
// The same truth explains losses (losses.go) and says what role a broker has (roles.go).
package invariants
