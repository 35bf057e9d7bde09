package autopsy

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

type fixedTrace string

func (text fixedTrace) Biography([]sim.Note, sim.MsgID) []sim.Note { return bio(string(text)) }

// A fault has corrupted files of host a, whose server is down, and none of host b.
func TestCorruptionCountsOnlyWhereNothingElseExplainsALoss(t *testing.T) {
	for _, c := range []struct{ name, want, trace, newLeader string }{
		{name: "dropped by a recovery", want: CorruptedOnDisk, trace: "written a\nacked c\nremoved a consumed"},
		{name: "after a damaged record", want: CorruptedOnDisk, trace: "written a\nacked c\nremoved a torn record"},
		{name: "flushed before a power loss", want: CorruptedOnDisk, trace: "written a\nsynced a\nacked c\ndark a\nremoved a torn record"},
		{name: "torn by a power loss", want: UnsyncedPageCache, trace: "written a\nacked c\ndark a\nremoved a torn record"},
		{name: "taken for a torn write", want: CorruptedOnDisk, trace: "written a\nacked c\nremoved a unsynced-page-cache"},
		{name: "the metadata lost its queue", want: CorruptedOnDisk, trace: "written a\nacked c\nremoved a queue-deleted"},
		{name: "the fault deleted its file", want: CorruptedOnDisk, trace: "written a\nacked c\nremoved a damage"},
		{name: "an intact server dropped it", want: UnreplicatedTail, trace: "written b\nacked c\nremoved b consumed"},
		{name: "an intact replica was cut too", want: TruncatedByLeader, trace: "written a\nwritten b\nacked c\nremoved a cut\nremoved b cut"},
		{name: "a failover", want: UnreplicatedTail, trace: "written a\nacked c\nremoved a cut", newLeader: "b"},
		{name: "a power loss", want: UnsyncedPageCache, trace: "written a\nacked c\nlost-in-power-loss a"},
		{name: "the queue was deleted", want: Retention, trace: "written a\nacked c\nretention a\nremoved a queue-deleted"},
		{name: "the disk was lost", want: DiskLost, trace: "written a\nacked c\nremoved a disk-lost"},
		{name: "the server was not restarted", want: Stranded, trace: "written a\nacked c"},
	} {
		w := sim.NewWorld(1, sim.NetSpec{})
		a := w.AddHost("a", sim.HostSpec{Disks: 1})
		a.Install(models.ServerService, sim.Range{}, nil)
		a.Disk(0).Stats.Damaged = 1
		w.Emit(a, "fault-start", "", "")
		w.Trace.Events = append(w.Trace.Events, darkness(c.trace)...)
		if c.newLeader != "" {
			w.Trace.Events = append(w.Trace.Events, sim.DomainEvent{At: 2 * sim.Second, Host: &sim.Host{Name: c.newLeader}, Kind: "leader-elected"})
		}

		found := Explain([]sim.MsgID{1}, fixedTrace(c.trace), &w.Trace, func(sim.MsgID) Place { return Place{Part: "t0-0"} })
		require.Equal(t, c.want, found[0].Cause, c.name)
	}
}
