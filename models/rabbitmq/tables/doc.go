// Package tables is what every RabbitMQ node knows of the whole cluster: queues with their processes, exchanges, bindings and
// policies. Tables are the data, and Tables.Apply is all that ever changes them (rabbit_amqqueue.erl, rabbit_mirror_queue_misc.erl,
// rabbit_binding.erl): from the records of the moment, what the ordering node knows of processes, and a Change.
//
// A Database brings the same changes to all nodes. Below it is Mnesia (mnesia.go), where the oldest running node orders them and
// each side of a partition goes on alone, or Khepri (khepri.go), a Raft log that needs a majority.
package tables
