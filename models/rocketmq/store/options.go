package store

import (
	"github.com/mqsim/mqsim/models/rocketmq/dledger/entry"
	"github.com/mqsim/mqsim/sim"
)

// Role is brokerRole.
type Role uint8

// Roles of a broker (BrokerRole).
const (
	AsyncMaster Role = iota
	SyncMaster
	Slave
)

// FlushType is flushDiskType.
type FlushType uint8

// Ways to flush the commit log (FlushDiskType).
const (
	AsyncFlush FlushType = iota
	SyncFlush
)

// Options are the settings of a store, named as in MessageStoreConfig where they have a name there.
type Options struct {
	// What each message asks for lies together.

	Role        Role      // brokerRole
	FlushDisk   FlushType // flushDiskType
	FlushTimed  bool      `setting:"flushCommitLogTimed"` // false up to 4.8: every put wakes the loop
	LimitRecord bool      `until:"4.9.4"`                 // maxMessageSize limits the whole record, not the body
	// DispatchFlushed bounds dispatch by the flushed position under SYNC_FLUSH (5.3 without
	// readUnCommitted).
	DispatchFlushed bool
	// ArriveOnSlave calls Hooks.Arrived on slaves too.
	ArriveOnSlave bool `since:"5.0"`
	// Confirm is controller mode: dispatch goes up to the confirm offset, which replication moves.
	Confirm bool
	// TimerBase is the first of NumTimers timer kinds, SyncTag the top eight bits of sync arguments
	// that belong to the store.
	TimerBase      uint16
	SyncTag        uint32
	FileSize       int64    `setting:"mappedFileSizeCommitLog"`
	MaxMessageSize int      `setting:"maxMessageSize"`
	ReputInterval  sim.Time // of the dispatch loop
	StoreHost      Addr     // of the broker, in every record
	Memory         int64    // of the machine, for the "too far behind" rules of pulls
	MemoryRatio    int64    `setting:"accessMessageInMemoryMaxRatio"` // per cent

	Dir string // storePathRootDir
	// Ledger makes the log one of DLedger for the member of this name (n0); "": a log of its own.
	Ledger          string
	LedgerIndexSize int64 // mappedFileSizeForEntryIndex
	// LedgerQueues: after an unclean stop a DLedger log is dispatched anew, as another one is (5.2, #7355).
	LedgerQueues bool
	// LedgerMiscount: that recovery leaves the headers of the entries out when it adds up where the log ends (#9084).
	LedgerMiscount bool `quirk:"dledger-queues-overtruncated"`
	// LedgerScanFails: with LedgerMiscount, it rejects the first record for lack of a DUP_INFO property, and counts nothing (#8032).
	LedgerScanFails bool `until:"5.3"`
	// CheckpointOffset: the checkpoint has the log offset up to which the queues are flushed, and that recovery takes it for their end.
	CheckpointOffset bool `since:"5.5"`

	QueueFileSize   int64    // mappedFileSizeConsumeQueue in bytes; a multiple of 20
	SyncFlushTO     sim.Time `setting:"syncFlushTimeout"`
	FlushInterval   sim.Time `setting:"flushIntervalCommitLog"`
	FlushPages      int64    `setting:"flushCommitLogLeastPages"`
	FlushThorough   sim.Time `setting:"flushCommitLogThoroughInterval"`
	QueueInterval   sim.Time `setting:"flushIntervalConsumeQueue"`
	QueuePages      int64    `setting:"flushConsumeQueueLeastPages"`
	QueueThorough   sim.Time `setting:"flushConsumeQueueThoroughInterval"`
	RecoverFiles    int      `setting:"commitLogRecoverMaxNum"` // most files that recovery reads, 0: any number
	CheckpointEvery sim.Time // 0: only with the thorough flush of queues; 5.3.3: 1 s
	CheckCRC        bool     `setting:"checkCRCOnRecover"`
	// FsyncErrors: a failed fsync does not move the flushed position (since 5.3.4, #9713).
	FsyncErrors bool
	// RetryFlush: a send under SYNC_FLUSH gets up to 1000 flushes instead of two.
	RetryFlush bool `since:"5.2"`
	// ReuseOffsets: queue offsets begin behind what is dispatched, also when more is in the log (#7689).
	ReuseOffsets bool
	// ReputFromEnd starts dispatch at the end of the log, or of its committed part (5.x without recheckReputOffsetFromCq).
	ReputFromEnd bool
	// DispatchOnRecover: a normal recovery begins at the newest file that begins at or below the
	// queues' largest physical offset, and dispatches what lies above that offset.
	DispatchOnRecover bool `since:"5.3.2"`
	// MinOnlyAdvances: the search for a queue's first offset begins at the previous one, and so after any blank entries.
	MinOnlyAdvances bool `since:"5.0"`
	// SearchNearest: a search by time finds the nearest message, not the first one from then on.
	SearchNearest bool `until:"5.1.1"`
	// OverflowToZero: a consumer that is beyond the end of a queue is put to 0 if the queue begins there (#2181, #4215).
	OverflowToZero bool `until:"4.9.4"`
	// SlaveOffsetCheck is offsetCheckInSlave.
	SlaveOffsetCheck bool

	PoolEnable bool     `setting:"transientStorePoolEnable"`
	PoolSize   int      `setting:"transientStorePoolSize"` // buffers of a file each
	CommitTime sim.Time `setting:"commitIntervalCommitLog"`
	// CommitPages and CommitThorough are commitCommitLogLeastPages and commitCommitLogThoroughInterval.
	CommitPages    int64    `setting:"commitCommitLogLeastPages"`
	CommitThorough sim.Time `setting:"commitCommitLogThoroughInterval"`

	IndexEnable  bool  `setting:"messageIndexEnable"`
	IndexSafe    bool  // messageIndexSafe
	IndexSlots   int64 `setting:"maxHashSlotNum"`
	IndexEntries int64 `setting:"maxIndexNum"`

	MaxCount     int   `setting:"maxTransferCountOnMessageInMemory"`
	MaxBytes     int64 `setting:"maxTransferBytesOnMessageInMemory"`
	MaxCountDisk int   `setting:"maxTransferCountOnMessageInDisk"`
	MaxBytesDisk int64 `setting:"maxTransferBytesOnMessageInDisk"`

	DiskCheck       sim.Time // period of the check of the watermark; first after 1 s; 0: with cleaning only
	DiskWarning     int      `setting:"diskSpaceWarningLevelRatio"` // per cent
	DiskClear       int      // DISK_FULL is cleared at this; 4.7.1-4.9.8: DiskWarning, 5.x: DiskForcibly
	DiskForcibly    int      `setting:"diskSpaceCleanForciblyRatio"`
	DiskMaxUsed     int      `setting:"diskMaxUsedSpaceRatio"`
	CleanInterval   sim.Time `setting:"cleanResourceInterval"` // first after 60 s
	CleanForcibly   bool     `setting:"cleanFileForciblyEnable"`
	FileReserved    sim.Time // fileReservedTime
	DeleteWhen      int      // hour of the day
	DeleteInterval  sim.Time `setting:"deleteCommitLogFilesInterval"`
	DelayLevelsMs   []int64  // messageDelayLevel
	GroupCommitTick sim.Time // of the group commit loop without requests

	Broken Broken
}

