package compare

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file audits the clusters. It outlines both sides first, and simulates only the clusters whose outlines differ.

// gatedCluster is a cluster on one side.
type gatedCluster struct {
	*importer.Cluster
	source auditrecord.Source
	// audit is what the gate gets: the outline, unless the cluster was simulated. It is nil if the revision's cluster has errors.
	audit *auditrecord.Cluster
	pair  *gatedCluster // the counterpart on the other side, if that is known
	// isEqual says that its simulations would be those of its counterpart.
	isEqual bool
}

// gatedAudits are the audits of both sides as the gate reads them, and the report on the work tree's clusters that were simulated.
type gatedAudits struct {
	base, now *auditrecord.Report
	report    *audit.Report
	clusters  []*gatedCluster // of the work tree
}

// auditSides audits what has changed. If a report shows the audit, it also audits the other clusters of the work tree.
func (ch *Change) auditSides(ctx context.Context) (*gatedAudits, error) {
	base, now := ch.base, ch.now
	outlines, err := ch.runAudit(ctx, now, now.clusters, auditrecord.Outline)
	if err != nil {
		return nil, err
	}

	var before, after []*gatedCluster
	for i, c := range now.clusters {
		after = append(after, &gatedCluster{Cluster: c, source: auditrecord.Source{Path: now.paths[i]}, audit: outlines.Clusters[i]})
	}
	for i, c := range base.clusters {
		described := ch.auditBase(ctx, c, auditrecord.Outline)
		if described != nil {
			before = append(before, &gatedCluster{Cluster: c, source: auditrecord.Source{Path: base.paths[i]}, audit: described})
		}
	}
	pairClusters(base, now, before, after)
	ch.alignAssumptions(ctx, after)
	if err := ch.checkLimit(after); err != nil {
		return nil, err
	}

	current, err := ch.auditWorkTree(ctx, after)
	if err != nil {
		return nil, err
	}

	// The search for fixes is half of an audit, and those of the revision matter only to a change that solves one problem and adds another.
	var audits *gatedAudits
	for _, extent := range []auditrecord.Extent{auditrecord.Unfixed, auditrecord.Baseline} {
		for _, c := range before {
			if !c.isEqual {
				c.audit = ch.auditBase(ctx, c.Cluster, extent)
				c.source.IsUnfixed = extent == auditrecord.Unfixed
			}
		}
		audits = ch.collectSides(before, after, current)
		if !audits.needFixes() {
			break
		}
	}
	return audits, cmp.Or(ctx.Err(), now.tree.Err)
}

// showsAudits reports whether a report has the audits of all clusters of the work tree.
func (o *Options) showsAudits() bool {
	return slices.ContainsFunc(o.Formats, func(format string) bool { return strings.HasPrefix(format, "audit-") })
}

// checkLimit refuses a path in which too many deployed clusters would be simulated: those that have changed, or all if a report shows them.
func (ch *Change) checkLimit(after []*gatedCluster) error {
	showsAll := ch.opt.showsAudits() || slices.Contains(ch.opt.Formats, failureHistory) || slices.Contains(ch.opt.Formats, rateHistory)
	for _, path := range ch.opt.Paths {
		folder := strings.TrimSuffix(ch.now.nameFiles(path), "/") + "/"
		simulated := slices.DeleteFunc(slices.Clone(after), func(c *gatedCluster) bool {
			isBelow := strings.HasPrefix(c.source.Path+"/", folder)
			return !isBelow || c.Scenario != "" || (!showsAll && !c.hasChanged())
		})

		switch {
		case len(simulated) <= inputs.MaxClusters:
		case showsAll:
			return inputs.RefuseClusters(path, simulated[0].Cluster)
		default:
			return refuse("more than %d clusters have changed in %s, such as %s; pass a subdirectory or files", inputs.MaxClusters, path, simulated[0].audit.Name)
		}
	}
	return nil
}

// hasChanged reports whether the cluster's failures or its rates need simulations.
func (c *gatedCluster) hasChanged() bool {
	if !c.isEqual {
		return true
	}
	before, _ := writeSteady(c.pair.Cluster, c.Cluster)
	after, _ := writeSteady(c.Cluster, c.pair.Cluster)
	return before.String() != after.String()
}

