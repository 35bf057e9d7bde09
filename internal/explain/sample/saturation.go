package sample

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/usage"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// saturation knows how busy the resources have been lately. A model cannot tell from one instant: if producers limit what
// they have in flight, the queue forms in them and not at the resource.
type saturation struct {
	from, to *usage.Reading // the ends of the last period
	stale    bool           // full and links are those of an earlier period

	full result.Resources
	// links is the bandwidth of the busiest resource if that is a link with at least busyLink, and otherwise 0.
	links int64
}

// saturationPeriod is the time over which the use of a resource is averaged.
const saturationPeriod = sim.Second

// busyLink is the load, in percent, from which links slow requests down. A request crosses several of them one after the
// other, and the next one waits for its response, so they limit a producer long before any of them is saturated.
const busyLink = 25

// update is called while clients wait. It only takes readings, because most waits have a cause in the model.
func (s *saturation) update(w *sim.World) {
	if s.to != nil && w.Now()-s.to.At < saturationPeriod {
		return
	}
	s.from, s.to = s.to, cmp.Or(s.from, &usage.Reading{})
	s.to.Renew(w)
	s.stale = s.from != nil
}

// evaluate sets full and links for the last period.
func (s *saturation) evaluate() {
	if !s.stale {
		return
	}
	s.stale = false
	var period usage.Total
	period.Add(s.from, s.to)
	all := period.ByHost()
	s.links = 0
	if top, _ := all.Limit(); (top.Kind == result.NetworkIn || top.Kind == result.NetworkOut) && top.Load() >= result.Int(busyLink) {
		s.links = top.Capacity
	}
	// A disk that is not busy delays no write, however much the page cache has taken for it.
	s.full = slices.DeleteFunc(all, func(r result.Resource) bool { return !r.Saturated() || !r.Busy() })
}

// saturated returns the resources that were saturated in the last period.
func (s *saturation) saturated() result.Resources {
	s.evaluate()
	return s.full
}

// cause names the saturated resource of a server or of the producer itself, or else busy links, if there are any.
func (s *saturation) cause(w *sim.World, producer string) blocker.Cause {
	s.evaluate()
	if len(s.full) == 0 && s.links > 0 {
		return blocker.BusyLinks(s.links)
	}
	return s.among(w, func(r result.Resource) bool { return !r.Client || r.Host == producer })
}

// consumerCause names a consumer whose client library takes all of its time, if there is one.
func (s *saturation) consumerCause(w *sim.World, consumers []blocker.Client) blocker.Cause {
	return s.among(w, func(r result.Resource) bool {
		return r.Kind == result.Thread && slices.ContainsFunc(consumers, func(c blocker.Client) bool { return c.Host.Name == r.Host })
	})
}

// among returns the bottleneck among the saturated resources for which counts is true.
func (s *saturation) among(w *sim.World, counts func(result.Resource) bool) blocker.Cause {
	limit, saturated := result.Resources(sliceutil.Filter(s.saturated(), counts)).Limit()
	if !saturated {
		return blocker.Cause{}
	}
	return blocker.Saturated(w.HostNamed(limit.Host), limit)
}
