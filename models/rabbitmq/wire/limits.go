package wire

import (
	"encoding/binary"

	"github.com/mqsim/mqsim/sim"
)

// Limit is a number that may be absent: the zero Limit is none.
type Limit int64

// Unlimited says that there is no limit where a version has a default: -1.
const Unlimited Limit = -1

// LimitOf is the limit n; below 0 it is Unlimited.
func LimitOf(n int64) Limit {
	if n < 0 {
		return Unlimited
	}
	return Limit(n + 1)
}

// Get is the number; ok is false if there is no limit.
func (l Limit) Get() (n int64, ok bool) { return int64(l) - 1, l > 0 }

// lower is the stricter of two (args_policy_lookup, resolve_delivery_limit).
func (l Limit) lower(o Limit) Limit {
	if l <= 0 && o != 0 || o > 0 && o < l {
		return o
	}
	return l
}

// Limits are what both arguments and policies of a queue can say about its messages.
type Limits struct {
	MaxLength Limit // x-max-length, max-length
	MaxBytes  Limit // x-max-length-bytes, max-length-bytes
	TTL       Limit // x-message-ttl, message-ttl; milliseconds
	Expires   Limit // x-expires, expires; milliseconds
	// DeliveryLimit is x-delivery-limit, delivery-limit: how often a message may come back to a quorum queue.
	DeliveryLimit Limit
	// Disconnected is x-consumer-disconnected-timeout, consumer-disconnected-timeout, in milliseconds: how long consumers of
	// a quorum queue keep their messages while their node is not connected.
	Disconnected Limit `json:",omitempty"`
	// ConsumerTimeout is x-consumer-timeout, consumer-timeout, in milliseconds: how long a delivery may wait for its
	// acknowledgement, in place of the node's consumer_timeout.
	ConsumerTimeout Limit `json:",omitempty"`
	Overflow        string
	Mode            string // x-queue-mode, queue-mode: lazy
	// DeadLetters says that there is a dead letter exchange; "" is the default one.
	DeadLetters  bool
	DeadExchange string
	DeadKey      string // "": the message's own
	Strategy     string `json:",omitempty"` // x-dead-letter-strategy, dead-letter-strategy
}

// AtLeastOnce is the dead letter strategy by which a quorum queue keeps its dead letters until others have confirmed them;
// "" is at-most-once.
const AtLeastOnce = "at-least-once"

// KeepsDeadLetters says whether a quorum queue follows that strategy: it falls back to at-most-once without
// overflow: reject-publish (rabbit_quorum_queue:dead_letter_handler).
func (l *Limits) KeepsDeadLetters() bool {
	return l.DeadLetters && l.Strategy == AtLeastOnce && l.Overflow == RejectPublish
}

// Values of overflow; "" is drop-head.
const (
	RejectPublish    = "reject-publish"
	RejectPublishDLX = "reject-publish-dlx"
)

// With joins arguments and policy: the lower number counts, of the rest the argument
// (rabbit_amqqueue_process:process_args_policy).
func (l Limits) With(policy *Limits) Limits {
	l.MaxLength = l.MaxLength.lower(policy.MaxLength)
	l.MaxBytes = l.MaxBytes.lower(policy.MaxBytes)
	l.TTL = l.TTL.lower(policy.TTL)
	l.Expires = l.Expires.lower(policy.Expires)
	l.DeliveryLimit = l.DeliveryLimit.lower(policy.DeliveryLimit)
	l.Disconnected = l.Disconnected.lower(policy.Disconnected)
	l.ConsumerTimeout = l.ConsumerTimeout.lower(policy.ConsumerTimeout)
	if l.Overflow == "" {
		l.Overflow = policy.Overflow
	}
	if l.Mode == "" {
		l.Mode = policy.Mode
	}
	if !l.DeadLetters {
		l.DeadLetters, l.DeadExchange = policy.DeadLetters, policy.DeadExchange
	}
	if l.DeadKey == "" {
		l.DeadKey = policy.DeadKey
	}
	if l.Strategy == "" {
		l.Strategy = policy.Strategy
	}
	return l
}

func (l *Limits) size() int {
	n := 0
	for _, x := range []struct {
		l    Limit
		name string
	}{{l.MaxLength, "x-max-length"}, {l.MaxBytes, "x-max-length-bytes"}, {l.TTL, "x-message-ttl"}, {l.Expires, "x-expires"}, {l.DeliveryLimit, "x-delivery-limit"},
		{l.Disconnected, "x-consumer-disconnected-timeout"}, {l.ConsumerTimeout, "x-consumer-timeout"}} {
		if x.l != 0 {
			n += short(x.name) + 1 + 8
		}
	}
	if l.Overflow != "" {
		n += tableShort("x-overflow", l.Overflow)
	}
	if l.Mode != "" {
		n += tableShort("x-queue-mode", l.Mode)
	}
	if l.DeadLetters {
		n += tableShort("x-dead-letter-exchange", l.DeadExchange)
	}
	if l.DeadKey != "" {
		n += tableShort("x-dead-letter-routing-key", l.DeadKey)
	}
	if l.Strategy != "" {
		n += tableShort("x-dead-letter-strategy", l.Strategy)
	}
	return n
}

// Rejects reports whether a queue with so many ready messages and bytes is at a limit at which it rejects publishes.
// A queue that is being consumed hovers just below its limit, so nine tenths of it count.
func (l *Limits) Rejects(ready int, bytes int64) bool {
	most, limited := l.MaxLength.Get()
	size, sized := l.MaxBytes.Get()
	return (l.Overflow == RejectPublish || l.Overflow == RejectPublishDLX) &&
		((limited && int64(ready+min(ready, 1)) >= most-most/10) || (sized && bytes+bytes/int64(max(ready, 1)) >= size-size/10))
}

// Limiter is the prefetch that all consumers of a channel share (rabbit_limiter.erl). Queues read it directly, where
// RabbitMQ calls a process.
type Limiter struct {
	Limit    int // 0: none
	InFlight int // deliveries on their way to the channel
	Unacked  int // deliveries that the channel has passed on
}

// Free reports whether a queue may make another delivery.
func (l *Limiter) Free() bool { return l == nil || l.Limit == 0 || l.InFlight+l.Unacked < l.Limit }

// InVHost joins the name of a queue or an exchange to that of its virtual host, unless that is "/". The nodes have a
// single namespace.
const InVHost = " @vhost:"

// Bodies measures messages as length limits do. The stored body of an external client's message begins with a seal and
// with its properties after their length, none of which count. A nil Bodies counts every byte.
type Bodies struct {
	Arena *sim.Arena // nil unless the clients are external
}

// Size returns the bytes of a stored body that its publisher sent as the body.
func (b *Bodies) Size(body sim.Ref) int64 {
	const head = sim.SealSize + 4
	if b == nil || b.Arena == nil || body.Len < head || body == (sim.Ref{Len: body.Len}) { // the last is still on disk
		return int64(body.Len)
	}
	return max(int64(body.Len)-head-int64(binary.BigEndian.Uint32(b.Arena.Bytes(body)[sim.SealSize:])), 0)
}
