package compare

import (
	"context"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
)

// This file keeps a change from being blamed for what was only assumed, or could not be read, at the revision.

// alignAssumptions gives each cluster of the work tree and its counterpart the same assumptions, and outlines them again if that changes either.
func (ch *Change) alignAssumptions(ctx context.Context, after []*gatedCluster) {
	for _, is := range after {
		was := is.pair
		if was == nil {
			continue
		}
		aligned := importer.AlignAssumptions(was.Cluster, is.Cluster)
		if aligned.Was == was.Cluster && aligned.Is == is.Cluster {
			continue
		}

		both := []*importer.Cluster{aligned.Was, aligned.Is}
		_ = audit.ApplySets(both, ch.opt.Sets) // a cluster that was read again lacks them; some are for other clusters
		outlines, err := ch.runAudit(ctx, ch.now, both, auditrecord.Outline)
		if err != nil { // an assumption of one side contradicts a flag or the other's files
			continue
		}

		was.Cluster, is.Cluster = both[0], both[1]
		was.audit, is.audit = outlines.Clusters[0], outlines.Clusters[1]
		was.pairWith(is, is.source.Pair)
		is.pairWith(was, is.source.Pair)
		is.source.Guesses = aligned.Guesses
	}
}

// failedToRead reports whether this side has errors in the files of a cluster that only the other side has.
func (s *side) failedToRead(c *importer.Cluster) bool {
	isOwn := func(file string) bool { return file == c.At.File || slices.Contains(c.Reading.Files, file) }
	return slices.ContainsFunc(s.refused, isOwn) || len(findUnreadable(s, c)) > 0
}

// findEditBesideRepair returns a changed file of a cluster that the revision had without an error; "" if there is none.
func (ch *Change) findEditBesideRepair(c *gatedCluster) string {
	base := ch.base
	wasSound := func(file string) bool {
		if c.pair != nil {
			return slices.Contains(listFiles(c.pair.Cluster), file)
		}
		isUnread := slices.ContainsFunc(base.unread, func(o importer.Omission) bool { return o.At.File == file })
		return base.has(file) && !isUnread && !slices.Contains(base.faulty, file)
	}

	for _, file := range listFiles(c.Cluster) {
		if c.Scenario == "" && wasSound(file) && ch.hasChanged(file) {
			return file
		}
	}
	return ""
}
