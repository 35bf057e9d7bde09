// Package quorum is the quorum queues of a node (rabbit_quorum_queue.erl). A Queue is the member of one queue's group: the state
// machine of package fifo, which every member has, and what the leader does for it. Package ra has the process below, which
// replicates the commands.
//
// Unlike in RabbitMQ:
//
//   - Before 4.3, the log is released whole once the oldest live message is in its newer half, and not up to that message.
//   - The leader replays the deliveries that a disconnected node missed, from the oldest live message on, and none from 4.3. In RabbitMQ, the
//     node's own member replays those that no snapshot covers.
//   - Adding a member changes the queue's record first and tries again, where RabbitMQ changes it after the commit and fails if that is refused.
//   - Deliveries come from the leader. In RabbitMQ they come from the member on the consumer's node, and are delayed if that member lags.
//   - A declaration waits until each node of the queue responds or is marked down. In RabbitMQ it fails after 60 s.
//   - A queue survives if its deletion times out in Khepri. RabbitMQ destroys it all the same.
//   - If a member cannot be created or cannot install a snapshot, its whole node exits. In RabbitMQ only that member fails.
package quorum
