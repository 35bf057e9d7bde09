package store

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_queue_index:start, init_dirty, recover_journal, recover_message and load_segment of RabbitMQ 3.13.
// The bounds on sequence numbers and the content of the recovery terms are mqsim's own.

// Sizes of bodies on both sides of queue_index_embed_msgs_below.
const (
	smallBody  = 100
	sharedBody = 5000
)

// queueRig has an empty queue of a version, with segments of two messages. Message 1 is watched.
func queueRig(t *testing.T, version int) *rig {
	r := newRig(t, 1)
	r.version, r.cfg.SegmentEntries, r.cfg.Segment2Entries = version, 2, 2
	r.w.Watch([]sim.MsgID{sim.NewMsgID(1, 1)})
	return r.start()
}

// publish waits until messages of these sizes are confirmed. In version 1 they are in the journal then.
func (r *rig) publish(sizes ...int) *rig {
	r.do(func(_ *Vhost, q *Queue) {
		for _, size := range sizes {
			q.Publish(r.message(size))
		}
		q.Settle(true)
	})
	r.wait(50 * sim.Millisecond)
	return r
}

// hibernate lets the queue idle until it has moved its journal to the segments.
func (r *rig) hibernate() *rig {
	r.wait(2 * r.cfg.Hibernate)
	return r
}

func (r *rig) disk() *sim.Disk { return r.host.Disk(0) }

// file is a file in the queue's directory, nil if there is none.
func (r *rig) file(name string) *sim.File { return r.disk().FS().Open(QueueDir("q") + "/" + name) }

func (r *rig) write(name string, content []byte) {
	f, err := r.disk().FS().Create(QueueDir("q") + "/" + name)
	require.NoError(r.t, err)
	require.NoError(r.t, f.AppendBytes(content))
}

func TestDirectoryOfAnUnlistedQueueIsDeletedWithAReason(t *testing.T) {
	for _, c := range []struct{ given, want string }{{"rejoined", "rejoined"}, {"", "not in the list of durable queues"}} {
		r := queueRig(t, 1).publish(smallBody)
		r.list, r.why = nil, func(string) string { return c.given }
		r.kill()
		notes := r.w.Notes()
		require.Equal(t, QueueDir("q")+"/journal.jif: "+c.want, notes[len(notes)-1].Detail)
	}
}

func TestOnlyAWholeStubNamesItsQueue(t *testing.T) {
	r, dir := queueRig(t, 1), QueueDir("q")
	name := func() string { return stubQueue(r.disk().FS(), &r.w.Arena, dir) }
	require.Equal(t, dir, name(), "there is no stub")
	for _, c := range []struct{ stub, want string }{
		{stubHead + "orders\n" + stub2, "orders"},
		{stubHead + "ord", dir},
		{"VHOST: /\n", dir},
		{stubHead + strings.Repeat("x", 1024) + "\n", dir}, // no name is so long
	} {
		r.write(stubName, []byte(c.stub))
		require.Equal(t, c.want, name())
	}
}

// crashed has a queue process that died with message 1 in its index, and message 2 only in the shared store.
func crashed(t *testing.T) *rig {
	r := queueRig(t, 1).publish(sharedBody)
	r.do(func(_ *Vhost, q *Queue) {
		q.Publish(r.message(sharedBody))
		q.Settle(false)
		q.Abandon()
	})
	require.Len(t, r.b.v.persistent.index, 2)
	return r
}

// reopen starts the process of the queue again.
func (r *rig) reopen() (err error) {
	r.do(func(v *Vhost, _ *Queue) { err = v.Reopen("q") })
	return err
}

// Releasing the other bodies at once is mqsim's simplification: RabbitMQ counts references anew only when the message store recovers.
func TestRestartedQueueKeepsOnlyTheBodiesThatItsIndexNames(t *testing.T) {
	r := crashed(t)
	require.NoError(t, r.reopen())
	require.Equal(t, "1r", r.show(r.q()))
	require.Len(t, r.b.v.persistent.index, 1)
	r.do(func(_ *Vhost, q *Queue) { q.Fetch(false) })
	require.Empty(t, r.b.v.persistent.index, "the last reference goes with the acknowledgement")
}

func TestRestartOfAQueueFailsOnADiskErrorAndCanBeRepeated(t *testing.T) {
	for _, c := range []struct {
		op   sim.DiskOps
		file string
		want error
	}{{sim.OpRead, journalName, sim.ErrIO}, {sim.OpWrite, "0.idx", errFlush}} {
		r := crashed(t)
		fault := r.disk().Fail(c.op, c.file, 100)
		require.ErrorIs(t, r.reopen(), c.want)
		r.disk().Undo(fault)
		require.NoError(t, r.reopen())
		require.Equal(t, "1r", r.show(r.q()))
		require.Len(t, r.b.v.persistent.index, 1)
	}
}

