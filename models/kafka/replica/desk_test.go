package replica

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has only helpers for the tests of one broker.

// desk is broker 1 alone. A test plays the controller, the clients, and the other replicas, which are on brokers 0 and 2.
type desk struct {
	*node
	t       *testing.T
	topic   TopicConfig
	known   int32 // the leader in the metadata cache
	clients map[*sim.Conn]*client
	fetcher *Fetcher // that sent the last request
	source  *log.Log // of another leader
	facts   facts
}

func newDesk(t *testing.T, rules Rules) *desk {
	s := newStage(t)
	s.rules = rules
	d := &desk{node: s.node(1, 1), t: t, known: -1, clients: map[*sim.Conn]*client{}}
	d.topic = d.m.cfg.Topic("")
	d.m.env, d.m.cfg.Topic = d, func(string) TopicConfig { return d.topic }
	dir, err := log.OpenDir(s.w.HostNamed("broker-1").Disks[0].FS(), "source", 0, log.DirOptions{})
	require.NoError(t, err)
	d.source, _, err = dir.Open("t0", 0, d.topic.Log, d.Wall())
	require.NoError(t, err)
	return d
}

// leading leads partition 0 in epoch 1.
func leading(t *testing.T, rules Rules, isr ...int32) *desk {
	d := newDesk(t, rules)
	d.tell(state(0, 1, 1, isr...))
	d.forget()
	return d
}

func part(n int32) wire.TopicPartition { return wire.TopicPartition{Topic: "t0", Partition: n} }

// state has the partition epoch ten times the leader epoch.
func state(partition, leader, epoch int32, isr ...int32) wire.PartitionState {
	return wire.PartitionState{TopicPartition: part(partition), Leader: leader, LeaderEpoch: epoch, PartitionEpoch: 10 * epoch,
		ISR: isr, Replicas: []int32{1, 0, 2}}
}

func (d *desk) tell(states ...wire.PartitionState) wire.Error {
	return d.m.LeaderAndIsr(&wire.LeaderAndIsrRequest{Parts: states}).Parts[0].Err
}

// change is a KRaft delta that raises the partition epoch of partition 0 and keeps its leader epoch.
func (d *desk) change(isr ...int32) {
	st := state(0, d.p().leader, d.p().leaderEpoch, isr...)
	st.PartitionEpoch = d.p().partitionEpoch + 1
	d.m.ApplyDelta([]wire.PartitionState{st}, false)
}

func (d *desk) p() *Partition { return d.m.Partition(tp0) }

func (d *desk) pass(t sim.Time) { d.s.tick(fmt.Sprint(int64(t/sim.Millisecond), "ms")) }

func (d *desk) builder(records int) *log.Builder {
	b := log.NewBuilder(d.s.w)
	for range records {
		b.Add(d.Wall(), nil, []byte("x"))
	}
	return b
}

func (d *desk) batch(records int) log.Batch {
	return d.builder(records).Build(log.None, log.None, log.None)
}

// produce sends one record to each partition.
func (d *desk) produce(acks int16, timeout sim.Time, partitions ...int32) {
	req := &wire.ProduceRequest{Acks: acks, TimeoutMs: int32(timeout / sim.Millisecond)}
	for _, n := range partitions {
		req.Parts = append(req.Parts, wire.ProducePart{TopicPartition: part(n), Batch: d.batch(1)})
	}
	d.m.Produce(&sim.Conn{}, req)
}

// write appends single records to partition 0 with acks=0.
func (d *desk) write(records int) {
	for range records {
		d.produce(0, 0, 0)
	}
}

// client is a follower or a consumer with a fetch session.
type client struct {
	d    *desk
	conn *sim.Conn
	req  wire.FetchRequest
	part wire.FetchPart
	last *wire.FetchResponse
}

const consumer = -1

// client returns one whose fetches do not wait.
func (d *desk) client(replica int32) *client {
	c := &client{d: d, conn: &sim.Conn{}, part: wire.FetchPart{CurrentLeaderEpoch: -1, LastFetchedEpoch: -1, MaxBytes: 1 << 20},
		req: wire.FetchRequest{Replica: replica, ReplicaEpoch: 70 + int64(replica), MinBytes: 1, MaxBytes: 1 << 20, SessionEpoch: wire.SessionInitial}}
	if p := d.p(); p != nil {
		c.part.CurrentLeaderEpoch = p.leaderEpoch
	}
	d.clients[c.conn] = c
	return c
}

func (c *client) waiting(t sim.Time) *client {
	c.req.MaxWaitMs = int32(t / sim.Millisecond)
	return c
}

