package ablation

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// This file ties reasons to the faults that they depend on. Package origin has proposed those that the run itself shows.

// traceOrigins names, in the reasons that lack a fault, all faults that their finding needs. A loss gets none: it is often a race,
// which a rerun without any earlier fault can win by chance.
func (s *study) traceOrigins(without []Rerun) {
	for _, f := range s.findings {
		open := slices.DeleteFunc(f.reasons(), func(r *result.Reason) bool { return r.Fault != "" || !f.lacksOrigin(r) })
		var needed []string
		for i, x := range s.Factors {
			if x.Kind != result.ConditionFault || len(open) == 0 {
				continue
			}
			if ((s.isOnlyFault(x) && x.From <= f.end()) || isWorthRerun(f, x, open[0])) && s.needs(f, without[i]()) {
				needed = append(needed, x.Name)
			}
		}
		for _, r := range open {
			if len(needed) > 0 {
				r.Fault, r.OtherFaults = needed[0], strings.Join(needed[1:], " ")
			}
		}
	}
}

// needs reports whether a finding is gone or far shorter in a rerun, which may be nil.
func (s *study) needs(f finding, rerun *result.Result) bool {
	if !sameSubscribers(s.Result, rerun) || f.twin(rerun) != nil || displaced(s.Result, rerun) {
		return false
	}
	_, reduced := f.remainder(rerun)
	return reduced
}

// withdraw removes a fault from the reasons of a finding that is the same without it.
func withdraw(f finding, fault string) {
	for _, r := range f.reasons() {
		if r.Fault == fault {
			r.Fault = ""
		}
	}
}

func (s *study) isOnlyFault(x Factor) bool {
	return !slices.ContainsFunc(s.Factors, func(o Factor) bool { return o.Kind == x.Kind && o.Name != x.Name })
}

func (incident) lacksOrigin(r *result.Reason) bool { return blocker.StageOf(r) != blocker.Failure }

// A harm's reason that names a host has the event in it. The others only quote a rule of the broker.
func (h harm) lacksOrigin(r *result.Reason) bool {
	return !impact.IsLoss(h.Harm) && r.Hosts == "" && blocker.StageOf(r) != blocker.Failure
}

// isWorthRerun reports whether a reason justifies a rerun without one of several faults. Only the main reason of the longest incident does.
func isWorthRerun(f finding, x Factor, r *result.Reason) bool {
	in, ok := f.(incident)
	longer := func(o result.Incident) bool { return o.Kind == in.Kind && o.Length() > in.Length() }
	return ok && x.From < r.From+minLength && r == in.reasons()[0] && !slices.ContainsFunc(in.run.Incidents, longer)
}
