package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow AbstractFetcherThread (processFetchRequest, getOffsetTruncationState, fetchOffsetAndTruncate),
// ReplicaFetcherThread.processPartitionData and RemoteLeaderEndPoint.buildFetch of Kafka 3.9.

// following follows broker 0 in that many partitions, in epoch 5. Its first fetch is under way.
func following(t *testing.T, rules Rules, partitions int32) *desk {
	d := newDesk(t, rules)
	var states []wire.PartitionState
	for n := range partitions {
		states = append(states, state(n, 0, 5))
	}
	d.tell(states...)
	d.forget()
	return d
}

// deposed has led that many partitions and written a record in each of these epochs, none of them committed. It follows broker 0 in epoch 5.
func deposed(t *testing.T, rules Rules, partitions int32, epochs ...int32) *desk {
	d := newDesk(t, rules)
	var states []wire.PartitionState
	for n := range partitions {
		for _, epoch := range epochs {
			d.tell(state(n, 1, epoch, 1, 0))
			d.produce(0, 0, n)
		}
		states = append(states, state(n, 0, 5))
	}
	d.forget()
	d.tell(states...)
	return d
}

func (d *desk) answer(parts ...wire.FetchResult) {
	d.fetcher.Answer(&wire.FetchResponse{SessionID: 9, Parts: parts})
}

func failure(partition int32, e wire.Error) wire.FetchResult {
	return wire.FetchResult{TopicPartition: part(partition), Err: e}
}

// records appends a batch to the other leader's log, and returns it as the result of a fetch of partition 0.
func (d *desk) records(n int, hw int64) wire.FetchResult {
	info, err := d.source.AppendAsLeader(d.batch(n), 5, d.Wall())
	require.NoError(d.t, err)
	got, err := d.source.Read(info.First, 1<<20, d.source.End(), true, nil)
	require.NoError(d.t, err)
	return wire.FetchResult{TopicPartition: tp0, Refs: got.Refs, Bytes: int32(got.Bytes), HW: hw}
}

func TestPartitionsAreSpreadOverTheFetchers(t *testing.T) {
	d := newDesk(t, Rules{})
	d.m.cfg.Fetchers = 2
	d.tell(state(0, 0, 1), state(1, 0, 1), state(2, 0, 1))
	d.said("leader 0", "fetch 0@0 2@0", "fetch 1@0")
}

func TestFetcherWithoutPartitionsClosesItsConnectionOnce(t *testing.T) {
	d := following(t, Rules{}, 1)
	d.tell(state(0, 1, 6, 1))
	d.fetcher.Answer(&wire.FetchResponse{})
	d.tell(state(0, 1, 7, 1))
	d.said("leader 0", "close")

	d = following(t, Rules{}, 1)
	d.answer(failure(0, wire.FencedLeaderEpoch))
	d.fetcher.forgotten = nil // as after a later fetch of other partitions
	d.tell(state(0, 1, 6, 1))
	d.said("leader 0", "close")
}

func TestEachPartitionBacksOffForItsOwnTime(t *testing.T) {
	d := following(t, Rules{}, 2)
	d.answer(failure(0, wire.NotLeaderOrFollower))
	d.said("leader 0", "fetch forget 0")
	d.pass(d.m.cfg.FetchBackoff / 2)
	d.answer(failure(0, wire.NotLeaderOrFollower), failure(1, wire.NotLeaderOrFollower))
	d.pass(d.m.cfg.FetchBackoff / 2)
	d.said("leader 0", "fetch 0@0 forget 1")
	d.answer()
	d.said("leader 0", "fetch")
}

func TestLostConnectionDelaysAllPartitionsButFencedOnesStayOut(t *testing.T) {
	d := following(t, Rules{}, 2)
	d.answer(failure(1, wire.FencedLeaderEpoch))
	d.forget()
	d.fetcher.Failed()
	d.pass(d.m.cfg.FetchBackoff / 2)
	d.fetcher.Failed()
	d.answer(d.records(1, 0))
	d.said("leader 0")
	d.pass(d.m.cfg.FetchBackoff / 2)
	d.said("leader 0", "fetch 0@0")
	require.Zero(t, d.fetcher.req.SessionID)
}

func TestErrorOfTheSessionBeginsAFullFetch(t *testing.T) {
	d := following(t, Rules{}, 3)
	d.answer(failure(1, wire.NotLeaderOrFollower), failure(2, wire.FencedLeaderEpoch))
	d.forget()
	d.fetcher.Answer(&wire.FetchResponse{Err: wire.FetchSessionIDNotFound})
	d.said("leader 0", "fetch 0@0")
}

