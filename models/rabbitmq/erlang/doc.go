// Package erlang is an Erlang VM as a program of the simulated world, as far as RabbitMQ needs one: processes with mailboxes that
// each run one message at a time, monitors between them, the distribution connections between nodes, and the CPU time of messages.
//
// A part of RabbitMQ is an Actor behind a Process. What it sends with VM.Cast arrives in order or not at all; the end of another
// process or node reaches it as a wire.Down message or through NodeWatcher.
package erlang
