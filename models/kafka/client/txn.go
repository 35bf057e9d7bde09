package client

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// A transactional producer with the application loop of kafka-producer-perf-test: beginTransaction before the first
// record, commitTransaction when the transaction is transaction-duration-ms old, and no send while that goes on. If a
// record failed the transaction is aborted instead. The application is told about a message when its transaction has
// ended (TransactionManager.java, ProducerPerformance.java).

type txnState uint8

const (
	txnIdle   txnState = iota // nothing was sent since the last one ended
	txnOpen                   // begun
	txnEnding                 // commitTransaction or abortTransaction was called
)

// partState is whether the coordinator knows that a partition takes part.
type partState uint8

const (
	partOut partState = iota
	partJoins
	partAdded
)

// transaction is the transactional part of TransactionManager.
type transaction struct {
	state   txnState
	since   sim.Time
	failed  bool // some record failed: abort
	ending  bool // EndTxn was sent: the outcome may be decided
	waits   bool // a send waits for the end
	held    []held
	parts   []*queue // that take part, in order of appearance
	link    *link    // to the coordinator, nil: not known
	asking  bool     // a request about the transaction is under way
	askAt   sim.Time
	retries int
}

// held is the answer to a send until its transaction has ended.
type held struct {
	id sim.MsgID
	a  models.Answer
}

// join notes that a partition will get a record of the transaction.
func (t *transaction) join(q *queue) {
	if q.txn == partOut {
		q.txn = partJoins
		t.parts = append(t.parts, q)
	}
}

// beginTxn begins a transaction with its first record, and says whether a record can be taken.
func (p *Producer) beginTxn() bool {
	t := &p.txn
	if t.state == txnEnding || p.pid < 0 {
		t.waits = true
		if t.state == txnEnding {
			p.turnedAway = p.proc.Now()
		}
		return false
	}
	if t.state == txnIdle {
		t.state, t.since = txnOpen, p.proc.Now()
		p.net.need(t.since+p.cfg.TxnDuration, forCommit)
	}
	return true
}

// Answered keeps the answer to a send until the transaction has ended.
func (t *transaction) Answered(id sim.MsgID, a models.Answer) {
	t.failed = t.failed || a.Outcome != models.Acked
	t.held = append(t.held, held{id, a})
}

// stepTxn does what comes next: find the coordinator, get a producer id, enter partitions, end what is due.
func (p *Producer) stepTxn(now sim.Time) {
	t := &p.txn
	if t.waits && t.state != txnEnding && p.pid >= 0 {
		t.waits = false
		p.sink.CanSend()
	}
	if t.state == txnOpen {
		if due := t.since + p.cfg.TxnDuration; now >= due || t.failed || p.closing {
			t.state = txnEnding
		} else {
			p.net.need(due, forCommit)
		}
	}
	if t.state == txnEnding && t.failed {
		p.abandon()
	}
	if t.asking || p.asking || !p.net.meta.known {
		return
	}
	if now < t.askAt {
		p.net.need(t.askAt, forRetry)
		return
	}
	if t.link == nil {
		if l := p.net.anyUsable(now); l != nil {
			t.asking = true
			p.net.send(l, callFindCoordinator, &wire.FindCoordinatorRequest{
				ReqHeader: p.net.header(), Group: p.cfg.txnID, Transactional: true}, p.cfg.net.RequestTimeout)
		}
		return
	}
	if !p.net.reach(t.link) {
		if t.link.state == linkDown { // another broker may coordinate by now (Sender.maybeFindCoordinatorAndRetry)
			t.link, t.askAt = nil, now+p.cfg.net.retry.draw(p.net.rnd, 0)
			p.net.need(t.askAt, forRetry)
		}
		return
	}
	if p.pid < 0 {
		p.asking = true
		p.net.send(t.link, callInitProducer, &wire.InitProducerIdRequest{ReqHeader: p.net.header(), Transactional: p.cfg.txnID,
			TimeoutMs: wire.Millis(p.cfg.TxnTimeout), ProducerID: -1, Epoch: -1}, p.cfg.net.RequestTimeout)
		return
	}
	var joining []wire.TopicPartition
	entered := false
	for _, q := range t.parts {
		if entered = entered || q.txn == partAdded; q.txn == partJoins {
			joining = append(joining, q.tp)
		}
	}
	switch {
	case len(joining) > 0 && !(t.state == txnEnding && t.failed):
		t.asking = true
		p.net.send(t.link, callAddPartitions, &wire.AddPartitionsToTxnRequest{ReqHeader: p.net.header(), Transactional: p.cfg.txnID,
			ProducerID: p.pid, Epoch: p.pepoch, Parts: joining}, p.cfg.net.RequestTimeout)
	case t.state != txnEnding || !p.idle():
	case !entered:
		p.endedTxn(models.Rejected, Aborted) // nothing left the client
	default:
		t.asking, t.ending = true, t.ending || !t.failed
		p.net.send(t.link, callEndTxn, &wire.EndTxnRequest{ReqHeader: p.net.header(), Transactional: p.cfg.txnID,
			ProducerID: p.pid, Epoch: p.pepoch, Commit: !t.failed}, p.cfg.net.RequestTimeout)
	}
}

