package rocketmq

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/controller"
	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file finds the blockers of broker groups and producers.

var _ blocker.Finder = (*Cluster)(nil)

// WriteBlocker returns what keeps a producer from writing to a queue.
func (c *Cluster) WriteBlocker(partition string, producer blocker.Client) blocker.Cause {
	g, queue, ok := c.queueNamed(partition)
	if !ok {
		return blocker.Cause{}
	}
	if b := producer.TooLarge(0, c.lastMaster(g).set, models.Broker, "maxMessageSize"); b.Found() {
		return ruleTooLarge.Because(b)
	}
	lib := blocker.Library[client.Producer](producer)
	m, b := c.available(g)
	if b.Found() {
		return c.withoutMasterOf(g, queue, producer, b)
	}
	if lib != nil {
		if target := lib.Target(c.names[g]); target != m.host && (target != nil || !lib.Routed() || producer.Addresses) {
			if b := c.readOnly(g, queue.Topic); b.Found() && !m.program().Isolated() {
				return b
			}
			return c.staleRoute(producer, models.ProducerSection, m, target).Besides(c.masterBlocker(m))
		}
	}
	if lib != nil && lib.Target(c.names[g]) == nil && c.readOnly(g, queue.Topic).Found() && c.earlierSends(producer, g, nil).Found() {
		return c.earlierSends(producer, g, nil)
	}
	return c.sendBlocker(m, queue, producer)
}

// sendBlocker returns what holds up or rejects the sends of a producer whose route leads to the master.
func (c *Cluster) sendBlocker(m *server, queue wire.Queue, producer blocker.Client) blocker.Cause {
	g, lib := m.group, blocker.Library[client.Producer](producer)
	withdrawn := lib != nil && lib.Target(c.names[g]) == m.host && c.readOnly(g, queue.Topic).Found() && c.otherAccepts(g, queue.Topic)
	b := cmp.Or(slowConnect(producer, m), slowFlush(producer, m), c.masterBlocker(m))
	switch {
	case withdrawn || !m.program().Intake().Rejects() || !c.otherAccepts(g, queue.Topic):
	case producer.Addresses:
		b = ruleSelectedQueue.Because(b)
	case lib != nil && lib.Async():
		b = ruleAsyncNotRetried.Because(b)
	}
	b = blocker.First(cmp.Or(blocker.Cut(producer.Host, m.host, sim.PortClient), unreceived(producer, m, b)), b)
	if withdrawn {
		b = rulePermissionRemoved.Because(b, producer.Host).Set(producer.Set, models.ProducerSection, "pollNameServerInterval")
	}
	switch {
	case !b.Found() || lib == nil || producer.Addresses:
	case c.othersReadOnly(g, queue.Topic):
		b = ruleNoOtherWritableGroup.Because(b, producer.Host)
	case !lib.Async() && !lib.OneWay() && m.program().Intake().Rejects():
		b = c.withoutAlternative(b, producer, g, queue.Topic)
	}
	return cmp.Or(b, beyondTimeout(producer, inMemory(producer, m)),
		halfOpen(producer, m.host), c.forgottenTopic(m, queue.Topic), missingQueue(m, queue), c.earlierSends(producer, g, m.host))
}

// withoutMasterOf returns why other broker groups do not make up for one that lacks a master for the reason b.
func (c *Cluster) withoutMasterOf(g int, queue wire.Queue, producer blocker.Client, b blocker.Cause) blocker.Cause {
	lib := blocker.Library[client.Producer](producer)
	if lib == nil || !c.hasOtherMaster(g, queue.Topic) {
		return b
	}
	if producer.Addresses && producer.Set.Bool(models.Topic, "order") {
		return ruleOrderTopic.Because(b).Set(producer.Set, models.Topic, "order")
	}
	if c.othersReadOnly(g, queue.Topic) { // a fresh route would not help
		return ruleOthersReadOnly.Because(b)
	}
	if limit := producer.InFlightLimit; limit > 0 && lib.Orphans() >= limit && !producer.Addresses {
		return ruleSendOnClosedConnection.At(producer.Host, producer.Host).
			Set(producer.Set, models.ProducerSection, "sendMsgTimeout").Defect("fin-not-failed-fast")
	}
	if target := lib.Target(c.names[g]); target != nil {
		return cmp.Or(c.failedRoute(producer, models.ProducerSection, g, target), b)
	}
	if producer.Addresses {
		return b
	}
	return c.earlierSends(producer, g, nil) // otherwise it sends to the other groups
}

