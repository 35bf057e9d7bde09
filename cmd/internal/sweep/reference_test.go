package sweep

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"sort"
	"strings"
	"time"
)

// This file is a second, deliberately simple implementation of the headline figures. It reads nothing but the output of
// --history and shares no code with the ledger.
//
// It does share three rules, so it cannot find a mistake in them: that an
// unconfirmed message begins to wait when its blocked producer resumes, that a synchronous producer's downtime ends when
// it starts on its backlog, and that a long break in its use of a partition ends its downtime. The wide scenario of RocketMQ
// with seed 300392 has shown a disagreement.

// historyEntry is one line of --history.
type historyEntry struct {
	Type, F, Client, Group string
	FirstKey               string `json:"first_key"`
	Time, Due, Delay       time.Duration
	Value                  []any
	Abandoned, Fresh       bool
	Unconfirmed            bool
	Unsent                 []struct {
		Client, Key string
		Due, Until  time.Duration
	}
}

// wait is one message that waited for its acknowledgement or its delivery.
type wait struct {
	from, to time.Duration
	served   bool
	begun    time.Duration // of a send: when the application handed it to the library
	// unproven is, for a send without a response, when it was first delivered; the end of the run if it never was.
	unproven time.Duration
	// unconfirmed is set for the delivery of such a message, and for a stall that begins with one.
	unconfirmed bool
	// borrowed means that it is from another lane of its topic, of which one has no partition.
	borrowed bool
	// order is its place in the queue: when it was acknowledged, for a read, and when it was due.
	order  [2]time.Duration
	unowed bool // it was acknowledged before its new group subscribed: its delivery is a success, but it is never late
	// routed means that it reached another queue than its own. The history cannot tell a fanout, which is owed at once,
	// from a dead letter, which is not. It is also set for other waits that can explain a stall but prove none.
	routed bool
}

func (w wait) bad(limit time.Duration) bool { return !w.unowed && (!w.served || w.to-w.from > limit) }

// lane is the traffic of one producer or group on one partition.
type lane struct{ owner, key string }

// traffic holds the waits of one side, and how long a wait may take: for each owner, and for a group also on each topic.
type traffic struct {
	ofProducers bool
	slo         time.Duration

	waits map[lane][]wait
	limit map[string]time.Duration
	// vanished are the acknowledgements of the messages that were lost before a group received them.
	vanished map[lane][]time.Duration
	// missed are those of other messages that a group may have been owed and did not receive.
	missed map[lane][]time.Duration
	// unacknowledged are the waits for the messages that were delivered although their send failed.
	unacknowledged []wait
	end            time.Duration // of the run
	// workUnseen are the groups that spend time on failed attempts, which the history does not show.
	workUnseen []string
	// joinsLate has the groups that subscribed only after the load had begun.
	joinsLate map[string]bool
	// deliveries are the times of all deliveries, also those of a message that a group already had.
	deliveries map[lane][]time.Duration
}

func (t *traffic) limitOf(l lane) time.Duration {
	return cmp.Or(t.limit[l.owner+" "+topic(l.key)], t.limit[l.owner])
}

// figures are what the history says about a run.
type figures struct {
	lost, failed  int64
	writes, reads traffic
	// By group: the acknowledged messages that it received, and those that the final read found and it did not.
	delivered, undelivered map[string]*tally
	// canFinish has the groups with a member that can process a message within the run.
	canFinish map[string]bool
	// duringLoad has the groups with a member that subscribed before the load ended.
	duringLoad map[string]bool
}

// tally counts messages. The history does not show whether a group is owed those that were acknowledged before it
// subscribed, or that reached it through another queue, so they are only possible.
type tally struct{ certain, possible int64 }

func countIn(tallies map[string]*tally, group string, certain bool) {
	if tallies[group] == nil {
		tallies[group] = &tally{}
	}
	tallies[group].possible++
	if certain {
		tallies[group].certain++
	}
}

// sent is what a producer knows about a message.
type sent struct {
	lane
	wait
}

