package ablation

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// finding is an incident or a harm of the run, and the way to look for it in a rerun.
type finding interface {
	// end is when it was over. A later fault cannot have caused it.
	end() result.Number
	// remainder reports whether it is gone or far shorter in a rerun, and has not moved to another time.
	remainder(rerun *result.Result) (length result.Number, reduced bool)
	// confirms reports whether a rerun with another seed, which may be nil, agrees that it needs a factor.
	confirms(x Factor, reseeded *result.Result) bool
	// twin returns the same finding of a rerun, or nil.
	twin(rerun *result.Result) finding
	// reasons returns the reasons that account for a substantial part of it, the main one first.
	reasons() []*result.Reason
	// adopt takes over the reasons of its twin.
	adopt(twin finding)
	// lacksOrigin reports whether one of its reasons leaves open what has failed.
	lacksOrigin(r *result.Reason) bool
	// needs returns the list of its necessary conditions.
	needs() *[]result.Condition
}

// Smaller findings come and go with any change of timing.
const (
	minLength   = result.Number(2_000_000)
	minMessages = 10
)

// How findings of two runs compare, each as one part in so many.
const (
	sameWithin    = 20 // twins differ by no more in their times and counts
	similarWithin = 10 // waits and other harms vary by this much with any change of timing
	smallPart     = 4  // less than this of a finding is not that finding
	minorReason   = 8  // a reason with less of a finding is not worth a rerun
)

// minShortened is the length from which an incident that a rerun halves is worth telling.
const minShortened = 5 * minLength

func findingsOf(r *result.Result) (all []finding) {
	for i := range r.Incidents {
		if in := &r.Incidents[i]; in.Length() >= minLength && !onlyClientDown(in) {
			all = append(all, incident{in, r})
		}
	}
	for i := range r.Harms {
		if h := &r.Harms[i]; (h.Count >= minMessages || h.Kind == result.HarmWeak) && !unacknowledged(h.Kind) && h.Kind != result.HarmDiscarded { // those follow from other findings
			all = append(all, harm{h, r})
		}
	}
	return all
}

// onlyClientDown reports whether downtime is just the absence of a client, which other faults can move but do not cause.
func onlyClientDown(in *result.Incident) bool {
	return in.Kind == result.Down && len(in.ByPartition) == 0 && len(in.Reasons) == 1 && in.Reasons[0].Blocker == string(blocker.ClientDown)
}

// near reports whether two figures differ by no more than a tolerance.
func near[N ~int64](a, b, tolerance N) bool { return max(a-b, b-a) <= tolerance }

type incident struct {
	*result.Incident
	run *result.Result
}

func (in incident) end() result.Number         { return in.To }
func (in incident) needs() *[]result.Condition { return &in.Needs }

func periodOf(in *result.Incident) [2]result.Number { return [2]result.Number{in.From, in.To} }

// sharesClients reports whether another incident affects the same subscriber, or one of the same producers.
func (in incident) sharesClients(o *result.Incident) bool {
	return o.Side == in.Side && o.Subscriber == in.Subscriber && (in.Side == result.ReadSide || len(in.Clients) == 0 ||
		sliceutil.Overlap(o.Clients, in.Clients))
}

// comparable reports whether another incident is downtime of the same clients, or has waits that are not far shorter.
func (in incident) comparable(o *result.Incident) bool {
	return in.sharesClients(o) && (o.Kind == in.Kind || o.Kind == result.Down || smallPart*o.LongestWait >= in.LongestWait)
}

func overlap(a, b [2]result.Number) result.Number { return max(0, min(a[1], b[1])-max(a[0], b[0])) }

