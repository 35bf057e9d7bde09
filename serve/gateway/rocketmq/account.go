package rocketmq

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models"
	model "github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/serve/internal/history"
	"github.com/mqsim/mqsim/sim"
)

// account knows which requests carry the same message, by its UNIQ_KEY, and what an application has seen of those that its
// library was given.
type account struct {
	*gateway.Account
	g     *Gateway
	keys  map[string]*message
	kinds map[int]*kinds // by stream
	sent  map[sim.MsgID]*message

	queues    map[place]*progress
	receipts  map[receipt]sim.MsgID // popped messages that are not acknowledged
	acked     map[claim]bool        // those that are
	deletions map[deletion]sim.Time // the last of each topic
	unrouted  map[string]bool       // topics whose route a client has deleted
	clock     uint64
	body      []sim.Ref // scratch
}

// message is one that a client sent, over all its tries.
type message struct {
	id         sim.MsgID
	stream     int
	brokers    string // the broker group of its last attempt
	queue      int32
	properties []byte
	half       bool // it waits for the end of its transaction
	stored     bool // a broker has acknowledged it, if only as a half message
	done       bool // the send is complete, so a later send with the same ID is a new message
}

// kinds are those of the producers of a stream.
type kinds struct{ oneWay, noWait, transactions bool }

func newAccount(g *Gateway) *account {
	l := &account{Account: gateway.NewAccount(g.Net), g: g, keys: map[string]*message{}, kinds: map[int]*kinds{},
		sent: map[sim.MsgID]*message{}, queues: map[place]*progress{}, receipts: map[receipt]sim.MsgID{},
		acked: map[claim]bool{}, deletions: map[deletion]sim.Time{}, unrouted: map[string]bool{}}
	l.Wants = l.wants
	return l
}

// sending is a request with messages.
type sending struct {
	l        *account
	c        *conn
	topic    string
	stream   int // -1: the topic is the brokers' own
	queue    int32
	group    string // of brokers
	messages []*message
	delayed  bool
	numbered bool // its keys have a time and a counter
}

// begin notes that a client sends something.
func (k *call) begin(m *wire.SendMessageRequest) *sending {
	s := &sending{l: k.g.account, c: k.c, topic: m.Topic, queue: m.QueueID, group: k.c.brokers, delayed: m.DelayLevel > 0 || m.Timed,
		numbered: k.q.standardKeys()}
	s.stream = k.g.c.Meet(m.Topic, min(max(m.DefaultTopicNums, 1), 8))
	if s.stream >= 0 {
		x := s.l.kinds[s.stream]
		if x == nil {
			x = &kinds{}
			s.l.kinds[s.stream] = x
		}
		x.oneWay = x.oneWay || k.q.oneway()
		x.noWait = x.noWait || !m.WaitStore
		x.transactions = x.transactions || m.SysFlag&store.SysPrepared != 0
	}
	return s
}

// part is a partition of the request's stream.
func (s *sending) part(queue int32) int32 { return s.l.part(s.stream, s.group, queue) }

func (l *account) part(stream int, group string, queue int32) int32 {
	old := int32(l.g.c.Streams()[stream].Partitions)
	part, grown := l.g.c.Partition(stream, group, queue)
	if grown {
		now := int32(l.g.c.Streams()[stream].Partitions)
		l.Renumber(stream, func(part int32) int32 { return model.Renumbered(part, old, now) })
	}
	return part
}

