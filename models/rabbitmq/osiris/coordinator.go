package osiris

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Coordinator decides for all streams of a cluster who writes and who copies (rabbit_stream_coordinator.erl). It is the
// state machine of a Raft group: commands come from its log, and the actions that follow are carried out by whoever
// leads the group, which reports the outcome as a new command.
type Coordinator struct {
	streams []*stream
	named   map[string]*stream
	of      map[wire.Pid]*stream // by process that was started last for a member
}

// Op is what a command says.
type Op uint8

// The commands.
const (
	New     Op = iota // Nodes[0] writes first
	Delete            // the stream is gone
	Down              // the process Pid has ended, or its node is not connected
	Started           // an action has succeeded: Pid runs
	Stopped           // likewise: the log ends with Tail
	Failed            // an action has failed and may be repeated
	Retry             // the group has a new leader, which knows nothing of actions under way
)

// Command is an entry of the coordinator's log.
type Command struct {
	Op     Op
	Stream string        `json:",omitempty"`
	Nodes  []uint16      `json:",omitempty"`
	Node   uint16        `json:",omitempty"`
	Epoch  uint64        `json:",omitempty"`
	Index  uint64        `json:",omitempty"` // of the command that the action followed from
	Pid    wire.Pid      `json:",omitzero"`
	NoConn bool          `json:",omitempty"`
	Some   bool          `json:",omitempty"` // Tail is there
	Tail   wire.EpochEnd `json:",omitzero"`
}

// What an action asks of a node.
const (
	StopMember uint8 = iota
	StartWriter
	StartReplica
)

// Action is to be carried out on a node.
type Action struct {
	What   uint8
	Stream string
	Node   uint16
	Epoch  uint64
	Index  uint64
	Leader wire.Pid // of StartReplica
}

type state uint8

const (
	ready state = iota
	running
	disconnected // a replica whose node is away; it may run on
	down
	stopped // its tail is known
)

type member struct {
	node   uint16
	writer bool
	state  state
	stop   bool   // it shall be stopped, for an election
	busy   uint64 // index of the action under way, 0: none
	pid    wire.Pid
	some   bool
	tail   wire.EpochEnd
}

type stream struct {
	name    string
	epoch   uint64
	members []member
}

// Apply carries out the command at an index of the log. Only a stream that it changes can need something.
func (c *Coordinator) Apply(index uint64, x *Command) (out []Action) {
	if c.named == nil {
		c.named, c.of = map[string]*stream{}, map[wire.Pid]*stream{}
	}
	s := c.named[x.Stream]
	switch x.Op {
	case New:
		if s == nil {
			s = &stream{name: x.Stream, epoch: 1}
			for i, n := range x.Nodes {
				s.members = append(s.members, member{node: n, writer: i == 0})
			}
			c.streams = append(c.streams, s)
			c.named[x.Stream] = s
		}
	case Delete:
		if s != nil {
			c.forget(s)
		}
		return nil
	case Down:
		s = c.of[x.Pid]
		if s != nil {
			s.down(x)
		}
	case Retry:
		for _, s := range c.streams {
			for i := range s.members {
				s.members[i].busy = 0
			}
			out = s.evaluate(index, out)
		}
		return out
	default:
		if s != nil {
			c.done(s, index, x)
		}
	}
	if s != nil {
		out = s.evaluate(index, out)
	}
	return out
}

func (c *Coordinator) forget(s *stream) {
	delete(c.named, s.name)
	for i := range s.members {
		delete(c.of, s.members[i].pid)
	}
	c.streams = slices.DeleteFunc(c.streams, func(x *stream) bool { return x == s })
}

func (s *stream) down(x *Command) {
	for i := range s.members {
		m := &s.members[i]
		switch {
		case m.pid != x.Pid || m.state != running && m.state != disconnected:
		case m.writer:
			m.state = down
			s.stopAll()
		case x.NoConn:
			m.state = disconnected
		default:
			m.state = down
		}
	}
}

