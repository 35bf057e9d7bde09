// Package rocketmq lets real RocketMQ clients talk to a simulated cluster: the half of package serve that knows the remoting
// protocol, see package gateway.
//
//	command.go       the encoding of commands
//	redact.go        signed commands and settings as they are recorded
//	gateway.go       connections and responses
//	requests.go      the table of served requests
//	names.go         which client a connection belongs to
//	registry.go      routes, and other requests to name servers
//	send.go          sends, retries and transactions
//	pull.go pop.go   the two ways to consume
//	subscription.go  tag and SQL92 filters; sql.go compiles the latter
//	groups.go        heartbeats, members and locks; groupconfig.go and offsets.go have the rest of a group
//	topics.go        creation and deletion of topics
//	relay.go         replies, and other requests that a broker relays to a client
//	lookup.go        messages by id and by key
//	admin.go         the statistics of mqadmin, with meter.go; config.go has its settings
//	account.go       the history of sends; deliveries.go has that of consumers
//
// Bodies and properties are stored as they were sent, so compression and what an application adds pass through.
//
// In the report, a subscriber is a consumer group, and a/orders-0@12[key] is the message at offset 12 of queue 0 in the
// broker group a, whose brokerName is broker-a.
//
//   - A send starts at the library's first attempt, and a retry is the same message if it has the same UNIQ_KEY.
//   - A message is acknowledged by SEND_OK, or by any other status that the library returns.
//   - A redelivery is a duplicate unless it is a retry, follows an offset reset, or the client had reported a lower offset.
//     With POP, it is a duplicate if the message had been acked.
//
// Unlike in RocketMQ, the settings of groups, topic attributes and the key-value table survive the loss of a disk. Internal
// topics are not listed, a group has only one retry queue, and updateBrokerConfig refuses settings that are not simulated.
package rocketmq

