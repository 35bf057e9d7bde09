package broker

import (
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// registration is one round of them.
type registration struct {
	round   uint32
	pending int // NameServers that have answered the last round and not this one
	first   *wire.RegisterBrokerResponse
}

// scanTick is the tick of the timer that scans for NameServers. The start of the broker's services takes about as long.
const scanTick = 100 * sim.Millisecond

// startRegistering ends the start with a registration, which can come too early to reach a NameServer, and schedules the next ones.
// A DLedger member is never too early, since it registers when it learns its role.
func (b *Broker) startRegistering() {
	first := b.cfg.RegisterFirst
	if b.cfg.ScansLate && b.cfg.Ledger == nil && !b.isolated && b.p.LosesRace("scan") {
		first += scanTick // a slave's HA client is among the first services, so its second retry comes just before this
	} else {
		b.register()
	}
	b.p.EveryFrom(first, b.cfg.RegisterPeriod, timerRegister, 0)
}

// MissedRegistration reports whether the broker has started without registering, and has not made up for it.
func (b *Broker) MissedRegistration() bool { return b.round == 0 && !b.isolated }

// registerOnTimer is the periodic registration. No setting changes the delay of the first one.
func (b *Broker) registerOnTimer() {
	wait := "register"
	if b.MissedRegistration() {
		wait = "register-late"
	}
	b.p.Paused(wait)
	b.register()
}

// register sends this broker with all its topics to every NameServer (registerBrokerAll). A slave learns from the first answer
// where its master is, but only when the other NameServers that it is connected to have answered or timed out.
func (b *Broker) register() {
	if b.isolated {
		return
	}
	b.round++
	x := &registration{round: b.round}
	for _, l := range b.registry {
		m := &wire.RegisterBrokerRequest{Cluster: b.cfg.Cluster, Broker: b.cfg.Name, ID: b.cfg.ID, Addr: b.cfg.Host,
			Version: b.topics.version, Acting: b.cfg.Acting != nil}
		if b.cfg.isMaster() || b.cfg.Acting != nil || b.cfg.SlaveRegistersTopics {
			m.Topics = b.topics.configs()
		}
		if l.answers {
			x.pending++
		}
		l.Answer = func(m wire.Response) { b.registered(x, l, m) }
		l.Failed = func() { b.registered(x, l, nil) }
		l.send(m)
	}
}

// registered takes the answer of one NameServer, or nil.
func (b *Broker) registered(x *registration, l *link, m wire.Response) {
	if l.answers {
		x.pending--
	}
	l.answers = m != nil
	if r, ok := m.(*wire.RegisterBrokerResponse); ok && x.first == nil {
		x.first = r
	}
	r := x.first
	if r == nil || x.pending > 0 || x.round <= b.learned {
		return
	}
	b.learned = x.round
	b.masterAt = r.MasterAddr
	if b.cfg.Role == Slave && r.MasterAddr != "" && b.cfg.MasterHost == "" {
		// A known address is kept when the answer names none (doRegisterBrokerAll).
		b.slave.SetMaster(r.MasterAddr)
	}
}
