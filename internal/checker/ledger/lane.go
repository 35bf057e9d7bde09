package ledger

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	// distantPast and distantFuture lie outside every run, and their difference does not overflow.
	distantPast   sim.Time = -1 << 61
	distantFuture sim.Time = 1 << 61

	noMessage = ^sim.MsgID(0) // stands for a send that never began

	// maxWaits bounds the waits with which one stall is compared.
	maxWaits = 10_000
)

// operation is one message that waits for its acknowledgement or its delivery.
type operation struct {
	begin, end sim.Time
	// blocked is until when the operation shows the lane to be blocked: its end, or the success of a later one.
	blocked sim.Time
	id      sim.MsgID
	client  int32 // the producer, or the consumer that received the message; -1 if none did
	served  bool  // it ended with an acknowledgement or a delivery
	bad     bool  // it was not served, or not in time
	weak    bool  // it is bad only because its acknowledgement was a weak one
	retried bool  // the application has failed to process the message before
	delayed bool  // it came from a retry topic
	parked  bool  // it was still in a retry topic when the run ended
	aside   bool  // it came from a retry topic while its own partition could not be read
	dropped bool  // its producer died while it was waiting
	echo    bool  // it counts on another lane, and only shows this one to be blocked too
}

// lane is the traffic of one producer or subscriber on one partition. It finds the runs of bad operations: those that
// follow each other, or are less than the limit apart, in the order in which they began to wait.
type lane struct {
	side   result.Side
	owner  int // the producer or the group
	part   uint32
	stream int
	limit  sim.Time // the SLO plus the waits that the workload asks for

	// For reads: when the subscriber started and the load ended, and Ledger.busy if its consumers take time to process a message.
	joined, loadEnd sim.Time
	busy            func(consumer int32, from, to sim.Time) bool
	unreachable     func(group int, part uint32, from, to sim.Time) sim.Time // Run.Unreachable
	// Also for reads: when the application failed to process a message, and when those were acknowledged that were lost
	// or expired before any delivery.
	failures, vanished []sim.Time
	expired            []sim.Time // those of vanished that the broker deleted by its retention rules, and skipped ones
	lost               []sim.Time // those of vanished that a failure took
	splitOff           []sim.Time // those of lost that waited on the other side of a split brain until it discarded them
	unstored           []sim.Time // like vanished, for those that may never have been stored
	served             []sim.Time // of all first deliveries, in a run that may have vanished or expired ones

	// For writes: writer.queued.
	queued func(due, from, to sim.Time) bool
	// Also for writes: writer.nextDue and writer.isBreak.
	nextDue     func(after sim.Time) sim.Time
	isBreak     func(from, to sim.Time) bool
	unrecovered bool // see writer.isUnrecovered

	failing      bool     // the last operation was not served
	failingSince sim.Time // when the first one began after the last that was

	traffic int64
	spans   []span
	pauses  []span // the stalls that were too short for their run to be downtime

	lastSuccess sim.Time // before the current run
	lastClient  int32
	run         []operation // from the first bad operation on
	lastBad     sim.Time    // when the last bad one of them began
	waited      sim.Time    // until when any bad operation has waited
	stragglers  []sim.Time  // the successes of earlier runs that may fall into later ones, in order
	unowed      []sim.Time  // further successes: deliveries of messages from before a new group subscribed
}

// span is a period in which one lane was down, degraded or lagging.
type span struct {
	lane     *lane
	kind     result.IncidentKind
	from, to sim.Time
	// The lane worked at before and again at after. With little traffic they are far from the span's own ends.
	before, after sim.Time
	blocked       sim.Time // of a stall: when its last wait ended, which is before to if that was a failure
	oldest        sim.Time // of a stall: the age, at its end, of the first message that it held up
	open          bool
	absent        bool     // its client was away, so no message need show it; see markAbsent
	trickle       int64    // successes within downtime
	pause         sim.Time // with a trickle: the longest period without any success
	impact
}

// impact sums up bad operations.
type impact struct {
	messages, failed int64
	weak             int64    // see operation.weak
	wait             sim.Time // the longest
	worst            operation
}

func (i *impact) add(o impact) {
	if i.messages == 0 || (o.messages > 0 && o.wait > i.wait) {
		i.wait, i.worst = o.wait, o.worst
	}
	i.messages += o.messages
	i.failed += o.failed
	i.weak += o.weak
}

