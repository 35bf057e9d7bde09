package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow ReplicaManager.fetchMessages and readFromLog, Partition.fetchRecords, DelayedFetch.tryComplete and
// CachedPartition.maybeUpdateResponseData of Kafka 3.9. Prompt is mqsim's own.

func TestFetchOutOfItsSessionsOrderIsRefused(t *testing.T) {
	d := leading(t, Rules{}, 1)
	c := d.client(consumer).fetch(0)
	c.req.SessionEpoch++
	c.fetch()
	d.said("consumer", "hw 0", "INVALID_FETCH_SESSION_EPOCH")
}

func TestSessionWithoutPartitionsDoesNotWait(t *testing.T) {
	d := leading(t, Rules{}, 1)
	c := d.client(consumer).fetch(0).waiting(sim.Second)
	c.req.Forgotten = []wire.TopicPartition{tp0, part(9)}
	c.fetch()
	d.said("consumer", "hw 0", "nothing new")
}

func TestSessionRepeatsRecordsAndErrorsAndTellsOfMarksOnce(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.write(1)
	c := d.client(consumer).fetch(0).fetch().fetch(1).fetch()
	d.said("consumer", "hw 1, 0-0 e1", "hw 1, 0-0 e1", "nothing new", "nothing new")
	d.m.DeleteRecords(&wire.DeleteRecordsRequest{Parts: []wire.LogStart{{TopicPartition: tp0, Offset: 1}}})
	c.fetch().fetch(0).fetch()
	d.said("consumer", "hw 1", "OFFSET_OUT_OF_RANGE", "OFFSET_OUT_OF_RANGE")
	d.client(0).fetch(0)
	d.said("controller")
}

func TestFetchWaitsForMinBytesOrItsOwnDeadline(t *testing.T) {
	d := leading(t, Rules{}, 1)
	size := d.client(consumer)
	d.write(1)
	c := d.client(consumer).waiting(9 * sim.Second)
	c.req.MinBytes = 2 * size.fetch(0).last.Parts[0].Bytes
	d.forget()
	c.fetch(0)
	d.said("consumer")
	d.write(1)
	d.said("consumer", "hw 2, 0-0 e1, 1-1 e1")
	c.waiting(sim.Second).fetch(2)
	d.pass(sim.Second)
	d.said("consumer", "nothing new")
	c.waiting(10 * sim.Second).fetch()
	d.pass(9 * sim.Second)
	d.said("consumer")
	d.write(2)
	c.waiting(3 * sim.Second).fetch(4)
	d.forget()
	d.pass(2 * sim.Second)
	d.said("consumer")
	d.pass(sim.Second)
	d.said("consumer", "nothing new")
}

func TestFirstBatchIsSentWhateverTheSizeLimits(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.tell(state(1, 1, 1, 1))
	d.produce(0, 0, 0, 0, 1)
	size := d.client(consumer).fetch(1).last.Parts[0].Bytes
	for _, c := range []struct {
		response, partition int32 // limits in bytes
		want                string
	}{
		{response: 0, partition: 0, want: "hw 2, 0-0 e1; hw 1"},
		{response: 2 * size, partition: 9 * size, want: "hw 2, 0-0 e1, 1-1 e1; hw 1"},
		{response: 9 * size, partition: size, want: "hw 2, 0-0 e1; hw 1, 0-0 e1"},
	} {
		d.forget()
		f := d.client(consumer)
		f.req.MaxBytes, f.part.MaxBytes = c.response, c.partition
		f.fetch(0, 0)
		d.said("consumer", c.want)
	}
}

func TestPartitionThatDidNotFitIsFirstInTheNextResponse(t *testing.T) {
	d := leading(t, Rules{}, 1)
	for partition := range int32(3) {
		d.tell(state(partition+1, 1, 1, 1))
	}
	d.produce(0, 0, 0, 2, 3)
	size := d.client(consumer).fetch(0).last.Parts[0].Bytes
	c := d.client(consumer)
	c.req.MaxBytes = 2 * size
	c.fetch(0, 0, 0, 0) // the records of 0 and 2 fit, and 1 has none
	d.produce(0, 0, 1)
	c.fetch(1)
	require.EqualValues(t, 3, c.last.Parts[0].Partition)
	require.Positive(t, c.last.Parts[0].Bytes)
}

