// Package channel is what clients of a RabbitMQ node talk to: connections with their channels (rabbit_reader.erl, rabbit_channel.erl),
// and what a channel has of the queues that it publishes to and consumes from. Server is what they share.
//
// A publish waits in the channel's window until every process that it was sent to has confirmed it or is gone: see confirm.go.
//
// Unlike in RabbitMQ from 4.1.5, a channel with 32 pending commands to a quorum queue resends them after 10 s too, and not only when a
// leader announces itself.
//
// Unlike in RabbitMQ, a channel that first uses a stream does not wait for the stream coordinator. While that has no leader, a real channel blocks for up to
// 30 s for each of its members.
package channel