import (
	"encoding/json"
	"hash/crc32"
	"slices"

	model "github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// Gateway is the protocol's side of a session.
type Gateway struct {
	*gateway.Net
	c       *model.Cluster
	opt     gateway.Options
	names   names
	account *account
	five    bool // the version is 5.0 or later
	strict  bool // it is 5.3 or later, and checks requests as 5.3.3 does

	groups     map[string]*group
	compiled   map[selector]*subscription
	resets     map[place]int64                 // offsets that were reset, until a pull learns of them
	attributes map[[2]string]map[string]string // by broker group and topic
	kv         map[namespace]map[string]string
	switches   []map[string]bool // by door
	lastKey    uint32            // of the UNIQ_KEYs that brokers have made

	greeted []*conn  // those with a heartbeat, in order of the first
	rates   []meters // by door
}

// New makes the gateway of a cluster that was told to Admit clients. Its doors are the name servers, then the brokers.
func New(w *sim.World, c *model.Cluster, opt gateway.Options, out gateway.Sink) *Gateway {
	g := &Gateway{c: c, opt: opt, names: newNames(), five: c.AtLeast("5.0"), strict: c.AtLeast("5.3") && !opt.Legacy,
		groups: map[string]*group{}, compiled: map[selector]*subscription{}, resets: map[place]int64{},
		attributes: map[[2]string]map[string]string{}, kv: map[namespace]map[string]string{}}
	var doors []gateway.Door
	for _, h := range c.NameServers() {
		doors = append(doors, gateway.Door{Host: h, Port: wire.NamesrvPort, Bootstrap: true})
	}
	for _, h := range c.Brokers() {
		doors = append(doors, gateway.Door{Host: h, Port: wire.ClientPort})
	}
	g.Net = gateway.NewNet(w, doors, opt, out, g.speak)
	g.account, g.rates = newAccount(g), make([]meters, len(doors))
	for range doors {
		g.switches = append(g.switches, newSwitches(opt.Settings))
	}
	c.OnDelete(g.account.deleting)
	return g
}

// wall is the time of the world in milliseconds since 1970.
func (g *Gateway) wall() int64 { return g.W.Epoch + int64(g.W.Now()/sim.Millisecond) }

// brokerName is the name of a broker group in the protocol: broker-a for the hosts broker-a-0 and broker-a-1.
func (g *Gateway) brokerName(group string) string {
	if g.opt.Legacy {
		return group
	}
	return brokerPrefix + group
}

const brokerPrefix = "broker-"

var _ gateway.Gateway = (*Gateway)(nil)

// addressOf is where the client reaches a server.
func (c *conn) addressOf(host string) gateway.Address {
	for i, d := range c.g.Doors() {
		if d.Host.Name == host {
			return c.Address(i)
		}
	}
	return gateway.Address{}
}

// conn is a connection of a client to a name server or a broker.
type conn struct {
	*gateway.Conn
	g       *Gateway
	host    *sim.Host                // of the server
	names   bool                     // it is a name server
	brokers string                   // the broker group of the server
	relayed map[int32]func(*command) // requests to the client that wait for its response
	asked   map[int32]func(wire.Response)
	open    []*sending // without an answer
	last    int32      // opaque of the last request to the server
	calls   int32      // and of the last one to the client
	form    command

	greeting *heartbeatData // the last one; nil: none
}

func (g *Gateway) speak(k *gateway.Conn) gateway.Speaker {
	h := g.Doors()[k.Door].Host
	return &conn{Conn: k, g: g, host: h, names: k.Door < len(g.c.NameServers()), brokers: g.c.Group(h),
		asked: map[int32]func(wire.Response){}, relayed: map[int32]func(*command){}}
}

// maxAsked is how many requests of a connection the cluster has at a time.
const maxAsked = 10_000

// Free says whether the next command can be taken. Answers come in any order.
func (c *conn) Free() bool { return len(c.asked) < maxAsked }

// Name says who the client is, as far as the command tells.
func (c *conn) Name(frame []byte) (string, error) {
	q, err := decode(frame)
	if err != nil {
		return "", err
	}
	return c.g.who(c, q), nil
}

// Take serves a command.
func (c *conn) Take(frame []byte) {
	q, err := decode(frame)
	if err != nil {
		c.g.Logf("a connection of %s was closed: %v", c.Client.Name, err)
		c.Hangup()
		return
	}
	if q.flag&flagResponse != 0 {
		if done := c.relayed[q.opaque]; done != nil {
			done(q)
		}
		return
	}
	c.form.binary, c.form.version, c.form.language = q.binary, q.version, q.language
	(&call{c: c, g: c.g, q: q}).dispatch()
}

// Ended ends the sends that got no answer. Their client may try again.
func (c *conn) Ended(byClient bool) {
	for _, s := range c.open {
		s.unanswered(byClient)
	}
	c.open = nil
	for c.greeting != nil && len(c.greeting.Consumers) > 0 {
		c.leave(c.greeting.Consumers[0].Group)
	}
	c.g.greeted = slices.DeleteFunc(c.g.greeted, func(x *conn) bool { return x == c })
}

// Hear takes a message of the server.
func (c *conn) Hear(m any) {
	switch m := m.(type) {
	case wire.Response:
		done := c.asked[m.Correlation()]
		delete(c.asked, m.Correlation())
		if done != nil {
			done(m)
		}
		c.Pump()
	case *wire.NotifyConsumerIdsChanged:
		if config := c.g.group(m.Group).configs[c.brokers]; config != nil && !config.Notify {
			return
		}
		q := &command{code: notifyConsumerIDsChanged, flag: flagOneway}
		q.set("consumerGroup", m.Group)
		c.call(q)
	case *wire.CheckTransactionRequest:
		c.checkTransaction(m)
	}
}

// Delivers reports whether a response has messages.
func (*conn) Delivers(m any) bool {
	switch m := m.(type) {
	case *wire.PullMessageResponse:
		return m.Code == wire.Success
	case *wire.PopMessageResponse:
		return m.Count > 0
	}
	return false
}

// call sends the client a request.
func (c *conn) call(q *command) {
	c.calls++
	q.opaque, q.binary, q.version = c.calls, c.form.binary, c.g.version()
	c.Answer(q.encode(), 0)
}

// ask sends a request to the server; without done nobody waits for an answer.
func (c *conn) ask(m wire.Request, done func(wire.Response)) {
	c.last++
	h := wire.Head(m)
	h.Opaque, h.Oneway = c.last, done == nil
	if done != nil {
		c.asked[c.last] = done
	}
	c.Send(m, m.Size())
}

// look asks the server something small and calls done with its answer: what the model's servers do not answer themselves is
// read from their state, but only as long as they answer.
func (c *conn) look(done func()) {
	if c.names {
		c.ask(&wire.RouteRequest{}, func(wire.Response) { done() })
		return
	}
	c.ask(&wire.MinOffsetRequest{}, func(wire.Response) { done() })
}

// call is a request of a client that waits for its answer.
type call struct {
	c *conn
	g *Gateway
	q *command
}

// answerTo begins the answer to a request with what the server said.
func answerTo(m wire.Response) *command {
	return &command{code: int(m.Result()), remark: wire.HeadOf(m).Remark}
}

// answer ends a call. Clients go on as they would after any other answer of the same sense: most only look whether all is well.
func (k *call) answer(r *command, sense uint32) {
	if k.q.oneway() {
		return
	}
	r.opaque, r.flag, r.binary, r.version = k.q.opaque, flagResponse, k.q.binary, k.g.version()
	k.c.Answer(r.encode(), sense)
}

// pass ends a call with a code alone, which is its sense.
func (k *call) pass(m wire.Response) { k.answer(answerTo(m), uint32(m.Result())) }

// tell ends a call with an answer whose every byte matters.
func (k *call) tell(r *command) {
	sense := crc32.ChecksumIEEE(r.body) + uint32(r.code)
	for _, f := range r.fields {
		sense = crc32.Update(sense, crc32.IEEETable, []byte(f.value))
	}
	k.answer(r, sense)
}

// refuse ends a call with an error once the server answers.
func (k *call) refuse(code wire.Code, remark string) {
	k.c.look(func() { k.answer(&command{code: int(code), remark: remark}, uint32(code)) })
}

// succeed ends a call that changes nothing once the server responds.
func (k *call) succeed() { k.refuse(wire.Success, "") }

// readBody decodes the JSON body of a request into v. If it cannot, it refuses the request and reports false.
func (k *call) readBody(v any) bool {
	err := json.Unmarshal(k.q.body, v)
	if err != nil {
		k.unreadable(err)
	}
	return err == nil
}

func (k *call) unreadable(err error) {
	k.refuse(wire.SystemError, "the request's body cannot be read: "+err.Error())
}

// version is MQVersion.CURRENT_VERSION of the servers.
func (g *Gateway) version() int {
	switch {
	case g.c.AtLeast("5.0"):
		return 479 // V5_3_3
	case g.c.AtLeast("4.9"):
		return 409 // V4_9_8
	}
	return 277 // V4_3_2
}
