package runner

import (
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// caveats returns the notes on what a finished run assumed, or left out of its figures.
func (x *execution) caveats() []result.Text {
	notes := slices.Concat(x.movedKeys(), x.reusedClientID())
	if c, ok := x.cluster.(interface{ Caveats() []i18n.Text }); ok {
		return append(notes, c.Caveats()...)
	}
	return notes
}

// movedKeys returns a note on the messages that were consumed after a later one with their key from another RocketMQ
// queue, if there are any. The metric reordered compares keys across queues only where queues were added.
func (x *execution) movedKeys() []result.Text {
	h := x.driver.History()
	var keys []uint32 // by producer; 0 if it has none, or if the metric covers them
	for _, s := range x.sys.Streams {
		for _, g := range s.Producers {
			for range g.Count {
				keys = append(keys, 0)
				if s.Added == 0 {
					keys[len(keys)-1] = uint32(g.Keys)
				}
			}
		}
	}
	if x.sys.Model != "rocketmq" || h.External != nil || len(keys) != len(h.Producers) {
		return nil
	}
	var late int64
	newest := map[[3]uint32]sim.MsgID{} // by group, producer and key
	for i := range h.Deliveries {
		d := &h.Deliveries[i]
		if d.Flags&workload.First == 0 || d.Part == workload.NoPart || h.Send(d.ID) == nil || keys[d.ID.Producer()] == 0 {
			continue
		}
		key := [3]uint32{uint32(h.Consumers[d.Consumer].Group), d.ID.Producer(), d.ID.Seq() % keys[d.ID.Producer()]}
		if later, known := newest[key]; !known || later < d.ID {
			newest[key] = d.ID
		} else if other := h.Send(later).Part; other != d.Part && other != workload.NoPart {
			late++
		}
	}
	if late == 0 {
		return nil
	}
	return []result.Text{i18n.Textf("keys moved to other queues when a broker group left or rejoined the producer's route, so %s of the "+
		"messages came after a later one with the same key; \"out of order\" counts only the order within a queue", i18n.Number(late))}
}

// reusedClientID returns a note if a crashed orderly consumer of RocketMQ got its locks back because it kept its client ID.
func (x *execution) reusedClientID() []result.Text {
	for _, c := range x.driver.History().Consumers {
		crashed := func(f *faults.Window) bool {
			return faults.KindOf(f.Action).Crashes && slices.Contains(f.Hosts, c.Name)
		}
		if set := x.driver.SettingsOf(c.Name); x.sys.Model == "rocketmq" && c.Orderly && !c.Gone && set != nil && !set.AtLeast("4.9.0") &&
			!set.IsSet(models.ConsumerSection, "instanceName") && slices.ContainsFunc(x.inject.Windows, crashed) {
			return []result.Text{i18n.T("a restarted consumer is assumed to keep its process ID, as in a container, and so its client ID. With another one, it would wait up to 60 s for its queue locks to expire")}
		}
	}
	return nil
}