func TestRecordsFromAFormerLeaderAreDropped(t *testing.T) {
	d := following(t, Rules{}, 1)
	old := d.fetcher
	d.tell(state(0, 2, 6))
	old.Answer(&wire.FetchResponse{Parts: []wire.FetchResult{failure(9, wire.None), d.records(1, 0)}})
	require.Zero(t, d.p().LEO())
}

func TestDamagedBatchIsFetchedAgainAndReportedOnce(t *testing.T) {
	d := following(t, Rules{}, 1)
	require.NoError(t, d.fetcher.corrupt(d.p(), log.ErrCorruptMessage))
	d.said("event", "replica-stuck")
	require.NoError(t, d.fetcher.corrupt(d.p(), log.ErrInvalidRecord))
	d.said("event")
	require.True(t, d.p().BackingOff())
}

// overlapping has one record of its own, and has been sent a batch of two records that begins at the same offset.
func overlapping(t *testing.T, rules Rules) *desk {
	d := leading(t, rules, 1)
	d.write(1)
	d.tell(state(0, 0, 5))
	d.forget()
	d.answer(d.records(2, 0))
	return d
}

func TestBatchThatOverlapsTheLogFailsThePartitionUntilTheNextEpoch(t *testing.T) {
	d := overlapping(t, Rules{})
	d.pass(sim.Minute)
	d.tell(state(1, 0, 5))
	d.said("leader 0", "fetch 1@0 forget 0")
	d.tell(state(0, 0, 6))
	d.answer()
	d.said("leader 0", "fetch 0@1")
}

// KAFKA-7164: the fetcher goes on where it is. It learns of the epoch only in versions whose fetches carry it.
func TestNewEpochOfTheSameLeaderResumesAFailedPartitionOnlyWithFetchEpochs(t *testing.T) {
	for _, noEpochs := range []bool{false, true} {
		d := overlapping(t, Rules{SkipSameLeader: true, NoFetchEpochs: noEpochs})
		require.True(t, d.p().fetch.failed)
		d.tell(state(0, 0, 6))
		require.Equal(t, noEpochs, d.p().fetch.failed)
	}
}

// This is mqsim's own simplification: up to 0.10 a follower takes single records.
func TestBatchThatOverlapsTheLogCutsItInVersionsWithoutEpochs(t *testing.T) {
	require.Zero(t, overlapping(t, Rules{Truncation: TruncateToHW}).p().LEO())
}

func TestEmptyFollowerTakesTheWholeBatchInWhichTheLeadersLogStarts(t *testing.T) {
	d := following(t, Rules{}, 1)
	d.answer(failure(0, wire.OffsetOutOfRange))
	d.offsetIs(3, wire.None)
	d.offsetIs(1, wire.None)
	r := d.records(3, 3)
	r.LogStart = 1
	d.answer(r)
	require.Equal(t, []int64{1, 3, 3}, []int64{d.p().Log.Start(), d.p().HW(), d.p().LEO()})
}

func TestFollowerThrottlesOnlyWhileItIsBelowTheHighWatermark(t *testing.T) {
	d := following(t, Rules{}, 1)
	d.answer(d.records(50, 99)) // before the throttle, so that it does not count
	d.topic.FollowerThrottle = Throttle{Rate: 20, Replicas: "*"}
	d.m.Reconfigure()
	d.answer(d.records(1, 99))
	d.answer(d.records(50, 101))
	d.said("leader 0", "fetch 0@50", "fetch 0@51", "fetch 0@101")
	d.answer(d.records(1, 999))
	d.pass(10 * sim.Second)
	d.said("leader 0")
	d.pass(3 * sim.Second)
	d.said("leader 0", "fetch 0@102 forget 0")
}

func TestLogWithoutEpochsIsCutToItsHighWatermark(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.write(1)
	*d.p().Log.Epochs() = log.EpochCache{}
	d.tell(state(0, 0, 5))
	d.said("leader 0", "fetch 0@0")
}

func (d *desk) epochEnds(parts ...wire.EpochResult) {
	d.fetcher.Answer(&wire.OffsetsForLeaderEpochResponse{Parts: parts})
}

func epochEnd(partition, epoch int32, end int64) wire.EpochResult {
	return wire.EpochResult{TopicPartition: part(partition), LeaderEpoch: epoch, EndOffset: end}
}

