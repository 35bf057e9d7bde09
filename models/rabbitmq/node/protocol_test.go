package node

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// talker is a client that sends what the transcript says on channel 1, and writes down what it is told.
type talker struct {
	k     *rig
	node  int
	c     *sim.Conn
	ready bool
	// replies is the key by which others reach its channel; @NAME stands for it in transcripts.
	replies string
	heard   []string
}

func (k *rig) talker(node int) *talker {
	k.n++
	h := k.w.AddHost(fmt.Sprintf("client-%d", k.n), sim.HostSpec{Cores: 4})
	a := &talker{k: k, node: node}
	h.Install("client", sim.Range{}, func() sim.Program { return a })
	h.Service("client").Start()
	k.until(5*sim.Second, "client", func() bool { return a.ready })
	return a
}

func (a *talker) Boot(p *sim.Proc)           { a.c = p.Dial(a.k.nodes[a.node], wire.ClientPort) }
func (a *talker) Timer(uint16, uint32)       {}
func (a *talker) Accept(*sim.Conn)           {}
func (a *talker) Connected(*sim.Conn, error) { a.send(&wire.ProtocolHeader{}) }
func (a *talker) Closed(c *sim.Conn, w sim.CloseReason) {
	a.heard = append(a.heard, "the connection ends")
}
func (a *talker) Synced(uint32, error) {}
func (a *talker) Stop()                {}
func (a *talker) send(m wire.Message)  { a.c.Send(m, m.Size()) }

func (a *talker) Receive(_ *sim.Conn, m any) {
	switch m := m.(type) {
	case *wire.ConnectionStart:
		a.send(&wire.ConnectionStartOk{})
	case *wire.ConnectionTune:
		a.send(&wire.ConnectionTuneOk{})
		a.send(&wire.ConnectionOpen{})
	case *wire.ConnectionOpenOk:
		a.send(&wire.ChannelOpen{Chan: wire.Chan{Channel: 1}})
	case *wire.ChannelOpenOk:
		a.ready, a.replies = true, wire.ReplyKey(m.Process)
	default:
		a.heard = append(a.heard, a.show(reflect.ValueOf(m).Elem()))
	}
}

// show writes a method with the fields that are set; a message is the number in its body.
func (a *talker) show(m reflect.Value) string {
	out := m.Type().Name()
	for i := range m.NumField() {
		f := m.Field(i)
		switch x := f.Interface().(type) {
		case wire.Chan:
		case wire.Published:
			id, _ := a.k.w.Arena.BodyID(x.Body)
			out += fmt.Sprintf(" %q/%s: %d", x.Exch, x.Key, id)
		case string:
			if x != "" {
				out += " " + m.Type().Field(i).Name + "=" + x
			}
		default:
			if !f.IsZero() {
				out += fmt.Sprintf(" %s=%v", m.Type().Field(i).Name, x)
			}
		}
	}
	return out
}

// asked are the methods that transcripts may name.
var asked = []wire.Method{&wire.QueueDeclare{}, &wire.QueueDelete{}, &wire.QueuePurge{}, &wire.QueueBind{}, &wire.QueueUnbind{}, &wire.ExchangeBind{}, &wire.ExchangeUnbind{},
	&wire.ExchangeDeclare{}, &wire.ExchangeDelete{}, &wire.Get{}, &wire.Consume{}, &wire.Cancel{}, &wire.Ack{}, &wire.Nack{}, &wire.Recover{},
	&wire.Qos{}, &wire.TxSelect{}, &wire.TxCommit{}, &wire.TxRollback{}, &wire.ConfirmSelect{}, &wire.ChannelOpen{}, &wire.ChannelClose{}}

// method reads "QueueDeclare Queue=q Durable Type=quorum"; "Publish 1 3 Key=q" publishes messages 1 to 3.
func (a *talker) method(t *testing.T, line string) []wire.Method {
	words := strings.Fields(line)
	if words[0] == "Publish" {
		return a.publishes(t, words[1:])
	}
	i := slices.IndexFunc(asked, func(m wire.Method) bool { return reflect.TypeOf(m).Elem().Name() == words[0] })
	require.GreaterOrEqual(t, i, 0, line)
	m := reflect.New(reflect.TypeOf(asked[i]).Elem())
	m.Elem().FieldByName("Channel").SetUint(1)
	for _, w := range words[1:] {
		name, value, _ := strings.Cut(w, "=")
		f := m.Elem().FieldByName(name)
		if !f.IsValid() {
			f = m.Elem().FieldByName("Args").FieldByName(name)
		}
		switch f.Kind() {
		case reflect.Bool:
			f.SetBool(true)
		case reflect.String:
			if name == "Args" {
				value = string(fields(value).Bytes())
			}
			f.SetString(value)
		default:
			n, err := strconv.ParseInt(value, 10, 64)
			require.NoError(t, err, line)
			if f.CanUint() {
				f.SetUint(uint64(n))
			} else {
				f.SetInt(n)
			}
		}
	}
	return []wire.Method{m.Interface().(wire.Method)}
}

