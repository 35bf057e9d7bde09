package broker

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow AbstractSendMessageProcessor.msgCheck and CommitLog.submitReplicaRequest of RocketMQ 4.9, and CommitLog.asyncPutMessage,
// calcNeedAckNums and HookUtils.transformTimerMessage of 5.3. Those of versions before 4.7 follow none of these, and the invariants are mqsim's own.

const theMaster, firstSlave = "broker-a-0", "broker-a-1"

// withTopic has the topic t0 with one queue, on a master whose settings edit has changed.
func withTopic(t *testing.T, o options, edit func(*Config)) *cluster {
	k := newCluster(t, o)
	k.settled()
	k.create(theMaster, "t0", 1)
	if edit != nil {
		edit(k.cfgs[theMaster])
	}
	return k
}

// result sends a request and returns the code of its response.
func (k *cluster) result(host string, m wire.Request) wire.Code {
	k.t.Helper()
	r := k.ask(k.hosts[host], wire.ClientPort, m, 10*sim.Second)
	require.NotNil(k.t, r)
	return r.Result()
}

// burst sends n messages to queue 0 of t0 at once, and waits for 10 ms. The map counts their responses, also those that come later.
func (k *cluster) burst(host string, n int) map[wire.Code]int {
	codes := map[wire.Code]int{}
	for range n {
		k.client.ask(k.hosts[host], wire.ClientPort, k.message("t0", 0, "m"), func(r wire.Response) { codes[r.Result()]++ })
	}
	k.run(10 * sim.Millisecond)
	return codes
}

// timed is a message for t0 with a delay in seconds (5.x).
func (k *cluster) timed(seconds string) *wire.SendMessageRequest {
	m := k.message("t0", 0, "timed")
	m.Properties, m.Timed = store.AppendProperty(m.Properties, propDelaySec, seconds), true
	return m
}

func withTimer(c *Config) { c.Pop = &PopConfig{} }

func TestStatusOfASendNamesTheWaitThatFailedAndTheSlaveCountsMore(t *testing.T) {
	for _, blocking := range []int{0, 1} { // before 4.7 the waits follow each other
		for _, c := range []struct {
			diskStalls bool
			slave      func(*sim.Service)
			want       string
		}{
			{diskStalls: false, slave: func(*sim.Service) {}, want: "SEND_OK"},
			{diskStalls: true, slave: func(*sim.Service) {}, want: "FLUSH_DISK_TIMEOUT"},
			{diskStalls: false, slave: func(s *sim.Service) { s.Pause() }, want: "FLUSH_SLAVE_TIMEOUT"},
			{diskStalls: true, slave: func(s *sim.Service) { s.Pause() }, want: "FLUSH_SLAVE_TIMEOUT"},
			{diskStalls: false, slave: func(s *sim.Service) { s.Kill() }, want: "SLAVE_NOT_AVAILABLE"},
			{diskStalls: true, slave: func(s *sim.Service) { s.Kill() }, want: "SLAVE_NOT_AVAILABLE"},
		} {
			k := withTopic(t, options{slaves: 1, role: SyncMaster, flush: store.SyncFlush}, func(c *Config) { c.BlockingSends = blocking })
			if c.diskStalls {
				k.hosts[theMaster].Disk(0).Stall(sim.OpSync, "**")
			}
			c.slave(k.hosts[firstSlave].Service(server))
			k.run(10 * sim.Millisecond)
			k.wantSend(theMaster, "t0", 0, "m0", c.want, 0)
		}
	}
}

func TestAsyncFlushWithoutASlaveAnswersAtOnceInAnyVersion(t *testing.T) {
	k := withTopic(t, options{role: SyncMaster}, func(c *Config) { c.BlockingSends = 1 })
	k.wantSend(theMaster, "t0", 0, "m0", "SLAVE_NOT_AVAILABLE", 0)
}

func TestHowManyReplicasASendWantsAndWhetherTheyAreThere(t *testing.T) {
	b := withTopic(t, options{slaves: 1, role: SyncMaster}, nil).broker(theMaster)
	// Two replicas are in sync. Only a SYNC_MASTER with enableSlaveActingMaster checks that before it appends.
	// enableAutoInSyncReplicas lowers inSyncReplicas to that number, but not below minInSyncReplicas.
	for _, c := range []struct {
		role    Role
		inSync  int
		acting  *ActingConfig
		copies  int
		present bool
	}{
		{role: SyncMaster, inSync: 3, acting: nil, copies: 3, present: true},
		{role: AsyncMaster, inSync: 3, acting: &ActingConfig{MaxGap: 1}, copies: 3, present: true},
		{role: SyncMaster, inSync: 2, acting: &ActingConfig{MaxGap: 1}, copies: 2, present: true},
		{role: SyncMaster, inSync: 3, acting: &ActingConfig{MaxGap: 1}, copies: 3, present: false},
		{role: SyncMaster, inSync: 3, acting: &ActingConfig{MaxGap: 1, Auto: true, MinInSync: 1}, copies: 2, present: true},
		{role: SyncMaster, inSync: 1, acting: &ActingConfig{MaxGap: 1, Auto: true, MinInSync: 3}, copies: 3, present: false},
	} {
		b.cfg.Role, b.cfg.HA.InSync, b.cfg.Acting = c.role, c.inSync, c.acting
		copies, present := b.copiesWanted()
		require.Equal(t, []any{c.copies, c.present}, []any{copies, present}, "%+v", c)
	}
	b.replicas = &replicas{cfg: &ReplicasConfig{}}
	for least, want := range []bool{true, false} {
		b.replicas.cfg.MinInSync = least
		_, present := b.copiesWanted()
		require.Equal(t, want, present)
	}
}

