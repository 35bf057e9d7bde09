package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/controller"
	"github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/sim"
)

// controllerBoot is the time from exec until a controller listens: an assumption.
const controllerBoot = sim.Second

// installControllers makes the hosts of controller mode.
func (c *Cluster) installControllers() {
	if c.mode() != "controller" {
		return
	}
	const b = models.Broker
	n, r := int(c.cfg.Set.Int(models.Topology, "controllers")), c.cfg.Set
	members := make([]consensus.Member, n)
	for i := range members {
		members[i] = consensus.Member(i + 1)
		c.control = append(c.control, c.w.AddHost(profile.ControllerHost(i+1), c.template()))
	}
	for i, h := range c.control {
		conf := controller.DefaultConfig()
		conf.Self, conf.Members, conf.Hosts, conf.Pool = members[i], members, c.control, c.clients.Pool
		r.Fill(b, &conf)
		r.Fill(b, &conf.Config)
		conf.OnUnclean = func(group string) { broker.MarkGroup(h, group, uncleanElection) }
		h.Install(controller.ServiceName, sim.Range{Min: controllerBoot, Max: controllerBoot},
			func() sim.Program { return controller.New(&conf) })
		c.servers = append(c.servers, h)
	}
}

// replicasConfig puts a broker into controller mode.
func (c *Cluster) replicasConfig(conf *broker.Config, r *models.Resolved) {
	if c.mode() != "controller" {
		return
	}
	const b = models.Broker
	x := broker.DefaultReplicas(c.control)
	r.Fill(b, x)
	r.Fill(b, &x.Set)
	conf.Replicas, conf.Role = x, broker.Slave
	conf.Store.Confirm, conf.Store.ReuseOffsets = true, r.Quirk("unconfirmed-offsets-reused")
	// AutoSwitchHAClient: the first report is a heartbeat; epochs stand in for all comparisons of offsets.
	h := &conf.HA
	h.PromptReport, h.NewestFile, h.TrustReports, h.CheckAhead = false, false, true, false
	// ReplicasManager.handleSlaveSynchronize; the task itself decides when all tables are due.
	conf.SyncFirst, conf.SyncPeriod, conf.SyncLook = 3*sim.Second, 3*sim.Second, 0
}

// controllers are their hosts, the leader first.
func (c *Cluster) controllers() []*sim.Host {
	out := slices.Clone(c.control)
	for i, h := range out {
		if s, ok := h.Service(controller.ServiceName).Program().(*controller.Server); ok && s.Serving() {
			out[0], out[i] = out[i], out[0]
			break
		}
	}
	return out
}

func (o *operator) controllersServe() (bool, i18n.Text) {
	if len(o.c.control) > 0 {
		s, ok := o.c.controllers()[0].Service(controller.ServiceName).Program().(*controller.Server)
		if !ok || !s.Serving() {
			return false, i18n.T("the controllers have no leader yet")
		}
	}
	o.c.startBrokers(true)
	return true, i18n.Text{}
}

// orphaned says whether a group of controller mode will have no master any more: its SyncStateSet holds only ids that no
// broker has. The file with a broker's id is not synced, so that a loss of power soon after the first start takes it; the
// broker then applies for another id, and controllers that were about to elect it, or had, wait for the old one.
func (c *Cluster) orphaned(g int) bool {
	if len(c.control) == 0 {
		return false
	}
	s, ok := c.controllers()[0].Service(controller.ServiceName).Program().(*controller.Server)
	if !ok || !s.Serving() {
		return false
	}
	state, known := s.Group(c.names[g])
	for _, x := range c.brokers {
		if x.group != g {
			continue
		}
		if !x.serves() || x.set.Bool(models.Broker, "enableElectUncleanMaster") {
			return false
		}
		if _, id := x.program().Replicas(); slices.Contains(state.Set, id) {
			return false
		}
	}
	return known
}

// unknownID reports whether a running broker has an id that the active controller has no record of. Such a broker never
// applies for another one while it has its brokerIdentity file (ReplicasManager.register).
func (c *Cluster) unknownID(s *server) bool {
	if !s.serves() || s.controllerID() <= 0 {
		return false
	}
	active, _, _ := c.activeController()
	return active != nil && !active.Knows(c.names[s.group], s.controllerID(), s.host.Name)
}

// replicasAgree says whether every group has a master, and every broker that runs is in its SyncStateSet.
func (c *Cluster) replicasAgree() (bool, i18n.Text) {
	for g, name := range c.names {
		m := c.master(g)
		if m == nil {
			return false, i18n.Textf("broker group %s has no master", name)
		}
		state, _ := m.program().Replicas()
		for _, s := range c.brokers {
			if s.group != g || !s.serves() || s.set.Bool(models.Broker, "asyncLearner") ||
				(s != m && (s.program().Slave().Diverged() || c.clingsToFormerMaster(s) || !m.program().Admits(s.program().LogEnd()))) {
				continue
			}
			if _, id := s.program().Replicas(); !slices.Contains(state.Set, id) {
				return false, i18n.Textf("%s is not in the SyncStateSet of %s", s.host.Name, m.host.Name)
			}
		}
	}
	return true, i18n.Text{}
}

