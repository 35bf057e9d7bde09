package reasons

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// window is the log of one period. Blockers that differ only in the client that they name are one blocker in it, so
// that two consumers that are slow at the same time do not appear as two causes that take turns.
type window struct {
	*Sampler
	from, to sim.Time
	joint    map[blocker.Blocker]blocker.Blocker
	lanes    map[key][]span // see laneOf
}

var clientName = regexp.MustCompile(`\b(consumer|producer)-\d+`)

func (s *Sampler) window(keys []key, from, to sim.Time) *window {
	w := &window{Sampler: s, from: from, to: to, joint: map[blocker.Blocker]blocker.Blocker{}, lanes: map[key][]span{}}
	var all []blocker.Blocker
	total := map[blocker.Blocker]sim.Time{}
	for _, k := range keys {
		for _, x := range within(s.log[k], from, to) {
			if _, seen := total[x.Blocker]; !seen && x.Found() {
				all = append(all, x.Blocker)
			}
			total[x.Blocker] += x.overlap(from, to)
		}
	}
	// A failed member is one cause, whether it holds a partition itself or holds up a rebalance.
	plain := func(b blocker.Blocker) blocker.Blocker {
		bare := func(o blocker.Blocker) bool { return o.Kind == b.Kind && o.Setting == b.Setting && o.Core.IsZero() }
		if b.Kind == blocker.DeadMember && !b.Core.IsZero() && slices.ContainsFunc(all, bare) {
			b.Text, b.Core = b.Core, i18n.Text{}
		}
		return b
	}
	variants := map[blocker.Blocker]blocker.Blocker{}
	for _, b := range slices.Clone(all) {
		if p := plain(b); p != b {
			variants[b] = p
			if total[p] += total[b]; !slices.Contains(all, p) {
				all = append(all, p)
			}
			all = slices.DeleteFunc(all, func(o blocker.Blocker) bool { return o == b })
		}
	}
	pattern := func(b blocker.Blocker) string { return b.Value + clientName.ReplaceAllString(b.Text.En, "$1") }
	slices.SortStableFunc(all, func(a, b blocker.Blocker) int {
		return cmp.Or(cmp.Compare(pattern(a), pattern(b)), cmp.Compare(a.Text.En, b.Text.En))
	})
	for len(all) > 0 {
		n := 1
		for n < len(all) && pattern(all[n]) == pattern(all[0]) {
			n++
		}
		longest := total[slices.MaxFunc(all[:n], func(a, b blocker.Blocker) int { return cmp.Compare(total[a], total[b]) })]
		joint := likewise(slices.DeleteFunc(slices.Clone(all[:n]), func(b blocker.Blocker) bool { return total[b] < longest/10 }))
		for _, b := range all[:n] {
			w.joint[b] = joint
		}
		all = all[n:]
	}
	for b, p := range variants { //mqsim:unordered each sets its own key
		w.joint[b] = w.joint[p]
	}
	return w
}

// likewise returns the first of some blockers, and names the clients of the others in its text.
func likewise(kin []blocker.Blocker) blocker.Blocker {
	b := kin[0]
	var clients []string
	for _, o := range kin {
		clients = append(clients, clientName.FindString(o.Text.En))
	}
	switch others := slices.Compact(clients)[1:]; {
	case len(others) > 3:
		b.Text = i18n.Textf("%s; the same applies to %d other clients", b.Text, len(others))
	case len(others) > 0:
		b.Text = i18n.Textf("%s; the same applies to %s", b.Text, i18n.Names(others))
	}
	return b
}

// prevailing returns the blocker that most keys have at an instant.
func (w *window) prevailing(keys []key, t sim.Time) (best blocker.Blocker) {
	type tally struct {
		blocker.Blocker
		votes int
	}
	var all []tally
	most := 0
	for _, k := range keys {
		b := w.at(k, t)
		if !b.Found() {
			continue
		}
		b = cmp.Or(w.joint[b], b)
		i := slices.IndexFunc(all, func(x tally) bool { return x.Blocker == b })
		if i < 0 {
			i, all = len(all), append(all, tally{Blocker: b})
		}
		if all[i].votes++; secondary(best) && !secondary(b) || secondary(best) == secondary(b) && all[i].votes > most {
			best, most = b, all[i].votes
		}
	}
	return best
}

// spans is exactSpans without those that are too short to matter for an incident.
func (w *window) spans(own, others []key) []span { return smooth(w.exactSpans(own, others)) }