// mostlyWeak reports whether most of the messages were in time, but weakly acknowledged. That is no aftermath of a stall.
func (i *impact) mostlyWeak() bool { return 2*i.weak > i.messages }

// until is when the wait for a message ended, as far as it says anything about the lane.
func (o *operation) until() sim.Time {
	if o.served {
		return o.end
	}
	return o.blocked
}

func (s *span) count(o *operation) {
	one := impact{messages: 1, wait: o.end - o.begin, worst: *o}
	if !o.served && s.lane.side == result.WriteSide {
		one.failed, one.wait = 1, o.blocked-o.begin
	}
	if o.weak {
		one.weak = 1
	}
	if o.echo {
		one.messages, one.failed = 0, 0
	}
	s.add(one)
}

// add takes the next operation, in the order in which they began.
func (n *lane) add(o operation) {
	if !o.echo || n.traffic == 0 {
		n.traffic++
	}
	if !o.served && !n.failing {
		n.failingSince = o.begin
	}
	n.failing = !o.served
	if len(n.run) > 0 && n.isBreak != nil && o.begin-n.waited > n.limit && n.isBreak(n.waited, o.begin) {
		n.endRun(false) // no send has suffered meanwhile, whatever the state of the partition was
	}
	switch {
	case o.bad:
		n.run, n.lastBad, n.waited = append(n.run, o), o.begin, max(n.waited, o.end)
	case len(n.run) == 0:
		n.lastSuccess, n.lastClient = o.end, o.client
	default:
		n.run = append(n.run, o)
		if o.begin-n.lastBad >= n.limit {
			n.endRun(false)
			n.lastSuccess, n.lastClient = o.end, o.client
		}
	}
}

// endsUnserved reports whether the last operation of a lane has failed, or is still waiting.
func (n *lane) endsUnserved() bool { return len(n.run) > 0 && !n.run[len(n.run)-1].served }

// close ends the last run, which is open if the lane never recovered.
func (n *lane) close(open bool) {
	if len(n.run) > 0 {
		n.endRun(open)
	}
	n.run = nil
	slices.Sort(n.vanished)
	slices.Sort(n.served)
	slices.Sort(n.lost)
	slices.Sort(n.splitOff)
	n.mergeBriefStalls()
	n.backdate()
	n.addVainWaits(n.expired, n.mostlyUnreachable)
	n.addVainWaits(n.vanished, n.keepsFailing)
	n.vanished = slices.Sorted(slices.Values(append(n.vanished, n.unstored...))) // one that was overdue in a backlog had been stored
	n.addLostBacklogs()
	n.addVainWaits(n.splitOff, func(from, to sim.Time) bool { return to-from >= longStall*n.limit })
	if k := len(n.served); k > 0 { // no later delivery shows how long the last messages waited before they were lost
		if last, _ := slices.BinarySearch(n.lost, n.served[k-1]+1); !n.lostTogether(n.lost[last:]) {
			n.addVainWaits(n.lost[last:], n.mostlyUnreachable)
		}
	}
}

// mostlyUnreachable reports whether a failure kept the subscriber from reading the lane for most of a period.
func (n *lane) mostlyUnreachable(from, to sim.Time) bool {
	return n.unreachable != nil && n.unreachable(n.owner, n.part, from, to) >= mostOf(to-from)
}

// keepsFailing reports whether the application failed to process messages in each quarter of a long period.
func (n *lane) keepsFailing(from, to sim.Time) bool {
	quarter := (to - from) / 4
	for i := range sim.Time(4) {
		if k, _ := slices.BinarySearch(n.failures, from+i*quarter); k == len(n.failures) || n.failures[k] > from+(i+1)*quarter {
			return false
		}
	}
	return to-from >= longStall*n.limit
}

// addVainWaits adds the stalls in which only messages waited that were never delivered, given by their acknowledgements.
func (n *lane) addVainWaits(acked []sim.Time, blocked func(from, to sim.Time) bool) {
	for rest := acked; len(rest) > 0; {
		s := span{lane: n, kind: result.Down, from: rest[0], to: rest[len(rest)-1], before: rest[0], after: distantFuture, open: true}
		if next, _ := slices.BinarySearch(n.served, rest[0]); next < len(n.served) {
			s.to, s.after, s.open = n.served[next], n.served[next], false
		}
		waited, _ := slices.BinarySearch(rest, s.to+1)
		s.impact = impact{messages: int64(waited), wait: s.to - s.from, worst: operation{id: noMessage, client: -1}}
		told := slices.ContainsFunc(n.spans, func(o span) bool { return o.from < s.to && s.from < o.to })
		if !told && s.wait > n.limit && blocked(s.from, s.to) {
			n.spans = append(n.spans, s)
		}
		rest = rest[waited:]
	}
}

