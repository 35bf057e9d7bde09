package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// bottleneckText names the limit of a run. If no resource is saturated on average, the reasons for which clients waited may
// still name one, or a setting that caps the rate.
func (l language) bottleneckText(r *result.Result) string {
	if r.Limit != nil {
		return l.limitText(r.Limit)
	}
	for _, in := range r.Incidents {
		for _, why := range in.Reasons {
			switch {
			case hasTrait(why, blocker.Saturation):
				return l.say("saturated only at times")
			case hasTrait(why, blocker.Paces) && why.Setting != "":
				return why.Setting
			}
		}
	}
	if r.Metrics["offered_rate"].IsNever() { // such producers pause only when no more may be in flight
		return l.say(labelInFlight)
	}
	return l.limitText(nil)
}

// hasTrait reports whether one of the rules of a reason has a trait.
func hasTrait(why result.Reason, trait blocker.Traits) bool {
	return slices.ContainsFunc(append(strings.Fields(why.Because), why.Rule), func(id string) bool {
		rule := blocker.Lookup(id)
		return rule != nil && rule.Traits&trait != 0
	})
}
