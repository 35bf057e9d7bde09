package rabbitmq

import (
	"encoding/binary"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	model "github.com/mqsim/mqsim/models/rabbitmq"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

const exported = `{"rabbit_version": "3.12.13", "users": [{"name": "shop", "password_hash": "secret"}], "parameters": [],
"vhosts": [{"name": "/"}, {"name": "shop", "metadata": {"default_queue_type": "quorum"}}],
"policies": [
  {"vhost": "shop", "name": "short", "pattern": "^(?!dead).*", "apply-to": "queues", "priority": 2,
   "definition": {"max-length": 1, "dead-letter-exchange": "amq.fanout", "federation-upstream-set": "all"}},
  {"vhost": "shop", "name": "long", "pattern": "orders", "priority": 1, "definition": {"max-length": 9}},
  {"vhost": "/", "name": "short", "pattern": "", "apply-to": "exchanges", "definition": {"max-length": 0}}],
"queues": [
  {"name": "orders", "vhost": "shop", "durable": true, "arguments": {"x-message-ttl": 60000}},
  {"name": "dead", "vhost": "shop", "durable": true, "arguments": {"x-queue-type": "classic"}},
  {"name": "orders", "vhost": "/", "durable": true, "arguments": []}],
"exchanges": [{"name": "events", "vhost": "shop", "type": "topic", "durable": true, "arguments": {}}],
"bindings": [
  {"source": "amq.topic", "vhost": "shop", "destination": "events", "destination_type": "exchange", "routing_key": "#"},
  {"source": "events", "vhost": "shop", "destination": "orders", "destination_type": "queue", "routing_key": "order.*"},
  {"source": "amq.fanout", "vhost": "shop", "destination": "dead", "destination_type": "queue", "routing_key": ""}]}`

// depth is the number of messages that wait in a queue.
func (p *peer) depth(queue string) int {
	p.s.wait(100 * sim.Millisecond)
	r := p.ask(1, queueDeclare, 50<<16|11, uint16(0), queue, byte(1), wire.Table{})
	r.text()
	return int(r.long())
}

func TestDefinitions(t *testing.T) {
	read, err := ReadDefinitions("d.json", []byte(exported))
	require.NoError(t, err)
	stored, err := json.Marshal(read) // as a recording has them
	require.NoError(t, err)
	require.NotContains(t, string(stored), "secret")
	var d Definitions
	require.NoError(t, json.Unmarshal(stored, &d))
	s, err := startWith(t, &d)
	require.NoError(t, err)
	require.Equal(t, []string{"d.json:4:3: the policy key federation-upstream-set has no effect in mqsim",
		"these sections of the definitions are ignored: users"}, s.log)

	shop, root := s.connectTo(2, 1, "app", "shop"), s.publisher(2)
	for range 3 {
		shop.send(1, basicPublish, uint16(0), "amq.topic", "order.new", byte(0))
		shop.content(persistent, "x")
	}
	require.Equal(t, []int{1, 2}, []int{shop.depth("orders"), shop.depth("dead")})
	require.True(t, s.g.c.IsQuorum(vhost("shop").inward("orders")))
	shop.declare("orders", durable, wire.Number("x-message-ttl", 60000))
	r := shop.ask(1, queueDeclare, channelClose, uint16(0), "orders", durable, wire.Table{})
	require.Equal(t, wire.PreconditionFailed, r.short())
	require.Contains(t, r.text(), "inequivalent arg 'x-message-ttl' for queue 'orders' in vhost 'shop'")

	root.confirmed(2, "", "orders", persistent)
	require.Equal(t, 2, root.depth("orders"))
}

func TestBadDefinitions(t *testing.T) {
	for text, want := range map[string][]string{
		"{\n  \"queues\": [,]}": {"d.json:2:14: invalid character ','"},
		`[1]`:                   {"d.json:1:1: expected RabbitMQ definitions"},
		`{"queues": [{"durable": "yes"}], "policies": 1}`: {"d.json:1:13: durable cannot be a JSON string",
			"d.json:1:46: policies must be a list"},
		`{"policies": [{"name": "p", "pattern": "(", "definition": {}},
{"name": "q", "definition": {"overflow": "spill"}}],
"exchanges": [{"name": "later", "type": "x-delayed-message"}],
"queues": [{"name": "q", "arguments": {"x-message-ttl": "1"}},
{"name": "r", "vhost": "shop"}],
"bindings": [{"source": "amq.direct", "destination": "s", "destination_type": "queue"}]}`: {
			"d.json:1:15: the pattern is not supported", "d.json:2:1: overflow: ", "d.json:3:15: the exchange later has the type",
			"d.json:4:12: invalid arg 'x-message-ttl'", "d.json:5:1: the virtual host shop is not defined",
			"d.json:6:14: the destination of the binding"},
	} {
		d, err := ReadDefinitions("d.json", []byte(text))
		if err == nil {
			_, err = startWith(t, d)
		}
		require.Error(t, err)
		lines := strings.Split(err.Error(), "\n")
		require.Len(t, lines, len(want), err)
		for i := range want {
			require.Contains(t, lines[i], want[i])
		}
	}
}

func TestLengthLimitsCountOnlyBodies(t *testing.T) {
	p := start(t).publisher(0)
	for name, args := range map[string]wire.Table{"classic": nil, "quorum": {quorum}} {
		p.declare(name, durable, append(args, wire.Number("x-max-length-bytes", 3))...)
		p.confirmed(8, "", name, properties{propMode: {2}, propMessageID: appendShort(nil, "longer than the limit")})
		require.Equal(t, 3, p.depth(name), name)
	}
}

func TestStreamsAreReadFromATime(t *testing.T) {
	s := start(t)
	p := s.publisher(0)
	p.declare("log", durable, wire.Text("x-queue-type", "stream"))
	p.confirmed(2, "", "log", persistent)
	s.wait(5 * sim.Second)
	p.confirmed(1, "", "log", persistent)
	for i, from := range []wire.Field{wire.Text("x-stream-offset", "3s"),
		{Key: "x-stream-offset", Kind: 'T', Value: binary.BigEndian.AppendUint64(nil, 1_700_000_003)}} {
		c := s.connect(uint32(2+i), 0, "reader")
		c.ask(1, basicQos, 60<<16|11, uint32(0), uint16(10), byte(0))
		c.ask(1, 60<<16|20, 60<<16|21, uint16(0), "log", "c", byte(0), wire.Table{from})
		c.expect(60<<16 | 60)
		props, _ := c.message()
		offset, _ := wire.EncodedTable(props.headers()).Find("x-stream-offset")
		require.Equal(t, "2", offset.Scalar())
	}
}

func TestAFailedPublishHasItsOwnCause(t *testing.T) {
	s := start(t)
	p := s.publisher(0)
	for _, exchange := range []string{"missing", "amq.direct"} {
		p.send(1, basicPublish, uint16(0), exchange, "", byte(0))
		p.content(persistent, "x")
	}
	p.expect(channelClose)
	for seq, want := range []string{model.NoExchange, model.ChannelError} {
		reason := s.g.account.Session().Message(sim.NewMsgID(0, uint32(seq))).Answer.Reason
		require.Equal(t, want, reason)
		require.Contains(t, s.g.c.WhyGivenUp(reason).Text.En, "closed the channel")
	}
}
