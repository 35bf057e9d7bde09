package cli

import "github.com/mqsim/mqsim/internal/auditrecord"

// pairClusters links the outlines of both sides, and notes what differs between counterparts. The gate keeps these pairs.
func pairClusters(base, now *side, before, after []*gatedCluster) {
	for _, c := range before {
		c.source.File = c.At.File
	}
	for _, c := range after {
		c.source.File, _ = now.tree.Locate(c.At.File) // one that git ignores has no earlier name
	}

	for i, k := range auditrecord.Pair(listAudits(before), listAudits(after)) {
		if k < 0 {
			before[i].source.Changed = findUnreadable(now, before[i].Cluster)
			continue
		}

		was, is := before[i], after[k]
		was.pair, is.pair, was.source.Pair, is.source.Pair = is, was, k+1, k+1
		is.isEqual = was.audit.Record.Digest == is.audit.Record.Digest
		was.isEqual, is.source.Changed = is.isEqual, findUnreadChanges(base, now, was.Cluster, is.Cluster)
	}
}
