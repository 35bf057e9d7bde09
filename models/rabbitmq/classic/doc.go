// Package classic is the classic queues of a node, mirrored ones included. A Master orders its queue and hands messages to
// consumers; a Mirror does what the master broadcasts over the ring of the queue's processes. Both are a Replica: a process with
// a store of its own and the channels that publish to it.
//
// A mirror becomes master in three steps: memberDown and recordDeath (death.go) have the master's death recorded 100 ms after
// its 'DOWN', tables.Apply picks the oldest mirror, and that one promotes itself when it sees the record (promote.go).
//
// Unlike in RabbitMQ, a mirror that crashes before its join is committed stays in the queue's record and ring. Broadcasts that are unsent
// when the last mirror leaves can reach the next mirror. The batches of a synchronisation are sent one at a time, and not ahead on credit.
//
// Unlike in RabbitMQ, where it ends at once, an auto-delete or expired queue on Khepri's minority side keeps running if its removal times out.
package classic