// abandon drops what an aborted transaction has not sent yet (RecordAccumulator.abortUndrainedBatches).
func (p *Producer) abandon() {
	for q := p.active; q != nil; q = q.next {
		for q.first != nil {
			b := q.take()
			p.fail(b, wire.InvalidTransactionState, false, wire.InvalidTransactionState.String())
			p.release(b)
		}
	}
}

// txnAnswered takes the answer to a request about the transaction.
func (p *Producer) txnAnswered(kind callKind, resp wire.Response, err wire.Error) {
	t := &p.txn
	t.asking = false
	switch r := resp.(type) {
	case *wire.FindCoordinatorResponse:
		if err = r.Err; err == wire.None {
			p.foundTxnCoordinator(r.Node)
			return
		}
	case *wire.AddPartitionsToTxnResponse:
		if err = r.Err; err == wire.None {
			for _, q := range t.parts {
				for _, tp := range r.Parts {
					if q.tp == tp {
						q.txn = partAdded
					}
				}
			}
			t.retries = 0
			return
		}
	case *wire.EndTxnResponse:
		if err = r.Err; err == wire.None {
			t.retries = 0
			aborted := t.failed
			switch {
			case r.Epoch >= wire.ExhaustedEpoch:
				p.pid, p.pepoch = -1, -1 // Kafka sends a new producer id with this response; the model asks for it
			case r.ProducerID >= 0:
				p.pid, p.pepoch = r.ProducerID, r.Epoch
			case aborted:
				p.pid, p.pepoch = -1, -1 // InitProducerId bumps the epoch (KIP-360)
			}
			if aborted {
				p.endedTxn(models.Rejected, Aborted)
			} else {
				p.endedTxn(models.Acked, "")
			}
			return
		}
	}
	p.txnFailed(err)
}

// foundTxnCoordinator takes the broker's ordinary connection, where a consumer opens a second one (TransactionManager.FindCoordinatorHandler).
func (p *Producer) foundTxnCoordinator(n wire.Node) {
	h := p.proc.W.HostNamed(n.Host)
	if h == nil {
		return
	}
	l := p.net.link(n.ID)
	if l == nil {
		l = p.net.add(n.ID, h)
		l.listed = false // until metadata name it
	}
	p.txn.link, p.txn.retries = l, 0
	p.net.reach(l)
}

// lastOneEnds is the pause while the markers of the transaction before are written
// (ADD_PARTITIONS_RETRY_BACKOFF_MS).
const lastOneEnds = 20 * sim.Millisecond

// txnFailed tries again, at a new coordinator if need be. An error that says that somebody else has the
// transactional.id, or that the coordinator gave the transaction up, ends the session: the next one begins with
// another epoch, as an application does that makes a new producer.
func (p *Producer) txnFailed(e wire.Error) {
	t := &p.txn
	switch e {
	case wire.ProducerFenced, wire.InvalidProducerEpoch, wire.InvalidProducerIDMapping, wire.InvalidTransactionState:
		p.proc.Probe("kafka-producer-fenced")
		t.failed = true
		p.abandon()
		p.pid, p.pepoch = -1, -1
		outcome := models.Rejected // whatever arrived was aborted
		if t.ending {
			outcome = models.Unknown
		}
		p.endedTxn(outcome, e.String())
		return
	case wire.NotCoordinator, wire.CoordinatorNotAvailable, wire.NetworkException, wire.RequestTimedOut:
		t.link = nil
	}
	t.askAt = p.proc.Now() + p.cfg.net.retry.draw(p.net.rnd, t.retries)
	if e == wire.ConcurrentTransactions && t.state != txnEnding {
		t.askAt = p.proc.Now() + lastOneEnds
	}
	t.retries++
	p.net.need(t.askAt, forRetry)
}

// Aborted is the reason of a message whose transaction was given up because of another one.
const Aborted = "TransactionAbortedException"

// endedTxn tells the application what became of its messages and lets it begin the next transaction. why is the reason
// of those to which nothing happened themselves.
func (p *Producer) endedTxn(outcome models.Outcome, why string) {
	t := &p.txn
	for _, q := range t.parts {
		q.txn = partOut
		q.pending = nil
		p.resolve(q)
	}
	list := t.held
	t.state, t.failed, t.ending, t.parts, t.held = txnIdle, false, false, t.parts[:0], nil
	for _, h := range list {
		if h.a.Outcome = outcome; outcome != models.Acked {
			h.a.Offset = -1
			if h.a.Reason == "" {
				h.a.Reason = why
			}
		}
		p.sink.Answered(h.id, h.a)
	}
	p.pass()
}