func TestSendWithoutEnoughReplicasInSyncIsNotStored(t *testing.T) {
	k := withTopic(t, options{role: SyncMaster}, func(c *Config) { c.HA.InSync, c.Acting = 2, &ActingConfig{MaxGap: 1} })
	status, _ := k.send(theMaster, "t0", 0, "m0")
	require.Equal(t, "SYSTEM_ERROR", status)
	require.Zero(t, k.broker(theMaster).LogEnd())
}

func TestSendWithoutWaitStoreMsgOKNeedsNoReplicas(t *testing.T) {
	k := withTopic(t, options{role: SyncMaster}, func(c *Config) { c.HA.InSync, c.Acting = 2, &ActingConfig{MaxGap: 1} })
	m := k.message("t0", 0, "m0")
	m.WaitStore = false
	require.Equal(t, wire.Success, k.result(theMaster, m))
}

func TestUnknownTopicIsRefusedWithoutAutoCreationButARetryTopicIsNot(t *testing.T) {
	k := withTopic(t, options{}, func(c *Config) { c.AutoCreateTopic = false })
	k.wantSend(theMaster, "t1", 0, "m0", "TOPIC_NOT_EXIST", -1)
	k.wantSend(theMaster, RetryTopic("cg"), 0, "m0", "SEND_OK", 0)
}

func TestSendMayNameAnyReadOrWriteQueue(t *testing.T) {
	k := withTopic(t, options{}, nil)
	k.broker(theMaster).createTopic(wire.TopicConfig{Topic: "t1", WriteQueues: 8, ReadQueues: 10, Perm: wire.PermRead | wire.PermWrite})
	for offset := range int64(4) {
		k.wantSend(theMaster, "t1", 0, "m", "SEND_OK", offset)
	}
	k.wantSend(theMaster, "t1", 9, "m", "SEND_OK", 0)
	k.wantSend(theMaster, "t1", 10, "m", "SYSTEM_ERROR", -1)
}

func TestMessageAboveMaxMessageSizeIsIllegal(t *testing.T) {
	k := newCluster(t, options{})
	k.cfgs[theMaster].Store.MaxMessageSize = 4
	k.settled()
	k.wantSend(theMaster, "t0", 0, "12345", "MESSAGE_ILLEGAL", -1)
}

func TestTimerMessageMayBeDelayedForThreeDays(t *testing.T) {
	k := withTopic(t, options{}, withTimer)
	require.Equal(t, wire.Success, k.result(theMaster, k.timed("259200")))
	require.Equal(t, wire.MessageIllegal, k.result(theMaster, k.timed("259201")))
}

func TestDelayedMessageTakesNoOffsetOfItsQueueUntilItIsDue(t *testing.T) {
	k := withTopic(t, options{}, withTimer)
	k.wantSend(theMaster, "t0", 0, "m0", "SEND_OK", 0)
	delayed := k.message("t0", 0, "delayed")
	delayed.Properties, delayed.DelayLevel = store.AppendProperty(delayed.Properties, store.PropDelay, "3"), 3
	for _, m := range []*wire.SendMessageRequest{delayed, k.timed("60"), k.timed("0")} {
		require.Equal(t, wire.Success, k.result(theMaster, m))
	}
	k.wantSend(theMaster, "t0", 0, "m2", "SEND_OK", 2)
	k.check()
}

func (k *cluster) wantViolation(invariant string) {
	k.t.Helper()
	require.Len(k.t, k.w.Trace.Violations, 1)
	require.Equal(k.t, invariant, k.w.Trace.Violations[0].Invariant)
}

func TestGapInTheOffsetsOfSendsBreaksAnInvariant(t *testing.T) {
	for _, topic := range []string{"t0", timerTopic} { // an ordinary name before 5.0
		k := withTopic(t, options{}, nil)
		k.wantSend(theMaster, topic, 0, "m0", "SEND_OK", 0)
		k.broker(theMaster).store.Put(&store.Message{Topic: topic, Body: k.w.Arena.Put([]byte("stray"))})
		k.wantSend(theMaster, topic, 0, "m1", "SEND_OK", 2)
		k.wantViolation("rocketmq-queue-offsets-are-dense")
	}
}

