package reasons

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner/causes"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/verdict"
	"github.com/mqsim/mqsim/workload"
)

// A sample shows what is wrong and which timer runs, but not what will end the wait. The critical path of the success
// that ends downtime shows that. This file checks the former against the latter.

// path is the critical path of one lane through an incident.
type path []causes.Stretch

// pathOf walks back from each success that ends a gap of downtime, for the key with the longest gap. It returns no path
// if the downtime of another key ends in another way. For slow service it walks from the success of the message that
// waited longest. seen is the period of which the path can tell.
func (s *Sampler) pathOf(in *result.Incident, keys []key) (p path, seen span) {
	walk := func(gaps ...verdict.Ending) (p path) {
		for _, gap := range gaps {
			p = append(p, s.Record.Path(s.outage(s.Record, &gap), s.Origin)...)
		}
		return p
	}
	if in.Kind != result.Down {
		if wait, ok := s.longestWait(in, keys); ok {
			return walk(wait), span{from: wait.From, to: wait.To}
		}
		return nil, span{}
	}
	all, _ := s.gaps(keys, timeOf(in.From), timeOf(in.To)+resolution)
	p = walk(all[0]...)
	for _, gaps := range spread(all[1:]) {
		if len(gaps) > 0 && p.contradicts(walk(gaps[len(gaps)-1])) {
			return nil, span{to: workload.Never}
		}
	}
	return p, span{to: workload.Never}
}

// contradicts reports whether the longest stretches of two paths end at the same time, but with different periodic events.
func (p path) contradicts(other path) bool {
	if len(p) == 0 || len(other) == 0 {
		return false
	}
	byLength := func(a, b causes.Stretch) int { return cmp.Compare(a.To-a.From, b.To-b.From) }
	a, b := slices.MaxFunc(p, byLength), slices.MaxFunc(other, byLength)
	return (a.End == causes.Interval || b.End == causes.Interval) && (a.End != b.End || a.Setting != b.Setting) && timeOf(max(a.To-b.To, b.To-a.To)) < reaction
}

// longestWait returns the wait of an incident's example, if that message got through on one of some keys.
func (s *Sampler) longestWait(in *result.Incident, keys []key) (wait verdict.Ending, ok bool) {
	id, known := s.message(in.Example)
	if !known || s.h.Send(id).Outcome() != models.Acked {
		return wait, false
	}
	send := s.h.Send(id)
	if !keys[0].read {
		return verdict.Ending{From: send.Due, To: send.Done, Ack: id}, slices.Contains(keys, key{client: int(id.Producer()), part: send.FirstPart()})
	}
	i := s.h.Received(keys[0].client, id) - 1
	if i < 0 {
		return wait, false
	}
	d := &s.h.Deliveries[i]
	return verdict.Ending{From: send.Done, To: d.At, Read: true, Delivery: i}, slices.Contains(keys, key{true, keys[0].client, d.Part})
}

// gaps returns the long gaps within a period between the successes of each key, first those of the key with the longest.
// resumed is the time from which no message of the keys waits through such a gap.
func (s *Sampler) gaps(keys []key, from, to sim.Time) (all [][]verdict.Ending, resumed sim.Time) {
	h := s.h
	all, last := make([][]verdict.Ending, len(keys)), slices.Repeat([]sim.Time{from}, len(keys))
	var most sim.Time
	var best int
	note := func(k key, since, at sim.Time, e verdict.Ending) {
		for i := range keys {
			if keys[i].client != k.client || keys[i].part != k.part && k.part != workload.NoPart {
				continue
			}
			if e.From, e.To, last[i] = last[i], at, at; e.To-e.From > 2*resolution {
				if all[i] = append(all[i], e); at-since > 2*resolution {
					resumed = at
				}
			}
			if e.To-e.From > most {
				best, most = i, e.To-e.From
			}
		}
	}
	if keys[0].read {
		for i := sort.Search(len(h.Deliveries), func(i int) bool { return h.Deliveries[i].At > from }); i < len(h.Deliveries) && h.Deliveries[i].At <= to; i++ {
			if d := &h.Deliveries[i]; d.Flags&workload.First != 0 && h.Send(d.ID) != nil {
				note(key{true, h.Consumers[d.Consumer].Group, d.Part}, s.h.Send(d.ID).Done, d.At, verdict.Ending{Read: true, Delivery: i})
			}
		}
	} else {
		for i := sort.Search(len(h.Acked), func(i int) bool { return h.Send(h.Acked[i]).Done > from }); i < len(h.Acked) && h.Send(h.Acked[i]).Done <= to; i++ {
			id := h.Acked[i]
			note(key{client: int(id.Producer()), part: h.Send(id).FirstPart()}, h.Send(id).Due, h.Send(id).Done, verdict.Ending{Ack: id})
		}
	}
	if resumed == 0 || slices.Min(last) < resumed+(to-resumed)/2 {
		resumed = to
	}
	all[0], all[best] = all[best], all[0]
	return all, resumed
}