func TestTransientEntryIsDroppedThoughAnotherQueueKeepsItsBody(t *testing.T) {
	r := queueRig(t, 1)
	r.do(func(v *Vhost, durable *Queue) {
		transient, m := v.Open("t", false, 1), r.message(sharedBody)
		transient.Owner = r.b
		transient.SetLazy(true)
		for _, q := range []*Queue{durable, transient} {
			q.Publish(m)
			q.Settle(true)
		}
	})
	r.hibernate()
	r.do(func(v *Vhost, durable *Queue) {
		v.Queue("t").Abandon()
		require.NoError(t, v.Reopen("t"))
		require.Zero(t, v.Queue("t").Len())
		require.Equal(t, "1", r.show(durable))
	})
}

func TestNewMirrorDeletesOnlyWhatACrashedProcessLeft(t *testing.T) {
	r := queueRig(t, 1).publish(sharedBody)
	r.do(func(v *Vhost, q *Queue) {
		require.NoError(t, v.DeleteCrashed("unknown", "rejoined"))
		require.NoError(t, v.DeleteCrashed("q", "rejoined"))
		require.NotNil(t, r.file(journalName), "its process is alive")
		q.Abandon()
		require.NoError(t, v.DeleteCrashed("q", "rejoined"))
		require.Nil(t, r.file(journalName))
		require.Empty(t, v.persistent.index)
	})
}

func TestStopCountsAsCleanOnlyIfItsTermsCanBeReadAndRemoved(t *testing.T) {
	for _, op := range []sim.DiskOps{sim.OpRead, sim.OpWrite} {
		r := queueRig(t, 1).publish(smallBody)
		r.do(func(v *Vhost, _ *Queue) { require.NoError(t, v.Stop()) })
		r.disk().Fail(op, termsName, 100)
		r.kill()
		require.Equal(t, "1r", r.show(r.q()))
	}
}

func TestCleanStopWritesTheBuffersOfTheQueuesThatAreLeft(t *testing.T) {
	for _, version := range []int{1, 2} {
		r := queueRig(t, version)
		r.do(func(v *Vhost, q *Queue) {
			v.Open("deleted", true, version).Delete("test")
			q.Publish(r.message(smallBody))
		})
		r.stop()
		require.Equal(t, "1", r.show(r.q()))
	}
}

func TestTermsHoldTheDeliveriesOfVersion2Only(t *testing.T) {
	r := queueRig(t, 2).publish(smallBody, smallBody)
	r.do(func(v *Vhost, q *Queue) {
		v.Open("older", true, 1)
		q.Fetch(true)
		require.Equal(t, map[string]uint64{"q": 1}, parseTerms(v.terms()))
	})
}

func TestSequenceNumberFarFromTheOthersIsDamage(t *testing.T) {
	// The first number must be below 2^60, and each later one within span of all before it.
	const first = 3 * span
	for _, c := range []struct {
		before []uint64
		seq    uint64
		fits   bool
	}{
		{nil, 1<<60 - 1, true},
		{nil, 1 << 60, false},
		{[]uint64{first}, first + span, true},
		{[]uint64{first}, first + span + 1, false},
		{[]uint64{first}, first - span, true},
		{[]uint64{first}, first - span - 1, false},
		{[]uint64{first, first - span}, first + 1, false},
	} {
		var l loader
		for _, seq := range c.before {
			require.True(t, l.fits(seq))
		}
		require.Equal(t, c.fits, l.fits(c.seq), "%+v", c)
	}
}

func TestSegmentFarFromTheOthersIsLeftAlone(t *testing.T) {
	r := queueRig(t, 1)
	r.write(segmentName(span), []byte("no record"))
	r.do(func(_ *Vhost, q *Queue) {
		l := &loader{q: q}
		require.True(t, l.fits(0))
		require.NoError(t, q.loadSegment(l, span))
	})
	require.EqualValues(t, len("no record"), r.file(segmentName(span)).Size())
}

func TestSegmentsAreReadInTheOrderOfTheirNumbers(t *testing.T) {
	r := queueRig(t, 1)
	for _, n := range []uint64{1, 10, 2, 9} { // in the order of their names
		r.write(segmentName(n), nil)
	}
	require.Equal(t, []uint64{1, 2, 9, 10}, r.q().segmentFiles())
}

// A node can die after it has written the segments and before it has emptied the journal.
func TestJournalAddsOnlyWhatTheSegmentLacks(t *testing.T) {
	r := queueRig(t, 1).publish(smallBody)
	journal := r.bytes(QueueDir("q") + "/" + journalName)
	size := r.hibernate().file("0.idx").Size()
	r.write(journalName, journal)
	r.kill()
	require.Equal(t, "1r", r.show(r.q()))
	require.Equal(t, size+segHead, r.file("0.idx").Size(), "only the delivery is new")
}

