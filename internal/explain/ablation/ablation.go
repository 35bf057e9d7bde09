// Package ablation checks the causes of a run by experiment. A sampled cause shows what was wrong at the time, but not
// whether it made a difference. So the run is repeated with the same seed, each time without one fault, changed setting
// or known defect, and each incident and harm is looked for in the reruns.
//
// The package reads results only. The caller runs the simulations.
package ablation

import (
	"slices"
	"sync"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// budget bounds the reruns of one system, in simulated events.
const budget = 8_000_000

// Rerun repeats a run with one change. It returns nil if the change is refused or the rerun is invalid.
type Rerun func() *result.Result

// Factor is a part of a scenario that may be a cause.
type Factor struct {
	result.Condition
	// Action and From are the action and the start of a fault.
	Action string
	From   result.Number
	// Without repeats the run without the factor.
	Without Rerun
	// Reseeded does that with another seed; nil if one rerun is enough.
	Reseeded Rerun
}

// Subject is a finished run and the means to repeat it.
type Subject struct {
	Result *result.Result
	// Factors are tested in order, as far as the budget goes.
	Factors []Factor
	// Reseeded repeats the unchanged run with the seed of Factor.Reseeded; it may be nil.
	Reseeded Rerun
	// Vary returns reruns with a shorter and a longer value of a timer; none if the setting is no timer.
	Vary func(setting, value string) []Rerun
}

// study holds the state of one call of Check.
type study struct {
	Subject
	findings []finding
	spent    uint64
	control  Rerun // Reseeded, run at most once
}

// Check adds to the incidents and harms of a result what they depend on, and corrects the reasons that reruns refute.
func Check(subject Subject) {
	s := &study{Subject: subject, findings: findingsOf(subject.Result)}
	s.control = sync.OnceValue(func() *result.Result { return s.run(s.Reseeded) })
	for _, x := range s.Factors {
		concerned := slices.DeleteFunc(slices.Clone(s.findings), func(f finding) bool { return x.From > f.end() })
		if len(concerned) == 0 {
			continue
		}
		if rerun := s.run(x.Without); rerun != nil && sameSubscribers(s.Result, rerun) {
			reseeded := sync.OnceValue(func() *result.Result { return s.run(x.Reseeded) })
			for _, f := range concerned {
				s.compare(f, x, rerun, reseeded)
			}
		}
	}
	s.checkTimers()
}

func (s *study) run(rerun Rerun) *result.Result {
	if s.spent+s.Result.EventsTotal > budget {
		return nil
	}
	r := rerun()
	if r != nil {
		s.spent += r.EventsTotal
	}
	return r
}

// compare records what became of a finding without a factor.
func (s *study) compare(f finding, x Factor, rerun *result.Result, reseeded Rerun) {
	faultless := len(rerun.Faults)+len(rerun.Operations) == 0
	if twin := f.twin(rerun); twin != nil {
		refute(f, twin, x, faultless)
	} else if left, ok := f.remainder(rerun); ok && (x.Kind == result.ConditionFault && isLoss(f) || !displaced(s.Result, rerun)) {
		if x.Reseeded != nil && (!f.confirms(x, reseeded()) || x.Kind == result.ConditionQuirk && s.needsItsSeed(f)) {
			return // a change of timing has removed it by chance
		}
		x.Remains = left
		*f.needs() = append(*f.needs(), x.Condition)
	} else if in, ok := f.(incident); ok && faultless && x.Kind == result.ConditionFault {
		addChronicLag(in, x, rerun)
	}
}

// needsItsSeed reports whether the second seed has no such harm even in the unchanged run, and so confirms nothing.
func (s *study) needsItsSeed(f finding) bool {
	h, ok := f.(harm)
	return ok && s.Reseeded != nil && (s.control() == nil || count(s.control(), func(k result.HarmKind) bool { return k == h.Kind }) == 0)
}

// addChronicLag adds to the main reason of lag that a fault has only deepened it.
func addChronicLag(in incident, x Factor, rerun *result.Result) {
	for i := range rerun.Incidents {
		o := incident{&rerun.Incidents[i], rerun}
		if in.Kind != result.Lagging || o.Kind != in.Kind || !in.sharesClients(o.Incident) || in.From >= x.From ||
			overlap([2]result.Number{o.From, o.To}, [2]result.Number{in.From, in.To}) < in.Length()/4*3 || o.LongestWait > in.LongestWait/2 {
			continue
		}
		if own := in.reasons(); len(own) > 0 {
			own[0].Text = i18n.Textf("%s. A rerun %s also lags for most of this period, with waits of up to %s s", own[0].Text, x.Text, o.LongestWait.Fixed(1))
			return
		}
	}
}

// sameSubscribers reports whether the reads of two runs can be compared. With broadcasting, each consumer is a subscriber.
func sameSubscribers(a, b *result.Result) bool {
	return a.Ledger == nil || b.Ledger == nil ||
		slices.EqualFunc(a.Ledger.Reads, b.Ledger.Reads, func(x, y result.ReadOutcomes) bool { return x.Subscriber == y.Subscriber })
}

func isLoss(f finding) bool {
	h, ok := f.(harm)
	return ok && h.Kind == result.HarmLost
}

// displaced reports whether a rerun has lost or rejected many more messages, which cannot suffer anything else, or has
// left the cluster broken.
func displaced(run, rerun *result.Result) bool {
	more := func(kind func(result.HarmKind) bool) bool {
		return count(rerun, kind) > count(run, kind)/4*5+minMessages
	}
	return more(undelivered) || more(unacknowledged) || rerun.Stuck != "" && run.Stuck == ""
}

// symptoms are the blockers that samples report while a fault holds, whether or not it delays anything much.
var symptoms = map[string]blocker.Kind{
	"delay": blocker.SlowNetwork, "loss": blocker.SlowNetwork, "bandwidth": blocker.SlowNetwork, "cpu": blocker.Overloaded,
	"disk-slow": blocker.DiskSlow, "disk-stall": blocker.DiskSlow, "disk-error": blocker.DiskFailed, "disk-full": blocker.DiskFull,
}

// refute gives a finding the reasons that it has in a rerun, if its own blame a factor that made no difference.
func refute(f, twin finding, x Factor, faultless bool) {
	others := twin.reasons()
	if len(others) == 0 || slices.ContainsFunc(others, func(r *result.Reason) bool { return r.Blocker == string(blocker.Unknown) }) {
		return
	}
	if slices.ContainsFunc(f.reasons(), func(r *result.Reason) bool {
		blames := x.Kind == result.ConditionFault && (faultless || r.Blocker == string(symptoms[x.Action]))
		return blames && !slices.ContainsFunc(others, func(o *result.Reason) bool { return o.Blocker == r.Blocker })
	}) {
		f.adopt(twin)
	}
}

// checkTimers marks a timer as incidental if downtime is the same with a shorter and with a longer one. One rerun does
// not suffice: a server may enforce a minimum, and two periods may end at the same instant.
func (s *study) checkTimers() {
	reruns := map[string][]*result.Result{}
	for _, f := range s.findings {
		if in, ok := f.(incident); !ok || in.Kind != result.Down || in.Open {
			continue
		}
		for _, r := range f.reasons() {
			if r.Setting == "" || r.Incidental || r.Unexpired {
				continue
			}
			variants := s.Vary(r.Setting, r.Value)
			for i, variant := range variants {
				if i == len(reruns[r.Setting]) {
					reruns[r.Setting] = append(reruns[r.Setting], s.run(variant))
				}
				if rerun := reruns[r.Setting][i]; rerun == nil || f.twin(rerun) == nil {
					break
				}
				r.Incidental = i == len(variants)-1
			}
		}
	}
}
