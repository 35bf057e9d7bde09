package ha

import (
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Timer kinds of a Slave.
const (
	slaveTry     uint16 = iota // connect if there is an address; arg: generation of the last attempt
	slaveTick                  // report by the clock; arg: generation of the connection
	slaveConnect               // the connect of generation arg may have taken too long
	SlaveKinds
)

// Slave is the HA client of a broker whose role is SLAVE (HAService.HAClient).
type Slave struct {
	cfg  *Config
	env  SlaveEnv
	log  Log
	pool *wire.Pool

	master    string // host; "": not known yet
	to        string // host of the present link
	c         *sim.Conn
	open      bool
	gen       uint32
	reported  int64 // currentReportedOffset
	lastWrite sim.Time
	lastRead  sim.Time
	stopped   bool

	sync     *SyncSet // in controller mode
	transfer bool     // the handshake is over
	apart    bool     // its log shares nothing with its master's
	epoch    int32    // of the last frame
}

// NewSlave makes the client. It connects once it knows an address.
func NewSlave(cfg *Config, env SlaveEnv, log Log, pool *wire.Pool) *Slave {
	return &Slave{cfg: cfg, env: env, log: log, pool: pool}
}

// Start makes the first attempt.
func (s *Slave) Start() { s.try() }

// Stop ends the client.
func (s *Slave) Stop() {
	s.stopped = true
	s.drop()
}

// SetMaster gives the address that a NameServer named. It is used at the next attempt: a client that is
// connected stays so, and an address is kept when the master is gone. In controller mode a new address
// ends the sleep between attempts (AutoSwitchHAClient.updateHaMasterAddress).
func (s *Slave) SetMaster(host string) {
	if s.master == host {
		return
	}
	s.env.Learnt("")
	s.master = host
	if s.sync != nil {
		s.try()
	}
}

// Master is the address in use.
func (s *Slave) Master() string { return s.master }

// Connected says whether the link to the master is up.
func (s *Slave) Connected() bool { return s.open }

// Owns says whether c is the link to the master.
func (s *Slave) Owns(c *sim.Conn) bool { return c == s.c }

// try is connectMaster: without an address or after a failure the thread sleeps for Retry.
func (s *Slave) try() {
	if s.stopped || s.c != nil {
		return
	}
	s.beforeConnect()
	if s.master == "" {
		s.env.At(s.env.Now()+s.cfg.Retry, slaveTry, s.gen)
		return
	}
	s.gen++
	s.c, s.to = s.env.Dial(s.master), s.master
	s.env.At(s.env.Now()+s.cfg.ConnectWait, slaveConnect, s.gen)
}

// Dialled is the answer to Dial.
func (s *Slave) Dialled(err error) {
	if err != nil {
		s.c = nil
		s.env.At(s.env.Now()+s.cfg.Retry, slaveTry, s.gen)
		return
	}
	now := s.env.Now()
	s.open = true
	s.reported = s.log.MaxOffset()
	s.lastRead = now
	first := s.env.Rand().Range(s.cfg.Heartbeat, s.cfg.Heartbeat+selectStep)
	if s.cfg.PromptReport && (s.lastWrite == 0 || now-s.lastWrite > s.cfg.Heartbeat) {
		first = s.env.Rand().Range(0, selectStep)
		s.lastWrite = now - s.cfg.Heartbeat - 1
	} else {
		// connectMaster sets lastWriteTimestamp, so that the first report is a heartbeat, 5 to 6 s later.
		s.lastWrite = now
	}
	s.env.At(now+first, slaveTick, s.gen)
	s.handshake()
}

// Closed is the end of the link: the thread connects again at once, in controller mode after a pause.
func (s *Slave) Closed() {
	s.c, s.open = nil, false
	s.again()
}

func (s *Slave) again() {
	if s.sync != nil {
		s.env.At(s.env.Now()+s.cfg.Retry, slaveTry, s.gen)
		return
	}
	s.try()
}

func (s *Slave) drop() {
	if s.c != nil {
		s.env.Close(s.c)
		s.c, s.open = nil, false
	}
}

// Timer fires what the slave armed.
func (s *Slave) Timer(kind uint16, arg uint32) {
	switch kind {
	case slaveTry:
		if arg == s.gen {
			s.env.Paused("slave-retry")
			s.try()
		}
	case slaveConnect:
		if arg == s.gen && s.c != nil && !s.open {
			s.env.Waited("connect", s.to, s.env.Now()-s.cfg.ConnectWait)
			s.drop()
			s.env.At(s.env.Now()+s.cfg.Retry, slaveTry, s.gen)
		}
	case slaveTick:
		if arg == s.gen && s.open {
			s.env.Paused("slave-report")
			s.tick()
		}
	}
}

func (s *Slave) tick() {
	now := s.env.Now()
	switch {
	case s.AwaitsHandshake():
		if now-s.lastWrite >= handshakeRepeat {
			s.handshake()
		}
	case s.cfg.ReadIdle && now-s.lastRead > s.cfg.Housekeeping:
		s.env.Probe("rocketmq-slave-read-idle")
		s.drop()
		s.try()
		return
	case now-s.lastWrite >= s.cfg.Heartbeat:
		s.report(s.log.MaxOffset())
	}
	s.env.At(now+selectStep, slaveTick, s.gen)
}

func (s *Slave) report(offset int64) {
	r := s.pool.Report.Get()
	r.Offset, r.Switch = offset, s.sync != nil
	s.reported = offset
	s.lastWrite = s.env.Now()
	s.env.Send(s.c, r)
}

// Frame takes what the master sent (dispatchReadRequest). Only the offset is checked: a log that is
// longer or differs before that offset is not noticed.
func (s *Slave) Frame(f *wire.HAFrame) {
	s.lastRead = s.env.Now()
	end := s.log.MaxOffset()
	if end != 0 && end != f.Offset {
		s.env.Probe("rocketmq-slave-offset-mismatch")
		s.pool.PutFrame(f)
		s.drop()
		s.again()
		return
	}
	if s.sync != nil && f.Epoch.Epoch != s.epoch {
		s.epoch = f.Epoch.Epoch
		s.sync.Epochs.Append(f.Epoch)
	}
	if f.Bytes > 0 {
		got := s.log.AppendRaw(f.Offset, f.Refs)
		if got != f.Offset+int64(f.Bytes) {
			// The result of the append is ignored; the next frame will not fit.
			s.env.Probe("rocketmq-slave-append-failed")
			s.env.AppendFailed(end, int64(f.Bytes), got)
		}
		end = got
	}
	if s.sync != nil {
		s.sync.log.SetConfirmed(min(f.Confirm, end))
	}
	s.pool.PutFrame(f)
	if end > s.reported {
		s.report(end)
	}
}
