package timeline

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// clientFailure describes what goes wrong with a producer or consumer without being injected.
func (b *builder) clientFailure(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	switch e.Kind {
	case "group-member-expired":
		member, why, _ := strings.Cut(e.Text, " ")
		if b.isDeposed(e.Host, e.At) || b.isFormerCoordinator(e.Host, e.Partition, e.At) {
			break
		}
		if why == "" {
			out.text = i18n.Textf("the session of %s expires, and it is evicted from group %s", member, e.Partition)
			out.repeats, out.because = out.text.En, b.missedHeartbeats(member, e)
			if !out.because.IsZero() {
				out.weight = relevant // it needs an explanation, which only its consequences are worth
			}
		} else {
			out.text = i18n.Textf("%s does not complete the rebalance in time and is evicted from group %s",
				member, e.Partition)
		}
	case "poll-timeout":
		out.text = i18n.Textf("%s does not call poll() within max.poll.interval.ms=%s and is evicted from group %s",
			e.Host, e.Text, e.Partition)
		if len(e.About) > 0 && e.About[0] != "" {
			out.text = i18n.Textf("%s does not call poll() within max.poll.interval.ms=%s and stops reading; as a static member, it sends no LeaveGroup request",
				e.Host, e.Text)
		}
	case "partitions-discovered":
		out.kind, out.weight = result.MomentReads, incidental
		out.text = i18n.Textf("%s, the leader of group %s, finds new partitions of %s and starts a rebalance", e.Host, e.Partition, e.Text)
	case "metadata-discarded":
		if b.waitsForRebalance(e.Partition, e.At) {
			out.kind, out.weight = result.MomentReads, notable
			out.text = i18n.Textf("%s gets no metadata from any broker and discards what it has (metadata.recovery.strategy=rebootstrap); as the leader of group %s, it will start a rebalance because of that",
				e.Host, e.Partition)
		}
	case "member-silent", "stale-member-silent":
		g := b.gather(i, func(o runview.Event) bool { return o.Partition == e.Partition && slices.Equal(o.About, e.About) })
		who := names(e.About)
		if e.Kind != "member-silent" {
			who = i18n.Textf("an earlier connection of %s", who)
		}
		out.weight = relevant
		out.text = i18n.Pluralf(len(g.hosts), "%s removes %s from group %s after %s s of silence", "%s remove %s from group %s after %s s of silence",
			names(g.hosts), who, e.Partition, e.Text)
	case "heartbeat-timeout":
		out.repeats = e.Kind + names(e.About).En
		out.text = i18n.Textf("%s closes the connection of %s after missed heartbeats", e.Host, names(e.About))
	case "consumer-timeout":
		out.repeats = e.Kind + names(e.About).En // the consumer may connect to another node each time
		out.text = i18n.Textf("%s closes the channel of %s, which did not acknowledge a delivery within consumer_timeout",
			e.Host, names(e.About))
		check := i18n.T("checked once a minute")
		if models.CompareVersions(b.run.Settings.Version(), "4.3") >= 0 {
			check = i18n.T("simulated as before 4.3, with a check once a minute; the real broker cancels the consumer as soon as the timeout expires")
		}
		out.text = annotate(out.text, check)
	case "consumer-cancelled":
		g := b.gather(i, nil)
		out.kind, out.weight = result.MomentNoticed, incidental
		out.text = i18n.Textf("the broker cancels the subscription of %s to %s (basic.cancel)", names(g.hosts), b.partitions(g.partitions))
	case "consumer-stuck":
		out.text = i18n.Textf("%s cannot continue: %s", e.Host, e.Message)
	case "transaction-aborted":
		id, _, _ := strings.Cut(e.Text, " ")
		out.text = annotate(i18n.Textf("the coordinator finds at a periodic check that the transaction of %s has exceeded transaction.timeout.ms, and aborts it", id),
			b.timer(models.Broker, "transaction.abort.timed.out.transaction.cleanup.interval.ms"))
		if b.abortFails(i, id) {
			out.text = i18n.Textf("the coordinator tries to abort the transaction of %s, which has exceeded transaction.timeout.ms, but its write to the transaction log fails", id)
		}
	case "offsets-expired":
		g := b.gather(i, func(o runview.Event) bool { return o.Text == e.Text })
		out.text = i18n.Textf("the committed offsets of group %s for %s expire (offsets.retention.minutes)",
			e.Text, names(g.partitions))
	case "offset-reset":
		g := b.gather(i, func(o runview.Event) bool { return o.Host == e.Host })
		out.kind = result.MomentReads
		out.text = i18n.Textf("%s has no valid offset for %s and applies auto.offset.reset=%s",
			e.Host, names(g.partitions), e.Text)
		if len(e.About) > 2 {
			out.text = i18n.Textf("%s finds that its next records in %s have been deleted (OFFSET_OUT_OF_RANGE), and applies auto.offset.reset=%s",
				e.Host, names(g.partitions), e.Text)
		}
	case "offset-moved":
		b.gather(i, func(o runview.Event) bool { return o.Host == e.Host })
		out.text = i18n.Textf("the offset of %s is out of range on %s, and the broker resets it",
			e.Host, b.partitions([]string{e.Partition}))
	case "reads-from":
		out.kind, out.weight, out.text = result.MomentReads, notable, b.source(e)
		if b.run.Model == "rocketmq" && !out.text.IsZero() && b.run.RoleAt(e.Text, e.At) == "slave" && b.returnsAtOnce(i) {
			out.text = i18n.Textf("%s receives messages from the slave %s, and then returns to the master", e.Host, e.Text)
		}
	}
	return out
}

