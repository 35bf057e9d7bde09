package advice

import (
	"slices"
	"strings"
	"unicode"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// This file keeps the faults and operations of a rerun the same. A host that a change adds would otherwise help merely because no fault names it.

// EvadesSchedule reports whether some changes would let a system escape a part of the scenario's faults or operations.
func EvadesSchedule(sc *scenarios.Scenario, sys, changed *scenarios.System, set []string) bool {
	// A reassignment sets the replicas, so another replication factor would only change what it moves.
	reassigns := slices.ContainsFunc(sc.OperationsOf(sys.Name), func(o faults.Operation) bool { return o.Do == "reassign" })
	// A server that moves to a new zone is on neither side of a cut.
	cuts := slices.ContainsFunc(sc.FaultsOf(sys.Name), func(f faults.Spec) bool { return len(f.Between)+len(f.Groups) > 0 })
	m := models.Cure{Set: set}
	return (reassigns && changes(m, "topic.replication.factor")) || (cuts && changes(m, "zones")) || sparesServers(sc, sys, changed)
}

// sparesServers reports whether a changed system has more servers of a kind that the scenario singles out, or servers outside all zones.
func sparesServers(sc *scenarios.Scenario, sys, changed *scenarios.System) bool {
	singled := listSingledOut(sc, sys)
	isSpared := func(host string) bool {
		isOutsideZones := len(changed.Zones) > 0 && changed.ZoneOf(host) == ""
		return !slices.Contains(sys.Hosts, host) && (isOutsideZones || slices.Contains(singled, kindOf(host)))
	}
	return slices.ContainsFunc(changed.Hosts, isSpared)
}

// listSingledOut returns the kinds of hosts of which the faults and operations affect only those that the scenario has now.
func listSingledOut(sc *scenarios.Scenario, sys *scenarios.System) (kinds []string) {
	var selectors []faults.Selector
	for _, f := range sc.FaultsOf(sys.Name) {
		selectors = slices.Concat(selectors, []faults.Selector{f.Selector}, f.Between, slices.Concat(f.Groups...))
		if len(f.Between)+len(f.Groups) > 0 { // a further broker would be a way around the cut
			kinds = append(kinds, brokerKinds...)
		}
		picksSome := f.Mode != faults.All && f.Mode != faults.One
		if picksSome && f.AimsAtClients() {
			kinds = append(kinds, consumerKind)
		}
		for _, client := range f.ClientSet {
			kinds = append(kinds, kindOf(client))
		}
	}
	for _, o := range sc.OperationsOf(sys.Name) {
		selectors = append(selectors, o.Selector)
		for _, host := range o.Order {
			kinds = append(kinds, kindOf(host))
		}
	}

	for _, s := range selectors {
		for _, term := range s.Terms {
			if strings.ContainsFunc(term.Word, unicode.IsDigit) { // only the name of a host has a number
				kinds = append(kinds, kindOf(term.Word))
			}
		}
	}
	return kinds
}

const consumerKind = "consumer"

// brokerKinds are the kinds of servers that store messages.
var brokerKinds = []string{"broker", "n"}

// kindOf returns the word with which the name of a host begins: "broker" for broker-a-0, and "n" for n1.
func kindOf(host string) string {
	end := strings.IndexFunc(host+"-", func(r rune) bool { return !unicode.IsLetter(r) })
	return host[:end]
}
