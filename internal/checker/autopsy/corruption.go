package autopsy

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/sim"
)

// followsCorruption reports whether an injected corruption is behind a loss. The damage need not touch the message itself: an
// earlier record, an index or the metadata will do. Its trace then shows only that its replicas were removed or are not served,
// so the corruption counts if it hit every server that stored the message, and no failover or other fault explains the loss.
func (f *Finding) followsCorruption(bio []sim.Note, events []sim.DomainEvent) bool {
	switch {
	case f.Cause == DiskLost:
		return slices.Contains(f.Seen, damage)
	case f.Cause == Stranded && slices.Contains(f.Seen, models.Unreadable):
		return true
	}

	hasOtherCause := func(r Replica) bool {
		h := findDamagedHost(events, r.Host)
		return h == nil || (r.State == Kept && isTakenDown(h))
	}
	return f.isUnexplained(bio) && f.NewLeader == nil && len(f.Replicas) > 0 && !slices.ContainsFunc(f.Replicas, hasOtherCause)
}

// isUnexplained reports whether the trace lacks the event that the cause implies, apart from a failover.
func (f *Finding) isUnexplained(bio []sim.Note) bool {
	switch f.Cause {
	case Stranded, UnreplicatedTail, TruncatedByLeader:
		return true
	case UnsyncedPageCache: // a recovery takes any bad record for a torn one
		return !slices.Contains(f.Seen, models.PageCache) && !slices.Contains(f.Seen, models.Unsynced)
	case Retention:
		return wasOrphaned(bio)
	}
	return false
}

// wasOrphaned reports whether a message's files were removed as those of a deleted queue, although no queue gave it up.
func wasOrphaned(bio []sim.Note) bool {
	wasRemoved := slices.ContainsFunc(bio, func(n sim.Note) bool {
		_, why := place(n.Detail)
		return n.What == NoteRemoved && why == queueDeleted
	})
	return wasRemoved && !slices.ContainsFunc(bio, func(n sim.Note) bool { return n.What == Retention })
}

// findDamagedHost returns the host of that name if a fault has corrupted its files, and nil otherwise.
func findDamagedHost(events []sim.DomainEvent, name string) *sim.Host {
	i := slices.IndexFunc(events, func(e sim.DomainEvent) bool { return e.Host != nil && e.Host.Name == name })
	if i < 0 || !slices.ContainsFunc(events[i].Host.Disks, func(d *sim.Disk) bool { return d.Stats.Damaged > 0 }) {
		return nil
	}
	return events[i].Host
}

// isTakenDown reports whether a host's server does not run in the end, although it has not exited by itself.
func isTakenDown(h *sim.Host) bool {
	why := blocker.Down(h.Service(models.ServerService))
	return why.Found() && !why.Has(blocker.Exited)
}
