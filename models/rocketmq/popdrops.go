package rocketmq

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// popDrops records the messages that POP consumers drop after their last retry. The history cannot show that: a pop
// that the application never saw counts as an attempt too.
type popDrops struct {
	origins map[sim.MsgID]sim.Mishap // where each message of a POP retry topic came from
	limits  []string                 // the settings under which messages were dropped
}

// noteRevived records that a broker has copied a message from an offset of its queue to a POP retry topic.
func (d *popDrops) noteRevived(id sim.MsgID, queue string, offset int64) {
	if d.origins == nil {
		d.origins = map[sim.MsgID]sim.Mishap{}
	}
	d.origins[id] = sim.Mishap{Part: queue, From: offset, To: offset + 1}
}

// noteDropped records that a member of a group has dropped a message that came back more than retries times.
func (d *popDrops) noteDropped(consumer *sim.Host, group string, id sim.MsgID, retries int32) {
	m, known := d.origins[id]
	if !known {
		return
	}
	m.Host, m.Group, m.What = consumer, group, "maxReconsumeTimes="+strconv.Itoa(int(retries))
	if !slices.Contains(d.limits, m.What) {
		d.limits = append(d.limits, m.What)
	}
	consumer.W.Befall(m)
}

// promises allows a group to miss the messages that it has dropped.
func (d *popDrops) promises(out *models.Promised) {
	for _, limit := range d.limits {
		out.Add(models.Allow(limit, "DefaultMQPushConsumerImpl.java",
			"Every attempt failed or was not acknowledged in time, so the POP consumer dropped the message after its last retry.",
			limit).Passing(), "skipped", "skipped-offset")
	}
}
