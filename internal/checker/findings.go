package checker

import (
	"cmp"
	"slices"
	"sync"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// anomaly is a way in which something can be wrong beside a loss. Promises name it by its word.
type anomaly uint8

const (
	duplicate anomaly = iota
	reordered
	phantom
	corrupted
	skipped
	inconsistentOffset
	offsetBackwards
	uncommittedRead
	anomalies
)

var anomalyWords = [anomalies]string{
	"duplicate", "reordered", "phantom", "corrupted", "skipped", "inconsistent-offset", "offset-backwards", "uncommitted-read",
}

var metricOf = [anomalies]string{reordered: "reordered", phantom: "phantom", corrupted: "corrupted", skipped: "skipped"}

// These excuse a group that did not receive a message, where no line of the model does.
var (
	noConsumerLeft = sync.OnceValue(func() *models.Promise {
		return new(models.Allow(models.Circumstance("no consumer left"), "workload",
			"The group's last consumer stopped permanently."))
	})
	stillAtWork = sync.OnceValue(func() *models.Promise {
		return new(models.Allow(models.Circumstance("a consumer that is still busy"), "workload",
			"A consumer of the group was still processing earlier messages when the run ended."))
	})
	cutOff = sync.OnceValue(func() *models.Promise {
		return new(models.Allow(models.Circumstance("a dropped idle connection"), "workload",
			"A consumer of the group was still using a connection that a load balancer had dropped when the run ended."))
	})
)

// occurrence is one anomaly: at a delivery, of a message, or at an offset of a partition.
type occurrence struct {
	at       sim.Time
	id       sim.MsgID
	sent     bool            // id is a message that was sent
	excuse   *models.Promise // skipped: why its group could not receive it; nil: it could
	delivery int32           // -1: found by the audit or by its absence
	part     uint32
	group    int      // skipped: by which
	passed   sim.Time // skipped: when the group first received a later offset; 0 if it did not
	offset   int64    // where it lies, if no delivery says that; -1: the product has no offsets
	seen     []string // what is known beside that, see evidence
}

// findings are all that went wrong.
type findings struct {
	causes []string // of facts.lost
	by     [anomalies][]occurrence
	// unlisted are occurrences that only the ledger counts: messages that further groups skipped, and discarded
	// messages, by the anomaly that reveals them.
	unlisted   [anomalies][]occurrence
	losses     []result.Loss
	anomalies  []result.Loss
	violations int64
	labelled   []ledger.Finding
}

// find adds what deliveries do not show, and classifies everything.
func (f *facts) find(out *findings) {
	f.findSkipped(out)
	for _, list := range [][]occurrence{out.by[skipped], out.unlisted[skipped]} {
		f.placeSkipped(list)
		f.excuseSkipped(list)
	}
	f.classify(out)
}

// lossCauses are those of the lost messages. Where none is known, a message that a disk still holds is stranded.
func (f *facts) lossCauses() []string {
	causes := make([]string, len(f.lost))
	copy(causes, f.Causes)
	for i, id := range f.lost {
		if f.h.External != nil {
			known, _ := f.h.External.Cause(id)
			causes[i] = cmp.Or(known, causes[i])
		}
		switch {
		case causes[i] != "":
		case f.h.Send(id).OnDisk():
			causes[i] = autopsy.Stranded
		default:
			causes[i] = Unexplained
		}
	}
	return causes
}

// findSkipped looks for messages that are there, or were received by others, and that a group that
// subscribed never received.
func (f *facts) findSkipped(out *findings) {
	if f.h.Unreceived() == 0 {
		return
	}
	for p := range f.h.Producers {
		sends := f.h.Sends(p)
		for seq := range sends {
			id := sim.NewMsgID(uint32(p), uint32(seq))
			s := &sends[seq]
			if s.Outcome() != models.Acked || !s.Served() && !f.h.ReceivedByAny(id) { // the latter is lost
				continue
			}
			list := &out.by[skipped]
			for _, g := range f.h.Audience(id) {
				if f.h.Received(g, id) == 0 && f.h.Owes(g, id) {
					*list = append(*list, occurrence{
						at: s.Done, id: id, sent: true, delivery: -1, part: f.partOf(id, s), group: g,
					})
					list = &out.unlisted[skipped] // the metric counts a message once
				}
			}
		}
	}
}

// excuseSkipped marks the messages that a group could not have received by the end of the run.
func (f *facts) excuseSkipped(list []occurrence) {
	type members struct {
		running, busy   int
		waiting, cutOff bool
	}
	groups := make([]members, len(f.h.Groups))
	inHand := map[groupMessage]bool{}
	for _, c := range f.h.Consumers {
		if c.Gone {
			continue
		}
		g := &groups[c.Group]
		g.running++
		g.busy += min(1, len(c.InHand))
		g.waiting = g.waiting || (c.Orderly && len(c.InHand) > 0)
		g.cutOff = g.cutOff || c.CutOff
		for _, id := range c.InHand {
			inHand[groupMessage{c.Group, id}] = true
		}
	}
	// A consumer of another group that competes for the queue has the message, or is its busy single active consumer.
	heldByRival := func(o *occurrence) bool {
		var busy, single bool
		for i := range f.h.Consumers {
			if c := &f.h.Consumers[i]; f.subEver[o.group][c.Stream] && !c.Gone {
				if c.Group != o.group && inHand[groupMessage{c.Group, o.id}] {
					return true
				}
				busy, single = busy || len(c.InHand) > 0, single || c.Orderly
			}
		}
		return busy && single
	}
	unrepaired := f.excuseWaiting()
	for i := range list {
		o := &list[i]
		switch g := groups[o.group]; {
		case g.running == 0:
			o.excuse = noConsumerLeft()
		case g.busy == g.running || inHand[groupMessage{o.group, o.id}]:
			o.excuse = stillAtWork()
		case g.busy > 0 && o.offset >= 0 && slices.Contains(o.seen, models.NotReached):
			o.excuse = stillAtWork() // an idle member does not read the partitions of a busy one
		case o.offset < 0 && heldByRival(o):
			o.excuse = stillAtWork()
		case g.waiting && o.offset < 0:
			o.excuse = stillAtWork() // a single active consumer
		case g.cutOff && (o.offset < 0 || slices.Contains(o.seen, models.NotReached)):
			o.excuse = cutOff()
		case slices.Contains(o.seen, models.NotReached) && f.h.Send(o.id).Served():
			o.excuse = unrepaired
		}
	}
}

// groupMessage is a message as one consumer group sees it.
type groupMessage struct {
	group int
	id    sim.MsgID
}
