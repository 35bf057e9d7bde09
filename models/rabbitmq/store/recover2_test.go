package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_classic_queue_index_v2:recover, recover_segments and recover_segment, and
// rabbit_classic_queue_store_v2:read_from_disk of RabbitMQ 3.13.
// mqsim's simplifications: the stub decides the version, heads are also checked after a clean stop, and a malformed entry is skipped,
// where recover_segment crashes.

func TestVersion2SegmentWithAWrongHeadIsDeletedWithItsBodies(t *testing.T) {
	const magic, version = 0, 4
	for _, at := range []int64{magic, version} {
		r := queueRig(t, 2).publish(smallBody, smallBody, smallBody)
		require.Equal(t, 1, r.disk().Corrupt("0.qi", sim.DamageFlip, at, 1))
		r.kill()
		require.Equal(t, "3r", r.show(r.q()))
		require.Equal(t, []string{stubName, "1.qi", "1.qs"}, r.disk().FS().List(QueueDir("q")))
	}
}

func TestVersion2HeadIsTornIfItIsShortOrZerosAndDamagedOtherwise(t *testing.T) {
	head := segment2Header(index2Magic, 0, 4096)
	whole := readerOf(sim.NewArena(), head, segment2Head)
	require.True(t, head2(&whole, index2Magic), "a head needs no entry behind it")
	for _, c := range []struct {
		content []byte
		want    string
	}{{head[:segment2Head-1], whyTorn}, {make([]byte, segment2Head), whyTorn}, {segment2Header(bodies2Magic, 0, 4096), whyDamaged}} {
		r := readerOf(sim.NewArena(), c.content, segment2Head)
		require.Equal(t, c.want, whyNoHead(&r))
	}
}

func TestVersion2RecoversOnlyEntriesThatExistPersistAndPlaceTheirBody(t *testing.T) {
	const status, flags = 0, 1
	for _, field := range []int64{status, flags, entry2Where} {
		r := queueRig(t, 2).publish(smallBody, smallBody)
		require.Equal(t, 1, r.disk().Corrupt("0.qi", sim.DamageZero, segment2Head+field, 1))
		r.kill()
		require.Equal(t, "2r", r.show(r.q()), "byte %d", field)
	}
}

func TestVersion2IgnoresWhatLiesBehindTheLastEntryOfASegment(t *testing.T) {
	r := queueRig(t, 2).publish(smallBody, smallBody)
	last := r.bytes(QueueDir("q") + "/0.qi")[segment2Head+entry2:]
	require.NoError(t, r.file("0.qi").AppendBytes(last))
	r.kill()
	require.Equal(t, 2, r.q().Len())
}

func TestVersion2FindsSegmentsByTheirIndexFilesAlone(t *testing.T) {
	r := queueRig(t, 2).publish(smallBody, smallBody, smallBody, smallBody, smallBody)
	require.Equal(t, 1, r.disk().Corrupt("1.qi", sim.DamageDelete, 0, 0))
	r.kill()
	require.Equal(t, "1r 2r 5r", r.show(r.q()))
	require.NotNil(t, r.file("1.qs"), "bodies without an index stay on the disk")
}

func TestVersion2HandsOutNothingOfABodyThatItCannotRead(t *testing.T) {
	r := queueRig(t, 2).publish(smallBody)
	r.stop()
	r.disk().Fail(sim.OpRead, "", 100)
	r.do(func(_ *Vhost, q *Queue) {
		_, ok := q.Fetch(true)
		require.False(t, ok)
		_, ok = q.Held(0)
		require.False(t, ok)
	})
}

func TestVersion2IsNotTakenForVersion1IfItsStubCannotBeRead(t *testing.T) {
	r := queueRig(t, 2).publish(smallBody, sharedBody)
	r.do(func(_ *Vhost, q *Queue) { q.Abandon() })
	fault := r.disk().Fail(sim.OpRead, stubName, 100)
	require.ErrorIs(t, r.reopen(), sim.ErrIO)
	r.disk().Undo(fault)
	require.NoError(t, r.reopen())
	require.Equal(t, "1r 2r", r.show(r.q()))
}

func TestRecoveryTermsThatCannotBeReadOrRemovedForGoodMakeNoStopLookClean(t *testing.T) {
	for _, c := range []struct {
		op   sim.DiskOps
		path string
	}{{sim.OpRead, termsName}, {sim.OpSync, Base}} {
		r := queueRig(t, 2).publish(smallBody)
		r.do(func(v *Vhost, _ *Queue) { require.NoError(t, v.Stop()) })
		fault := r.disk().Fail(c.op, c.path, 100)
		r.kill()
		r.disk().Undo(fault)
		require.Equal(t, "1r", r.show(r.q()), c.path)
		r.kill()
		require.Equal(t, "1r", r.show(r.q()), c.path)
	}
}
