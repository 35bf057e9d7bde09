package timeline

import (
	"slices"

	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// slaveProgress tells how far a RocketMQ slave is. Brokers compare only offsets, so equal ones need not mean that the slave
// has the master's messages.
func (b *builder) slaveProgress(i int, e runview.Event) entry {
	out := entry{kind: result.MomentInSync, weight: relevant}
	slave := e.About[0]
	master, _ := b.leaders.before(e.Partition, e.At)
	replaced := master != "" && master != e.Host
	switch {
	case e.Kind == "slave-ahead" && (replaced || b.wasAhead(slave, i)): // the master does not see that offset, or it has been told
	case e.Kind == "slave-ahead":
		out.text = i18n.Textf("%s has a longer log than %s, so it copies nothing, yet its offset counts as replicated (quirk inflated-slave-offset)", slave, e.Host)
	case b.wasAhead(slave, i):
		out.text = i18n.Textf("the log of %s has grown to the length of that of %s, but their contents differ", e.Host, slave)
	case replaced:
		out.text = i18n.Textf("%s replicates from %s, although the master is %s", slave, e.Host, master)
	default:
		out.text = i18n.Textf("%s catches up with %s", slave, e.Host)
	}
	return out
}

// wasAhead reports whether the last news of a slave before event i was that its log is longer than that of the event's host.
func (b *builder) wasAhead(slave string, i int) bool {
	for _, e := range slices.Backward(b.run.Events[:i]) {
		switch {
		case e.Kind == "slave-ahead" && e.About[0] == slave:
			return e.Host == b.run.Events[i].Host
		case e.Kind == "slave-in-step" && e.About[0] == slave, e.Kind == "host-down" && e.Host == slave:
			return false
		}
	}
	return false
}