// withoutAlternative returns why the retries of sends that a master rejects for the reason b reach no other master, or else b.
func (c *Cluster) withoutAlternative(b blocker.Cause, producer blocker.Client, g int, topic string) blocker.Cause {
	var why blocker.Cause
	lib := blocker.Library[client.Producer](producer)
	for other, name := range c.names {
		switch m, absent := c.available(other); {
		case other == g || c.readOnly(other, topic).Found() || (m != nil && !m.program().HasTopic(topic)):
		case m == nil && c.switching():
			why = cmp.Or(why, absent)
		case m == nil:
			why = cmp.Or(why, c.lastMaster(other).down(), absent)
		case lib.Target(name) != m.host:
			why = c.staleRoute(producer, models.ProducerSection, m, lib.Target(name))
		case blocker.Reachable(producer.Host, m.host, sim.PortClient):
			return b
		default:
			why = cmp.Or(why, blocker.Cut(producer.Host, m.host, sim.PortClient))
		}
	}
	if !b.Found() || !why.Found() {
		return b
	}
	return ruleRetryFailsToo.Because(why, b)
}

// slowConnect says that latency keeps a producer from connecting to a master.
func slowConnect(producer blocker.Client, m *server) blocker.Cause {
	const section, name = models.ProducerSection, "connectTimeoutMillis"
	b := blocker.Link(producer.Host, m.host, sim.PortClient)
	if b.RoundTrip == 0 || producer.Set == nil || b.RoundTrip < producer.Set.Time(section, name) || blocker.Connected(producer.Host, m.host) {
		return blocker.Cause{}
	}
	return ruleConnectTimeout.Because(b, name+"="+producer.Set.Str(section, name))
}

// beyondTimeout adds to the latency between a producer and a master that a round trip can exceed the timeout of a send.
func beyondTimeout(producer blocker.Client, b blocker.Cause) blocker.Cause {
	const section, name = models.ProducerSection, "sendMsgTimeout"
	if b.RoundTrip == 0 || producer.Set == nil || b.RoundTrip < producer.Set.Time(section, name) {
		return b
	}
	if lib := blocker.Library[client.Producer](producer); lib != nil && lib.Async() && b.RoundTrip < producer.Set.Time(section, name)+sim.Second {
		return b // an asynchronous send times out at least a second late
	}
	return ruleSendTimeout.Because(b, name+"="+producer.Set.Str(section, name))
}

// unreceived says that a master which has a blocker of its own does not even get a client's requests.
func unreceived(cl blocker.Client, m *server, own blocker.Cause) blocker.Cause {
	if own.Found() && cl.Host.Link(m.host, sim.PortClient).Retransmitting {
		return halfOpen(cl, m.host)
	}
	return blocker.Cause{}
}

// inMemory returns what delays a request that a broker serves from its page cache, for which a disk matters only if it is
// stalled or writers are throttled.
func inMemory(cl blocker.Client, s *server) blocker.Cause {
	throttled := s.host.Disk(0).Condition().Throttling
	if b := blocker.Path(cl.Host, s.host, sim.PortClient); b.Has(blocker.Stalled) || throttled || b != blocker.Disk(s.host) {
		return b
	}
	return blocker.Cause{}
}

// othersReadOnly reports whether there are broker groups besides g, and none of them has its write permission.
func (c *Cluster) othersReadOnly(g int, topic string) bool {
	for other := range c.names {
		if other != g && !c.readOnly(other, topic).Found() {
			return false
		}
	}
	return len(c.names) > 1
}

// earlierSends says that a producer with an up-to-date route still waits for another broker of a group than its master,
// which may be nil.
func (c *Cluster) earlierSends(producer blocker.Client, g int, master *sim.Host) blocker.Cause {
	lib := blocker.Library[client.Producer](producer)
	if lib == nil {
		return blocker.Cause{}
	}
	failed := lib.Awaits(c.names[g], master)
	if failed == nil {
		return blocker.Cause{}
	}
	return ruleEarlierSends.At(failed, producer.Host, failed).Set(producer.Set, models.ProducerSection, "sendMsgTimeout")
}

// readOnly says that the NameServers list a broker group without its write permission.
func (c *Cluster) readOnly(g int, topic string) blocker.Cause {
	for _, h := range c.namesrv {
		svc := h.Service(namesrv.ServiceName)
		if n, ok := svc.Program().(*namesrv.Server); ok && blocker.Runs(svc) && n.ReadOnly(topic, c.names[g]) {
			return ruleReadOnly.At(h, c.names[g])
		}
	}
	return blocker.Cause{}
}

