// Package audit tests a cluster's configuration against common failures.
//
// A plan adds a light load to a cluster (plan.go, load.go), on the weakest kinds of its partitions or queues (kinds.go,
// weakest.go, limits.go). The audit runs it without a fault, and then with each failure (failures.go, timing.go), and reads what
// clients suffered from the ledger of each run (outcome.go). Every loss, every long outage and every other
// objection (objections.go) is a problem. The model's fixes (candidates.go) are tested against one problem at a time (verify.go),
// each on top of those before it (search.go, change.go). What these fixes leave can get a migration (migrations.go). A mitigation and the
// problems that it solves make a finding (findings.go, fixes.go). Others follow from the files alone (facts.go, defects.go).
//
// It may import importer, exit, limits and the packages outside cmd.
package audit

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/bug"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Options describe the clients, which configuration files usually do not, and how the audit runs.
type Options struct {
	// Acks of Kafka's producers; "" for the value in the files, or else the version's default.
	Acks string
	// Copies are the replication factors of the topics that are simulated besides automatically created ones, if the
	// files list no topic; nil means 3.
	Copies []int
	// Rate is the number of messages per second for each topic or queue; 0 for a low default.
	Rate int
	// Ignore has IDs of IgnorableIDs. Those of the importer's checks take effect in importer.Options.
	Ignore []string
	// Open reads a file of the repository, so that a result in SARIF can span its line. It may be nil.
	Open func(name string) ([]byte, error)
	// Anchor is the file at which SARIF shows a result whose own file Open cannot read, such as a pipe.
	Anchor string
	// Gate is the gate that the caller applies, if any. In JUnit, whatever fails it also fails a case.
	Gate *Gate
	// Seeds is the number of seeds for every failure of the present cluster; 0 to repeat only those that need it.
	Seeds int
	// SeeksLoss repeats the failures in which a loss is possible with other seeds, until one of them loses a message.
	SeeksLoss bool
	// Brief leaves out what neither a brief table nor brief Markdown shows: Cluster.Shorter and Cluster.Record.
	Brief bool
	// Extent is for mqsim compare, which needs less than a reader. The zero value is the whole audit.
	Extent auditrecord.Extent
	// Jobs is the number of simulations that run in parallel; 0 for one per core.
	Jobs int
	// Progress is called after each simulation. The total grows as the audit finds problems.
	Progress func(done, total int)
	// Inspect, if set, receives the result of each simulation before the audit reads it.
	Inspect func(*result.Result)

	// only, if set, has the IDs of the failures to simulate. A test of one decision needs no others.
	only []string
}

// Run audits clusters, one after the other. If mqsim itself fails on some, Run returns those errors together with a
// report of the other clusters, which names them in Errors. With any other error there is no report.
func Run(ctx context.Context, clusters []*importer.Cluster, opt Options) (*Report, error) {
	r := &Report{gate: opt.Gate, open: opt.Open, anchor: opt.Anchor}
	r.Report = auditrecord.Report{Schema: auditrecord.Schema, Version: result.Version, Engine: mqsim.Engine(), Clusters: []*auditrecord.Cluster{}}
	player := newPlayer(opt)
	var bugs []error
	for _, c := range clusters {
		var out *auditrecord.Cluster
		var err error
		if crash := bug.Catch(func() { out, err = auditCluster(ctx, player, c) }); crash != nil {
			err = crash
		}
		switch _, invalid := errors.AsType[scenarios.Problems](err); {
		case err == nil:
			r.Clusters = append(r.Clusters, out)
		case invalid || ctx.Err() != nil:
			return nil, err
		default: // the runner returns the panic of a simulation as an error
			r.AddError(cmp.Or(c.Title, c.Name), c.At, err)
			bugs = append(bugs, err)
		}
	}
	warnOfSharedLines(r.Clusters)
	result.MakePlain(r) // names come from files
	return r, errors.Join(bugs...)
}

func auditCluster(ctx context.Context, player *player, c *importer.Cluster) (*auditrecord.Cluster, error) {
	p, err := newPlan(c, player.opt)
	if err != nil {
		return nil, err
	}
	if player.opt.Extent == auditrecord.Outline {
		return p.outline()
	}
	if player.opt.Extent == auditrecord.Tracked {
		return p.track(ctx, player)
	}
	s, err := examine(ctx, player, p, maxFixes)
	if err != nil {
		return nil, err
	}
	return s.report(), nil
}

func (s *study) report() *auditrecord.Cluster {
	p := s.plans[0]
	out := &auditrecord.Cluster{
		Name: cmp.Or(p.Title, p.Name), Model: p.Model, Version: p.Version.Value, Size: p.size(),
		Reading: p.reading(), Hosts: p.picture(), Findings: s.findings(), Events: s.events(), Unseen: p.wordUnseen(), Expected: s.wordExpected(),
		Shorter: s.shorter, Also: s.latest().recommendations(), Design: s.latest().limits(), Assumed: p.assumed(), Unconfirmed: p.unconfirmed(),
	}
	if !p.opt.Brief {
		out.Record = s.record(out.Findings)
	}
	_, out.Ignored = s.knownDefects()
	applyIgnored(out, p)
	for i := range out.Findings {
		out.Events[0].Found = out.Events[0].Found || out.Findings[i].Healthy
	}
	out.Caveats = s.findHealthyRun().Caveats
	out.Conditional = len(out.Reading.Unread) > 0 || slices.ContainsFunc(out.Findings, func(f auditrecord.Finding) bool { return f.ID == probablyBroken })
	return out
}

// findHealthyRun returns the first run without a failure. That of an outline is empty.
func (s *study) findHealthyRun() *result.Result {
	return cmp.Or(cmp.Or(s.before[0].runs...), &result.Result{})
}
