package reasons

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// This file accounts for the time in which a consumer processed nothing although its group had a backlog.

const prefetchSetting = "consumer.prefetch"

// rest sums up the pauses of a consumer between its messages.
type rest struct {
	total               sim.Time
	longest             period
	pauses              int
	prefetchedElsewhere sim.Time // the broker had handed out every message, and another consumer held some that it had not begun
	holder              int      // the last such consumer
	unasked             sim.Time // no message was waiting for this consumer
}

func (l *lag) restOf(consumer int, working periods) (r rest) {
	process := l.h.Consumers[consumer].Process
	pause := func(p period) {
		length, t := p.to-p.from, (p.from+p.to)/2
		if length <= 0 {
			return
		}
		if r.total, r.pauses = r.total+length, r.pauses+1; length > r.longest.to-r.longest.from {
			r.longest = p
		}
		ready := l.flows.sum(func(f *flow) int { return upTo(f.kept, t-l.SLO/2) - upTo(f.taken, t) })
		if i := slices.IndexFunc(l.consumers, func(c int) bool {
			next := endingIn(l.work.byConsumer[c], t, workload.Never)
			return c != consumer && len(next) > 1 && next[1].taken <= t
		}); i >= 0 && ready <= 0 {
			r.prefetchedElsewhere, r.holder = r.prefetchedElsewhere+length, l.consumers[i]
		}
		if next := endingIn(l.work.byConsumer[consumer], p.to, workload.Never); len(next) == 0 ||
			l.h.Send(next[0].ID) != nil && l.h.Send(next[0].ID).Done > p.to-Interval {
			r.unasked += length
		}
	}
	for _, p := range working {
		for _, a := range endingIn(l.work.byConsumer[consumer], p.from, p.to+process) {
			pause(period{p.from, a.At - process})
			p.from = a.At
		}
		pause(p)
	}
	return r
}

// idleness describes the consumers that could have worked off the backlog and did not, and sets the setting that decides.
// prefetchedElsewhere says that another consumer held the messages.
func (l *lag) idleness(b *blocker.Blocker) (clauses []i18n.Text, prefetchedElsewhere bool) {
	if l.takeTurns() {
		return nil, false
	}
	working, first := l.working(), &l.h.Consumers[l.consumers[0]]
	c, queues := l.finder.(blocker.Competition)
	shared := queues && len(l.keys) == 1 && c.Competes(l.partitionName(l.keys[0].part)) && !first.Orderly
	whole := len(l.keys) >= len(l.h.Streams[first.Stream].Partitions) // else the others may have had other partitions
	var late, starved, unused []int
	var most rest
	popped := false
	for _, i := range l.members[subscription{first.Group, first.Stream}] {
		r, reads := l.restOf(i, working), slices.Contains(l.consumers, i)
		if r.total < max(working.length()/100*(100-fullLoad), l.SLO) {
			continue
		}
		switch absence := l.absence(i, r); {
		case reads && l.h.Consumers[i].Start > (r.longest.from+r.longest.to)/2:
			late = append(late, i)
			clauses = append(clauses, l.caughtUp(i, periods{{r.longest.to, l.to}})...)
		case reads && !shared && l.h.Consumers[i].Start > l.from && absence.IsZero() && l.work.byConsumer[i][0].At >= r.longest.to:
			late = append(late, i)
		case !absence.IsZero():
			if (reads || whole && (!queues || shared)) && r.longest.to-r.longest.from > working.length()/3 {
				clauses = append(clauses, absence)
			}
		case shared && r.prefetchedElsewhere > r.total/2:
			if starved = append(starved, i); r.prefetchedElsewhere > most.prefetchedElsewhere {
				most = r
			}
		case len(l.work.byConsumer[i]) == 0:
			unused = append(unused, i)
		case !reads:
		case i == l.consumers[0] && queues && l.awaitsDeliveries(i, r, working, b):
			return append(clauses, b.Text), false
		case l.pops(i) && len(l.consumers) > 1:
			popped = true
		case !shared && i != l.consumers[0] && r.unasked > r.total/2: // its own partitions have no backlog
			clauses = append(clauses, l.caughtUp(i, working)...)
		case r.total > working.length()/3:
			text := i18n.Textf("%s is busy for only %d%% of the time %s", l.h.Consumers[i].Name, l.load(i, periods{l.period}), l.text())
			if l.load(i, periods{l.period}) == 0 {
				text = i18n.Textf("%s processes next to nothing %s", l.h.Consumers[i].Name, l.text())
			}
			if why := l.impairment(i, (r.longest.from+r.longest.to)/2); why.Found() {
				text = i18n.Textf("%s, while %s", text, why.Text)
			} else if pause := l.consumerSetting(*b, l.World.HostNamed(l.h.Consumers[i].Name), "pullInterval"); pause.Setting != b.Setting && pause.Value != "0" {
				text, *b = i18n.Textf("%s, as it pauses after each pull of at most pullBatchSize messages", text), pause
			}
			clauses = append(clauses, text)
		}
	}
	if len(clauses) == 0 {
		clauses = l.restarts()
	}
	if popped {
		clauses = append(clauses, i18n.T("a busy consumer pops further messages, which an idle one then cannot get"))
	}
	if len(late) > 0 {
		began := workload.Never
		for _, i := range late {
			began = min(began, l.work.byConsumer[i][0].taken)
		}
		clauses = append(clauses, i18n.Pluralf(len(late), "%s starts late and processes nothing before %s s",
			"%s start late and process nothing before %s s", l.names(late), seconds(began).Fixed(1)))
	}
	if len(starved) > 0 {
		clauses = append(clauses, l.describePrefetched(starved, most, b))
	}
	switch n := len(l.h.Streams[first.Stream].Partitions); {
	case len(unused) == 0:
	case !queues && len(l.consumers) == n && len(l.keys) == n:
		clauses = append(clauses, i18n.Pluralf(len(unused), "%d further consumer is idle, because the group has more members than there are partitions or queues",
			"%d further consumers are idle, because the group has more members than there are partitions or queues", len(unused)))
	case len(l.keys) < n && l.areOnlyKeysInUse():
		clauses = append(clauses, i18n.Pluralf(len(unused), "all messages go to %s (%d of %d partitions or queues), so %d consumer is idle",
			"all messages go to %s (%d of %d partitions or queues), so %d consumers are idle", l.partitions(l.keys), len(l.keys), n, len(unused)))
	}
	return clauses, len(starved) > 0
}

