package broker

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// offsets is ConsumerOffsetManager.
type offsets struct {
	list  []wire.GroupOffset // ordered by topic, group and queue
	dirty bool
	versioned
}

// versioned is the version of a table that changes too often for one version each.
type versioned struct {
	version wire.DataVersion
	changes int
}

// changed counts a change and says whether a new version is due.
func (v *versioned) changed(step int) bool {
	v.changes++
	return step > 0 && v.changes%step == 0
}

func (v *versioned) next(wall, state int64) {
	v.version = wire.DataVersion{Timestamp: wall, Counter: v.version.Counter + 1, State: state}
}

// find is the place of an entry, or where it would be.
func (o *offsets) find(group string, q wire.Queue) (i int, found bool) {
	return slices.BinarySearchFunc(o.list, q, func(e wire.GroupOffset, q wire.Queue) int {
		return cmp.Or(cmp.Compare(e.Topic, q.Topic), cmp.Compare(e.Group, group), cmp.Compare(e.ID, q.ID))
	})
}

func (o *offsets) get(group string, q wire.Queue) (int64, bool) {
	if i, ok := o.find(group, q); ok {
		return o.list[i].Offset, true
	}
	return 0, false
}

// put stores whatever arrives, even a smaller offset.
func (o *offsets) put(group string, q wire.Queue, v int64) (smaller bool) {
	i, found := o.find(group, q)
	if !found {
		o.list = slices.Insert(o.list, i, wire.GroupOffset{Group: group, Queue: q, Offset: v})
		o.dirty = true
		return false
	}
	old := o.list[i].Offset
	o.list[i].Offset = v
	o.dirty = o.dirty || v != old
	return v < old
}

func (b *Broker) commit(group string, q wire.Queue, offset int64) {
	if b.offsets.changed(b.cfg.OffsetSteps) {
		b.offsets.next(b.p.Wall(), b.topics.version.State)
	}
	if b.offsets.put(group, q, offset) {
		b.p.Probe("rocketmq-offset-moved-back") // "[NOTIFYME]update consumer offset less than store"
	}
}

// groupCommit is the trace's record of one group's commits in a queue.
type groupCommit struct {
	group string
	*sim.Commit
}

// noteCommit records in the trace that the broker has a consumer's offset. t may be nil.
func (b *Broker) noteCommit(t *topic, group string, id int32, offset int64) {
	if t == nil || uint32(id) >= uint32(len(t.queues)) {
		return
	}
	q := &t.queues[id]
	i := slices.IndexFunc(q.commits, func(c groupCommit) bool { return c.group == group })
	if i < 0 {
		name := b.cfg.Name + "/" + t.cfg.Topic + "-" + strconv.Itoa(int(id))
		i, q.commits = len(q.commits), append(q.commits, groupCommit{group, b.p.W.CommitOf(group, name)})
	}
	q.commits[i].Store(offset, b.p.Host)
}

func (b *Broker) updateOffset(c *sim.Conn, m *wire.UpdateOffsetRequest) {
	b.commit(m.Group, m.Queue, m.Offset)
	b.noteCommit(b.topics.get(m.Topic), m.Group, m.ID, m.Offset)
	if !m.Oneway {
		b.reply(c, &wire.Answer{RespHeader: wire.RespHeader{Opaque: m.Opaque}})
	}
}

// queryOffset: a group without an offset starts at 0 if the queue's beginning is still there and in
// memory; else the client decides (ConsumerManageProcessor.queryConsumerOffset).
func (b *Broker) queryOffset(c *sim.Conn, m *wire.QueryOffsetRequest) {
	r := &wire.OffsetResponse{RespHeader: wire.RespHeader{Opaque: m.Opaque}}
	if v, ok := b.offsets.get(m.Group, m.Queue); ok {
		r.Offset = v
	} else if b.store.queueMin(m.Topic, m.ID) > 0 || b.store.onDiskOnly(m.Topic, m.ID) {
		r.Code, r.Remark = wire.QueryNotFound, "Not found, V3_0_6_SNAPSHOT maybe this group consumer boot first"
	}
	b.reply(c, r)
}
