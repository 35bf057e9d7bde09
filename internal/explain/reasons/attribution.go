package reasons

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/sim"
)

// attribution counts the messages of a harm by cause.
type attribution []span

// add counts a message that was harmed at a time.
func (a *attribution) add(b blocker.Blocker, at sim.Time) {
	i := slices.IndexFunc(*a, func(x span) bool {
		// A server is down until it has started.
		return x.Value == b.Value && (x.Text == b.Text ||
			b.Host != "" && x.Host == b.Host && at-x.to < sim.Second && x.Text.En == strings.Replace(b.Text.En, " is still starting", " is down", 1))
	})
	if i < 0 {
		i, *a = len(*a), append(*a, span{Blocker: b, from: at, to: at})
	}
	(*a)[i].absorb(span{from: at, to: at, count: 1})
}

// absorb counts the messages of another cause as those of s.
func (s *span) absorb(o span) {
	s.from, s.to, s.count = min(s.from, o.from), max(s.to, o.to), s.count+o.count
}

var serverName = regexp.MustCompile(`\b(broker-([a-z]-)?|n)\d+\b`)

// spans returns the causes, the most frequent first. Those that differ only in the client that they name are one, and
// so are more than two that differ only in their servers.
func (a attribution) spans() []span {
	a = a.withoutFringes().joined(clientName, 2, likewiseWithClients).joined(serverName, 3, likewiseWithServers)
	slices.SortStableFunc(a, func(x, y span) int { return cmp.Compare(y.count, x.count) })
	return a
}

// withoutFringes gives a few messages to a much more frequent cause that applied within the resolution of the samples,
// if they have no cause or only the first part of that one.
func (a attribution) withoutFringes() attribution {
	for i := 0; i < len(a); i++ {
		few := a[i]
		head, _, _ := strings.Cut(few.Text.En, "; the producer does not notice")
		if k := slices.IndexFunc(a, func(x span) bool {
			return x.Found() && few.count*10 < x.count && strings.HasPrefix(x.Text.En, head) && !strings.Contains(x.Text.En[len(head):], "; then ") &&
				few.from >= x.from-resolution && few.to <= x.to+resolution
		}); k >= 0 {
			a[k].count += few.count
			a = slices.Delete(a, i, i+1)
			i--
		}
	}
	return a
}

// joined makes one cause of at least so many that differ only in some names. join gets them in order of their texts.
func (a attribution) joined(names *regexp.Regexp, least int, join func(attribution) blocker.Blocker) (out attribution) {
	pattern := func(x span) string { return names.ReplaceAllString(x.Text.En, "") + x.Value }
	for len(a) > 0 {
		var kin, rest attribution
		own := pattern(a[0])
		for _, x := range a {
			if pattern(x) == own {
				kin = append(kin, x)
			} else {
				rest = append(rest, x)
			}
		}
		if a = rest; len(kin) < least {
			out = append(out, kin...)
			continue
		}
		slices.SortStableFunc(kin, func(x, y span) int { return cmp.Compare(x.Text.En, y.Text.En) })
		all := kin[0]
		for _, x := range kin[1:] {
			all.absorb(x)
		}
		all.Blocker = join(kin)
		out = append(out, all)
	}
	return out
}

// likewiseWithClients returns the first of some causes, and names the clients of the others.
func likewiseWithClients(kin attribution) blocker.Blocker {
	var list []blocker.Blocker
	for _, x := range kin {
		list = append(list, x.Blocker)
	}
	return likewise(list)
}

// likewiseWithServers returns the most frequent of some causes. It names the servers of the others only if replacing one
// name gives their exact texts.
func likewiseWithServers(kin attribution) blocker.Blocker {
	b := slices.MaxFunc(kin, func(x, y span) int { return cmp.Compare(x.count, y.count) }).Blocker
	b.Combined = true
	own := serverName.FindString(b.Text.En)
	var others []string
	for _, o := range kin {
		switch name := serverName.FindString(o.Text.En); {
		case strings.ReplaceAll(b.Text.En, own, name) != o.Text.En:
			b.Text = i18n.Textf("%s; for a part of the messages, other servers had these roles", b.Text)
			return b
		case name != own:
			others = append(others, name)
		}
	}
	b.Text = i18n.Textf("%s; the same happened with %s in the place of %s", b.Text, i18n.Names(others), own)
	return b
}
