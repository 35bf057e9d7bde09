package audit

import (
	"slices"
	"strings"
)

// This file has what the failures of a DLedger group need beyond those of other clusters.

func (p *plan) usesDLedger() bool { return p.topology("mode") == "dledger" }

// selectByRole returns a selector for each of some hosts. The audit takes broker-a-0 for the master and broker-a-1 for a slave,
// but in a DLedger group the election decides. So the member that has that role fails, unless several of the group fail.
func (p *plan) selectByRole(hosts []string) []string {
	selectors := slices.Clone(hosts)
	if !p.usesDLedger() {
		return selectors
	}

	for _, master := range p.leaders() {
		members := append([]string{master}, p.slavesOf(master)...)
		failing := slices.DeleteFunc(slices.Clone(members), func(host string) bool { return !slices.Contains(hosts, host) })
		if len(failing) != 1 {
			continue
		}

		if rank, roles := slices.Index(members, failing[0]), []string{"master", "slave"}; rank < len(roles) {
			selectors[slices.Index(hosts, failing[0])] = roles[rank] + "(" + strings.Split(master, "-")[1] + ")"
		}
	}
	return selectors
}
