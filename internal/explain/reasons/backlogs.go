package reasons

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// withBacklogs says what a busy client means for an incident on some keys: in downtime what it did instead, and in
// lag where its backlog comes from.
func (s *Sampler) withBacklogs(in *result.Incident, r *result.Result, keys []key, spans []span) []span {
	if in.Side == result.WriteSide {
		for i, x := range spans {
			if i > 0 && secondary(x.Blocker) && spans[i-1].RoundTrip >= sim.Second && x.length() <= spans[i-1].RoundTrip+resolution {
				spans[i].Blocker = blocker.New(blocker.CatchingUp, nil, "the last delayed packets are still under way")
			} else if in.Kind == result.Down && x.Kind == blocker.CatchingUp {
				spans[i].Text = i18n.Textf("%s has no response to its earlier sends yet", x.Host)
			}
		}
		return spans
	}
	if in.Kind == result.Down {
		spans = s.withoutIdleFailure(keys, s.withCrashLoops(in, spans))
	}
	for i, x := range spans { // what a failed consumer or another master holds is overtaken, and the others have the backlog
		from, to := x.from+min(sim.Second, x.length()/4), x.to-min(sim.Second, x.length()/4)
		if in.Kind == result.Lagging && (x.Kind == blocker.DeadMember || x.Kind == blocker.SplitBrain && !in.Open) && len(keys) > 0 &&
			!slices.ContainsFunc(keys, func(k key) bool { return !s.saturated(k, from, to, x.Blocker).Found() }) {
			spans[i].Blocker = s.saturated(keys[0], from, to, x.Blocker)
		}
	}
	plain := func(x span) bool {
		return x.Kind == blocker.SlowConsumer && (x.Setting == "" || in.Kind != result.Down) && s.consumerNamed(x.Host) != nil
	}
	busy := slices.DeleteFunc(slices.Clone(spans), func(x span) bool { return !plain(x) })
	if len(busy) == 0 {
		return spans
	}
	b := slices.MaxFunc(busy, func(x, y span) int { return cmp.Compare(x.length(), y.length()) }).Blocker
	if in.Kind == result.Down {
		b.Text, b.Core = s.otherWork(in, keys, busy, s.consumerNamed(b.Host)), i18n.Text{}
	} else if l := s.newLag(in, r, keys, busy); l != nil && l.passesBy(b.Host) {
		b.Text, b.Core = i18n.Textf("%s holds these messages and needs %s to process one, while the other consumers go on with later ones",
			b.Host, blocker.Duration(s.consumerNamed(b.Host).Process)), i18n.Text{}
	} else if l != nil {
		b = l.cause()
		if busy[0].from-spans[0].from > timeOf(in.Length())/8 && !secondary(spans[0].Blocker) { // it looks back on the reasons before it
			b.Text = i18n.Textf("the consumers work through a backlog: %s", b.Text)
		}
	}
	var out []span
	for _, x := range spans {
		if plain(x) {
			x.Blocker = b
		}
		out = extend(out, x)
	}
	return out
}

// withCrashLoops marks the work that a consumer did in vain, if it dies again and again during an incident.
func (s *Sampler) withCrashLoops(in *result.Incident, spans []span) (out []span) {
	for _, x := range spans {
		c := slices.IndexFunc(s.h.Consumers, func(c workload.ConsumerInfo) bool { return c.Name == x.Host })
		if x.Kind != blocker.SlowConsumer || c < 0 || s.deaths(x.Host, x.to-resolution, x.to+resolution) == 0 ||
			s.deaths(x.Host, timeOf(in.From)-resolution, timeOf(in.To)) < 2 {
			out = append(out, x)
			continue
		}
		vain := x
		if done := endingIn(s.work.byConsumer[c], x.from, x.to); len(done) > 0 {
			vain.from, x.to = done[len(done)-1].At, done[len(done)-1].At
			out = append(out, x)
		}
		vain.Blocker = blocker.New(blocker.Redelivery, s.World.HostNamed(x.Host),
			"the consumer needs %s to process a message, but stops before it has finished one and has to start over",
			blocker.Duration(s.h.Consumers[c].Process))
		if vain.length() > 0 {
			out = append(out, vain)
		}
	}
	return out
}

// withoutIdleFailure takes the blame from a failure that outlasts the downtime of some keys while their consumer is busy:
// the message that ended it had been fetched before.
func (s *Sampler) withoutIdleFailure(keys []key, spans []span) []span {
	n := len(spans) - 1
	if n < 1 || len(keys) == 0 || spans[n-1].Kind != blocker.SlowConsumer || !stopsReads(spans[n].Blocker) {
		return spans
	}
	if last := spans[n]; s.saturated(keys[0], last.from, last.to, blocker.Blocker{}).Found() && len(endingIn(s.work.byKey[keys[0]], last.to+Interval, last.to+sim.Second)) > 0 {
		return extend(spans[:n], span{Blocker: spans[n-1].Blocker, from: last.from, to: last.to})
	}
	return spans
}

// deaths counts how often the process on a host ended within a period.
func (s *Sampler) deaths(host string, from, to sim.Time) (n int) {
	own := func(h *sim.Host) bool { return h.Name == host }
	for e := s.death(from, to, own); e != nil; e = s.death(e.At-s.Origin+1, to, own) {
		n++
	}
	return n
}

// otherWork says what the consumers of some keys did in the spans of downtime in which they were busy.
func (s *Sampler) otherWork(in *result.Incident, keys []key, busy []span, named *workload.ConsumerInfo) i18n.Text {
	var fresh, repeated, failed int
	for c := range s.h.Consumers {
		if &s.h.Consumers[c] != named && !slices.Contains(s.work.readers(keys, busy[0].from, timeOf(in.To)+Interval), c) {
			continue
		}
		for _, x := range busy {
			for _, a := range endingIn(s.work.byConsumer[c], x.from, x.to-named.Process/2) {
				switch {
				case a.failed:
					failed++
				case !a.advances():
					repeated++
				case len(s.h.Streams[named.Stream].Partitions) > 1:
					fresh++
				}
			}
		}
	}
	switch each, total := blocker.Duration(named.Process), fresh+repeated+failed; {
	case total == 0:
		return i18n.Textf("the consumer needs %s to process a message", each)
	case 2*failed > total:
		return i18n.Textf("the consumer spends its time on messages that it fails to process, at %s each", each)
	case 5*fresh < total:
		return i18n.Textf("the consumer first processes messages that are delivered again, at %s each", each)
	case 5*repeated >= total:
		return i18n.Textf("the consumer first works through redelivered messages and the backlog of other partitions or queues, at %s each", each)
	default:
		return i18n.Textf("the consumer first works through the backlog of other partitions or queues, at %s per message", each)
	}
}