// waitsForRebalance reports whether a rebalance holds up a group's reads after a time, and no member has left to cause it.
func (b *builder) waitsForRebalance(group string, at sim.Time) bool {
	next := slices.IndexFunc(b.run.Events, func(e runview.Event) bool {
		return e.At > at && e.Partition == group && (e.Kind == "group-rebalance" || strings.HasPrefix(e.Kind, "group-member-"))
	})
	if next < 0 || b.run.Events[next].Kind != "group-rebalance" {
		return false
	}
	return b.result != nil && slices.ContainsFunc(b.result.Incidents, func(in result.Incident) bool {
		return in.Subscriber == group && slices.ContainsFunc(in.Reasons, func(r result.Reason) bool { return r.Blocker == "rebalance" && timeOf(r.To) > at })
	})
}

// missedHeartbeats says why a session expires when it does, unless the member has simply been down for that long.
func (b *builder) missedHeartbeats(member string, expiry runview.Event) i18n.Text {
	if b.run.External {
		return i18n.Text{}
	}
	timer := b.timer(models.ConsumerSection, "session.timeout.ms")
	if b.timer(models.ConsumerSection, "group.protocol").En == "group.protocol=consumer" {
		timer = b.timer(models.Broker, "group.consumer.session.timeout.ms")
	}
	session := milliseconds(timer) // if it is 0, no earlier event counts
	var died, loaded, joined i18n.Text
	rejoined := false
	for _, e := range slices.Backward(b.run.Events) {
		switch {
		case e.At < 0 || e.At >= expiry.At:
		case e.Host == member && b.isAssignment(e):
			rejoined = rejoined || expiry.At-e.At > session // a later one does not end the session that expires now
		case e.Host == member && (e.Kind == "process-died" || e.Kind == "host-down") && expiry.At-e.At > session/2:
			if expiry.At-e.At <= session+simultaneous || died.IsZero() && !rejoined { // the earliest one within the session
				if died = clock(seconds(e.At)); strings.Contains(e.Text, ": stopped") {
					died = i18n.Textf("%s without the coordinator having handled a LeaveGroup request", died)
				}
			}
		case e.Host == expiry.Host && e.Kind == "leader-elected" && strings.HasPrefix(e.Partition, "__consumer_offsets") &&
			max(expiry.At-e.At-session, session-(expiry.At-e.At)) < 2*simultaneous:
			if died.IsZero() || expiry.At-e.At-session < simultaneous/2 { // else a heartbeat came before the process ended
				loaded = clock(seconds(e.At))
			}
		case e.Host == expiry.Host && e.Partition == expiry.Partition && (e.Kind == "group-rebalance" || e.Kind == expiry.Kind) &&
			max(expiry.At-e.At-session, session-(expiry.At-e.At)) < simultaneous/10:
			joined = clock(seconds(e.At))
		}
	}
	var why i18n.Text
	switch down := b.isStopped(member, expiry.At); {
	case !down && !died.IsZero():
		why = i18n.Textf("this is the session of the process that ended at %s; the restarted consumer is a new member", died)
	case !down:
		why = i18n.Textf("the group coordinator, %s, has handled no heartbeat of %s in time", expiry.Host, member)
		switch action := b.linkFault(member, expiry.Host, expiry.At-session+simultaneous, expiry.At); {
		case action == "partition":
			why = i18n.Textf("a network partition keeps the heartbeats of %s from the group coordinator, %s", member, expiry.Host)
		case action != "":
			why = i18n.Textf("%s, during %s between them", why, networkNouns[action])
		case b.faultHolds(expiry.Host, expiry.At-simultaneous, func(f *faults.Window) bool { return f.Action == "pause" }):
			why = i18n.Textf("%s, because the coordinator was frozen", why)
		case b.faultHolds(expiry.Host, expiry.At-simultaneous, func(f *faults.Window) bool { return f.Action == "disk-stall" }):
			why = i18n.Textf("%s, while the coordinator's disk was stalled", why)
		}
	}
	if !loaded.IsZero() {
		why = chain(semicolon, why, i18n.Textf("the timeout began again when %s loaded the group as its coordinator at %s", expiry.Host, loaded))
	} else if !joined.IsZero() && !died.IsZero() && !strings.HasPrefix(died.En, joined.En) {
		why = chain(semicolon, why, i18n.Textf("the timeout began again with the rebalance at %s", joined))
	}
	if why.IsZero() {
		return why
	}
	return annotate(why, timer)
}