// addLostBacklogs adds the stalls that began with a backlog of which nothing was left when they ended, if they did.
func (n *lane) addLostBacklogs() {
	rest := n.vanished
	for i := 1; i <= len(n.served) && len(rest) > 0 && n.unreachable != nil; i++ {
		from, to, after := n.served[i-1], n.loadEnd, distantFuture
		if i < len(n.served) {
			to, after = n.served[i], n.served[i]
		}
		overdue, _ := slices.BinarySearch(rest, from-n.limit)
		if to-from <= n.limit || overdue == 0 {
			continue
		}
		waited, _ := slices.BinarySearch(rest, to)
		lagged := slices.ContainsFunc(n.spans, func(o span) bool { return o.kind == result.Lagging && o.to == from })
		if !lagged || n.lostTogether(rest[:waited]) || !n.mostlyUnreachable(from, to) {
			continue
		}
		if k := slices.IndexFunc(n.spans, func(o span) bool { return o.from < to && from < o.to && o.kind == result.Down }); k >= 0 {
			n.spans[k].from = min(n.spans[k].from, from) // later messages show only its end
		} else {
			lost := impact{messages: int64(waited), wait: to - from, worst: operation{id: noMessage, client: -1}}
			n.spans = append(n.spans, span{lane: n, kind: result.Down, from: from, to: to, before: from, after: after, open: after != to, impact: lost})
			rest = rest[waited:]
		}
	}
}

// backdate moves the start of a stall to the first message that waited in it and then vanished. A consumer that is cut
// off with a leader, or is down while messages expire, is stalled for longer than the surviving messages show. One
// burst of deliveries in between is a trickle; deliveries over a longer period make two stalls of it.
func (n *lane) backdate() {
	floor := distantPast
	var earlier []span
	for i := range n.spans {
		s := &n.spans[i]
		end, _ := slices.BinarySearch(n.vanished, s.from)
		until, _ := slices.BinarySearch(n.served, s.from+1)
		from, first, between := s.from, end, n.served[:0]
		for k := end - 1; s.kind == result.Down && k >= 0 && n.vanished[k] >= floor; k-- {
			if since, _ := slices.BinarySearch(n.served, n.vanished[k]+1); (until-since)*trickle < end-k {
				from, first, between = n.vanished[k], k, n.served[since:until]
			}
		}
		if n.lostTogether(n.vanished[first:end]) {
			from, between = s.from, nil
		}
		if len(between) == 0 || between[len(between)-1]-between[0] < n.limit {
			s.from, s.before, s.trickle = from, min(s.before, from), s.trickle+int64(len(between))
		} else if to := between[0]; to-from > n.limit {
			waited, _ := slices.BinarySearch(n.vanished, to)
			lost := impact{messages: int64(waited - first), wait: to - from, worst: operation{id: noMessage, client: -1}}
			earlier = append(earlier, span{lane: n, kind: result.Down, from: from, to: to, before: from, after: to, impact: lost})
		}
		floor = s.to
	}
	n.spans = append(n.spans, earlier...)
}

// lostTogether reports whether some vanished messages were all lost, and acknowledged within the limit of each other. They
// are what a failure cut off the end of a log, and nothing shows that any of them waited.
func (n *lane) lostTogether(acked []sim.Time) bool {
	return len(acked) > 0 && acked[len(acked)-1]-acked[0] <= n.limit &&
		!slices.ContainsFunc(acked, func(t sim.Time) bool { _, lost := slices.BinarySearch(n.lost, t); return !lost })
}

