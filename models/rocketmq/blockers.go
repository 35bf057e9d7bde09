package rocketmq

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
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
func (c *Cluster) WriteBlocker(partition string, producer blocker.Client) blocker.Blocker {
	g, queue, ok := c.queueNamed(partition)
	if !ok {
		return blocker.Blocker{}
	}
	if b := producer.TooLarge(0, c.lastMaster(g).set, models.Broker, "maxMessageSize"); b.Found() {
		return b.Within("%s, so the broker rejects them")
	}
	lib := blocker.Library[client.Producer](producer)
	m, b := c.available(g)
	if b.Found() {
		if lib == nil || !c.hasOtherMaster(g, queue.Topic) {
			return b
		}
		if producer.Addresses && producer.Set.Bool(models.Topic, "order") {
			return b.Within("%s; an order topic keeps its keys on their queues even then").Set(producer.Set, models.Topic, "order")
		}
		if c.othersReadOnly(g, queue.Topic) { // a fresh route would not help
			return b.Within("%s; no other broker group has its write permission")
		}
		if limit := producer.InFlightLimit; limit > 0 && lib.Orphans() >= limit && !producer.Addresses {
			return blocker.New(blocker.DeadConnection, producer.Host,
				"%s does not detect that the broker closed the connection, and waits for its sends to time out", producer.Host.Name).
				Set(producer.Set, models.ProducerSection, "sendMsgTimeout").Defect("fin-not-failed-fast").Cite("NettyRemotingClient.NettyConnectManageHandler")
		}
		if target := lib.Target(c.names[g]); target != nil {
			b = cmp.Or(c.failedRoute(producer, models.ProducerSection, g, target), b)
			if !slices.ContainsFunc(c.names, func(other string) bool { return other != c.names[g] && lib.Target(other) != nil }) {
				return b.Within("%s; the route of %s lists no other broker group as writable", producer.Host.Name)
			}
			if silent := !target.Up || c.brokerNamed(target.Name).svc.Paused(); silent && lib.RetriesIsolate() && !producer.Addresses {
				return b.Within("%s; sendLatencyFaultEnable does not help, because a send that times out is retried on the healthy broker group with no time left, which isolates that group too")
			}
			if b.Kind == blocker.Undetected && !producer.Addresses && producer.Set.Bool(models.ProducerSection, "sendLatencyFaultEnable") {
				if lib.Isolation() < sim.Minute { // it ends while the broker is still listed
					return b.Within("%s; sendLatencyFaultEnable avoids it for only %s after a send has timed out", blocker.Duration(lib.Isolation()))
				}
				return b.Within("%s until a send has timed out and sendLatencyFaultEnable avoids it").Set(producer.Set, models.ProducerSection, "sendMsgTimeout")
			}
			return b
		}
		if producer.Addresses {
			return b
		}
		return c.earlierSends(producer, g, nil) // otherwise it sends to the other groups
	}
	if lib != nil {
		if target := lib.Target(c.names[g]); target != m.host && (target != nil || !lib.Routed() || producer.Addresses) {
			if b := c.readOnly(g, queue.Topic); b.Found() && !m.program().Isolated() {
				return b
			}
			return c.formerMaster(c.staleRoute(producer, models.ProducerSection, m, target), target).Besides(c.masterBlocker(m))
		}
	}
	if lib != nil && lib.Target(c.names[g]) == nil && c.readOnly(g, queue.Topic).Found() && c.earlierSends(producer, g, nil).Found() {
		return c.earlierSends(producer, g, nil)
	}
	withdrawn := lib != nil && lib.Target(c.names[g]) == m.host && c.readOnly(g, queue.Topic).Found() && c.otherAccepts(g, queue.Topic)
	b = cmp.Or(slowConnect(producer, m), slowFlush(producer, m), c.masterBlocker(m))
	switch {
	case withdrawn || !m.program().Intake().Rejects() || !c.otherAccepts(g, queue.Topic):
	case producer.Addresses:
		b = b.Within("%s; the application selects the queue of each message, so the send is not retried on another broker group")
	case lib != nil && lib.Async():
		b = b.Within("%s; a rejected asynchronous send is not retried on another broker group")
	}
	b = blocker.First(cmp.Or(blocker.Cut(producer.Host, m.host, sim.PortClient), unreceived(producer, m, b)), b)
	if b.Kind == blocker.Partitioned && lib != nil && !producer.Addresses && c.otherAccepts(g, queue.Topic) && !producer.Set.Bool(models.ProducerSection, "sendLatencyFaultEnable") &&
		!blocker.Reachable(producer.Host, m.host, sim.PortClient) && !slices.ContainsFunc(c.namesrv, func(h *sim.Host) bool { return blocker.Reachable(m.host, h, sim.PortCoordination) }) {
		b = b.Within("%s, and the producer keeps trying that broker as long as its route lists it")
	}
	if withdrawn {
		b = b.Within("%s; %s learns that the write permission was removed only when it next polls a NameServer for the route", producer.Host.Name).
			Set(producer.Set, models.ProducerSection, "pollNameServerInterval")
	}
	if b.Found() && lib != nil && !producer.Addresses && c.othersReadOnly(g, queue.Topic) {
		b = b.Within("%s; the route of %s lists no other broker group as writable", producer.Host.Name)
	} else if lib != nil && !producer.Addresses && !lib.Async() && !lib.OneWay() && m.program().Intake().Rejects() {
		b = c.withoutAlternative(b, producer, g, queue.Topic)
	}
	if b.Found() && lib != nil && !producer.Addresses && c.hasOtherMaster(g, queue.Topic) &&
		!slices.ContainsFunc(c.names, func(other string) bool { return other != c.names[g] && !lib.Avoids(other) }) {
		if lib.Avoids(c.names[g]) {
			return b.Within("%s; with sendLatencyFaultEnable, the producer has marked every broker group as slow or failed, so it does not keep to a working one")
		}
		b = b.Within("%s; with sendLatencyFaultEnable, the producer avoids the other broker groups, which were slow or failed earlier")
	}
	return cmp.Or(b, beyondTimeout(producer, inMemory(producer, m)),
		halfOpen(producer, m.host), c.forgottenTopic(m, queue.Topic), missingQueue(m, queue), c.earlierSends(producer, g, m.host))
}