// stopAll begins an election: every member is stopped, so that its log has an end.
func (s *stream) stopAll() {
	for i := range s.members {
		s.members[i].stop = true
	}
}

func (c *Coordinator) done(s *stream, index uint64, x *Command) {
	i := slices.IndexFunc(s.members, func(m member) bool { return m.node == x.Node })
	if i < 0 || s.members[i].busy != x.Index {
		return
	}
	m := &s.members[i]
	m.busy = 0
	switch {
	case x.Op == Failed:
		if m.writer && !m.stop && m.state == ready { // it could not start to write
			s.stopAll()
		}
	case x.Op == Started && x.Epoch == s.epoch:
		delete(c.of, m.pid)
		c.of[x.Pid] = s
		m.state, m.pid = running, x.Pid
	case x.Op == Stopped && x.Epoch == s.epoch:
		m.state, m.some, m.tail = stopped, x.Some, x.Tail
		if s.led() { // the others have elected already: it follows
			m.state, m.stop, m.writer = ready, false, false
			return
		}
		s.elect(index)
	}
}

// led: a writer is chosen in this epoch.
func (s *stream) led() bool {
	return slices.ContainsFunc(s.members, func(m member) bool { return m.writer && !m.stop })
}

// elect chooses the member whose log ends last once a majority has been stopped; of equals one that the index picks
// (select_leader).
func (s *stream) elect(index uint64) {
	var best []int
	count := 0
	for i := range s.members {
		m := &s.members[i]
		if m.state != stopped {
			continue
		}
		count++
		switch {
		case len(best) == 0 || m.after(&s.members[best[0]]):
			best = append(best[:0], i)
		case !s.members[best[0]].after(m):
			best = append(best, i)
		}
	}
	if count < len(s.members)/2+1 {
		return
	}
	s.epoch++
	lead := best[index%uint64(len(best))]
	for i := range s.members {
		m := &s.members[i]
		m.writer = i == lead
		if m.state == stopped {
			m.state, m.stop = ready, false
		}
	}
}

// after says whether the log of m ends behind that of o.
func (m *member) after(o *member) bool {
	switch {
	case !m.some || !o.some:
		return m.some && !o.some
	case m.tail.Epoch != o.tail.Epoch:
		return m.tail.Epoch > o.tail.Epoch
	}
	return m.tail.Chunk > o.tail.Chunk
}

// evaluate says what is to be done (evaluate_stream, eval_replica).
func (s *stream) evaluate(index uint64, out []Action) []Action {
	var leader wire.Pid
	for i := range s.members {
		if m := &s.members[i]; m.writer && !m.stop && m.state == running {
			leader = m.pid
		}
	}
	for i := range s.members {
		m := &s.members[i]
		a := Action{Stream: s.name, Node: m.node, Epoch: s.epoch, Index: index, Leader: leader}
		switch {
		case m.busy != 0:
			continue
		case m.stop && m.state != stopped:
			a.What = StopMember
		case m.stop:
			continue
		case m.writer && m.state == ready:
			a.What = StartWriter
		case !m.writer && !leader.IsZero() && (m.state == ready || m.state == down):
			a.What = StartReplica
		default:
			continue
		}
		m.busy = index
		out = append(out, a)
	}
	return out
}

// Processes visits those that may run: the leader of the group monitors them.
func (c *Coordinator) Processes(visit func(pid wire.Pid, away bool)) {
	for _, s := range c.streams {
		for i := range s.members {
			if m := &s.members[i]; m.state == running || m.state == disconnected {
				visit(m.pid, m.state == disconnected)
			}
		}
	}
}

// Writers visits the streams that have a writer, or of them only the one named.
func (c *Coordinator) Writers(name string, visit func(stream string, pid wire.Pid)) {
	list := c.streams
	if name != "" {
		list = nil
		if s := c.named[name]; s != nil {
			list = []*stream{s}
		}
	}
	for _, s := range list {
		for i := range s.members {
			if m := &s.members[i]; m.writer && !m.stop && m.state == running {
				visit(s.name, m.pid)
			}
		}
	}
}
