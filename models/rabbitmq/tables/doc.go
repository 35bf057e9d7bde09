// Package tables is what every RabbitMQ node knows of the whole cluster: queues with their processes, exchanges, bindings and
// policies. Tables are the data, and Tables.Apply is all that ever changes them (rabbit_amqqueue.erl, rabbit_mirror_queue_misc.erl,
// rabbit_binding.erl): from the records of the moment, what the ordering node knows of processes, and a Change.
//
// A Database brings the same changes to all nodes. Below it is Mnesia (mnesia.go), where the oldest running node orders them and
// each side of a partition goes on alone, or Khepri (khepri.go), a Raft log that needs a majority.
//
// Unlike in Mnesia, there are no locks on single records, and a transaction does not wait for every node's commit. The node that orders
// transactions waits for the others only to grant a lock. Khepri's minority side does not retry removing an auto-delete queue's record, as 4.2 does.
//
// Unlike in RabbitMQ, a node that boots into a split cluster takes all Mnesia tables from one side, and not each from either side. A Khepri node with an
// empty disk votes in its old cluster at once, so a majority of empty nodes can elect a leader that has no metadata. A real one starts a store of its own,
// and joins a cluster by peer discovery.
package tables
