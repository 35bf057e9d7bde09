// Package ledger accounts for every message of a finished run: it has one write outcome, and one read outcome for each subscriber.
// The ledger groups the bad outcomes into harms, says which messages each client awaited (Traffic), and divides the waits into
// the incidents that reports explain. It knows no broker, and leaves the rule for outages to package outage.
//
// # Known errors
//
// A RocketMQ send that is retried on another broker group counts on its first queue, so the downtime of single queues can be wrong if both
// groups fail. A served session does not show when a consumer is at work, so a real consumer that is slow can count as down.
package ledger
