package reasons

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// This file compares the rate at which messages arrive with the work of the consumers. Rates are in messages per 1,000 s.

func rate(messages int, length sim.Time) int64 {
	return int64(messages) * 1_000_000_000 / max(int64(length/sim.Microsecond), 1)
}

// perSecond formats a rate with at least two significant digits.
func perSecond(rate int64) string {
	unit := int64(1)
	for unit < 1000 && rate >= 100*unit {
		unit *= 10
	}
	rounded := (rate + unit/2) / unit * unit
	if rounded == 1000 {
		return "1.0"
	}
	if unit == 1000 {
		return i18n.Number(rounded / 1000)
	}
	return blocker.Thousandths(rounded)
}

// capacity is the rate of some consumers that work without a break. Those that take no time are left out.
func (l *lag) capacity(consumers []int) (total int64) {
	for _, c := range consumers {
		if process := l.h.Consumers[c].Process; process > 0 {
			total += max(1, rate(1, process))
		}
		if l.takeTurns() {
			break
		}
	}
	return total
}

// takeTurns reports whether several consumers have been the single active one of a RabbitMQ queue.
func (l *lag) takeTurns() bool {
	return l.model == "rabbitmq" && len(l.keys) == 1 && len(l.consumers) > 1 && l.h.Consumers[l.consumers[0]].Orderly
}

// load returns the percentage of some periods that a consumer spent on messages.
func (l *lag) load(consumer int, in periods) int {
	var spent sim.Time
	for _, p := range in {
		spent += l.work.busy(consumer, p.from, p.to)
	}
	return int(spent / max(in.length()/100, 1))
}

// fullLoad is the load from which a consumer counts as working without a break.
const fullLoad = 85

// names names some consumers.
func (l *lag) names(consumers []int) i18n.Text {
	if len(consumers) > 3 {
		return i18n.Textf("%d consumers", len(consumers))
	}
	var names []string
	for _, c := range slices.Sorted(slices.Values(consumers)) {
		names = append(names, l.h.Consumers[c].Name)
	}
	return i18n.Names(names)
}

// withProcess adds the time that some consumers need for a message.
func (l *lag) withProcess(text i18n.Text, consumers []int) i18n.Text {
	byProcess := func(x, y int) int { return cmp.Compare(l.h.Consumers[x].Process, l.h.Consumers[y].Process) }
	least, most := l.h.Consumers[slices.MinFunc(consumers, byProcess)].Process, l.h.Consumers[slices.MaxFunc(consumers, byProcess)].Process
	if least != most {
		return i18n.Textf("%s, at %s to %s per message", text, blocker.Duration(least), blocker.Duration(most))
	}
	return i18n.Textf("%s, at %s per message", text, blocker.Duration(most))
}

// demand returns the rate of some sorted instants, and describes it. Fewer than three have none.
func demand(times []sim.Time) (int64, i18n.Text) {
	n := len(times) - 1
	if n < 2 {
		return 0, i18n.Text{}
	}
	length := times[n] - times[0]
	mean := rate(n, length)
	for quarter := 1; quarter < 4 && n >= 20; quarter++ {
		if off := times[n*quarter/4] - times[0] - length/4*sim.Time(quarter); max(off, -off) > length/12 {
			return mean, i18n.Textf("%s messages/s arrive on average", perSecond(mean))
		}
	}
	return mean, i18n.Textf("about %s messages/s arrive", perSecond(mean))
}

