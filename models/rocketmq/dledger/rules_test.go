package dledger

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow DLedgerLeaderElector (handleVote, maintainAsCandidate, maintainAsFollower, sendHeartbeats) and DLedgerEntryPusher
// (QuorumAckChecker, doCompare, doCommit, handleDoAppend) of DLedger 0.3.1.

type message = consensus.Message

// alone is member 1, in term 2. The test plays the others. Its pause between two rounds of votes is exactly a second.
type alone struct {
	*node
	t       *testing.T
	sent    []wire.LedgerMessage
	changes int
	broken  bool // the log refuses everything
	waited  []string
}

func newAlone(t *testing.T, members int, log ...consensus.Term) *alone {
	a := &alone{t: t, node: &node{g: &group{pool: &wire.Pool{}}, cfg: DefaultConfig(), rand: sim.NewRand(1, "alone"), terms: log}}
	a.cfg.Self, a.cfg.Members = 1, []consensus.Member{1, 2, 3, 4, 5}[:members]
	a.cfg.VoteMin, a.cfg.VoteMax = sim.Second, sim.Second+1
	a.m = New(&a.cfg, a, a, a.g.pool)
	return a
}

// asking has just asked for votes.
func asking(t *testing.T, members int, log ...consensus.Term) *alone {
	a := newAlone(t, members, log...)
	a.m.Start()
	a.pass(0)
	a.sent = nil
	return a
}

// leads has won term 2, and sent its first heartbeat.
func leads(t *testing.T, members int, log ...consensus.Term) *alone {
	a := asking(t, members, log...)
	for from := 2; !a.m.Leading(); from++ {
		a.hear(wire.LedgerMessage{Message: message{Kind: consensus.VoteReply, From: consensus.Member(from), Term: 2}})
	}
	a.pass(0)
	a.sent = nil
	return a
}

func (a *alone) Send(m *wire.LedgerMessage)                   { a.sent = append(a.sent, *m) }
func (a *alone) Waited(why, _ string, _ sim.Time)             { a.waited = append(a.waited, why) }
func (a *alone) Changed()                                     { a.changes++ }
func (a *alone) LoadVote() (consensus.Term, consensus.Member) { return 2, a.vote }
func (a *alone) LedgerAppend(refs []sim.Ref) bool             { return !a.broken && a.node.LedgerAppend(refs) }

func (a *alone) LedgerTruncate(i consensus.Index) error {
	if a.broken {
		return errors.New("I/O error")
	}
	return a.node.LedgerTruncate(i)
}

func (a *alone) LedgerRead(i consensus.Index, dst []sim.Ref) ([]sim.Ref, int, bool) {
	refs, n, _ := a.node.LedgerRead(i, dst)
	return refs, n, !a.broken
}

func (a *alone) pass(d sim.Time)           { a.g.run(a.g.now + d) }
func (a *alone) hear(m wire.LedgerMessage) { a.m.Step(&m) }
func (a *alone) last() wire.LedgerMessage  { return a.sent[len(a.sent)-1] }

func (a *alone) denied(from consensus.Member, term consensus.Term, why wire.Reason) {
	a.hear(wire.LedgerMessage{Message: message{Kind: consensus.VoteReply, From: from, Term: term, Reject: true}, Reason: why})
}

func (a *alone) heartbeat(term consensus.Term) {
	a.hear(wire.LedgerMessage{Message: message{Kind: consensus.AppendRequest, From: 2, Term: term}, Beat: true})
}

// push is the entry after prev, all of whose predecessors are of term 1.
func (a *alone) push(prev consensus.Index, term consensus.Term) {
	a.hear(wire.LedgerMessage{Message: message{Kind: consensus.AppendRequest, From: 2, Term: 2, Index: prev, LogTerm: min(consensus.Term(prev), 1), Count: 1},
		EntryTerm: term, Refs: []sim.Ref{{Len: uint32(term)}}})
}