// restarts says that several consumers each missed a part of the period, so that they stayed well below their capacity.
func (l *lag) restarts() []i18n.Text {
	var stopped, done int
	for _, c := range l.consumers {
		if done += len(endingIn(l.work.byConsumer[c], l.from, l.to)); l.deaths(l.h.Consumers[c].Name, l.from, l.to) > 0 {
			stopped++
		}
	}
	mean := rate(done, l.to-l.from)
	if stopped < 2 || mean > l.capacity(l.consumers)/5*4 {
		return nil
	}
	return []i18n.Text{i18n.Textf("several consumers are down for a part of that time, and only %s messages/s are processed on average", perSecond(mean))}
}

// caughtUp says that a consumer with partitions of its own had nothing to do for much of some periods. It says nothing of
// one that was so idle that pace leaves its capacity out.
func (l *lag) caughtUp(consumer int, in periods) []i18n.Text {
	r := l.restOf(consumer, in)
	idle := r.unasked
	if l.model == "rabbitmq" || l.pops(consumer) || len(l.consumers) < 2 || idle < max(in.length()/5, 10*l.SLO) || l.hardlyWorks(consumer, in) {
		return nil
	}
	text := i18n.Textf("%s is idle for %s in all, because the backlog is in the partitions or queues of other consumers",
		l.h.Consumers[consumer].Name, blocker.Duration(idle/sim.Second*sim.Second))
	return append([]i18n.Text{text}, l.shiftedTraffic(r.longest)...)
}

// pops reports whether a RocketMQ consumer has received the messages of the keys without being assigned any of them.
func (l *lag) pops(consumer int) bool {
	c := &l.h.Consumers[consumer]
	return l.model == "rocketmq" && !slices.ContainsFunc(l.keys, func(k key) bool {
		return len(l.readings[holding{l.World.HostNamed(c.Name), c.Group, l.partitionName(k.part)}]) > 0
	})
}

// impairment returns what a fault did at an instant to the link between a consumer and a server from which it read.
func (l *lag) impairment(consumer int, at sim.Time) (b blocker.Blocker) {
	c := &l.h.Consumers[consumer]
	host := l.World.HostNamed(c.Name)
	for _, k := range l.keys {
		if r := l.readingAt(holding{host, c.Group, l.partitionName(k.part)}, l.Origin+at); r != nil {
			b = cmp.Or(b, l.slowLink(host, r.Server, l.Origin+at))
		}
	}
	return b
}

func (l *lag) areOnlyKeysInUse() bool {
	k := l.keys[0]
	for i, p := range l.h.Parts() {
		if other := (key{true, k.client, uint32(i)}); !slices.Contains(l.keys, other) && p.Stream == l.h.Parts()[k.part].Stream && l.work.flows[other] != nil {
			return false
		}
	}
	return true
}