// record is the history in tables.
type record struct {
	sends       map[int64]*sent
	groupOf     map[string]string      // by consumer
	subscribed  map[lane]time.Duration // since when
	fresh       map[string]bool        // by group
	unconfirmed map[string]bool        // by producer
	polls       []historyEntry
	end         time.Duration
}

// delivery is the first time that a group, or the final read, received a message.
type delivery struct {
	key    string
	offset float64 // 0 in a queue without offsets
	at     time.Duration
}

func readHistory(history []byte, slo, load time.Duration) (*figures, error) {
	f := &figures{
		writes: traffic{ofProducers: true, waits: map[lane][]wait{}, limit: map[string]time.Duration{}},
		reads:  traffic{waits: map[lane][]wait{}, limit: map[string]time.Duration{}, vanished: map[lane][]time.Duration{}, missed: map[lane][]time.Duration{}},

		delivered: map[string]*tally{}, undelivered: map[string]*tally{}, canFinish: map[string]bool{}, duringLoad: map[string]bool{},
	}
	r := record{
		sends: map[int64]*sent{}, groupOf: map[string]string{"audit": "audit"}, subscribed: map[lane]time.Duration{},
		fresh: map[string]bool{}, unconfirmed: map[string]bool{},
	}
	f.reads.slo, f.reads.joinsLate = slo, map[string]bool{}
	limitOf, limited := map[string]time.Duration{}, map[string][]string{} // by consumer: its limit, and the keys of those that it is part of
	var last historyEntry
	if err := json.Unmarshal(history[bytes.LastIndexByte(bytes.TrimSpace(history), '\n')+1:], &last); err != nil {
		return nil, err
	}
	for line := range bytes.Lines(history) {
		if bytes.Contains(line, []byte(`"type":"invoke","f":"poll"`)) {
			continue // it has no content, and decoding is most of the cost
		}
		var e historyEntry
		if err := json.Unmarshal(line, &e); err != nil {
			return nil, err
		}
		switch e.F + " " + e.Type {
		case "send invoke":
			send := e.Value[0].([]any)
			r.sends[id(send[2])] = &sent{lane{e.Client, cmp.Or(e.FirstKey, send[1].(string))}, wait{from: e.Due, begun: e.Time}}
			f.writes.limit[e.Client], r.unconfirmed[e.Client] = slo+e.Delay, e.Unconfirmed
		case "send ok", "send fail", "send info":
			s := r.sends[id(e.Value[0].([]any)[2])]
			s.to, s.served = e.Time, e.Type == "ok"
			if e.Abandoned { // the next incarnation of the producer does not wait for it
				s.to = s.from
			}
		case "subscribe invoke":
			f.canFinish[e.Group] = f.canFinish[e.Group] || e.Delay < last.Time
			if !f.duringLoad[e.Group] {
				f.reads.joinsLate[e.Group] = e.Time > 0
			}
			f.duringLoad[e.Group] = f.duringLoad[e.Group] || e.Time < load
			if e.Delay >= last.Time { // no message could ever be late
				e.Delay = 0
			}
			r.groupOf[e.Client], r.fresh[e.Group] = e.Group, e.Fresh
			limitOf[e.Client], limited[e.Client] = slo+e.Delay, []string{e.Group}
			for _, key := range e.Value {
				limited[e.Client] = append(limited[e.Client], e.Group+" "+topic(key.(string)))
				if _, ok := r.subscribed[lane{e.Group, key.(string)}]; !ok && e.Time < load {
					r.subscribed[lane{e.Group, key.(string)}] = e.Time
				}
			}
			for _, key := range limited[e.Client] {
				f.reads.limit[key] = min(cmp.Or(f.reads.limit[key], slo+e.Delay), slo+e.Delay)
			}
		case "poll ok":
			r.polls = append(r.polls, e)
		case "assign invoke":
			r.end, f.reads.end, f.writes.end = e.Time, e.Time, e.Time
			for _, u := range e.Unsent {
				f.failed++
				f.writes.add(lane{u.Client, u.Key}, wait{from: u.Due, order: [2]time.Duration{1: u.Due}, to: min(u.Until, r.end)})
				f.writes.limit[u.Client] = max(f.writes.limit[u.Client], slo)
			}
		}
	}
	for _, e := range r.polls { // a member that finishes no message does not count
		for _, key := range limited[e.Client] {
			f.reads.limit[key] = max(f.reads.limit[key], limitOf[e.Client])
		}
	}
	r.count(f)
	return f, nil
}

