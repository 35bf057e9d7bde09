package harm

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// discards finds the cause of a message that a log lost after it had been consumed. Such messages are not traced, so it
// looks for the failure at the end of the tail to which the message belongs.
func (q *inquiry) discards() finder {
	if q.line.Quirk != "" || q.Rules.Suffices(q.harm.By) {
		return func(ledger.Victim) blocker.Cause { return q.line }
	}
	tails := map[string][]Share{}
	inSync, served := q.findInSync(), map[uint32]bool{}
	for _, run := range q.History.Audit {
		served[run.Part] = true
	}

	return func(v ledger.Victim) blocker.Cause {
		brokers := q.Rules.BrokerPrefix(q.partition(v.Part))
		onDisk := q.History.Send(v.ID).OnDisk()
		log := erasedLog{inSync[q.partition(v.Part)], !served[v.Part] && !onDisk}
		key := fmt.Sprint(brokers, log)
		if tails[key] == nil {
			tails[key] = q.tails(v.Part, brokers, log)
		}

		c := cmp.Or(q.unindexed(v.ID), causeAt(tails[key], q.acked(v.ID)))
		if c.Rule == ruleDiskLost && !onDisk && len(log.replicas) != 1 {
			return join(ruleAnd, c, q.notReplicated(q.hosts[c.Host], q.brokersOf(v.Part), q.acked(v.ID)))
		}
		return c
	}
}

// erasedLog is what is known of a log that lacks consumed messages.
type erasedLog struct {
	replicas []string // see findInSync
	// onNoDisk says that no broker serves the log, and that even a stopped one lacks the message.
	onNoDisk bool
}

// findInSync returns, by partition, the brokers that were ever in sync. Not every model records them.
func (f *facts) findInSync() map[string][]string {
	all := map[string][]string{}
	for _, c := range f.Trace.InSync {
		all[c.Part] = sliceutil.SortedSet(append(all[c.Part], c.Hosts...))
	}
	return all
}

// tails returns the periods in which the brokers of a partition acknowledged what they then discarded, with the causes.
func (q *inquiry) tails(part uint32, brokers string, log erasedLog) (tails []Share) {
	var times []sim.Time
	for _, v := range q.discarded {
		if q.Rules.BrokerPrefix(q.partition(v.Part)) == brokers {
			times = append(times, q.acked(v.ID))
		}
	}
	slices.Sort(times)
	first := 0
	for i, at := range times {
		if i+1 == len(times) || times[i+1]-at > tailGap {
			// The last acknowledgements of a master can leave after it has stepped down.
			c := cmp.Or(q.laggingHeir(part, at), q.machineFailure(part, log, at), q.formerMaster(part, log, times[first]), q.adjacentLoss())
			tails, first = append(tails, Share{Cause: c, From: times[first], To: at + 1}), i+1
		}
	}
	return tails
}

// unindexed says that a broker recovered a consumed message without giving it an entry in its queue.
func (q *inquiry) unindexed(id sim.MsgID) blocker.Cause {
	for _, group := range q.History.Audience(id) {
		n := q.History.Received(group, id)
		if n > 0 && slices.ContainsFunc(q.Trace.Mishaps, func(m sim.Mishap) bool {
			d := &q.History.Deliveries[n-1]
			return m.What == "undispatched" && m.At > q.Origin+d.At && m.Covers(q.partition(d.Part), d.Offset)
		}) {
			return q.rule(blocker.Unindexed).At(nil)
		}
	}
	return blocker.Cause{}
}

