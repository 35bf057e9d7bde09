package playback

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
)

// This file has the rows of producers, their database and consumers.

const (
	// databaseName names the database in which producers run their local transactions. It is no host of the world.
	databaseName = "DB"
	// factReads names the partitions that are assigned to a consumer.
	factReads = "reads"
)

func (s *sequencer) sentRow(producer int) result.SequenceRow {
	h := s.Driver.History()
	states := map[models.Outcome]string{
		models.Pending: result.CellWaiting, models.Acked: result.CellAcked, models.Rejected: result.CellFailed, models.Unknown: result.CellUnknown,
	}
	if h.Producers[producer].Unconfirmed {
		states[models.Acked] = result.CellSent
	}
	row := result.SequenceRow{Name: result.RowSent, Kind: result.RowSent}
	for i, id := range s.plan.ids {
		if send := h.Send(id); int(id.Producer()) == producer && send != nil && (send.Due >= s.plan.from || send.Backlog()) {
			state := states[send.Outcome()]
			if state == result.CellAcked && send.Status > models.StatusOK {
				state = result.CellWeak
			}
			row.Cells = append(row.Cells, result.SequenceCell{At: row.End, Message: i + 1, State: state})
			row.End++
		}
	}
	return row
}

// commitLocally notes that the database has committed the transactions of some messages.
func (s *sequencer) commitLocally(messages []int) {
	db := s.host(databaseName)
	for _, m := range messages {
		if !slices.Contains(numbersOf(db.processed), m) {
			db.processed = append(db.processed, result.SequenceCell{At: int64(len(db.processed)), Message: m})
		}
	}
	s.poll()
}

// receive notes messages that have reached a consumer's library, which discards the aborted ones.
func (w *hostWatch) receive(messages, aborted []int) {
	for _, m := range messages {
		if !slices.Contains(aborted, m) && !slices.Contains(w.waiting, m) {
			w.waiting = append(w.waiting, m)
		}
	}
	if len(aborted) > 0 {
		text := i18n.Textf("%s skips %s, whose transaction was aborted.", w.host.Name, messagesText(aborted))
		w.latest.Effects = append(w.latest.Effects, result.SequenceEffect{Kind: result.EffectSkipped, Host: w.host.Name, Messages: aborted, Text: text})
	}
}

// readHistory notes what clients have done since the last call, and reports whether that concerned a followed message.
func (s *sequencer) readHistory() (found bool) {
	h := s.Driver.History()
	for i, id := range s.plan.ids {
		if send := h.Send(id); send != nil && send.Outcome() != s.sends[i] {
			s.sends[i] = send.Outcome()
			found = true
		}
	}
	note := func(d *workload.Delivery, state string) {
		number := slices.Index(s.plan.ids, d.ID) + 1
		if number == 0 || d.Flags&workload.Corrupted != 0 {
			return
		}
		if w := s.host(h.Consumers[d.Consumer].Name); w != nil {
			w.processed = append(w.processed, result.SequenceCell{At: int64(len(w.processed)), Message: number, State: state})
			w.waiting, found = slices.DeleteFunc(w.waiting, func(m int) bool { return m == number }), true
		}
	}
	for ; s.failures < len(h.Failures); s.failures++ {
		note(&h.Failures[s.failures], result.CellFailed)
	}
	for ; s.deliveries < len(h.Deliveries); s.deliveries++ {
		if d := &h.Deliveries[s.deliveries]; d.Flags&workload.First == 0 {
			note(d, result.CellDuplicate)
		} else {
			note(d, "")
		}
	}
	return found
}

func (s *sequencer) processedRow(w *hostWatch) result.SequenceRow {
	row := result.SequenceRow{Name: result.RowProcessed, Kind: result.RowProcessed, Cells: slices.Clone(w.processed)}
	for _, m := range w.waiting {
		row.Cells = append(row.Cells, result.SequenceCell{At: int64(len(row.Cells)), Message: m, State: result.CellWaiting})
	}
	row.End = int64(len(row.Cells))
	if names, known := s.assignment(w); known {
		if len(names) > maxRows {
			names = append(names[:maxRows], fmt.Sprintf("+%d", len(names)-maxRows))
		}
		row.Facts = []result.SequenceFact{{Name: factReads, Value: strings.Join(names, ", ")}}
	}
	return row
}

// assignment returns all partitions that a running consumer reads, each with its broker if the consumer has a choice.
func (s *sequencer) assignment(w *hostWatch) (names []string, known bool) {
	cluster, ok := s.Cluster.(models.Inspectable)
	service := w.host.Service(models.ClientService)
	if !ok || service == nil || !service.Running() {
		return nil, false
	}
	h := s.Driver.History()
	stream := h.Consumers[w.client].Stream
	reader, _ := s.viewer.(models.ReplicaReader)
	for number := int32(0); h.Part(stream, number) != workload.NoPart; number++ {
		name := h.Parts()[h.Part(stream, number)].Name
		broker, assigned := cluster.Assignment(service, stream, number)
		if broker != nil && reader != nil && reader.ReadsFromReplicas() {
			name += " @ " + broker.Name
		}
		if assigned {
			names = append(names, name)
		}
	}
	return names, true
}