// count gives every message its write outcome and its read outcomes.
func (r *record) count(f *figures) {
	received, found := map[string]map[int64]*delivery{}, map[int64]bool{} // by group
	f.reads.deliveries = map[lane][]time.Duration{}
	position := map[lane]float64{} // after the highest offset received
	routes := map[lane]bool{}      // by producer and topic: some message has gone that way
	for _, e := range r.polls {
		group := r.groupOf[e.Client]
		if received[group] == nil {
			received[group] = map[int64]*delivery{}
		}
		for key, messages := range e.Value[0].([]any)[1].(map[string]any) {
			if l := (lane{group, key}); group != "audit" {
				f.reads.deliveries[l] = append(f.reads.deliveries[l], e.Time)
			}
			for _, m := range messages.([]any) {
				offset, isLog := m.([]any)[0].(float64)
				if isLog {
					position[lane{group, key}] = max(position[lane{group, key}], offset+1)
				}
				if s := r.sends[id(m)]; s != nil {
					routes[lane{s.owner, topic(key)}] = true
				}
				found[id(m)] = true
				if received[group][id(m)] == nil {
					received[group][id(m)] = &delivery{key, offset, e.Time}
				}
			}
		}
	}
	for id, s := range r.sends {
		w := wait{from: s.from, order: [2]time.Duration{1: s.from}, to: min(s.to, r.end), served: s.served, begun: s.begun}
		if r.unconfirmed[s.owner] && s.served {
			w.unproven = r.end
			for _, messages := range received {
				if got := messages[id]; got != nil {
					w.unproven = min(w.unproven, got.at)
				}
			}
		}
		if s.from >= 0 { // it is not part of a backlog
			f.writes.add(s.lane, w)
		}
	}
	blocked := map[string][]wait{} // the stalls of the producers that expect no response
	for l := range f.writes.waits {
		if r.unconfirmed[l.owner] {
			blocked[l.owner] = append(blocked[l.owner], f.writes.stalls(l, false)...)
		}
	}
	for id, s := range r.sends {
		if !s.served {
			f.failed++
			for group, messages := range received { // it was stored nonetheless, and its delivery is a success
				if got := messages[id]; got != nil && group != "audit" {
					f.reads.add(lane{group, got.key}, wait{from: got.at, to: got.at, served: true, unowed: true, order: [2]time.Duration{s.from, s.from}})
					f.reads.unacknowledged = append(f.reads.unacknowledged, wait{from: s.from, to: got.at})
				}
			}
			continue
		}
		if !found[id] {
			f.lost++
		}
		for group, messages := range received {
			if got := messages[id]; got != nil && group != "audit" {
				since, reads := r.subscribed[lane{group, got.key}]
				countIn(f.delivered, group, reads && since <= s.to && topic(s.key) == topic(got.key))
			}
		}
		for l, since := range r.subscribed {
			w := wait{from: max(s.to, since), routed: topic(s.key) != topic(l.key), unowed: r.fresh[l.owner] && s.to < since}
			w.order, w.unconfirmed = [2]time.Duration{s.to, s.from}, r.unconfirmed[s.owner]
			got, kept := received[l.owner][id], received["audit"][id]
			if got == nil && kept != nil && kept.key == l.key {
				countIn(f.undelivered, l.owner, since <= s.to && !w.routed)
			}
			switch {
			case got != nil && got.key == l.key:
				w.to, w.served = max(w.from, got.at), true
				for _, stall := range blocked[s.owner] { // it left the producer only when that ended
					limit := f.writes.limit[s.owner]
					if w.bad(f.reads.limitOf(l)) && stall.from <= s.to+limit && s.to < stall.to && w.to >= stall.to-limit {
						w.from = max(w.from, min(stall.to, w.to))
					}
				}
				f.reads.add(l, w)
			case got != nil && got.key == topic(l.key): // through a retry topic, or a queue that the scenario does not declare
				w.to, w.served = max(w.from, got.at), true
				f.reads.add(lane{l.owner, got.key}, w)
			case w.unowed:
			case !found[id] && !w.routed && (s.key == l.key || s.key == topic(l.key)):
				f.reads.vanished[l] = append(f.reads.vanished[l], w.from)
			case got == nil && kept != nil && kept.key == l.key && kept.offset >= position[l]: // it still waits
				w.to = r.end
				f.reads.add(l, w)
			case got == nil && (s.key == l.key || s.key == topic(l.key) ||
				(w.routed && routes[lane{s.owner, topic(l.key)}] && (kept == nil || topic(kept.key) != topic(l.key)))):
				f.reads.missed[l] = append(f.reads.missed[l], w.from)
			}
		}
	}
}

