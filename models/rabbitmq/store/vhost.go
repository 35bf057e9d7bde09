package store

import (
	"crypto/md5"
	"math/big"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Env is all that the store knows of its program.
type Env interface {
	FS() *sim.FS
	Arena() *sim.Arena
	Now() sim.Time
	// Arm asks for Vhost.Timer(arg) at a time.
	Arm(at sim.Time, arg uint32)
	// Failed says that a file operation failed, upon which the process crashes: that of the queue, or of
	// the shared store (q is nil). The queue, or the vhost, must not be used any more.
	Failed(q *Queue, err error)
}

// Process is the queue process that has a Queue open.
type Process interface {
	// Syncing says that the process is inside an fsync and handles nothing, or that this is over.
	Syncing(on bool)
	// Confirmed brings the tags of messages that are safe now. It is called from Queue.Settle and Vhost.Synced; tags
	// is only valid during the call.
	Confirmed(tags []uint64)
}

// Config are the settings of a node's storage.
type Config struct {
	Arg            byte     // high byte of the args of all timers and syncs of the store
	NoStoreSync    bool     `quirk:"confirm-without-store-sync"` // bodies in the shared store are written, not synced, before a confirm
	InPlace        bool     `since:"3.13"`                       // files of the message store are compacted by themselves
	Embed          int      `setting:"queue_index_embed_msgs_below"`
	JournalMax     int      `setting:"queue_index_max_journal_entries"`
	QueueTick      sim.Time // SYNC_INTERVAL of a queue process
	MirrorTick     sim.Time // SYNC_INTERVAL of a mirror
	Hibernate      sim.Time // HIBERNATE_AFTER_MIN: idle time after which the journal goes to the segments
	SegmentEntries int      // messages of a segment, a power of two: 2048 since 3.8.17, 16384 before
	// Segment2Entries is the same in version 2 (classic_queue_index_v2_segment_entry_count).
	Segment2Entries int
	FileLimit       int64 `setting:"msg_store_file_size_limit"`
	RAM             int   // messages of a queue that stay in memory, transient ones too; 0: all
	// Bodies measures messages.
	Bodies *wire.Bodies
}

// Default are the settings of 3.12.
func Default() Config {
	return Config{Embed: 4096, JournalMax: 32768, SegmentEntries: 2048, Segment2Entries: 4096, FileLimit: 16777216,
		QueueTick: 200 * sim.Millisecond, MirrorTick: 25 * sim.Millisecond, Hibernate: sim.Second, RAM: 2048}
}

// ConfigOf are the settings of a node.
func ConfigOf(set *models.Resolved) Config {
	c := Default()
	set.Fill(models.Broker, &c)
	if set.Quirk("large-index-segments") {
		c.SegmentEntries = 16384
	}
	if !set.AtLeast("3.12") {
		c.RAM = 0 // before, queues page out only under memory pressure
	}
	return c
}

// Reasons why files and their parts go, for the biographies of watched messages.
const (
	whyMoved    = string(i18n.Msg("moved from the journal to the index segments"))
	whyConsumed = "consumed"
	whyTorn     = string(i18n.Msg("torn record"))
	whyDamaged  = "corrupted-on-disk"
	whyCompact  = string(i18n.Msg("compacted into a neighbouring file"))
	whyStarted  = string(i18n.Msg("the transient store was wiped at startup"))
)

// Base is the directory of the vhost "/", below which everything is.
const Base = "msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L"

const queuesDir = Base + "/queues"

// QueueDir is the directory of a queue (rabbit_queue_index:queue_name_to_dir_name).
func QueueDir(name string) string { return queuesDir + "/" + base36(md5.Sum([]byte("queue/"+name))) }

func base36(sum [md5.Size]byte) string {
	return strings.ToUpper(new(big.Int).SetBytes(sum[:]).Text(36))
}

// Vhost is the storage of the vhost "/" on one node, for one life of its broker.
type Vhost struct {
	env     Env
	arena   *sim.Arena // its
	mail    bool       // something has come for one of the shared stores since they were settled
	stopped bool
	queues  []*Queue // by slot; nil: deleted
	cfg     Config
	routes  routes

	byName     map[string]*Queue
	persistent *msgStore
	transient  *msgStore
	refs       []sim.Ref // scratch
	free       []*page
}

// New is the storage of a node that boots. Recover must follow.
func New(env Env, cfg Config) *Vhost {
	v := &Vhost{env: env, arena: env.Arena(), cfg: cfg, byName: map[string]*Queue{}}
	v.persistent = newMsgStore(v, storePersistent)
	v.transient = newMsgStore(v, storeTransient)
	return v
}

// Open is the queue of that name: the one that Recover found, or a new one without messages, which gets that
// x-queue-version. What the files of an earlier life say comes first.
func (v *Vhost) Open(name string, durable bool, version int) *Queue {
	q := v.byName[name]
	if q == nil {
		q = v.addQueue(name, durable)
		v2, _ := hasVersion2(v.env.FS(), q.dir) // a new queue loads nothing from files that a failed removal has left
		q.setVersion(v2)
	}
	if version == 2 && !q.v2 && q.next == 0 && q.index.journal == nil && !v.env.FS().Exists(q.dir+"/"+stubName) {
		q.setVersion(true)
		q.init2()
	}
	return q
}

// addQueue registers an empty queue, whose version is still to be set.
func (v *Vhost) addQueue(name string, durable bool) *Queue {
	q := newQueue(v, name, durable)
	v.queues = append(v.queues, q)
	v.byName[name] = q
	return q
}

// Queue is the open queue of that name, or nil.
func (v *Vhost) Queue(name string) *Queue { return v.byName[name] }

// Kinds of args of timers and syncs: the low 24 bits are the kind and a queue's slot.
const (
	argQueue uint32 = iota << 22
	argPersistent
	argTransient
	argGC

	slotMask uint32 = 1<<22 - 1
	kindMask uint32 = 3 << 22
)

func (v *Vhost) arg(kind, slot uint32) uint32 { return uint32(v.cfg.Arg)<<24 | kind | slot }

// Timer is the timer that Env.Arm asked for.
func (v *Vhost) Timer(arg uint32) {
	if v.stopped {
		return
	}
	if arg&kindMask == argGC {
		v.persistent.gcTimer()
	} else if q := v.slot(arg); q != nil && arg&kindMask == argQueue {
		q.timer()
	}
}

func (v *Vhost) slot(arg uint32) *Queue {
	if i := arg & slotMask; int(i) < len(v.queues) {
		return v.queues[i]
	}
	return nil
}

// Synced is the completion of a sync with an arg of the store. The queue whose journal it was is the answer.
func (v *Vhost) Synced(arg uint32, err error) *Queue {
	if v.stopped {
		return nil
	}
	switch arg & kindMask {
	case argQueue:
		if q := v.slot(arg); q != nil {
			q.synced(err)
			return q
		}
	case argPersistent:
		v.persistent.synced(err)
	case argTransient:
		v.transient.synced(err)
	case argGC:
		v.persistent.combined(err)
	}
	return nil
}

// fsync makes the name of a new file durable, then its bytes, and blocks. ext4 writes a new name with
// the first fsync of its file; the world's file system wants to be asked.
func (v *Vhost) fsync(f *sim.File, dir string, fresh *bool) error {
	if *fresh {
		if err := v.env.FS().SyncDir(dir); err != nil {
			return err
		}
		*fresh = false
	}
	return f.SyncNow()
}
