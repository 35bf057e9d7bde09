// Package ha is RocketMQ's classic replication: a master streams the bytes of its CommitLog to every
// slave that connects, slaves report how far theirs reaches, and sends of a SYNC_MASTER wait for one
// report that covers them.
//
// Master and Slave are state machines without a network: what they say goes through MasterEnv and
// SlaveEnv. Rules and figures follow store/.../ha/HAService.java, HAConnection.java, GroupTransferService
// and CommitLog.submitReplicaRequest at rocketmq-all-4.9.8.
//
// In controller mode (SyncSet, Epochs) a slave first compares epochs with its master and cuts off what the two do not
// share, and the master keeps the SyncStateSet.
//
// After an election in controller mode, a NameServer can still give a slave the former master's address. If that master is frozen, the slave
// waits until it resumes, because the handshake has no timeout. If it is unreachable, the slave's metadata requests delay the registration
// that brings the new address.
//
// Unlike in RocketMQ, those requests delay a registration only in controller mode.
//
// Unlike in RocketMQ 5.x, where every slave waits 5 s before it reconnects after its replication link has failed, a slave waits only in controller mode.
package ha

import (
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Log is the part of a CommitLog that replication reads and writes.
type Log interface {
	// MaxOffset is the offset behind the last readable byte.
	MaxOffset() int64
	// MinOffset is the offset of the first byte that is kept.
	MinOffset() int64
	// FileSize is the size of one file of the log.
	FileSize() int64
	// Read appends to refs at most max bytes from offset on, of one file, and returns how many. ok is
	// false when the log does not have that offset.
	Read(offset int64, max int32, refs []sim.Ref) (out []sim.Ref, n int32, ok bool)
	// AppendRaw stores bytes at an offset, as a slave does, and returns MaxOffset. That alone tells of errors, which are
	// swallowed (MappedFile.appendMessage).
	AppendRaw(offset int64, refs []sim.Ref) int64
}

// Config is shared by both sides.
type Config struct {
	// What each message asks for lies together.

	Batch        int32    `setting:"haTransferBatchSize"`
	Window       int64    // bytes under way: the two socket buffers
	Fallbehind   int64    // haSlaveFallbehindMax
	SlaveTimeout sim.Time // slaveTimeout
	// Autotunes: the sizes of those buffers are left to the kernel, so Window is only where they begin (DefaultHAConnection).
	Autotunes bool `since:"4.9.3"`
	// InSync counts the master, too: 1 waits for nobody. 0: the rules of 4.x, where
	// one report of any slave is enough and none is waited for without a slave.
	InSync int `setting:"inSyncReplicas"`
	// NeverDegrades: with InSync above 1 a send waits even without a slave (#8715).
	NeverDegrades bool `quirk:"sync-never-degrades"`
	// TrustReports: a first report above the master's own end counts (#3015); else it closes the connection.
	TrustReports bool `quirk:"inflated-slave-offset"`
	// EarlyTimeout: a wait ends in vain when five reports came that did not cover it (#1244).
	EarlyTimeout bool `quirk:"slave-timeout-early"`
	// CheckAhead: a second report above the master's end closes the connection (#3016).
	CheckAhead bool `since:"4.9.3" until:"5.0"`
	// SentCounts and BeginsAtEnd break a rule on purpose, for tests: the master takes what it has sent for stored; a
	// transfer begins at the end of the master's log, whatever the slave lacks; a report ends every wait.
	SentCounts, BeginsAtEnd, EndsAll bool

	Heartbeat    sim.Time `setting:"haSendHeartbeatInterval"`
	Housekeeping sim.Time `setting:"haHousekeepingInterval"`
	Idle         sim.Time // how long a caught-up connection waits for new data unless it is woken
	Retry        sim.Time // pause after a failed connect
	ConnectWait  sim.Time // RemotingUtil.connect
	// NewestFile: an empty slave begins with the newest file (#3661); else with the oldest.
	NewestFile bool `quirk:"blank-slave-newest-file"`
	// PromptReport: the first report follows the connect at once instead of after a heartbeat interval.
	PromptReport bool `since:"5.0"`
	// ReadIdle: the slave closes a link that brought nothing for Housekeeping.
	ReadIdle bool `since:"5.0"`
}

// DefaultConfig is 4.9.8's.
func DefaultConfig() Config {
	return Config{
		Heartbeat: 5 * sim.Second, Housekeeping: 20 * sim.Second, Batch: 32 << 10, Idle: 100 * sim.Millisecond,
		Fallbehind: 256 << 20, SlaveTimeout: 3 * sim.Second,
		Window: 2 * 64 << 10, // setSendBufferSize(64K) and setReceiveBufferSize(64K) in HAConnection and HAClient
		Retry:  5 * sim.Second, ConnectWait: 5 * sim.Second, CheckAhead: true, TrustReports: true, NewestFile: true, NeverDegrades: true,
	}
}

// selectStep is the time-out of the selector in both services' loops: what they do by the clock they do
// within a second of it.
const selectStep = sim.Second

// MasterEnv is the broker as its replication service sees it.
type MasterEnv interface {
	Now() sim.Time
	// At fires Master.Timer(kind, arg) at an instant.
	At(t sim.Time, kind uint16, arg uint32)
	// Work fires Master.Timer(kind, arg) after the HA writer thread of connection arg used its CPU time.
	Work(cost sim.Time, kind uint16, arg uint32)
	Send(c *sim.Conn, m *wire.HAFrame)
	Close(c *sim.Conn)
	// Replicated ends a wait that Wait began.
	Replicated(waiter uint32, ok bool)
	// LeftOut says that an empty slave never gets a part of the log (#3661).
	LeftOut(from, to int64)
	// Notice records for reports what has become of a slave; see sim.Proc.Notice.
	Notice(kind string, slave *sim.Conn)
	sim.Witness
	Emit(kind, part string, text sim.Detail)
	Probe(name string)
}

// SlaveEnv is the broker as its HA client sees it.
type SlaveEnv interface {
	Now() sim.Time
	At(t sim.Time, kind uint16, arg uint32)
	Rand() *sim.Rand
	// Dial connects to the master; Slave.Connected answers.
	Dial(host string) *sim.Conn
	Send(c *sim.Conn, m *wire.HAReport)
	Greet(c *sim.Conn, m *wire.HAHandshake)
	Close(c *sim.Conn)
	sim.Witness
	Emit(kind, part string, text sim.Detail)
	Probe(name string)
	// AppendFailed tells that the log did not take what the master sent: it ended at before, and ends at after.
	AppendFailed(before, sent, after int64)
}
