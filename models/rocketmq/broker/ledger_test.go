package broker

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/dledger"
	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow DLedgerRoleChangeHandler.handle and DLedgerCommitLog.asyncPutMessage of RocketMQ 4.9, and DLedgerServer.handleAppend and
// DLedgerMmapFileStore.appendAsFollower of DLedger 0.3.1.

// ledgerGroup is a DLedger group of three brokers.
type ledgerGroup struct {
	*cluster
	leader    *Broker
	followers []*Broker
}

// newLedgerGroup returns a group whose leader has become master.
func newLedgerGroup(t *testing.T) *ledgerGroup {
	k := &ledgerGroup{cluster: newCluster(t, options{slaves: 2})}
	hosts := []*sim.Host{k.hosts[theMaster], k.hosts[firstSlave], k.hosts[secondSlave]}
	for i, h := range hosts {
		cfg := k.cfgs[h.Name]
		cfg.Ledger = &LedgerConfig{Config: dledger.DefaultConfig(), Hosts: hosts}
		cfg.Ledger.Self, cfg.Ledger.Members = consensus.Member(i+1), []consensus.Member{1, 2, 3}
		cfg.Store.LedgerIndexSize, cfg.Store.DiskCheck = 32<<10, 100*sim.Millisecond
	}
	k.run(10 * sim.Second)
	for _, h := range hosts {
		k.followers = append(k.followers, k.broker(h.Name))
	}
	k.awaitLeader()
	require.Equal(t, int64(0), k.registeredID(k.leader.cfg.Host))
	return k
}

// awaitLeader runs up to the instant at which one of the followers leads.
func (k *ledgerGroup) awaitLeader() {
	k.t.Helper()
	leads := func(b *Broker) bool { return b.ledger.Leading() }
	k.until(30*sim.Second, "leader", func() bool { return slices.ContainsFunc(k.followers, leads) })
	k.leader = k.followers[slices.IndexFunc(k.followers, leads)]
	k.followers = slices.DeleteFunc(k.followers, leads)
}

// failOver kills the leader, and runs up to the instant at which its successor is elected.
func (k *ledgerGroup) failOver() {
	k.t.Helper()
	k.leader.p.Service.Respawn = 0
	k.leader.p.Service.Kill()
	k.awaitLeader()
}

func (k *ledgerGroup) pauseFollowers() {
	for _, b := range k.followers {
		b.p.Service.Pause()
	}
}

func (k *ledgerGroup) fillDisk(b *Broker) {
	k.t.Helper()
	b.p.Host.Disk(0).Fill(95)
	k.until(sim.Second, "DISK_FULL", b.store.DiskFullFlag)
}

func TestLeaderIsMasterAndFollowersAreSlaves(t *testing.T) {
	k := newLedgerGroup(t)
	k.wantSend(k.leader.cfg.Host, "t0", 0, "m0", "SEND_OK", 0)
	require.Equal(t, []string{promoted}, k.roleChanges(k.leader.cfg.Host))
	for _, b := range k.followers {
		require.Equal(t, consensus.Index(1), b.ledger.Last())
		require.Empty(t, k.roleChanges(b.cfg.Host))
	}
}

func TestLatePollPromotesNeitherAFollowerNorTheMaster(t *testing.T) {
	k := newLedgerGroup(t)
	for _, b := range []*Broker{k.leader, k.followers[0]} {
		before := k.roleChanges(b.cfg.Host)
		b.leadRole(uint32(b.ledger.Term()))
		require.Equal(t, before, k.roleChanges(b.cfg.Host))
	}
}

func TestLeaderWithoutAMajorityBecomesASlave(t *testing.T) {
	k := newLedgerGroup(t)
	k.pauseFollowers()
	k.run(10 * sim.Second)
	require.Equal(t, []string{promoted, demoted}, k.roleChanges(k.leader.cfg.Host))
	require.Equal(t, k.leader.cfg.Ledger.id(), k.registeredID(k.leader.cfg.Host))
}