// describeOverload gives the rates of a period in which the backlog grew. If the consumers of some keys worked without a
// break, except in the periods apart, it gives the demand on those keys and their capacity, and reports that.
func (l *lag) describeOverload(p period, apart periods) (text i18n.Text, capacity bool) {
	working := apart.outside(p)
	busy := slices.DeleteFunc(l.work.readers(l.keys, p.from, p.to), func(c int) bool { return l.load(c, working) < fullLoad })
	stalled := !slices.ContainsFunc(l.down, func(down periods) bool { // then the stalls explain the rate
		return slices.Concat(l.gaps, down).outside(p).length() > (p.to-p.from)/4*3
	})
	var all, theirs []sim.Time
	var theirKeys []key
	var done, byOthers int
	for i, k := range l.keys {
		var times []sim.Time
		for _, a := range l.flows[i].arriving(p.from-1, p.to) {
			times = append(times, a.at)
		}
		all, done = append(all, times...), done+upTo(l.flows[i].done, p.to)-upTo(l.flows[i].done, p.from)
		attempts, others := endingIn(l.work.byKey[k], p.from, p.to), 0
		for _, a := range attempts {
			if !slices.Contains(busy, int(a.Consumer)) {
				others++
			}
		}
		if 2*others <= len(attempts) && l.down[i].outside(p).length() > (p.to-p.from)/2 {
			theirs, theirKeys, byOthers = append(theirs, times...), append(theirKeys, k), byOthers+others
		}
	}
	slices.Sort(all)
	slices.Sort(theirs)
	most := l.capacity(busy)
	wanted, arrive := demand(theirs)
	negligible := most / 10
	if l.capacity(l.consumers) > wanted { // a faster consumer may have taken over at the end
		negligible = max(most, wanted-most) / 10
	}
	if text = l.beyondScaleOut(p, busy, all); !text.IsZero() {
		capacity = true
	} else if len(busy) > 0 && wanted > most && rate(byOthers, p.to-p.from) < negligible {
		if len(theirs) < len(all) {
			arrive = i18n.Textf("%s on %s alone", arrive, l.partitions(theirKeys))
		}
		text, capacity = l.withProcess(i18n.Pluralf(len(busy), "%s, but %s can process only %s", "%s, but %s together can process only %s",
			arrive, l.names(busy), perSecond(most)), busy), true
	} else if wanted, arrive = demand(all); wanted > rate(done, p.to-p.from)/20*21 && !stalled {
		text = i18n.Textf("%s, but only %s are processed", arrive, perSecond(rate(done, p.to-p.from)))
		if retries := len(endingIn(l.work.byKey[key{true, l.keys[0].client, workload.NoPart}], p.from, p.to)); l.model == "rocketmq" && retries > done {
			text = i18n.Textf("%s, but the consumers first process messages from the retry topic", arrive)
		}
	}
	if text.IsZero() || p.to-p.from < l.SLO {
		return i18n.Text{}, false
	}
	text = i18n.Textf("%s, %s", p.text(), text)
	if full := l.observed(scope{partitions: l.in.Partitions}, p.to, p.to+sim.Second); slices.ContainsFunc(full, func(x span) bool { return x.Kind == blocker.QueueFull }) {
		text = i18n.Textf("%s, until the queue is full and rejects messages", text)
	}
	return text, capacity
}

// beyondScaleOut describes arrivals that overload some busy consumers even after others have joined them within a period.
func (l *lag) beyondScaleOut(p period, busy []int, arrivals []sim.Time) i18n.Text {
	readers := l.work.readers(l.keys, p.from, p.to)
	wanted, arrive := demand(arrivals)
	if len(busy) == 0 || len(busy) == len(readers) || l.takeTurns() || wanted <= l.capacity(readers) || slices.ContainsFunc(readers, func(c int) bool {
		start := l.h.Consumers[c].Start
		return !slices.Contains(busy, c) && (start <= p.from || l.load(c, periods{{start, p.to}}) < fullLoad)
	}) {
		return i18n.Text{}
	}
	return l.withProcess(i18n.Textf("%s, but the consumers can process only %s at first and %s once others have joined",
		arrive, perSecond(l.capacity(busy)), perSecond(l.capacity(readers))), readers)
}

// working returns the periods in which samples found the consumers busy and messages were delivered.
func (l *lag) working() (all periods) {
	for _, p := range l.busy {
		all = append(all, l.gaps.outside(p)...)
	}
	return all
}