// linkFault returns the action of a fault that has affected a client's traffic to a server for all of a period, or "".
func (b *builder) linkFault(client, server string, from, to sim.Time) (action string) {
	between := func(sides [2][]string) bool {
		return slices.Contains(sides[0], client) && slices.Contains(sides[1], server) || slices.Contains(sides[1], client) && slices.Contains(sides[0], server)
	}
	for _, f := range b.run.Faults {
		if action != "partition" && f.From <= from && to <= f.To && slices.ContainsFunc(f.Sides, between) &&
			f.Spec != nil && slices.Contains([]string{"", "all", "client"}, f.Spec.Port) {
			action = f.Action
		}
	}
	return action
}

// slowClose explains why a Kafka consumer that ends in event i has taken long to shut down, if it has.
func (b *builder) slowClose(i int) i18n.Text {
	end := b.run.Events[i]
	for _, e := range slices.Backward(b.run.Events[:i]) {
		if e.Host == end.Host && (e.Kind == "close-begun" || e.Kind == "process-died") {
			if e.Kind == "process-died" || end.At-e.At < 2*simultaneous {
				break
			}
			return i18n.Textf("its close() began at %s, and waited for the group coordinator to answer a commit or a JoinGroup request", clock(seconds(e.At)))
		}
	}
	return i18n.Text{}
}

// withUnusedPartitions adds to the addition of Kafka partitions that they make no difference in this run.
func (b *builder) withUnusedPartitions(text i18n.Text, f *faults.Window) i18n.Text {
	if f.Action != "add-partitions" || !f.OK || b.run.Model != "kafka" || b.run.External || b.result == nil {
		return text
	}
	last := f.Op.Topic + "-" + strconv.Itoa(f.Op.Partitions-1)
	timer := b.timer(models.ConsumerSection, "metadata.max.age.ms")
	if milliseconds(timer) < b.run.Duration-f.From ||
		slices.ContainsFunc(b.run.Events, func(e runview.Event) bool { return b.isAssignment(e) && slices.Contains(e.About, last) }) {
		return text
	}
	return annotate(i18n.Textf("%s; no consumer reads the added ones in this run, because clients notice them only when they refresh their metadata", text), timer)
}