// queueNamed parses a name such as a/t0-2.
func (c *Cluster) queueNamed(name string) (group int, q wire.Queue, ok bool) {
	head, rest, _ := strings.Cut(name, "/")
	dash := strings.LastIndexByte(rest, '-')
	id, err := strconv.Atoi(rest[dash+1:])
	group = slices.Index(c.names, head)
	if group < 0 || dash < 0 || err != nil {
		return 0, q, false
	}
	return group, wire.Queue{Topic: rest[:dash], ID: int32(id)}, true
}

func (c *Cluster) members(g int) []*server {
	n := len(c.brokers) / len(c.names)
	return c.brokers[g*n : (g+1)*n]
}

func (c *Cluster) brokerNamed(name string) *server {
	if i := slices.IndexFunc(c.brokers, func(s *server) bool { return s.host.Name == name }); i >= 0 {
		return c.brokers[i]
	}
	return nil
}

func services(servers []*server) (out []*sim.Service) {
	for _, s := range servers {
		out = append(out, s.svc)
	}
	return out
}

// up reports whether the broker answers requests.
func (s *server) up() bool { return s.serves() && !s.svc.Paused() }

// down returns why a broker does not answer requests.
func (s *server) down() blocker.Cause {
	switch b := blocker.Down(s.svc); {
	case b.Found() || s.serves():
		return b
	case s.program().Stopping():
		return blocker.Stopping(s.host)
	}
	return blocker.Recovering(s.host)
}

// available returns the master of a broker group, or why it has none that works.
func (c *Cluster) available(g int) (*server, blocker.Cause) {
	switch c.mode() {
	case "dledger":
		return c.ledgerMaster(g)
	case "controller":
		return c.electedMaster(g)
	}
	if m := c.master(g); m != nil && m.up() {
		return m, blocker.Cause{}
	}
	members := c.members(g)
	if i := slices.IndexFunc(members, func(s *server) bool { return s.promoting }); i >= 0 {
		return nil, ruleManualPromotion.Because(ruleNoMaster.At(members[i].host, c.names[g]), members[i].host)
	}
	old := c.lastMaster(g)
	switch b, full := old.down(), old.outOfSpace(); {
	case !b.Found():
		return nil, ruleNoMaster.At(nil, c.names[g])
	case full.Found():
		return nil, full
	case len(members) == 1:
		return nil, ruleOnlyBroker.Because(b)
	case !slices.ContainsFunc(members, (*server).up):
		return nil, ruleNoBrokerLeft.Because(b)
	default:
		return nil, ruleNoFailover.Because(b).Set(c.cfg.Set, models.Topology, "mode")
	}
}

// lastMaster returns the broker that is configured as the master of a group, whether or not it runs. A promoted slave
// goes before the master that it has replaced.
func (c *Cluster) lastMaster(g int) *server {
	last := c.members(g)[0]
	for _, s := range c.members(g) {
		if s.isMaster() && (!last.isMaster() || s.cfg.Promotions > last.cfg.Promotions) {
			last = s
		}
	}
	return last
}

// ledgerMaster is available for a DLedger group.
func (c *Cluster) ledgerMaster(g int) (*server, blocker.Cause) {
	members := c.members(g)
	programs := services(members)
	var found *server
	for _, s := range members {
		if s.up() && s.isMaster() && blocker.HasMajority(s.svc, programs, sim.PortReplication) &&
			(found == nil || s.program().Ledger().Term() > found.program().Ledger().Term()) {
			found = s
		}
	}
	if found != nil {
		return found, blocker.Cause{}
	}
	if b := blocker.Minority(programs, sim.PortReplication); b.Found() {
		return nil, ruleDledgerNoMajority.Because(b)
	}
	if absent := slices.DeleteFunc(slices.Clone(members), (*server).up); 2*len(absent) >= len(members) {
		starting := absent[slices.IndexFunc(absent, func(s *server) bool { return blocker.Runs(s.svc) })]
		return nil, ruleDledgerNoMajority.Because(starting.down())
	}
	return nil, c.ledgerElection(members)
}

