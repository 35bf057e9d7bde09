package serve

import (
	"maps"
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// A fault that does not start at once may name a client that has yet to connect. Such a name could also be a mistake, so
// the session is invalid if that client never comes.

// newcomers returns the names in a fault that can only be such clients. planned says that it is part of a schedule.
func (s *stage) newcomers(c Command, planned bool) (names []string) {
	if s.head.Revision < 4 || c.isOperation() || (!planned && !c.waits()) {
		return nil
	}
	lists := strings.NewReplacer("[", "", "]", "").Replace(c.With["between"] + "," + c.With["clients"])
	for _, text := range slices.Concat(c.Hosts, strings.Split(lists, ",")) {
		sel, _ := faults.ParseSelector(text) // reading the command reports its errors
		sel.Words(func(t faults.Term) {
			if t.Arg == "" && !slices.Contains(names, t.Word) && s.isNewcomer(t.Word) {
				names = append(names, t.Word)
			}
		})
	}
	return names
}

// waits reports whether a command starts at a later time or on an event.
func (c Command) waits() bool {
	return slices.ContainsFunc(append([]string{"at", "when", "when.event"}, triggerKeys...), func(key string) bool { return c.With[key] != "" })
}

// isNewcomer reports whether a name means nothing yet. One that resembles a server's is a mistake.
func (s *stage) isNewcomer(name string) bool {
	return clientName.MatchString(name) && !s.reserved(name) && name != "majority" && name != "reach-all" && !slices.Contains(s.net.Clients(), name) &&
		!slices.ContainsFunc(s.live.System().Hosts, func(server string) bool { return resembles(name, server) })
}

// resembles reports whether a name differs from a server's only by its number, as broker-9 does, and by one typing error,
// as brokr-1 does. Names as short as n1 allow none.
func resembles(name, server string) bool {
	name, server = strings.TrimRight(name, "0123456789"), strings.TrimRight(server, "0123456789")
	return name == server || (len(server) > 5 && edlib.OSADamerauLevenshteinDistance(name, server) == 1)
}

// expect gives newcomers their hosts.
func (s *stage) expect(newcomers []string) {
	for _, name := range newcomers {
		s.net.Expect(name)
		s.expected = append(s.expected, name)
	}
}

// missExpected notes the newcomers that have never connected.
func (s *stage) missExpected() {
	connected := s.net.Usage().Clients
	for _, name := range s.expected {
		if _, ok := connected[name]; ok {
			continue
		}
		text := i18n.Textf("a fault names %s, which is no server or role, and no client of that name connected", name)
		if meant := models.Nearest(name, slices.Concat(slices.Sorted(maps.Keys(connected)), s.live.System().Hosts)); meant != "" {
			text = i18n.Textf("%s (did you mean %s?)", text, meant)
		}
		s.missed = append(s.missed, text)
	}
}
