package kafka

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/sim"
)

// abortedOneWay marks, for a read_committed group, the records of an aborted transaction that were sent one-way.
const abortedOneWay = "aborted-one-way"

// oneWayTransactions lists the clients between which an abort goes unnoticed.
type oneWayTransactions struct {
	producers []int            // transactional ones whose application counts a message as sent before the commit
	groups    map[int][]string // by stream: those with a read_committed member
}

func (o *oneWayTransactions) addProducer(spec *models.ProducerSpec) {
	if !slices.Contains(o.producers, spec.Index) {
		o.producers = append(o.producers, spec.Index)
	}
}

func (o *oneWayTransactions) addConsumer(spec *models.ConsumerSpec) {
	if !readsCommitted(spec.Set) || slices.Contains(o.groups[spec.Stream], spec.Group) {
		return
	}
	if o.groups == nil {
		o.groups = map[int][]string{}
	}
	o.groups[spec.Stream] = append(o.groups[spec.Stream], spec.Group)
}

// noteAbortedSends marks the batches of a leader's log that a one-way producer wrote in an aborted transaction.
func (c *Cluster) noteAbortedSends(l *log.Log, stream int, name string) {
	o := &c.oneWayTxns
	if len(o.producers) == 0 || len(o.groups[stream]) == 0 {
		return
	}
	aborted := l.Aborted(l.Start(), l.End(), nil)
	log.Walk(l.Dir().FS().Disk().FS(), l.Path(), func(b *log.Cursor) {
		from, to := b.Header.BaseOffset(), b.Header.NextOffset()
		contains := func(t log.AbortedTxn) bool {
			return t.ProducerID == b.Header.ProducerID() && t.First <= from && from < t.Last
		}
		if !slices.ContainsFunc(aborted, contains) {
			return
		}
		oneWay := false
		b.Messages(func(_ int64, body sim.Ref) {
			id, ok := c.w.Arena.BodyID(body)
			oneWay = oneWay || (ok && slices.Contains(o.producers, int(id.Producer())))
		})
		if !oneWay {
			return
		}
		for _, group := range o.groups[stream] {
			c.w.Befall(sim.Mishap{What: abortedOneWay, Part: name, From: from, To: to, Group: group})
		}
	})
}

// abortedSends adds what a read_committed group skips because its transaction was aborted. If every reader is
// read_committed, such a message counts as lost instead.
func (c *Cluster) abortedSends(t *terms, out *models.Promised) {
	if (t.dirty || !c.committedOnly()) && c.happened(abortedOneWay) {
		out.Add(models.Allow("send: oneway", "KIP-98",
			"The application counted these messages as sent without waiting for the commit. Their transaction was aborted, "+
				"so read_committed consumers skip them.",
			abortedOneWay), "skipped")
	}
}
