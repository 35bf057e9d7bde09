package channel

import "github.com/mqsim/mqsim/models/rabbitmq/wire"

// transaction is a channel's tx (rabbit_channel.erl): messages wait for tx.commit, and its answer for what a confirm
// waits for.
type transaction struct {
	messages   []*wire.Publish
	settled    []settled // what the client has settled
	committing bool
}

// settled is a delivery whose settlement waits for the commit.
type settled struct {
	tag uint64
	how uint8
}

// settleLater keeps a client's acks and rejects for the commit.
func (ch *channel) settleLater(tag uint64, multiple bool, how uint8) {
	known := multiple && tag == 0
	for i := ch.dhead; i < len(ch.unacked); i++ {
		d := &ch.unacked[i]
		if d.done || d.inTx || (d.tag != tag && (!multiple || (tag != 0 && d.tag >= tag))) {
			continue
		}
		known = known || d.tag == tag
		d.inTx = true
		ch.tx.settled = append(ch.tx.settled, settled{d.tag, how})
	}
	if !known {
		ch.unknown(tag)
	}
}

// selectTx puts the channel into transactions. Inside, publishes are followed as in confirm mode.
func (ch *channel) selectTx() {
	if ch.tx == nil && ch.confirming {
		ch.fail(wire.PreconditionFailed, "cannot switch from confirm to tx mode")
		return
	}
	if ch.tx == nil {
		ch.tx, ch.confirming = &transaction{}, true
	}
	ch.d.send(&wire.TxSelectOk{Chan: ch.tag()})
}

// commitTx routes what has gathered.
func (ch *channel) commitTx() {
	if ch.tx == nil {
		ch.fail(wire.PreconditionFailed, "channel is not transactional")
		return
	}
	messages, acks := ch.tx.messages, ch.tx.settled
	*ch.tx = transaction{committing: true}
	for _, m := range messages {
		if !ch.ended {
			ch.publish(m)
		}
	}
	for _, s := range acks {
		if !ch.ended {
			ch.settleNow(s.tag, false, s.how)
		}
	}
	ch.pr.Poke()
}

// rollBackTx forgets what has gathered; what the client had settled is open again.
func (ch *channel) rollBackTx() {
	if ch.tx == nil {
		ch.fail(wire.PreconditionFailed, "channel is not transactional")
		return
	}
	for _, s := range ch.tx.settled {
		ch.delivered(s.tag).inTx = false
	}
	*ch.tx = transaction{}
	ch.d.send(&wire.TxRollbackOk{Chan: ch.tag()})
}

// completeTx answers the commit when every message has been settled (maybe_complete_tx). If one was not taken the whole
// channel fails, though others of the transaction may be stored.
func (ch *channel) completeTx() {
	failed := false
	for i := ch.head; i < len(ch.window); i++ {
		switch ch.window[i].state {
		case isOpen:
			return
		case isNacked:
			failed = true
		}
		ch.window[i].state = isAnswered
	}
	ch.settled, ch.tx.committing = 0, false
	ch.base += uint64(len(ch.window) - ch.head)
	ch.window, ch.head = ch.window[:0], 0
	if failed {
		ch.fail(wire.PreconditionFailed, "partial tx completion")
		return
	}
	ch.d.send(&wire.TxCommitOk{Chan: ch.tag()})
}