func TestReadCommittedEndsAtTheOpenTransactionAndNamesAbortedOnes(t *testing.T) {
	d := leading(t, Rules{}, 1)
	for producer := range int64(3) {
		d.m.AppendInTxn(tp0, d.builder(1).BuildTransactional(producer, 0, 0), sim.Minute, d.done)
	}
	d.endTransaction(tp0, 0, false)
	d.endTransaction(tp0, 1, false)
	c := d.client(consumer)
	c.req.Committed = true
	c.fetch(0)
	d.said("consumer", "hw 5, 0-0 e1, 1-1 e1")
	require.Equal(t, []wire.AbortedTxn{{ProducerID: 0, First: 0}, {ProducerID: 1, First: 1}}, c.last.Parts[0].Note.Aborted)
	require.Equal(t, int64(2), d.facts.consumed)
	require.Nil(t, d.client(consumer).fetch(0).last.Parts[0].Note)
	d.write(1)
	d.client(0).fetch(0)
	require.Equal(t, int64(5), d.facts.consumed, "a follower consumes nothing")
}

func TestWhoMayFetchFromAFollower(t *testing.T) {
	const refused = "NOT_LEADER_OR_FOLLOWER, try 0, address of 0"
	for leaderOnly, want := range map[bool]string{false: "hw 0", true: refused} { //mqsim:unordered each on its own
		d := newDesk(t, Rules{LeaderReadsOnly: leaderOnly})
		d.tell(state(0, 0, 1))
		d.client(consumer).fetch(0)
		d.said("consumer", want)
		d.client(0).fetch(0)
		d.said("follower 0", refused)
	}
}

func TestOnlyItsReplicasFetchFromALeader(t *testing.T) {
	d, st := newDesk(t, Rules{LeaderReadsOnly: true}), state(0, 1, 1, 1)
	d.tell(st)
	f := d.client(0).fetch(0)
	st.Replicas, st.PartitionEpoch = []int32{1, 2}, 11
	d.m.ApplyDelta([]wire.PartitionState{st}, false)
	d.write(1)
	f.fetch()
	d.said("follower 0", "hw 0", "NOT_LEADER_OR_FOLLOWER, try 1, address of 1")
	d.client(consumer).fetch(1)
	d.said("consumer", "hw 1")
}

func TestFetchOfAnotherEpochIsRefused(t *testing.T) {
	// The index is the fetch's leader epoch; the leader's is 1.
	for epoch, want := range []string{"FENCED_LEADER_EPOCH, try 1, address of 1", "hw 0", "UNKNOWN_LEADER_EPOCH"} {
		d := leading(t, Rules{}, 1)
		c := d.client(consumer)
		c.part.CurrentLeaderEpoch = int32(epoch)
		c.fetch(0)
		d.said("consumer", want)
	}
}

func TestFormerLeaderRefusesItsFollowersThoughTheyNameNoEpoch(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	f := d.client(0)
	f.part.CurrentLeaderEpoch = -1
	f.fetch(0).waiting(sim.Second).fetch()
	d.tell(state(0, 2, 2))
	d.said("follower 0", "hw 0", "NOT_LEADER_OR_FOLLOWER, try 2, address of 2")
}

func TestReplicaWithoutARoleServesNobody(t *testing.T) {
	d := newDesk(t, Rules{})
	d.dead[0] = true
	d.tell(state(0, 0, 1))
	d.client(consumer).fetch(0)
	d.said("consumer", "NOT_LEADER_OR_FOLLOWER")

	d = newDesk(t, Rules{HWNotSaved: true}) // it does not even open the log
	d.dead[0] = true
	d.tell(state(0, 0, 1))
	d.client(consumer).fetch(0)
	d.m.CheckpointHW()
	d.said("consumer", "UNKNOWN_TOPIC_OR_PARTITION")
}

