package fifo

import (
	"bytes"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_fifo:apply. The encoding of a snapshot, and the memory that it takes, are mqsim's own.

// bench is a machine whose effects are written down: "c1<7" is message 7 to consumer c1, "expired 7" one that went.
type bench struct {
	t     *testing.T
	w     *sim.World
	q     *Machine
	index uint64
	said  []string
	due   int64
}

func newBench(t *testing.T, c Config) *bench {
	b := &bench{t: t, w: sim.NewWorld(1, sim.NetSpec{})}
	b.q = New(c, b)
	return b
}

func (b *bench) Deliver(c *Consumer, id uint64, m *Message) {
	again := ""
	if m.Deliveries > 0 {
		again = fmt.Sprintf("+%d", m.Deliveries)
	}
	b.said = append(b.said, fmt.Sprintf("%s<%d%s", c.Tag, m.Cmd.Seq, again))
}
func (b *bench) Monitor(wire.Pid) {}
func (b *bench) Dropped(m *Message, why string) {
	b.said = append(b.said, fmt.Sprint(why, " ", m.Cmd.Seq))
}
func (b *bench) Got(c *wire.Command, m *Message) {
	if m == nil {
		b.said = append(b.said, "nothing for "+c.Tag)
		return
	}
	b.said = append(b.said, fmt.Sprintf("%s has %d", c.Tag, m.Cmd.Seq))
}
func (b *bench) Purged(_ *wire.Command, list []Message) {
	b.said = append(b.said, fmt.Sprint("purged ", len(list)))
}
func (b *bench) DeadLetter(to wire.Pid, id uint64, m *Message, why string) {
	b.said = append(b.said, fmt.Sprintf("n%d takes %d, %s, as %d", to.Node(), m.Cmd.Seq, why, id))
}
func (b *bench) Expires(at int64)             { b.due = at }
func (b *bench) Full(pid wire.Pid, full bool) { b.said = append(b.said, fmt.Sprint("full ", full)) }

func channel(n int) wire.Pid { return wire.NewPid(uint16(n), 1, 7) }

// do applies a command and returns what the machine did.
func (b *bench) do(c wire.Command) string {
	b.index++
	b.said = nil
	b.q.Apply(b.index, &c)
	return strings.Join(b.said, ", ")
}

func (b *bench) publish(seqs ...uint64) string {
	var out []string
	for _, s := range seqs {
		ref, _ := b.w.Arena.Alloc(100)
		if x := b.do(wire.Command{Kind: wire.RaEnqueue, From: channel(9), Seq: s, Content: wire.Content{Body: ref}}); x != "" {
			out = append(out, x)
		}
	}
	return strings.Join(out, ", ")
}

func (b *bench) consumer(node int, tag string, prefetch uint16) string {
	return b.do(wire.Command{Kind: wire.RaCheckout, From: channel(node), Tag: tag, Prefetch: prefetch})
}

func (b *bench) answer(kind uint8, node int, tag string, ids ...uint64) string {
	return b.do(wire.Command{Kind: kind, From: channel(node), Tag: tag, IDs: ids})
}

func TestDeliveriesGoRound(t *testing.T) {
	b := newBench(t, Config{})
	require.Empty(t, b.publish(1, 2, 3, 4, 5, 6))
	require.Equal(t, "a<1, a<2", b.consumer(1, "a", 2))
	require.Equal(t, "b<3, b<4", b.consumer(2, "b", 2))
	require.Equal(t, "a<5", b.answer(wire.RaSettle, 1, "a", 0))
	require.Empty(t, b.answer(wire.RaSettle, 1, "a", 0), "once")
	require.Equal(t, 1, b.q.Ready())
	require.Equal(t, 4, b.q.Held())
}

func TestAPublishIsTakenOnceAndInOrder(t *testing.T) {
	b := newBench(t, Config{})
	b.publish(1, 2)
	require.False(t, b.q.Expects(&wire.Command{From: channel(9), Seq: 4}), "3 is missing")
	b.publish(1, 2, 2, 3)
	require.Equal(t, 3, b.q.Ready())
}

// What comes back goes to the end from 3.10 on if there is no limit; else to its place, counted; over the limit it goes.
func TestReturns(t *testing.T) {
	b := newBench(t, Config{RequeueToBack: true})
	b.publish(1, 2, 3)
	b.consumer(1, "a", 1)
	require.Equal(t, "a<2", b.answer(wire.RaReturn, 1, "a", 0))

	b = newBench(t, Config{Limits: wire.Limits{DeliveryLimit: wire.LimitOf(2)}, RequeueToBack: true})
	b.publish(1, 2, 3)
	b.consumer(1, "a", 1)
	require.Equal(t, "a<1+1", b.answer(wire.RaReturn, 1, "a", 0))
	require.Equal(t, "a<1+2", b.answer(wire.RaReturn, 1, "a", 1))
	require.Equal(t, "delivery_limit 1, a<2", b.answer(wire.RaReturn, 1, "a", 2))
	require.Equal(t, "rejected 2, a<3", b.answer(wire.RaDiscard, 1, "a", 3))

	b = newBench(t, Config{Limits: wire.Limits{DeliveryLimit: wire.LimitOf(1)}, OnlyFailures: true})
	b.publish(1)
	b.consumer(1, "a", 1)
	require.Equal(t, "a<1+1", b.answer(wire.RaReturn, 1, "a", 0))
	require.Equal(t, "a<1+2", b.answer(wire.RaReturn, 1, "a", 1), "what a consumer returns does not count")
	b.do(wire.Command{Kind: wire.RaDown, From: channel(1)})
	require.Equal(t, "b<1+3", b.consumer(2, "b", 1))
	require.Equal(t, "delivery_limit 1", b.do(wire.Command{Kind: wire.RaDown, From: channel(2)}))
}

// A consumer's lost node counts as a delivery; the consumer stays, and gets messages again when its node is back.
func TestNodesOfConsumers(t *testing.T) {
	b := newBench(t, Config{Limits: wire.Limits{DeliveryLimit: wire.LimitOf(5)}})
	b.publish(1, 2, 3)
	b.consumer(1, "a", 1)
	b.consumer(2, "b", 1)
	require.Empty(t, b.do(wire.Command{Kind: wire.RaDown, From: channel(1), NoConn: true}))
	require.Equal(t, "b<1+1", b.answer(wire.RaSettle, 2, "b", 0))
	require.Equal(t, "a<3", b.do(wire.Command{Kind: wire.RaNodeUp, Node: 1}))
	require.Empty(t, b.do(wire.Command{Kind: wire.RaDown, From: channel(1)}))
	require.Equal(t, 1, b.q.Consumers())
}

// From 4.3 on a consumer keeps its messages for a while when its node is lost, also the turn of a single active one.
func TestDisconnectedConsumers(t *testing.T) {
	for _, single := range []bool{false, true} {
		b := newBench(t, Config{SingleActive: single, OnlyFailures: true, Limits: wire.Limits{Disconnected: wire.LimitOf(60)}})
		b.consumer(1, "a", 1)
		require.Equal(t, "a<1", b.publish(1))
		b.consumer(2, "b", 1)
		require.Empty(t, b.do(wire.Command{Kind: wire.RaDown, From: channel(1), NoConn: true, Time: 1000}))
		require.Equal(t, int64(61000), b.due)
		b.do(wire.Command{Kind: wire.RaNodeUp, Node: 1})
		require.Empty(t, b.do(wire.Command{Kind: wire.RaExpire, Time: 61000}), "it is back")

		b.do(wire.Command{Kind: wire.RaDown, From: channel(1), NoConn: true, Time: 70000})
		require.Empty(t, b.do(wire.Command{Kind: wire.RaExpire, Time: 129999}))
		require.Equal(t, "b<1+1", b.do(wire.Command{Kind: wire.RaExpire, Time: 130000}))
	}
}

func TestSingleActiveConsumer(t *testing.T) {
	b := newBench(t, Config{SingleActive: true})
	b.consumer(1, "a", 1)
	b.consumer(2, "b", 1)
	require.Equal(t, "a<1", b.publish(1, 2))
	require.Equal(t, "b<1+1", b.do(wire.Command{Kind: wire.RaDown, From: channel(1)}))

	b = newBench(t, Config{SingleActive: true})
	b.consumer(1, "a", 1)
	b.consumer(2, "b", 1)
	b.do(wire.Command{Kind: wire.RaDown, From: channel(1), NoConn: true})
	b.do(wire.Command{Kind: wire.RaNodeUp, Node: 1})
	require.Equal(t, "b<1", b.publish(1, 2), "a waits now")
	b.consumer(3, "c", 1)
	require.Equal(t, "a<1+1", b.do(wire.Command{Kind: wire.RaDown, From: channel(2)}), "longer than c")
}

// From 4.0 on a consumer of a higher priority takes over when the active one has settled what it holds.
func TestSingleActiveConsumerGivesWay(t *testing.T) {
	for _, byPriority := range []bool{false, true} {
		b := newBench(t, Config{SingleActive: true, ByPriority: byPriority})
		b.consumer(1, "a", 2)
		require.Equal(t, "a<1", b.publish(1))
		b.do(wire.Command{Kind: wire.RaCheckout, From: channel(2), Tag: "b", Prefetch: 2, Priority: 1})
		if !byPriority {
			require.Equal(t, "a<2", b.publish(2))
			continue
		}
		require.Empty(t, b.publish(2))
		require.Equal(t, "b<2", b.answer(wire.RaSettle, 1, "a", 0))
		require.Equal(t, "a<2+1", b.do(wire.Command{Kind: wire.RaDown, From: channel(2)}))
	}
}

func TestLimits(t *testing.T) {
	b := newBench(t, Config{Limits: wire.Limits{MaxLength: wire.LimitOf(2)}})
	require.Equal(t, "maxlen 1, maxlen 2", b.publish(1, 2, 3, 4))
	b = newBench(t, Config{Limits: wire.Limits{MaxBytes: wire.LimitOf(250)}})
	require.Equal(t, "maxlen 1", b.publish(1, 2, 3))

	b = newBench(t, Config{Limits: wire.Limits{MaxLength: wire.LimitOf(5), Overflow: wire.RejectPublish}})
	require.Equal(t, "full true", b.publish(1, 2, 3, 4, 5, 6, 7), "what is under way is taken all the same")
	require.Equal(t, "a<1", b.consumer(1, "a", 1))
	require.Equal(t, "a<2", b.answer(wire.RaSettle, 1, "a", 0))
	require.Equal(t, "a<3, full false", b.answer(wire.RaSettle, 1, "a", 1), "at four fifths")
}

// What is asked for belongs to the channel until it is settled, or is gone at once; a purge takes what waits.
func TestGetAndPurge(t *testing.T) {
	get := func(b *bench, tag string, noAck bool) string {
		return b.do(wire.Command{Kind: wire.RaGet, From: channel(1), Tag: tag, NoAck: noAck})
	}
	b := newBench(t, Config{})
	require.Equal(t, "nothing for 1", get(b, "1", false))
	b.publish(1, 2, 3, 4, 5)
	require.Equal(t, "1 has 1", get(b, "1", false))
	require.Equal(t, "2 has 2", get(b, "2", true))
	require.Equal(t, 1, b.q.Held())
	require.Equal(t, "3 has 3", get(b, "3", false))
	b.answer(wire.RaReturn, 1, "3", 0)
	require.Equal(t, "4 has 3", get(b, "4", false))
	b.answer(wire.RaSettle, 1, "4", 0)
	require.Equal(t, "purged 2", b.do(wire.Command{Kind: wire.RaPurge}))
	require.Equal(t, []int{0, 1}, []int{b.q.Ready(), b.q.Held()})
	b.do(wire.Command{Kind: wire.RaDown, From: channel(1)})
	require.Equal(t, "a<1+1", b.consumer(2, "a", 10), "its channel has ended")
	require.Equal(t, 1, b.q.Consumers())
}

func TestExpiry(t *testing.T) {
	b := newBench(t, Config{Limits: wire.Limits{TTL: wire.LimitOf(10)}})
	put := func(seq uint64, at int64) string {
		return b.do(wire.Command{Kind: wire.RaEnqueue, From: channel(9), Seq: seq, Time: at})
	}
	put(1, 1000)
	put(2, 3000)
	require.Equal(t, int64(11000), b.due)
	require.Equal(t, "expired 1", b.do(wire.Command{Kind: wire.RaExpire, Time: 11000}))
	require.Equal(t, int64(13000), b.due)
	require.Equal(t, "expired 2", put(3, 20000))
}

// The time of x-expires counts from the creation or from when the last consumer left, whoever leads.
func TestUnused(t *testing.T) {
	b := newBench(t, Config{Limits: wire.Limits{Expires: wire.LimitOf(10)}})
	b.do(wire.Command{Kind: wire.RaNoop, Time: 1000})
	require.False(t, b.q.Unused(11000))
	require.True(t, b.q.Unused(11001))
	b.do(wire.Command{Kind: wire.RaCheckout, From: channel(1), Tag: "a", Time: 11001})
	require.False(t, b.q.Unused(90000))
	b.do(wire.Command{Kind: wire.RaDown, From: channel(1), Time: 50000, NoConn: true})
	b.do(wire.Command{Kind: wire.RaNoop, Time: 58000})
	require.False(t, b.q.Unused(60000))
	require.True(t, b.q.Unused(60001), "a consumer that is not connected is none")
	b.do(wire.Command{Kind: wire.RaNodeUp, Node: 1, Time: 60001})
	require.False(t, b.q.Unused(90000))
	b.do(wire.Command{Kind: wire.RaCancel, From: channel(1), Tag: "a", Time: 90000})
	require.False(t, b.q.Unused(100000))
	require.True(t, b.q.Unused(100001))
}

func (b *bench) snapshot() []byte {
	state := sim.NewContents(&b.w.Arena, b.q.Snapshot(&b.w.Arena)...)
	return state.Bytes(0, state.Len())
}

func (b *bench) restoreInto(q *Machine, data []byte) error {
	state := b.w.Arena.Put(data)
	return q.Restore(sim.NewContents(&b.w.Arena, state), func(from, n int) sim.Ref { return state.Slice(uint32(from), uint32(from+n)) })
}

// A snapshot holds all that the machine knows: from there on a restored one does the same.
func TestSnapshot(t *testing.T) {
	c := Config{Limits: wire.Limits{DeliveryLimit: wire.LimitOf(3), MaxLength: wire.LimitOf(100), TTL: wire.LimitOf(1 << 30)}}
	b := newBench(t, c)
	b.publish(1, 2, 3, 4, 5)
	b.consumer(1, "a", 2)
	b.answer(wire.RaReturn, 1, "a", 0)
	data := b.snapshot()
	r := newBench(t, Config{})
	r.w, r.index = b.w, b.index
	require.NoError(t, b.restoreInto(r.q, data))
	require.Equal(t, c, r.q.Config())
	require.Equal(t, data, r.snapshot())
	for _, x := range []*bench{b, r} {
		require.Equal(t, "a<3", x.answer(wire.RaSettle, 1, "a", 1))
		require.Equal(t, "b<4, b<5", x.consumer(2, "b", 5))
	}
	for cut := range len(data) - 1 {
		require.Error(t, b.restoreInto(New(Config{}, r), data[:cut]), "%d bytes", cut)
	}
}

// With at-least-once the queue keeps its dead letters until they are confirmed; they count for its length, and a new
// forwarder gets those that are not.
func TestDeadLettersAreKept(t *testing.T) {
	l := wire.Limits{MaxLength: wire.LimitOf(3), Overflow: wire.RejectPublish, DeadLetters: true, Strategy: wire.AtLeastOnce}
	b := newBench(t, Config{Limits: l})
	attach := func(node int) string {
		return b.do(wire.Command{Kind: wire.RaForwarder, From: channel(node), Prefetch: 2})
	}
	b.consumer(1, "a", 3)
	b.publish(1, 2, 3)
	require.Empty(t, b.answer(wire.RaDiscard, 1, "a", 0, 1, 2))
	require.Equal(t, "n1 takes 1, rejected, as 0, n1 takes 2, rejected, as 1", attach(1))
	require.Equal(t, "a<4, a<5, a<6, full true", b.publish(4, 5, 6, 7), "three dead letters and one that waits")
	require.Equal(t, "n1 takes 3, rejected, as 2", b.do(wire.Command{Kind: wire.RaForwarded, From: channel(1), IDs: []uint64{1}}))
	r := newBench(t, Config{})
	data := b.snapshot()
	require.NoError(t, b.restoreInto(r.q, data))
	require.Equal(t, 2, r.q.Dead())
	require.Equal(t, "n2 takes 1, rejected, as 0, n2 takes 3, rejected, as 1", attach(2))
	require.Empty(t, b.do(wire.Command{Kind: wire.RaForwarded, From: channel(1), IDs: []uint64{0, 1}}), "who is not the forwarder any more")
	b.do(wire.Command{Kind: wire.RaForwarded, From: channel(2), IDs: []uint64{0, 1}})
	require.Zero(t, b.q.Dead())
}

func TestOldestLiveMessage(t *testing.T) {
	b := newBench(t, Config{RequeueToBack: true})
	b.publish(1, 2, 3)
	require.EqualValues(t, 1, b.q.Oldest(), "ready")
	b.do(wire.Command{Kind: wire.RaCheckout, From: channel(1), Tag: "c"})
	b.do(wire.Command{Kind: wire.RaSettle, From: channel(1), Tag: "c", IDs: []uint64{0, 2}})
	require.EqualValues(t, 2, b.q.Oldest(), "unacknowledged")
	b.do(wire.Command{Kind: wire.RaReturn, From: channel(1), Tag: "c", IDs: []uint64{1}})
	require.Equal(t, b.index, b.q.Oldest(), "written again")
	b.do(wire.Command{Kind: wire.RaSettle, From: channel(1), Tag: "c", IDs: []uint64{3}})
	require.Greater(t, b.q.Oldest(), b.index)
}

// Neither writing nor reading a snapshot holds all of its bodies.
func TestSnapshotOfLargeMessagesTakesLittleMemory(t *testing.T) {
	const messages, size = 200, 128 << 10
	b := newBench(t, Config{})
	a := &b.w.Arena
	for seq := range uint64(messages) {
		b.do(wire.Command{Kind: wire.RaEnqueue, From: channel(9), Seq: seq + 1, Content: wire.Content{Body: a.Body(sim.MsgID(seq+1), size)}})
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	state, found := sim.NewContents(a, b.q.Snapshot(a)...), sim.MsgID(0)
	_, err := SnapshotMessages(state, func(_ uint64, _ *wire.Command, body, n int) {
		found++
		require.True(t, bytes.Equal(a.Peek(a.Body(found, size)), state.Bytes(body, n)))
	})
	runtime.ReadMemStats(&after)
	require.NoError(t, err)
	require.EqualValues(t, messages, found)
	require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(messages*size/10))
}
