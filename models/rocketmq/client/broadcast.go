package client

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// A broadcasting consumer reads every queue, whoever else is in its group, and keeps its progress in a file
// on its own machine (LocalFileOffsetStore). The instance is called DEFAULT instead of by its process number,
// so that the next incarnation finds the file again (DefaultMQPushConsumerImpl.start).
func (c *Consumer) offsetsPath() string {
	return ".rocketmq_offsets/" + c.proc.Host.Name + "@DEFAULT/" + c.spec.Group + "/offsets.json"
}

// localOffset is an entry of that file: fastjson writes the queue as the key.
const localOffset = `{"brokerName":"%s","queueId":%d,"topic":"%s"}:%d`

var localEntry = regexp.MustCompile(`\{"brokerName":"([^"]*)","queueId":(\d+),"topic":"([^"]*)"\}:(\d+)`)

// readLocal is what the file says of each queue, in the file's order.
func (c *Consumer) readLocal() (keys []localKey, offsets []int64) {
	store.ReadMeta(c.proc.FS(0), c.offsetsPath(), func(data []byte) bool {
		for _, m := range localEntry.FindAllSubmatch(data, -1) {
			id, _ := strconv.ParseInt(string(m[2]), 10, 32)
			offset, _ := strconv.ParseInt(string(m[4]), 10, 64)
			keys = append(keys, localKey{string(m[1]), wire.Queue{Topic: string(m[3]), ID: int32(id)}})
			offsets = append(offsets, offset)
		}
		return true
	})
	return keys, offsets
}

type localKey struct {
	broker string
	queue  wire.Queue
}

// persistLocal writes the progress in some queues into the file and leaves the others there as they are
// (persistAll).
func (c *Consumer) persistLocal(queues ...*queue) {
	keys, offsets := c.readLocal()
	for _, q := range queues {
		if q == nil || !q.has {
			continue
		}
		key, at := localKey{q.group.name, q.wire()}, 0
		for at < len(keys) && keys[at] != key {
			at++
		}
		if at == len(keys) {
			keys, offsets = append(keys, key), append(offsets, 0)
		}
		offsets[at] = q.offset
	}
	if len(keys) == 0 {
		return
	}
	var entries []string
	for i, k := range keys {
		entries = append(entries, fmt.Sprintf(localOffset, k.broker, k.queue.ID, k.queue.Topic, offsets[i]))
	}
	text := `{"offsetTable":{` + strings.Join(entries, ",") + `}}`
	if err := store.WriteMeta(c.proc.FS(0), c.offsetsPath(), []byte(text)); err != nil {
		c.proc.Probe("rocketmq-local-offsets-not-written") // logged and forgotten
	}
}

// beginLocal finds out where to read a queue: where the file says, else by consumeFromWhere.
func (c *Consumer) beginLocal(q *queue) {
	keys, offsets := c.readLocal()
	for i, k := range keys {
		if k == (localKey{q.group.name, q.wire()}) {
			q.offset, q.has = offsets[i], true
			c.locate(q, offsets[i], sim.FromFile)
			return
		}
	}
	c.beginAnew(q)
}

// beginAnew follows consumeFromWhere in a queue of which nobody has an offset
// (RebalancePushImpl.computePullFromWhereWithException).
func (c *Consumer) beginAnew(q *queue) {
	if c.cfg.From == fromFirst || (c.cfg.From == fromLast && q.topic != ownTopic) {
		c.locate(q, 0, sim.NoCommit)
		return
	}
	r := q.group.master()
	if r == nil {
		c.notLocated(q)
		return
	}
	var req wire.Request = &wire.MaxOffsetRequest{Queue: q.wire()}
	if c.cfg.From == fromTimestamp && q.topic == ownTopic {
		req = &wire.SearchOffsetRequest{Queue: q.wire(), Timestamp: c.since}
	}
	c.net.invoke(r, callMaxOffset, req, apiTimeout, true, q.slot)
}

// timestamp is consumeTimestamp of a consumer that starts now, in milliseconds since 1970: text has whole
// seconds (UtilAll.timeMillisToHumanString3).
func (c *Consumer) timestamp() int64 {
	at := c.cfg.at
	if at == 0 {
		at = c.proc.Wall() - int64(c.cfg.ago/sim.Millisecond)
	}
	return at / 1000 * 1000
}
