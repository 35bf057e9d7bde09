package wait

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/criticalpath"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/sim"
)

// Case is a proposal with the evidence that can overrule it.
type Case struct {
	Spans []sample.Span
	// Down says that the incident is downtime, so that all of its messages waited for the same events. Open says that it
	// had not ended when the run did.
	Down, Open bool
	// Since is the earliest time at which the failure can have begun.
	Since sim.Time
	// Detour is the result of the function of that name.
	Detour sample.Span
	// Seen is the period of which Path and Expired can tell. It is empty if the steps of the run were not recorded.
	Seen sample.Span
	// Path is the critical path, and Expired are all timers that expired, on the path or not. Both are in order of time.
	Path, Expired []Stretch
	// Timers has the timers of the causes that have one.
	Timers map[blocker.Cause]Timer
}

// Finding is a span of an incident with its final cause, which is zero if mqsim cannot tell.
type Finding struct {
	sample.Span
	Role Role
	// Until is what ended the wait, if the cause does not say so; otherwise nil.
	Until *Stretch
}

// Role is the part that the timer of a cause had in the length of a wait.
type Role uint8

// The roles. See result.Reason.
const (
	Decisive   Role = iota // it expired, or nothing speaks against it
	Incidental             // something else ended the wait
	Unexpired              // the failure ended before it could expire
	Outlasted              // the next cause had been running all along
)

// Decide checks a proposal against the critical path. The path supplies the cause where the samples have none or only a
// forecast, and says of every other cause whether its timer ended the wait.
func Decide(c Case) []Finding {
	// Repeated timeouts of a client end nothing: they go on until something else changes.
	c.Path = sliceutil.Filter(c.Path, func(t Stretch) bool {
		return !t.Client || t.End != criticalpath.Deadline || t.Timer == "" || t.Setting != ""
	})
	var spans []span
	for i := range c.Spans {
		for _, x := range c.causesOf(i) {
			spans = sample.Extend(spans, x)
		}
	}
	findings := make([]Finding, len(spans))
	for i, x := range slices.Backward(spans) {
		// A wait is all spans with one timer, or else with one cause. Only its last span shows how it ends.
		timed := c.Timers[x.Cause].Length > 0
		same := func(o span) bool { return (timed && o.Setting == x.Setting) || o.Cause == x.Cause }
		f, later := &findings[i], spans[i+1:]
		f.Span = x
		if k := slices.IndexFunc(later, same); k >= 0 {
			f.Role = findings[i+1+k].Role
		} else if !c.Open || len(later) > 0 {
			f.Role, f.Until = c.endOf(sliceutil.Filter(spans, same), later)
		}
	}
	return findings
}

// causesOf returns a proposed span, or what takes its place.
func (c *Case) causesOf(i int) (pieces []span) {
	x := c.Spans[i]
	if detour := c.detourOf(x); detour.Found() {
		x.Cause = detour
		return []span{x}
	}
	stretches := sliceutil.Filter(c.Path, func(t Stretch) bool { return c.Down && x.Overlap(t.From, t.To) > 0 && c.overrules(t, x) })
	var covered sim.Time
	for _, t := range stretches {
		covered += x.Overlap(t.From, t.To)
	}
	if !sample.Most(covered, x.Length()) {
		return []span{x}
	}
	for _, t := range stretches {
		pieces = append(pieces, span{Cause: c.causeOfStretch(t, i), From: max(t.From, x.From), To: min(t.To, x.To)})
	}
	return smooth(sample.Overlay([]span{x}, pieces))
}

