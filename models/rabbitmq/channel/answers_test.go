package channel

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_channel:send_confirms_and_nacks, coalesce_and_send and maybe_complete_tx, and rabbit_classic_queue:handle_event
// of RabbitMQ 3.13. Those that set AckInFlight are about versions before 3.7.

// publisher notes the frames that answer its publishes. Queues are named as in the transcripts: "a+b" has processes on two nodes.
type publisher struct {
	*confirming
	*site
	t      *testing.T
	frames []string
}

func newPublisher(t *testing.T) *publisher {
	p := &publisher{site: newSite(t), t: t}
	ch := p.server.newChannel(&Conn{n: p.server, inside: p}, 1)
	ch.confirming = true
	p.confirming = &confirming{s: p.site, ch: ch}
	t.Cleanup(func() { require.Empty(t, p.w.Trace.Violations) })
	return p
}

func (p *publisher) answered(m wire.Message) {
	switch m := m.(type) {
	case *wire.Ack:
		p.frames = append(p.frames, fmt.Sprint(map[bool]string{false: "ack ", true: "ack up to "}[m.Multiple], m.Tag))
	case *wire.Nack:
		p.frames = append(p.frames, fmt.Sprint("nack ", m.Tag))
	case *wire.Return:
		p.frames = append(p.frames, "return")
	case *wire.Cancel:
		p.frames = append(p.frames, "cancel "+m.Tag)
	case *wire.TxCommitOk:
		p.frames = append(p.frames, "commit-ok")
	}
}

func (p *publisher) send(n int, queues ...string) {
	for range n {
		p.publish(queues)
	}
}

func (p *publisher) confirm(by string, seqs ...uint64) {
	p.ch.confirmed(&wire.Confirm{From: p.pid(by), Seqs: seqs})
}

func (p *publisher) refuse(by string, seqs ...uint64) {
	p.ch.confirmed(&wire.Confirm{From: p.pid(by), Seqs: seqs, Reject: true})
}

func (p *publisher) got(want ...string) {
	p.t.Helper()
	p.run(10 * sim.Millisecond)
	require.Equal(p.t, want, p.frames)
	p.frames = nil
}

func TestAcksAreCoalescedBelowTheFirstOpenPublish(t *testing.T) {
	p := newPublisher(t)
	p.send(8, "b")
	p.confirm("b", 1)
	p.got("ack 1")
	p.confirm("b", 2, 3, 6)
	p.refuse("b", 5)
	p.got("ack up to 3", "nack 5", "ack 6")
	p.confirm("b", 4, 7)
	p.got("ack up to 7")
	p.refuse("b", 8)
	p.got("nack 8")
	require.Empty(t, p.ch.window)
}

func TestPublishIsAnsweredOnce(t *testing.T) {
	p := newPublisher(t)
	p.send(3, "b+c")
	p.refuse("b", 1, 3)
	p.refuse("c", 3)
	p.got("nack 1", "nack 3")
	p.refuse("c", 3)
	p.got()
	p.confirm("c", 1, 3, 4)
	p.ch.down(p.pid("b"), true, false)
	p.got("nack 2")
}

func TestOnlyAQueueThatGotAPublishAnswersIt(t *testing.T) {
	p := newPublisher(t)
	p.send(1, "b")
	p.send(1, "c")
	p.refuse("c", 1)
	p.refuse("a", 1)
	p.ch.down(p.pid("a"), true, false)
	p.got()
	p.ch.NodeDown(2)
	p.got("nack 2")
	require.Equal(t, []bool{true, false}, []bool{p.ch.Watches(p.pid("b")), p.ch.Watches(p.pid("c"))})
}

func TestCrashOfAProcessThatHasConfirmedNacksNothing(t *testing.T) {
	p := newPublisher(t)
	p.send(1, "b+c")
	p.confirm("b", 1)
	p.ch.down(p.pid("b"), true, false)
	p.confirm("c", 1)
	p.got("ack 1")
}

func TestQueueThatIsGoneNacksAtOnceAndBefore37IsAckedWithTheOthers(t *testing.T) {
	for _, gone := range []string{"b", "c"} {
		p := newPublisher(t)
		p.send(1, "b", "c", "a")
		p.confirm(map[string]string{"b": "c", "c": "b"}[gone], 1)
		p.ch.down(p.pid(gone), false, false)
		p.got("nack 1")
	}
	p := newPublisher(t)
	p.ch.n.rules.AckInFlight = true
	p.send(1, "b", "c")
	p.ch.down(p.pid("b"), false, false)
	p.got()
	p.confirm("c", 1)
	p.got("ack 1")
}