var kip279 = Rules{Truncation: TruncateKIP279}

func TestFollowerAsksAgainUntilItKnowsTheLeadersEpoch(t *testing.T) {
	d := deposed(t, kip279, 1, 1, 1, 3)
	d.epochEnds(epochEnd(0, 2, 1))
	d.epochEnds(epochEnd(0, 1, 1))
	d.said("leader 0", "epochs 0@3", "epochs 0@1", "fetch 0@1")

	d = deposed(t, kip279, 1, 1, 1)
	d.epochEnds(epochEnd(0, 4, 1)) // later than all that it has
	d.said("leader 0", "epochs 0@1", "fetch 0@1")
}

func TestLeaderWithoutTheEpochMeansTheHighWatermark(t *testing.T) {
	// The log ends at 2, with the high watermark at 1. The leader answers with no epoch and this end offset; want is the log end afterwards.
	for _, c := range []struct {
		rules     Rules
		end, want int64
		defect    string
	}{
		{rules: kip279, end: -1, want: 1, defect: ""},
		{rules: Rules{Truncation: TruncateKIP279, NoEpochOnBecomeLeader: true}, end: -1, want: 1, defect: "no-epoch-on-become-leader"},
		{rules: kip279, end: 0, want: 0, defect: "truncate-kip101"},
	} {
		d := deposed(t, c.rules, 1, 1, 1)
		d.p().setHW(1)
		d.epochEnds(epochEnd(0, -1, c.end))
		require.Equal(t, c.want, d.p().LEO())
		require.Equal(t, c.defect, d.facts.defect)
	}
}

func TestPartitionIsNotFetchedBeforeItsEpochIsSettled(t *testing.T) {
	d := deposed(t, kip279, 3, 1)
	d.forget()
	d.epochEnds(epochEnd(0, 1, 1), wire.EpochResult{TopicPartition: part(1), Err: wire.NotLeaderOrFollower},
		wire.EpochResult{TopicPartition: part(2), Err: wire.FencedLeaderEpoch})
	d.said("leader 0", "fetch 0@1")
	d.pass(d.m.cfg.FetchBackoff)
	d.answer()
	d.said("leader 0", "epochs 1@1")
}

func TestEndOfAnEpochFromAnEarlierLeadershipIsIgnored(t *testing.T) {
	for _, leader := range []int32{0, 1, 2} {
		d := deposed(t, kip279, 1, 1)
		old := d.fetcher
		d.tell(state(0, leader, 6, 1, 0))
		old.Answer(&wire.OffsetsForLeaderEpochResponse{Parts: []wire.EpochResult{epochEnd(9, 1, 0), epochEnd(0, 1, 0)}})
		require.Equal(t, int64(1), d.p().LEO())
	}
}

func TestLeaderOfKIP101KnowsNoEpochBeforeItsFirst(t *testing.T) {
	d := leading(t, Rules{Truncation: TruncateKIP101}, 1)
	d.write(1)
	d.tell(state(0, 1, 3, 1))
	// The end offsets of the epochs 0, 1 and 2. The only record is of epoch 1.
	for epoch, want := range []int64{-1, 1, 1} {
		resp := d.m.OffsetsForLeaderEpoch(&wire.OffsetsForLeaderEpochRequest{
			Parts: []wire.EpochPart{{TopicPartition: tp0, CurrentLeaderEpoch: -1, LeaderEpoch: int32(epoch)}},
		})
		require.Equal(t, epochEnd(0, -1, want), resp.Parts[0])
	}
	_, end := following(t, Rules{Truncation: TruncateKIP101}, 1).p().endOfEpoch(0)
	require.Equal(t, int64(-1), end)
}

func (d *desk) offsetIs(offset int64, e wire.Error) {
	d.fetcher.Answer(&wire.ListOffsetsResponse{Parts: []wire.ListOffsetsResult{{TopicPartition: tp0, Offset: offset, Err: e}}})
}

func TestFollowerOutOfRangeStartsOverOnlyBelowTheLeadersStart(t *testing.T) {
	// The follower's log ends at 2. The map is from the leader's log start offset to the follower's afterwards.
	for start, want := range map[int64]int64{2: 0, 7: 7} { //mqsim:unordered each on its own
		d := deposed(t, Rules{}, 1, 1, 1)
		d.answer(failure(0, wire.OffsetOutOfRange))
		d.offsetIs(9, wire.None)
		d.offsetIs(start, wire.None)
		require.Equal(t, []int64{want, start}, []int64{d.p().Log.Start(), d.p().LEO()})
	}
}