// topic returns t0 for t0, t0-1 and a/t0-1.
func topic(key string) string { return before(key[strings.IndexByte(key, '/')+1:], "-") }

// id returns the number of a message, which the history gives alone or as [offset, number].
func id(value any) int64 {
	if pair, ok := value.([]any); ok {
		value = pair[1]
	}
	return int64(value.(float64))
}

func (t *traffic) add(l lane, w wait) { t.waits[l] = append(t.waits[l], w) }

// stillWaiting takes from the ledger the one fact that the history lacks: how many of the messages after a group's last
// delivery wait for it, while the others were skipped or filtered. If all wait, they prove a stall; if only some do,
// they can explain one.
func (t *traffic) stillWaiting(group string, waiting int64) {
	var unread int64
	for l, waits := range t.waits {
		for _, w := range waits {
			if l.owner == group && !w.served {
				unread++
			}
		}
	}
	for l, waits := range t.waits {
		if l.owner != group || waiting >= unread {
			continue
		}
		for i := range waits {
			waits[i].routed = waits[i].routed || !waits[i].served
		}
		if waiting == 0 {
			for _, w := range waits {
				if !w.served {
					t.missed[l] = append(t.missed[l], w.from)
				}
			}
			t.waits[l] = slices.DeleteFunc(waits, func(w wait) bool { return !w.served })
		}
	}
}

// waitsOn returns the waits of a lane. Those of the sends without a partition include all others of their topic. Such a
// send that failed may have been meant for any partition, so it counts for those only if possible is set.
func (t *traffic) waitsOn(l lane, possible bool) (waits []wait) {
	for other, list := range t.waits {
		if other.owner != l.owner || (other != l && l.key != topic(other.key) && other.key != topic(l.key)) {
			continue
		}
		for _, w := range list {
			w.borrowed = other != l
			if w.served || possible || !w.borrowed || l.key == topic(other.key) {
				waits = append(waits, w)
			}
		}
	}
	return waits
}

// stalls returns the periods in which messages of a lane waited or failed and none was served for longer than the limit.
func (t *traffic) stalls(l lane, routed bool) (stalls []wait) {
	waits, limit := t.waitsOn(l, routed), t.limitOf(l)
	waits = slices.DeleteFunc(waits, func(w wait) bool { return w.routed && !routed })
	slices.SortStableFunc(waits, func(a, b wait) int { return cmp.Compare(a.from, b.from) })
	successes := []time.Duration{math.MinInt64 / 4, math.MaxInt64 / 4}
	for _, w := range waits {
		if w.served {
			successes = append(successes, w.to)
		}
	}
	slices.Sort(successes)
	for i := range len(successes) - 1 {
		before, after := successes[i], successes[i+1]
		if after-before <= limit {
			continue
		}
		overtaken := []time.Duration{math.MinInt64} // a message that a later one has overtaken blocks nothing
		for _, w := range waits {
			if w.served && w.to <= before && slices.Compare(w.order[:], overtaken) > 0 {
				overtaken = w.order[:]
			}
		}
		first := len(stalls)
		for _, w := range waits {
			if w.from >= after || slices.Compare(w.order[:], overtaken) < 0 || w.to <= before || !w.bad(limit) {
				continue
			}
			if n := len(stalls); n == first || (!routed && t.mayHaveRecovered(l, stalls[n-1], w)) {
				stalls = append(stalls, wait{from: max(w.from, before), unconfirmed: w.unconfirmed})
			}
			s := &stalls[len(stalls)-1]
			s.to, s.borrowed = max(s.to, min(w.to, after)), w.borrowed
		}
	}
	return slices.DeleteFunc(stalls, func(s wait) bool { return s.to-s.from <= limit })
}

