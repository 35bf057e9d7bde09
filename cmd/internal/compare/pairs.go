package compare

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
		if k == auditrecord.Unpaired {
			before[i].source.Changed = findUnreadable(now, before[i].Cluster)
			continue
		}

		was, is := before[i], after[k]
		was.pairWith(is, k+1)
		is.pairWith(was, k+1)
		is.source.Changed = findUnreadChanges(base, now, was.Cluster, is.Cluster)
	}
	accountForEdits(base, now, after)
}

// pairWith notes the counterpart of a cluster, and the number that the two share.
func (c *gatedCluster) pairWith(other *gatedCluster, number int) {
	c.pair = other
	c.source.Pair = number
	c.isEqual = c.audit.Record.Digest == other.audit.Record.Digest
}
