package rabbitmq

import (
	"encoding/binary"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	model "github.com/mqsim/mqsim/models/rabbitmq"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

const cluster = `name: serve
title: {en: "For tests", zh: "测试用"}
duration: 60s
workload: {topics: 1, producerRate: 1}
systems:
  rabbitmq: {version: "3.12", policy: {ha-mode: all, ha-sync-mode: automatic}}
`

// session is a cluster with clients that speak the protocol without a library.
type session struct {
	t    *testing.T
	live *runner.Live
	g    *Gateway
	log  []string
	got  map[uint32][]frame // answers that nobody has looked at
	gone map[uint32]bool
}

func start(t *testing.T) *session {
	t.Helper()
	s, err := startWith(t, &Definitions{})
	require.NoError(t, err)
	return s
}

func startWith(t *testing.T, d *Definitions) (*session, error) {
	t.Helper()
	return startOn(t, cluster, d)
}

func startOn(t *testing.T, scenario string, d *Definitions) (*session, error) {
	t.Helper()
	sc, problems := scenarios.LoadFor("serve.yaml", []byte(scenario), []string{"rabbitmq"})
	require.Empty(t, problems)
	s := &session{t: t, got: map[uint32][]frame{}, gone: map[uint32]bool{}}
	live, err := runner.OpenLive(runner.LiveOptions{Scenario: sc, System: "rabbitmq", Seed: 1, Bare: true,
		Prepare: func(c models.Cluster) error { return d.Load(c.(*model.Cluster), nil) }})
	if err != nil {
		return nil, err
	}
	s.live = live
	s.g = New(live.World(), live.Cluster().(*model.Cluster), gateway.Options{Log: func(line string) { s.log = append(s.log, line) }}, s)
	s.g.Adopt(d)
	s.g.Begin(1_700_000_000_000)
	return s, nil
}

// Answer takes frames apart as a client does.
func (s *session) Answer(conn uint32, b []byte, _ uint32) {
	for len(b) > 0 && string(b) != string(greeting) {
		n := int(binary.BigEndian.Uint32(b[3:])) + frameExtra
		f, ok := readFrame(b[:n])
		require.True(s.t, ok)
		b = b[n:]
		if f.kind != frameHeartbeat {
			s.got[conn] = append(s.got[conn], f)
		}
	}
}

func (s *session) Hangup(conn uint32) { s.gone[conn] = true }

// peer is a client's connection.
type peer struct {
	s  *session
	id uint32
}

// send gives the gateway a method on a channel.
func (p *peer) send(channel uint16, by id, fields ...any) {
	p.s.g.Frame(p.id, appendFrame(nil, frameMethod, channel, func(b []byte) []byte {
		b = binary.BigEndian.AppendUint32(b, uint32(by))
		for _, f := range fields {
			switch f := f.(type) {
			case byte:
				b = append(b, f)
			case uint16:
				b = binary.BigEndian.AppendUint16(b, f)
			case uint32:
				b = binary.BigEndian.AppendUint32(b, f)
			case uint64:
				b = binary.BigEndian.AppendUint64(b, f)
			case string:
				b = appendShort(b, f)
			case wire.Table:
				b = append(b, f.Bytes()...)
			default:
				require.Fail(p.s.t, fmt.Sprintf("no field of AMQP: %T", f))
			}
		}
		return b
	}))
}

// next waits for a method.
func (p *peer) next(limit sim.Time) (channel uint16, by id, r reader) {
	p.s.t.Helper()
	for end := p.s.live.Now() + limit; len(p.s.got[p.id]) == 0; {
		require.Less(p.s.t, p.s.live.Now(), end, "no answer: %v", p.s.log)
		p.s.live.Run(p.s.live.Now() + runner.Tick)
	}
	f := p.s.got[p.id][0]
	p.s.got[p.id] = p.s.got[p.id][1:]
	r = reader{b: f.payload}
	return f.channel, id(r.long()), r
}

// ask sends a method and reads the answer, which has to be the one that belongs to it.
func (p *peer) ask(channel uint16, by, want id, fields ...any) reader {
	p.s.t.Helper()
	p.send(channel, by, fields...)
	return p.expect(want)
}

func (p *peer) expect(want id) reader {
	p.s.t.Helper()
	_, got, r := p.next(30 * sim.Second)
	require.Equal(p.s.t, want, got, "%d.%d instead of %d.%d: %q", got>>16, got&0xffff, want>>16, want&0xffff, r.b)
	return r
}

// settle waits until the queues have their mirrors.
func (s *session) settle() {
	for ok := false; !ok; ok, _ = s.live.Cluster().Settled() {
		s.live.Run(s.live.Now() + 10*sim.Millisecond)
	}
}

// connect opens a connection with a channel.
func (s *session) connect(id uint32, door int, name string) *peer {
	s.t.Helper()
	return s.connectTo(id, door, name, "/")
}

func (s *session) connectTo(id uint32, door int, name, vhost string) *peer {
	s.t.Helper()
	p := &peer{s, id}
	s.g.Open(id, door)
	s.g.Frame(id, greeting)
	p.expect(10<<16 | 10)
	about := wire.Table{wire.Text("connection_name", name)}
	p.ask(0, connectionStartOk, 10<<16|30, about, "PLAIN", uint32(0), "en_US")
	p.send(0, connectionTuneOk, uint16(0), uint32(0), uint16(10))
	p.ask(0, connectionOpen, 10<<16|41, vhost, "", byte(0))
	p.ask(1, channelOpen, 20<<16|11, "")
	return p
}

// publish sends a message to a queue in as many frames as its parts.
func (p *peer) publish(key string, props properties, parts ...string) {
	p.send(1, basicPublish, uint16(0), "", key, byte(1))
	p.content(props, parts...)
}

func (p *peer) content(props properties, parts ...string) {
	size := 0
	for _, x := range parts {
		size += len(x)
	}
	p.s.g.Frame(p.id, appendFrame(nil, frameHeader, 1, func(b []byte) []byte {
		return props.append(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32(b, 60<<16), uint64(size)))
	}))
	for _, x := range parts {
		p.s.g.Frame(p.id, appendFrame(nil, frameBody, 1, func(b []byte) []byte { return append(b, x...) }))
	}
}