// message notes one of the request's messages, whose bytes are body. A message that a consumer sends to the retry topic of its
// group is still the one that it got.
func (s *sending) message(m *batchMessage, body sim.Ref, born int64) {
	if body.Len == 0 {
		return // nothing could be found again
	}
	l := s.l
	key, _ := store.Property(m.properties, store.PropUniqKey)
	first := l.due(born)
	if s.numbered {
		first = l.due(firstTry(string(key), born))
	}
	x := l.keys[string(key)]
	if s.stream < 0 {
		if x != nil && strings.HasPrefix(s.topic, retryPrefix) {
			l.g.W.Arena.Mark(body, x.id)
		}
		return
	}
	if x == nil || x.done || x.stream != s.stream {
		x = &message{id: l.Begin(s.c.Client, s.stream, s.part(s.queue), first, body), stream: s.stream, properties: slices.Clone(m.properties)}
		if len(key) > 0 {
			l.keys[string(key)] = x
		}
		l.sent[x.id] = x
		keys, _ := store.Property(m.properties, "KEYS")
		sent := l.Session().Message(x.id)
		sent.Key, sent.Delayed, sent.Flow = cmp.Or(string(keys), string(key)), s.delayed, s.c.ID
	} else {
		sent := l.Session().Message(x.id)
		sent.Sent, sent.Conn = l.g.Now(), s.c.ID
		l.g.W.Arena.Mark(body, x.id)
	}
	prepared, _ := store.Property(m.properties, propPrepared)
	x.half, x.brokers, x.queue = string(prepared) == "true", s.group, s.queue
	s.messages = append(s.messages, x)
}

// quarter is what time zones differ by, in milliseconds.
const quarter = 15 * 60 * 1000

// firstTry is when a library first tried to send a message that it tries to send at the time born, in milliseconds since 1970.
// A UNIQ_KEY ends with the milliseconds of that month, in the client's time zone, and two bytes of a counter
// (MessageClientIDSetter.java). Go's library counts whole seconds.
func firstTry(key string, born int64) int64 {
	if len(key) < 32 {
		return born
	}
	since, err := strconv.ParseUint(key[len(key)-12:len(key)-4], 16, 32)
	if err != nil {
		return born
	}
	waited := ((born-int64(since))%quarter + quarter) % quarter
	if waited > quarter/2 || (since%1000 == 0 && waited < 1000) {
		return born
	}
	return born - waited
}

// due is a client's wall clock in the session, which both began together.
func (l *account) due(millis int64) sim.Time {
	at := sim.Time(millis-l.g.W.Epoch)*sim.Millisecond - l.g.Origin()
	if now := l.g.Now(); at < 0 || at > now {
		return now
	}
	return at
}

// handedOver ends a oneway send: its client waits for nothing.
func (s *sending) handedOver() {
	for _, x := range s.messages {
		x.done, s.l.Session().Message(x.id).Unconfirmed = true, true
		s.l.End(x.id, models.Answer{Outcome: models.Acked, Partition: s.part(s.queue), Offset: -1})
	}
}

// ended notes the answer to the request.
func (s *sending) ended(m *wire.SendMessageResponse) {
	a := models.Answer{Partition: -1, Offset: -1}
	switch {
	case m.Code.Stored():
		a.Outcome, a.Status = models.Acked, client.StatusOf(m.Code)
		if s.stream >= 0 {
			a.Partition = s.part(m.QueueID)
			s.l.g.c.Answered(s.stream, a.Partition, s.c.host, a.Status)
		}
	case m.Code == wire.SystemError:
		a.Outcome, a.Reason = models.Unknown, m.Code.String()
	default:
		a.Outcome, a.Reason = models.Rejected, m.Code.String()
	}
	for i, x := range s.messages {
		if a.Outcome == models.Acked {
			x.queue = m.QueueID
			x.stored = true
			if x.half {
				continue // until its transaction ends
			}
			x.done = m.Code == wire.Success
			if !s.delayed {
				a.Offset = m.QueueOffset + int64(i)
			}
		}
		s.l.Session().Message(x.id).Invalid = m.Code == wire.MessageIllegal || m.Code == wire.InvalidParameter
		s.l.End(x.id, a)
	}
}

// unanswered notes that the request's connection ended before an answer came.
func (s *sending) unanswered(byClient bool) {
	a := models.Answer{Outcome: models.Unknown, Partition: -1, Offset: -1, Reason: client.ConnectionLost}
	if byClient {
		a.Reason = client.NoAnswer // a library closes the connection on which it has waited in vain
	}
	for _, x := range s.messages {
		s.l.End(x.id, a)
	}
}