// fields reads "format:pdf,pages:3,CC:eu+us,any:": text, a number, a list and nothing.
func fields(text string) (t wire.Table) {
	for _, f := range strings.Split(text, ",") {
		key, value, _ := strings.Cut(f, ":")
		n, err := strconv.ParseInt(value, 10, 64)
		switch {
		case value == "":
			t = append(t, wire.Field{Key: key, Kind: 'V'})
		case strings.HasSuffix(key, "CC"):
			var list []wire.Field
			for _, x := range strings.Split(value, "+") {
				list = append(list, wire.Text("", x))
			}
			t = append(t, wire.Array(key, list...))
		case err == nil:
			t = append(t, wire.Number(key, n))
		default:
			t = append(t, wire.Text(key, value))
		}
	}
	return t
}

func (a *talker) publishes(t *testing.T, words []string) (out []wire.Method) {
	from, err := strconv.Atoi(words[0])
	require.NoError(t, err)
	to, exchange, key, mandatory := from, "", "", false
	var props *wire.Props
	for _, w := range words[1:] {
		switch name, value, _ := strings.Cut(w, "="); name {
		case "Exchange":
			exchange = value
		case "Key":
			key = value
		case "Headers":
			props = wire.ReadProps(string(fields(value).Bytes()), "")
		case "Mandatory":
			mandatory = true
		default:
			to, err = strconv.Atoi(w)
			require.NoError(t, err)
		}
	}
	for id := from; id <= to; id++ {
		ref := a.k.w.NewBody(sim.MsgID(id), 64)
		out = append(out, &wire.Publish{Chan: wire.Chan{Channel: 1}, Mandatory: mandatory, Published: wire.Published{Header: wire.NewHeader(exchange, key, wire.Persistent, props), Body: ref}})
	}
	return out
}

// TestProtocol plays what clients of any library may ask. A command is the name of a client, with the node that it is
// connected to at first; its input are methods, and its output is what all clients hear.
func TestProtocol(t *testing.T) {
	datadriven.Walk(t, "testdata/protocol", func(t *testing.T, path string) {
		k := newRig(t, 3, DefaultRules())
		clients := map[string]*talker{}
		var names []string
		datadriven.RunTest(t, path, func(t *testing.T, td *datadriven.TestData) string {
			a := clients[td.Cmd]
			if a == nil || td.HasArg("node") {
				a = k.talker(num(td, "node", 1) - 1)
				clients[td.Cmd] = a
				if !slices.Contains(names, td.Cmd) {
					names = append(names, td.Cmd)
				}
			}
			if td.HasArg("ends") {
				a.c.Close()
			}
			input := td.Input
			for _, name := range names {
				input = strings.ReplaceAll(input, "@"+name, clients[name].replies)
			}
			for _, line := range strings.Split(input, "\n") {
				if line != "" {
					for _, m := range a.method(t, line) {
						a.send(m)
					}
				}
			}
			k.run(2 * sim.Second)
			var b strings.Builder
			for _, name := range names {
				for _, line := range clients[name].heard {
					fmt.Fprintf(&b, "%s < %s\n", name, line)
				}
				clients[name].heard = nil
			}
			return b.String()
		})
		k.check()
	})
}

// TestTwoDeclareAtOnce: who declares a queue while another client does gets it, too.
func TestTwoDeclareAtOnce(t *testing.T) {
	k := newRig(t, 3, DefaultRules())
	a, b := k.talker(0), k.talker(0)
	for _, x := range []*talker{a, b} {
		x.send(&wire.QueueDeclare{Chan: wire.Chan{Channel: 1}, Queue: "orders", Durable: true})
	}
	k.run(sim.Second)
	require.Len(t, a.heard, 1)
	require.Contains(t, a.heard[0], "QueueDeclareOk")
	require.Equal(t, a.heard, b.heard)
}
