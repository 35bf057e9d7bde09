package replica

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow ReplicaManager.appendRecords, Partition.appendRecordsToLeader and checkEnoughReplicasReachOffset,
// and DelayedProduce.tryComplete of Kafka 3.9.

func TestAcksIsZeroOneOrAll(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.produce(2, 0, 0)
	d.produce(-2, 0, 0)
	d.said("producer", "INVALID_REQUIRED_ACKS -1", "INVALID_REQUIRED_ACKS -1")
}

func TestAcksZeroLearnsOfAnErrorByTheClosedConnection(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.produce(0, 0, 0)
	d.said("producer")
	d.produce(0, 0, 0, 9)
	d.said("producer", "close")
}

func TestMissingReplicaNamesTheLeaderThatTheMetadataHave(t *testing.T) {
	for _, c := range []struct {
		known        int32 // the leader in the metadata cache of broker 1
		rules        Rules
		want, suffix string
	}{
		{-1, Rules{}, "UNKNOWN_TOPIC_OR_PARTITION", ""},
		{1, Rules{}, "UNKNOWN_TOPIC_OR_PARTITION", ""},
		{0, Rules{}, "NOT_LEADER_OR_FOLLOWER", ", try 0, address of 0"},
		{0, Rules{NoLeaderHints: true}, "NOT_LEADER_OR_FOLLOWER", ""},
	} {
		d := newDesk(t, c.rules)
		d.known = c.known
		d.produce(1, 0, 0)
		d.said("producer", c.want+" -1"+c.suffix)
		d.client(consumer).fetch(0)
		d.said("consumer", c.want)
		_, e := d.m.leading(wire.TopicPartition{Topic: "elsewhere"}, -1) // for ListOffsets, DeleteRecords and OffsetsForLeaderEpoch
		require.Equal(t, c.want, e.String())
	}
}

func TestFollowerSendsProducersToItsLeader(t *testing.T) {
	d := newDesk(t, Rules{})
	d.tell(state(0, 0, 1), state(1, 0, 1))
	d.produce(1, 0, 0, 1)
	d.said("producer", "NOT_LEADER_OR_FOLLOWER -1, try 0; NOT_LEADER_OR_FOLLOWER -1, try 0, address of 0")
}

func TestEachRefusalOfTheLogHasItsErrorCode(t *testing.T) {
	d := newDesk(t, Rules{})
	for err, want := range map[error]wire.Error{ //mqsim:unordered each on its own
		log.ErrCorruptMessage: wire.CorruptMessage, log.ErrInvalidRecord: wire.InvalidRecord,
		log.ErrRecordTooLarge: wire.MessageTooLarge, log.ErrBatchTooLarge: wire.RecordListTooLarge,
		log.ErrOutOfOrderSequence: wire.OutOfOrderSequenceNumber, log.ErrUnknownProducerID: wire.UnknownProducerID,
		log.ErrInvalidProducerEpoch: wire.InvalidProducerEpoch, log.ErrCoordinatorFenced: wire.TransactionCoordinatorFenced,
		log.ErrStorage: wire.KafkaStorageError,
	} {
		require.Equal(t, want, d.m.appendError(err))
	}
	require.Empty(t, d.s.out.String())
	d.m.appendError(log.ErrUnexpectedOffset)
	require.Equal(t, "halt\n", d.s.out.String())
}

func TestResponseHasTheAppendTimeIfTheTopicUsesIt(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.topic.Log.AppendTime = true
	d.m.Reconfigure()
	var resp wire.ProduceResponse
	d.m.Produce(nil, &wire.ProduceRequest{Acks: 1, Room: &resp, Parts: []wire.ProducePart{{TopicPartition: tp0, Batch: d.batch(1)}}})
	require.Equal(t, d.Wall(), resp.Parts[0].AppendTime)
}

func TestAcksAllWaitsForEachRecordAndEachPartition(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.tell(state(1, 1, 1, 1))
	d.produce(-1, sim.Minute, 1, 0)
	d.produce(-1, sim.Minute, 0)
	d.said("producer")
	f := d.client(0).fetch(1)
	d.said("producer", "NONE 0; NONE 0")
	f.fetch(2)
	d.said("producer", "NONE 1")
}

func TestEachWaitEndsAtItsOwnTimeout(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	for _, timeout := range []sim.Time{3, 1, 2, 2} {
		d.produce(-1, timeout*sim.Second, 0)
	}
	d.pass(sim.Second)
	d.said("producer", "REQUEST_TIMED_OUT 1")
	d.pass(sim.Second)
	d.said("producer", "REQUEST_TIMED_OUT 2", "REQUEST_TIMED_OUT 3")
	d.client(0).fetch(4)
	d.said("producer", "NONE 0")
}

func TestMinISRAboveTheReplicationFactorCountsBefore37(t *testing.T) {
	for uncapped, want := range map[bool][]string{true: {"NOT_ENOUGH_REPLICAS -1"}, false: nil} { //mqsim:unordered each on its own
		d := leading(t, Rules{MinISRUncapped: uncapped}, 1, 0, 2)
		d.topic.MinISR = 4
		d.m.Reconfigure()
		d.produce(-1, sim.Minute, 0)
		d.said("producer", want...)
	}
}

func TestJoiningFollowerCountsForMinISRAfterTheAppend(t *testing.T) {
	d := leading(t, Rules{HWIgnoresMinISR: true}, 1, 0)
	d.topic.MinISR = 2
	d.m.Reconfigure()
	f := d.client(2).fetch(0)
	d.produce(-1, sim.Minute, 0)
	d.dead[0] = true
	d.change(1)
	f.fetch(1)
	d.said("producer", "NONE 0")
}

func (d *desk) done(e wire.Error, base int64) { d.s.say("coordinator: %s", fmt.Sprint(e, " ", base)) }

func TestCoordinatorsAppendLikeProducers(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.m.Append(tp0, d.batch(1), 1, sim.Minute, d.done)
	d.m.Append(part(9), d.batch(1), -1, sim.Minute, d.done)
	d.m.Append(tp0, d.batch(1), -1, sim.Minute, d.done)
	d.said("coordinator", "NONE 0", "UNKNOWN_TOPIC_OR_PARTITION -1")
	d.dead[0] = true
	d.change(1)
	d.m.Append(tp0, d.batch(1), -1, sim.Minute, d.done)
	d.said("coordinator", "NONE 1", "NONE 2")
	d.m.Stop()
	d.m.Append(tp0, d.batch(1), 1, sim.Minute, d.done)
	d.m.AppendInTxn(tp0, d.builder(1).BuildTransactional(7, 0, 0), sim.Minute, d.done)
	d.m.AppendAndAwait(tp0, d.batch(1), sim.Minute, d.done)
	d.said("coordinator")
}

func (d *desk) endTransaction(tp wire.TopicPartition, producer int64, commit bool) {
	k := log.Marker{Commit: commit}
	d.m.AppendMarker(tp, d.builder(0).BuildMarker(d.Wall(), producer, 0, k), k, sim.Minute, d.done)
}

func TestMarkerNeedsWhatAcksAllNeeds(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.endTransaction(part(9), 7, true)
	d.endTransaction(tp0, 7, true)
	d.said("coordinator", "UNKNOWN_TOPIC_OR_PARTITION -1")
	d.client(0).fetch(1)
	d.said("coordinator", "NONE 0")
	d.topic.MinISR = 3
	d.m.Reconfigure()
	d.endTransaction(tp0, 7, true)
	d.said("coordinator", "NOT_ENOUGH_REPLICAS -1")
}