// mayHaveRecovered reports whether the history leaves open that a lane worked between a stall and the next bad wait.
func (t *traffic) mayHaveRecovered(l lane, stall, next wait) bool {
	// Across a break in which nothing waits, it is unknown whether a send without a partition was meant for the same one.
	limit := t.limitOf(l)
	if next.borrowed != stall.borrowed && next.from > stall.to+limit {
		return true
	}

	// A producer suffers no downtime while it gets ten messages for each partition of its topic through elsewhere.
	if t.ofProducers && next.from > stall.to+limit {
		elsewhere := slices.DeleteFunc(t.collectWaits(l.owner), func(w wait) bool { return !w.served || w.to <= stall.to || w.to > next.from })
		partitions := slices.DeleteFunc(slices.Collect(maps.Keys(t.waits)), func(o lane) bool { return o.owner != l.owner || o.key == topic(o.key) })
		if len(elsewhere) >= 10*max(1, len(partitions)) {
			return true
		}
	}

	// A producer that has nothing to send for ten times its limit suffers no downtime meanwhile.
	idleUntil := stall.to + 10*limit
	if !t.ofProducers || next.from <= idleUntil {
		return false
	}
	for other, waits := range t.waits {
		if other.owner == l.owner && slices.ContainsFunc(waits, func(w wait) bool { return stall.to < w.from && w.from <= idleUntil }) {
			return false
		}
	}
	return true
}

// resumed returns when the producer of a stalled lane got a message through again, after the last send that failed or
// was slow on that lane. The rest of the stall is the time that the lane's next message waited for its turn.
func (t *traffic) resumed(l lane, stall wait) time.Duration {
	tried, resumed := stall.from, stall.to
	for _, w := range t.waitsOn(l, false) {
		if w.begun > 0 && w.begun < stall.to && (!w.served || w.to-w.begun > t.limitOf(l)) {
			tried = max(tried, w.to)
		}
	}
	for _, w := range t.waitsOn(lane{l.owner, topic(l.key)}, false) {
		if w.served && w.begun >= tried {
			resumed = min(resumed, w.to)
		}
	}
	return resumed
}

// longestStall returns the longest stall of any lane that begins before until and lasts beyond the warm-up, that lane,
// and its limit; the largest limit if there is no stall.
func (t *traffic) longestStall(warmup, until time.Duration) (longest wait, on lane, limit time.Duration) {
	for l := range t.waits {
		if longest.to == 0 {
			limit = max(limit, t.limitOf(l))
		}
		for _, s := range t.stalls(l, false) {
			if s.to > warmup && s.from < until && s.to-s.from > longest.to-longest.from {
				longest, on, limit = s, l, t.limitOf(l)
			}
		}
	}
	return longest, on, limit
}

// measureOwnTime returns how much of a wait a group may have spent on joining, and on processing the messages that it received.
func (t *traffic) measureOwnTime(l lane, w wait) time.Duration {
	if t.ofProducers {
		return 0
	}
	if slices.Contains(t.workUnseen, l.owner) {
		return w.to - w.from
	}

	process := t.limitOf(l) - t.slo
	own, joined := process, t.end
	for other, times := range t.deliveries {
		if other.owner != l.owner {
			continue
		}
		joined = min(joined, times[0])
		for _, at := range times {
			if w.from < at && at <= w.to {
				own += process
			}
		}
	}
	if t.joinsLate[l.owner] && joined < t.end {
		own += max(0, min(joined, w.to)-w.from)
	}
	return own
}