// detourOf returns where overtaken messages were during a span whose own cause cannot hold single messages back, or zero.
func (c *Case) detourOf(x span) blocker.Cause {
	d := c.Detour
	if !d.Found() || !sample.Most(x.Overlap(d.From, d.To), x.Length()) {
		return blocker.Cause{}
	}
	switch {
	case d.Kind == blocker.ClientDown: // unless the samples have found that consumer, they are about the others
		if x.Has(blocker.Selective) || x.Kind == d.Kind || slices.ContainsFunc(c.Spans, func(o span) bool { return o.Kind == blocker.DeadMember }) {
			return blocker.Cause{}
		}
	case d.Setting != "" && x.Kind == d.Kind: // the history knows which limit brought them back
	case isPrimary(x) && x.Kind != blocker.Idle && x.Kind != blocker.SlowConsumer:
		return blocker.Cause{}
	}
	sampled := sliceutil.Filter(c.Spans, func(o span) bool { return d.Setting == "" && o.Kind == d.Kind && o.Has(blocker.Selective) })
	return cmp.Or(mainCause(sampled), d.Cause)
}

// overrules reports whether a stretch is a better cause than that of a span which it overlaps.
func (c *Case) overrules(t Stretch, x span) bool {
	switch {
	case !x.Found():
		return t.Timer != "" || t.End == criticalpath.Deadline || t.isRepair()
	case x.Length() < retryLag || !t.Worded:
		return false
	case x.Kind == blocker.Election: // a server was back before the others had elected a leader
		return t.End == criticalpath.Start && t.endsWith(x) && t.From <= x.From+sample.Resolution
	case x.RoundTrip > 0:
		return t.Timer != "" && sample.Minor(x.RoundTrip, x.Length())
	}
	return t.Setting != "" && c.isRefutedForecast(x)
}

// isRefutedForecast reports whether all that a span says is that a client waits for a timer, and the path has another.
func (c *Case) isRefutedForecast(x span) bool {
	observed := x.Kind == blocker.Rebalance && x.Host != "" // it says why a rebalance is needed, whatever then triggers one
	if !is(x.Cause, forecast) || observed || c.Timers[x.Cause].Length == 0 || c.confirms(x) {
		return false
	}
	return !slices.ContainsFunc(c.Path, func(t Stretch) bool { return c.waitsFor(x, t) && x.Overlap(t.From, t.To) > sample.Resolution })
}

// causeOfStretch returns the cause of a neighbour of span i if the stretch is that wait, and otherwise the stretch itself.
func (c *Case) causeOfStretch(t Stretch, i int) blocker.Cause {
	if next := c.Spans[i+1:]; len(next) > 0 && isPrimary(next[0]) && t.takesMostOf(next[0]) && !c.overrules(t, next[0]) {
		return next[0].Cause
	}
	if i > 0 && c.waitsFor(c.Spans[i-1], t) && c.Spans[i-1].Overlap(t.From, t.To) > sample.Resolution {
		return c.Spans[i-1].Cause
	}
	cause := onPath.At(nil, t.Text)
	cause.Setting, cause.Value = t.Setting, t.Value
	return cause
}

// waitsFor reports whether a stretch ends with the timer of a span: it has the same setting, or it has none and is a
// deadline of, or for, the same host.
func (c *Case) waitsFor(x span, t Stretch) bool {
	if t.Timer == "" {
		return t.End == criticalpath.Deadline && (t.isAbout(x) || (x.Host != "" && t.Host == x.Host))
	}
	if t.Timer != c.Timers[x.Cause].Name {
		return false
	}
	// Every client has periodic tasks of its own.
	return t.End != criticalpath.Interval || !t.Client || len(c.Timers[x.Cause].Owners) == 0 || slices.Contains(c.Timers[x.Cause].Owners, t.Host)
}

// expires reports whether the timer of a span expired at its end, on the path or not.
func (c *Case) expires(x span) bool {
	first, end := sample.Between(c.Expired, func(t Stretch) sim.Time { return t.To }, x.To-retryLag-1, x.To+sample.Resolution)
	return slices.ContainsFunc(c.Expired[first:end], func(t Stretch) bool { return t.endsWith(x) && c.waitsFor(x, t) })
}