// message reads the content of a delivery.
func (p *peer) message() (props properties, data string) {
	frames := p.s.got[p.id]
	r := reader{b: frames[0].payload}
	r.long()
	size := int(r.longLong())
	props = readProperties(&r)
	require.False(p.s.t, r.bad)
	for frames = frames[1:]; len(data) < size; frames = frames[1:] {
		data += string(frames[0].payload)
	}
	p.s.got[p.id] = frames
	return props, data
}

// TestPublishConsumeKill sends through the death of a queue's master, and does so twice with the same result.
func TestPublishConsumeKill(t *testing.T) {
	run := func() string {
		s := start(t)
		p := s.connect(1, 0, "shop")
		p.ask(1, queueDeclare, 50<<16|11, uint16(0), "orders", byte(2), wire.Table{})
		s.settle()
		p.ask(1, 85<<16|10, 85<<16|11, byte(0))
		props := properties{propMode: {2}, 0: appendShort(nil, "text/plain")}
		props[propHeaders] = wire.Table{wire.Number("tries", 3)}.Bytes()
		p.publish("orders", props, "two ", "books")
		p.expect(60<<16 | 80)
		p.publish("nowhere", props, "lost")
		p.expect(60<<16 | 50)
		p.message()
		p.expect(60<<16 | 80)

		for _, h := range s.live.Cluster().Select("master", "orders", false) {
			h.Service("server").Kill()
		}
		for !s.gone[1] {
			s.live.Run(s.live.Now() + runner.Tick)
		}
		q := s.connect(2, 1, "shop")
		q.ask(1, 85<<16|10, 85<<16|11, byte(0))
		q.publish("orders", props, "a pen")
		q.expect(60<<16 | 80)
		k := s.connect(3, 2, "depot")
		k.ask(1, 60<<16|20, 60<<16|21, uint16(0), "orders", "me", byte(0), wire.Table{})
		for i, want := range []string{"two books", "a pen"} {
			r := k.expect(60<<16 | 60)
			require.Equal(t, "me", r.text())
			require.EqualValues(t, i+1, r.longLong())
			got, data := k.message()
			require.Equal(t, want, data)
			require.Equal(t, props, got)
		}
		k.send(1, 60<<16|80, uint64(2), byte(1))
		s.live.Run(s.live.Now() + sim.Second)
		h := s.g.History()
		h.Close(s.live.Now())
		s.g.Audit(h)
		require.Len(t, h.Acked, 2)
		require.Len(t, h.Deliveries, 2)
		require.Empty(t, h.Lost())
		require.Empty(t, h.Audit, "all was acknowledged")
		return s.live.TraceHash()
	}
	require.Equal(t, run(), run())
}

// TestWhatIsNotSimulatedIsSaid: a client that asks for it is told so by the protocol's own error, and the log says it once.
func TestWhatIsNotSimulatedIsSaid(t *testing.T) {
	s := start(t)
	for i, ask := range []func(p *peer){
		func(p *peer) { p.send(1, basicQos, uint32(100), uint16(0), byte(0)) },
		func(p *peer) { p.send(1, channelFlow, byte(0)) },
	} {
		for range 2 {
			p := s.connect(uint32(i+2), 0, "app")
			ask(p)
			r := p.expect(connectionClose)
			require.Equal(t, wire.NotImplemented, r.short(), r.text())
			p.send(0, connectionCloseOk)
			s.live.Run(s.live.Now() + sim.Millisecond)
			require.True(t, s.gone[p.id])
		}
		require.Len(t, s.log, i+1, "%v", s.log)
	}
}