// exactSpans returns the prevailing blockers of some keys as consecutive spans. others are further keys of the same
// producers: a producer's buffer, threads and transactions are shared by its partitions.
func (w *window) exactSpans(own, others []key) (spans []span) {
	others = slices.DeleteFunc(slices.Clone(others), func(o key) bool { // one that waits for no response is not held up
		return !slices.ContainsFunc(own, func(k key) bool { return k.client == o.client }) ||
			w.h.Producers[o.client].Unconfirmed && len(within(w.producers[o.client].held, w.from, w.to)) == 0
	})
	times := w.borders(slices.Concat(own, others), w.from, w.to)
	for i := 1; i < len(times); i++ {
		b := w.prevailing(own, times[i-1])
		if secondary(b) {
			switch other := w.prevailing(w.holdingSlots(others, times[i-1]), times[i-1]); {
			case secondary(other):
			case isFullBuffer(b):
				other.Text, other.Core = i18n.Textf("%s, while other partitions take no writes: %s", b.Text, other.Text), i18n.Text{}
				b = other
			default:
				b = other.Within("the producer is held up by its sends to other partitions or queues: %s")
			}
		}
		spans = extend(spans, span{Blocker: b, from: times[i-1], to: times[i]})
	}
	return spans
}

// laneOf returns the blockers of a producer's sends to a partition, or to any if that is workload.NoPart.
func (w *window) laneOf(k key) []span {
	if w.lanes[k] == nil {
		of := scope{producers: []string{w.h.Producers[k.client].Name}}
		if k.part != workload.NoPart {
			of.partitions = []string{w.h.Parts()[k.part].Name}
		}
		w.lanes[k] = w.exactSpans(w.keys(of))
	}
	return w.lanes[k]
}

// bystander reports whether a key did not wait for a blocker of its own for most of the window.
func (w *window) bystander(k key) bool {
	var blocked sim.Time
	told := w.log[k]
	spans, rewritten := w.ownLog[k]
	if !rewritten {
		spans = told
	}
	for _, x := range within(spans, w.from, w.to) {
		for _, t := range within(told, max(x.from, w.from), min(x.to, w.to)) {
			if !secondary(x.Blocker) && t.Blocker == x.Blocker {
				blocked += t.overlap(max(x.from, w.from), min(x.to, w.to))
			}
		}
	}
	return blocked < (w.to-w.from)/2
}

func isFullBuffer(b blocker.Blocker) bool { return b.Kind == blocker.InFlightLimit && b.Setting != "" }

// fullBuffer returns the full buffer of a producer if that alone blocked one of the keys for most of the window.
func (w *window) fullBuffer(keys []key) blocker.Blocker {
	for _, k := range keys {
		for _, x := range within(w.log[k], w.from, w.to) {
			if isFullBuffer(x.Blocker) && w.bystander(k) {
				return x.Blocker
			}
		}
	}
	return blocker.Blocker{}
}

// cohort is the partitions of an incident that had the same blockers at the same times.
type cohort struct {
	keys  []key
	spans []span
}

// maxCohorts bounds the cohorts of an incident.
const maxCohorts = 8

// cohorts divides keys by their partitions' blockers, the largest group first. Short differences do not count.
func (w *window) cohorts(kind result.IncidentKind, keys, others []key) (all []cohort) {
	alone := map[uint32][]span{}
	of := func(part uint32) []key {
		return slices.DeleteFunc(slices.Clone(keys), func(k key) bool { return k.part != part })
	}
	for _, k := range keys {
		if alone[k.part] == nil {
			alone[k.part] = w.spans(of(k.part), nil)
		}
	}
	brief := min(2*sim.Second, (w.to-w.from)/4) // in a short incident, two seconds would be all of it
	tolerance := max(brief, (w.to-w.from)/5)
	if kind == result.Down { // its causes are told with their lengths, so each has to be true of all partitions
		tolerance = max(brief, (w.to-w.from)/16)
	}
	for rest := keys; len(rest) > 0 && len(all) < maxCohorts; {
		// The partition whose blockers cover those of the most others stands for them.
		var best []key
		for _, k := range spread(rest) {
			agree := slices.DeleteFunc(slices.Clone(rest), func(o key) bool {
				return disagreement(alone[k.part], alone[o.part]) > tolerance || lacksMain(alone[k.part], alone[o.part]) ||
					!hasPrimary(alone[o.part]) && !slices.Contains(keys, key{o.read, o.client, k.part}) // no client connects them
			})
			if len(agree) > len(best) {
				best = agree
			}
			if len(best) == len(rest) {
				break
			}
		}
		own, beside := w, others
		if len(best) < len(keys) { // it must not name the clients of other partitions
			own = w.window(slices.Concat(best, others), w.from, w.to)
			beside = slices.Concat(others, slices.DeleteFunc(slices.Clone(keys), func(k key) bool { return k.read || slices.Contains(best, k) }))
		}
		all = append(all, cohort{best, own.spans(best, beside)})
		rest = slices.DeleteFunc(slices.Clone(rest), func(k key) bool { return slices.Contains(best, k) })
	}
	return all
}

