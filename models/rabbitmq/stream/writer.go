package stream

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// writer takes the messages of a stream (osiris_writer.erl).
type writer struct {
	Member
	epoch       uint64
	size        int // members of the stream
	batch       []*wire.StreamWrite
	replicas    []follower
	uncommitted []pendingWrite // in order of their chunks
	announced   uint64         // committed, as the replicas know it
}

// follower is a replica as the writer sees it.
type follower struct {
	pid   wire.Pid
	acked uint64 // 1 + the last chunk that it has written
}

// pendingWrite is a write that waits for a majority.
type pendingWrite struct {
	chunk uint64
	from  wire.Pid
	seq   uint64
}

// readBatch is how many chunks a writer sends at once to a replica that is behind.
const readBatch = 64

func (m *writer) Handle(msg any) {
	switch x := msg.(type) {
	case *wire.StreamWrite:
		m.batch = append(m.batch, x)
	case *wire.StreamFollow:
		m.follow(x)
	case *wire.StreamAck:
		for i := range m.replicas {
			if f := &m.replicas[i]; f.pid == x.From {
				f.acked = max(f.acked, x.Last+1)
			}
		}
		m.agree()
	case *wire.Down:
		m.replicas = slices.DeleteFunc(m.replicas, func(f follower) bool { return f.pid == x.Pid })
	case *wire.Call:
		m.call(x)
	}
}

// Watches its replicas.
func (m *writer) Watches(pid wire.Pid) bool {
	return slices.ContainsFunc(m.replicas, func(f follower) bool { return f.pid == pid })
}

// Feeds reports whether the member is the writer, and the replica on a node is attached to it.
func (m *Member) Feeds(node int) bool {
	return m.writer != nil && slices.ContainsFunc(m.writer.replicas, func(f follower) bool { return int(f.pid.Node()) == node })
}

// NodeDown: the connection to a replica has gone.
func (m *writer) NodeDown(i uint16) {
	m.replicas = slices.DeleteFunc(m.replicas, func(f follower) bool { return f.pid.Node() == i })
}

// Turn writes what has come as one chunk, or tells replicas what is committed if no chunk does.
func (m *writer) Turn(idle bool) {
	switch {
	case !idle || m.ended:
	case len(m.batch) > 0:
		m.writeBatch()
	case m.announced != m.committed:
		m.announced = m.committed
		for _, f := range m.replicas {
			m.n.Cast(f.pid, &wire.StreamChunks{To: f.pid, From: m.pr.Pid, Committed: m.committed})
		}
	}
}

// writeBatch writes a chunk (osiris_writer:handle_batch). What a channel repeats is not written twice. Only its number is looked at
// (osiris_writer:is_duplicate): writes that a broken connection took, and that are repeated after later ones have come through, are
// confirmed and never written.
func (m *writer) writeBatch() {
	batch := m.batch[:0]
	last, _ := m.log.Tail()
	for _, w := range m.batch {
		if w.Seq <= max(m.log.Seq(w.From), lastSeq(batch, w.From)) {
			m.uncommitted = append(m.uncommitted, pendingWrite{last.Chunk, w.From, w.Seq})
			m.n.stats.Repeated(m.n.VM, m.name, w.Body)
			continue
		}
		batch = append(batch, w)
	}
	if len(batch) > 0 {
		c, err := m.log.Write(m.epoch, m.n.Micros()/1000, batch)
		if err != nil {
			m.crash(err)
			return
		}
		if m.n.P.W.Watching() {
			for _, w := range batch {
				m.n.stats.Stored(m.name, w.Body)
			}
		}
		for _, w := range batch {
			m.uncommitted = append(m.uncommitted, pendingWrite{c.ID, w.From, w.Seq})
		}
		for _, f := range m.replicas {
			m.n.Cast(f.pid, &wire.StreamChunks{To: f.pid, From: m.pr.Pid, Chunks: []wire.Chunk{c}, Committed: m.committed})
		}
	}
	clear(m.batch)
	m.batch = m.batch[:0]
	m.agree()
}

// lastSeq is the number of a channel's last write in a batch, 0 if it has none.
func lastSeq(batch []*wire.StreamWrite, from wire.Pid) uint64 {
	for i := len(batch) - 1; i >= 0; i-- {
		if batch[i].From == from {
			return batch[i].Seq
		}
	}
	return 0
}

// agree finds the last chunk that a majority has (agreed_commit) and tells who waits for it.
func (m *writer) agree() {
	if m.ended {
		return
	}
	held := make([]uint64, m.size)
	if tail, ok := m.log.Tail(); ok {
		held[0] = tail.Chunk + 1
	}
	for i, f := range m.replicas {
		if i+1 < len(held) {
			held[i+1] = f.acked
		}
	}
	slices.Sort(held)
	if at := held[(len(held)-1)/2]; at > m.committed {
		m.confirm(at)
		m.commit(at)
		m.n.stats.Committed(m.name, m.Readable())
		m.pr.Poke()
	}
}

// confirm answers the writes of committed chunks (notify_writers).
func (m *writer) confirm(committed uint64) {
	var out []*wire.StreamWritten
	k := 0
	for _, w := range m.uncommitted {
		if w.chunk >= committed {
			m.uncommitted[k] = w
			k++
			continue
		}
		i := slices.IndexFunc(out, func(x *wire.StreamWritten) bool { return x.To == w.from })
		if i < 0 {
			i = len(out)
			out = append(out, &wire.StreamWritten{To: w.from, Queue: m.name})
		}
		out[i].Seqs = append(out[i].Seqs, w.seq)
	}
	m.uncommitted = m.uncommitted[:k]
	for _, x := range out {
		m.n.Cast(x.To, x)
	}
}

// follow answers a replica: first with an overview, then with everything from where it goes on.
func (m *writer) follow(x *wire.StreamFollow) {
	if !x.Attach {
		m.n.Cast(x.From, &wire.StreamOverview{To: x.From, From: m.pr.Pid, First: m.log.First(), Ends: m.log.Ends(), Why: m.n.stats.WhyCut(m.n.VM, m.name)})
		return
	}
	m.replicas = append(slices.DeleteFunc(m.replicas, func(f follower) bool { return f.pid.Node() == x.From.Node() }), follower{pid: x.From})
	for next := x.Next; ; {
		list, err := m.log.From(next, readBatch)
		if err != nil || len(list) == 0 {
			break
		}
		last := &list[len(list)-1]
		next = last.ID + uint64(last.Records)
		m.n.Cast(x.From, &wire.StreamChunks{To: x.From, From: m.pr.Pid, Chunks: list, Committed: m.committed})
	}
	if tail, ok := m.log.Tail(); ok && x.Next == m.log.Next() { // it lacks nothing: its log has the tail
		m.replicas[len(m.replicas)-1].acked = tail.Chunk + 1
		if m.announced > 0 { // the others were told before it attached, and it gets no chunk that would tell it
			m.n.Cast(x.From, &wire.StreamChunks{To: x.From, From: m.pr.Pid, Committed: m.committed})
		}
		m.agree()
	}
}