func (in incident) remainder(rerun *result.Result) (length result.Number, reduced bool) {
	if in.Side == result.ReadSide && slices.ContainsFunc(rerun.Incidents, func(o result.Incident) bool {
		return o.Side == result.WriteSide && o.Kind == result.Down && overlap(periodOf(&o), periodOf(in.Incident)) > in.Length()/2
	}) {
		return 0, false // there was merely nothing to read
	}
	if in.Kind != result.Down && slices.ContainsFunc(rerun.Incidents, func(o result.Incident) bool {
		return in.sharesClients(&o) && o.Kind == result.Down && near(o.To, in.From, minLength) && in.Length() < o.Length()/3
	}) {
		return 0, false // the ledger may have counted it as the end of that downtime
	}
	if in.absent(rerun) {
		return 0, true
	}
	var others, total result.Number
	for i := range rerun.Incidents {
		o := &rerun.Incidents[i]
		switch {
		case !in.sharesClients(o):
		case in.Kind != result.Down && o.From < in.To && in.From < o.To && o.LongestWait > in.LongestWait-in.LongestWait/similarWithin:
			return 0, false // messages wait as long; the ledger has only divided the period in another way
		case o.Kind == in.Kind && !o.Open && o.From < in.To && in.From < o.To && (incident{Incident: o}).twin(in.run) == nil: // else the run has both
			length, total = max(length, o.Length()), total+o.Length()
		case o.Kind == in.Kind || o.Kind == result.Down:
			others = max(others, o.Length())
		}
	}
	return length, length > others && total < in.Length()/2 && in.Length() >= minShortened
}

// absent reports whether a rerun has nothing comparable at the same time, nor at a time at which the run had none of that kind.
func (in incident) absent(rerun *result.Result) bool {
	return !slices.ContainsFunc(rerun.Incidents, func(o result.Incident) bool {
		if !in.comparable(&o) {
			return false
		}
		known := slices.ContainsFunc(in.run.Incidents, func(k result.Incident) bool {
			isAlike := in.comparable(&k) && (o.Kind != in.Kind || k.Kind == in.Kind)
			return isAlike && overlap(periodOf(&k), periodOf(&o)) > o.Length()/2
		})
		return (!known && o.Length() > in.Length()/smallPart) || overlap(periodOf(in.Incident), periodOf(&o)) > minLength/smallPart
	})
}

func (in incident) confirms(_ Factor, reseeded *result.Result) bool {
	return reseeded == nil || !slices.ContainsFunc(reseeded.Incidents, func(o result.Incident) bool {
		return in.sharesClients(&o) && o.Kind == in.Kind && overlap(periodOf(&o), periodOf(in.Incident)) > in.Length()/3*2
	})
}

func (in incident) twin(rerun *result.Result) finding {
	tolerance := min(in.Length()/sameWithin, result.Int(1))
	for i := range rerun.Incidents {
		o := &rerun.Incidents[i]
		if o.Side == in.Side && o.Kind == in.Kind && o.Subscriber == in.Subscriber && near(o.From, in.From, tolerance) && near(o.To, in.To, tolerance) &&
			(in.Kind == result.Down ||
				(near(o.LongestWait, in.LongestWait, in.LongestWait/similarWithin) && near(o.Messages, in.Messages, in.Messages/similarWithin))) &&
			len(o.Partitions) == len(in.Partitions) {
			return incident{o, rerun}
		}
	}
	return nil
}

func (in incident) reasons() []*result.Reason {
	lists := [][]result.Reason{in.Reasons}
	for _, c := range in.ByPartition {
		lists = append(lists, c.Reasons)
	}
	return substantial(lists, func(r *result.Reason) int64 { return int64(r.To - r.From) })
}

func (in incident) adopt(twin finding) {
	o := twin.(incident)
	in.Reasons, in.ByPartition, in.HeadOfLine = slices.Clone(o.Reasons), o.ByPartition, o.HeadOfLine
	first, last := &in.Reasons[0], &in.Reasons[len(in.Reasons)-1]
	first.From, last.To = min(in.From, first.To), max(in.To, last.From)
}

type harm struct {
	*result.Harm
	run *result.Result
}