// milliseconds returns the value of a timer; 0 if the clients differ in it.
func milliseconds(timer i18n.Text) sim.Time {
	_, value, _ := strings.Cut(timer.En, "=")
	ms, _ := strconv.Atoi(value)
	return sim.Time(ms) * sim.Millisecond
}

// isStopped reports whether a fault or an operator keeps a client from running at a time.
func (b *builder) isStopped(client string, at sim.Time) bool {
	paused := false
	for _, f := range b.run.Faults {
		if (f.Action == "pause-client" || f.Action == "resume-client") && f.From <= at && slices.Contains(f.Hosts, client) {
			paused = f.Action == "pause-client"
		}
	}
	for _, e := range b.run.Events {
		if e.Host == client && e.At <= at && (e.Kind == "host-down" || e.Kind == "host-up") {
			paused = e.Kind == "host-down"
		}
	}
	return paused || b.faultHolds(client, at, func(f *faults.Window) bool { return stopsHost(f) || f.Action == "pause" })
}

// isFormerCoordinator reports whether another Kafka broker had taken over a group by a time.
func (b *builder) isFormerCoordinator(host, group string, at sim.Time) bool {
	for _, e := range slices.Backward(b.run.Events) {
		if e.At <= at && e.Kind == "leader-elected" && e.Partition == b.run.Offsets[group] {
			return e.Host != host
		}
	}
	return false
}

// isDeposed reports whether the cluster has given up a Kafka broker at a time. What it decides then has no effect.
func (b *builder) isDeposed(host string, at sim.Time) (deposed bool) {
	for _, e := range b.run.Events {
		if e.At >= 0 && e.At <= at && e.Host == host {
			switch e.Kind {
			case "session-expired", "broker-fenced":
				deposed = true
			case "broker-registered", "leader-elected", "process-ready":
				deposed = false
			}
		}
	}
	return deposed
}

// source describes a consumer that starts to read from a replica, or returns from it to the master.
func (b *builder) source(e runview.Event) i18n.Text {
	key, server := e.Host+" "+e.Partition, e.Text
	previous := b.sources[key]
	switch role := b.run.RoleAt(server, e.At); {
	case server == previous:
	case b.run.Model == "kafka":
		b.sources[key] = server
		return i18n.Textf("%s fetches %s from the follower %s", e.Host, e.Partition, server)
	case role == "slave":
		b.sources[key] = server
		return i18n.Textf("%s reads from the slave %s", e.Host, server)
	case previous != "":
		delete(b.sources, key)
		return i18n.Textf("%s reads from the master %s again", e.Host, server)
	}
	return i18n.Text{}
}

// returnsAtOnce reports whether the consumer that reads from a slave in event i reads from the master a moment later.
// It then merges the events of that moment.
func (b *builder) returnsAtOnce(i int) bool {
	first := b.run.Events[i]
	var later []int
	for j := i + 1; j < len(b.run.Events) && b.run.Events[j].At-first.At < simultaneous; j++ {
		if e := b.run.Events[j]; e.Kind == first.Kind && e.Host == first.Host && e.Partition == first.Partition {
			later = append(later, j)
		}
	}
	if b.ongoing || len(later) == 0 || b.run.RoleAt(b.run.Events[later[len(later)-1]].Text, first.At) != "master" {
		return false
	}
	for _, j := range later {
		b.merged[j] = true
	}
	delete(b.sources, first.Host+" "+first.Partition)
	return true
}

// initialSources tells which RocketMQ consumers already read from a slave when the load begins.
func (b *builder) initialSources(since sim.Time) {
	if since != 0 || b.run.Model != "rocketmq" {
		return
	}
	setup := b.run.Events[:sort.Search(len(b.run.Events), func(i int) bool { return b.run.Events[i].At >= 0 })]
	for i, e := range setup {
		if e.Kind != "reads-from" || slices.ContainsFunc(setup[i+1:], func(o runview.Event) bool {
			return o.Kind == e.Kind && o.Host == e.Host && o.Partition == e.Partition
		}) {
			continue
		}
		if text := b.source(e); !text.IsZero() {
			b.add(entry{host: e.Host, kind: result.MomentReads, weight: notable, text: text})
		}
	}
}