// listSilences returns the periods of over a limit without any success on some lanes. waited has, of each, the time from the first
// message that waited in it to the last.
func (t *traffic) listSilences(from, limit time.Duration, counts func(lane) bool) (waited, silent []wait) {
	successes := []time.Duration{from, t.end}
	var bad []sent
	var served []wait
	for l, times := range t.deliveries {
		if counts(l) {
			successes = append(successes, times...)
		}
	}
	for l, waits := range t.waits {
		for _, w := range waits {
			if counts(l) && w.served && t.ofProducers { // a delivery can precede its acknowledgement, at which its wait would end
				successes = append(successes, w.to)
			}
			if counts(l) && w.served {
				served = append(served, w)
			}
			if counts(l) && !w.routed && w.bad(t.limitOf(l)) {
				bad = append(bad, sent{l, w})
			}
		}
	}
	successes = slices.DeleteFunc(successes, func(at time.Duration) bool { return at < from })
	slices.Sort(successes)
	for i := range len(successes) - 1 {
		before, after := successes[i], successes[i+1]
		if after-before <= limit {
			continue
		}

		newest := findNewest(served, before) // earlier messages have been overtaken
		first, last := after, before
		for _, w := range bad {
			from, to := max(w.from, before), min(w.to, after)
			if w.from < after && w.to > before && w.order[1] >= newest {
				first, last = min(first, from+t.measureOwnTime(w.lane, wait{from: from, to: to})), max(last, to)
			}
		}
		silent = append(silent, wait{from: before, to: after})
		if last-first > limit {
			waited = append(waited, wait{from: first, to: last})
		}
	}
	return waited, silent
}

// findNewest returns the latest due time among the messages that were served by an instant.
func findNewest(served []wait, by time.Duration) time.Duration {
	newest := time.Duration(math.MinInt64)
	for _, w := range served {
		if w.to <= by {
			newest = max(newest, w.order[1])
		}
	}
	return newest
}

// overtaking returns a function that says when a lane first delivered a message that was acknowledged after an instant;
// the end of the run if it never did.
func (t *traffic) overtaking(l lane) func(acknowledged time.Duration) time.Duration {
	served := slices.DeleteFunc(t.waitsOn(l, false), func(w wait) bool { return !w.served })
	slices.SortFunc(served, func(a, b wait) int { return cmp.Compare(a.from, b.from) })
	served = append(served, wait{from: math.MaxInt64, to: t.end})
	for i := len(served) - 2; i >= 0; i-- {
		served[i].to = min(served[i].to, served[i+1].to)
	}
	return func(acknowledged time.Duration) time.Duration {
		return served[sort.Search(len(served), func(i int) bool { return served[i].from > acknowledged })].to
	}
}

func (t *traffic) largestLimit() time.Duration {
	return slices.Max(append(slices.Collect(maps.Values(t.limit)), 0))
}

// listTrouble returns the periods in which some lane had a stall or a message that failed, was late, or was lost or skipped.
func (t *traffic) listTrouble() []wait {
	bad := slices.Clone(t.unacknowledged)
	for l, waits := range t.waits {
		bad = slices.Concat(bad, t.stalls(l, true), t.stalls(lane{l.owner, topic(l.key)}, true))
		for _, w := range waits {
			w.to = max(w.to, w.unproven)
			if w.bad(t.limitOf(l)) {
				bad = append(bad, w)
			}
		}
	}
	for l, acknowledged := range t.vanished { // a lost message counts until a later one is delivered on its lane
		overtaken := t.overtaking(l)
		for _, from := range acknowledged {
			bad = append(bad, wait{from: from, to: overtaken(from + t.largestLimit())})
		}
	}
	for l, acknowledged := range t.missed { // a skipped one counts only if no later one was delivered within the limit
		overtaken := t.overtaking(l)
		for _, from := range acknowledged {
			if to := overtaken(from); to-from > t.limitOf(l) {
				bad = append(bad, wait{from: from, to: to})
			}
		}
	}
	return bad
}

// measureLongest returns the longest time that some periods cover, with breaks of at most the limit.
func measureLongest(bad []wait, limit time.Duration) (longest time.Duration) {
	slices.SortFunc(bad, func(a, b wait) int { return cmp.Compare(a.from, b.from) })
	var run wait
	for i, w := range bad {
		if i == 0 || w.from > run.to+limit {
			run = w
		}
		run.to = max(run.to, w.to)
		longest = max(longest, run.to-run.from)
	}
	return longest
}
