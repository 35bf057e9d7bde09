package checker

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// maxExamples is how many messages stand for a group of them.
const maxExamples = 3

const allDamaged i18n.Msg = "Faults destroyed every replica of the message, at least one of them by damaging its file. An acknowledgement " +
	"covers only the replicas that the broker waited for."

// always are the lines that hold for every broker and take precedence over its own table: no setting changes them.
var always = sync.OnceValue(func() (t models.Promised) {
	t.Add(models.Allow(models.Circumstance("loss of all replicas"), "replication", allDamaged, models.EveryCopy, "damage"), autopsy.CorruptedOnDisk)
	t.Add(models.Allow(models.Circumstance("loss of all replicas"), "replication",
		"Every server that stored the message lost its disk. An acknowledgement covers only the "+
			"replicas that the broker waited for.",
		models.EveryCopy), autopsy.DiskLost)
	t.Add(models.Allow(models.Circumstance("a disk that ignores fsync"), "fsync(2)",
		"The disk reported the fsync as complete while the message was still in its volatile cache, and "+
			"then lost power.",
		models.DiskLied), autopsy.UnsyncedPageCache)
	t.Add(models.Allow(models.Circumstance("a new producer session"), "KIP-98, Idempotent Producer Guarantees",
		"The producer stopped while this message was under way, and messages sent after its restart arrived "+
			"first. Order is guaranteed only within one producer session.",
		models.OtherSession), anomalyWords[reordered])
	return t
})

// usual are the lines for outcomes that the broker's own table does not cover.
var usual = sync.OnceValue(func() (t models.Promised) {
	t.Add(models.Allow(models.Circumstance("servers that stay down"), "replication",
		"The servers that have the message on disk are still down. It can be consumed once one of them is "+
			"back.",
		models.KeepersDown), autopsy.Stranded)
	t.Add(models.Allow(models.Circumstance("loss of all replicas"), "replication", allDamaged, models.EveryCopy), autopsy.CorruptedOnDisk)
	t.Add(models.Allow(models.Circumstance("damaged files"), "replication",
		"A fault damaged the files of a server that stored the message, and the cluster did not restore it from another replica."),
		autopsy.CorruptedOnDisk)
	t.Add(models.Allow(models.Circumstance("at-least-once delivery"), "at-least-once delivery",
		"A message that is not acknowledged in time is delivered again."), anomalyWords[duplicate])
	t.Add(models.Allow(models.Circumstance("no ordering guarantee"), "no order",
		"This configuration does not guarantee message order."), anomalyWords[reordered])
	return t
})

// promiseOn finds the line of the promise table for a cause or anomaly of a message that was answered with this
// status and to which these things happened. The first that holds counts; what holds of every broker comes before it,
// unless it is a defect that was at work.
// producer is -1 for a message that was never sent.
func (in *Input) promiseOn(producer int, word string, status uint8, seen []string) *models.Promise {
	if in.PromisesOf != nil && producer >= 0 {
		if table := in.PromisesOf(producer); table != nil {
			return in.lineOf(table, word, status, seen)
		}
	}
	return in.lineOf(in.Promises, word, status, seen)
}

func (in *Input) lineOf(table []models.Promise, word string, status uint8, seen []string) *models.Promise {
	own := holding(table, word, status, seen)
	if own != nil && own.Class == models.Known && len(own.Needs) > 0 {
		return own
	}
	if p := holding(always(), word, status, seen); p != nil {
		return p
	}
	if own != nil {
		return own
	}
	if p := holding(usual(), word, status, seen); p != nil {
		return p
	}
	return holding(in.unfinished(), word, status, seen)
}

func holding(table []models.Promise, word string, status uint8, seen []string) *models.Promise {
	for i := range table {
		if p := &table[i]; p.Covers(word, status) && p.Holds(seen) {
			return p
		}
	}
	return nil
}

// unfinished: what a group had not come to when the run was ended is no message that it skipped.
func (in *Input) unfinished() (t models.Promised) {
	if in.CutShort != "" {
		t.Add(models.Allow(in.CutShort, "drain:",
			"The run ended before the consumers reached these messages. Use a longer `drain` to see whether "+
				"they are eventually consumed.",
			models.NotReached), anomalyWords[skipped])
	}
	return t
}

// Promised is the line of the promise table that a run's judge would find for a loss; nil if it is a violation.
func Promised(table []models.Promise, cause string, status uint8, seen []string) *models.Promise {
	p := (&Input{}).lineOf(table, cause, status, seen)
	if p != nil && p.Class == models.Violation {
		return nil
	}
	return p
}

