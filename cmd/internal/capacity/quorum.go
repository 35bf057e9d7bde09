package capacity

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// A quorum queue writes a message to the write-ahead log. When that log rolls over, which a probe is too short to see, what has not been
// consumed is written again to a segment. On a full disk the rollover itself builds that backlog, so only a rate that fits twice lasts.
// The pause of a rollover can exceed the slo at a lower rate than that.

// rewritten returns the share of the produced bytes that go to quorum queues.
func (c *cluster) rewritten() (share float64) {
	if c.sys.Model != "rabbitmq" {
		return 0
	}
	for _, s := range c.sys.Streams {
		if c.sys.Set.ForStream(&s).Str(models.Queue, "x-queue-type") != "quorum" {
			continue
		}
		for _, g := range s.Producers {
			share += c.load.Share(&g) * float64(s.MessageSize) / c.load.MessageSize
		}
	}
	return share
}

// countRewrites adds the second write to the demand on the disks.
func (c *cluster) countRewrites(resources result.Resources) {
	share := c.rewritten()
	for i := range resources {
		if r := &resources[i]; r.Kind == result.Disk {
			r.Demand += int64(share * float64(r.Demand))
		}
	}
}

// rewriteNote explains a limit that counts the second write.
func (c *cluster) rewriteNote(limit result.Resource) i18n.Text {
	if limit.Kind != result.Disk || c.rewritten() == 0 {
		return i18n.Text{}
	}
	return i18n.T("A quorum queue counts twice, for its write-ahead log and its segments; consumers that keep up save most of the second write.")
}