// isAssignment reports whether an event says which partitions a consumer reads from now on.
func (b *builder) isAssignment(e runview.Event) bool {
	return e.Kind == "queues-assigned" || e.Kind == "consumer-assigned" && b.run.Model == "kafka"
}

// initialShares notes which consumer reads what at a time, and tells it if a group has several members.
func (b *builder) initialShares(at sim.Time) {
	shares := map[string][]string{}
	var consumers []string
	for _, e := range b.run.Events {
		if e.At < at && b.isAssignment(e) {
			shares[e.Host], consumers = e.About, appendNew(consumers, e.Host)
		}
	}
	text, _ := b.describeShares("%s reads %s", consumers, shares)
	several := false
	for _, s := range b.run.Streams {
		for _, g := range s.Consumers {
			several = several || g.Count > 1 || len(s.Consumers) > 1
		}
	}
	if at == 0 && several && len(consumers) > 1 {
		weight := relevant
		if len(b.run.Faults) == 0 {
			weight = notable
		}
		b.add(entry{host: consumers[0], kind: result.MomentReads, weight: weight, text: text})
	}
}

// rebalance adds the assignments that follow event i without a pause, if they differ from those told before.
func (b *builder) rebalance(i int) {
	events := b.run.Events
	if !b.isAssignment(events[i]) {
		return
	}
	shares := map[string][]string{}
	var consumers []string
	last := i
	for j := i; j < len(events) && events[j].At-events[last].At < simultaneous; j++ {
		if e := events[j]; b.isAssignment(e) {
			last, b.merged[j] = j, true
			shares[e.Host], consumers = e.About, appendNew(consumers, e.Host)
		}
	}
	at := events[last].At
	before := b.rivals(consumers, at)
	text, changed := b.describeShares("%s is assigned %s", consumers, shares)
	if !changed {
		return
	}
	e := entry{at: at, host: consumers[0], kind: result.MomentReads, weight: relevant, text: i18n.Textf("rebalance: %s", text)}
	rivals := without(b.rivals(consumers, at), before)
	if len(rivals) > 0 {
		e.text = i18n.Textf("%s, although some of these queues are still assigned to %s", e.text, names(rivals))
	}
	// Of shares that overlap, the largest one is out of step.
	widest := slices.MaxFunc(consumers, func(x, y string) int { return len(shares[x]) - len(shares[y]) })
	overlaps := len(rivals) > 0 && len(consumers) == 1 || len(without(consumers, without(consumers, b.rivals([]string{widest}, at)))) > 0
	for _, c := range consumers {
		if e.because.IsZero() {
			e.because = b.division(c, events[i].At, at, overlaps && c == widest)
		}
	}
	if b.recreated < 0 && slices.ContainsFunc(consumers, func(c string) bool { return slices.ContainsFunc(shares[c], b.isUndeclared) }) {
		b.recreated, e.weight = at, essential
		e.because = i18n.T("a broker did not have the topic and created it automatically, with the default number of queues")
	}
	e.repeats, e.rebalance = e.text.En, true
	b.add(e)
}

// division says how a RocketMQ consumer arrived at the last share that it took in a period, if it is not a member in the
// list that it used, or if that share overlaps with another.
func (b *builder) division(consumer string, from, to sim.Time, overlaps bool) (why i18n.Text) {
	for _, e := range b.run.Events {
		if e.Kind != "queues-divided" || e.Host != consumer || e.At < from || e.At > to {
			continue
		}
		switch queues, members, unlisted := e.About[0], e.About[1], e.About[2] == "true"; {
		case unlisted:
			why = i18n.Textf("%s asked %s for the members of its group and was not in the list; a broker adds a member when it receives its heartbeat", consumer, e.Text)
		case b.exceedsGroup(consumer, members):
			why = i18n.Textf("%s listed %s members, more than the group has: it counts connections, and still has an old one of a consumer", e.Text, members)
		case !overlaps:
			why = i18n.Text{}
		case members == "1":
			why = i18n.Textf("each consumer computes its own share, and %s listed %s as the only member of the group", e.Text, consumer)
		default:
			why = i18n.Textf("each consumer computes its own share at its own time; %s divided the %s queues of its route among the %s members that %s listed",
				consumer, queues, members, e.Text)
		}
	}
	return why
}