func TestJournalOfAnEarlierLifeCountsTowardItsLimit(t *testing.T) {
	r := queueRig(t, 1).publish(smallBody, smallBody)
	r.do(func(_ *Vhost, q *Queue) { q.Fetch(true) })
	r.cfg.JournalMax = 3
	r.stop()
	require.Nil(t, r.file("0.idx"))
	require.NotNil(t, r.publish(smallBody).file("0.idx"), "three publishes and a delivery")
}

func TestJournalOfConsumedMessagesIsEmptiedAfterACrash(t *testing.T) {
	r := queueRig(t, 1).publish(smallBody)
	r.do(func(_ *Vhost, q *Queue) {
		q.Fetch(false)
		q.Settle(true)
	})
	r.wait(2 * r.cfg.QueueTick)
	require.NotZero(t, r.file(journalName).Size())
	r.kill()
	require.Zero(t, r.file(journalName).Size())
	require.Zero(t, r.q().Len())
}

// This is mqsim's simplification. RabbitMQ cuts nothing: it reads the rest of a torn publish as records, and crashes on a delivery without
// a publish (parse_segment_publish_entry, add_segment_relseq_entry).
func TestSegmentIsCutOnlyAtATornRecord(t *testing.T) {
	r := queueRig(t, 1).publish(smallBody).hibernate()
	size := r.file("0.idx").Size()
	const deliveryWithoutPublish, tornPublish = "\x40\x01", "\xC0\x01id"
	require.NoError(t, r.file("0.idx").AppendBytes([]byte(deliveryWithoutPublish+tornPublish)))
	r.stop()
	require.Equal(t, size+segHead, r.file("0.idx").Size())
	fault := r.disk().Fail(sim.OpWrite, "0.idx", 100)
	r.stop()
	require.Zero(t, r.disk().Touched(fault), "a whole segment is not written")
	require.Equal(t, "1", r.show(r.q()))
}

func TestMessageStillExpiresAfterRecoveryHasDroppedAnother(t *testing.T) {
	for _, version := range []int{1, 2} {
		r := queueRig(t, version).publish(sharedBody)
		r.do(func(_ *Vhost, q *Queue) {
			m := r.message(smallBody)
			m.Expiry = 7
			q.Publish(m)
			q.Settle(true)
		})
		require.Equal(t, 1, r.hibernate().disk().Corrupt("0.rdq", sim.DamageDelete, 0, 0))
		for range 2 { // the second recovery finds it alone
			r.kill()
			require.Equal(t, "2r", r.show(r.q()))
			require.EqualValues(t, 7, r.q().HeadExpiry())
		}
	}
}

// After a clean stop the shared store trusts its saved index, so only a read finds that a file is too short. That read crashes
// the queue process (rabbit_msg_store:read_from_disk), and does so again after each restart of that process.
func TestShortFileOfTheSharedStoreCrashesTheQueue(t *testing.T) {
	for _, version := range []int{1, 2} {
		r := newRig(t, 1)
		r.version = version
		r.start()
		r.do(func(_ *Vhost, q *Queue) {
			q.Publish(r.message(8192))
			q.Publish(r.message(8192))
			q.Settle(true)
		})
		r.stop()
		require.Equal(t, 1, r.host.Disk(0).Corrupt("*.rdq", sim.DamageTruncate, 10000, 1))

		for range 2 {
			r.do(func(v *Vhost, q *Queue) {
				_, ok := q.Fetch(true)
				require.True(t, ok)
				_, ok = q.Fetch(true)
				require.False(t, ok)
				q.Settle(true)
				require.ErrorIs(t, r.failed, errBody)

				r.failed = nil
				q.Abandon()
				require.NoError(t, v.Reopen("q"))
			})
		}
	}
}

// rabbit_msg_store:recover_index_and_client_refs rebuilds an index that it cannot recover.
func TestDamagedSavedIndexIsRebuilt(t *testing.T) {
	const offset, size = 16, 24                                                                    // within an entry
	for at, what := range map[int64]sim.DamageKind{offset: sim.DamageFlip, size: sim.DamageZero} { //mqsim:unordered each on its own
		r := newRig(t, 1).start()
		r.do(func(_ *Vhost, q *Queue) {
			q.Publish(r.message(8192))
			q.Settle(true)
		})
		r.svc.Stop()
		r.wait(sim.Second)
		require.Equal(t, 1, r.host.Disk(0).Corrupt(savedName, what, at, 8))

		r.b = nil
		r.start().do(func(_ *Vhost, q *Queue) {
			d, ok := q.Fetch(true)
			require.True(t, ok)
			require.EqualValues(t, 8192, d.Body.Len)
		})
	}
}
