// Package stream is the streams of a node. A Writer has clients' messages, and its Replicas on other nodes copy its log
// (osiris_writer.erl, osiris_replica.erl); package osiris has the log. Who writes and who copies is decided by the Coordinator, a
// Raft group of all nodes (rabbit_stream_coordinator.erl), which gives its orders to the Queues of each node.
package stream
