package advice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/scenarios"
)

// This file exposes added consumers to the faults of a scenario. Otherwise they would help merely because no fault names them.

// shareFaults returns the changes with which each consumer that is added to an entry has the faults of a present one, in turn.
// ok is false if the scenario selects consumers in a way that cannot be extended.
func shareFaults(sc *scenarios.Scenario, sys *scenarios.System, stream, entry, want int) (changes []string, ok bool) {
	keys, isNamed := sc.Keys(), false
	for key, value := range keys { //mqsim:unordered any match will do
		isScheduled := strings.HasPrefix(key, "faults") || strings.HasPrefix(key, "operations") || strings.HasPrefix(key, "setup")
		names := isScheduled && strings.Contains(value, "consumer-")
		if names && !strings.HasSuffix(key, ".selector") {
			return nil, false
		}
		isNamed = isNamed || names
	}

	first, keepsNumbers := numberConsumers(sc, sys, stream, entry)
	if (isNamed && !keepsNumbers) || slices.ContainsFunc(sc.FaultsOf(sys.Name), picksSomeConsumers) {
		return nil, false
	}

	have := sys.Streams[stream].Consumers[entry].Count
	name := func(member int) string { return fmt.Sprintf("consumer-%d", first+member) }
	extend := func(list string, i int, entryName string, selector faults.Selector) {
		text := selector.Text
		for added := have; added < want; added++ {
			if slices.ContainsFunc(selector.Terms, func(t faults.Term) bool { return t.Word == name(added%have) }) {
				text += "+" + name(added)
			}
		}
		if text == selector.Text {
			return
		}

		path := fmt.Sprintf("%s[%d]", list, i)
		changes = append(changes, "/"+path+".selector="+text)
		if keys[path+".mode"] != "" || keys[list+"."+entryName+".mode"] != "" { // mode: one would take only the first of them
			changes = append(changes, "/"+path+".mode=all")
		}
	}

	for i, f := range sc.Faults {
		extend("faults", i, f.Name, f.Selector)
	}
	for i, o := range sc.Operations {
		extend("operations", i, o.Name, o.Selector)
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
func picksSomeConsumers(f faults.Spec) bool {
	return f.Mode != faults.All && f.Mode != faults.One && slices.ContainsFunc(f.Selector.Terms, func(t faults.Term) bool {
		return strings.HasPrefix(t.Word, "consumer") || t.Word == faults.AllClients
	})
}