// mergeBriefStalls makes one degraded period of brief write stalls that follow each other closely and fail no send.
func (n *lane) mergeBriefStalls() {
	brief := func(s *span) bool {
		return n.side == result.WriteSide && s.kind == result.Down && s.to-s.from <= briefStall && s.failed == 0 && !s.open
	}
	for i := 0; i < len(n.spans); i++ {
		s, last := &n.spans[i], n.spans[i]
		for i+1 < len(n.spans) && brief(&last) && brief(&n.spans[i+1]) && n.spans[i+1].from-last.to <= 2*(last.to-last.from) {
			last = n.spans[i+1]
			s.kind, s.to, s.trickle = result.Degraded, last.to, 0
			s.add(last.impact)
			n.spans = slices.Delete(n.spans, i+1, i+2)
		}
	}
}

// endRun divides a run into the stalls that are downtime and the rest, which is degraded service or lag.
func (n *lane) endRun(open bool) {
	next := distantFuture
	for i := len(n.run) - 1; i >= 0; i-- {
		o := &n.run[i]
		o.blocked = min(o.end, next)
		if o.served && !o.aside {
			next = o.blocked
		}
	}
	open = n.outlastLastTrickle() || open
	var successes []sim.Time
	for i := range n.run {
		if n.run[i].served && !n.run[i].aside {
			successes = append(successes, n.run[i].end)
		}
	}
	if len(n.unowed) > 0 {
		n.stragglers, n.unowed = append(n.stragglers, n.unowed...), nil
		slices.Sort(n.stragglers)
	}
	// Messages of earlier runs, such as redeliveries, can succeed during this one.
	since, _ := slices.BinarySearch(n.stragglers, n.run[0].begin)
	successes = append(successes, n.stragglers[since:]...)
	slices.Sort(successes)
	n.stragglers = successes
	stalls := n.downtime(n.bridgeTrickles(n.stalls(successes), successes))
	rest, resumed := n.run, distantPast
	var backlog span // the messages of the previous stall that were served after it
	for i := range stalls {
		s := &stalls[i]
		s.open = open && s.after == distantFuture
		k := sort.Search(len(rest), func(k int) bool { return rest[k].begin > s.to })
		var slow []operation
		for j := range rest[:k] {
			if o := &rest[j]; o.bad && (o.blocked > s.from || o.begin >= s.from) {
				s.count(o)
				s.oldest = max(s.oldest, s.to-o.begin)
			} else if o.bad {
				slow = append(slow, *o)
			}
		}
		n.addSlow(slow, resumed, backlog, false)
		if k > 0 && rest[k-1].blocked > s.caughtUp() { // a backlog outlasts the stall
			k = slices.IndexFunc(rest, func(o operation) bool { return o.blocked > s.to })
		}
		backlog = span{lane: n}
		for j := range rest[:k] {
			if o := &rest[j]; o.bad && o.served && !o.delayed && o.end > s.to {
				backlog.count(o)
				backlog.to = max(backlog.to, o.blocked)
			}
		}
		n.spans = append(n.spans, *s)
		if !slices.ContainsFunc(rest[k:], func(o operation) bool { return o.bad && o.blocked > s.caughtUp() }) { // no backlog follows
			n.addSlow(s.leftBehind(rest[:k]), s.to, span{}, false)
		}
		rest, resumed = rest[k:], s.to
	}
	n.addSlow(rest, resumed, backlog, open)
	n.run = n.run[:0]
}

// leftBehind returns the reads of a stall that later ones overtook when it ended, and that waited for long after that.
func (s *span) leftBehind(ops []operation) (late []operation) {
	for _, o := range ops {
		if s.lane.side == result.ReadSide && o.bad && o.served && !o.retried && o.end > s.to+longStall*s.lane.limit {
			late = append(late, o)
		}
	}
	return late
}

// stalls finds the periods in which operations waited or failed and none succeeded for longer than the limit.
func (n *lane) stalls(successes []sim.Time) (out []span) {
	before := n.lastSuccess
	first, begun := 0, 0   // the oldest bad operation that still waits, and the end of those that have begun
	blocked := distantPast // until when any of those waits
	for _, after := range append(successes, distantFuture) {
		for ; begun < len(n.run) && n.run[begun].begin < after; begun++ {
			if o := &n.run[begun]; o.bad && !o.weak {
				blocked = max(blocked, o.blocked)
			}
		}
		for first < begun && (!n.run[first].bad || n.run[first].weak || (n.run[first].blocked <= before && n.run[first].begin < before)) {
			first++
		}
		if first < begun && after-before > n.limit {
			s := span{lane: n, kind: result.Down, from: max(before, n.run[first].begin), before: before, after: after, blocked: min(blocked, after)}
			s.to = blocked
			if after-blocked < n.limit {
				s.to = after
			}
			if s.to-s.from > n.limit || !n.run[first].served {
				out = append(out, s)
			}
		}
		before = max(before, after)
	}
	return out
}

