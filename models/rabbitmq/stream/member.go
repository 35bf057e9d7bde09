package stream

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/osiris"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Member is a stream's process on this node: what writer and replicas have in common. It never syncs a file.
type Member struct {
	n         *Queues
	pr        erlang.Process
	name      string
	log       *osiris.Log
	ended     bool
	committed uint64 // 1 + the last chunk that a majority has; 0: none
	readers   []Reader
	writer    *writer // nil in a replica
}

// Reader is a consumer of a stream, which reads the log of the member on its own node.
type Reader interface {
	// Serve delivers what is committed and was not read yet.
	Serve(m *Member)
	// Ended says whether nobody reads any more.
	Ended() bool
}

func (m *Member) end() {
	if m.ended {
		return
	}
	m.ended = true
	m.log.Close()
	delete(m.n.members, m.name)
	m.pr.Exit(false, false)
}

// crash ends the process, since a file operation has failed.
func (m *Member) crash(err error) {
	m.n.P.EmitDetail("process-died", m.name, sim.Detailf("stream: %v", err))
	m.end()
}

// call answers an operator, or a channel that asks on behalf of a client.
func (m *Member) call(x *wire.Call) {
	r := &wire.Reply{To: x.From, From: m.pr.Pid, ID: x.ID, Code: wire.ReplySuccess}
	if x.What == wire.CallDelete {
		m.n.meta.DeleteQueue(m.name, r, nil)
		return
	}
	m.n.Cast(x.From, r)
}

// commit lets readers go on up to a chunk (osiris_offset).
func (m *Member) commit(chunks uint64) {
	m.committed = chunks
	m.readers = slices.DeleteFunc(m.readers, Reader.Ended)
	for _, x := range m.readers {
		x.Serve(m)
	}
}

// Readable is the offset behind the last message that readers may have here.
func (m *Member) Readable() uint64 {
	if m.committed == 0 {
		return 0
	}
	return m.log.Behind(m.committed - 1)
}

// Last is the offset of the last chunk that readers may have.
func (m *Member) Last() uint64 {
	if m.committed == 0 {
		return m.Readable()
	}
	return m.committed - 1
}

// First is the offset of the first message.
func (m *Member) First() uint64 { return m.log.First() }

// Since is the offset of the first chunk that was written at or after a time of the writer's clock, in milliseconds.
func (m *Member) Since(millis int64) uint64 { return m.log.Since(millis) }

// Read reads the chunk with an offset, from there on.
func (m *Member) Read(offset uint64) ([]osiris.Entry, error) { return m.log.Read(offset) }

// Attach adds a reader.
func (m *Member) Attach(x Reader) { m.readers = append(m.readers, x) }

// Depth is how many messages the log has.
func (m *Member) Depth() int { return int(m.log.Next() - m.log.First()) }

// Contents visits all messages that readers may have, with their offsets.
func (m *Member) Contents(visit func(offset int64, body sim.Ref)) {
	for at := m.log.First(); at < m.Readable(); {
		list, err := m.log.Read(at)
		if err != nil || len(list) == 0 {
			return
		}
		for i := range list {
			visit(int64(list[i].Offset), list[i].Body)
		}
		at = list[len(list)-1].Offset + 1
	}
}

// Size returns the bytes in the member's log.
func (m *Member) Size() int64 { return m.log.Size() }

// Log returns the member's log, for observers.
func (m *Member) Log() *osiris.Log { return m.log }
