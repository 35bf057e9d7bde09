// Package quorum is the quorum queues of a node (rabbit_quorum_queue.erl). A Queue is the member of one queue's group: the state
// machine of package fifo, which every member has, and what the leader does for it. Package ra has the process below, which
// replicates the commands.
package quorum