// untilResumed cuts off the spans of downtime at the time from which some of its keys are served again.
func (s *Sampler) untilResumed(in *result.Incident, keys []key, spans []span) []span {
	if in.Kind != result.Down || in.Open {
		return spans
	}
	_, resumed := s.gaps(keys, timeOf(in.From), timeOf(in.To)+resolution)
	if resumed > timeOf(in.To)-sim.Second/2 || resumed <= spans[0].from {
		return spans
	}
	spans = slices.Clone(within(spans, 0, resumed))
	spans[len(spans)-1].to = min(spans[len(spans)-1].to, resumed)
	return spans
}

// reaction is how long after the end of a stretch a blocker may still be found that it has ended.
const reaction = 6 * sim.Second / 5

// ending returns the longest stretch that ends when a span does and accounts for a real part of it, or nil.
func (p path) ending(x span) (last *causes.Stretch) {
	for i, t := range p {
		if tcp := t.End == causes.Interval && t.Host == ""; tcp && i > 0 && p[i-1].End == causes.Recovery && x.from < timeOf(p[i-1].To)-sim.Second {
			t = p[i-1] // the retransmission only follows from the fault
			t.To, t.Text = p[i].To, i18n.Textf("%s and TCP retransmits", t.Text)
		}
		from, to := timeOf(t.From), timeOf(t.To)
		if to >= x.to-reaction && to <= x.to+resolution && x.overlap(from, to) >= min(x.length()/2, 2*sim.Second) &&
			(last == nil || t.To-t.From > last.To-last.From) {
			last = &t
		}
	}
	return last
}

// passing returns the wait that takes most of a span and goes on after it, or nil. The path also leads through the end of
// any fault on a host that it meets, so only a fault of a host that the span names counts.
func (p path) passing(x span) *causes.Stretch {
	for i, t := range p {
		named := slices.ContainsFunc(t.Subjects, func(host string) bool {
			return host == x.Host || slices.Contains(serverName.FindAllString(x.Text.En, -1), host)
		})
		if (t.End == causes.Deadline || named) && 2*x.overlap(timeOf(t.From), x.to) > x.length() && timeOf(t.To) > x.to+sim.Second {
			return &p[i]
		}
	}
	return nil
}

// has reports whether the timer of a span expires on the path while that span lasts.
func (p path) has(x span) bool {
	return slices.ContainsFunc(p, func(t causes.Stretch) bool {
		return x.waitsFor(t) && timeOf(t.To) > x.from && timeOf(t.To) <= x.to+reaction
	})
}

// waitsFor reports whether a stretch ends with the timer of a span: it has the same setting, or it has none and is a
// deadline for the same host.
func (s span) waitsFor(t causes.Stretch) bool {
	if t.Setting == "" {
		return t.End == causes.Deadline && s.isAbout(&t)
	}
	return sameSetting(t.Setting, s.Setting) && !s.namesOtherClient(&t)
}

func (s span) isAbout(t *causes.Stretch) bool {
	return s.Host != "" && slices.Contains(t.Subjects, s.Host)
}

// namesOtherClient reports whether a stretch is the pause of a client, and a span names only other clients.
func (s span) namesOtherClient(t *causes.Stretch) bool {
	named := clientName.FindAllString(s.Text.En, -1)
	return t.End == causes.Interval && clientName.MatchString(t.Host) && len(named) > 0 && !slices.Contains(named, t.Host)
}

// sameSetting compares two settings without their sections: a wait does not say which kind of client has it.
func sameSetting(a, b string) bool { return a != "" && settingName(a) == settingName(b) }