// machineFailure returns the loss of power that came just after a message was acknowledged, or else the loss of a disk
// at any later time. If the replicas are known, only their machines count.
func (q *inquiry) machineFailure(part uint32, log erasedLog, acked sim.Time) (wiped blocker.Cause) {
	var hosts []string
	ignored := q.rule(blocker.SyncErrorIgnored)
	for _, h := range q.brokersOf(part) {
		switch down := q.first(h.Name, acked-inFlight, acked+tailGap, "host-down"); {
		case len(log.replicas) > 0 && !slices.Contains(log.replicas, h.Name):
		case h.Disk(0).Stats.Wiped > 0 && q.first(h.Name, acked-inFlight, workload.Never, "host-down", "disk-wiped") != nil:
			if down != nil || !wiped.Found() {
				wiped = ruleDiskLost.At(h, h)
			}
		case down == nil:
		case !h.Powered() && !log.onNoDisk:
			return ruleKeepersDown.At(h, h)
		case h.Disk(0).LiedWithin(acked-tailGap, down.At):
			return ruleDiskLied.At(h, h)
		case ignored != nil && q.Settings.Quirk(ignored.Quirk) && len(within(q.Faults.diskErrors[h], acked-tailGap, down.At)) > 0:
			return ignored.At(h, h)
		default:
			hosts = append(hosts, h.Name)
		}
	}
	if len(hosts) > 0 {
		return ruleTailUnflushed.At(nil, blocker.Named(hosts...))
	}
	return wiped
}

// laggingHeir says that the next master after a message was acknowledged was a slave that lacked it. That is certain
// only if this broker never lost any data itself.
func (q *inquiry) laggingHeir(part uint32, acked sim.Time) blocker.Cause {
	old, heir := q.masters(part, acked, workload.Never)
	if heir == nil || old == nil || heir == old || q.roleAt(heir, acked) == "master" {
		return blocker.Cause{}
	}
	if !slices.ContainsFunc(q.Trace.Roles, func(c sim.RoleChange) bool { return c.Host == heir && c.Role == "slave" }) {
		return blocker.Cause{} // a former master has returned in that role
	}
	if q.first(heir.Name, acked-inFlight, workload.Never, "host-down", "disk-wiped") != nil {
		return blocker.Cause{}
	}
	return because(q.rule(blocker.LaggingHeir).At(heir, heir), q.hindered(old, heir, acked-inFlight))
}

// formerMaster says that a message was on a master that later rejoined its group as a slave, or never ran again.
func (q *inquiry) formerMaster(part uint32, log erasedLog, acked sim.Time) blocker.Cause {
	last, next := q.masters(part, acked, workload.Never)
	for _, h := range q.brokersOf(part) {
		demoted := func(c sim.RoleChange) bool { return c.Host == h && c.Role == "slave" && c.At > acked-inFlight }
		resumed := func(c sim.RoleChange) bool {
			return c.Host == h && c.Role == "master" && acked-inFlight < c.At && c.At <= acked
		}
		wasMaster := q.roleAt(h, acked-inFlight) == "master" || slices.ContainsFunc(q.Trace.Roles, resumed)
		if wasMaster && h != cmp.Or(next, last) && slices.ContainsFunc(q.Trace.Roles, demoted) {
			return q.rule(blocker.Demoted).At(h, h)
		}
	}
	if last != nil && !log.onNoDisk && q.downSince(last.Name, workload.Never) != nil && q.first(last.Name, acked, workload.Never, "process-ready") == nil {
		return ruleKeepersDown.At(last, last)
	}
	return blocker.Cause{}
}

// roleAt returns the role that a broker had at a time.
func (f *facts) roleAt(h *sim.Host, at sim.Time) string {
	for _, c := range slices.Backward(f.Trace.Roles) {
		if c.At <= at && c.Host == h {
			return c.Role
		}
	}
	return ""
}

// adjacentLoss returns the line of the lost messages at the end of the harm's tail. One failure took both.
func (q *inquiry) adjacentLoss() blocker.Cause {
	for i := range q.result.Harms {
		if o := &q.result.Harms[i]; o.Kind == result.HarmLost && timeOf(o.First-q.harm.Last) <= tailGap && o.Last >= q.harm.Last {
			return q.lineOf(o, q.result)
		}
	}
	return blocker.Cause{}
}
