package compare

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file finds what safety costs. It reverts the changed settings one after the other, and keeps each without which a problem returns.
// The rates without those settings show what the rest of the change does.

// removesProblem reports whether the new side of a comparison lacks a finding, a harm or a lasting outage of the baseline.
func removesProblem(c *gate.Comparison) bool {
	return slices.ContainsFunc(c.Audited, func(p gate.Problem) bool { return p.Class == gate.Improvement }) ||
		slices.ContainsFunc(c.Rows, func(r gate.Row) bool {
			return r.Class == gate.Improvement && (r.New == 0 || r.Base.IsNever()) && !strings.HasSuffix(r.Metric, "_per_message")
		})
}

// setting is a value in a scenario.
type setting struct{ name, value string }

// listSettings returns the settings that a scenario writes for a system, by their paths in --set. Hardware, partitions and load are none.
func (s steady) listSettings() map[string]setting {
	sys, prefix := s.scenario.System(s.name), "systems."+s.name+"."
	all := map[string]setting{prefix + "version": {"version", fmt.Sprintf("%q", sys.Set.Version())}}
	add := func(prefix string, list models.Settings) {
		for _, e := range list {
			all[prefix+e.Name] = setting{e.Name, e.Value}
		}
	}

	add(prefix, sys.Sections[models.Topology])
	for section := models.Broker; section < models.NumSections; section++ {
		add(prefix+section.String()+".", sys.Sections[section])
	}
	for _, h := range sys.System.Hosts {
		add(prefix+"hosts."+h.Host+".", h.Settings)
	}

	for i, stream := range sys.Streams {
		_, partitions := s.scenario.SizePaths(sys, i, 0)
		own := strings.TrimSuffix(partitions, "partitions")
		add(own+"topic.", stream.Topic)
		add(own+"queue.", stream.Queue)
		add(own+"policy.", stream.Policy)
		for k, g := range stream.Producers {
			add(fmt.Sprintf("%sproducers[%d].", own, k), g.Settings)
		}
		for k, g := range stream.Consumers {
			add(fmt.Sprintf("%sconsumers[%d].", own, k), g.Settings)
		}
	}
	return all
}

// reversal undoes the changes of one setting.
type reversal struct{ sets, removed []string }

// listReversals returns one for the name of each changed setting.
func listReversals(was, is steady) map[string]reversal {
	before, after := was.listSettings(), is.listSettings()
	all := maps.Clone(before)
	maps.Copy(all, after)

	reversals := map[string]reversal{}
	for _, path := range slices.Sorted(maps.Keys(all)) {
		name, value := all[path].name, before[path].value
		r := reversals[name]
		switch {
		case before[path] == after[path]:
			continue
		case value == "":
			r.removed = append(r.removed, path)
		default:
			r.sets = append(r.sets, path+"="+value)
		}
		reversals[name] = r
	}
	return reversals
}

// revert returns the system with some settings undone; false if it cannot have them.
func (s steady) revert(reversals map[string]reversal, names ...string) (steady, bool) {
	var sets, removed []string
	for _, name := range names {
		sets, removed = append(sets, reversals[name].sets...), append(removed, reversals[name].removed...)
	}
	return s.with(sets, removed)
}

func (m *rateMeter) findCost(ctx context.Context, c *gatedCluster, was, is steady) (auditrecord.Cost, error) {
	whole, err := m.examine(ctx, c.Cluster, is)
	if whole == nil {
		return auditrecord.Cost{}, err
	}

	var needed, bound []string // bound ones cannot be undone alone, such as the brokers that a replication factor needs
	reversals, kept := listReversals(was, is), is
	for _, name := range slices.Sorted(maps.Keys(reversals)) {
		var without *safety
		next, isValid := kept.revert(reversals, name)
		if isValid {
			without, err = m.examine(ctx, c.Cluster, next)
		}

		switch {
		case err != nil:
			return auditrecord.Cost{}, err
		case without == nil:
			bound = append(bound, name)
		case whole.exceeds(without):
			needed = append(needed, name)
		default:
			kept = next
		}
	}

	rest, isValid := is.revert(reversals, needed...)
	if !isValid {
		needed = append(needed, bound...)
		rest, isValid = is.revert(reversals, needed...)
	}
	if !isValid || len(needed) == 0 {
		return auditrecord.Cost{}, nil
	}

	rates, _, err := m.measure(ctx, c.audit.Name, rest)
	return auditrecord.Cost{Settings: needed, Without: rates[0]}, err
}

// safety is how a system fares in the audit's failures, and in those of its own scenario.
type safety struct {
	audit  *auditrecord.Report
	advice int // the number of well-known mistakes
	runs   *result.File
}

func (s *safety) exceeds(other *safety) bool {
	c := gate.Compare(other.runs, s.runs, gate.Budgets(0, nil), true)
	c.AddAudits(other.audit, s.audit)
	return removesProblem(c) || s.advice < other.advice
}

// examine simulates the failures of a variant of a cluster. It returns nil if that is no valid cluster.
func (m *rateMeter) examine(ctx context.Context, original *importer.Cluster, s steady) (*safety, error) {
	c := inputs.ClusterOf(s.scenario, s.scenario.System(s.name))
	if original.Scenario == "" && len(original.Together) > 0 { // a scenario does not say which servers share a machine
		c.Together = original.Together
	}

	opt := m.opt.Audit
	opt.Extent, opt.Acks = auditrecord.Unfixed, ""
	r, err := audit.Run(ctx, []*importer.Cluster{c}, opt)
	if _, isInvalid := errors.AsType[scenarios.Problems](err); isInvalid {
		return nil, nil
	} else if err != nil {
		return nil, err
	}

	out := &safety{audit: &r.Report, advice: len(r.Clusters[0].Also), runs: &result.File{}}
	if original.Scenario == "" {
		return out, nil
	}

	list, problems := listDefaultRuns(s.scenario)
	if len(problems) > 0 {
		return nil, nil
	}
	run := runner.Options{Scenarios: list, Systems: []string{s.name}, Jobs: m.opt.Audit.Jobs, OtherSeeds: runner.AffordableSeeds}
	out.runs, err = m.opt.Simulate(ctx, run, false)
	if err != nil {
		return nil, err
	}
	return out, nil
}
