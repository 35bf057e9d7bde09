package rabbitmq

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// A queue of one virtual host is invisible in another, and its clients never see the suffix that the nodes use.
func TestVirtualHosts(t *testing.T) {
	s := start(t)
	s.g.opt.VHosts = []string{"shop"}
	p := s.connectTo(1, 0, "app", "shop")
	r := p.ask(1, queueDeclare, 50<<16|11, uint16(0), "dead", byte(0), wire.Table{})
	require.Equal(t, "dead", r.text())
	p.ask(1, queueDeclare, 50<<16|11, uint16(0), "work", byte(0), wire.Table{wire.Number("x-message-ttl", 1),
		wire.Text("x-dead-letter-exchange", "amq.fanout")})
	p.ask(1, 50<<16|20, 50<<16|21, uint16(0), "dead", "amq.fanout", "", byte(0), wire.Table{})
	p.publish("work", properties{}, "late")
	s.live.Run(s.live.Now() + sim.Second)
	r = p.ask(1, 60<<16|70, 60<<16|71, uint16(0), "dead", byte(1))
	r.take(9)
	require.Equal(t, []string{"amq.fanout", "work"}, []string{r.text(), r.text()})
	props, _ := p.message()
	require.Equal(t, "work", wire.ReadProps(props.headers(), "").Deaths[0].Queue)

	r = s.connect(2, 0, "app").ask(1, queueDeclare, channelClose, uint16(0), "dead", byte(1), wire.Table{})
	require.Equal(t, wire.NotFound, r.short())
	r = p.ask(1, queueDeclare, channelClose, uint16(0), "missing", byte(1), wire.Table{})
	r.short()
	require.Equal(t, "NOT_FOUND - no queue 'missing' in vhost 'shop'", r.text())
	require.Equal(t, queueDeclare, id(r.long()))
}

// A channel whose first publish meets the death of a quorum queue's leader does not wait for the 10 s timer.
func TestFirstPublishFindsTheNewLeader(t *testing.T) {
	s := start(t)
	s.connect(1, 0, "admin").ask(1, queueDeclare, 50<<16|11, uint16(0), "q", byte(2), wire.Table{wire.Text("x-queue-type", "quorum")})
	s.settle()
	p := s.connect(2, 1, "app")
	p.ask(1, 85<<16|10, 85<<16|11, byte(0))
	s.g.Doors()[0].Host.Service("server").Kill()
	killed := s.live.Now()
	p.publish("q", properties{}, "a")
	p.expect(60<<16 | 80)
	require.Less(t, s.live.Now()-killed, sim.Second)
}

func TestPublishRightAfterDeclare(t *testing.T) {
	s := start(t)
	p, admin := s.connect(1, 0, "app"), s.connect(2, 1, "admin")
	p.ask(1, 85<<16|10, 85<<16|11, byte(0))
	for _, queue := range "abcdefghijklmnopqrst" {
		admin.ask(1, queueDeclare, 50<<16|11, uint16(0), string(queue), byte(2), wire.Table{})
		p.publish(string(queue), properties{}, "a")
		p.expect(60<<16 | 80)
	}
}

func TestFramesAfterCloseAreDropped(t *testing.T) {
	p := start(t).connect(1, 0, "app")
	p.send(0, connectionClose, uint16(200), "bye", uint32(0))
	p.publish("q", properties{}, "late")
	p.expect(connectionCloseOk)
	p.publish("q", properties{}, "later")
	p.s.wait(sim.Second)
	require.False(t, p.s.gone[p.id], "the client may still be writing")
	p.s.wait(closingTimeout)
	require.True(t, p.s.gone[p.id])
}

// With its virtual host, the longest name of AMQP has more than 255 bytes in the nodes' files.
func TestLongestNameSurvivesARestart(t *testing.T) {
	name := strings.Repeat("q", wire.MaxShort)
	for kind, from := range map[string]wire.Table{"classic": {}, "quorum": {}, "stream": {wire.Text("x-stream-offset", "first")}} {
		t.Run(kind, func(t *testing.T) {
			s := start(t)
			s.g.opt.VHosts = []string{"shop"}
			p := s.connectTo(1, 0, "app", "shop")
			p.ask(1, queueDeclare, 50<<16|11, uint16(0), name, byte(2), wire.Table{wire.Text("x-queue-type", kind)})
			p.publish(name, properties{propMode: {2}}, "kept")
			s.wait(sim.Second)

			for _, step := range []func(*sim.Service){(*sim.Service).Kill, (*sim.Service).Start} {
				for _, door := range s.g.Doors() {
					step(door.Host.Service("server"))
				}
				s.wait(sim.Minute)
			}

			p = s.connectTo(2, 0, "app", "shop")
			p.ask(1, basicQos, 60<<16|11, uint32(0), uint16(1), byte(0))
			p.ask(1, 60<<16|20, 60<<16|21, uint16(0), name, "c", byte(0), from)
			r := p.expect(60<<16 | 60)
			r.take(2 + 8 + 1) // the consumer's tag, the delivery's tag and its flag
			require.Equal(t, []string{"", name}, []string{r.text(), r.text()})
			_, body := p.message()
			require.Equal(t, "kept", body)
		})
	}
}

func TestDeadLetterKeyMustFitADelivery(t *testing.T) {
	args := wire.Table{wire.Text("x-dead-letter-exchange", "amq.fanout"), wire.Text("x-dead-letter-routing-key", strings.Repeat("k", 256))}
	r := start(t).connect(1, 0, "app").ask(1, queueDeclare, channelClose, uint16(0), "q", byte(0), args)
	require.Equal(t, wire.PreconditionFailed, r.short())
}