// ledgerElection returns why a majority of a DLedger group has no master yet.
func (c *Cluster) ledgerElection(members []*server) blocker.Cause {
	for _, s := range members {
		if s.up() && s.program().Ledger().Leading() && !s.isMaster() {
			return c.ledgerTakeover(s)
		}
	}
	for _, s := range members {
		for _, peer := range members {
			if s != peer && s.up() && c.w.Net.Limit(peer.host, s.host, sim.PortReplication) > 0 &&
				(peer.up() || (peer.host.Up && s.host.Link(peer.host, sim.PortReplication).HalfOpen)) { // what it has sent is still under way
				return ruleDledgerBandwidth.At(nil)
			}
			if s != peer && s.up() && peer.up() && c.w.Net.LossChance(s.host, peer.host, sim.PortReplication) > 0 {
				if b := blocker.Link(s.host, peer.host, sim.PortReplication); b.Kind == blocker.SlowNetwork {
					return ruleDledgerSlowElection.At(nil, b)
				}
			}
		}
	}
	return ruleDledgerElecting.At(nil)
}

// ledgerTakeover returns why an elected leader is not master yet. It has to commit its whole log, and then to apply it.
func (c *Cluster) ledgerTakeover(s *server) blocker.Cause {
	var followers blocker.Cause
	if l := s.program().Ledger(); l.Commit() < l.Last() {
		followers = ruleDledgerMajority.Because(c.slaveBlocker(s, false))
	}
	return cmp.Or(followers, blocker.Disk(s.host), ruleDledgerApplying.At(s.host, s.host))
}

// activeController returns the controller that can elect masters, or why there is none.
func (c *Cluster) activeController() (*controller.Server, *sim.Host, blocker.Cause) {
	var programs []*sim.Service
	for _, h := range c.control {
		programs = append(programs, h.Service(controller.ServiceName))
	}
	for _, svc := range programs {
		if s, ok := svc.Program().(*controller.Server); ok && s.Serving() && blocker.HasMajority(svc, programs, wire.LedgerPort.Class) {
			return s, svc.Host, blocker.Cause{}
		}
	}
	return nil, nil, cmp.Or(
		ruleControllersNoMajority.Because(blocker.Minority(programs, wire.LedgerPort.Class)),
		ruleControllersElecting.At(nil))
}

// electedMaster is available in controller mode.
func (c *Cluster) electedMaster(g int) (*server, blocker.Cause) {
	active, host, headless := c.activeController()
	if active == nil {
		return c.masterOr(g, ruleNoElection.Because(headless))
	}
	state, known := active.Group(c.names[g])
	members := c.members(g)
	if !known && slices.ContainsFunc(members, c.unknownID) {
		return c.masterOr(g, ruleGroupUnknown.At(host))
	}
	elected := c.brokerNamed(state.Addr)
	if state.Master == 0 {
		elected = nil
	}
	switch {
	case elected != nil && elected.up() && elected.isMaster():
		return elected, blocker.Cause{}
	case elected != nil && elected.up():
		return nil, c.takingOver(elected, host, state)
	case !slices.ContainsFunc(members, (*server).up):
		return nil, ruleNoBrokerLeft.Because(cmp.Or(elected, c.lastElected(g)).down())
	}
	eligible := slices.IndexFunc(members, func(s *server) bool { return s.up() && slices.Contains(state.Set, s.controllerID()) })
	switch {
	case eligible < 0 && !c.cfg.Set.Bool(models.Broker, "enableElectUncleanMaster"):
		return nil, ruleNoneInSync.At(nil).Set(c.cfg.Set, models.Broker, "enableElectUncleanMaster")
	case elected != nil && (!elected.host.Up || elected.svc.Paused() || !blocker.Reachable(elected.host, host, sim.PortCoordination)):
		return nil, ruleMasterHeartbeat.At(elected.host, elected.host).Set(c.cfg.Set, models.Broker, "controllerHeartBeatTimeoutMills")
	case eligible >= 0 && !blocker.Reachable(members[eligible].host, host, sim.PortCoordination):
		return nil, ruleNoElection.Because(blocker.Cut(members[eligible].host, host, sim.PortCoordination))
	}
	return nil, ruleElecting.At(host)
}

// masterOr returns the running master of a group for which no controller can elect one, or else why none can.
func (c *Cluster) masterOr(g int, noElection blocker.Cause) (*server, blocker.Cause) {
	if m := c.master(g); m != nil && m.up() {
		return m, blocker.Cause{}
	}
	return nil, noElection
}