func TestLeaderSendsConsumersToAFollowerInTheirRack(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.m.cfg.Rack = func(broker int32) string { return []string{"a", "b", "b"}[broker] }
	c := d.client(consumer).fetch(0)
	f := d.client(0)
	f.req.Rack = "a"
	f.fetch(0).fetch(0)
	d.said("follower 0", "hw 0", "nothing new")
	d.write(1)
	f.fetch(1)
	c.req.Rack = "b"
	require.Nil(t, c.fetch().last.Parts[0].Note)
	c.req.Rack = "a"
	require.Equal(t, &wire.FetchNote{HintLeader: -1, ReadReplica: 0}, c.fetch().last.Parts[0].Note)
	require.Empty(t, c.last.Nodes)
}

func TestFollowerBeyondTheLogEndOrInAnotherEpochDiverges(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.write(2)
	for _, c := range []struct {
		epoch  int32
		offset int64
		want   string
	}{
		{epoch: 1, offset: 2, want: "hw 2"},
		{epoch: 1, offset: 3, want: "hw 2, diverging epoch 1 end 2"},
		{epoch: 2, offset: 1, want: "OFFSET_OUT_OF_RANGE"},
	} {
		f := d.client(2)
		f.part.LastFetchedEpoch = c.epoch
		f.fetch(c.offset)
		d.said("follower 2", c.want)
	}
}

func TestHighWatermarkWakesFollowersOnlyIn24And25(t *testing.T) {
	for wakes, want := range map[bool][]string{true: {"hw 1"}, false: nil} { //mqsim:unordered each on its own
		d := leading(t, Rules{HWWakesFollowers: wakes}, 1, 0, 2)
		d.write(1)
		d.client(0).waiting(sim.Second).fetch(1)
		d.said("follower 0")
		d.client(2).fetch(1)
		d.said("follower 0", want...)
	}
}

func TestHighWatermarkEndsAParkedFetchOfAnOldEpoch(t *testing.T) {
	d := newDesk(t, Rules{})
	d.tell(state(0, 1, 0, 1, 0, 2))
	d.write(1)
	d.client(0).waiting(sim.Second).fetch(1)
	d.client(2).fetch(1)
	d.tell(state(0, 1, 1, 1, 0, 2))
	d.said("follower 0")
	d.p().setHW(1)
	d.m.flush()
	d.said("follower 0", "FENCED_LEADER_EPOCH, try 1, address of 1")
}

func TestAppendWakesAParkedFollower(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.client(0).waiting(sim.Second).fetch(0)
	d.write(1)
	d.said("follower 0", "hw 0, 0-0 e1")
}

func TestLeaderThrottlesOnlyFollowersOutsideTheISR(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.write(1)
	d.client(0).fetch(1).fetch(0) // before the throttle, so that it does not count
	d.topic.LeaderThrottle = Throttle{Rate: 1, Replicas: "*"}
	d.m.Reconfigure()
	d.client(consumer).fetch(0)
	require.False(t, d.p().Throttled())
	d.client(0).fetch(0).fetch(0)
	require.True(t, d.p().Throttled())
	d.said("follower 0", "hw 0", "hw 1, 0-0 e1", "hw 1, 0-0 e1", "hw 1, 0-0 e1")
	f := d.client(2).fetch(0).fetch()
	d.pass(11 * sim.Second)
	f.fetch()
	d.said("follower 2", "hw 1", "nothing new", "hw 1, 0-0 e1")
}

func TestUnreadableLogIsAnErrorOfTheFetch(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.client(consumer).fetch(0)
	for err, want := range map[error]wire.Error{ //mqsim:unordered each on its own
		log.ErrOffsetOutOfRange: wire.OffsetOutOfRange, log.ErrCorruptMessage: wire.CorruptMessage, log.ErrStorage: wire.KafkaStorageError,
	} {
		var r wire.FetchResult
		d.p().subs[0].unreadable(&r, err)
		require.Equal(t, want, r.Err)
	}
}

func TestPromptBrokerDoesNotLetAConsumerWaitWhileMoreIsThere(t *testing.T) {
	for _, c := range []struct {
		prompt   bool
		records  int
		minBytes int32
		answered bool
	}{
		{prompt: true, records: 2, minBytes: 100, answered: true}, // only one batch fits into 100 bytes
		{prompt: false, records: 2, minBytes: 100, answered: false},
		{prompt: true, records: 1, minBytes: 100, answered: false}, // nothing more is there
		{prompt: true, records: 2, minBytes: 101, answered: false}, // more than the partition may return
	} {
		d := leading(t, Rules{}, 1)
		d.m.cfg.Prompt = &c.prompt
		d.write(c.records)
		f := d.client(consumer).waiting(sim.Second)
		f.req.MinBytes, f.part.MaxBytes = c.minBytes, 100
		require.Equal(t, c.answered, f.fetch(0).last != nil, "%+v", c)
	}
}

