package rabbitmq

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/node"
	"github.com/mqsim/mqsim/models/rabbitmq/osiris"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

var _ models.Viewable = (*Cluster)(nil)

// viewer implements models.Viewer: the rows are in this file, and the requests in sequence_requests.go.
type viewer struct {
	*models.Focus
	c         *Cluster
	exchanges []result.SequenceRow
	replicas  map[replicaKey]*peekedReplica
	published map[int]models.Routing // by message: where it was last published to
	props     map[int]*wire.Props    // by message: the properties that it was published with
	publishes map[channelKey]int64   // both ends of a channel count them, and confirms refer to the count
	touched   sim.Time               // when a followed message last travelled
}

type replicaKey struct {
	host  *sim.Host
	queue string
}

type channelKey struct {
	conn    *sim.Conn
	channel uint16
}

// peekedReplica is what a viewer has last found in a replica.
type peekedReplica struct {
	at      sim.Time
	end     int64
	cells   []result.SequenceCell
	numbers map[uint64]int // by the sequence number of a classic queue, which survives a restart
	log     *osiris.Log
}

// NewViewer returns a viewer of the cluster.
func (c *Cluster) NewViewer(f *models.Focus) models.Viewer {
	v := &viewer{
		Focus: f, c: c, exchanges: c.exchangeRows(), replicas: map[replicaKey]*peekedReplica{},
		published: map[int]models.Routing{}, props: map[int]*wire.Props{}, publishes: map[channelKey]int64{},
	}
	earlier := c.stats.Observer
	c.Observe(func(event, queue string, body sim.Ref) {
		if earlier != nil {
			earlier(event, queue, body)
		}
		v.observe(event, queue, body)
	})
	return v
}