func TestFollowerOutOfRangeKeepsItsLogWithoutAValidAnswer(t *testing.T) {
	for _, what := range []func(*desk){
		func(d *desk) { d.offsetIs(0, wire.NotLeaderOrFollower) },
		func(d *desk) { d.fetcher.Answer(&wire.ListOffsetsResponse{}) },
		func(d *desk) { d.tell(state(0, 0, 6)); d.offsetIs(0, wire.None) },
	} {
		d := deposed(t, Rules{}, 1, 1)
		d.answer(failure(0, wire.OffsetOutOfRange))
		what(d)
		require.Equal(t, int64(1), d.p().LEO())
	}
}

func TestFollowerAheadOfAnUncleanLeaderTruncatesInAnyVersion(t *testing.T) {
	d := deposed(t, Rules{ExitWhenAhead: true}, 1, 1, 1)
	d.topic.Unclean = true
	d.m.Reconfigure()
	d.answer(failure(0, wire.OffsetOutOfRange))
	d.offsetIs(1, wire.None)
	require.Equal(t, int64(1), d.p().LEO())
}

func TestEarlierEndOfABackOffReplacesTheTimer(t *testing.T) {
	d := following(t, Rules{}, 1)
	d.answer(failure(0, wire.NotLeaderOrFollower))
	timers := len(d.s.timers)
	d.fetcher.run()
	require.Len(t, d.s.timers, timers)
	d.m.cfg.FetchBackoff /= 2
	d.tell(state(1, 0, 5))
	d.answer(failure(1, wire.NotLeaderOrFollower))
	d.forget()
	d.pass(d.m.cfg.FetchBackoff)
	d.said("leader 0", "fetch 1@0 forget 1")
}

func TestLostConnectionIsNotRetriedAtOnce(t *testing.T) {
	d := following(t, Rules{}, 2)
	d.fetcher.Failed()
	d.tell(state(2, 0, 5))
	d.said("leader 0", "fetch 2@0")
}

func TestOtherErrorsOfTheLogAreNoDamage(t *testing.T) {
	d := following(t, Rules{}, 1)
	require.ErrorIs(t, d.fetcher.corrupt(d.p(), log.ErrStorage), log.ErrStorage)
}

func TestOnlyTheSameLeaderIsFollowedOnWithoutTruncating(t *testing.T) {
	d := following(t, Rules{SkipSameLeader: true}, 1)
	d.tell(state(0, 2, 6))
	d.said("leader 2", "fetch 0@0")
	d.stop(6, false)
	d.answer()
	d.forget()
	d.tell(state(0, 2, 7))
	d.said("leader 2", "fetch 0@0")
}

// throttled follows that many partitions, and has just received more of partition 0 than its throttle allows.
func throttled(t *testing.T, partitions int32, backoff sim.Time) *desk {
	d := following(t, Rules{}, partitions)
	d.m.cfg.FetchBackoff = backoff
	d.topic.FollowerThrottle = Throttle{Rate: 1, Replicas: "0:1"}
	d.m.Reconfigure()
	d.answer(d.records(1, 99))
	return d
}

func TestThrottleWithoutBackoffLetsTimePass(t *testing.T) {
	d := throttled(t, 1, 0)
	for _, timer := range d.s.timers {
		require.GreaterOrEqual(t, timer.at-d.s.now, sim.Millisecond)
	}
	require.NotEmpty(t, d.s.timers)
}

func TestFetchesOfOtherPartitionsDoNotProlongAThrottle(t *testing.T) {
	d := throttled(t, 2, sim.Second)
	d.pass(sim.Second / 2)
	d.answer()
	d.said("leader 0", "fetch forget 0", "fetch")
	d.topic.FollowerThrottle = Throttle{}
	d.m.Reconfigure()
	d.pass(sim.Second / 2)
	d.answer()
	d.said("leader 0", "fetch 0@1")
}

func TestThrottleHoldsWithoutABackoff(t *testing.T) {
	throttled(t, 1, 0).said("leader 0")
}

func TestTruncationThatRemovesNothingIsNotReported(t *testing.T) {
	d := deposed(t, kip279, 1, 1)
	d.epochEnds(epochEnd(0, -1, 1))
	d.said("event")
	require.Empty(t, d.facts.defect)
}