// TestDirectReplies: a server answers to the address that its request names, and no queue and no report has the reply.
func TestDirectReplies(t *testing.T) {
	s := start(t)
	client, server := s.connect(1, 0, "client"), s.connect(2, 1, "server")
	server.ask(1, queueDeclare, 50<<16|11, uint16(0), "rpc", byte(0), wire.Table{})
	server.ask(1, 60<<16|20, 60<<16|21, uint16(0), "rpc", "s", byte(2), wire.Table{})
	client.ask(1, 60<<16|20, 60<<16|21, uint16(0), wire.ReplyQueue, "c", byte(2), wire.Table{})
	client.publish("rpc", properties{propReplyTo: appendShort(nil, wire.ReplyQueue)}, "ping")
	server.expect(60<<16 | 60)
	props, data := server.message()
	require.Equal(t, "ping", data)
	server.publish(props.text(propReplyTo), properties{}, "pong")
	require.Equal(t, "c", ptr(client.expect(60<<16|60)).text())
	_, data = client.message()
	require.Equal(t, "pong", data)
	server.expect(60<<16 | 50) // it was mandatory, and in no queue

	client.ask(1, 60<<16|30, 60<<16|31, "c", byte(0))
	client.publish("rpc", properties{propReplyTo: appendShort(nil, wire.ReplyQueue)}, "ping")
	require.Equal(t, wire.PreconditionFailed, ptr(client.expect(channelClose)).short())
	h := s.g.History()
	h.Close(s.live.Now())
	require.Len(t, h.Acked, 1)
	require.Len(t, h.Deliveries, 1)
}

func ptr(r reader) *reader { return &r }

// TestHeadersGuide: nodes route by headers, and consumers get them as they were sent, but for BCC.
func TestHeadersGuide(t *testing.T) {
	s := start(t)
	p := s.connect(1, 0, "app")
	p.ask(1, exchangeDeclare, 40<<16|11, uint16(0), "h", "headers", byte(0), wire.Table{})
	for _, q := range []string{"cc", "bcc", "pdf"} {
		p.ask(1, queueDeclare, 50<<16|11, uint16(0), q, byte(0), wire.Table{})
	}
	p.ask(1, 50<<16|20, 50<<16|21, uint16(0), "pdf", "h", "", byte(0), wire.Table{wire.Text("format", "pdf")})
	p.ask(1, exchangeDeclare, 40<<16|11, uint16(0), "front", "fanout", byte(0), wire.Table{})
	p.ask(1, 40<<16|30, 40<<16|31, uint16(0), "h", "front", "", byte(0), wire.Table{})

	cc := wire.Array("CC", wire.Text("", "cc"))
	p.publish("nobody", properties{propHeaders: wire.Table{cc, wire.Array("BCC", wire.Text("", "bcc"))}.Bytes()}, "copied")
	format := wire.Table{wire.Text("format", "pdf"), wire.Number("pages", 3)}
	p.send(1, basicPublish, uint16(0), "front", "", byte(1))
	p.content(properties{propHeaders: format.Bytes()}, "a book")
	for _, want := range []struct {
		queue, data string
		headers     wire.Table
	}{{"cc", "copied", wire.Table{cc}}, {"bcc", "copied", wire.Table{cc}}, {"pdf", "a book", format}} {
		p.ask(1, 60<<16|70, 60<<16|71, uint16(0), want.queue, byte(1))
		props, data := p.message()
		require.Equal(t, want.data, data)
		require.Equal(t, want.headers.Bytes(), props[propHeaders])
	}
	h := s.g.History()
	h.Close(s.live.Now())
	s.g.Audit(h)
	require.Len(t, h.Deliveries, 3)
	require.Empty(t, h.Lost())
}

