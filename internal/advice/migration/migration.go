// Package migration divides mitigations into fixes and plans, for run, audit and the page alike.
//
// A fix is a reversible setting or action. A plan changes the mode, the membership, the version, the storage or the type
// of a queue. Its steps depend on stored data, clients and the platform, none of which mqsim sees. So a plan states only
// its goal and the vendor's page.
package migration

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Caveat stands once in each report that has a plan.
const Caveat i18n.Msg = "A migration was tested on a new cluster; its steps can cause downtime or loss."

// Strimzi is the platform of a Kafka cluster that this operator runs. Any other platform is the name of a model.
const Strimzi = "strimzi"

// The changes that only an audit proposes, because a scenario has neither machines nor volumes.
const (
	SeparateMachines = "machines=separate"
	Volumes          = "storage=persistent"
)

// classify returns the kind of migration that a change of models.Cure.Set is, as a key of manuals; "" if it is none.
func classify(c spelling.Change) string {
	switch {
	case c.Section == models.Queue && (c.Name == "x-queue-type" || c.Name == "x-quorum-initial-group-size"):
		return c.Name
	case c.Section == models.Queue: // it has to be deleted and declared again
		return "declarations"
	case c.Section != models.Topology:
		return ""
	case c.Name == "mode":
		return c.Value
	case strings.HasPrefix(c.Name, "/") && strings.Contains(c.Name, ".partitions"): // they cannot be removed again
		return "partitions"
	case slices.Contains(structural, c.Name):
		return c.Name
	}
	return ""
}

// structural are the keys of the topology that are kinds of migration themselves.
var structural = []string{"version", "storage", "machines", "zones", "brokers", "controllers", "zookeepers", "brokerGroups", "slaves", "nameservers", "nodes"}

// Select returns those changes of a mitigation that are migrations.
func Select(set []string) []string {
	return slices.DeleteFunc(slices.Clone(set), func(change string) bool { return classify(spelling.Parse(change)) == "" })
}

// IsPlan reports whether a mitigation needs a migration.
func IsPlan(m models.Cure) bool { return len(Select(m.Set)) > 0 }

// Describe returns the plan for a mitigation on a platform, or nil if the mitigation is a fix.
func Describe(platform string, m models.Cure) *result.Plan {
	if !IsPlan(m) {
		return nil
	}

	plan := &result.Plan{Goal: m.Action}
	var parts []i18n.Text
	for _, change := range m.Set {
		c := spelling.Parse(change)
		kind := classify(c)
		if kind == "version" && m.UpgradesClients {
			kind = "clients"
		}

		if part := wordGoal(kind, c); !part.IsZero() && !slices.Contains(parts, part) {
			parts = append(parts, part)
		}
		partOfMode := kind == "slaves" && len(plan.Links) > 0
		if link := findManual(platform, kind); link != "" && !partOfMode && !slices.Contains(plan.Links, link) {
			plan.Links = append(plan.Links, link)
		}
	}

	if plan.Goal.IsZero() {
		plan.Goal = i18n.List(parts)
	}
	return plan
}

// Word lists all changes of a migration on a version of its broker, with the names and values of its settings.
func Word(version string, m models.Cure) i18n.Text {
	var parts []i18n.Text
	for _, change := range m.Set {
		c := spelling.Parse(change)
		part := cmp.Or(c.Action(), i18n.Raw(c.Assignment(version)))
		if kind := classify(c); kind == "version" && m.UpgradesClients {
			part = wordGoal("clients", c)
		} else if kind != "" && kind != "version" {
			part = wordGoal(kind, c)
		}
		parts = sliceutil.AppendNew(parts, part)
	}
	return i18n.Join(parts, ", ")
}

// Label is "controller mode + 4 more". The main change of a migration is its first one that is no fix.
func Label(m models.Cure) i18n.Text {
	c := spelling.Parse(Select(m.Set)[0])
	kind := classify(c)
	main := wordGoal(kind, c)
	switch {
	case kind == "controller":
		main = i18n.T("controller mode")
	case kind == "version" && m.UpgradesClients:
		main = wordGoal("clients", c)
	}

	// A setting that both kinds of clients get counts once.
	names := sliceutil.SortedSet(sliceutil.Map(m.Set, func(change string) string { return spelling.Parse(change).Name }))
	if len(names) == 1 {
		return main
	}
	return i18n.Textf("%s + %d more", main, len(names)-1)
}

// goals word changes without their keys. They include the settings on which the result of a plan depends.
var goals = map[string]i18n.Msg{
	"mode=acting-master":          "slaves that act for a failed master",
	"mode=controller":             "automatic failover in controller mode",
	"mode=dledger":                "automatic failover with DLedger",
	"x-queue-type=quorum":         "quorum queues",
	"brokerRole=SYNC_MASTER":      "synchronous replication",
	"allAckInSyncStateSet=true":   "synchronous replication",
	"pollNameServerInterval=5000": "more frequent route polls",
	"sendLatencyFaultEnable=true": "producers that avoid a failed broker",
	SeparateMachines:              "a separate machine for each server",
	Volumes:                       "a persistent volume for the data of each server",
}

// wordGoal returns what a change of some kind adds to the goal of a plan; the zero Text for a setting that is a detail of it.
func wordGoal(kind string, c spelling.Change) i18n.Text {
	if goal, ok := goals[c.Name+"="+c.Value]; ok {
		return goal.Text()
	}

	switch kind {
	case "version":
		return i18n.Textf("an upgrade of the brokers to %s", c.Value)
	case "clients":
		return i18n.Textf("an upgrade of the client libraries to %s", c.Value)
	case "x-quorum-initial-group-size":
		return i18n.Textf("%s members for each quorum queue", c.Value)
	case "declarations":
		return i18n.Textf("new queues with %s=%s", c.Name, c.Value)
	}
	return c.Action()
}