// pace says how fast the consumers can work off the backlog, and how many new messages arrive meanwhile.
func (l *lag) pace() i18n.Text {
	working := l.working()
	consumers := slices.DeleteFunc(slices.Clone(l.consumers), func(c int) bool { return l.hardlyWorks(c, working) })
	text := l.withProcess(i18n.Pluralf(len(consumers), "%s can process %s messages/s", "%s together can process %s messages/s",
		l.names(consumers), perSecond(l.capacity(consumers))), consumers)
	if l.takeTurns() {
		text = l.withProcess(i18n.Textf("only the single active consumer gets messages, and it can process %s messages/s", perSecond(l.capacity(consumers))), consumers[:1])
	}
	keys, flows := l.readBy(consumers)
	due := l.dueIn(flows)
	mean, arrive := demand(due)
	if mean == 0 {
		return text
	}
	if len(keys) < len(l.keys) {
		arrive = i18n.Textf("%s on %s alone", arrive, l.partitions(keys))
	}
	switch p, margin := (period{due[0], due[len(due)-1]}), (l.to-l.from)/8+2000*sim.Second/sim.Time(mean); {
	case p.from > l.from+margin:
		return i18n.Textf("%s, while %s %s", text, arrive, p.text())
	case p.to < l.to-margin:
		return i18n.Textf("%s, while %s until about %s s", text, arrive, seconds(p.to+500*sim.Second/sim.Time(mean)).Fixed(0))
	}
	return i18n.Textf("%s, while %s", text, arrive)
}

// readBy returns the keys on which some consumers worked in the period, with their flows.
func (l *lag) readBy(consumers []int) (keys []key, list flows) {
	for i, k := range l.keys {
		if len(consumers) == len(l.consumers) || slices.ContainsFunc(l.work.readers([]key{k}, l.from, l.to), func(c int) bool { return slices.Contains(consumers, c) }) {
			keys, list = append(keys, k), append(list, l.flows[i])
		}
	}
	return keys, list
}

// hardlyWorks reports whether a consumer did so little in some periods that its capacity does not count.
func (l *lag) hardlyWorks(c int, in periods) bool {
	finished := func(c int) int { return len(endingIn(l.work.byConsumer[c], l.from, l.to)) }
	return c != l.consumers[0] && (l.h.Consumers[c].Process == 0 || l.load(c, in) < 50 && 3*finished(c) < finished(l.consumers[0]) ||
		l.model != "rabbitmq" && 3*l.load(c, in) < l.load(l.consumers[0], in))
}

// dueIn returns in order when the messages fell due that were new in the period.
func (l *lag) dueIn(list flows) (due []sim.Time) {
	for _, f := range list {
		for _, a := range f.arriving(l.from, l.to) {
			if a.due > l.from {
				due = append(due, a.due)
			}
		}
	}
	slices.Sort(due)
	return due
}

// hotSpot names a consumer whose own partitions get more than it can process, although all together could keep up.
func (l *lag) hotSpot() []i18n.Text {
	if all, _ := demand(l.dueIn(l.flows)); all >= l.capacity(l.consumers) {
		return nil
	}
	keys, own := map[int][]key{}, map[int]flows{} // by their only reader
	for i, k := range l.keys {
		if readers := l.work.readers([]key{k}, l.from, l.to); len(readers) == 1 {
			c := readers[0]
			keys[c], own[c] = append(keys[c], k), append(own[c], l.flows[i])
		}
	}
	for _, c := range l.consumers {
		due, most := l.dueIn(own[c]), l.capacity([]int{c})
		if wanted, arrive := demand(due); most > 0 && wanted > most && due[len(due)-1]-due[0] > (l.to-l.from)/3 {
			return []i18n.Text{i18n.Textf("%s cannot catch up meanwhile: %s on %s alone, and it can process only %s",
				l.h.Consumers[c].Name, arrive, l.partitions(keys[c]), perSecond(most))}
		}
	}
	return nil
}

