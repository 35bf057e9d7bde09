package reasons

import (
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/sim"
)

// stickiness says that Kafka's sticky partitioner overloads one consumer after the other, although the group could keep up.
func (l *lag) stickiness() []i18n.Text {
	c := &l.h.Consumers[l.consumers[0]]
	readers := sim.Time(min(len(l.members[subscription{c.Group, c.Stream}]), len(l.h.Streams[c.Stream].Partitions)))
	var sent, runs, last sim.Time
	for p, info := range l.h.Producers {
		if info.Stream != c.Stream {
			continue
		}
		if l.model != "kafka" || info.Keyed || info.Each {
			return nil
		}
		sends := l.h.Sends(p)
		for i := 1; i < len(sends); i++ {
			if sends[i].Backlog() {
				continue
			}
			if sent, last = sent+1, max(last, sends[i].Due); sends[i].FirstPart() != sends[i-1].FirstPart() {
				runs++
			}
		}
	}
	// A partition can be chosen several times in a row, so a mean run that leaves half of the SLO in work is enough.
	work := sent * c.Process
	if runs < readers || sent < 5*runs || work >= readers*last || (work-last)/runs < l.SLO/2 {
		return nil
	}
	return []i18n.Text{i18n.Textf("records without a key go to one partition at a time (sticky partitioning), %s in a row on average, faster than one consumer processes them",
		i18n.Number(int64(sent/runs)))}
}
