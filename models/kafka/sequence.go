package kafka

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/controller"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/metadata"
	"github.com/mqsim/mqsim/models/kafka/replica"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

var _ models.Viewable = (*Cluster)(nil)

// viewer implements models.Viewer: the rows are in this file, and the requests in sequence_requests.go.
type viewer struct {
	*models.Focus
	c    *Cluster
	logs map[*log.Log]*peekedLog
}

// peekedLog is what a viewer has found in a log so far.
type peekedLog struct {
	at             log.Bookmark
	end, cleanedTo int64
	cells          []result.SequenceCell
	producers      []int64 // the producer ID of each cell
}

// NewViewer returns a viewer of the cluster.
func (c *Cluster) NewViewer(f *models.Focus) models.Viewer {
	return &viewer{Focus: f, c: c, logs: map[*log.Log]*peekedLog{}}
}

func (v *viewer) topicPartition(p models.Partition) wire.TopicPartition {
	return v.c.topics[p.Stream].tp(p.Number)
}

// Look returns the replicas of a broker, and the metadata on ZooKeeper's leader or the active controller.
func (v *viewer) Look(h *sim.Host) (role string, rows []result.SequenceRow) {
	for _, part := range v.Partitions {
		if p := v.replicaOn(h, v.topicPartition(part)); p != nil {
			rows = append(rows, v.replicaRow(part.Name, p))
		}
	}
	controls := func(s *server) bool { return s.host == h && s.program() != nil && s.program().IsController() }
	if !v.c.kraft() && slices.ContainsFunc(v.c.brokers, controls) {
		role = "controller"
	}
	if !v.c.kraft() {
		if h == v.c.zk.Leader() {
			rows = append(rows, v.znodes())
		}
	} else if active, node := v.c.activeMember(); active == h {
		role, rows = "active controller", append(rows, v.metadataRow(node.Image()))
	}
	return role, rows
}

// replicaOn returns the working replica of a partition on a host, or nil.
func (v *viewer) replicaOn(h *sim.Host, tp wire.TopicPartition) *replica.Partition {
	i := slices.IndexFunc(v.c.brokers, func(s *server) bool { return s.host == h })
	if i < 0 {
		return nil
	}
	if p := v.c.partition(tp, int32(i+1)); p != nil && !p.Offline() && p.Log != nil {
		return p
	}
	return nil
}

func (v *viewer) replicaRow(name string, p *replica.Partition) result.SequenceRow {
	row := result.SequenceRow{Name: name, Kind: result.RowLog, Role: "follower", Start: p.Log.Start(), End: p.Log.End()}
	for _, cell := range v.peek(p.Log).cells {
		if cell.At >= p.HW() { // a follower learns the high watermark from its leader's responses, so it is never ahead
			cell.State = cmp.Or(cell.State, result.CellUncommitted)
		}
		if cell.At >= row.Start {
			row.Cells = append(row.Cells, cell)
		}
	}
	if !p.Leads() {
		return row
	}
	row.Role = "leader"
	if v.Shows("ISR") {
		row.Facts = []result.SequenceFact{{Name: "ISR", Value: models.JoinIDs(slices.Sorted(slices.Values(p.ISR())))}}
	}
	if v.Shows(result.MarkerHighWatermark) {
		row.Markers = []result.SequenceMarker{{Name: result.MarkerHighWatermark, At: p.HW()}}
	}
	if v.c.hasTransactions {
		row.Markers = append(row.Markers, result.SequenceMarker{Name: result.MarkerLastStable, At: p.Log.LastStable()})
	}
	return row
}