// bridgeTrickles joins stalls between which only a small part of the demand was served.
func (n *lane) bridgeTrickles(stalls []span, successes []sim.Time) (out []span) {
	demand := func(s *span) int {
		begun := func(t sim.Time) int {
			return sort.Search(len(n.run), func(k int) bool { return n.run[k].begin >= t })
		}
		return begun(s.to) - begun(s.from)
	}
	for i := range stalls {
		s := &stalls[i]
		if i > 0 && s.from-stalls[i-1].blocked < n.limit {
			from, _ := slices.BinarySearch(successes, stalls[i-1].after)
			to, _ := slices.BinarySearch(successes, s.before+1)
			if (to-from)*trickle < max(demand(&stalls[i-1]), demand(s)) {
				last := &out[len(out)-1]
				last.pause = max(last.pause, stalls[i-1].to-stalls[i-1].from, s.to-s.from)
				last.to, last.after, last.trickle = s.to, s.after, last.trickle+int64(to-from)
				continue
			}
		}
		out = append(out, *s)
	}
	return out
}

// downtime keeps the stalls that stand out from their run. If every request takes three seconds, a pause of three
// seconds between two responses is the latency of a slow service, not an outage.
func (n *lane) downtime(stalls []span) []span {
	if len(stalls) == 0 {
		return nil
	}
	end := distantPast
	for i := range n.run {
		if o := &n.run[i]; o.bad {
			end = max(end, o.blocked)
		}
	}
	enough := sim.Time(0)
	if n.busy == nil { // else processing explains the waits, and busy tells which pauses it explains
		enough = min((end-n.run[0].begin)/2, unusual(medianWait(n.run)), longStall*n.limit)
	}
	return slices.DeleteFunc(stalls, func(s span) bool {
		if s.trickle == 0 && n.keepsFailing(s.from, s.to) && n.arrivals(&s) > trickle*few { // every message fails
			return false
		}
		enough := enough
		if n.side == result.ReadSide && s.from-s.before > n.limit && s.to-s.from > clearStall*n.limit { // nothing was waiting, so earlier waits say nothing about it
			first := sort.Search(len(n.run), func(i int) bool { return n.run[i].begin >= s.from })
			enough = min(enough, cmp.Or(unusual(medianWait(n.run[first:min(first+maxWaits, len(n.run))])), enough))
		}
		if n.mostlyUnreachable(s.from, s.to) { // slow service does not explain it
			enough = min(enough, clearStall*n.limit, n.limit+briefStall)
		}
		joining := n.side == result.ReadSide && s.from == n.joined && s.to-s.from < longStall*n.limit
		// A trickle that is followed by slow service was the beginning of that service.
		slow := s.trickle > 0 && s.pause < enough && end > s.caughtUp()
		if s.to-s.from < enough {
			n.pauses = append(n.pauses, s)
		}
		return s.to-s.from < enough || slow || joining || n.waitsForRetry(&s) || n.waitsForBusyConsumer(&s) || n.waitsInProducer(&s) ||
			n.waitsLikeOvertaken(&s) || n.endsByOvertaking(&s)
	})
}

// arrivals counts the operations of the run that began during a span.
func (n *lane) arrivals(s *span) int {
	before := func(t sim.Time) int { return sort.Search(len(n.run), func(i int) bool { return n.run[i].begin >= t }) }
	return before(s.to) - before(s.from)
}

// medianWait returns that of the bad operations that were served; 0 if there is none.
func medianWait(ops []operation) sim.Time {
	var waits []sim.Time
	for i := range ops {
		if o := &ops[i]; o.bad && o.served {
			waits = append(waits, o.end-o.begin)
		}
	}
	if len(waits) == 0 {
		return 0
	}
	slices.Sort(waits)
	return waits[len(waits)/2]
}