func settingName(setting string) string {
	_, name, _ := strings.Cut(setting, ".")
	return name
}

// alongPath marks the timers of an incident that did not end their waits, and adds what did.
func (s *Sampler) alongPath(r *result.Result, in *result.Incident, keys []key, spans []span) []span {
	if s.Record == nil || len(keys) == 0 {
		return spans
	}
	if in.Kind == result.Lagging {
		return s.withoutPath(in, spans, &r.Config)
	}
	p, seen := s.pathOf(in, keys)
	p = slices.DeleteFunc(p, func(t causes.Stretch) bool { return s.isRetryLoop(t, &r.Config) })
	if in.Kind == result.Down {
		spans = s.filled(p, spans, &r.Config)
	}
	for i, x := range spans {
		// A wait is all spans with one timer, or else with one blocker. Only its last span shows how it ends.
		same := func(o span) bool { return o.Blocker == x.Blocker || s.timerOf(x.Blocker) > 0 && o.Setting == x.Setting }
		if slices.ContainsFunc(spans[i+1:], same) || in.Open && i == len(spans)-1 {
			continue
		}
		wait := slices.DeleteFunc(slices.Clone(spans), func(o span) bool { return !same(o) })
		if 2*seen.overlap(wait[0].from, x.to) < x.to-wait[0].from { // other messages waited, in other ways
			continue
		}
		end := s.endOfWait(in, p, wait, spans[i+1:], &r.Config)
		for k := range spans {
			if same(spans[k]) {
				if spans[k].end = end; spans[k].Text != x.Text && spans[k].to < x.to-reaction { // another wait with the same timer
					spans[k].end.until = i18n.Text{}
				}
			}
		}
	}
	return spans
}

// withoutPath marks the timers that did not expire in a period of lag, which has no single critical path.
func (s *Sampler) withoutPath(in *result.Incident, spans []span, config *result.Config) []span {
	expired := map[string]bool{}
	for i, x := range spans {
		if s.timerOf(x.Blocker) <= x.length() || in.Open && i == len(spans)-1 || !s.endOfWait(in, nil, spans[i:i+1], spans[i+1:], config).incidental {
			expired[x.Setting] = true
		}
	}
	for i, x := range spans {
		spans[i].end.incidental = x.end.incidental || !expired[x.Setting]
	}
	return spans
}

// isRetryLoop reports whether a stretch consists of many timeouts of a client. They go on until something else changes.
func (s *Sampler) isRetryLoop(t causes.Stretch, config *result.Config) bool {
	if t.End != causes.Deadline || t.Setting == "" || !clientName.MatchString(t.Host) {
		return false
	}
	s.resolveSetting(&t.Part, config)
	return t.Setting == "" // it is too long for one timeout
}

// waitEnd is what the critical path says about a wait. See result.Reason.
type waitEnd struct {
	until                            i18n.Text
	incidental, unexpired, outlasted bool
}

