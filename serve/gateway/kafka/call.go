package kafka

import (
	"encoding/binary"
	"hash/crc32"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// call is a request of a client that waits for its answer.
type call struct {
	c       *conn
	g       *Gateway
	key     kmsg.Key
	version int16
	corr    int32
	out     []byte
	sense   uint32
	done    bool
	last    bool // the connection is closed after it
}

// Take begins to serve a request.
func (c *conn) Take(frame []byte) {
	if c.login.bare {
		c.bareToken(frame)
		return
	}
	h, err := readHeader(frame)
	if err != nil {
		c.g.Logf("a connection of %s was closed: %v", c.Client.Name, err)
		c.Hangup()
		return
	}
	k := &call{c: c, g: c.g, key: kmsg.Key(h.key), version: h.version, corr: h.corr}
	a := c.g.apis[k.key]
	switch {
	case !c.mayAsk(k.key):
		c.g.Logf("a connection from %s was closed: it sent %s before it had logged in with SASL", c.Client.Name, k.key.Name())
		c.Hangup()
		return
	case a == nil || h.version < a.min || h.version > a.max:
		c.calls = append(c.calls, k)
		k.refuse(a)
		return
	}
	r := kmsg.RequestForKey(h.key)
	r.SetVersion(h.version)
	body := h.body
	if r.IsFlexible() {
		body, err = skipTags(body)
	}
	switch {
	case err != nil:
	case h.key == 0 && !wholeProduce(body, r.IsFlexible()), h.key != 0 && len(body) > maxPlain:
		err = errFrame
	default:
		err = readRequest(r, h.client, body)
	}
	if err != nil {
		c.g.Logf("a connection from %s was closed: its %s request cannot be parsed: %v", c.Client.Name, kmsg.NameForKey(h.key), err)
		c.Hangup()
		return
	}
	c.calls = append(c.calls, k)
	c.noteUsage(r)
	a.serve(k, r)
}

// noteUsage notes the requests at which faults can be aimed, and the timeouts that clients announce.
func (c *conn) noteUsage(request kmsg.Request) {
	switch q := request.(type) {
	case *kmsg.ProduceRequest:
		c.g.NoteTimeout("request.timeout.ms", sim.Time(q.TimeoutMillis)*sim.Millisecond)
		c.NoteRequest(gateway.Produce)
	case *kmsg.JoinGroupRequest:
		c.g.NoteTimeout("session.timeout.ms", sim.Time(q.SessionTimeoutMillis)*sim.Millisecond)
	case *kmsg.HeartbeatRequest:
		c.NoteRequest(gateway.Heartbeat)
	case *kmsg.ConsumerGroupHeartbeatRequest:
		const setting = "group.consumer.session.timeout.ms"
		c.g.NoteTimeout(setting, c.g.c.BrokerConfig(c.broker).Time(models.Broker, setting))
		c.NoteRequest(gateway.Heartbeat)
	case *kmsg.OffsetCommitRequest, *kmsg.TxnOffsetCommitRequest:
		c.NoteRequest(gateway.Commit)
	case *kmsg.InitProducerIDRequest:
		if q.TransactionalID != nil {
			c.g.NoteTimeout("transaction.timeout.ms", sim.Time(q.TransactionTimeoutMillis)*sim.Millisecond)
		}
	case *kmsg.EndTxnRequest:
		c.NoteRequest(gateway.EndTransaction)
	}
}

// answer ends a call with a response whose every byte matters.
func (k *call) answer(r kmsg.Response) {
	k.out = Encode(r, k.version, k.corr)
	if k.g.legacy && k.g.apis[k.key].revised {
		k.end(gateway.Any)
		return
	}
	k.end(fingerprint(k.out))
}

// answerAfterLook sends a response that is ready, once the broker has shown that it responds.
func (k *call) answerAfterLook(r kmsg.Response) { k.c.look(func() { k.answer(r) }) }

// fingerprint returns the checksum of a response frame, without its size and correlation ID.
func fingerprint(frame []byte) uint32 { return crc32.ChecksumIEEE(frame[8:]) }

// answerWith ends a call with a response of which only the sense matters.
func (k *call) answerWith(r kmsg.Response, sense uint32) {
	k.out = Encode(r, k.version, k.corr)
	k.end(sense)
}

func (k *call) end(sense uint32) {
	k.done, k.sense = true, sense
	k.c.flush()
}

// silent ends a call that gets no answer.
func (k *call) silent() {
	k.done = true
	k.c.flush()
}

// flush sends the answers that are ready and in turn.
func (c *conn) flush() {
	for len(c.calls) > 0 && c.calls[0].done {
		k := c.calls[0]
		c.calls = c.calls[1:]
		if k.out != nil {
			c.Answer(k.out, k.sense)
		}
		if k.last {
			c.Hangup()
		}
	}
	c.Pump()
}

// meaning collects what the sense of an answer consists of.
type meaning uint32

func (m *meaning) add(numbers ...int64) {
	var b [8]byte
	for _, n := range numbers {
		binary.BigEndian.PutUint64(b[:], uint64(n))
		*m = meaning(crc32.Update(uint32(*m), crc32.IEEETable, b[:]))
	}
}

func (m *meaning) text(s string) { *m = meaning(crc32.Update(uint32(*m), crc32.IEEETable, []byte(s))) }

// word is a string that may be null.
func word(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}

// orNull is the null string for "".
func orNull(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}

// maxItems is how many groups, members or resources one request may name that are asked for one after the other.
const maxItems = 1000

// crowded closes the connection of a client that names too many.
func (k *call) crowded(n int) bool {
	if n <= maxItems {
		return false
	}
	k.g.Logf("a request from %s names %d items; at most %d are supported", k.c.Client.Name, n, maxItems)
	k.c.Hangup()
	return true
}

// inTurn handles the items of a request one after the other.
func (k *call) inTurn(n int, one func(i int, next func()), done func()) {
	if k.crowded(n) {
		return
	}
	var step func(i int)
	step = func(i int) {
		if i < n {
			one(i, func() { step(i + 1) })
			return
		}
		k.c.look(done)
	}
	step(0)
}

// pollInterval is how often await tests its condition.
const pollInterval = 4 * sim.Millisecond

// await calls done one interval after a condition has become true, or when the limit has passed.
func (k *call) await(limit sim.Time, condition func() bool, done func(met bool)) {
	met := condition()
	if k.g.legacy || (!met && limit <= 0) {
		done(met)
		return
	}
	k.c.After(pollInterval, func() {
		if met {
			done(true)
		} else {
			k.await(limit-pollInterval, condition, done)
		}
	})
}

// awaitTopics calls done when new topics can be used on all brokers, or after a second.
func (k *call) awaitTopics(topics []string, done func()) {
	usable := func() bool { return !slices.ContainsFunc(topics, func(t string) bool { return !k.g.c.Usable(t) }) }
	k.await(sim.Second, usable, func(bool) { done() })
}

// refuse does what a broker does with a request or a version that it does not know: only ApiVersions has a response to
// that (KIP-511), and any other closes the connection.
func (k *call) refuse(a *api) {
	if k.key == kmsg.ApiVersions {
		k.version = 0
		k.offer(wire.UnsupportedVersion)
		return
	}
	what := i18n.T("mqsim does not implement it")
	if a != nil {
		what = i18n.Textf("versions %d to %d are supported", a.min, a.max)
	}
	k.g.Logf("a %s request from %s, version %d, was refused: %s", k.key.Name(), k.c.Client.Name, k.version, what)
	k.c.Hangup()
}

// repeated reports for each name whether it occurs more than once.
func repeated[T any](items []T, name func(*T) string) map[string]bool {
	out := map[string]bool{}
	for i := range items {
		_, out[name(&items[i])] = out[name(&items[i])]
	}
	return out
}

// Error codes that no simulated broker returns.
const (
	unsupportedSASLMechanism   wire.Error = 33
	illegalSASLState           wire.Error = 34
	invalidTransactionTimeout  wire.Error = 50
	securityDisabled           wire.Error = 54
	saslAuthenticationFailed   wire.Error = 58
	unsupportedCompressionType wire.Error = 76
	noReassignmentInProgress   wire.Error = 85
	resourceNotFound           wire.Error = 91
	duplicateResource          wire.Error = 92
	unacceptableCredential     wire.Error = 93
	transactionalIDNotFound    wire.Error = 105
	fetchSessionTopicIDError   wire.Error = 106
	mismatchedEndpointType     wire.Error = 114
	unsupportedEndpointType    wire.Error = 115
	invalidRegularExpression   wire.Error = 128
)

// The operations that a client may perform without an authorizer, as bit sets of AclOperation.
const (
	topicOperations   = 3576
	clusterOperations = 8096
	groupOperations   = 3400
)