// exchangeRows returns the configured exchanges with their bindings.
func (c *Cluster) exchangeRows() (rows []result.SequenceRow) {
	for _, x := range c.exchanges() {
		row := result.SequenceRow{Name: x.Name, Kind: result.RowExchange, Role: x.Type}
		for _, q := range c.queues {
			for _, b := range c.declaredAs(q).Bindings {
				if b.Exchange == x.Name {
					row.Facts = append(row.Facts, result.SequenceFact{Name: b.Key, Value: q.name})
				}
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// observe passes on what exchanges do. It leaves out a publish that the default exchange routes as asked.
func (v *viewer) observe(event, queue string, body sim.Ref) {
	number := v.Number(body)
	if number == 0 {
		return
	}
	v.touched = v.c.w.Now()
	r := v.published[number]
	r.Message, r.Queue = number, queue
	switch event {
	case erlang.Routed:
		if r.Exchange == "" && r.Kind != result.EffectDeadLetter {
			return
		}
		v.passToAlternates(&r)
		r.Kind = result.EffectRoute
	case erlang.Unrouted, erlang.Refused:
		r.Kind = result.EffectUnroutable
	case erlang.DeadLettered:
		leader := v.c.leading(v.c.queueNamed(queue))
		if leader < 0 {
			return
		}
		exchange, key := v.c.nodes[leader].program().DeadLetterExchange(queue)
		r.Kind, r.Host, r.Exchange, r.Key = result.EffectDeadLetter, v.c.nodes[leader].host, exchange, cmp.Or(key, r.Key)
		v.published[number] = r
	default:
		return
	}
	if r.Host != nil {
		v.Routed(r)
	}
}

// passToAlternates reports the alternate exchanges on the way of a routed message, and makes the last one its exchange.
func (v *viewer) passToAlternates(r *models.Routing) {
	for range v.exchanges {
		i := v.c.nodeOf(r.Host)
		if i < 0 || v.c.nodes[i].serving() == nil {
			return
		}
		next := v.c.nodes[i].serving().AlternateFor(&wire.Published{Header: &wire.Header{Exch: r.Exchange, Key: r.Key, Props: v.props[r.Message]}})
		if next == "" {
			return
		}
		v.Routed(models.Routing{Kind: result.EffectAlternate, Message: r.Message, Host: r.Host, Exchange: r.Exchange, Key: r.Key, Queue: next})
		r.Exchange = next
		v.published[r.Message] = *r
	}
}

// Look returns the exchanges and queues of a node. Of a queue without a replica here, the node knows only the home.
func (v *viewer) Look(h *sim.Host) (role string, rows []result.SequenceRow) {
	i := v.c.nodeOf(h)
	if i < 0 {
		return models.NotServing, nil
	}
	if n := v.c.nodes[i].program(); n != nil && (n.Halt() == node.PausedByPartition || n.Halt() == node.PausedByPartialPartition) {
		return models.PausedInMinority, nil
	}
	if v.c.nodes[i].serving() == nil {
		return models.NotServing, nil
	}
	n := v.c.nodes[i].serving()
	rows = slices.Clone(v.exchanges)
	for _, p := range v.Partitions {
		view, known := n.View(p.Name)
		if !known {
			continue
		}
		if n.Depth(p.Name) < 0 {
			home := result.SequenceFact{Name: "home", Value: v.c.nodes[view.Home].host.Name}
			rows = append(rows, result.SequenceRow{Name: p.Name, Kind: result.RowTable, Facts: []result.SequenceFact{home}})
			continue
		}
		key := replicaKey{h, p.Name}
		if v.replicas[key] == nil {
			v.replicas[key] = &peekedReplica{numbers: map[uint64]int{}}
		}
		var row result.SequenceRow
		if view.Stream {
			row = v.streamRow(n, p.Name, v.replicas[key])
		} else {
			row = v.queueRow(n, p.Name, v.replicas[key])
		}
		row.Role = replicaRole(n, &view, i)
		rows = append(rows, row)
	}
	return "", rows
}

func replicaRole(n *node.Node, view *node.View, self int) string {
	raft, _ := n.Ra(view.Name)
	switch {
	case view.Quorum && raft.Leads, view.Stream && view.Home == self:
		return "leader"
	case view.Quorum, view.Stream:
		return "follower"
	case view.Home != self:
		return "mirror"
	case view.Mirrored:
		return "master"
	}
	return ""
}

// A queue has to be searched for the followed messages. One that is deeper than shallowQueue is searched less often:
// each millisecond shortly after one of them has travelled, and otherwise after searchPause for each message in it.
const (
	shallowQueue = 256
	searchPause  = 10 * sim.Microsecond
	afterTravel  = 20 * sim.Millisecond
)

func (v *viewer) queueRow(n *node.Node, name string, known *peekedReplica) result.SequenceRow {
	now, depth := v.c.w.Now(), n.Depth(name)
	pause := sim.Time(depth) * searchPause
	if now < v.touched+afterTravel {
		pause = sim.Millisecond
	}
	if depth <= shallowQueue || now >= known.at+pause {
		known.at, known.end, known.cells = now, 0, nil
		n.Peek(name, func(seq uint64, body sim.Ref, state string) {
			number := v.Number(body)
			if body.Len == 0 {
				number = known.numbers[seq]
			}
			if number > 0 {
				known.numbers[seq] = number
				known.cells = append(known.cells, result.SequenceCell{At: known.end, Message: number, State: state})
			}
			known.end++
		})
	}
	return result.SequenceRow{Name: name, Kind: result.RowQueue, End: known.end, Cells: known.cells}
}

func (v *viewer) streamRow(n *node.Node, name string, known *peekedReplica) result.SequenceRow {
	l := n.StreamLog(name)
	if l == nil {
		return result.SequenceRow{Name: name, Kind: result.RowLog}
	}
	row := result.SequenceRow{Name: name, Kind: result.RowLog, Start: int64(l.First()), End: int64(l.Next())}
	if l != known.log || row.End < known.end {
		known.log, known.end, known.cells = l, 0, nil
	}
	l.Peek(uint64(known.end), func(offset uint64, body []byte) {
		if number := v.NumberOfBytes(body); number > 0 {
			known.cells = append(known.cells, result.SequenceCell{At: int64(offset), Message: number})
		}
	})
	known.end = row.End
	row.Cells = slices.DeleteFunc(slices.Clone(known.cells), func(c result.SequenceCell) bool { return c.At < row.Start })
	return row
}
