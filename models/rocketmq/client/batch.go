package client

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// gathering are messages that wait to leave as one MessageBatch: in the application, which calls
// send(Collection, SendCallback), or in the library's ProduceAccumulator (RIP-27).
type gathering struct {
	first models.Message
	batch *batch // nil: none is open
	bytes int64  // of bodies
	turn  uint32 // batches that have left; arg of Timer(timerBatch)
	props []byte // scratch
	free  []*batch
}

// batch are the messages of a MessageBatch, and its body.
type batch struct {
	ids  []sim.MsgID
	refs []sim.Ref
}

// collectFor is how long an application waits for a batch to become full: an assumption, the
// accumulator's default.
const collectFor = 10 * sim.Millisecond

// batches says whether messages are gathered: the library has no batches that are sent oneway or delayed
// (DefaultMQProducer.canBatch).
func (c *producerConfig) batches() bool {
	return (c.BatchSize > 1 || c.AutoBatch) && !c.oneWay && c.DelayLevel == 0
}

// gather adds a message to the next batch.
func (p *Producer) gather(m models.Message, body sim.Ref) {
	g := &p.next
	if g.batch == nil {
		g.first, g.batch = m, &batch{}
		if n := len(g.free); n > 0 {
			g.batch, g.free = g.free[n-1], g.free[:n-1]
		}
		p.proc.After(p.holdBatch(), timerBatch, g.turn)
	}
	g.props = p.properties(g.props[:0], m.ID)
	g.batch.ids = append(g.batch.ids, m.ID)
	g.batch.refs = wire.AppendBatchMessage(&p.proc.W.Arena, g.batch.refs, 0, g.props, body)
	g.bytes += int64(m.Size)
	if (p.cfg.AutoBatch && g.bytes > p.cfg.BatchBytes) || (!p.cfg.AutoBatch && len(g.batch.ids) >= p.cfg.BatchSize) {
		p.sendBatch()
	}
}

// holdBatch is how long a batch that begins now stays open. The accumulator's guard looks at half of
// batchMaxDelayMs whether that has passed (GuardForAsyncSendService.doWork).
func (p *Producer) holdBatch() sim.Time {
	if !p.cfg.AutoBatch {
		return collectFor
	}
	look := max(p.cfg.BatchDelay/2/sim.Millisecond, 1) * sim.Millisecond
	age := p.proc.Now() - p.booted
	return (age+p.cfg.BatchDelay+look-1)/look*look - age
}

func (p *Producer) batchDue(turn uint32) {
	if turn == p.next.turn && p.next.batch != nil {
		p.sendBatch()
	}
}

// sendBatch sends what has been gathered. A batch is retried, accepted and refused whole.
func (p *Producer) sendBatch() {
	g := &p.next
	i := p.slot()
	p.sends[i] = send{m: g.first, batch: g.batch, begun: p.proc.Now()}
	size := wire.RefsLen(g.batch.refs)
	g.batch, g.bytes = nil, 0
	g.turn++
	if size > int(p.cfg.MaxSize) {
		p.sends[i].last = endedAs(wire.MessageIllegal)
		p.giveUp(i) // Validators.checkMessage
		return
	}
	p.begin(i)
}

// answerBatch tells the application for each message of a batch; their offsets follow each other.
func (p *Producer) answerBatch(b *batch, a models.Answer) {
	for _, id := range b.ids {
		p.tell(id, a)
		if a.Offset >= 0 {
			a.Offset++
		}
	}
	b.ids, b.refs = b.ids[:0], b.refs[:0]
	p.next.free = append(p.next.free, b)
}
