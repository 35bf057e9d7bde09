package ha

import (
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// What a slave does differently in controller mode (AutoSwitchHAClient.java@5.3.3).

// UseSet puts the slave into controller mode. It does nothing before Follow.
func (s *Slave) UseSet(set *SyncSet) { s.sync, s.stopped = set, true }

// Follow begins to follow another master, whose address the NameServers will tell (changeToSlave).
func (s *Slave) Follow() {
	s.drop()
	s.stopped, s.master, s.epoch, s.gen = false, "", -1, s.gen+1
	s.try()
}

// beforeConnect cuts off the half record that a lost connection left (truncateInvalidMsg).
func (s *Slave) beforeConnect() {
	if s.sync == nil {
		return
	}
	if off := s.sync.log.TruncateHalf(); off >= 0 {
		s.sync.Epochs.CutOffset(off)
	}
}

// handshakeRepeat is how long a slave waits for the response before it sends its handshake again (handshakeWithMaster).
const handshakeRepeat = 5 * sim.Second

// AwaitsHandshake reports whether the slave is connected and has no response to its handshake. That wait has no timeout:
// AutoSwitchHAClient.run applies haHousekeepingInterval only during the transfer.
func (s *Slave) AwaitsHandshake() bool { return s.sync != nil && s.open && !s.transfer }

// handshake tells the master who this slave is.
func (s *Slave) handshake() {
	if s.sync == nil {
		return
	}
	s.transfer, s.lastWrite = false, s.env.Now()
	s.env.Greet(s.c, &wire.HAHandshake{ID: s.sync.Self, LastFile: s.sync.LastFile, Learner: s.sync.Learner})
}

// consistentPause is how long a slave that shares nothing with its master waits, beside the pause of the next attempt.
const consistentPause = 2 * sim.Second

// Compare cuts off what the master's log does not have (doTruncate). A slave without epochs is new and has nothing to
// compare. The first report follows when something was left, else as a heartbeat 5 to 6 s after the handshake.
func (s *Slave) Compare(m *wire.HAEpochs) {
	s.lastRead = s.env.Now()
	e := s.sync.Epochs
	s.reported = 0
	if len(e.All()) > 0 {
		at := e.Consistent(s.log.MaxOffset(), NewEpochs(m.Epochs, nil), m.Max)
		if at < 0 || at < s.log.MaxOffset() && !s.sync.log.TruncateTo(at) {
			s.env.Probe("rocketmq-slave-shares-nothing") // "need manual fix"
			s.apart = true
			s.drop()
			s.env.At(s.env.Now()+consistentPause+s.cfg.Retry, slaveTry, s.gen)
			return
		}
		e.CutOffset(at)
		s.reported = at
	}
	s.transfer, s.apart = true, false
	if end := s.log.MaxOffset(); end > s.reported {
		s.report(end)
	}
}

// Diverged reports whether the last handshake found that the slave's log shares nothing with its master's.
func (s *Slave) Diverged() bool { return s.apart }

// Peer is the host that the slave is connected to, or "". It can be a former master that a NameServer still named, because a new
// address counts only from the next connection on (AutoSwitchHAClient.updateHaMasterAddress).
func (s *Slave) Peer() string {
	if !s.open {
		return ""
	}
	return s.to
}
