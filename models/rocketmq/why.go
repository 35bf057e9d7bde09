package rocketmq

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/client"
)

// Rules are the broker's own rules behind what surprises in a result.
func (c *Cluster) Rules() []models.Rule {
	t := c.terms()
	out := []models.Rule{}
	rule := func(metric string, msg i18n.Msg, source string) {
		out = append(out, models.Rule{Metric: metric, Source: source}.Says(msg))
	}
	if t.transactions && c.statuses[client.StatusFlushDisk]+c.statuses[client.StatusFlushSlave]+c.statuses[client.StatusNoSlave] > 0 {
		rule("rejected",
			"A transaction proceeds only after SEND_OK. With any other status, the half message is rolled back, whereas a normal message would be stored and delivered. All transactions therefore fail when a SYNC_MASTER loses its slave.",
			"DefaultMQProducerImpl.sendMessageInTransaction")
	}
	if t.pops {
		rule("redelivered",
			"A message that has been popped and not acknowledged is invisible to other consumers for popInvisibleTime, and is then redelivered through the retry topic.", "PopReviveService.java")
	}
	return out
}
