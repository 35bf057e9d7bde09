package raft

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow KafkaRaftClient.handleFetchResponse, appendAsFollower, pollFollowerAsVoter and pollFollowerAsObserver of Kafka 3.9.

type fetchResponse = wire.QuorumFetchResponse

// firstRecord is the answer of a leader whose first record is of epoch 5.
func (s *single) firstRecord(m *fetchResponse) {
	b := s.record()
	source, _, err := s.dir.Open("source", 0, options(), 0)
	require.NoError(s.t, err)
	_, err = source.AppendOwn(b, 5, 0)
	require.NoError(s.t, err)
	f, err := source.Read(0, 1<<20, 1, true, nil)
	require.NoError(s.t, err)
	m.Refs, m.Bytes = f.Refs, int32(f.Bytes)
}

func TestFetchNamesTheKnownHighWatermarkSince41(t *testing.T) {
	known := func(s *single) int64 { return s.voter(0).inFlight.(*wire.QuorumFetchRequest).Known }
	require.Equal(t, []int64{-1, 0}, []int64{known(following(t, nil)), known(following(t, wakesHW))})
}

func TestFollowerTakesRecordsOnlyAsTheAnswerToItsPresentFetch(t *testing.T) {
	for name, change := range map[string]func(*single, *fetchResponse){ //mqsim:unordered each on its own
		"as asked":          func(*single, *fetchResponse) {},
		"an older response": func(_ *single, m *fetchResponse) { m.Epoch-- },
		"an older request":  func(s *single, _ *fetchResponse) { s.voter(0).inFlight.(*wire.QuorumFetchRequest).Epoch-- },
		"another offset":    func(s *single, _ *fetchResponse) { s.voter(0).inFlight.(*wire.QuorumFetchRequest).Offset++ },
		"another leader":    func(s *single, m *fetchResponse) { s.election.Leader, m.Leader = 2, 2 },
		"a damaged batch": func(s *single, m *fetchResponse) {
			var b []byte
			for _, ref := range m.Refs {
				b = append(b, s.w.Arena.Bytes(ref)...)
			}
			b[len(b)-2] ^= 1
			m.Refs = []sim.Ref{s.w.Arena.Put(b)}
		},
	} {
		s := following(t, nil)
		s.fetchedFrom(0, func(m *fetchResponse) { s.firstRecord(m); change(s, m) })
		require.Equal(t, name == "as asked", s.End() == 1, name)
		require.Equal(t, name == "as asked", s.fetched, name)
		s.noted("failed")
	}
}

func TestFollowerTruncatesButNeverBelowItsHighWatermark(t *testing.T) {
	s := following(t, nil, 1, 1)
	s.fetchedFrom(0, func(m *fetchResponse) { m.DivergingEpoch = 0 })
	require.Zero(t, s.End())

	s = following(t, nil, 1, 1)
	s.fetchedFrom(0, func(m *fetchResponse) { m.HW = 2 })
	s.fetchedFrom(0, func(m *fetchResponse) { m.DivergingEpoch, m.DivergingEnd = 1, 1 })
	s.noted("illegal", "truncation")
	require.Equal(t, int64(2), s.serve(s.atEnd(7)).HW)
}

func TestHighWatermarkBeyondWhatCanBeReadIsReported(t *testing.T) {
	s := following(t, nil)
	s.commit(1)
	s.noted("illegal", "nothing")
}

func refusal(m *fetchResponse) { m.Err = wire.NotLeaderOrFollower }

func TestRefusedFetchIsRepeatedAfterTheBackoff(t *testing.T) {
	s := following(t, nil)
	s.fetchedFrom(0, refusal)
	s.noted("send")
	s.pass(s.cfg.RetryBackoff)
	s.noted("send", "QuorumFetch to 0")
}

func TestObserverAsksOneVoterAtATimeAndNeverStands(t *testing.T) {
	s := newSingle(t, observer)
	s.noted("send", "QuorumFetch to 0")
	for _, id := range []int32{0, 2, 3} {
		s.Failed(id)
		s.pass(sim.Millisecond)
	}
	s.pass(s.cfg.RetryBackoff - 3*sim.Millisecond)
	s.noted("send", "QuorumFetch to 2", "QuorumFetch to 3", "QuorumFetch to 0")
	s.pass(sim.Minute)
	require.Equal(t, Unattached, s.role)
	newSingle(t, func(c *Config) { c.Voters = nil }).noted("send")
}

func TestObserverTurnsToAnotherVoterWhenItsLeaderFailsOrIsSilent(t *testing.T) {
	s := newSingle(t, observer)
	s.fetchedFrom(0, func(m *fetchResponse) { m.Err, m.Leader, m.Epoch = wire.FencedLeaderEpoch, 2, 5 })
	s.fetchedFrom(2, nothingNew)
	s.noted("send", "QuorumFetch to 0", "QuorumFetch to 2", "QuorumFetch to 2")
	s.Failed(2)
	s.noted("send", "QuorumFetch to 0")
	s.pass(s.cfg.RetryBackoff)
	s.noted("send", "QuorumFetch to 2")
	s.pass(s.cfg.FetchTimeout)
	s.Failed(2)
	s.pass(sim.Second)
	s.noted("send")
	require.Equal(t, Follower, s.role)
}

func TestVoterSyncsWhatItFetchesAndAnObserverDoesNot(t *testing.T) {
	synced := func(s *single) int64 {
		s.fetchedFrom(0, s.firstRecord)
		require.Equal(t, int64(1), s.End())
		return s.log.RecoveryPoint()
	}
	require.Equal(t, int64(1), synced(following(t, nil)))
	s := newSingle(t, observer)
	s.fetchedFrom(0, func(m *fetchResponse) { m.Err, m.Leader, m.Epoch = wire.FencedLeaderEpoch, 0, 5 })
	require.Zero(t, synced(s))
}

func TestStoppingVoterFetchesFromNobodyButItsLeader(t *testing.T) {
	s := following(t, nil)
	s.Stop()
	s.pass(s.cfg.FetchTimeout)
	s.Failed(0)
	s.pass(s.cfg.RetryBackoff)
	s.noted("send", "QuorumFetch to 0")
}
