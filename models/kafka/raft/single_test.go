package raft

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has only helpers for the tests of one replica.

// single is replica 1 alone; the test plays the others, which are 0 and 2 unless it says otherwise. Random draws are 0 by default, so
// an election timeout is a second, and the fetch timeout is two.
type single struct {
	sim.Blind
	*Replica
	t       *testing.T
	now     sim.Time
	draw    uint64
	disk    *sim.Disk
	said    []string
	replies []wire.Response
}

func newSingle(t *testing.T, change func(*Config), epochs ...int32) *single {
	w := sim.NewWorld(1, sim.NetSpec{})
	s := &single{t: t, now: sim.Second}
	cfg := DefaultConfig(1, []int32{0, 1, 2})
	cfg.RepeatBegin = false
	if change != nil {
		change(&cfg)
	}
	s.Replica = New(cfg, s, w)
	svc := w.AddHost("controller", sim.HostSpec{Cores: 1}).Install("kafka", sim.Range{}, nil)
	svc.Start() // it never boots, but faults of a disk hit only the calls of a process
	s.disk = svc.Host.Disks[0]
	_, ok := s.Open(svc.Proc().FS(0), "metadata", 0, func(error) {})
	require.True(t, ok)
	s.log.Options().EpochFlush = log.EpochFlushInline // nothing here completes a sync in the background
	for _, epoch := range epochs {
		_, err := s.log.AppendOwn(s.record(), epoch, 0)
		require.NoError(t, err)
		s.election.Epoch = epoch
	}
	s.Start()
	return s
}

func (s *single) record() log.Batch {
	b := log.NewBuilder(s.w)
	b.Add(0, nil, []byte("x"))
	return b.Build(-1, -1, -1)
}

func preVote(c *Config)     { c.PreVote = true }
func repeatBegin(c *Config) { c.RepeatBegin = true }
func wakesHW(c *Config)     { c.FetchWakesHW = true }
func observer(c *Config)    { c.Voters = []int32{0, 2, 3} }
func alone(c *Config)       { c.Voters = []int32{1} }
func five(c *Config)        { c.Voters = []int32{0, 1, 2, 3, 4} }

// following follows replica 0 in epoch 5, and its first fetch is under way.
func following(t *testing.T, change func(*Config), epochs ...int32) *single {
	s := newSingle(t, change, epochs...)
	s.begin(0, 5)
	s.said = nil
	return s
}

// standing has asked for votes or pre-votes.
func standing(t *testing.T, change func(*Config), epochs ...int32) *single {
	s := newSingle(t, change, epochs...)
	s.pass(sim.Second)
	s.said = nil
	return s
}

// leading has won the next epoch and has no request under way. No voter has fetched yet.
func leading(t *testing.T, change func(*Config), epochs ...int32) *single {
	s := standing(t, change, epochs...)
	for s.role != Leader || s.voters[0].inFlight != nil || s.voters[len(s.voters)-1].inFlight != nil {
		for _, v := range s.voters {
			switch v.inFlight.(type) {
			case *wire.VoteRequest:
				s.ballot(v.id, true)
			case *wire.BeginQuorumEpochRequest:
				s.Answered(v.id, &wire.QuorumEpochResponse{Leader: 1, Epoch: s.Epoch()})
			case *wire.QuorumFetchRequest:
				s.Answered(v.id, &wire.QuorumFetchResponse{Err: wire.FencedLeaderEpoch, Leader: -1})
				s.pass(s.cfg.RetryBackoff)
			}
		}
	}
	s.said = nil
	return s
}

func (s *single) pass(d sim.Time) {
	end := s.now + d
	for s.armed != 0 && s.armed <= end {
		s.now = max(s.now, s.armed)
		s.Timer()
	}
	s.now = end
}

func (s *single) begin(leader, epoch int32) {
	s.BeginQuorumEpoch(nil, &wire.BeginQuorumEpochRequest{Leader: leader, Epoch: epoch})
}

func (s *single) ballot(from int32, granted bool) {
	s.Answered(from, &wire.VoteResponse{Leader: -1, Epoch: s.Epoch(), Granted: granted})
}

// grant reports whether a request gets the vote.
func (s *single) grant(m wire.VoteRequest) bool {
	s.Vote(nil, &m)
	return s.replies[len(s.replies)-1].(*wire.VoteResponse).Granted
}

// serve returns the answer to a fetch, or nil if it waits.
func (s *single) serve(m wire.QuorumFetchRequest) *wire.QuorumFetchResponse {
	s.replies = nil
	s.Fetch(nil, &m)
	return s.served()
}

func (s *single) served() *wire.QuorumFetchResponse {
	if len(s.replies) == 0 {
		return nil
	}
	return s.replies[len(s.replies)-1].(*wire.QuorumFetchResponse)
}

// atEnd is the fetch of a replica that has the whole log.
func (s *single) atEnd(replica int32) wire.QuorumFetchRequest {
	return wire.QuorumFetchRequest{Replica: replica, Epoch: s.Epoch(), Offset: s.End(), LastEpoch: s.lastEpoch(), Known: -1}
}

// fetchedFrom answers the fetch that is under way to a replica; edit changes an empty answer of the leader.
func (s *single) fetchedFrom(from int32, edit func(*wire.QuorumFetchResponse)) {
	m := &wire.QuorumFetchResponse{Leader: s.Leader(), Epoch: s.Epoch(), HW: -1, DivergingEpoch: -1, SnapshotEnd: -1}
	edit(m)
	s.Answered(from, m)
}

func nothingNew(*wire.QuorumFetchResponse) {}

// becomes requires that the role changes after exactly that time.
func (s *single) becomes(role Role, after sim.Time) {
	s.t.Helper()
	was := s.role
	require.NotEqual(s.t, role, was)
	s.pass(after - 1)
	require.Equal(s.t, was, s.role)
	s.pass(1)
	require.Equal(s.t, role, s.role)
}

func (s *single) note(format string, args ...any) {
	s.said = append(s.said, fmt.Sprintf(format, args...))
}

// noted requires the notes of one kind since the last look, and forgets the rest.
func (s *single) noted(kind string, want ...string) {
	s.t.Helper()
	var got []string
	for _, line := range s.said {
		if text, ok := strings.CutPrefix(line, kind+": "); ok {
			got = append(got, text)
		}
	}
	s.said = nil
	require.Equal(s.t, want, got)
}

func (s *single) Send(to int32, m wire.Request) {
	s.note("send: %s to %d", strings.TrimSuffix(strings.TrimPrefix(fmt.Sprintf("%T", m), "*wire."), "Request"), to)
}

func (s *single) Below(n uint64) uint64 {
	require.Positive(s.t, n)
	return min(s.draw, n-1)
}

func (s *single) Now() sim.Time                      { return s.now }
func (s *single) Reply(_ *sim.Conn, m wire.Response) { s.replies = append(s.replies, m) }
func (s *single) Led(leader, epoch int32)            { s.note("led: by %d in %d", leader, epoch) }
func (s *single) Illegal(what string)                { s.note("illegal: %s", strings.Fields(what)[0]) }
func (s *single) Fail(error)                         { s.note("failed: once") }
func (*single) Wall() int64                          { return 0 }
func (*single) At(sim.Time)                          {}
func (*single) Apply(int64, int32, []byte)           {}
func (*single) Applied(int64)                        {}
func (*single) Restore([][]byte, int64)              {}
func (*single) Records() [][]byte                    { return nil }
func (*single) Claimed(int32)                        {}
func (*single) Renounced()                           {}
func (*single) Probe(string)                         {}
