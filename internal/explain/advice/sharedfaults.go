package advice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// This file exposes added consumers to the faults of a scenario. Otherwise they would help merely because no fault names them.

// shareFaults returns the changes with which each consumer that is added to an entry has the faults of a present one, in turn.
// ok is false if the scenario selects consumers in a way that cannot be extended.
func shareFaults(sc *scenarios.Scenario, sys *scenarios.System, stream, entry, want int) (changes []string, ok bool) {
	isNamed := false
	for key, value := range sc.Keys() { //mqsim:unordered any match will do
		names := strings.Contains(value, "consumer-")
		if names && !strings.HasSuffix(key, ".selector") {
			return nil, false
		}
		isNamed = isNamed || names
	}

	first, keepsNumbers := numberConsumers(sc, sys, stream, entry)
	picksSome := func(f faults.Spec) bool { return picksSomeConsumers(&f, sys) }
	if (isNamed && !keepsNumbers) || slices.ContainsFunc(sc.FaultsOf(sys.Name), picksSome) {
		return nil, false
	}

	have := sys.Streams[stream].Consumers[entry].Count
	name := func(member int) string { return fmt.Sprintf("consumer-%d", first+member) }
	extend := func(list string, i int, selector faults.Selector) {
		text := selector.Text
		for added := have; added < want; added++ {
			if slices.ContainsFunc(selector.Terms, func(t faults.Term) bool { return t.Word == name(added%have) }) {
				text += "+" + name(added)
			}
		}
		if text != selector.Text {
			changes = append(changes, fmt.Sprintf("/%s[%d].selector=%s", list, i, text))
		}
	}

	for i, f := range sc.Faults {
		extend("faults", i, f.Selector)
	}
	for i, o := range sc.Operations {
		extend("operations", i, o.Selector)
	}
	return changes, true
}

// numberConsumers returns the number of an entry's first consumer, and whether all others keep theirs when the entry grows.
func numberConsumers(sc *scenarios.Scenario, sys *scenarios.System, stream, entry int) (first int, kept bool) {
	var all int
	for i, s := range sys.Streams {
		for k, g := range s.Consumers {
			if i == stream && k == entry {
				first = all
			}
			all += g.Count
		}
	}

	count, _ := sc.SizePaths(sys, stream, entry)
	growsEveryTopic := strings.HasPrefix(count, "workload.") && len(sys.Streams) > 1
	return first, first+sys.Streams[stream].Consumers[entry].Count == all && !growsEveryTopic
}

// picksSomeConsumers reports whether a fault chooses among the consumers, so that a larger group leaves more of them unharmed.
func picksSomeConsumers(f *faults.Spec, sys *scenarios.System) bool {
	return f.Mode != faults.All && slices.ContainsFunc(f.Selector.Terms, func(t faults.Term) bool {
		isMember := slices.ContainsFunc(sys.Table.Roles, func(role models.Word) bool { return role.Name == t.Word && role.Arg == "member" })
		return isMember || (f.Mode != faults.One && (strings.HasPrefix(t.Word, "consumer") || t.Word == faults.AllClients))
	})
}