func TestFollowerOfANewLeaderForgetsTheOldMastersAddress(t *testing.T) {
	k := newLedgerGroup(t)
	k.run(5 * sim.Second) // the first periodic registration names the master
	old := k.leader.cfg.Host
	k.failOver()
	require.Equal(t, old, k.followers[0].masterAt, "a candidate keeps it")
	k.run(10 * sim.Millisecond)
	require.Empty(t, k.followers[0].masterAt)
}

func TestNewLeaderBecomesMasterWhenEverythingIsCommittedAndDispatched(t *testing.T) {
	k := newLedgerGroup(t)
	k.wantSend(k.leader.cfg.Host, "t0", 0, "m0", "SEND_OK", 0)
	k.failOver() // before the followers have heard of the commit
	b, term := k.leader, uint32(k.leader.ledger.Term())
	k.until(sim.Second, "commit", func() bool { return b.ledger.Commit() == 1 })
	b.leadRole(term)
	require.Equal(t, Slave, b.cfg.Role)
	k.until(sim.Second, "dispatch", func() bool { return b.store.Behind() == 0 })
	b.leadRole(term - 1)
	require.Equal(t, Slave, b.cfg.Role, "the poll of an earlier term")
	k.run(rolePoll)
	k.wantSend(b.cfg.Host, "t0", 0, "m1", "SEND_OK", 1)
}

func TestSendWithoutAMajorityFailsEvenWithoutWaitStoreMsgOK(t *testing.T) {
	k := newLedgerGroup(t)
	k.pauseFollowers()
	m := k.message("t0", 0, "m0")
	m.WaitStore = false
	require.Equal(t, wire.SystemError, k.result(k.leader.cfg.Host, m))
	require.Equal(t, consensus.Index(1), k.leader.ledger.Last(), "the entry may still be committed")
}

func TestLeaderRefusesEntriesBeyondMaxPendingRequestsNum(t *testing.T) {
	for _, c := range []struct {
		busyWhenFull bool
		want         string
	}{{busyWhenFull: false, want: "SYSTEM_ERROR"}, {busyWhenFull: true, want: "SYSTEM_BUSY"}} {
		k := newLedgerGroup(t)
		cfg := k.leader.cfg
		cfg.Ledger.Pending, cfg.Ledger.BusyWhenFull = 0, c.busyWhenFull
		k.pauseFollowers()
		k.burst(cfg.Host, 1)
		k.wantSend(cfg.Host, "t0", 0, "m1", c.want, -1)
		require.Equal(t, consensus.Index(1), k.leader.ledger.Last())
	}
}

func TestFollowerWithAFullDiskTakesNoEntriesButHearsItsLeader(t *testing.T) {
	for _, c := range []struct {
		name    string
		entries int
		beat    bool
		commit  consensus.Index
	}{{"a push", 1, false, 0}, {"a heartbeat with an entry", 1, true, 1}, {"the committed index", 0, false, 1}} {
		k := newLedgerGroup(t)
		k.wantSend(k.leader.cfg.Host, "t0", 0, "m0", "SEND_OK", 0)
		k.leader.p.Service.Pause()
		b, term := k.followers[0], k.leader.ledger.Term()
		k.fillDisk(b)
		b.fromMember(&wire.LedgerMessage{Beat: c.beat, EntryTerm: term, Message: consensus.Message{Kind: consensus.AppendRequest,
			From: k.leader.cfg.Ledger.Self, Term: term, Index: 1, LogTerm: term, Count: c.entries, Commit: 1}})
		require.Equal(t, consensus.Index(1), b.ledger.Last(), c.name)
		require.Equal(t, c.commit, b.ledger.Commit(), c.name)
	}
}

func TestFollowersAppendUpToTheDiskLimitOfDLedger(t *testing.T) {
	k := newLedgerGroup(t)
	for _, b := range k.followers {
		opt := &k.cfgs[b.cfg.Host].Store
		opt.DiskWarning, opt.DiskClear = 45, 45
		b.p.Host.Disk(0).Fill(60)
		b.p.Service.Kill()
		b.p.Service.Start()
	}
	k.run(20 * sim.Second)
	for _, old := range k.followers {
		require.True(t, k.broker(old.cfg.Host).store.DiskFullFlag())
	}
	k.wantSend(k.leader.cfg.Host, "t0", 0, "m0", "SEND_OK", 0)
}