func TestErrorOfOnePartitionEndsTheWaitForAll(t *testing.T) {
	d := newDesk(t, Rules{})
	d.tell(state(1, 1, 1, 1))
	d.produce(0, 0, 1)
	c := d.client(consumer).waiting(sim.Second)
	c.req.MinBytes = 1 << 20
	c.fetch(0, 0)
	d.said("consumer", "UNKNOWN_TOPIC_OR_PARTITION; hw 1, 0-0 e1")
}

func TestSessionDoesNotRepeatAnEntryWhoseMarksAreKnown(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	follower, reader := d.client(0), d.client(consumer)
	for range 2 {
		follower.fetch(0)
		reader.fetch(0)
		for _, f := range d.p().subs {
			require.False(t, f.dirty, "an idle partition costs a session nothing")
		}
	}
}

func TestFollowerBelowTheLogStartIsNotNoted(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.write(2)
	require.NoError(t, d.p().Log.AdvanceStart(1))
	d.client(0).fetch(0)
	require.True(t, d.p().Unheard(0))
}

func TestLeaderSendsANewConsumerToAFollowerInItsRack(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.m.cfg.Rack = func(broker int32) string { return []string{"a", "b", "b"}[broker] }
	d.write(1)
	d.client(0).fetch(1)
	c := d.client(consumer)
	c.req.Rack = "a"
	require.Len(t, c.fetch(0).last.Parts, 1, "and sends no records")
}

func TestFormerLeaderRefusesAFollowerThatKnowsTheNewEpoch(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	f := d.client(0).fetch(0)
	d.tell(state(0, 2, 2))
	d.p().subs[0].epoch = 2
	f.fetch()
	d.said("follower 0", "hw 0", "NOT_LEADER_OR_FOLLOWER, try 2, address of 2")
}

func TestListOffsetsIsFencedByTheLeaderEpoch(t *testing.T) {
	resp := leading(t, Rules{}, 1).m.ListOffsets(&wire.ListOffsetsRequest{Parts: []wire.ListOffsetsPart{{TopicPartition: tp0}}})
	require.Equal(t, wire.FencedLeaderEpoch, resp.Parts[0].Err)
}

func TestPromptLeaderCallsFollowersToItsFirstRecord(t *testing.T) {
	d, prompt := leading(t, Rules{}, 1, 0), true
	d.m.cfg.Prompt = &prompt
	d.client(0).waiting(sim.Second).fetch(0) // it does not know partition 1 yet
	d.tell(state(1, 1, 1, 1, 0))
	d.produce(0, 0, 1)
	d.said("follower 0", "hw 0")
}

func TestPartitionWhoseBatchDoesNotFitIsNotConsumed(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.tell(state(1, 1, 1, 1))
	d.produce(0, 0, 0, 1)
	c := d.client(consumer)
	c.part.MaxBytes = 1
	c.fetch(0, 0)
	d.said("consumer", "hw 1, 0-0 e1; hw 1")
	require.Equal(t, int64(1), d.facts.consumed, "of partition 0")
}

// reentrant calls the manager again while a parked fetch is being completed, as a log directory does when the read fails.
type reentrant struct {
	*desk
	once func()
}

func (p *reentrant) Reply(c *sim.Conn, m wire.Response) {
	p.desk.Reply(c, m)
	if run := p.once; run != nil {
		p.once = nil
		run()
	}
}

func TestParkedFetchesAreCompletedOneAfterAnother(t *testing.T) {
	d := leading(t, Rules{}, 1, 0, 2)
	d.client(0).waiting(sim.Second).fetch(0)
	d.client(2).waiting(sim.Second).fetch(0)
	d.m.env = &reentrant{d, func() { d.write(2) }}
	d.write(1)
	d.said("follower 2", "hw 0, 0-0 e1, 1-1 e1, 2-2 e1")
}