// DefaultOptions are the defaults of 4.9.8 (MessageStoreConfig), without the index.
func DefaultOptions() Options {
	return Options{
		Dir: "store", LedgerIndexSize: 5 << 20 * entry.UnitSize, SyncTag: 0x52 << 24, TimerBase: 0x400,
		FileSize: 1 << 30, QueueFileSize: 300000 * EntrySize, MaxMessageSize: 4 << 20,
		SyncFlushTO: 5 * sim.Second, FlushInterval: 500 * sim.Millisecond, FlushPages: 4, FlushThorough: 10 * sim.Second, FlushTimed: true,
		QueueInterval: sim.Second, QueuePages: 2, QueueThorough: 60 * sim.Second, CheckCRC: true,
		PoolSize: 5, CommitTime: 200 * sim.Millisecond, CommitPages: 4, CommitThorough: 200 * sim.Millisecond,
		IndexSlots: 5000000, IndexEntries: 20000000,
		MaxCount: 32, MaxCountDisk: 8, MaxBytes: 256 << 10, MaxBytesDisk: 64 << 10,
		Memory: 16 << 30, MemoryRatio: 40,
		DiskCheck: 10 * sim.Second, DiskWarning: 90, DiskClear: 90, DiskForcibly: 85, DiskMaxUsed: 75,
		CleanInterval: 10 * sim.Second, CleanForcibly: true, FileReserved: 72 * sim.Hour, DeleteWhen: 4, DeleteInterval: 100 * sim.Millisecond,
		DelayLevelsMs: DelayLevels(),
		ReputInterval: sim.Millisecond, GroupCommitTick: 10 * sim.Millisecond,
	}
}

// DelayLevels are the default levels of messageDelayLevel in milliseconds; level 1 is the first.
func DelayLevels() []int64 {
	const s, m, h = 1000, 60 * 1000, 3600 * 1000
	return []int64{1 * s, 5 * s, 10 * s, 30 * s, 1 * m, 2 * m, 3 * m, 4 * m, 5 * m, 6 * m, 7 * m, 8 * m, 9 * m, 10 * m, 20 * m, 30 * m, 1 * h, 2 * h}
}