// peek reads what has been appended to a log since the last call.
func (v *viewer) peek(l *log.Log) *peekedLog {
	known := v.logs[l]
	if known == nil || l.End() < known.end || l.CleanedTo() != known.cleanedTo {
		known = &peekedLog{cleanedTo: l.CleanedTo()}
		v.logs[l] = known
	}
	if l.End() == known.end {
		return known
	}
	known.end = l.End()
	l.Peek(&known.at, func(batch *log.Cursor) {
		if marker, ok := batch.Marker(); ok {
			known.endTransaction(batch.Header, marker.Commit)
		}
		batch.Messages(func(offset int64, body sim.Ref) {
			if cell := (result.SequenceCell{At: offset, Message: v.Number(body)}); cell.Message > 0 {
				if batch.Header.Transactional() {
					cell.State = result.CellOpen
				}
				known.cells, known.producers = append(known.cells, cell), append(known.producers, batch.Header.ProducerID())
			}
		})
	})
	return known
}

// endTransaction adds a cell for a marker if its transaction has a followed message.
func (l *peekedLog) endTransaction(marker *log.Header, commit bool) {
	own, ended := result.CellAbort, result.CellAborted
	if commit {
		own, ended = result.CellCommit, ""
	}
	found := false
	for i := range l.cells {
		if l.cells[i].State == result.CellOpen && l.producers[i] == marker.ProducerID() {
			l.cells[i].State, found = ended, true
		}
	}
	if found {
		l.cells = append(l.cells, result.SequenceCell{At: marker.BaseOffset(), State: own})
		l.producers = append(l.producers, marker.ProducerID())
	}
}

const controllerPath = "/controller"

func (v *viewer) leaderAndISR(leader int32, isr []int32) string {
	if !v.Shows("ISR") {
		return fmt.Sprintf("leader %d", leader)
	}
	return fmt.Sprintf("leader %d, ISR %s", leader, cmp.Or(models.JoinIDs(slices.Sorted(slices.Values(isr))), "-"))
}

// statePath abbreviates the path of a partition's state.
func statePath(tp wire.TopicPartition) string {
	return fmt.Sprintf("…/%s/partitions/%d/state", tp.Topic, tp.Partition)
}

// znodes returns the ephemeral nodes of the controller and the brokers, and the state of each partition.
func (v *viewer) znodes() result.SequenceRow {
	row := result.SequenceRow{Name: "znodes", Kind: result.RowTable}
	if data, _, ok := v.c.zk.Get(controllerPath); ok {
		owner := fmt.Sprintf("broker-%d (ephemeral)", controller.DecodeController(data))
		row.Facts = append(row.Facts, result.SequenceFact{Name: controllerPath, Value: owner})
	}
	for i, s := range v.c.brokers {
		path := controller.BrokerPath(int32(i + 1))
		if _, _, ok := v.c.zk.Get(path); ok {
			row.Facts = append(row.Facts, result.SequenceFact{Name: path, Value: s.host.Name + " (ephemeral)"})
		}
	}
	for _, p := range v.Partitions {
		var state struct {
			Leader int32
			ISR    []int32
		}
		tp := v.topicPartition(p)
		if data, _, ok := v.c.zk.Get(controller.StatePath(tp)); ok && json.Unmarshal(data, &state) == nil {
			row.Facts = append(row.Facts, result.SequenceFact{Name: statePath(tp), Value: v.leaderAndISR(state.Leader, state.ISR)})
		}
	}
	return row
}

// metadataRow returns the brokers and partitions as a KRaft controller has them.
func (v *viewer) metadataRow(image *metadata.Image) result.SequenceRow {
	row := result.SequenceRow{Name: "metadata", Kind: result.RowTable}
	for _, b := range image.Brokers {
		state := "active"
		if b.Fenced {
			state = "fenced"
		}
		row.Facts = append(row.Facts, result.SequenceFact{Name: b.Host, Value: state})
	}
	for _, p := range v.Partitions {
		if s := image.Partition(v.topicPartition(p)); s != nil {
			row.Facts = append(row.Facts, result.SequenceFact{Name: p.Name, Value: v.leaderAndISR(s.Leader, s.ISR)})
		}
	}
	return row
}