// disagreement returns for how long a partition had a blocker of its own that a model of it lacks.
func disagreement(model, spans []span) (total sim.Time) {
	for _, s := range spans {
		for _, m := range within(model, s.from, s.to) {
			if !secondary(s.Blocker) && m.Blocker != s.Blocker && !sameOutage(m.Blocker, s.Blocker) {
				total += m.overlap(s.from, s.to)
			}
		}
	}
	return total
}

func hasPrimary(spans []span) bool {
	return slices.ContainsFunc(spans, func(x span) bool { return !secondary(x.Blocker) })
}

// lacksMain reports whether a partition had blockers of its own, but never the main one of a model.
func lacksMain(model, spans []span) bool {
	main := longestFirst(model)
	return len(main) > 0 && !secondary(main[0].Blocker) && hasPrimary(spans) &&
		!slices.ContainsFunc(spans, func(x span) bool { return x.Blocker == main[0].Blocker || sameOutage(x.Blocker, main[0].Blocker) })
}

// oneRoot reports whether the main blockers of all cohorts are the same condition, such as one slow disk, or
// lie in consumers that run the same application, and none has a long one that is unrelated to it.
func (w *window) oneRoot(cohorts []cohort) bool {
	var root blocker.Blocker
	for _, c := range cohorts {
		main := longestFirst(c.spans)
		if len(main) == 0 || secondary(main[0].Blocker) {
			continue
		}
		root = cmp.Or(root, main[0].Blocker)
		if slices.ContainsFunc(c.spans, func(x span) bool {
			return !secondary(x.Blocker) && !ofApplication(x.Blocker) && x.Kind != root.Kind && x.Host != root.Host && x.length() > (w.to-w.from)/4
		}) {
			return false
		}
		one, other := w.consumerNamed(root.Host), w.consumerNamed(main[0].Host)
		if one != nil && other != nil && one.Process == other.Process && one.Stream == other.Stream && ofApplication(root) && ofApplication(main[0].Blocker) {
			continue
		}
		if main[0].Kind != root.Kind || main[0].Host != root.Host {
			return false
		}
	}
	return true
}

func ofApplication(b blocker.Blocker) bool {
	return b.Kind == blocker.SlowConsumer || b.Kind == blocker.Redelivery
}

// trim removes the periods before and after those in which a cohort's own messages waited.
func trim(spans []span) []span {
	if len(spans) > 1 && !spans[0].Found() {
		spans = spans[1:]
	}
	for len(spans) > 1 && secondary(spans[len(spans)-1].Blocker) {
		spans = spans[:len(spans)-1]
	}
	return spans
}

// withIdleTime marks the periods of slow service in which none of the keys had a message waiting.
func (w *window) withIdleTime(keys []key, spans []span) []span {
	for i, x := range spans {
		if w.idle(keys, x) {
			spans[i].Blocker = blocker.New(blocker.Idle, nil, "no message is waiting")
		}
	}
	return spans
}

// idle reports whether a span has no blocker because none of the keys had a message waiting for long.
func (w *window) idle(keys []key, x span) bool {
	waited := func(k key) bool {
		return slices.ContainsFunc(within(w.log[k], x.from, x.to), func(o span) bool { return o.overlap(x.from, x.to) > x.length()/4 }) &&
			(k.read || w.sendWaited(k.client, x.from+Interval, x.to))
	}
	return !x.Found() && x.to <= w.last && len(keys) > 0 && !slices.ContainsFunc(keys, waited)
}

// sendWaited reports whether a message of a producer failed or had to wait in a period. The log cannot tell, because a
// producer is sampled for a while after each failure.
func (w *window) sendWaited(p int, from, to sim.Time) bool {
	info := &w.h.Producers[p]
	for seq, s := range w.h.Sends(p) {
		abandoned := s.Done > w.last && info.Session(uint32(seq)) < len(info.Sessions)
		if s.Due < to && s.Done > from && !abandoned && (s.Outcome() != models.Acked || s.Done-s.Due > w.patience) {
			return true
		}
	}
	return info.Unconfirmed || slices.ContainsFunc(w.h.Missed, func(m workload.Miss) bool { return int(m.Producer) == p && m.Due < to && m.Until > from })
}