func TestLeaderWithAFullDiskStillCountsAcknowledgements(t *testing.T) {
	k := newLedgerGroup(t)
	k.pauseFollowers()
	codes := k.burst(k.leader.cfg.Host, 1)
	k.fillDisk(k.leader)
	k.leader.fromMember(&wire.LedgerMessage{Message: consensus.Message{Kind: consensus.AppendReply,
		From: k.followers[0].cfg.Ledger.Self, Term: k.leader.ledger.Term(), Index: 1, Count: 1}})
	k.run(10 * sim.Millisecond)
	require.Equal(t, map[wire.Code]int{wire.Success: 1}, codes)
}

func TestMemberThatShutsDownStaysOutOfTheRoutes(t *testing.T) {
	for _, justElected := range []bool{false, true} { // it steps down, or would become master
		k := newLedgerGroup(t)
		if justElected {
			k.failOver()
		}
		k.shutDownSlowly(k.leader.cfg.Host, 10*sim.Second)
		require.Equal(t, int64(-1), k.registeredID(k.leader.cfg.Host))
	}
}

func TestLeaderThatStepsDownDuringItsShutdownDoesNotRegisterAsASlave(t *testing.T) {
	k := newLedgerGroup(t)
	k.pauseFollowers()
	k.run(5 * sim.Second)
	k.shutDownSlowly(k.leader.cfg.Host, 4*sim.Second)

	require.False(t, k.leader.ledger.Leading())
	require.Equal(t, []string{promoted}, k.roleChanges(k.leader.cfg.Host))
	require.Equal(t, int64(-1), k.registeredID(k.leader.cfg.Host))
}

func TestMemberThatShutsDownDoesNotVote(t *testing.T) {
	k := newLedgerGroup(t)
	b, term := k.followers[0], k.leader.ledger.Term()
	k.shutDownSlowly(b.cfg.Host, 12*sim.Second) // its store has closed: 5 s of sleeps, and up to 3 s for each idle listener
	b.fromMember(&wire.LedgerMessage{Message: consensus.Message{Kind: consensus.VoteRequest, From: k.followers[1].cfg.Ledger.Self, Term: term + 1}})
	require.Equal(t, term, b.ledger.Term())
}

func TestLeaderThatStepsDownDuringItsShutdownAppendsNothing(t *testing.T) {
	k := newLedgerGroup(t)
	k.pauseFollowers()
	k.run(5 * sim.Second)
	for _, h := range k.ns {
		h.Service(namesrv.ServiceName).Pause() // the store stays open while the broker tries to unregister
	}
	k.leader.Stop()
	k.until(5*sim.Second, "step down", func() bool { return !k.leader.ledger.Leading() })
	put := k.leader.store.put(&store.Message{Topic: "t0", Body: k.w.Arena.Put([]byte("m0"))})
	require.Equal(t, store.ServiceNotAvailable, put.Status)
}

func TestEntryWaitsForTheDispatchersPollAndNoMessagePassesIt(t *testing.T) {
	k := newLedgerGroup(t)
	send := func(bytes int32) (waiting int) {
		ignored := consensus.Message{Kind: consensus.VoteReply, From: k.leader.cfg.Ledger.Self, To: k.followers[0].cfg.Ledger.Self}
		(*ledgerEnv)(k.leader).Send(&wire.LedgerMessage{Message: ignored, Bytes: bytes})
		return len(k.leader.unpushed)
	}
	require.Equal(t, []int{0, 1, 2}, []int{send(0), send(1), send(0)})

	k.run(dispatcherPoll)
	require.Equal(t, 1, send(1), "the poll has taken both")

	k.run(dispatcherPoll)
	require.Empty(t, k.leader.unpushed, "a single entry is pushed too")
}