func TestConfirmsWaitWhileTheChannelIsBusyOrHasEnded(t *testing.T) {
	p := newPublisher(t)
	p.send(1, "b")
	p.confirm("b", 1)
	p.ch.Turn(false)
	p.ch.ended = true
	p.got()
}

type minority struct{ Env }

func (minority) MayConfirm() bool { return false }

func TestNodeThatIsAboutToPauseConfirmsNothing(t *testing.T) {
	p := newPublisher(t)
	p.server.env = minority{p.server.env}
	p.send(1, "b")
	p.confirm("b", 1)
	p.got()
}

func TestLongWindowKeepsItsNumbers(t *testing.T) {
	p := newPublisher(t)
	p.send(2000, "b")
	for seq := range uint64(1999) {
		p.confirm("b", seq+1)
	}
	p.got("ack up to 1999")
	p.confirm("b", 2000)
	p.got("ack 2000")
}

func TestEndOfABlockingProcessUnblocksTheChannel(t *testing.T) {
	p := newPublisher(t)
	p.send(1, "b+c")
	p.ch.replica(p.pid("c")).blocked, p.ch.blocked = true, 1
	p.ch.down(p.pid("b"), false, false)
	require.EqualValues(t, 1, p.ch.blocked)
	p.ch.down(p.pid("c"), false, false)
	require.Zero(t, p.ch.blocked)
}

func TestAckInFlightIsRecordedForTheQueueThatLacksAMessageWhichOthersHave(t *testing.T) {
	for _, c := range []struct{ queues, want []string }{{queues: []string{"b", "c"}, want: []string{"b"}}, {queues: []string{"b"}, want: nil}} {
		p := newPublisher(t)
		p.ch.n.rules.AckInFlight = true
		p.send(1, c.queues...)
		p.confirm("c", 1)
		p.ch.down(p.pid("b"), false, false)
		p.got("ack 1")
		var lacking []string
		for _, m := range p.w.Trace.Mishaps {
			lacking = append(lacking, m.Part)
		}
		require.Equal(t, c.want, lacking)
	}
}

func TestMandatoryMessageReturnsIfItsQueueDiesButNotIfItIsDeleted(t *testing.T) {
	for _, c := range []struct {
		deleted bool
		want    []string
	}{{deleted: false, want: []string{"return", "nack 1"}}, {deleted: true, want: []string{"ack 1"}}} {
		p := newPublisher(t)
		p.send(1, "b")
		p.ch.pursue(&wire.Publish{}, []*replica{p.ch.replica(p.pid("b"))})
		p.ch.down(p.pid("b"), false, c.deleted)
		p.got(c.want...)
	}
}

func TestLostNodeCancelsOnlyTheConsumersOfItsQueues(t *testing.T) {
	p := newPublisher(t)
	p.ch.consumers = []*subscription{{tag: "b", pid: p.pid("b"), cancel: true}, {tag: "c", pid: p.pid("c"), cancel: true}, {tag: "registering", cancel: true}}
	p.ch.NodeDown(0)
	p.ch.NodeDown(1)
	p.got("cancel b")
	require.Equal(t, []bool{false, true}, []bool{p.ch.Watches(p.pid("b")), p.ch.Watches(p.pid("c"))})
}

func TestCommitIsAnsweredOnceWhenItsMessagesAreConfirmed(t *testing.T) {
	p := newPublisher(t)
	p.ch.tx = &transaction{}
	p.ch.Turn(true)
	p.got()
	p.ch.commitTx() // an empty transaction
	p.got("commit-ok")
	p.ch.commitTx()
	p.send(1, "b")
	p.got()
	p.confirm("b", 1)
	p.got("commit-ok")
}

func TestHeldConfirmsAreSentOnceTheNodeMayConfirmAgain(t *testing.T) {
	for _, want := range []string{"ack 1", "commit-ok"} {
		p := newPublisher(t)
		p.server.conns = append(p.server.conns, &Conn{n: p.server, channels: []*channel{p.ch}})
		majority := p.server.env
		p.server.env = minority{majority}
		if want == "commit-ok" {
			p.ch.tx = &transaction{}
			p.ch.commitTx() // an empty transaction
		} else {
			p.send(1, "b")
			p.confirm("b", 1)
		}
		p.got()

		p.server.env = majority
		p.server.ReleaseConfirms()
		p.run(sim.Second)
		require.Equal(t, []string{want}, p.frames)
	}
}
