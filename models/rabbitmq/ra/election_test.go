package ra

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow ra_server_proc:follower, leader, follower_leader_change and election_timeout_action of Ra 2.6, which RabbitMQ 3.12 uses.

func TestFollowerOfALivingLeaderHasNoElectionTimeout(t *testing.T) {
	s := following(t)
	s.TriggerElection()
	s.put(&wire.Down{Pid: s.pid(2)})
	s.NodeDown(2)
	s.Suspect(2, true)
	require.False(t, s.campaignsWithin(20*sim.Second))
}

func TestMemberWithoutALeaderCampaignsAfterTheLongTimeout(t *testing.T) {
	s := newMember(t)
	s.TriggerElection()
	s.pass(sim.Second)
	s.hear(1, consensus.Message{Kind: consensus.VoteRequest, Term: 1}) // its vote starts the timeout anew
	require.False(t, s.campaignsWithin(DefaultPoll-100*sim.Millisecond))
	require.True(t, s.campaignsWithin(1200*sim.Millisecond))
}

// ra_server_proc:candidate and ra_server:handle_candidate of Ra 2.6.3 and 1.1.9.
func TestCandidateRepeatsASplitVoteSoonAndWithoutAPreVote(t *testing.T) {
	for _, slow := range []bool{false, true} {
		s := newMember(t)
		s.sys.detector.SlowCandidates = slow
		s.TriggerElection()
		s.hear(1, consensus.Message{Kind: consensus.PreVoteReply})
		require.Equal(t, consensus.Candidate, s.replica.Role())
		term := s.replica.Term()

		require.False(t, s.campaignsWithin(610*sim.Millisecond))
		require.Equal(t, slow, s.replica.Term() == term)
	}
}

func TestHowTheLeaderWasLostDecidesHowLongAFollowerWaits(t *testing.T) {
	for _, c := range []struct {
		lose          func(*member)
		after, within sim.Time
	}{
		{func(s *member) { s.vms[1].pr.Exit(true, false) }, 0, 110 * sim.Millisecond},     // really_short: the process is down
		{func(s *member) { s.NodeDown(1) }, 100 * sim.Millisecond, 510 * sim.Millisecond}, // short: noconnection
		{func(s *member) { s.Suspect(1, true) }, DefaultPoll, 1010 * sim.Millisecond},     // long: aten suspects the node
	} {
		s := following(t)
		c.lose(s)
		require.False(t, s.campaignsWithin(c.after))
		require.True(t, s.campaignsWithin(c.within))
	}
}

func TestFalseAlarmPasses(t *testing.T) {
	s := following(t)
	s.Suspect(1, true)
	s.Suspect(1, false)
	require.False(t, s.campaignsWithin(10*sim.Second))
}

func TestSuspendedServerDoesNothingByTheClock(t *testing.T) {
	s := following(t)
	s.pr.Freeze(true)
	s.Suspect(1, true)
	s.pr.Freeze(false)
	require.False(t, s.campaignsWithin(10*sim.Second))
	s.Suspect(1, true)
	s.pr.Freeze(true)
	require.False(t, s.campaignsWithin(10*sim.Second))

	s = leading(t)
	s.pr.Freeze(true)
	s.pass(2 * Tick)
	s.noted("machine")
}

type suspicions []bool

func (l *suspicions) Suspect(_ int, silent bool) { *l = append(*l, silent) }

func TestDetectorTellsItsListenersOfEachChangeOfAConnectedNode(t *testing.T) {
	s := newMember(t)
	d, peers := s.sys.detector, s.vm.Peers
	var stays, leaves suspicions
	d.Watch(&stays)
	d.Watch(&leaves)
	d.Unwatch(&leaves)
	peers[2].Up, peers[2].Last = false, 0
	for _, quiet := range []sim.Time{silence, silence + 1, silence + 1, 0} {
		peers[1].Last = s.w.Now() - quiet
		d.Look()
		require.Equal(t, quiet > silence, peers[1].Suspect)
	}
	require.Equal(t, suspicions{true, false}, stays)
	require.Empty(t, leaves)
}