// confirms reports whether the timer of a span ended it. A path leads through whichever periodic task of a client came
// last, so for a wait of a client it is enough that its timer ran out at the right moment.
func (c *Case) confirms(x span) bool {
	timer := c.Timers[x.Cause]
	rival := slices.ContainsFunc(c.Path, func(t Stretch) bool { return t.Timer == timer.Name && t.takesMostOf(x) }) // another client may have been first
	if (isClientWait(x) && !rival && c.expires(x)) || (x.Kind == blocker.Reconnecting && near(x.Length(), timer.Length)) {
		return true
	}
	return slices.ContainsFunc(c.Path, func(t Stretch) bool { return t.To > x.From && t.To <= x.To+retryLag && c.waitsFor(x, t) })
}

// endOf decides what ended the spans of one wait. later are the spans that follow it.
func (c *Case) endOf(wait, later []span) (Role, *Stretch) {
	x := wait[len(wait)-1]
	if !x.Found() || is(x.Cause, effect) || !sample.Most(c.Seen.Overlap(wait[0].From, x.To), x.To-wait[0].From) {
		return Decisive, nil
	}
	end, timed := ending(c.Path, x), c.Timers[x.Cause].Length > 0
	if timed && slices.ContainsFunc(wait, c.confirms) {
		return Decisive, nil
	}
	role := Decisive
	if timed {
		if t := passing(c.Path, x); t != nil {
			return c.passedBy(*t, x, later), nil
		}
		role = c.roleOfTimer(x, end)
	}
	if end == nil || (timed && role == Decisive) || !isWorthTelling(*end, wait, timed) {
		return role, nil
	}
	return role, end
}

// passedBy returns the role of a span during which the path waited for something that took longer.
func (c *Case) passedBy(t Stretch, x span, later []span) Role {
	if len(later) == 0 || !t.isAbout(x) {
		return Incidental
	}
	next := later[0]
	unanswered := next.Kind == blocker.DeadConnection && x.Kind != blocker.FailedReplica // a request to the failed host
	longerTimer := next.Kind == x.Kind && c.Timers[next.Cause].Length > 0
	if unanswered || (next.Host == x.Host && (longerTimer || c.waitsFor(next, t))) {
		return Outlasted
	}
	return Incidental
}

// roleOfTimer judges a timer that is not on the path. end is the stretch that ends its span, or nil.
func (c *Case) roleOfTimer(x span, end *Stretch) Role {
	timer := c.Timers[x.Cause]
	var other bool // something else has ended the wait
	switch {
	case end != nil && end.isRepair() && x.To-c.Since < timer.Length-sample.Gap:
		return Unexpired
	case end != nil: // an unnamed timer may be this very one
		other = end.isRepair() || end.End == criticalpath.Intervene || end.Timer != "" || timer.Reported
	case timer.Reported:
		other = !c.expires(x) && !near(x.Length(), timer.Length)
	}
	if other || (c.Down && !timer.Reported && !sample.Most(timer.Length+retryLag, x.Length())) {
		return Incidental
	}
	return Decisive
}

// isWorthTelling reports whether the stretch that ends a wait explains its length and adds to its cause.
func isWorthTelling(end Stretch, wait []span, timed bool) bool {
	x := wait[len(wait)-1]
	resumed := len(wait) > 1 && wait[len(wait)-2].To < x.From && !sample.Most(x.Length(), sample.Covered(wait, wait[0].From, x.To))
	switch {
	case !end.Worded || x.Length() < retryLag || (resumed && !end.isRepair()):
		return false
	case end.End == criticalpath.Intervene:
		return is(x.Cause, detection)
	case end.isRepair():
		return timed || is(x.Cause, detection)
	case timed || end.Setting != "":
		return end.takesMostOf(x) && x.Kind != blocker.Redelivery
	case is(x.Cause, ofServers): // a state that its server checks only now and then
		return end.End == criticalpath.Interval && end.Host == x.Host && end.Host != ""
	}
	return end.End == criticalpath.Deadline && end.takesMostOf(x) && !is(x.Cause, absence)
}