// absence describes the longest pause of a consumer if that is much of its rest, and the consumer had stopped or
// had lost its subscription.
func (l *lag) absence(consumer int, r rest) i18n.Text {
	c, done, middle := &l.h.Consumers[consumer], l.work.byConsumer[consumer], (r.longest.from+r.longest.to)/2
	whole := period{max(c.Start, 0), workload.Never} // from its previous message to its next one
	if n := len(endingIn(done, -sim.Second, middle)); n > 0 {
		whole.from = done[n-1].At
	}
	if later := endingIn(done, middle, workload.Never); len(later) > 0 {
		whole.to = later[0].At - c.Process
	}
	if r.longest.to-r.longest.from < r.total/3 {
		return i18n.Text{}
	}
	since := func(from sim.Time) i18n.Text {
		if whole.to == workload.Never {
			return i18n.Textf("after %s s", seconds(from).Fixed(1))
		}
		return period{from, whole.to}.text()
	}
	if e := l.first(c.Name, l.Origin+whole.from, l.Origin+middle, "process-paused", "process-died", "host-down"); e != nil {
		why := describeDeath(e).Text
		if e.Kind == "process-paused" {
			why = i18n.Textf("%s was paused", c.Name)
		} else if back := l.first(c.Name, e.At, l.Origin+min(whole.to, l.to)-3*sim.Second, "consumer-assigned"); back != nil && l.model == "kafka" && len(back.About) == 0 {
			why = i18n.Textf("%s, and after it has rejoined at %s s, it has no partitions until a further rebalance completes", why, seconds(back.At-l.Origin).Fixed(1))
		}
		return i18n.Textf("%s processes nothing %s, because %s", c.Name, since(e.At-l.Origin), why)
	}
	for _, k := range l.keys { // the reading may outlast the connectivity
		host, at := l.World.HostNamed(c.Name), l.Origin+whole.from
		if r := l.readingAt(holding{host, c.Group, l.partitionName(k.part)}, at); r != nil && r.Start == sim.Subscribed &&
			l.separated(host, r.Server, at, at+2*l.SLO).Found() && l.separated(host, r.Server, l.Origin+middle, l.Origin+middle).Found() {
			return i18n.Textf("%s processes nothing %s, because %s", c.Name, since(whole.from), l.separated(host, r.Server, at, at+2*l.SLO).Text)
		}
	}
	var last ending // of its readings, if none goes on
	for _, k := range l.keys {
		if reading := l.readingAt(holding{l.World.HostNamed(c.Name), c.Group, l.partitionName(k.part)}, l.Origin+middle); reading != nil && l.endOf(reading).at > last.at {
			last = l.endOf(reading)
		}
	}
	if !last.Found() || last.at > l.Origin+middle || last.at < l.Origin+whole.from-l.SLO && r.unasked > r.total/2 { // it has read on since
		return i18n.Text{}
	}
	return i18n.Textf("%s processes nothing %s, because %s", c.Name, since(max(whole.from, last.at-l.Origin)), last.Text)
}

// describePrefetched says that some consumers were idle because another one had taken the messages of their queue. r is the rest
// of the one that was idle longest.
func (l *lag) describePrefetched(idle []int, r rest, b *blocker.Blocker) i18n.Text {
	holder, length := i18n.T("another consumer"), blocker.Duration(r.prefetchedElsewhere/Interval*Interval)
	if len(l.consumers) <= 2 && !slices.Contains(idle, r.holder) {
		holder = i18n.Raw(l.h.Consumers[r.holder].Name)
	}
	text := i18n.Pluralf(len(idle), "%s is idle for %s in all, while %s has prefetched the waiting messages",
		"%s are idle for up to %s each, while %s has prefetched the waiting messages", l.names(idle), length, holder)
	if l.Driver.ConsumerState(r.holder).AutoAck {
		return i18n.Textf("%s: no prefetch limit applies with ack: auto", text)
	}
	b.Setting, b.Value = prefetchSetting, strconv.Itoa(l.prefetchOf(r.holder))
	if b.Value == "0" {
		return i18n.Textf("%s, since it has no prefetch limit", text)
	}
	return text
}

// awaitsDeliveries reports whether a consumer paused after nearly every prefetch count of messages, and says so in b.
func (l *lag) awaitsDeliveries(consumer int, r rest, working periods, b *blocker.Blocker) bool {
	c, prefetch := &l.h.Consumers[consumer], l.prefetchOf(consumer)
	done := max((working.length()-r.total)/max(c.Process, 1), 1)
	if prefetch == 0 || r.pauses < max(20, int(done)/prefetch/2) || r.longest.to-r.longest.from > r.total/3 || r.unasked > r.total/2 {
		return false
	}
	const precision = 100 * sim.Microsecond
	b.Text = i18n.Textf("%s also waits %s on average for each message, which the prefetch count holds back until the queue has an acknowledgement",
		c.Name, blocker.Duration(max(r.total/done/precision, 1)*precision))
	b.Setting, b.Value = prefetchSetting, strconv.Itoa(prefetch)
	return true
}

// prefetchOf returns the prefetch count of a RabbitMQ consumer; 0 is no limit.
func (l *lag) prefetchOf(consumer int) int {
	state := l.Driver.ConsumerState(consumer)
	if state.Prefetch < 0 {
		return int(state.Set.Int(models.ConsumerSection, "prefetch"))
	}
	return state.Prefetch
}
