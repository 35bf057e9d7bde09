package rabbitmq

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/sim"
)

// quorums: what a group of members does not promise.
func (t *terms) quorums(out *models.Promised) {
	if !t.quorum {
		return
	}
	out.Add(models.Allow(models.Circumstance("a disk that ignores fsync"), "ra_server.erl",
		"Raft relies on fsync, so a member without these messages won the election, and the remaining copy is not used.",
		stats.RolledBack, models.DiskLied), "stranded")
	out.Add(models.Allow("x-queue-type: quorum", "ra_server.erl",
		"A member without these messages won the election, so the remaining copy is not used.",
		stats.RolledBack, models.DiskGone), "stranded")
	out.Add(models.Allow(models.Circumstance("loss of committed Raft entries"), "rabbit_fifo_client.erl",
		"A leader that has lost committed entries reuses delivery numbers, and the consumer's channel drops those deliveries as repeated.",
		stats.RolledBack), "skipped")
	out.Add(models.Allow("x-queue-type: quorum", "quorum-queues.md",
		"A quorum queue neither accepts nor delivers messages without a majority of its members."), "stranded")
	out.Add(models.Allow("x-queue-type: quorum", "quorum-queues.md",
		"A message is lost if a majority of the members lose their disks."), "disk-lost")
}

// lostMetadata adds what follows when Khepri has elected a leader without its committed entries, and a node still has them.
func (c *Cluster) lostMetadata(out *models.Promised) {
	if c.diskFailed() && slices.ContainsFunc(c.nodes, func(s *server) bool { return s.up() && s.serving().MetadataDiverged() }) {
		out.Add(models.Allow(models.Circumstance("loss of the metadata disks"), "clustering.md, ra_server.erl",
			"Nodes that had lost their Khepri data formed a majority, so the cluster lost its queue definitions. "+
				"A node that still has them cannot follow the new leader of the metadata store."), "stuck")
	}
}

// allowRefusedLog adds what follows when a node cannot start from its write-ahead log, which a power loss can also cause.
func (c *Cluster) allowRefusedLog(out *models.Promised) {
	isRefusal := func(e sim.DomainEvent) bool {
		return e.Kind == "process-died" && strings.HasSuffix(e.Text, ra.ErrChecksum.Error())
	}
	if slices.ContainsFunc(c.w.Trace.Events, isRefusal) {
		out.Add(models.Allow(models.Circumstance("a damaged write-ahead log"), "ra_log_wal.erl",
			"Ra refuses a write-ahead log with a wrong checksum before its last record, so the node does not start again."), "stuck")
	}
}