func (h harm) end() result.Number {
	if undelivered(h.Kind) { // their times are those of the acknowledgements
		return h.run.Ended
	}
	return h.Last
}

func (h harm) needs() *[]result.Condition { return &h.Needs }

func undelivered(k result.HarmKind) bool {
	return k == result.HarmLost || k == result.HarmSkipped || k == result.HarmWaiting
}

func unacknowledged(k result.HarmKind) bool { return k == result.HarmFailed || k == result.HarmUnknown }

// count adds up the harms of some kinds.
func count(r *result.Result, match func(result.HarmKind) bool) (n int64) {
	for i := range r.Harms {
		if match(r.Harms[i].Kind) {
			n += r.Harms[i].Count
		}
	}
	return n
}

func (h harm) remainder(rerun *result.Result) (_ result.Number, reduced bool) {
	alike := func(k result.HarmKind) bool {
		return k == h.Kind || (undelivered(k) && undelivered(h.Kind))
	}
	duplicate := func(k result.HarmKind) bool { return k == result.HarmDuplicate }
	if h.Kind == result.HarmWeak && count(rerun, duplicate)-count(h.run, duplicate) > h.Count/2 {
		return 0, false // the same sends went wrong, and were retried
	}
	others := count(h.run, alike) - h.Count // they vary a little between runs
	return 0, count(rerun, alike) <= others+min(h.Count, others)/similarWithin && !slices.ContainsFunc(rerun.Harms, func(o result.Harm) bool {
		return o.Kind == h.Kind && o.Subscriber == h.Subscriber && o.First <= h.Last+minLength && o.Last >= h.First-minLength
	})
}

// Any setting or quirk changes the timing, so a harm has to be gone twice. For a fault it is enough that it does not recur.
func (h harm) confirms(x Factor, reseeded *result.Result) bool {
	if reseeded == nil {
		return x.Kind == result.ConditionFault
	}
	_, gone := h.remainder(reseeded)
	return gone || (x.Kind == result.ConditionFault && !slices.ContainsFunc(reseeded.Harms, func(o result.Harm) bool {
		return o.Kind == h.Kind && o.Subscriber == h.Subscriber && o.First <= h.Last+minLength && o.Last >= h.First-minLength && o.Count >= h.Count/smallPart
	}))
}

func (h harm) twin(rerun *result.Result) finding {
	for i := range rerun.Harms {
		o := &rerun.Harms[i]
		if o.Kind == h.Kind && o.Subscriber == h.Subscriber && o.Status == h.Status && near(o.Count, h.Count, h.Count/sameWithin) &&
			near(o.First, h.First, result.Int(1)) && near(o.Last, h.Last, result.Int(1)) {
			return harm{o, rerun}
		}
	}
	return nil
}

func (h harm) reasons() []*result.Reason {
	return substantial([][]result.Reason{h.Reasons}, func(r *result.Reason) int64 { return max(r.Count, 1) })
}

func (h harm) adopt(twin finding) {
	o := twin.(harm)
	h.Reasons = slices.Clone(o.Reasons)
	if main := h.reasons()[0]; main.Count > 0 {
		main.Count += h.Count - o.Count
	}
}

// substantial returns all occurrences of the reasons that have an eighth of the weight of their list, the heaviest first.
func substantial(lists [][]result.Reason, weight func(*result.Reason) int64) (all []*result.Reason) {
	weights := map[*result.Reason]int64{}
	for _, list := range lists {
		var total int64
		byText := map[result.Text]int64{}
		for i := range list {
			total += weight(&list[i])
			byText[list[i].Text] += weight(&list[i])
		}
		for i := range list {
			if r := &list[i]; minorReason*byText[r.Text] >= total {
				all, weights[r] = append(all, r), byText[r.Text]
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *result.Reason) int { return cmp.Compare(weights[b], weights[a]) })
	return all
}