// fetch names an offset for partition 0, 1 and so on. Without any it repeats what the session has.
func (c *client) fetch(offsets ...int64) *client {
	req := c.req
	for i, offset := range offsets {
		p := c.part
		p.TopicPartition, p.Offset = part(int32(i)), offset
		req.Parts = append(req.Parts, p)
	}
	c.d.m.Fetch(c.conn, &req)
	return c
}

func (d *desk) Reply(conn *sim.Conn, m wire.Response) {
	switch m := m.(type) {
	case *wire.ProduceResponse:
		var parts []string
		for _, p := range m.Parts {
			parts = append(parts, fmt.Sprintf("%s %d%s", p.Err, p.BaseOffset, hintText(p.HintLeader)))
		}
		d.s.say("producer: %s%s", strings.Join(parts, "; "), nodesText(m.Nodes))
	case *wire.FetchResponse:
		c, text := d.clients[conn], describe(d.s.w, m)
		c.last, c.req.SessionID = m, m.SessionID
		c.req.SessionEpoch++
		for _, p := range m.Parts {
			if p.Note != nil {
				text += hintText(p.Note.HintLeader)
			}
		}
		d.s.say("%s: %s%s", map[bool]string{true: "consumer", false: fmt.Sprint("follower ", c.req.Replica)}[c.req.Replica < 0], text, nodesText(m.Nodes))
	}
}

func hintText(leader int32) string {
	if leader < 0 {
		return ""
	}
	return fmt.Sprint(", try ", leader)
}

func nodesText(nodes []wire.Node) (text string) {
	for _, n := range nodes {
		text += fmt.Sprint(", address of ", n.ID)
	}
	return text
}

// Fetch writes a request down: partition@offset for a fetch, partition@epoch for OffsetsForLeaderEpoch.
func (d *desk) Fetch(f *Fetcher, m wire.Request) {
	d.fetcher = f
	var text string
	switch m := m.(type) {
	case *wire.FetchRequest:
		text = "fetch"
		for _, p := range m.Parts {
			text += fmt.Sprintf(" %d@%d", p.Partition, p.Offset)
		}
		for _, p := range m.Forgotten {
			text += fmt.Sprint(" forget ", p.Partition)
		}
	case *wire.OffsetsForLeaderEpochRequest:
		text = "epochs"
		for _, p := range m.Parts {
			text += fmt.Sprintf(" %d@%d", p.Partition, p.LeaderEpoch)
		}
	case *wire.ListOffsetsRequest:
		text = map[int64]string{wire.LatestTimestamp: "latest", wire.EarliestTimestamp: "earliest"}[m.Parts[0].Timestamp]
	}
	d.s.say("leader %d: %s", f.Source, text)
}

func (d *desk) AlterPartition(m *wire.AlterPartitionRequest) {
	d.alter = m
	for _, p := range m.Parts {
		d.s.say("controller: %s-%d ISR %s", p.Topic, p.Partition, wire.IDs(p.ISR))
	}
}

func (d *desk) Hush(f *Fetcher)                           { d.s.say("leader %d: close", f.Source) }
func (d *desk) Hangup(*sim.Conn)                          { d.s.say("producer: close") }
func (d *desk) Leader(wire.TopicPartition) (int32, int32) { return d.known, 7 }
func (d *desk) Emit(kind, _ string, _ sim.Detail)         { d.s.say("event: %s", kind) }
func (d *desk) Halt(sim.Detail)                           { d.s.say("halt") }
func (d *desk) Led(_ wire.TopicPartition, epoch int32, leads bool) {
	d.s.say("role: epoch %d, leads %t", epoch, leads)
}

func (d *desk) Observe(tp wire.TopicPartition) Observer {
	return observer{d.node.Observe(tp), &d.facts}
}

// facts are the last things that the checker of invariants was told.
type facts struct {
	defect     string
	leaderOnly bool
	consumed   int64
}

type observer struct {
	Observer
	*facts
}

func (o observer) Truncated(_ int64, defect string)       { o.defect = defect }
func (o observer) HighWatermark(_ int64, leaderOnly bool) { o.leaderOnly = leaderOnly }
func (o observer) Consumed(below int64)                   { o.consumed = below }

func (d *desk) forget() { d.s.out.Reset() }

// said requires what was said to one party since the last look, and forgets the rest.
func (d *desk) said(to string, want ...string) {
	d.t.Helper()
	var got []string
	for line := range strings.Lines(d.s.out.String()) {
		if party, text, _ := strings.Cut(strings.TrimSpace(line), ": "); party == to {
			got = append(got, text)
		}
	}
	d.forget()
	require.Equal(d.t, want, got)
}