// decided notes the end of a message's transaction.
func (l *account) decided(key string, state int32) {
	x := l.keys[key]
	if x == nil || !x.half || state == 0 {
		return
	}
	a := models.Answer{Outcome: models.Acked, Status: client.StatusOK, Partition: -1, Offset: -1}
	m := l.Session().Message(x.id)
	m.Due, m.Sent, m.Unordered = l.g.Now(), l.g.Now(), true // how long a transaction stays open is the application's choice
	if state != store.SysCommit {
		m.Released = history.Aborted
		a.Outcome, a.Status, a.Reason = models.Rejected, 0, client.RolledBack
	}
	x.half, x.done = false, true
	l.End(x.id, a)
}

// settleOpenTransactions releases the half messages that are still open. After a fault their commit may have been lost,
// so their outcome stays unknown.
func (l *account) settleOpenTransactions() {
	for id, x := range l.sent { //mqsim:unordered each on its own
		if m := l.Session().Message(id); x.half && x.stored && !l.g.Faulted() {
			m.Released, m.Done = history.Undecided, m.Sent
			m.Answer = models.Answer{Outcome: models.Rejected, Partition: -1, Offset: -1, Reason: client.RolledBack}
		}
	}
}

// History is the record of the session for the checker. It also tells the cluster what kind of clients it had, on which
// its guarantees depend.
func (g *Gateway) History() *workload.History {
	g.account.settleDeletions()
	g.account.settleOpenTransactions()
	for i := range g.c.Streams() {
		g.used(i)
	}
	s := g.account.Session()
	s.Stored = nil
	g.c.Delayed(func(body sim.Ref) {
		g.W.Arena.Marked(body, func(id sim.MsgID) {
			s.Stored = append(s.Stored, history.Stored{Stream: g.account.sent[id].stream, Part: -1, Offset: -1, ID: id, Intact: true})
		})
	})
	g.c.Serve(func(stream int, partition int32, offset int64, body sim.Ref) {
		g.W.Arena.Marked(body, func(id sim.MsgID) {
			s.Stored = append(s.Stored, history.Stored{Stream: stream, Part: partition, Offset: offset, ID: id, Intact: true})
		})
	})
	return g.account.History(gateway.Streams(g.c, g.c.Streams()), g.c.Statuses())
}

// used tells the cluster about the clients of a stream.
func (g *Gateway) used(stream int) {
	var producers []models.ProducerGroup
	if x := g.account.kinds[stream]; x != nil {
		p := models.ProducerGroup{Count: 1, Send: models.Sync} // the protocol does not tell it from an asynchronous one
		if x.oneWay {
			p.Send = models.OneWay
		}
		if x.noWait {
			p.Settings = append(p.Settings, models.Entry{Name: "waitStoreMsgOK", Value: "false"})
		}
		if x.transactions {
			p.Settings = append(p.Settings, models.Entry{Name: "sendMessageInTransaction", Value: "true"})
		}
		producers = append(producers, p)
	}
	topic := g.c.Streams()[stream].Name
	var consumers []models.ConsumerGroup
	for name, x := range g.groups { //mqsim:unordered sorted below
		if filters := x.filters[topic]; len(filters) > 0 {
			s := filters[len(filters)-1]
			k := models.ConsumerGroup{Count: 1, Group: name, Ack: models.AckAfter, Orderly: x.orderly}
			if len(s.tags) > 0 {
				k.Settings = append(k.Settings, models.Entry{Name: "subExpression", Value: s.expression})
			}
			if x.broadcasts {
				k.Settings = append(k.Settings, models.Entry{Name: "messageModel", Value: "BROADCASTING"})
			}
			consumers = append(consumers, k)
		}
	}
	slices.SortFunc(consumers, func(a, b models.ConsumerGroup) int { return strings.Compare(a.Group, b.Group) })
	g.c.Used(stream, producers, consumers)
}

// Audit enters what a fresh reader would be given, at once or in its time.
func (g *Gateway) Audit(h *workload.History) { history.Evaluated(h).Audit(h) }

// Fate is the message whose biography a message shares: its own.
func (g *Gateway) Fate(id sim.MsgID) sim.MsgID { return id }