// replicasPromises: what an answer says is up to the settings. Only allAckInSyncStateSet with minInSyncReplicas of 2 or
// more and clean elections leaves every answered message with whoever may become master (docs/en/controller/deploy.md).
func (c *Cluster) replicasPromises(t *terms, out *models.Promised) {
	const b = models.Broker
	set := c.cfg.Set
	if slices.ContainsFunc(c.brokers, c.unknownID) {
		out.Add(models.Allow(models.Circumstance("loss of the controllers' log"), "ReplicasManager.java",
			"The controllers have lost their record of a broker's id. That broker cannot register, be elected or join the SyncStateSet "+
				"until an operator deletes its brokerIdentity file."), "stuck")
	}
	if slices.ContainsFunc(c.brokers, func(s *server) bool { return c.orphaned(s.group) }) {
		out.Add(models.Allow("enableElectUncleanMaster=false", "DefaultElectPolicy.java, ReplicasManager.java",
			"Every member of the SyncStateSet has lost its brokerIdentity file and registered under a new id, so the controller "+
				"elects no master."), "stuck")
	}
	if t.oneWay {
		lost := oneWayLine()
		lost.Needs = nil
		out.Add(lost, copies...)
	}
	if t.noWait {
		out.Add(noWaitLine(), copies...)
	}
	if set.Quirk("unconfirmed-offsets-reused") {
		out.Add(models.Defect("#7689", "ConsumeQueueStore.compensateForHA, #7689, #7690",
			"After a restart, the master gave new messages the queue offsets of unconfirmed ones, so consumers never receive the new messages.",
			"unconfirmed-offsets-reused"), "stranded")
	}
	if t.tail {
		out.Add(models.Defect("CommitLog.recoverAbnormally", "CommitLog.recoverAbnormally",
			"Recovery rebuilds ConsumeQueue entries only from the last CommitLog files. Older messages whose entries were lost are never "+
				"consumed from this broker, and later ones take their offsets.",
			store.Undispatched), "stranded", "skipped", "offset-backwards")
	}
	if c.recorded(store.Unconfirmed) {
		out.Add(models.Defect("CommitLog.recoverNormally", "CommitLog.recoverNormally",
			"Since 5.3.2, recovery after a graceful shutdown also dispatches the messages beyond the confirm offset. The restarted "+
				"broker served them to consumers, although they had not been replicated to the whole SyncStateSet.",
			store.Unconfirmed), "uncommitted-read")
	}
	if set.Quirk("sync-state-set-lags") {
		out.Add(models.Defect("#5663", "AutoSwitchHAService.java, #5663, #5798",
			"The controller had added a slave to the SyncStateSet, but the master had not been notified yet "+
				"and acknowledged without waiting for that slave.",
			"sync-state-set-lags"), copies...)
	}
	if t.asyncDisk {
		out.Add(asyncFlushLine(), "unsynced-page-cache")
		out.Add(models.Allow("flushDiskType=ASYNC_FLUSH", "DefaultElectPolicy.java",
			"That broker was still in the SyncStateSet, so it became master without the messages that it had not flushed. The "+
				"controller prefers the former master, even if a slave has a longer log.",
			models.UnsyncedOnNewLeader), "stranded", "truncated-by-new-leader")
	}
	unclean := models.Allow("enableElectUncleanMaster=true", "DefaultElectPolicy.java", "A broker outside the SyncStateSet can be elected master.",
		uncleanElection)
	if c.recorded(uncleanElection) { // waiting for the whole set would not have helped
		out.Add(unclean, "truncated-by-new-leader", "unreplicated-tail", "stranded")
	}
	if !set.Bool(b, "allAckInSyncStateSet") {
		out.Add(models.Allow("allAckInSyncStateSet=false", "AutoSwitchHAService.java, #7017",
			"The master acknowledges without waiting for every member of the SyncStateSet, although any of them can be elected."), copies...)
	}
	if set.Int(b, "minInSyncReplicas") < 2 {
		out.Add(models.Allow("minInSyncReplicas=1", "GroupTransferService.java",
			"The SyncStateSet can shrink to the master alone, which then waits for no slave."), copies...)
	}
	if set.Bool(b, "enableElectUncleanMaster") {
		out.Add(unclean, copies...)
	}
	if c.recorded(majorityAbsent) {
		out.Add(models.Allow(models.Circumstance("a power failure while a majority of the members was down"), "AutoSwitchHAClient.java",
			"An acknowledgement means that the replicas have the message in memory, not that they have flushed "+
				"it.", majorityAbsent), copies...)
	}
	out.Add(models.Defect(models.Circumstance("a SyncStateSet that shrinks without the controller"), "AutoSwitchHAService.java",
		"Since 5.4, a master drops a disconnected slave from its SyncStateSet without waiting for the controller, and acknowledges "+
			"the sends that were waiting for that slave. The controller can still elect that slave.",
		"SyncStateSet"), copies...)
	if c.recorded(broker.HastyShrink) {
		out.Add(models.Defect(models.Circumstance("a SyncStateSet that shrinks without the controller"), "AutoSwitchHAService.java",
			"Since 5.4, a master drops a disconnected slave from its SyncStateSet without waiting for the controller, and serves "+
				"messages that this slave lacks. The controller can still elect that slave.", broker.HastyShrink), "uncommitted-read")
	}
	out.Add(models.Defect("#9942", "EpochFileCache.appendEntry",
		"Two successive masters share an epoch if no message was written between them, so a log that "+
			"diverged under the first master is not truncated.", broker.SharedEpoch), "truncated-by-new-leader", "stranded")
}
