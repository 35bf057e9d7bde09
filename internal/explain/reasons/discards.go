package reasons

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// tailGap is the longest pause between two messages that one failure cuts off the end of a log together.
const tailGap = 2 * sim.Second

// discards returns the function that finds the cause of one message that a log lost after it had been consumed: the
// failure that ended the tail to which it belongs.
func (f *facts) discards(rule blocker.Blocker) func(ledger.Victim) blocker.Blocker {
	acked := map[string][]sim.Time{} // by the prefix of the brokers' names
	for _, v := range f.discarded {
		brokers := f.brokersOf(v.Part)
		acked[brokers] = append(acked[brokers], f.Origin+f.h.Send(v.ID).Done)
	}
	type tail struct {
		end   sim.Time
		cause blocker.Blocker
	}
	tails := map[string][]tail{}
	for brokers, times := range acked { //mqsim:unordered each has its own result
		slices.Sort(times)
		for i, at := range times {
			if i+1 == len(times) || times[i+1]-at > tailGap {
				tails[brokers] = append(tails[brokers], tail{at, cmp.Or(f.laggingHeir(brokers, at), f.machineFailure(brokers, at), f.formerMaster(brokers, at), f.absentMaster(brokers, at), rule)})
			}
		}
	}
	return func(v ledger.Victim) blocker.Blocker {
		if f.undispatched(v.ID) {
			return blocker.New(blocker.KnownDefect, nil, "they are in the log, but their ConsumeQueue entries were lost and not rebuilt")
		}
		list, at := tails[f.brokersOf(v.Part)], f.Origin+f.h.Send(v.ID).Done
		return list[sort.Search(len(list), func(i int) bool { return list[i].end >= at })].cause
	}
}

// undispatched reports whether a RocketMQ broker recovered a consumed message without giving it an entry in its queue.
func (f *facts) undispatched(id sim.MsgID) bool {
	for _, group := range f.h.Audience(id) {
		if n := f.h.Received(group, id); n > 0 && f.h.Deliveries[n-1].Part != workload.NoPart {
			d := &f.h.Deliveries[n-1]
			return slices.ContainsFunc(f.World.Trace.Mishaps, func(m sim.Mishap) bool {
				return m.What == "undispatched" && m.At > f.Origin+d.At && m.Covers(f.h.Parts()[d.Part].Name, d.Offset)
			})
		}
	}
	return false
}

// machineFailure returns the loss of power that came just after a message was acknowledged, or else the loss of a disk
// at any later time.
func (f *facts) machineFailure(brokers string, acked sim.Time) blocker.Blocker {
	var hosts []string
	var wiped *sim.Host
	for _, h := range f.World.Hosts {
		if !isBroker(h) || !strings.HasPrefix(h.Name, brokers) {
			continue
		}
		switch down := f.first(h.Name, acked-Interval, acked+tailGap, "host-down"); {
		case h.Disk(0).Stats.Wiped > 0 && f.first(h.Name, acked-Interval, workload.Never, "host-down", "disk-wiped") != nil:
			if down != nil || wiped == nil {
				wiped = h
			}
		case down != nil && !h.Powered():
			return blocker.New(blocker.NotGuaranteed, h, "%s has not come back, and no remaining replica serves the messages", h.Name)
		case down != nil && h.Disk(0).LiedWithin(acked-tailGap, down.At):
			return blocker.New(blocker.NotGuaranteed, h,
				"%s lost power after its disk had confirmed fsyncs without flushing, and the messages were not restored from a replica", h.Name)
		case down != nil && f.model == "rocketmq" && f.Settings.Quirk("fsync-error-ignored") &&
			slices.ContainsFunc(f.diskErrors, func(x span) bool { return x.Host == h.Name && x.overlap(acked-tailGap, down.At) > 0 }):
			return blocker.New(blocker.KnownDefect, h,
				"%s lost power while its disk returned errors, and it treats a failed fsync as successful", h.Name).Defect("fsync-error-ignored")
		case down != nil:
			hosts = append(hosts, h.Name)
		}
	}
	switch {
	case len(hosts) > 0:
		return blocker.New(blocker.NotGuaranteed, nil,
			"%s lost power before the messages were flushed, and they were not restored from a replica", i18n.Names(hosts))
	case wiped != nil:
		return blocker.New(blocker.NotGuaranteed, wiped, "%s lost its disk, and the messages were not restored from a replica", wiped.Name)
	}
	return blocker.Blocker{}
}

// formerMaster says that a message was on a RocketMQ master that later rejoined its group as a slave.
func (f *facts) formerMaster(brokers string, acked sim.Time) blocker.Blocker {
	was := map[*sim.Host]string{}
	for _, c := range f.World.Trace.Roles {
		switch {
		case f.model != "rocketmq" || !strings.HasPrefix(c.Host.Name, brokers):
		case c.At <= acked-Interval:
			was[c.Host] = c.Role
		case was[c.Host] == "master" && c.Role == "slave" && cmp.Or(f.promotedSlave(brokers, acked), f.lastMaster(brokers, acked)) != c.Host:
			return blocker.New(blocker.NotGuaranteed, c.Host,
				"%s acknowledged the messages although the broker that replaced it as master did not have them, and discarded them when it became a slave", c.Host.Name)
		}
	}
	return blocker.Blocker{}
}

// laggingHeir says that the next master of a RocketMQ group after a message was acknowledged was a slave that lacked it.
// That is certain only if this broker never lost any data itself.
func (f *facts) laggingHeir(brokers string, acked sim.Time) blocker.Blocker {
	heir, old := f.promotedSlave(brokers, acked), f.lastMaster(brokers, acked)
	if heir == nil || old == nil || heir == old || f.roleAt(heir, acked) == "master" ||
		f.first(heir.Name, acked-Interval, workload.Never, "host-down", "disk-wiped") != nil {
		return blocker.Blocker{}
	}
	b := blocker.New(blocker.NotGuaranteed, heir, "the slave %s had not replicated these messages when it became master", heir.Name)
	if why := f.hindered(old, heir, acked-inFlight); why.Found() {
		b.Text = i18n.Textf("%s, because %s", b.Text, why.Text)
	}
	return b
}

// absentMaster says that the RocketMQ master which acknowledged a message ended and never ran again.
func (f *facts) absentMaster(brokers string, acked sim.Time) blocker.Blocker {
	h := f.lastMaster(brokers, acked)
	if f.model != "rocketmq" || h == nil || f.died(h, acked-Interval, workload.Never) == nil || f.first(h.Name, acked, workload.Never, "process-ready") != nil {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.NotGuaranteed, h, "%s has not come back, and no remaining replica serves the messages", h.Name)
}