// waitsLikeOvertaken reports whether a stall is just the last few of many delayed messages, which no later one has
// overtaken only because none was sent.
func (n *lane) waitsLikeOvertaken(s *span) bool {
	if n.side != result.ReadSide {
		return false
	}
	waiting, overtaken := 0, 0
	stranded, alsoStranded := false, 0 // never delivered: one that waits, and how many of the overtaken ones
	for i := range n.run {
		switch o := &n.run[i]; {
		case o.bad && o.begin <= s.to && o.blocked > s.from:
			waiting++
			if waiting > few {
				return false
			}
			stranded = stranded || !o.served
		case o.bad && o.end-o.blocked > n.limit:
			overtaken++
			if !o.served {
				alsoStranded++
			}
		}
	}
	if stranded {
		return alsoStranded > trickle*waiting
	}
	if k := len(n.spans) - 1; k >= 0 && n.spans[k].kind == result.Degraded && n.spans[k].to > s.from { // those of earlier runs still wait
		overtaken += int(n.spans[k].messages)
	}
	return overtaken > 2*waiting && (!n.mostlyUnreachable(s.from, s.to) || (s.from <= n.loadEnd && n.loadEnd-s.from < n.limit))
}

// endsByOvertaking reports whether a brief stall of reads is a chance series of messages that are each delayed: a later one
// ends it, and all of them go on waiting.
func (n *lane) endsByOvertaking(s *span) bool {
	return n.side == result.ReadSide && s.after == s.to && s.to-s.from < longStall*n.limit && !n.mostlyUnreachable(s.from, s.to) &&
		!slices.ContainsFunc(n.run, func(o operation) bool { return o.bad && o.begin <= s.to && o.blocked > s.from && o.end <= s.to+n.limit })
}

// waitsInProducer reports whether the messages of a stall were only waiting for their turn in a slow producer.
func (n *lane) waitsInProducer(s *span) bool {
	i := slices.IndexFunc(n.run, func(o operation) bool { return o.bad && o.blocked > s.from })
	return n.queued != nil && i >= 0 && n.run[i].served && n.queued(n.run[i].begin, s.from, s.to)
}

// waitsForRetry reports whether a stall is the short pause after a message that the application failed to process, or
// holds up nothing but such messages.
func (n *lane) waitsForRetry(s *span) bool {
	k, _ := slices.BinarySearch(n.failures, s.from-n.limit)
	waiting, behind := 0, 0
	for i := range n.run {
		if o := &n.run[i]; o.bad && o.begin <= s.to && o.blocked > s.from {
			waiting++
			if !o.retried || (!o.served && (!o.parked || waiting > few)) {
				behind++
			}
		}
	}
	brief := s.to-s.from < clearStall*n.limit || (s.to-s.from < longStall*n.limit && waiting <= few)
	return ((waiting > 0 && behind == 0) || (brief && k < len(n.failures) && n.failures[k] <= s.to)) &&
		!n.mostlyUnreachable(s.from, s.to)
}

// waitsForBusyConsumer reports whether a stall was spent on a busy consumer: the last one to read before its end, or the first after it.
func (n *lane) waitsForBusyConsumer(s *span) bool {
	fetched := s.after == s.to && n.mostlyUnreachable(s.to-n.limit/2, s.to+n.limit/2) // the message that ends it came before the failure
	if n.busy == nil || (!fetched && n.unreachable != nil &&
		n.unreachable(n.owner, n.part, s.from, s.to) >= min(mostOf(s.to-s.from), max(settling*n.limit, (s.to-s.from)/edgePart))) {
		return false
	}
	previous, next := n.lastClient, int32(-1)
	last, first := distantPast, distantFuture // competing consumers finish messages in any order
	for i := range n.run {
		switch o := &n.run[i]; {
		case o.client < 0:
		case o.end >= s.to && o.end < first:
			next, first = o.client, o.end
		case o.end < s.to && o.end >= last: // it may have let a trickle through
			previous, last = o.client, o.end
		}
	}
	if next < 0 {
		next = previous
	}
	if previous < 0 && next >= 0 && n.unreachable != nil { // the lane's first owner may have passed it on unread
		return n.busy(anyConsumer, s.from, s.to)
	}
	return n.busy(next, s.from, s.to) || (previous >= 0 && previous != next && n.busy(previous, s.from, s.to))
}

// caughtUp is the time until which slow service after a stall still belongs to that stall.
func (s *span) caughtUp() sim.Time { return s.to + briefAfter(s.to-s.from, s.lane.limit) }