func TestSyncMasterThatSkipsTheWaitForItsSlaveBreaksAnInvariant(t *testing.T) {
	k := withTopic(t, options{role: SyncMaster}, func(c *Config) { c.NoSlaveWait = true })
	k.wantSend(theMaster, "t0", 0, "m0", "SEND_OK", 0)
	k.wantViolation("rocketmq-sync-master-has-a-copy")
}

func TestBefore47TheSlaveIsLookedForAfterTheFlush(t *testing.T) {
	for blocking, want := range []wire.Code{wire.SlaveNotAvailable, wire.Success} {
		k := withTopic(t, options{role: SyncMaster, flush: store.SyncFlush}, func(c *Config) { c.BlockingSends = blocking })
		disk := k.hosts[theMaster].Disk(0)
		stall := disk.Stall(sim.OpSync, "**")
		codes := k.burst(theMaster, 1)
		k.reportLogEnd(k.stubSlave())
		disk.Undo(stall)
		k.run(sim.Second)
		require.Equal(t, map[wire.Code]int{want: 1}, codes)
	}
}

// stubSlave returns the HA connection of a slave that reports only when a test says so.
func (k *cluster) stubSlave() *sim.Conn {
	s := k.addStub(firstSlave, wire.HAPort, nil)
	k.run(sim.Millisecond)
	return k.dialHA(s)
}

// reportLogEnd tells theMaster over an HA connection that the slave has its whole log.
func (k *cluster) reportLogEnd(c *sim.Conn) {
	m := &wire.HAReport{Offset: k.broker(theMaster).LogEnd()}
	c.Send(m, m.Size())
	k.run(10 * sim.Millisecond)
}

func TestAsyncMasterWaitsOnlyForTheFlushAndReusesTheWait(t *testing.T) {
	k := withTopic(t, options{flush: store.SyncFlush}, func(c *Config) { c.BlockingSends = 1 })
	for offset := range int64(3) {
		k.wantSend(theMaster, "t0", 0, "m", "SEND_OK", offset)
	}
	require.Len(t, k.broker(theMaster).waits, 1)
}

// blockedMaster is a SYNC_MASTER before 4.7 with two send threads, and the connection of a slave that has not reported yet.
func blockedMaster(t *testing.T) (*cluster, *sim.Conn) {
	k := withTopic(t, options{role: SyncMaster}, func(c *Config) { c.BlockingSends = 2 })
	return k, k.stubSlave()
}

func TestBefore47ASendQueuesUntilAThreadIsFree(t *testing.T) {
	k, slave := blockedMaster(t)
	codes := k.burst(theMaster, 3)
	k.reportLogEnd(slave)
	require.Equal(t, map[wire.Code]int{wire.Success: 2}, codes, "the third was not in the log yet")
	k.reportLogEnd(slave)
	require.Equal(t, map[wire.Code]int{wire.Success: 3}, codes)
	require.Equal(t, 3, k.broker(theMaster).queue.turns, "each takes the append lock once")
}

func TestBefore47TheWaitForASlaveKeepsASendThreadBusy(t *testing.T) {
	for blocking, want := range []sim.Time{0, sim.Second} {
		k := withTopic(t, options{role: SyncMaster}, func(c *Config) { c.BlockingSends, c.HA.SlaveTimeout = blocking, sim.Second })
		k.stubSlave()
		k.wantSend(theMaster, "t0", 0, "m0", "FLUSH_SLAVE_TIMEOUT", 0)
		var busy sim.Time
		for _, use := range k.hosts[theMaster].Pools() {
			if use.Name == "send" {
				busy = slices.Max(use.Busy)
			}
		}
		require.InDelta(t, int64(want), int64(busy), float64(sim.Millisecond))
	}
}

func TestSendsWhoseWaitEndsAtOnceTakeTheAppendLockOnceEach(t *testing.T) {
	k := newControlled(t, ledBy(1, 1))
	k.cfgs[theMaster].Replicas.Set.AllAck = true // of a set without slaves
	k.start()
	require.Equal(t, map[wire.Code]int{wire.Success: 20}, k.burst(theMaster, 20))
	require.Equal(t, 20, k.b.queue.turns)
}

func TestSendQueueShowsHowLongItsHeadHasWaited(t *testing.T) {
	k, _ := blockedMaster(t)
	b := k.broker(theMaster)
	waiting, first, lock := b.SendQueue()
	require.Equal(t, []any{0, sim.Time(0), sim.Time(0)}, []any{waiting, first, lock})

	codes := k.burst(theMaster, 3)
	waiting, first, _ = b.SendQueue()
	require.Equal(t, 1, waiting)
	require.InDelta(t, int64(10*sim.Millisecond), int64(first), float64(sim.Millisecond))

	k.run(b.cfg.SendQueueWait + fastFailureStep)
	require.Equal(t, map[wire.Code]int{wire.SystemBusy: 1}, codes)
	_, first, _ = b.SendQueue()
	require.Zero(t, first)
}
