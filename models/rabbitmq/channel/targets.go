package channel

import (
	"math/bits"
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// replica is a queue process as a publishing channel sees it.
type replica struct {
	pid     wire.Pid
	to      *destination
	bit     uint64 // among those of its queue
	credit  int
	blocked bool
}

// destination is a queue that a channel publishes to, with its processes.
type destination struct {
	queue    string
	replicas []*replica

	epoch uint64         // of the tables, when the rest was looked up
	rec   *tables.Record // nil: there is none
	live  []*replica     // processes of a classic queue that a publish goes to: the master, if alive, and its mirrors
	away  []wire.Pid     // its other processes, whose nodes are not connected
}

// look brings up to date what the tables say about the queue. If no process is known to be alive, and the master's node is not
// connected, a publish still goes there: it waits while Erlang tries to connect (rabbit_classic_queue:deliver).
func (t *destination) look(ch *channel) {
	n := ch.n
	t.epoch, t.rec, t.live, t.away = n.news(), n.meta.Get(t.queue), t.live[:0], t.away[:0]
	if t.rec == nil || t.rec.Args.Replicated() {
		return
	}
	for _, pid := range append([]wire.Pid{t.rec.Master}, t.rec.Mirrors...) {
		if n.Alive(pid) {
			t.live = append(t.live, t.replica(ch, pid))
		} else if !pid.IsZero() && !n.NodeUp(int(pid.Node())) {
			t.away = append(t.away, pid)
		}
	}
	if len(t.live) == 0 && slices.Contains(t.away, t.rec.Master) {
		t.live, t.away = append(t.live, t.replica(ch, t.rec.Master)), t.away[:0]
	}
}

// open is a publish that waits for its confirm: for each queue that it went to the pending and the confirmed
// processes.
type open struct {
	openPart            // of the first queue
	rest     []openPart // of a message that went to several
	state    openState
}

// openPart are bits of the replicas of one queue.
type openPart struct {
	to      *destination
	pending uint64
	got     uint64
	sent    uint64 // all that it was sent to
}

// confirm moves a process from pending to confirmed.
func (p *openPart) confirm(bit uint64) {
	p.got |= p.pending & bit
	p.pending &^= bit
}

type openState uint8

const (
	isOpen openState = iota
	isAcked
	isNacked
	isAnswered
)

// part is what a publish is to one queue, nil if it did not go there.
func (o *open) part(t *destination) *openPart {
	if o.to == t {
		return &o.openPart
	}
	for i := range o.rest {
		if o.rest[i].to == t {
			return &o.rest[i]
		}
	}
	return nil
}

func (o *open) add(p openPart) {
	if o.to == nil {
		o.openPart = p
	} else {
		o.rest = append(o.rest, p)
	}
}

// current is the entry of a queue with what the tables say now.
func (ch *channel) current(queue string) *destination {
	t := ch.destination(queue)
	if t.epoch != ch.n.news() {
		t.look(ch)
	}
	return t
}

// destination is the entry of a queue, made with its first publish.
func (ch *channel) destination(queue string) *destination {
	if len(ch.targets) == 1 && ch.targets[0].queue == queue { // the usual channel; the map would cost a run 1.4 % of its time
		return ch.targets[0]
	}
	t := ch.byQueue[queue]
	if t != nil {
		return t
	}
	t = &destination{queue: queue}
	ch.targets = append(ch.targets, t)
	if ch.byQueue == nil {
		ch.byQueue, ch.byPid = map[string]*destination{}, map[wire.Pid]*replica{}
	}
	ch.byQueue[queue] = t
	return t
}

// replica is the entry of a queue process, nil if there is none.
func (ch *channel) replica(pid wire.Pid) *replica {
	return ch.byPid[pid]
}

// find is the entry of a process of this queue, nil if there is none.
func (t *destination) find(pid wire.Pid) *replica {
	for _, r := range t.replicas {
		if r.pid == pid {
			return r
		}
	}
	return nil
}

// replica is the same, made with the first message to it.
func (t *destination) replica(ch *channel, pid wire.Pid) *replica {
	if r := t.find(pid); r != nil {
		return r
	}
	used := uint64(0)
	for _, r := range t.replicas {
		used |= r.bit
	}
	free := bits.TrailingZeros64(^used)
	if free == 64 {
		ch.n.P.W.Violate("channel-replicas", "a queue has more than 64 processes")
	}
	rep := &replica{pid: pid, to: t, bit: 1 << free, credit: wire.CreditInitial}
	t.replicas = append(t.replicas, rep)
	ch.replicas = append(ch.replicas, rep)
	ch.byPid[pid] = rep
	return rep
}

// forget removes a process that is gone.
func (ch *channel) forget(rep *replica) {
	same := func(r *replica) bool { return r == rep }
	rep.to.epoch = 0
	rep.to.replicas = slices.DeleteFunc(rep.to.replicas, same)
	ch.replicas = slices.DeleteFunc(ch.replicas, same)
	delete(ch.byPid, rep.pid)
}

// news counts changes of what channels look up: records, and which processes are alive.
func (n *Server) news() uint64 { return n.Epoch + n.meta.Epoch }