// lastElected returns the broker of a group that was the last to become its master.
func (c *Cluster) lastElected(g int) *server {
	for _, change := range slices.Backward(c.w.Trace.Roles) {
		if s := c.brokerNamed(change.Host.Name); change.Role == "master" && s != nil && s.group == g {
			return s
		}
	}
	return c.lastMaster(g)
}

// takingOver returns why a running broker that a controller has elected does not act as master yet.
func (c *Cluster) takingOver(s *server, controller *sim.Host, elected wire.SyncState) blocker.Cause {
	known, _ := s.program().Replicas()
	if known.MasterEpoch < elected.MasterEpoch && !s.program().Isolated() && !c.cfg.Set.Bool(models.Broker, "notifyBrokerRoleChanged") {
		return cmp.Or(blocker.Cut(s.host, controller, sim.PortCoordination), ruleMasterNotNotified.At(s.host, s.host).
			Set(s.set, models.Broker, "syncBrokerMetadataPeriod"))
	}
	return cmp.Or(blocker.Link(s.host, controller, sim.PortCoordination), blocker.Disk(s.host),
		ruleSwitchingRoles.At(s.host, s.host))
}

// controllerID is the id by which the controllers know a running broker.
func (s *server) controllerID() int64 {
	_, id := s.program().Replicas()
	return id
}

// hasOtherMaster reports whether another broker group takes messages of a topic.
func (c *Cluster) hasOtherMaster(g int, topic string) bool {
	return slices.ContainsFunc(c.brokers, func(s *server) bool {
		return s.group != g && s.up() && s.isMaster() && s.program().HasTopic(topic)
	})
}

// otherAccepts reports whether a retry on another broker group could succeed.
func (c *Cluster) otherAccepts(g int, topic string) bool {
	return slices.ContainsFunc(c.brokers, func(s *server) bool {
		return s.group != g && s.up() && s.isMaster() && s.program().HasTopic(topic) && !s.program().Intake().Rejects() && !c.readOnly(s.group, topic).Found()
	})
}

// masterBlocker returns why a master rejects messages, or is slow to acknowledge them.
func (c *Cluster) masterBlocker(m *server) blocker.Cause {
	switch in := m.program().Intake(); {
	case in.DiskFull:
		b := ruleDiskFull.At(m.host, m.host)
		if int64(m.cfg.Store.DiskWarning) < m.set.Int(models.Broker, "diskSpaceWarningLevelRatio") {
			b = ruleDiskThresholdCap.Because(b)
		}
		return m.filledByLog(b.Set(m.set, models.Broker, "diskSpaceWarningLevelRatio"))
	case in.Failed:
		return ruleStoreReadOnly.At(m.host, m.host)
	case in.TooFewInSync:
		setting := "inSyncReplicas"
		if c.mode() == "controller" || (m.cfg.Acting != nil && m.cfg.Acting.Auto) {
			setting = "minInSyncReplicas"
		}
		b := ruleTooFewInSync.At(m.host, m.host).Set(m.set, models.Broker, setting)
		if slave := cmp.Or(c.slaveBlocker(m, false), c.frozenSet(m)); slave.Found() {
			return ruleSlaveMissing.Because(b, slave)
		}
		return b
	case in.Shedding != broker.NotShedding || in.ThreadsBlocked:
		return c.brokerBusy(m, in)
	case in.AwaitsFlush && blocker.Disk(m.host).Found():
		flush := ruleSyncFlush.Because(blocker.Disk(m.host)).Set(m.set, models.Broker, "flushDiskType")
		return blocker.Both(flush, c.awaitedSlave(m, in))
	case in.Busy:
		return cmp.Or(blocker.Severest(blocker.Strain(m.host), c.awaitedSlave(m, in)), ruleSendsQueueUp.At(m.host, m.host))
	default:
		return c.awaitedSlave(m, in)
	}
}

// halfOpen says that a client still uses a connection from before a broker's machine failed.
func halfOpen(cl blocker.Client, h *sim.Host) blocker.Cause {
	if !cl.Host.Link(h, sim.PortClient).HalfOpen {
		return blocker.Cause{}
	}
	return ruleDeadConnection.At(cl.Host, cl.Host, h)
}

// forgottenTopic says that a broker has lost a topic with its configuration.
func (c *Cluster) forgottenTopic(s *server, topic string) blocker.Cause {
	if s.program().HasTopic(topic) {
		return blocker.Cause{}
	}
	return ruleTopicMissing.At(s.host, topic, s.host)
}
