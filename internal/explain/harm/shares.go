package harm

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/sim"
)

// Share is a cause and the period in which it applied.
type Share struct {
	blocker.Cause
	From, To sim.Time
	// Count is how many messages of a harm have the cause; 0 if they were not attributed one by one.
	Count int64
	// Combined says that it stands for the same cause on several hosts.
	Combined bool
}

func (s *Share) absorb(o Share) {
	s.From, s.To, s.Count = min(s.From, o.From), max(s.To, o.To), s.Count+o.Count
}

// within returns those of consecutive shares that overlap a period, whose end is included.
func within(list []Share, from, to sim.Time) []Share {
	list = list[sort.Search(len(list), func(i int) bool { return list[i].To > from }):]
	return list[:sort.Search(len(list), func(i int) bool { return list[i].From > to })]
}

// causeAt returns the cause of consecutive shares at an instant.
func causeAt(list []Share, at sim.Time) blocker.Cause {
	list = within(list, at, at)
	if len(list) > 0 {
		return list[0].Cause
	}
	return blocker.Cause{}
}

// ofKind returns the first cause of a kind.
func ofKind(list []Share, kind blocker.Kind) blocker.Cause {
	if i := slices.IndexFunc(list, func(s Share) bool { return s.Kind == kind }); i >= 0 {
		return list[i].Cause
	}
	return blocker.Cause{}
}

// longest returns the decisive cause that took the most of a period. The stages of a server's absence count as the first.
func longest(list []Share, from, to sim.Time) (best blocker.Cause) {
	var most sim.Time
	for i := range list {
		x, total := &list[i], sim.Time(0)
		if !decisive(x.Cause) || x.Cause == best {
			continue
		}
		for k := i; k < len(list); k++ {
			if o := &list[k]; o.Cause == x.Cause || (o.Host == x.Host && absent(o.Kind) && absent(x.Kind)) {
				total += min(o.To, to) - max(o.From, from)
			}
		}
		if total > most || !best.Found() {
			best, most = x.Cause, total
		}
	}
	return best
}

// decisive reports whether a cause can be why a message is harmed, rather than the consequence of another one.
func decisive(c blocker.Cause) bool {
	return c.Found() && c.Kind != blocker.CatchingUp && c.Kind != blocker.InFlightLimit && c.Kind != blocker.Reconnecting
}

func absent(k blocker.Kind) bool {
	return k == blocker.ServerDown || k == blocker.ServerStarting || k == blocker.ServerStopping
}

// tally counts the messages of a harm by cause.
type tally []Share

// add counts a message that was harmed at a time.
func (t *tally) add(c blocker.Cause, at sim.Time) {
	one := Share{Cause: c, From: at, To: at, Count: 1}
	for i := len(*t) - 1; i >= 0; i-- {
		if x := &(*t)[i]; x.Cause == c || (at-x.To < reaction && restarts(x.Cause, c)) {
			x.absorb(one)
			return
		}
	}
	*t = append(*t, one)
}

// restarts reports whether the second cause is the first one while its server starts again. It is down until it has started.
func restarts(down, c blocker.Cause) bool {
	if c.Rule != down.Rule || c.Host != down.Host || c.Has(blocker.Booting) {
		return false
	}
	return down.Root().Kind == blocker.ServerDown && c.Root().Kind == blocker.ServerStarting
}

// substitute returns the host that another cause has in place of one of c, if they are otherwise the same. That host must be
// the only server or the only client that c names, so that a reader can tell which one is replaced.
func substitute(c, other blocker.Cause, isServer func(host string) bool) (hosts []string, ok bool) {
	if len(c.Hosts()) == 0 {
		anyHost := func(string) bool { return true }
		return nil, len(other.Hosts()) == 0 && c.Masked(anyHost) == other.Masked(anyHost)
	}
	for _, server := range []bool{true, false} {
		ofKind := func(host string) bool { return isServer(host) == server }
		named := func(x blocker.Cause) []string {
			return slices.DeleteFunc(x.Hosts(), func(h string) bool { return !ofKind(h) })
		}
		if own, its := named(c), named(other); len(own) == 1 && len(its) == 1 && own[0] != its[0] && c.Masked(ofKind) == other.Masked(ofKind) {
			return its, true
		}
	}
	return nil, false
}

// shares returns the causes, the most frequent first. Those that differ only in one host become one; see substitute.
func (t tally) shares(isServer func(host string) bool) (out []Share) {
	byCount := func(a, b Share) int { return cmp.Compare(b.Count, a.Count) }
	slices.SortStableFunc(t, byCount)
	for len(t) > 0 {
		first := t[0]
		var others []string
		var rest tally
		for _, x := range t[1:] {
			further, ok := substitute(first.Cause, x.Cause, isServer)
			if !ok {
				rest = append(rest, x)
				continue
			}
			first.absorb(x)
			others = append(others, further...)
		}
		slices.Sort(others)
		if len(others) > 0 {
			first.Cause, first.Combined = blocker.Likewise.Because(first.Cause, blocker.Named(slices.Compact(others)...)), true
		}
		out, t = append(out, first), rest
	}
	slices.SortStableFunc(out, byCount)
	return out
}

// after puts an event, if one was found, before the cause that made it harmful.
func after(event, c blocker.Cause) blocker.Cause { return join(ruleAfter, c, event) }

// so puts a cause, if one was found, before its effect.
func so(cause, effect blocker.Cause) blocker.Cause { return join(ruleSo, effect, cause) }

// because puts a cause, if one was found, after its effect.
func because(effect, cause blocker.Cause) blocker.Cause { return join(ruleBecause, effect, cause) }

func join(connective *blocker.Rule, main, other blocker.Cause) blocker.Cause {
	if !other.Found() {
		return main
	}
	return connective.Because(main, other)
}