func (a *alone) stored(from consensus.Member, match consensus.Index) {
	a.hear(wire.LedgerMessage{Message: message{Kind: consensus.AppendReply, From: from, Term: a.m.Term(), Prev: match, Index: match}})
}

// asksAfter requires that the next round of votes begins after exactly that time, in a term.
func (a *alone) asksAfter(d sim.Time, term consensus.Term) {
	a.t.Helper()
	a.sent = nil
	a.pass(d - 1)
	require.Empty(a.t, a.sent)
	a.pass(1)
	require.NotEmpty(a.t, a.sent)
	require.Equal(a.t, []any{consensus.VoteRequest, term}, []any{a.last().Kind, a.last().Term})
}

func TestVoterLooksAtTheLogBeforeTheTerm(t *testing.T) {
	// A row is the candidate's last entry. The voter's is entry 2, of term 2.
	for _, c := range []struct {
		index consensus.Index
		term  consensus.Term
		want  wire.Reason
	}{
		{index: 9, term: 1, want: wire.BiggerLog}, // REJECT_EXPIRED_LEDGER_TERM
		{index: 1, term: 2, want: wire.BiggerLog}, // REJECT_SMALL_LEDGER_END_INDEX
		{index: 1, term: 3, want: wire.NoReason},
	} {
		a := newAlone(t, 3, 2, 2)
		a.hear(wire.LedgerMessage{Message: message{Kind: consensus.VoteRequest, From: 2, Term: 7, Index: c.index, LogTerm: c.term}})
		require.Equal(t, []any{c.want, consensus.Term(7)}, []any{a.last().Reason, a.last().Term})
		require.Equal(t, c.want == wire.BiggerLog, a.m.Term() == 2)
	}
}

func TestVoterGivesOneVoteAndNamesItsLeader(t *testing.T) {
	a := newAlone(t, 3)
	ask := func(from consensus.Member) wire.LedgerMessage {
		a.hear(wire.LedgerMessage{Message: message{Kind: consensus.VoteRequest, From: from, Term: 2}})
		return a.last()
	}
	require.False(t, ask(2).Reject)
	require.False(t, ask(2).Reject)
	a.heartbeat(2)
	require.Equal(t, wire.HasLeader, ask(3).Reason)
}

func TestOutcomeOfARoundDecidesWhenAndInWhichTermToAskAgain(t *testing.T) {
	a := asking(t, 3)
	a.denied(2, 2, wire.HasLeader)
	a.m.Failed(false) // the round is over
	a.denied(3, 2, wire.NoReason)
	a.asksAfter(7*sim.Second, 2)

	a.m.Failed(false)
	a.m.Failed(false)
	a.asksAfter(sim.Second, 2) // no majority answered

	a.denied(2, 2, wire.BiggerLog)
	a.m.Failed(false)
	a.asksAfter(2*sim.Second+1, 2) // a member with a longer log goes first

	a.m.Failed(false)
	a.denied(2, 2, wire.NoReason)
	a.asksAfter(sim.Second, 3)

	a.denied(2, 8, wire.NoReason)
	a.m.Failed(false)
	a.asksAfter(sim.Second, 8)
}

// From RocketMQ 5.3, NettyRemotingClient reports a failed connect through a callback that DLedgerRpcNettyService lacks.
func TestRoundStaysOpenAfterFailedConnectsThatAreMissed(t *testing.T) {
	for _, sent := range []bool{false, true} {
		a := asking(t, 3)
		a.m.cfg.MissesFailedConnects = true
		a.m.Failed(sent)
		a.m.Failed(sent)
		require.Equal(t, !sent, a.m.round.open)
	}
}

func TestCandidateThatLearnsANewTermWaitsBeforeItAsks(t *testing.T) {
	a := leads(t, 3)
	a.hear(wire.LedgerMessage{Message: message{Kind: consensus.VoteRequest, From: 2, Term: 5}})
	a.asksAfter(sim.Second, 5)
	changes := a.changes
	a.hear(wire.LedgerMessage{Message: message{Kind: consensus.VoteRequest, From: 2, Term: 6}})
	require.Equal(t, changes+1, a.changes)
}