// endOfWait decides what ended the spans of one wait. later are the spans that follow it.
func (s *Sampler) endOfWait(in *result.Incident, p path, wait, later []span, config *result.Config) waitEnd {
	x := wait[len(wait)-1]
	timer, end := s.timerOf(x.Blocker), p.ending(x)
	if end != nil && (x.ignores(end) || x.awaitsPollAlone(end)) {
		end = nil
	}
	var until i18n.Text
	// The end of a shorter span is within the error of the samples, and after a further fault a new cause follows.
	// A server that lets a trickle through does not register a subscription.
	if end != nil && x.length() >= 3*sim.Second/2 && (x.Kind != blocker.Subscription || !serverName.MatchString(end.Host)) && !interrupted(wait) && (end.End != causes.Intervene || slices.Contains(detections, x.Kind)) {
		until = s.until(x, p.withLeadUp(x, *end), config)
	}
	switch {
	case timer == 0 && end != nil && x.leavesOut(end):
		return waitEnd{until: until}
	case timer == 0, s.isWholeBackoff(x), x.Kind == blocker.Waiting, x.Kind == blocker.Eviction, x.Kind == blocker.ClientRule, slices.ContainsFunc(wait, p.has): // an eviction is the expiry, not the wait for it
		return waitEnd{}
	}
	if until.IsZero() && s.endsWithRefresh(x, later) {
		return waitEnd{until: i18n.T("here the wait ends early, because the client refreshes its metadata for another reason and turns to the new leader"), incidental: true}
	}
	if until.IsZero() && s.endsWithReturn(x, later) {
		return waitEnd{until: i18n.T("here the wait ends early, because the broker is back"), incidental: true}
	}
	reported := slices.ContainsFunc(s.Record.Timers(), func(t string) bool { return sameSetting(t, x.Setting) })
	switch passing := p.passing(x); {
	case passing != nil: // the next wait for the same host, or a request that it leaves unanswered, has been running all along
		return waitEnd{incidental: true, outlasted: x.isAbout(passing) && len(later) > 0 &&
			(later[0].Kind == blocker.DeadConnection && x.Kind != blocker.FailedReplica || later[0].Host == x.Host && (later[0].Kind == x.Kind && s.timerOf(later[0].Blocker) > 0 || later[0].waitsFor(*passing)))}
	case end != nil && (end.End == causes.Recovery || end.End == causes.Start):
		unexpired := !until.IsZero() && x.to-timeOf(in.From-in.Idle) < timer-sim.Second
		return waitEnd{until: until, incidental: !unexpired, unexpired: unexpired}
	case end != nil && (reported || end.Setting != "" || end.End == causes.Intervene): // otherwise it may be this very timer
		return waitEnd{until: until, incidental: true}
	case reported && max(x.length()-timer, timer-x.length()) > Interval: // the path says nothing, nor does the length
		return waitEnd{incidental: !slices.ContainsFunc(s.Record.Expired(s.Origin+max(x.from, x.to-2*reaction), s.Origin+x.to+resolution), x.waitsFor)}
	}
	return waitEnd{incidental: in.Kind == result.Down && x.length() > 2*timer+sim.Second}
}

// endsWithRefresh reports whether the last wait of a Kafka client for a silent leader ends because it has fetched metadata
// for some other reason.
func (s *Sampler) endsWithRefresh(x span, later []span) bool {
	return x.Kind == blocker.DeadConnection && !hasPrimary(later) && s.happens(x.to-resolution, x.to+Interval, func(e *sim.DomainEvent) bool {
		return e.Kind == "silent-leader-left" && e.Host.Name == x.Host && slices.Contains(serverName.FindAllString(x.Text.En, -1), e.About[0])
	})
}

// endsWithReturn reports whether the last wait of a client with a stale route ends because the master in that route has started again.
func (s *Sampler) endsWithReturn(x span, later []span) bool {
	return x.Kind == blocker.StaleRoute && !hasPrimary(later) && s.happens(x.to-resolution, x.to+Interval, func(e *sim.DomainEvent) bool {
		return e.Kind == "process-ready" && e.Host.Name == serverName.FindString(x.Text.En)
	})
}

// ignores reports whether a span is a state of the servers, and a stretch a client's timer. The two may end together,
// but such a timer changes nothing on the servers.
func (s span) ignores(t *causes.Stretch) bool {
	return slices.Contains(ofServers, s.Kind) && clientName.MatchString(t.Host) && (t.End == causes.Deadline || t.End == causes.Interval)
}

// awaitsPollAlone reports whether a span ends with a route poll, and a stretch with another periodic task of a client,
// which fetches no route while the old one has a master. The path can lead through such a task because it comes next.
func (s span) awaitsPollAlone(t *causes.Stretch) bool {
	return settingName(s.Setting) == "pollNameServerInterval" &&
		(settingName(t.Setting) == "rebalanceLockInterval" || strings.Contains(t.Text.En, "offset commit"))
}

// withLeadUp returns the last stretch of a span as it is told. A periodic event or a client's timeout that accounts for little
// of the span has occurred before without ending it, so it is told after the event that made the difference, or not at all.
func (p path) withLeadUp(x span, end causes.Stretch) causes.Stretch {
	retry := end.End == causes.Deadline && clientName.MatchString(end.Host) && x.length() > 3*timeOf(end.To-end.From)
	if end.End != causes.Interval && !retry || 2*x.overlap(timeOf(end.From), timeOf(end.To)) > x.length() {
		return end
	}
	stranger := serverName.MatchString(end.Host) && serverName.MatchString(x.Text.En) && !strings.Contains(x.Text.En, end.Host)
	for _, t := range slices.Backward(p) {
		if !stranger && t.To < end.To && t.Worded && (t.End == causes.Deadline || t.End == causes.Recovery) && 2*x.overlap(timeOf(t.From), timeOf(t.To)) > x.length() {
			end.Text, end.Setting = i18n.Textf("%s, and then %s", t.Text, end.Text), ""
			return end
		}
	}
	end.Worded = false
	return end
}

