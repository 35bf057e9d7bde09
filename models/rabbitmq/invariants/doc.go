// Package invariants judges what the parts of a RabbitMQ node tell: a mirror missed a broadcast, a publish is confirmed
// without this process, a message goes to a consumer. Nothing that a node does depends on it. A broken invariant is a bug of
// mqsim, never a finding about RabbitMQ.
//
//	confirm-without-replica  confirms.go    a message that is confirmed is with every process that it was sent to and that lives
//	gm-gap                   broadcasts.go  a mirror gets all that its master broadcasts
//	redelivered-flag         deliveries.go  what comes to consumers again says so
package invariants