// TestDeathIsTold: a dead letter says by which key it came to the queue that gave it away, and keeps what its sender wrote.
func TestDeathIsTold(t *testing.T) {
	s := start(t)
	p := s.connect(1, 0, "app")
	p.ask(1, queueDeclare, 50<<16|11, uint16(0), "dead", byte(0), wire.Table{})
	p.ask(1, queueDeclare, 50<<16|11, uint16(0), "work", byte(0), wire.Table{wire.Number("x-message-ttl", 1000),
		wire.Text("x-dead-letter-exchange", ""), wire.Text("x-dead-letter-routing-key", "dead")})
	p.publish("work", properties{propHeaders: wire.Table{wire.Text("by", "me")}.Bytes(), propExpiration: appendShort(nil, "500")}, "late")
	s.live.Run(s.live.Now() + sim.Second)
	p.ask(1, 60<<16|70, 60<<16|71, uint16(0), "dead", byte(1))
	props, data := p.message()
	require.Equal(t, "late", data)
	require.Nil(t, props[propExpiration])
	headers := wire.EncodedTable(string(props[propHeaders]))
	by, _ := headers.Find("by")
	require.Equal(t, "me", by.Text())
	deaths := wire.ReadProps(string(props[propHeaders]), "").Deaths
	require.Len(t, deaths, 1)
	require.InDelta(t, 1_700_000_000, deaths[0].Time, 60)
	deaths[0].Time = 0
	require.Equal(t, wire.Death{Queue: "work", Reason: wire.DeadExpired, Keys: []string{"work"}, Count: 1, Expiration: "500"}, deaths[0])
}

// TestSubscribersLeave: nobody waits for a message in the queue of a subscriber that has gone, however its queue goes.
func TestSubscribersLeave(t *testing.T) {
	s := start(t)
	p := s.connect(1, 0, "news")
	p.ask(1, exchangeDeclare, 40<<16|11, uint16(0), "news", "fanout", byte(0), wire.Table{})
	reached := func() int {
		s.live.Run(s.live.Now() + sim.Second)
		p.send(1, basicPublish, uint16(0), "news", "", byte(0))
		p.content(properties{}, "x")
		s.live.Run(s.live.Now() + sim.Second)
		clear(s.got)
		sent := s.g.account.Session().Producers[0].Messages
		return len(sent[len(sent)-1].Copies)
	}
	subscribe := func(id uint32, queue string, flags byte) *peer {
		k := s.connect(id, 1, queue)
		k.ask(1, queueDeclare, 50<<16|11, uint16(0), queue, flags, wire.Table{})
		k.ask(1, 50<<16|20, 50<<16|21, uint16(0), queue, "news", "", byte(0), wire.Table{})
		k.ask(1, 60<<16|20, 60<<16|21, uint16(0), queue, "me", byte(2), wire.Table{})
		return k
	}
	subscribe(2, "stays", 0)
	own, auto, deleted := subscribe(3, "own", 4), subscribe(4, "auto", 8), subscribe(5, "deleted", 0)
	require.Equal(t, 4, reached())
	s.g.Close(own.id)
	s.live.Run(s.live.Now() + sim.Second)
	require.Equal(t, 3, reached())
	auto.ask(1, 60<<16|30, 60<<16|31, "me", byte(0))
	require.Equal(t, 2, reached())
	deleted.ask(1, 50<<16|40, 50<<16|41, uint16(0), "deleted", byte(0))
	require.Equal(t, 1, reached())
}

// TestPriorities: the nodes look at what a message says of itself.
func TestPriorities(t *testing.T) {
	s := start(t)
	p := s.connect(1, 0, "app")
	p.ask(1, queueDeclare, 50<<16|11, uint16(0), "q", byte(2), wire.Table{wire.Number("x-max-priority", 9)})
	p.publish("q", properties{propPriority: {1}}, "low")
	p.publish("q", properties{propPriority: {9}}, "high")
	s.live.Run(s.live.Now() + sim.Second)
	for _, want := range []string{"high", "low"} {
		p.ask(1, 60<<16|70, 60<<16|71, uint16(0), "q", byte(1))
		_, data := p.message()
		require.Equal(t, want, data)
	}
}

// A consumer whose connection breaks may have processed what it had not acknowledged, and one that has canceled is
// owed nothing more, even if it stays connected.
func TestRedeliveryAndCancel(t *testing.T) {
	s := start(t)
	p := s.connect(1, 0, "app")
	p.ask(1, queueDeclare, 50<<16|11, uint16(0), "orders", byte(2), wire.Table{})
	s.settle()
	p.publish("orders", properties{}, "a")
	consume := func(id uint32) *peer {
		k := s.connect(id, 0, "app")
		k.ask(1, 60<<16|20, 60<<16|21, uint16(0), "orders", "me", byte(0), wire.Table{})
		k.expect(60<<16 | 60)
		k.message()
		return k
	}
	consume(2)
	s.g.Close(2)
	s.live.Run(s.live.Now() + sim.Second)
	require.Empty(t, s.g.History().Deliveries, "an unacknowledged message is not delivered yet")

	k := consume(3)
	k.send(1, 60<<16|80, uint64(1), byte(0))
	k.ask(1, 60<<16|30, 60<<16|31, "me", byte(0))
	s.live.Run(s.live.Now() + sim.Second)
	p.publish("orders", properties{}, "b")
	s.live.Run(s.live.Now() + sim.Second)
	h := s.g.History()
	require.Len(t, h.Deliveries, 2)
	require.False(t, h.Owes(0, h.Acked[1]))
}
