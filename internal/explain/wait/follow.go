package wait

import (
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Follow returns the evidence with a log of what each client was really waiting for. A sample shows the state of a
// partition; only the history shows whether the client was occupied elsewhere. busy has the periods in which consumers
// worked without a break.
func Follow(ev *sample.Evidence, busy sample.Log) *sample.Evidence {
	out := ev.WithLog(sample.Log{})
	for k := range ev.Log { //mqsim:unordered each sets its own lane
		met := slices.DeleteFunc(deciding(ev, k), func(x span) bool { return isAvoided(ev, k, x) })
		out.Log[k] = sample.Overlay(met, busy[k])
	}
	for p, producer := range ev.Producers {
		if len(producer.Parts) <= 1 {
			continue
		}
		serial := serialWaits(out, p)
		for _, part := range producer.Parts {
			k, elsewhere := lane{Client: p, Part: part}, serial
			if producer.Limit > 1 {
				elsewhere = stalledElsewhere(ev, k)
			}
			out.Log[k] = sample.Overlay(out.Log[k], elsewhere)
		}
	}
	return out
}

// deciding chooses between the causes that held at the same time on a lane. If both had to end, it is the one that lasted
// longer. If they are two timers for one follower, it is the one that fired. A client's own wait decides nothing while the
// broker would refuse it anyway.
func deciding(ev *sample.Evidence, k lane) []span {
	spans := slices.Clone(ev.Log[k])
	var refused []span
	for _, other := range ev.Concurrent[k] {
		if is(other.Cause, closed) {
			for _, x := range sliceutil.Filter(sample.Within(spans, other.From, other.To), isClientWait) {
				refused = append(refused, span{Cause: other.Cause, From: max(x.From, other.From), To: min(x.To, other.To)})
			}
		}
		during := sample.Within(spans, other.From+sample.Interval, other.To)
		if len(during) == 0 {
			continue
		}
		switch last := &during[len(during)-1]; {
		case last.Kind == blocker.FailedReplica && other.Kind == last.Kind && other.Host == last.Host:
			if slices.ContainsFunc(ev.Lagged[other.Host], func(at sim.Time) bool { return near(at, last.To) }) {
				last.Cause = other.Cause
			}
		case last.Kind == blocker.DeadConnection && other.Kind == blocker.FailedReplica: // a request that does not arrive waits for no replica
		case ev.Log.At(k, last.To) == other.Cause && ev.Log.At(k, last.To+retryLag) == other.Cause && near(last.To, other.To):
			for i := range during {
				if during[i].From >= other.From-sample.Gap { // else it had been the only cause before
					during[i].Cause = other.Cause
				}
			}
		case last.To > other.To+retryLag: // it was the main cause until a longer one began, so its setting decided nothing
			if before := sample.Within(spans, during[0].From-1, during[0].From); len(before) > 0 && before[0].Cause == other.Cause {
				before[0].Setting, before[0].Value, before[0].Quirk = "", "", ""
			}
		}
	}
	return sample.Overlay(spans, refused)
}

// isClientWait reports whether a span ends with a timer of its client.
func isClientWait(x span) bool { return is(x.Cause, forecast) || x.Kind == blocker.DeadConnection }

// serialWaits returns the causes that the sends of a producer met, if it waits for every response. All of its partitions
// wait for those, whatever their own state.
func serialWaits(ev *sample.Evidence, p int) (met []span) {
	if !ev.History.Producers[p].Serial {
		return nil
	}
	for seq, send := range ev.History.Sends(p) {
		attempt := sample.Retry{At: sample.Begun(ev.History, p, seq), Part: send.FirstPart()}
		if near(send.Done, attempt.At) || attempt.Part == workload.NoPart {
			continue
		}
		for _, next := range slices.Concat(ev.Retries[sim.NewMsgID(uint32(p), uint32(seq))], []sample.Retry{{At: send.Done}}) {
			next.At = max(attempt.At, min(next.At, send.Done))
			for _, x := range sample.Within(ev.Log[lane{Client: p, Part: attempt.Part}], attempt.At, next.At) {
				x.From, x.To = max(x.From, attempt.At), min(x.To, next.At)
				if isPrimary(x) && next.At-attempt.At > sample.Interval {
					met = append(met, x)
				}
			}
			attempt = next
		}
	}
	return met
}

// isAvoided reports whether a span is a broker that rejects sends at once, and the producer got all of them stored
// elsewhere. Whatever they waited for was there.
func isAvoided(ev *sample.Evidence, k lane, x span) (diverted bool) {
	if k.Read || x.Host == "" || !is(x.Cause, refusal) {
		return false
	}
	rejects := func(part uint32) bool {
		return ev.Log.At(lane{Client: k.Client, Part: part}, (x.From+x.To)/2).Host == x.Host
	}
	for _, send := range ev.History.Sends(k.Client) {
		if send.Done > x.From && send.Done < x.To {
			if !sample.Succeeded(&send) {
				return false
			}
			diverted = diverted || (rejects(send.FirstPart()) && !rejects(send.Part))
		}
	}
	return diverted
}

// stalledElsewhere returns the stalls of a producer in which no send had to wait for a lane.
func stalledElsewhere(ev *sample.Evidence, k lane) (held []span) {
	name := ev.History.Producers[k.Client].Name
	for _, x := range ev.Producers[k.Client].Stalls {
		blamed := slices.ContainsFunc(sample.Within(ev.Log[k], x.From, x.To), isPrimary)
		if blamed && x.Open != nil && x.Open[k.Part] == 0 && nextIsPrompt(ev, k, x.Sent) {
			held = append(held, span{Cause: sample.EarlierSends.On(name, blocker.Named(name)), From: x.From, To: x.To})
		}
	}
	return held
}

// nextIsPrompt reports whether the first send to a lane from a sequence number on was acknowledged as soon as it could begin.
func nextIsPrompt(ev *sample.Evidence, k lane, seq int) bool {
	sends, stalls := ev.History.Sends(k.Client), ev.Producers[k.Client].Stalls
	i := slices.IndexFunc(sends[seq:], func(send workload.Send) bool { return send.FirstPart() == k.Part })
	if i < 0 {
		return false
	}
	send := &sends[seq+i]
	last := stalls[sort.Search(len(stalls), func(j int) bool { return stalls[j].Sent > seq+i })-1]
	return send.Outcome() == models.Acked && send.Part == k.Part && send.Done-max(send.Due, last.To) <= sample.Gap
}