// exceedsGroup reports whether a number of members is more than the group of a consumer has.
func (b *builder) exceedsGroup(consumer, members string) bool {
	n, _ := strconv.Atoi(members)
	for _, other := range b.run.HostsOf(runview.Client) {
		if b.run.Groups[other] == b.run.Groups[consumer] {
			n--
		}
	}
	return n > 0
}

// isUndeclared reports whether a RocketMQ queue exists although neither the scenario nor an operator asked for it.
func (b *builder) isUndeclared(queue string) bool {
	_, name, _ := strings.Cut(queue, "/")
	dash := strings.LastIndexByte(name, '-')
	n, _ := strconv.Atoi(name[dash+1:])
	return dash > 0 && !b.run.External &&
		slices.ContainsFunc(b.run.Streams, func(s models.Stream) bool { return s.Name == name[:dash] && n >= s.Partitions }) &&
		!slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool { return f.Action == "add-partitions" })
}

// rivals returns the other running members of RocketMQ groups that were last said to read a queue of these consumers.
func (b *builder) rivals(consumers []string, at sim.Time) (rivals []string) {
	if b.run.Model != "rocketmq" || b.run.External {
		return nil
	}
	for _, other := range without(b.run.HostsOf(runview.Client), consumers) {
		theirs := strings.Fields(b.shares[other])
		if slices.ContainsFunc(consumers, func(c string) bool {
			return b.run.Groups[c] == b.run.Groups[other] && len(without(theirs, strings.Fields(b.shares[c]))) < len(theirs)
		}) && !b.isStopped(other, at) && !b.endedSinceAssignment(other, at) {
			rivals = append(rivals, other)
		}
	}
	return rivals
}

// maxConsumers is how many consumers an entry lists with their partitions.
const maxConsumers = 6

func (b *builder) describeShares(format i18n.Msg, consumers []string, shares map[string][]string) (text i18n.Text, changed bool) {
	slices.Sort(consumers)
	var idle []string
	reading := 0
	for _, c := range consumers {
		share := strings.Join(shares[c], " ")
		changed = changed || b.shares[c] != share
		if b.shares[c] = share; share == "" {
			idle = append(idle, c)
			continue
		}
		if reading++; reading <= maxConsumers {
			text = chain(semicolon, text, i18n.Textf(format, b.member(c), b.partitions(shares[c])))
		}
	}
	if reading > maxConsumers {
		text = i18n.Textf("%d consumers share the partitions", reading)
	}
	if len(idle) > 0 {
		text = chain(semicolon, text, i18n.Pluralf(len(idle), "%s is assigned nothing", "%s are assigned nothing", names(idle)))
	}
	return text, changed
}

// endedSinceAssignment reports whether the process of a consumer that got its last assignment has ended by a time.
func (b *builder) endedSinceAssignment(consumer string, at sim.Time) (ended bool) {
	for _, e := range b.run.Events {
		if e.Host == consumer && e.At <= at && (e.Kind == "process-died" || b.isAssignment(e)) {
			ended = e.Kind == "process-died"
		}
	}
	return ended
}

// member names a consumer, with its group if the run has several.
func (b *builder) member(consumer string) i18n.Text {
	group := b.run.Groups[consumer]
	for _, other := range b.run.HostsOf(runview.Client) {
		if g := b.run.Groups[other]; g != "" && g != group && !strings.Contains(group, consumer) {
			return annotate(i18n.Raw(consumer), b.subscriber(group))
		}
	}
	return i18n.Raw(consumer)
}

// abortFails reports whether the abort of a transaction that event i begins is not completed.
func (b *builder) abortFails(i int, id string) bool {
	for _, e := range b.run.Events[i+1:] {
		if strings.HasPrefix(e.Kind, "transaction-abort") && strings.HasPrefix(e.Text, id+" ") {
			return e.Kind == "transaction-abort-failed"
		}
	}
	return false
}