// withoutAlternative returns why the retries of sends that a master rejects for the reason b reach no other master, or else b.
func (c *Cluster) withoutAlternative(b blocker.Blocker, producer blocker.Client, g int, topic string) blocker.Blocker {
	var why blocker.Blocker
	lib := blocker.Library[client.Producer](producer)
	for other, name := range c.names {
		switch m, absent := c.available(other); {
		case other == g || c.readOnly(other, topic).Found() || m != nil && !m.program().HasTopic(topic):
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
	why.Text, why.Core = i18n.Textf("%s; a retry on another broker group does not help: %s", b.Text, why.Text), why.Text
	return why
}

// slowConnect says that latency keeps a producer from connecting to a master.
func slowConnect(producer blocker.Client, m *server) blocker.Blocker {
	const section, name = models.ProducerSection, "connectTimeoutMillis"
	b := blocker.Link(producer.Host, m.host, sim.PortClient)
	if b.RoundTrip == 0 || producer.Set == nil || b.RoundTrip < producer.Set.Time(section, name) || blocker.Connected(producer.Host, m.host) {
		return blocker.Blocker{}
	}
	return b.Within("%s; the connection has been closed, and attempts to reconnect exceed %s", name+"="+producer.Set.Str(section, name))
}

// beyondTimeout adds to the latency between a producer and a master that a round trip can exceed the timeout of a send.
func beyondTimeout(producer blocker.Client, b blocker.Blocker) blocker.Blocker {
	const section, name = models.ProducerSection, "sendMsgTimeout"
	if b.RoundTrip == 0 || producer.Set == nil || b.RoundTrip < producer.Set.Time(section, name) {
		return b
	}
	if lib := blocker.Library[client.Producer](producer); lib != nil && lib.Async() && b.RoundTrip < producer.Set.Time(section, name)+sim.Second {
		return b // an asynchronous send times out at least a second late
	}
	return b.Within("%s, so sends can exceed %s", name+"="+producer.Set.Str(section, name))
}

// unreceived says that a master which has a blocker of its own does not even get a client's requests.
func unreceived(cl blocker.Client, m *server, own blocker.Blocker) blocker.Blocker {
	if own.Found() && cl.Host.Link(m.host, sim.PortClient).Retransmitting {
		return halfOpen(cl, m.host)
	}
	return blocker.Blocker{}
}

// inMemory returns what delays a request that a broker serves from its page cache, for which only a stalled disk matters.
func inMemory(cl blocker.Client, s *server) blocker.Blocker {
	if b := blocker.Path(cl.Host, s.host, sim.PortClient); b.Stalled || b != blocker.Disk(s.host) {
		return b
	}
	return blocker.Blocker{}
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
func (c *Cluster) earlierSends(producer blocker.Client, g int, master *sim.Host) blocker.Blocker {
	lib := blocker.Library[client.Producer](producer)
	if lib == nil {
		return blocker.Blocker{}
	}
	failed := lib.Awaits(c.names[g], master)
	if failed == nil {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.StaleRoute, failed, "%s has the new route, but its earlier sends wait for %s until they time out",
		producer.Host.Name, failed.Name).Set(producer.Set, models.ProducerSection, "sendMsgTimeout")
}

// readOnly says that the NameServers list a broker group without its write permission.
func (c *Cluster) readOnly(g int, topic string) blocker.Blocker {
	for _, h := range c.namesrv {
		svc := h.Service(namesrv.ServiceName)
		if n, ok := svc.Program().(*namesrv.Server); ok && blocker.Runs(svc) && n.ReadOnly(topic, c.names[g]) {
			return blocker.New(blocker.Unroutable, h,
				"the route has no write permission for broker-%s, so the producers have no queue on it to send to", c.names[g]).
				Cite("RouteInfoManager.pickupTopicRouteData")
		}
	}
	return blocker.Blocker{}
}

// formerMaster adds to a stale route what keeps its target from acknowledging, if that still acts as a master.
func (c *Cluster) formerMaster(stale blocker.Blocker, target *sim.Host) blocker.Blocker {
	if target == nil {
		return stale
	}
	if s := c.brokerNamed(target.Name); s != nil && s.up() && s.isMaster() && c.mode() != "dledger" && c.masterBlocker(s).Found() {
		return stale.Within("%s, and %s cannot replicate any more", target.Name)
	}
	return stale
}

// queueNamed parses a name such as a/t0-2.
func (c *Cluster) queueNamed(name string) (group int, q wire.Queue, ok bool) {
	head, rest, _ := strings.Cut(name, "/")
	dash := strings.LastIndexByte(rest, '-')
	id, err := strconv.Atoi(rest[dash+1:])
	if group = slices.Index(c.names, head); group < 0 || dash < 0 || err != nil {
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
func (s *server) down() blocker.Blocker {
	switch b := blocker.Down(s.svc); {
	case b.Found() || s.serves():
		return b
	case s.program().Stopping():
		return blocker.Stopping(s.host)
	}
	return blocker.Recovering(s.host)
}

// available returns the master of a broker group, or why it has none that works.
func (c *Cluster) available(g int) (*server, blocker.Blocker) {
	switch c.mode() {
	case "dledger":
		return c.ledgerMaster(g)
	case "controller":
		return c.electedMaster(g)
	}
	if m := c.master(g); m != nil && m.up() {
		return m, blocker.Blocker{}
	}
	members := c.members(g)
	if i := slices.IndexFunc(members, func(s *server) bool { return s.promoting }); i >= 0 {
		return nil, blocker.New(blocker.NoFailover, members[i].host,
			"broker group %s has no master until the operator has restarted %s in that role", c.names[g], members[i].host.Name)
	}
	old := c.lastMaster(g)
	switch b, full := old.down(), old.outOfSpace(); {
	case !b.Found():
		return nil, blocker.New(blocker.NoFailover, nil, "broker group %s has no master", c.names[g])
	case full.Found():
		return nil, full
	case len(members) == 1:
		return nil, b.Within("%s, and it is the only broker of its group")
	case !slices.ContainsFunc(members, (*server).up):
		return nil, b.Within("%s, and no other broker of its group is available")
	default:
		return nil, b.Within("%s, and in this mode no slave is promoted to replace the master").
			Set(c.cfg.Set, models.Topology, "mode").Cite("docs/en/operation.md, BrokerStartup.java")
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
func (c *Cluster) ledgerMaster(g int) (*server, blocker.Blocker) {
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
		return found, blocker.Blocker{}
	}
	if b := blocker.Minority(programs, sim.PortReplication); b.Found() {
		return nil, b.Within("%s, so the DLedger group cannot form a majority")
	}
	if absent := slices.DeleteFunc(slices.Clone(members), (*server).up); 2*len(absent) >= len(members) {
		starting := absent[slices.IndexFunc(absent, func(s *server) bool { return blocker.Runs(s.svc) })]
		return nil, starting.down().Within("%s, so the DLedger group cannot form a majority")
	}
	for _, s := range members {
		if s.up() && s.program().Ledger().Leading() && !s.isMaster() {
			return nil, cmp.Or(blocker.Disk(s.host), blocker.New(blocker.Election, s.host,
				"the new DLedger leader, %s, is applying its log before it becomes master", s.host.Name))
		}
	}
	for _, s := range members {
		for _, peer := range members {
			if s != peer && s.up() && c.w.Net.Limit(peer.host, s.host, sim.PortReplication) > 0 &&
				(peer.up() || peer.host.Up && s.host.Link(peer.host, sim.PortReplication).HalfOpen) { // what it has sent is still under way
				return nil, blocker.New(blocker.Election, nil,
					"the DLedger group has no working leader, while a bandwidth limit between its members delays heartbeats and votes").Cite("DLedgerLeaderElector.java")
			}
			if s != peer && s.up() && peer.up() && c.w.Net.LossChance(s.host, peer.host, sim.PortReplication) > 0 {
				if b := blocker.Link(s.host, peer.host, sim.PortReplication); b.Kind == blocker.SlowNetwork {
					return nil, blocker.New(blocker.Election, nil, "the DLedger group has no working leader, and its election is held up: %s", b.Text).
						Cite("DLedgerLeaderElector.java")
				}
			}
		}
	}
	if !slices.ContainsFunc(members, func(s *server) bool { return s.up() && s.program().Ledger().HadLeader() }) {
		return nil, blocker.New(blocker.Election, nil, "the DLedger members have not elected a leader yet").Cite("DLedgerLeaderElector.java")
	}
	return nil, blocker.New(blocker.Election, nil,
		"the DLedger group has no working leader; its members wait up to 6 s for a heartbeat, and then the election takes further time").
		Cite("DLedgerLeaderElector.java, DLedgerRoleChangeHandler.java")
}

// activeController returns the controller that can elect masters, or why there is none.
func (c *Cluster) activeController() (*controller.Server, *sim.Host, blocker.Blocker) {
	var programs []*sim.Service
	for _, h := range c.control {
		programs = append(programs, h.Service(controller.ServiceName))
	}
	for _, svc := range programs {
		if s, ok := svc.Program().(*controller.Server); ok && s.Serving() && blocker.HasMajority(svc, programs, wire.LedgerPort.Class) {
			return s, svc.Host, blocker.Blocker{}
		}
	}
	return nil, nil, cmp.Or(
		blocker.Minority(programs, wire.LedgerPort.Class).Within("%s, so the controllers cannot form a majority"),
		blocker.New(blocker.NoController, nil, "the controllers have not elected a leader yet"))
}

// electedMaster is available in controller mode.
func (c *Cluster) electedMaster(g int) (*server, blocker.Blocker) {
	active, host, headless := c.activeController()
	if active == nil {
		if m := c.master(g); m != nil && m.up() {
			return m, blocker.Blocker{}
		}
		return nil, headless.Within("%s, so no new master can be elected")
	}
	state, _ := active.Group(c.names[g])
	members := c.members(g)
	elected := c.brokerNamed(state.Addr)
	if state.Master == 0 {
		elected = nil
	}
	switch {
	case elected != nil && elected.up() && elected.isMaster():
		return elected, blocker.Blocker{}
	case elected != nil && elected.up():
		return nil, c.takingOver(elected, host, state)
	case !slices.ContainsFunc(members, (*server).up):
		return nil, cmp.Or(elected, c.lastElected(g)).down().Within("%s, and no other broker of its group is available")
	}
	eligible := slices.IndexFunc(members, func(s *server) bool { return s.up() && slices.Contains(state.Set, s.controllerID()) })
	switch {
	case eligible < 0 && !c.cfg.Set.Bool(models.Broker, "enableElectUncleanMaster"):
		return nil, blocker.New(blocker.NoEligible, nil,
			"no running broker is in the SyncStateSet, so the controller cannot elect a master").
			Set(c.cfg.Set, models.Broker, "enableElectUncleanMaster").Cite("DefaultElectPolicy.java")
	case elected != nil && (!elected.host.Up || elected.svc.Paused() || !blocker.Reachable(elected.host, host, sim.PortCoordination)):
		return nil, blocker.New(blocker.Undetected, elected.host,
			"failover starts only after the controller detects a heartbeat timeout of the unresponsive master, %s", elected.host.Name).
			Set(c.cfg.Set, models.Broker, "controllerHeartBeatTimeoutMills").Cite("DefaultBrokerHeartbeatManager.java, DefaultElectPolicy.java")
	case eligible >= 0 && !blocker.Reachable(members[eligible].host, host, sim.PortCoordination):
		return nil, blocker.Cut(members[eligible].host, host, sim.PortCoordination).Within("%s, so no new master can be elected")
	}
	return nil, blocker.New(blocker.Election, host, "the controller has not elected a new master yet")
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
func (c *Cluster) takingOver(s *server, controller *sim.Host, elected wire.SyncState) blocker.Blocker {
	known, _ := s.program().Replicas()
	if known.MasterEpoch < elected.MasterEpoch && !s.program().Isolated() && !c.cfg.Set.Bool(models.Broker, "notifyBrokerRoleChanged") {
		return cmp.Or(blocker.Cut(s.host, controller, sim.PortCoordination), blocker.New(blocker.Election, s.host,
			"%s has been elected master, but with notifyBrokerRoleChanged=false it learns that only when it next asks the controller", s.host.Name).
			Set(s.set, models.Broker, "syncBrokerMetadataPeriod"))
	}
	return cmp.Or(blocker.Link(s.host, controller, sim.PortCoordination), blocker.Disk(s.host),
		blocker.New(blocker.Election, s.host, "%s has been elected master but has not finished switching roles", s.host.Name))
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
func (c *Cluster) masterBlocker(m *server) blocker.Blocker {
	name := m.host.Name
	switch in := m.program().Intake(); {
	case in.DiskFull:
		b := blocker.New(blocker.DiskFull, m.host, "the disk of %s was too full at the last periodic check, so the broker rejects messages", name)
		if m.cfg.Store.DiskCheck == 0 { // otherwise a check with a fixed period comes in between
			b = blocker.New(blocker.DiskFull, m.host,
				"the disk of %s was too full at the last periodic check (cleanResourceInterval=%s), so the broker rejects messages",
				name, m.set.Str(models.Broker, "cleanResourceInterval"))
		}
		if int64(m.cfg.Store.DiskWarning) < m.set.Int(models.Broker, "diskSpaceWarningLevelRatio") {
			b = b.Within("%s; since 5.0, the threshold is at most 90%%")
		}
		return m.filledByLog(b.Set(m.set, models.Broker, "diskSpaceWarningLevelRatio").Cite("CleanCommitLogService.isSpaceToDelete, DefaultMessageStore.checkStoreStatus"))
	case in.Failed:
		return blocker.New(blocker.DiskFailed, m.host, "the store of %s has been read-only since it failed to write a ConsumeQueue", name)
	case in.TooFewInSync:
		setting := "inSyncReplicas"
		if c.mode() == "controller" || m.cfg.Acting != nil && m.cfg.Acting.Auto {
			setting = "minInSyncReplicas"
		}
		b := blocker.New(blocker.TooFewInSync, m.host, "%s has too few in-sync replicas and rejects messages", name).Set(m.set, models.Broker, setting)
		if slave := cmp.Or(c.slaveBlocker(m, false), c.frozenSet(m).Within("%s, so no slave can rejoin the SyncStateSet")); slave.Found() {
			b.Text = i18n.Textf("%s: %s", b.Text, slave.Text)
		}
		return b
	case in.Shedding != broker.NotShedding || in.ThreadsBlocked:
		return c.brokerBusy(m, in)
	case in.AwaitsFlush && blocker.Disk(m.host).Found():
		flush := blocker.Disk(m.host).Within("%s, and each send waits for the flush").Set(m.set, models.Broker, "flushDiskType")
		return blocker.Both(flush, c.awaitedSlave(m, in))
	case in.Busy:
		return cmp.Or(blocker.Severest(blocker.Strain(m.host), c.awaitedSlave(m, in)), blocker.New(blocker.Overloaded, m.host,
			"sends arrive at %s faster than it can append them, so they queue up", name))
	default:
		return c.awaitedSlave(m, in)
	}
}

// halfOpen says that a client still uses a connection from before a broker's machine failed.
func halfOpen(cl blocker.Client, h *sim.Host) blocker.Blocker {
	if !cl.Host.Link(h, sim.PortClient).HalfOpen {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.DeadConnection, cl.Host, "%s is still waiting on a dead connection to %s", cl.Host.Name, h.Name)
}

// forgottenTopic says that a broker has lost a topic with its configuration.
func (c *Cluster) forgottenTopic(s *server, topic string) blocker.Blocker {
	if s.program().HasTopic(topic) {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.Unroutable, s.host, "topic %s does not exist on %s", topic, s.host.Name)
}

// Lacks returns the blocker of a queue's producers, or of a group that reads it.
//
// Deprecated: results name blockers in the Reasons of their incidents.
func (c *Cluster) Lacks(part, reader string) models.Lack {
	return blocker.Lack(c, c.operator.svc.Host, part, reader)
}