// interrupted reports whether a wait has ended and begun again, so that its last end explains little of it.
func interrupted(wait []span) bool {
	var before, last sim.Time
	for i, x := range wait {
		if i > 0 && x.from > wait[i-1].to {
			before, last = before+last, 0
		}
		last += x.length()
	}
	return before > 2*last
}

// leavesOut reports whether a span without a timer is only half of the cause without the stretch that ends it: a failure
// that a timer cuts short or prolongs, or a reaction that lasts as long as a failure which it does not name.
func (s span) leavesOut(end *causes.Stretch) bool {
	switch {
	case slices.Contains(effects, s.Kind):
		return false
	case s.Kind == blocker.Redelivery && (end.End == causes.Interval || end.End == causes.Recovery && s.Selective):
		return false // retries end with the last of them
	case end.End == causes.Recovery && (s.Kind == blocker.Election || s.Kind == blocker.NoController):
		return false // a majority is running, so it needs no recovery
	case end.End == causes.Deadline && end.Setting == "" && s.Kind == blocker.NoMajority:
		return false // a request that times out restores no majority
	case end.Setting != "":
		return 2*s.overlap(timeOf(end.From), timeOf(end.To)) > s.length() && !strings.Contains(s.Text.En, settingName(end.Setting))
	case slices.Contains(failures, s.Kind):
		return end.End == causes.Deadline || end.End == causes.Interval && end.Host != ""
	case slices.Contains(detections, s.Kind):
		return end.End == causes.Recovery
	}
	return end.End == causes.Recovery && !s.isAbout(end)
}

var (
	// effects are the blockers whose end needs no explanation.
	effects = []blocker.Kind{"", blocker.Idle, blocker.Waiting, blocker.CatchingUp, blocker.SlowConsumer, blocker.QueueFull}
	// failures are those that describe a failure itself.
	failures = []blocker.Kind{
		blocker.ServerDown, blocker.ServerPaused, blocker.ClientDown, blocker.Partitioned, blocker.SlowNetwork, blocker.NoMajority,
		blocker.DiskSlow, blocker.DiskFailed, blocker.MemoryAlarm, blocker.DiskAlarm,
	}
	// ofServers are those that are the same for every client.
	ofServers = []blocker.Kind{
		blocker.NoMajority, blocker.NoController, blocker.Undetected, blocker.Election, blocker.NoEligible, blocker.TooFewInSync,
		blocker.FailedReplica, blocker.NoCoordinator, blocker.MemoryAlarm, blocker.DiskAlarm,
	}
	// detections are those that say that they end with a timeout.
	detections = []blocker.Kind{blocker.Undetected, blocker.DeadMember, blocker.DeadConnection}
)

// until tells the stretch that ends a span, with its setting.
func (s *Sampler) until(x span, t causes.Stretch, config *result.Config) i18n.Text {
	endsWith := func(kind string, before sim.Time) bool {
		return s.happens(timeOf(t.To)-before, timeOf(t.To)+resolution, func(e *sim.DomainEvent) bool { return e.Kind == kind && e.Host.Name == t.Host })
	}
	switch s.resolveSetting(&t.Part, config); {
	case !t.Worded:
		return i18n.Text{}
	case t.End == causes.Start && !endsWith("process-ready", resolution): // the path leaves the server before it is up
		if slices.Contains(detections, x.Kind) && endsWith("host-up", 5*sim.Second) {
			return i18n.Textf("this lasts until the machine of %s has booted and resets the old connections", t.Host)
		}
		return i18n.Text{}
	case t.End == causes.Recovery || t.End == causes.Intervene:
		return i18n.Textf("this lasts %s", t.Text)
	case t.Setting != "" && t.End == causes.Deadline && clientName.MatchString(t.Host) && x.Kind == blocker.IdleDropped: // that of several connections at once
		return i18n.Textf("this lasted until %s expired", settingName(t.Setting)+"="+t.Value)
	case t.Setting != "":
		return i18n.Textf("this lasted %s, with %s", t.Text, settingName(t.Setting)+"="+t.Value)
	}
	return i18n.Textf("this lasted %s", t.Text)
}