// needFixes reports whether the gate cannot judge without the fixes of the revision.
func (g *gatedAudits) needFixes() bool {
	return slices.ContainsFunc(gate.CompareAudits(g.base, g.now).NotJudged, func(n gate.NotJudged) bool { return n.Reason == auditrecord.NeedsFixes })
}

// collectSides returns both sides for the gate. A cluster that could not be read or audited at the revision is not new, but repaired.
func (ch *Change) collectSides(before, after []*gatedCluster, current *audit.Report) *gatedAudits {
	for _, c := range after {
		if c.pair != nil && c.pair.audit == nil {
			c.pair, c.source.IsRepaired = nil, true
		} else if c.pair == nil && ch.base.failedToRead(c.Cluster) {
			c.source.IsRepaired = true
		}
		if c.source.IsRepaired || (c.pair != nil && len(c.pair.Reading.Unread) > 0) {
			c.source.BesideRepair = ch.findEditBesideRepair(c)
		}
	}

	was, is := current.Report, current.Report
	was.Clusters, is.Clusters = listAudits(before), listAudits(after)
	return &gatedAudits{base: &was, now: &is, report: current, clusters: after}
}

// auditWorkTree simulates the clusters that have changed, or all. The gate keeps the outline of an equal one, so that no report changes its verdict.
func (ch *Change) auditWorkTree(ctx context.Context, after []*gatedCluster) (*audit.Report, error) {
	isJudged := func(c *gatedCluster) bool {
		return !c.isEqual && (!c.isNewInScenario() || ch.base.failedToRead(c.Cluster))
	}
	chosen := slices.DeleteFunc(slices.Clone(after), func(c *gatedCluster) bool { return !isJudged(c) && !ch.opt.showsAudits() })
	var clusters []*importer.Cluster
	for _, c := range chosen {
		clusters = append(clusters, c.Cluster)
	}

	r, err := ch.runAudit(ctx, ch.now, clusters, auditrecord.Whole)
	if err != nil {
		return nil, err
	}
	for i, c := range chosen {
		if isJudged(c) {
			c.audit = r.Clusters[i]
		}
	}
	return r, nil
}

// isNewInScenario reports whether the cluster is a scenario's new system, which only its expectations judge.
func (c *gatedCluster) isNewInScenario() bool { return c.pair == nil && c.Scenario != "" }

// auditBase audits a cluster of the revision. If that fails, it notes the file as refused, and returns nil.
func (ch *Change) auditBase(ctx context.Context, c *importer.Cluster, extent auditrecord.Extent) *auditrecord.Cluster {
	r, err := ch.runAudit(ctx, ch.base, []*importer.Cluster{c}, extent)
	if err != nil {
		ch.base.noteFailure(err, c.At.File)
		return nil
	}
	return r.Clusters[0]
}

// runAudit audits some clusters of one side, and shows the progress of its simulations.
func (ch *Change) runAudit(ctx context.Context, s *side, clusters []*importer.Cluster, extent auditrecord.Extent) (*audit.Report, error) {
	opt := ch.opt.Audit
	opt.Extent, opt.Open = extent, s.reading.Open

	var step i18n.Text
	if s.isRevision {
		step = i18n.Raw(ch.opt.Revision)
	} else {
		opt.Anchor = audit.FindAnchor(ch.opt.Paths, s.clusters, opt.Open)
	}

	if extent != auditrecord.Outline {
		update, end := ch.opt.StartProgress()
		defer end()
		opt.Progress = func(done, total int) { update(done, total, step) }
	}
	return audit.Run(ctx, clusters, opt)
}

// listAudits returns the audits of those clusters that have one, each with its source.
func listAudits(clusters []*gatedCluster) (list []*auditrecord.Cluster) {
	for _, c := range clusters {
		if c.audit == nil {
			continue
		}
		located := *c.audit
		located.Source = c.source
		result.MakePlain(&located.Source) // names come from files
		list = append(list, &located)
	}
	return list
}