func TestDetectorSaysHowLongItWaitedOnlyForANodeThatFellSilent(t *testing.T) {
	s := newMember(t)
	s.w.RecordSteps()
	for _, quiet := range []sim.Time{silence + 1, 0} {
		s.vm.Peers[1].Last = s.w.Now() - quiet
		s.sys.detector.Look()
	}
	cues := s.w.Cues()
	require.Len(t, cues, 1)
	require.Equal(t, silence+1, cues[0].At-cues[0].From)
}

func TestFollowerOfAFrozenNodeCampaigns(t *testing.T) {
	s := following(t)
	s.vms[1].Peers[0].Up = false // it sends no more heartbeats
	require.True(t, s.campaignsWithin(2*DefaultPoll+2*sim.Second))
}

func TestMachineHearsOfEachChangeOfLeadershipOnce(t *testing.T) {
	s := newMember(t)
	s.win()
	s.noted("machine", "role", "elected")
	require.Equal(t, stats.Leader, s.role)
	s.appendFrom(1, consensus.Message{Term: 2})
	s.noted("machine", "role")
	s.NodeDown(1)
	s.win()
	s.said = nil
	s.pass(2 * Tick)
	s.noted("machine", "tick", "tick")
	s.appendFrom(1, consensus.Message{Term: 9})
	s.pass(2 * Tick)
	s.noted("machine", "role")
	s.Stop()
	s.Delete("again")
	s.NodeDown(1)
	s.noted("machine", "role")
	require.Equal(t, stats.Nowhere, s.role)
	require.Equal(t, s.pid(1), s.Leader(), "an ended server notices nothing")
}

func TestOnlyTheLeadersMachineMonitors(t *testing.T) {
	for _, s := range []*member{leading(t), following(t)} {
		s.m.watched = s.pid(2)
		require.Equal(t, []bool{false, !s.Leads(), s.Leads()}, []bool{s.Watches(s.pr.Pid), s.Watches(s.pid(1)), s.Watches(s.pid(2))})
		s.put(&wire.Down{Pid: s.pid(2)})
		s.NodeDown(2)
		s.nodeUp(2)
		s.Timer(erlang.QuorumTimers)
		if s.Leads() {
			s.noted("machine", "down", "node down", "node up", "timer")
		} else {
			s.noted("machine", "timer")
		}
	}
}

func TestNewLeaderIgnoresTheEndOfItsPredecessor(t *testing.T) {
	s := leading(t)
	s.leader = s.pid(1) // as before it has carried its new role out
	s.put(&wire.Down{Pid: s.pid(1)})
	require.Equal(t, s.pid(1), s.Leader())
	s.leader = s.pr.Pid
	s.hear(1, consensus.Message{Kind: consensus.VoteRequest, Term: 5})
	s.put(&wire.Down{Pid: s.pr.Pid})
	require.False(t, s.campaignsWithin(sim.Second))
}

func TestLeaderHandsOver(t *testing.T) {
	s := leading(t)
	s.Transfer(1)
	s.put()
	s.noted("raft", "timeout-now to 1")
}

// A monitor on a process that has already ended fires at once (ra_server_proc:follower_leader_change).
func TestFollowerCampaignsIfItsNewLeaderEndedBeforeItsMessageWasRead(t *testing.T) {
	for _, c := range []struct {
		end           func(*member)
		after, within sim.Time
	}{
		{func(s *member) { s.vms[2].pr.Exit(true, false) }, 0, 110 * sim.Millisecond},
		{func(s *member) { s.hosts[2].Service("server").Kill() }, 100 * sim.Millisecond, 510 * sim.Millisecond},
	} {
		s := following(t)
		late := s.from(2, consensus.Message{Kind: consensus.AppendRequest, Term: 2})
		c.end(s)
		s.pass(sim.Second)

		s.Handle(late)
		require.False(t, s.campaignsWithin(c.after))
		require.True(t, s.campaignsWithin(c.within))
	}
}

// Only the monitor's own signal ends a leader that the follower already monitors.
func TestMessageOfAKnownLeaderSetsNoSecondMonitor(t *testing.T) {
	s := following(t)
	late := s.from(1, consensus.Message{Kind: consensus.AppendRequest})
	s.pr.Freeze(true)
	s.vms[1].pr.Exit(true, false)
	s.pass(sim.Second)

	s.Handle(late)
	require.Equal(t, s.pid(1), s.Leader())
}
