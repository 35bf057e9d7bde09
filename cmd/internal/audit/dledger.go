package audit

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file has what the failures of a DLedger group need beyond those of other clusters.

func (p *plan) usesDLedger() bool { return p.topology("mode") == "dledger" }

// findGroup returns the name of a RocketMQ broker's group, as a selector has it: "a" for broker-a-0.
func findGroup(host string) string { return strings.Split(host, "-")[1] }

// nameVictim names one of several servers whose failures differ.
func (p *plan) nameVictim(host string) result.Text {
	if p.usesDLedger() {
		return i18n.Textf("the DLedger leader of %s", "broker-"+findGroup(host))
	}
	return i18n.Raw(host)
}

// selectByRole returns a selector for each of some hosts of a failure. The audit takes broker-a-0 for the master, but in a DLedger group
// the election decides. So the elected member fails in its place, and likewise for "a slave", unless several of the group fail.
func (p *plan) selectByRole(f *failure, hosts []string) []string {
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

		switch i := slices.Index(hosts, failing[0]); {
		case failing[0] == master:
			selectors[i] = "master(" + findGroup(master) + ")"
		case f.id == "slave-dies" || f.id == "slave-freezes": // the failures of further slaves name their host
			selectors[i] = "slave(" + findGroup(master) + ")"
		}
	}
	return selectors
}

// staleGroups is the number of consumer groups that start with the route of a failed master. Each reads from that broker only
// if it sends a heartbeat and rebalances before it polls the route again, which is so for about one in four.
const staleGroups = 12

// probesQueueGaps reports whether a run tests the ConsumeQueues of a DLedger member that is back from a power loss.
//
// A member that does not rebuild them (apache/rocketmq#7355) resumes its dispatch after the newest entry of any of them, so one that
// was flushed less recently keeps a gap. That shows only to a consumer that is behind and reads from this member.
func (p *plan) probesQueueGaps(f *failure) bool {
	return p.usesDLedger() && f.timing == quickRepair && len(f.faults) > 0 && f.faults[0].action == "power-loss"
}

// listStaleGroups returns the consumer groups of a stream that start when the master fails, in the scenario language.
// They start at the first offset, because at the last they could skip messages without any failure.
func (p *plan) listStaleGroups(f *failure, stream string) (groups []string) {
	if !p.probesQueueGaps(f) {
		return nil
	}

	for i := range staleGroups {
		groups = append(groups, fmt.Sprintf("{group: %s%s%d, start: %ds, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}", stream, joining, i, failsAt))
	}
	return groups
}

// writeFlushedStream returns a stream that, shortly before the failure, fills the two pages after which a ConsumeQueue is flushed.
func (p *plan) writeFlushedStream(name string) string {
	const entries = 500 // two pages hold 410

	rate := fmt.Sprintf("[{from: 0s, rate: 0}, {from: %ds, rate: %d}, {from: %ds, rate: 0}]", failsAt-4, entries*p.count("brokerGroups"), failsAt-3)
	return fmt.Sprintf("{name: %s, partitions: 1, messageSize: 64B, producers: [{rate: %s}], consumers: []}", name, rate)
}