func TestFollowerAsksAtOnceAfterThreeIntervalsWithoutAHeartbeat(t *testing.T) {
	a := newAlone(t, 3)
	a.heartbeat(2)
	require.True(t, a.last().Beat)
	a.pass(1)
	a.heartbeat(2)
	a.pass(sim.Second)
	a.heartbeat(1) // neither an old leader's heartbeat nor a push counts
	a.push(0, 2)
	require.False(t, a.last().Beat)
	a.asksAfter(5*sim.Second+1, 2)
}

func TestLeaderStepsDownAfterThreeIntervalsWithoutAMajorityOfAnswers(t *testing.T) {
	answer := wire.LedgerMessage{Message: message{Kind: consensus.AppendReply, From: 2, Term: 2}, Beat: true}
	push, old := answer, answer
	push.Beat, old.Term = false, 1
	for _, c := range []struct {
		members int
		answer  wire.LedgerMessage
		stays   bool
	}{
		{members: 3, answer: answer, stays: true},
		{members: 4, answer: answer, stays: false}, // two of four are no majority
		{members: 3, answer: push, stays: false},   // only answers to heartbeats count
		{members: 3, answer: old, stays: false},    // and only those of the leader's term
	} {
		a := leads(t, c.members)
		for range 4 {
			require.True(t, a.m.Leading())
			a.hear(c.answer)
			a.pass(a.cfg.Heartbeat)
		}
		require.Equal(t, c.stays, a.m.Leading(), "%+v", c)
	}
}

func TestSingleMemberLeadsForEverAndAcknowledgesAtOnce(t *testing.T) {
	a := leads(t, 1)
	a.pass(sim.Minute)
	require.Equal(t, 1, a.changes)
	a.put()
	require.Equal(t, []bool{true}, a.acked)
}

func TestEachSendWaitsForItsOwnEntryAndTimeout(t *testing.T) {
	a := leads(t, 3)
	a.cfg.Pending = 2
	timers := len(a.g.queue)
	a.put()
	a.put()
	require.Len(t, a.g.queue, timers+1)
	require.False(t, a.m.Full())
	a.pass(sim.Second)
	a.put()
	require.True(t, a.m.Full())
	a.stored(2, 1)
	require.Equal(t, []bool{true}, a.acked)
	a.pass(a.cfg.AckWait - sim.Second)
	require.Equal(t, []bool{true, false}, a.acked)
	a.stored(2, 3)
	require.Equal(t, []bool{true, false, true}, a.acked)
	require.Empty(t, a.m.waits)
}

func TestCommitIsAnnouncedWithinASecond(t *testing.T) {
	a := leads(t, 3)
	a.put()
	a.stored(2, 1)
	a.sent = nil
	a.pass(sim.Second)
	require.Equal(t, consensus.Index(1), a.last().Commit)
}

func TestOnlyARejectionBelowWhatWasAcknowledgedBeginsTheComparisonAnew(t *testing.T) {
	for _, c := range []struct {
		reply message
		want  consensus.Index
	}{
		{message{Term: 2, Index: 1, LogTerm: 1, Reject: true}, 0}, // below entry 2, which it has acknowledged
		{message{Term: 2, Index: 2, Reject: true}, 2},             // not below it
		{message{Term: 1, Reject: true}, 2},                       // of an earlier term
		{message{Term: 2}, 2},                                     // no rejection
	} {
		a := leads(t, 3, 1, 2)
		a.stored(2, 2)
		c.reply.Kind, c.reply.From, c.reply.Prev = consensus.AppendReply, 2, 2
		a.hear(wire.LedgerMessage{Message: c.reply, Beat: true})
		require.Equal(t, c.want, a.m.core.Match(2), "%+v", c)
		if c.want == 0 {
			require.Equal(t, []any{consensus.Term(2), false}, []any{a.last().EntryTerm, a.last().Beat}, "entry 2 is pushed again")
		}
	}
}