// guesses are the blockers that say which of a client's own timers it waits for. Another one, or another client, may be first.
var guesses = []blocker.Kind{blocker.StaleRoute, blocker.Subscription, blocker.Rebalance, blocker.Polling, blocker.Reconnecting}

// filled tells the stretches of the path in the place of spans that have no blocker, or one that the path refutes:
// a guess, or a latency that is far too short for the wait.
func (s *Sampler) filled(p path, spans []span, config *result.Config) (out []span) {
	for i, x := range spans {
		overlap := func(t causes.Stretch, x span) sim.Time { return x.overlap(timeOf(t.From), timeOf(t.To)) }
		// These say why a partition waits for a rebalance, whatever then triggers one.
		observed := x.Kind == blocker.Rebalance && x.Host != "" || x.Setting == "consumer.metadata.max.age.ms" && x.Source == "ConsumerCoordinator"
		observed = observed || s.isWholeBackoff(x)
		guess := slices.Contains(guesses, x.Kind) && !observed && s.timerOf(x.Blocker) > 0 || x.RoundTrip > 0 && 10*x.RoundTrip < x.length()
		var own path
		var covered sim.Time
		for _, t := range p {
			if overlap(t, x) > 0 && !x.awaitsPollAlone(&t) && (t.Setting != "" && (t.Worded || !guess) || !guess && t.End != causes.Interval && t.End != causes.Intervene) {
				own, covered = append(own, t), covered+overlap(t, x)
			}
		}
		if x.Found() && (!guess || x.length() < sim.Second || slices.ContainsFunc(p, func(t causes.Stretch) bool { return x.waitsFor(t) && overlap(t, x) > resolution })) ||
			len(own) == 0 || covered < x.length()/4*3 {
			out = extend(out, x)
			continue
		}
		for k, t := range own {
			piece := span{from: x.from, to: x.to}
			if k+1 < len(own) {
				piece.to = timeOf(t.To)
			}
			switch x.from = piece.to; {
			case i+1 < len(spans) && !secondary(spans[i+1].Blocker) && overlap(t, spans[i+1]) >= spans[i+1].length()/4*3:
				piece.Blocker = spans[i+1].Blocker
			case len(out) > 0 && out[len(out)-1].waitsFor(t) && overlap(t, out[len(out)-1]) > resolution: // the previous wait goes on
				piece.Blocker = out[len(out)-1].Blocker
			case t.End == causes.Recovery:
				piece.Blocker = blocker.New(blocker.Waiting, nil, "the messages have to wait %s", t.Text)
			default:
				s.resolveSetting(&t.Part, config)
				piece.Blocker = blocker.New(blocker.Waiting, nil, "the messages had to wait %s", t.Text)
				piece.Setting, piece.Value = t.Setting, t.Value
			}
			out = extend(out, piece)
		}
	}
	return out
}

// isWholeBackoff reports whether a span is a client's backoff that took just as long as its timer.
func (s *Sampler) isWholeBackoff(x span) bool {
	timer := s.timerOf(x.Blocker)
	return x.Kind == blocker.Reconnecting && timer > resolution && max(x.length()-timer, timer-x.length()) <= Interval
}

// timerOf returns the duration that the setting of a blocker has, or 0 if it has none.
func (s *Sampler) timerOf(b blocker.Blocker) sim.Time {
	word, name, _ := strings.Cut(b.Setting, ".")
	section, ok := models.SectionNamed(word)
	if !ok {
		return 0
	}
	return timeOf(max(0, duration(s.Settings.Table().Find(section, name), b.Value)))
}

// duration returns a value of a setting in seconds; 0 if the setting is nil or no duration.
func duration(s *models.Setting, text string) result.Number {
	switch value, err := result.ParseNumber(text); {
	case s == nil || err != nil:
	case s.Kind == models.KindMillis:
		return value / 1000
	case s.Kind == models.KindSeconds:
		return value
	}
	return 0
}
