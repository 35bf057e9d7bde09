package rocketmq

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

var _ models.Viewable = (*Cluster)(nil)

// viewer implements models.Viewer: the rows are in this file, and the requests in sequence_requests.go.
type viewer struct {
	*models.Focus
	c      *Cluster
	stores map[*store.Store]*peekedStore
}

// peekedStore is what a viewer has found in a CommitLog so far.
type peekedStore struct {
	next    int64
	records []peekedRecord
}

// peekedRecord is a followed message in a CommitLog.
type peekedRecord struct {
	message  int
	at, size int64
	queue    wire.Queue
	offset   int64
}

// NewViewer returns a viewer of the cluster.
func (c *Cluster) NewViewer(f *models.Focus) models.Viewer {
	return &viewer{Focus: f, c: c, stores: map[*store.Store]*peekedStore{}}
}

// ReadsFromReplicas implements models.ReplicaReader.
func (v *viewer) ReadsFromReplicas() bool { return len(v.c.brokers) > len(v.c.names) }

// brokerOn returns the broker that serves on a host, or nil.
func (v *viewer) brokerOn(h *sim.Host) *server {
	for _, s := range v.c.brokers {
		if s.host == h && s.serves() {
			return s
		}
	}
	return nil
}

// numberAt returns the number of the message at a cursor.
func (v *viewer) numberAt(c *store.Cursor) int {
	if refs := c.Body(nil); len(refs) == 1 {
		return v.Number(refs[0])
	}
	return v.NumberOfBytes(c.BodyBytes())
}

// records returns the followed messages in the CommitLog of a host.
func (v *viewer) records(h *sim.Host) []peekedRecord {
	broker := v.brokerOn(h)
	if broker == nil {
		return nil
	}
	s := broker.program().Messages()
	known := v.stores[s]
	if known == nil || s.WroteOffset() < known.next {
		known = &peekedStore{}
		v.stores[s] = known
	}
	known.next = s.Peek(known.next, func(at, size int64, c *store.Cursor) {
		if n := v.numberAt(c); n > 0 {
			queue := wire.Queue{Topic: string(c.Record.Topic), ID: c.Record.QueueID()}
			known.records = append(known.records, peekedRecord{n, at, size, queue, c.Record.QueueOffset()})
		}
	})
	known.records = slices.DeleteFunc(known.records, func(r peekedRecord) bool { return r.at < s.MinOffset() })
	return known.records
}

// Look returns the consume queues of a broker, or the routes of a NameServer.
func (v *viewer) Look(h *sim.Host) (role string, rows []result.SequenceRow) {
	if slices.Contains(v.c.namesrv, h) {
		return "NameServer", v.routes(h)
	}
	s := v.brokerOn(h)
	if s == nil {
		return "", nil
	}
	role = "slave"
	if s.isMaster() {
		role = "master"
	}
	messages, records := s.program().Messages(), v.records(h)
	if v.CommitLog {
		row := result.SequenceRow{Name: "CommitLog", Kind: result.RowCommitLog, Start: messages.MinOffset(), End: messages.WroteOffset()}
		for _, r := range records {
			row.Cells = append(row.Cells, result.SequenceCell{At: r.at, Bytes: r.size, Message: r.message})
		}
		rows = append(rows, row)
	}
	for _, p := range v.Partitions {
		if group, id := v.c.clients.Queue(p.Stream, p.Number); group == v.c.names[s.group] {
			rows = append(rows, v.queueRow(p.Name, messages, wire.Queue{Topic: v.c.cfg.Streams[p.Stream].Name, ID: id}, records))
		}
	}
	var internal []wire.Queue // for half messages, retries, delays and dead letters
	for _, r := range records {
		if slices.Contains(v.c.clients.Topics, r.queue.Topic) || slices.Contains(internal, r.queue) {
			continue
		}
		name := r.queue.Topic
		internal = append(internal, r.queue)
		if r.queue.ID > 0 {
			name = scopeOf(r.queue)
		}
		rows = append(rows, v.queueRow(name, messages, r.queue, records))
	}
	return role, rows
}

// queueRow returns a consume queue. Beside the CommitLog, it has only the entries that have been dispatched.
func (v *viewer) queueRow(name string, s *store.Store, queue wire.Queue, records []peekedRecord) result.SequenceRow {
	row := result.SequenceRow{Name: name, Kind: result.RowLog}
	if q := s.Queue(queue.Topic, queue.ID); q != nil {
		row.Start, row.End = q.Min(), q.Max()
	}
	for _, r := range records {
		if r.queue != queue || (v.CommitLog && r.offset >= row.End) {
			continue
		}
		cell := result.SequenceCell{At: r.offset, Message: r.message}
		if r.at >= s.DispatchedTo()+s.Behind() { // it must be replicated before it is dispatched
			cell.State = result.CellUncommitted
		}
		row.Cells = append(row.Cells, cell)
	}
	return row
}

// routes returns the route of the first topic that is shown.
func (v *viewer) routes(h *sim.Host) []result.SequenceRow {
	n, ok := h.Service(namesrv.ServiceName).Program().(*namesrv.Server)
	if !ok || len(v.Partitions) == 0 {
		return nil
	}
	row := result.SequenceRow{Name: "route", Kind: result.RowTable}
	for _, b := range n.Route(v.c.cfg.Streams[v.Partitions[0].Stream].Name).Brokers {
		row.Facts = append(row.Facts, result.SequenceFact{Name: b.Broker, Value: addresses(b)})
	}
	return []result.SequenceRow{row}
}

// addresses lists the brokers of a group with their brokerId.
func addresses(b wire.BrokerData) string {
	var list []string
	for _, a := range b.Addrs {
		list = append(list, fmt.Sprintf("%d=%s", a.ID, a.Addr))
	}
	return strings.Join(list, ", ")
}
