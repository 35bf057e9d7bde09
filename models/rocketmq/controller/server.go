package controller

import (
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/dledger"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Timer kinds; those of the member begin at 0.
const (
	timerDial uint16 = 20 + iota // a connection to another controller takes too long
	timerLead                    // the leader of term arg begins to serve
	timerBrokers
	timerMasters
	timerLog // and logKinds more
)

// CPU time of a request: an assumption, of the order of a small JSON message on one core.
const costRequest = 30 * sim.Microsecond

// Server is one incarnation of a controller.
type Server struct {
	cfg    *Config
	p      *sim.Proc
	log    *eventLog
	member *dledger.Member
	links  *dledger.Links

	live     live
	replicas replicas
	notified notifier

	// The queue of events (DLedgerController.EventScheduler): one thread decides them one after the other and
	// waits for each change to be committed.
	serving bool // leads, and has everything that was committed before
	queue   []task
	busy    bool // the change of current is not committed yet
	current task
	answer  wire.Response
	waiter  uint32
}

// task is a request in the queue. done gets the answer, nil if the change was not committed in time.
type task struct {
	decide func() (wire.Response, *event)
	done   func(wire.Response)
}

// New makes one incarnation.
func New(cfg *Config) *Server { return &Server{cfg: cfg} }

// Boot reads the log and takes part in the group.
func (s *Server) Boot(p *sim.Proc) {
	s.p = p
	p.Service.Respawn = s.cfg.Respawn
	s.live.now = p.Now
	s.replicas = replicas{live: &s.live, unclean: s.cfg.Unclean, onUnclean: s.cfg.OnUnclean, groups: map[string]*group{}}
	s.notified = notifier{p: p}
	var err error
	if s.log, err = openLog(p, s.cfg, s.apply); err != nil {
		p.CrashWith(sim.Detailf("cannot read the log: %v", err))
		return
	}
	s.links = dledger.NewLinks(p, wire.ControllerPort, s.cfg.Pool, timerDial, s.cfg.Hosts)
	s.member = dledger.New(&s.cfg.Config, (*memberEnv)(s), s.log, s.cfg.Pool)
	s.links.Unreachable = s.member.Failed
	p.Listen(wire.ControllerPort)
	p.EveryFrom(2*sim.Second, s.cfg.ScanBrokers, timerBrokers, 0)
	p.Role("controller")
	s.member.Start()
	p.Ready()
}

func (s *Server) apply(body []byte) {
	if e, ok := decodeEvent(body); ok {
		s.replicas.apply(&e)
	} else if len(body) > 0 {
		s.p.Probe("rocketmq-controller-event-unreadable")
	}
}

// Timer routes a timer to the part that armed it.
func (s *Server) Timer(kind uint16, arg uint32) {
	switch kind {
	case timerDial:
		s.links.TimeOut(arg)
	case timerLead:
		s.lead(consensus.Term(arg))
	case timerBrokers:
		for _, b := range s.live.expired() {
			s.p.Probe("rocketmq-controller-broker-expired")
			s.p.Waited("replica", b.conn.Peer.Name, b.last)
			b.conn.Close()
			s.inactive(b)
		}
	case timerMasters:
		if s.serving && uint32(s.member.Term()) == arg {
			for _, name := range s.replicas.needMaster() {
				if b := s.live.find(name, s.replicas.groups[name].state.Master); b != nil {
					s.p.Waited("replica", b.conn.Peer.Name, b.last)
				}
				s.elect(name, s.cfg.Tries)
			}
			s.p.After(s.cfg.ScanMasters, timerMasters, arg)
		}
	default:
		if kind >= timerLog {
			s.log.timer(kind - timerLog)
			return
		}
		s.member.Timer(kind, arg)
	}
}

// memberEnv is the controller as its member of the group sees it.
type memberEnv Server

func (e *memberEnv) Now() sim.Time                          { return e.p.Now() }
func (e *memberEnv) At(t sim.Time, kind uint16, arg uint32) { e.p.At(t, kind, arg) }
func (e *memberEnv) Rand() *sim.Rand                        { return e.p.Rand("dledger") }
func (e *memberEnv) Emit(_, _ string, text sim.Detail) {
	e.p.EmitDetail("controller-elected", "", text)
}
func (e *memberEnv) Probe(name string)                       { e.p.Probe(name) }
func (e *memberEnv) Waited(why, whom string, since sim.Time) { e.p.Waited(why, whom, since) }
func (e *memberEnv) Learnt(part string)                      { e.p.Learnt(part) }
func (e *memberEnv) Paused(why string)                       { e.p.Paused(why) }
func (e *memberEnv) Send(m *wire.LedgerMessage)              { e.links.Send(m) }
func (e *memberEnv) Replicated(waiter uint32, ok bool)       { (*Server)(e).committed(waiter, ok) }
func (e *memberEnv) Forgotten(uint32)                        {} // Changed has dropped the request

// Changed: who does not lead answers nothing any more; a leader first has to find out what was committed
// (RoleChangeHandler).
func (e *memberEnv) Changed() {
	s := (*Server)(e)
	s.serving, s.busy, s.queue = false, false, nil
	s.waiter++
	if s.member != nil && s.member.Leading() {
		s.p.After(0, timerLead, uint32(s.member.Term()))
	}
}

// lead appends an empty entry; when it is committed the state is complete.
func (s *Server) lead(term consensus.Term) {
	if !s.member.Leading() || s.member.Term() != term || s.serving || s.busy {
		return
	}
	s.run(task{done: func(r wire.Response) {
		if r == nil {
			s.p.After(0, timerLead, uint32(term))
			return
		}
		s.serving = true
		s.p.Probe("rocketmq-controller-serves")
		s.p.After(s.cfg.ScanMasters, timerMasters, uint32(term))
	}}, &wire.Answer{}, nil)
}

// submit puts a request into the queue.
func (s *Server) submit(t task) {
	if !s.serving {
		t.done(refuse(wire.ControllerNotLeader, "The controller is not in leader state"))
		return
	}
	s.queue = append(s.queue, t)
	s.next()
}

func (s *Server) next() {
	for !s.busy && len(s.queue) > 0 {
		t := s.queue[0]
		s.queue = s.queue[1:]
		if r, e := t.decide(); e != nil {
			s.run(t, r, e.encode())
		} else {
			t.done(r)
		}
	}
}

// run appends a change and waits for the majority.
func (s *Server) run(t task, answer wire.Response, body []byte) {
	if !s.log.append(body) {
		t.done(nil)
		return
	}
	s.busy, s.current, s.answer = true, t, answer
	s.waiter++
	w := s.waiter
	s.member.Wait(s.member.Appended(), w)
}

func (s *Server) committed(waiter uint32, ok bool) {
	if waiter != s.waiter || !s.busy {
		return
	}
	s.busy = false
	if !ok {
		s.answer = nil
	}
	s.current.done(s.answer)
	s.next()
}

// inactive: a broker is gone. If it was the master of its group another one is elected (onBrokerInactive).
func (s *Server) inactive(b *broker) {
	if !s.serving {
		return
	}
	s.submit(task{decide: func() (wire.Response, *event) { return s.replicas.info(&wire.ReplicaInfoRequest{Broker: b.group}), nil },
		done: func(r wire.Response) {
			if m, ok := r.(*wire.SyncStateResponse); ok && m.Master == b.id {
				s.elect(b.group, s.cfg.Tries)
			}
		}})
}

// elect triggers an election, up to tries times (triggerElectMaster).
func (s *Server) elect(name string, tries int) {
	if tries == 0 || !s.serving {
		return
	}
	s.submit(task{decide: func() (wire.Response, *event) {
		return s.replicas.electMaster(&wire.ElectMasterRequest{Broker: name, ID: -1})
	}, done: func(r wire.Response) {
		if m, ok := r.(*wire.SyncStateResponse); ok && m.Code == wire.Success {
			s.elected(name, m)
			return
		}
		s.elect(name, tries-1)
	}})
}

// elected tells the brokers of a group that live who their master is.
func (s *Server) elected(name string, m *wire.SyncStateResponse) {
	s.p.EmitDetail("master-elected", name, sim.Detailf("%s (id %d), epoch %d", m.Addr, m.Master, m.MasterEpoch))
	if !s.cfg.Notify {
		return
	}
	for _, r := range s.replicas.groups[name].brokers {
		if s.live.get(name, r.id) != nil {
			s.notified.tell(r.addr, &wire.RoleChanged{Header: wire.Header{Oneway: true}, SyncState: m.SyncState})
		}
	}
}