// waste counts the attempts that did not shorten the backlog, if they are more than a tenth of the work.
func (l *lag) waste() (clauses []i18n.Text) {
	var all, failed, repeated int
	failing := map[sim.MsgID]bool{}
	for _, c := range l.consumers {
		for _, a := range endingIn(l.work.byConsumer[c], l.from, l.to) {
			if all++; a.failed {
				failed, failing[a.ID] = failed+1, true
			} else if !a.advances() {
				repeated++
			}
		}
	}
	if 10*failed > all {
		clauses = append(clauses, i18n.Textf("%s of the %s deliveries %s fail", i18n.Number(failed), i18n.Number(all), l.text()))
		if n := len(failing); failed >= 3*n {
			clauses[0] = i18n.Pluralf(n, "%s, because %s message comes back and fails again and again",
				"%s, because %s messages come back and fail again and again", clauses[0], i18n.Number(n))
		}
	}
	if 10*repeated > all {
		clauses = append(clauses, i18n.Textf("%s of the %s deliveries %s are duplicates", i18n.Number(repeated), i18n.Number(all), l.text()))
	}
	return clauses
}

// byPriority says that a RabbitMQ queue delivered the messages of its highest priority before older ones of its lowest.
func (l *lag) byPriority() []i18n.Text {
	if l.model != "rabbitmq" {
		return nil
	}
	behind := map[int64]sim.Time{} // by priority: by how much newer the messages were that went first
	for _, k := range l.keys {
		newest := sim.Time(0)
		for _, a := range endingIn(l.work.byKey[k], l.from, l.to) {
			if send := l.h.Send(a.ID); send != nil && a.advances() {
				if set := l.Driver.ProducerState(int(a.ID.Producer())).Set; set != nil {
					newest = max(newest, send.Done)
					priority := set.Int(models.ProducerSection, "priority")
					behind[priority] = max(behind[priority], newest-send.Done)
				}
			}
		}
	}
	priorities := slices.Sorted(maps.Keys(behind))
	if len(priorities) < 2 {
		return nil
	}
	low, high := priorities[0], priorities[len(priorities)-1]
	if behind[low] < l.SLO+2*behind[high] {
		return nil
	}
	return []i18n.Text{i18n.Textf("messages of priority %d overtake those of priority %d, which wait longest", high, low)}
}

// shiftedTraffic names the avoidedGroups of a period, if there are any.
func (l *lag) shiftedTraffic(p period) []i18n.Text {
	if avoided := l.avoidedGroups(p); len(avoided) > 0 {
		return []i18n.Text{i18n.Textf("no new messages go to %s in that time, so the other broker groups get more", i18n.Names(avoided))}
	}
	return nil
}

// avoidedGroups returns the RocketMQ broker groups that had received messages before a period, and none in it, provided
// that writes went on.
func (l *lag) avoidedGroups(p period) (names []string) {
	if l.model != "rocketmq" || slices.ContainsFunc(l.all, func(o result.Incident) bool {
		return o.Side == result.WriteSide && min(timeOf(o.To), p.to)-max(timeOf(o.From), p.from) > (p.to-p.from)/2
	}) {
		return nil
	}
	during := map[string]int{}
	for i, part := range l.h.Parts() {
		k, name := key{true, l.keys[0].client, uint32(i)}, strings.TrimSuffix(l.brokersOf(uint32(i)), "-")
		if f := l.work.flows[k]; f != nil && part.Stream == l.h.Parts()[l.keys[0].part].Stream {
			during[name] += len(f.arriving(p.from+sim.Second, max(p.from+sim.Second, p.to-sim.Second)))
			if len(f.arriving(0, p.from)) > 0 && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return during[name] > 0 || p.to-p.from < 4*sim.Second })
}
