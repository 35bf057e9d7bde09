package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/dledger"
	"github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/sim"
)

// mode is how groups choose their master.
func (c *Cluster) mode() string { return c.cfg.Set.Str(models.Topology, "mode") }

// switching says whether somebody else than an operator makes masters.
func (c *Cluster) switching() bool { return c.mode() == "dledger" || c.mode() == "controller" }

// startsFirst says whether a broker starts before the others of its group: a master, or who becomes the first one. The
// members of a DLedger group need each other.
func (c *Cluster) startsFirst(s *server) bool {
	switch c.mode() {
	case "dledger":
		return true
	case "controller":
		return s.id == 0
	}
	return s.isMaster()
}

// ledgerConfig makes a broker a member of its group's DLedger. SlaveSynchronize runs every 12 s in 5.x, as
// a slave of DLedger does it (BrokerController.handleSlaveSynchronize).
func (c *Cluster) ledgerConfig(conf *broker.Config, s *server) {
	if c.mode() != "dledger" {
		return
	}
	// broker.conf reaches none of DLedgerConfig's timers (DLedgerCommitLog's constructor).
	l := &broker.LedgerConfig{Config: dledger.DefaultConfig(), BusyWhenFull: s.set.AtLeast("5.0")}
	s.set.Fill(models.Broker, &l.Config)
	l.Broken = c.broken.raft
	l.Self = consensus.Member(s.id + 1)
	if s.set.AtLeast("5.0") {
		conf.SyncFirst, conf.SyncPeriod, conf.SyncLook = 12*sim.Second, 12*sim.Second, 0
	}
	for id := range int(c.cfg.Set.Int(models.Topology, "slaves")) + 1 {
		l.Members = append(l.Members, consensus.Member(id+1))
		l.Hosts = append(l.Hosts, c.w.HostNamed(profile.BrokerHost(conf.Name, id)))
	}
	conf.Ledger = l
}

// linkLedgers gives members the hosts of those that were made after them.
func (c *Cluster) linkLedgers() {
	for _, s := range c.brokers {
		if s.cfg.Ledger != nil {
			for id := range s.cfg.Ledger.Hosts {
				s.cfg.Ledger.Hosts[id] = c.w.HostNamed(profile.BrokerHost(s.cfg.Name, id))
			}
		}
	}
}

// ledgersAgree says whether every group has a master and every member that runs has its entries.
func (c *Cluster) ledgersAgree() (bool, i18n.Text) {
	for g, name := range c.names {
		alive := 0
		for _, s := range c.brokers {
			if s.group == g && s.serves() {
				alive++
			}
		}
		m := c.master(g)
		if m == nil {
			if 2*alive > int(c.cfg.Set.Int(models.Topology, "slaves"))+1 {
				return false, i18n.Textf("broker group %s has no master", name)
			}
			continue // no majority runs
		}
		lead := m.program().Ledger()
		for _, s := range c.brokers {
			if s.group != g || !s.serves() {
				continue
			}
			// Consumers that fail keep writing to the retry topic, and a follower learns of a commit only afterwards.
			if l := s.program().Ledger(); l.Last() != lead.Last() || (l.Commit() != lead.Commit() && !c.terms().late) {
				return false, i18n.Textf("%s has %d entries (%d committed), but its leader %s has %d (%d committed)", s.host.Name, l.Last(), l.Commit(), m.host.Name, lead.Last(), lead.Commit())
			}
		}
	}
	return true, i18n.Text{}
}

// tooFullToCatchUp reports whether a running member lacks entries of another one, and refuses them because of its disk.
func (c *Cluster) tooFullToCatchUp(s *server) bool {
	return s.serves() && s.program().Messages().LedgerFull() && slices.ContainsFunc(c.members(s.group), func(o *server) bool {
		return o.serves() && o.program().Ledger().Last() > s.program().Ledger().Last()
	})
}

// overtruncated is the quirk, and marks the offsets that consumers may have read through a ConsumeQueue that it has damaged.
const overtruncated = "dledger-queues-overtruncated"

// markOvertruncated finds those offsets. The damage does no harm on a member that rejects pulls and never becomes master.
func (c *Cluster) markOvertruncated() {
	mishaps := c.w.Trace.Mishaps
	for i, cut := range mishaps {
		if cut.What != store.Overtruncated {
			continue
		}

		cut.What = overtruncated
		if set := c.cfg.Set.ForHost(cut.Host.Name); set.Bool(models.Broker, "slaveReadEnable") || !set.Quirk("slave-rejects-pulls") {
			c.w.Befall(cut)
			continue
		}

		for _, m := range mishaps[i:] {
			if m.What == store.Inherited && m.Host == cut.Host && m.Part == cut.Part {
				cut.To = m.To
				c.w.Befall(cut)
			}
		}
	}
}

// ledgerPromises: an answer says that a majority has the message in its page caches, and that nobody leads without it.
func (c *Cluster) ledgerPromises(t *terms, out *models.Promised) {
	if slices.ContainsFunc(c.brokers, c.tooFullToCatchUp) {
		out.Add(models.Allow(models.Circumstance("a DLedger member with a full disk"), "DLedgerMmapFileStore.appendAsFollower",
			"A DLedger member appends no entries while its disk is more than 90% full, so it cannot catch up. If the group needs "+
				"that member for a majority, a new leader cannot commit its log and does not become master."), "stuck")
	}
	if c.cfg.Set.Quirk("dledger-queues-not-rebuilt") {
		out.Add(models.Defect("#7355", "DLedgerCommitLog.recoverAbnormally",
			"ConsumeQueues are not rebuilt after an unclean shutdown. Lost entries are never consumed, and "+
				"later messages get lower offsets that consumer groups may already have passed.",
			store.Undispatched), "stranded", "skipped")
	}
	if c.cfg.Set.Quirk(overtruncated) {
		out.Add(models.Defect("#9084", "DLedgerCommitLog.dledgerRecoverAbnormally",
			"After a crash, recovery measures the log without DLedger's entry headers and truncates the ConsumeQueues too far. "+
				"That broker no longer serves those messages, and as master it assigns queue offsets a second time.",
			overtruncated), "stranded", "skipped", "inconsistent-offset", "offset-backwards", "uncommitted-read")
	}
	if t.oneWay {
		lost := oneWayLine()
		lost.Needs = nil
		out.Add(lost, copies...)
	}
	if c.damaged() || slices.ContainsFunc(c.brokers, func(s *server) bool { return s.host.Disk(0).Stats.Wiped > 0 }) {
		out.Add(models.Allow(models.Circumstance("a member that votes after losing its disk"), "DLedgerLeaderElector.java",
			"A majority had stored the message, but one of those members lost it with its disk. It then helped to elect a member "+
				"that had never received the message.",
			models.DiskGone, models.MoreCopies), "truncated-by-new-leader")
	}
	if c.recorded(majorityAbsent) {
		out.Add(models.Allow(models.Circumstance("a power failure while a majority of the members was down"), "DLedgerMmapFileStore.FlushDataService",
			"An entry is committed once a majority has it in the page cache. DLedger flushes every 10 ms, "+
				"regardless of flushDiskType.", majorityAbsent), copies...)
	}
}

// copies are the causes of losses that other copies should have prevented, and reading what is lost then.
var copies = []string{"process-buffer", "unsynced-page-cache", "unreplicated-tail", "truncated-by-new-leader", "stranded", "disk-lost", "uncommitted-read"}