func TestOnlyAProbeOfThePresentLeaderCutsTheLog(t *testing.T) {
	a := newAlone(t, 3, 1, 1)
	for _, c := range []struct {
		term  consensus.Term
		probe bool
		want  int // entries that are left
	}{
		{term: 2, probe: false, want: 2},
		{term: 1, probe: true, want: 2},
		{term: 2, probe: true, want: 1},
	} {
		a.hear(wire.LedgerMessage{Message: message{Kind: consensus.AppendRequest, From: 2, Term: c.term, Index: 1, LogTerm: 1, Probe: c.probe}, End: 1})
		require.Len(t, a.terms, c.want)
	}
}

func TestNothingIsAcknowledgedOrSentThatTheLogRefused(t *testing.T) {
	for prev := range consensus.Index(2) { // a conflict, an append
		a := newAlone(t, 3, 1)
		a.broken = true
		a.push(prev, 2)
		require.Empty(t, a.sent)
		require.Equal(t, consensus.Index(1), a.m.Last())
	}
	a := leads(t, 3)
	a.stored(2, 0)
	a.broken = true
	a.put()
	require.Empty(t, a.sent)
}

func TestEntriesThatTheLogCouldNotCutStillCount(t *testing.T) {
	a := newAlone(t, 3, 1, 1)
	a.broken = true
	a.hear(wire.LedgerMessage{Message: message{Kind: consensus.AppendRequest, From: 2, Term: 2, Index: 1, LogTerm: 1, Probe: true}, End: 1})
	require.Equal(t, consensus.Index(2), a.m.Last())
}

func TestAnswerToARepeatedPushCarriesNoEntry(t *testing.T) {
	a := newAlone(t, 3, 1, 1)
	a.push(0, 1)
	require.Equal(t, consensus.AppendReply, a.last().Kind)
	require.Empty(t, a.last().Refs)
}

func TestOnlyAFollowerWaitsForASilentLeader(t *testing.T) {
	follower, candidate := newAlone(t, 3), newAlone(t, 3)
	follower.heartbeat(2)
	candidate.heartbeat(2)
	candidate.hear(wire.LedgerMessage{Message: message{Kind: consensus.VoteRequest, From: 3, Term: 5}})
	follower.pass(7 * sim.Second)
	candidate.pass(7 * sim.Second)
	require.Equal(t, []string{"ledger-leader"}, follower.waited)
	require.Empty(t, candidate.waited)
}

func TestCandidateThatHearsALeaderDoesNotAsk(t *testing.T) {
	a := newAlone(t, 3)
	a.m.Start()
	a.heartbeat(2)
	a.sent = nil
	a.pass(5 * sim.Second)
	require.Empty(t, a.sent)
}

// A round lasts 2000 + random.nextInt(maxVoteIntervalMs), which is never the bound itself.
func TestUnansweredRoundEndsBeforeTwoSecondsAndTheLongestVoteInterval(t *testing.T) {
	a := newAlone(t, 3)
	a.cfg.VoteMin, a.cfg.VoteMax = 0, 1
	a.m.Start()
	a.pass(0)
	for range 20 {
		a.asksAfter(2*sim.Second, 2)
	}
}

// A term can have two leaders, because a power loss can take a vote that was given.
func TestDeposedLeaderAcknowledgesNothingThatAnotherCommitsInItsTerm(t *testing.T) {
	a := leads(t, 3)
	a.put()
	a.hear(wire.LedgerMessage{Message: message{Kind: consensus.AppendRequest, From: 2, Term: 2, Index: 1, LogTerm: 2, Commit: 1}})
	require.Equal(t, consensus.Index(1), a.m.Commit())
	require.Empty(t, a.acked)
}