// classify groups losses by cause and anomalies by kind, and counts violations.
func (f *facts) classify(out *findings) {
	n := len(f.lost)
	for kind := range anomalies {
		n += len(out.by[kind]) + len(out.unlisted[kind])
	}
	out.labelled = slices.Grow(out.labelled, n)
	for k, id := range f.lost {
		p := f.promiseOn(int(id.Producer()), out.causes[k], f.h.Send(id).Status, f.seen(k))
		out.losses = f.add(out.losses, out.causes[k], p, id, true)
		out.labelLoss(id, out.causes[k], p)
	}
	slices.SortStableFunc(out.losses, func(a, b result.Loss) int {
		if d := slices.Index(causeNames, a.Cause) - slices.Index(causeNames, b.Cause); d != 0 {
			return d
		}
		return strings.Compare(a.Cause, b.Cause)
	})
	f.classifyAnomalies(out)
	if !f.Random && f.failedToRecover() {
		out.anomalies = f.add(out.anomalies, stuck, nil, 0, false)
	}
	for _, list := range [][]result.Loss{out.losses, out.anomalies} {
		for _, l := range list {
			if l.Class == result.Violation {
				out.violations += l.Count
			}
		}
	}
}

// classifyAnomalies looks up each combination of status and evidence once.
func (f *facts) classifyAnomalies(out *findings) {
	type question struct {
		kind     anomaly
		producer int
		status   uint8
		seen     mask
	}
	e, known := newEvidence(f), map[question]*models.Promise{}
	lineOn := func(kind anomaly, o *occurrence) *models.Promise {
		c := question{kind, -1, f.statusOf(o), e.of(kind, o)}
		if o.sent && f.PromisesOf != nil {
			c.producer = int(o.id.Producer())
		}
		if kind == skipped && c.seen&e.word(models.Removed) != 0 {
			o.seen = append(o.seen, models.Removed) // it waits nowhere, even if another queue still has it
		}
		p, ok := known[c]
		if !ok {
			p = f.promiseOn(c.producer, anomalyWords[kind], c.status, e.list(c.seen))
			known[c] = p
		}
		if fate, ok := f.Vanished[o.id]; ok && kind == skipped && (p == nil || !outranksLoss(p, fate.Cause)) {
			p = cmp.Or(afterOtherGroup(f.promiseOn(c.producer, fate.Cause, c.status, fate.Seen)), p)
		}
		if o.excuse != nil && (p == nil || p.Class == models.Violation) {
			return o.excuse
		}
		return p
	}
	for kind := range anomalies {
		for i := range out.by[kind] {
			o := &out.by[kind][i]
			p := lineOn(kind, o)
			out.anomalies = f.add(out.anomalies, anomalyWords[kind], p, o.id, o.sent || kind == phantom)
			out.label(harmOf[kind], o, label(anomalyWords[kind], p), p)
		}
		for i := range out.unlisted[kind] {
			o := &out.unlisted[kind][i]
			var l ledger.Label // it is no violation of its own
			p := lineOn(kind, o)
			if p != nil && p.Class != models.Violation {
				l = label(anomalyWords[kind], p)
			}
			out.label(cmp.Or(harmOf[kind], result.HarmDiscarded), o, l, p)
		}
	}
}

// outranksLoss reports whether a line on a skipped message says more than the cause by which the log lost that message:
// the group would not have processed it anyway, or the line is about the same cleanup.
func outranksLoss(p *models.Promise, cause string) bool {
	return p.Passes || slices.Contains(p.Needs, models.Unsubscribed) || cause == autopsy.Retention || cause == autopsy.Compaction
}

// afterOtherGroup turns the line that allows a loss into that for a group which came too late for the message; nil if no
// line allows the loss.
func afterOtherGroup(loss *models.Promise) *models.Promise {
	if loss == nil || loss.Class == models.Violation {
		return nil
	}
	p := *loss
	p.Why = i18n.Textf("Another group received these messages, but the cluster no longer serves them. %s", p.Why)
	return &p
}

// seen is what the biography of lost message k shows.
func (f *facts) seen(k int) (seen []string) {
	if k < len(f.Seen) {
		seen = f.Seen[k]
	}
	if f.h.External != nil {
		_, more := f.h.External.Cause(f.lost[k])
		seen = slices.Concat(seen, more)
	}
	return seen
}

// statusOf is how the message was answered, 0 if nobody sent it.
func (f *facts) statusOf(o *occurrence) uint8 {
	if !o.sent {
		return 0
	}
	return f.h.Send(o.id).Status
}

// add counts one message in the group that it belongs to. p is the line of the promise table about it, nil if there is
// none.
func (f *facts) add(list []result.Loss, cause string, p *models.Promise, id sim.MsgID, named bool) []result.Loss {
	next := result.Loss{Cause: cause, Class: result.Violation}
	if p != nil {
		next.Class, next.By = result.Class(p.Class.String()), p.By
	}
	at := slices.IndexFunc(list, func(l result.Loss) bool { return l.Cause == cause && l.Class == next.Class && l.By == next.By })
	if at < 0 {
		at = len(list)
		if p != nil {
			next.Why, next.Source = p.Why, p.Source
			if p.Class == models.Known {
				next.Quirk = f.QuirkByIssue[p.By]
			}
			for _, word := range append([]string{p.By}, p.Needs...) {
				if slices.Contains(f.Quirks, word) {
					next.Quirk = word
				}
			}
		}
		list = append(list, next)
	}
	l := &list[at]
	l.Count++
	if named && len(l.Examples) < maxExamples {
		if text := id.String(); !slices.Contains(l.Examples, text) {
			l.Examples = append(l.Examples, text)
		}
	}
	return list
}
