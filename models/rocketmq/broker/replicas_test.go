package broker

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow ReplicasManager.startBasicService, register, schedulingSyncBrokerMetadata and checkSyncStateSetAndDoReport of RocketMQ 5.3.

// The requests to the controllers' leader, by the names of their types.
const (
	askMetadata = "ControllerMetadataRequest"
	askNextID   = "NextBrokerIDRequest"
	askApplyID  = "ApplyBrokerIDRequest"
	askRegister = "RegisterReplicaRequest"
	askElect    = "ElectMasterRequest"
	askInfo     = "ReplicaInfoRequest"
	askAlter    = "AlterSyncStateSetRequest"
)

// controlled is one broker in controller mode, on the host theMaster. It gets the id 1. Two controllers and broker 2 are stubs.
type controlled struct {
	*cluster
	b           *Broker
	other       *stub
	controllers []*stub
	leader      int                        // index of the leader; the other controller knows of none
	state       wire.SyncState             // of the group, as the leader has it
	script      map[string][]wire.Response // by request: what the leader responds before it behaves normally
	asked       []string                   // the requests that the leader has got, except askMetadata
}

func newControlled(t *testing.T, state wire.SyncState) *controlled {
	k := &controlled{cluster: newCluster(t, options{}), state: state, script: map[string][]wire.Response{}}
	k.other = k.addStub(firstSlave, wire.HAPort, nil)
	cfg := k.cfgs[theMaster]
	cfg.Replicas, cfg.Store.Confirm, cfg.HA.InSync = DefaultReplicas(nil), true, 1
	for i := range 2 {
		s := k.addStub(fmt.Sprintf("controller-%d", i), wire.ControllerPort, func(m wire.Request) wire.Response { return k.respond(i, m) })
		k.controllers, cfg.Replicas.Controllers = append(k.controllers, s), append(cfg.Replicas.Controllers, s.host)
	}
	return k
}

// ledBy is the state of a group after an election.
func ledBy(master int64, epoch int32) wire.SyncState {
	return wire.SyncState{Master: master, Addr: fmt.Sprintf("broker-a-%d", master-1), MasterEpoch: epoch, Set: []int64{master}, SetEpoch: epoch}
}

func withSet(s wire.SyncState, epoch int32, set ...int64) wire.SyncState {
	s.Set, s.SetEpoch = set, epoch
	return s
}

func stateResponse(code wire.Code, s wire.SyncState) wire.Response {
	return &wire.SyncStateResponse{RespHeader: wire.RespHeader{Code: code}, SyncState: s}
}

func refused(code wire.Code) wire.Response { return stateResponse(code, wire.SyncState{}) }

func (k *controlled) respond(controller int, m wire.Request) wire.Response {
	name := reflect.TypeOf(m).Elem().Name()
	switch {
	case controller != k.leader && name == askMetadata:
		return &wire.ControllerMetadataResponse{}
	case controller != k.leader:
		return refused(wire.ControllerNotLeader)
	case name != askMetadata:
		k.asked = append(k.asked, name)
	}
	if next := k.script[name]; len(next) > 0 {
		k.script[name] = next[1:]
		return next[0]
	}
	switch m := m.(type) {
	case *wire.ControllerMetadataRequest:
		return &wire.ControllerMetadataResponse{Leader: k.controllers[k.leader].host.Name}
	case *wire.NextBrokerIDRequest:
		return &wire.NextBrokerIDResponse{ID: 1}
	case *wire.ApplyBrokerIDRequest:
		return &wire.Answer{}
	case *wire.ElectMasterRequest:
		k.state = ledBy(m.ID, k.state.MasterEpoch+1)
	case *wire.AlterSyncStateSetRequest:
		k.state = withSet(k.state, k.state.SetEpoch+1, m.Set...)
	}
	return stateResponse(wire.Success, k.state)
}

// start waits until the broker has a role, and returns what it has asked the leader until then.
func (k *controlled) start() []string {
	k.t.Helper()
	k.until(30*sim.Second, "role", func() bool {
		k.b = k.broker(theMaster)
		return k.b != nil && k.b.replicas != nil && k.b.replicas.step == stepRunning
	})
	k.run(10 * sim.Millisecond)
	asked := k.asked
	k.asked = nil
	return asked
}

// restart kills the broker and goes on as start does.
func (k *controlled) restart() []string {
	k.t.Helper()
	k.hosts[theMaster].Service(server).Kill()
	k.hosts[theMaster].Service(server).Start()
	k.asked = nil
	return k.start()
}

// started is a broker that has taken its role in a group.
func started(t *testing.T, state wire.SyncState) *controlled {
	k := newControlled(t, state)
	k.start()
	return k
}

func (k *controlled) awaitRequest(name string) {
	k.t.Helper()
	k.until(30*sim.Second, name, func() bool { return slices.Contains(k.asked, name) })
}

func (k *controlled) adopted() wire.SyncState {
	s, _ := k.b.Replicas()
	return s
}

func TestFirstBrokerGetsAnIDRegistersAndIsElected(t *testing.T) {
	for leader := range 2 {
		k := newControlled(t, wire.SyncState{})
		k.leader = leader
		require.Equal(t, []string{askNextID, askApplyID, askRegister, askElect}, k.start())
		require.Equal(t, ledBy(1, 1), k.adopted())
		k.wantSend(theMaster, "t0", 0, "m0", "SEND_OK", 0)
	}
}

func TestBrokerThatFindsAMasterAsksForNoElection(t *testing.T) {
	k := newControlled(t, ledBy(2, 1))
	require.Equal(t, []string{askNextID, askApplyID, askRegister}, k.start())
	require.Equal(t, int64(1), k.registeredID(theMaster))
	k.wantSend(theMaster, "t0", 0, "m0", "SERVICE_NOT_AVAILABLE", -1)
}

func TestFailedStepOfTheStartIsRepeated(t *testing.T) {
	for _, c := range []struct {
		request  string
		response wire.Response
		want     []string
	}{
		{askMetadata, systemError(), []string{askNextID, askApplyID, askRegister, askElect}},
		{askMetadata, &wire.ControllerMetadataResponse{}, []string{askNextID, askApplyID, askRegister, askElect}},
		{askNextID, refused(wire.ControllerNotLeader), []string{askNextID, askNextID, askApplyID, askRegister, askElect}},
		{askApplyID, refused(wire.ControllerBrokerIDInvalid), []string{askNextID, askApplyID, askNextID, askApplyID, askRegister, askElect}},
		{askRegister, systemError(), []string{askNextID, askApplyID, askRegister, askRegister, askElect}},
		{askRegister, refused(wire.ControllerNotLeader), []string{askNextID, askApplyID, askRegister, askRegister, askElect}},
		{askElect, systemError(), []string{askNextID, askApplyID, askRegister, askElect, askElect}},
		{askElect, refused(wire.ControllerElectMasterFailed), []string{askNextID, askApplyID, askRegister, askElect, askElect}},
	} {
		k := newControlled(t, wire.SyncState{})
		k.script[c.request] = []wire.Response{c.response}
		require.Equal(t, c.want, k.start(), c.request)
	}
}

func TestBrokerKeepsItsIDOverARestart(t *testing.T) {
	k := started(t, ledBy(2, 1))
	require.False(t, k.hosts[theMaster].Disk(0).FS().Exists(k.b.path(fileTempIdentity)))
	require.Equal(t, []string{askRegister}, k.restart())
}

func TestBrokerKilledWhileItAppliesForAnIDRepeatsTheSameApplication(t *testing.T) {
	k := newControlled(t, ledBy(2, 1))
	k.awaitRequest(askApplyID)
	require.Equal(t, []string{askApplyID, askRegister}, k.restart())
	applied := received[*wire.ApplyBrokerIDRequest](k.controllers[0])
	require.Equal(t, applied[0].ID, applied[1].ID)
	require.Equal(t, applied[0].Check, applied[1].Check)
}

func TestIdentityFileBeatsTheTemporaryOneUnlessItIsDamaged(t *testing.T) {
	// The identity file is cluster#brokerName#brokerId. The temporary one has the id 4.
	for _, c := range []struct {
		identity string
		id       int64
	}{{"DefaultCluster#a#3", 3}, {"DefaultCluster#a", 4}, {"DefaultCluster#a#", 4}} {
		k := newControlled(t, ledBy(2, 1))
		fs, dir := k.hosts[theMaster].Disk(0).FS(), DefaultStore().Dir+"/"
		require.NoError(t, store.WriteMeta(fs, dir+fileIdentity, []byte(c.identity)))
		require.NoError(t, store.WriteMeta(fs, dir+fileTempIdentity, []byte("DefaultCluster#a#4#broker-a-0;1")))
		k.start()
		_, id := k.b.Replicas()
		require.Equal(t, c.id, id, c.identity)
	}
}

func TestRunningBrokerSendsHeartbeatsToEveryController(t *testing.T) {
	k := started(t, ledBy(2, 1))
	for _, s := range k.controllers {
		s.requests = nil
		k.run(2 * sim.Second)
		require.NotEmpty(t, received[*wire.ReplicaHeartbeat](s))
	}
}

func TestBrokerFindsANewLeaderOfTheControllers(t *testing.T) {
	k := started(t, ledBy(2, 1))
	k.leader, k.state = 1, ledBy(1, 2)
	k.run(15 * sim.Second)
	require.Equal(t, ledBy(1, 2), k.adopted())
}

func TestWhatAMasterTakesFromThePeriodicMetadataSync(t *testing.T) {
	before := ledBy(1, 2)
	for _, c := range []struct {
		name     string
		response wire.Response
		want     wire.SyncState
		elects   bool
	}{
		{"an exception", systemError(), before, false},
		{"an error code", stateResponse(wire.ControllerNotLeader, ledBy(1, 3)), before, false},
		{"a newer epoch", stateResponse(wire.Success, ledBy(1, 3)), ledBy(1, 3), false},
		{"a newer epoch without a master", stateResponse(wire.Success, wire.SyncState{MasterEpoch: 3}), ledBy(1, 3), true},
		{"its own epoch without a master", stateResponse(wire.Success, wire.SyncState{MasterEpoch: 2}), before, false},
		{"a newer set", stateResponse(wire.Success, withSet(before, 3, 1, 2)), withSet(before, 3, 1, 2), false},
		{"a set that is not newer", stateResponse(wire.Success, withSet(before, 2, 1, 2)), before, false},
		{"a set of an older master", stateResponse(wire.Success, withSet(ledBy(1, 1), 3, 1, 2)), before, false},
	} {
		k := started(t, before)
		k.script[askInfo] = []wire.Response{c.response}
		k.awaitRequest(askInfo)
		k.run(10 * sim.Millisecond)
		require.Equal(t, c.want, k.adopted(), c.name)
		require.Equal(t, c.elects, slices.Contains(k.asked, askElect), c.name)
	}
}

func TestSlaveKeepsNoSyncStateSet(t *testing.T) {
	k := started(t, withSet(ledBy(2, 1), 2, 1, 2))
	k.run(10 * sim.Second)
	require.Equal(t, []string{askInfo, askInfo}, k.asked)
	require.Empty(t, k.adopted().Set)
}

func TestMasterPeriodicallyDropsAnAbsentReplicaFromTheSet(t *testing.T) {
	k := started(t, ledBy(1, 1))
	k.state = withSet(k.state, 2, 1, 2)
	k.run(10 * sim.Second)
	require.Equal(t, withSet(ledBy(1, 1), 3, 1), k.adopted())
}

func TestChangesOfTheSetAreReportedOneAfterTheOther(t *testing.T) {
	k := started(t, ledBy(1, 1))
	k.b.replicas.report([]int64{1, 2})
	k.b.replicas.report([]int64{1, 2, 3})
	k.run(10 * sim.Millisecond)
	var reported []wire.SyncState
	for _, m := range received[*wire.AlterSyncStateSetRequest](k.controllers[0]) {
		reported = append(reported, m.SyncState)
	}
	require.Equal(t, []wire.SyncState{withSet(ledBy(1, 1), 1, 1, 2), withSet(ledBy(1, 1), 2, 1, 2, 3)}, reported)
	require.Equal(t, k.state, k.adopted())
}

func TestRefusedChangeOfTheSetIsNotAdopted(t *testing.T) {
	for _, response := range []wire.Response{systemError(), stateResponse(wire.ControllerBrokerNotAlive, withSet(ledBy(1, 1), 2, 1, 2))} {
		k := started(t, ledBy(1, 1))
		k.script[askAlter] = []wire.Response{response}
		k.b.replicas.report([]int64{1, 2})
		k.run(10 * sim.Millisecond)
		require.Equal(t, []string{askAlter}, k.asked)
		require.Equal(t, ledBy(1, 1), k.adopted())
	}
}

func TestSendWaitsForTheWholeSetOnlyWithAllAckInSyncStateSet(t *testing.T) {
	for _, c := range []struct {
		allAck bool
		want   string
	}{{allAck: false, want: "SEND_OK"}, {allAck: true, want: "FLUSH_SLAVE_TIMEOUT"}} {
		k := newControlled(t, withSet(ledBy(1, 1), 2, 1, 2))
		k.cfgs[theMaster].Replicas.Set.AllAck = c.allAck
		k.script[askAlter] = []wire.Response{systemError(), systemError()} // broker 2 is absent and stays in the set
		k.start()
		k.wantSend(theMaster, "t0", 0, "m0", c.want, 0)
	}
}

func TestEpochIsForgottenWhenItEndsBeforeTheLogBegins(t *testing.T) {
	k := started(t, ledBy(2, 3))
	first := k.cfgs[theMaster].Store.FileSize
	require.True(t, k.b.store.PutRaw(first, []sim.Ref{k.w.Arena.Put(recordBytes(t))}))
	epochs := []wire.Epoch{{Epoch: 1}, {Epoch: 2, Start: first - 1}, {Epoch: 3, Start: first}}
	k.appendEpochs(epochs...)
	k.run(5 * sim.Second)
	require.Equal(t, epochs[1:], k.epochs())
}

func TestBrokerThatShutsDownDoesNotContinueItsStart(t *testing.T) {
	k := newControlled(t, wire.SyncState{})
	k.awaitRequest(askNextID)
	k.shutDownSlowly(theMaster, 10*sim.Second)
	require.Equal(t, []string{askNextID}, k.asked)
}

func TestBrokerThatShutsDownDoesNotReturnToTheRoutesAsMaster(t *testing.T) {
	k := started(t, ledBy(2, 1))
	k.state = ledBy(1, 2)
	k.shutDownSlowly(theMaster, 10*sim.Second)
	require.Equal(t, int64(-1), k.registeredID(theMaster))
}

// The controller elects another master when this timeout has passed without a heartbeat.
func TestHeartbeatCarriesItsTimeout(t *testing.T) {
	k := started(t, ledBy(1, 1))
	k.run(2 * sim.Second)
	require.EqualValues(t, 10_000, received[*wire.ReplicaHeartbeat](k.controllers[0])[0].Timeout)
}

// No election begins while a broker shuts down and still replicates (BrokerController.shutdown).
func TestBrokerThatShutsDownGoesOnWithHeartbeatsOnly(t *testing.T) {
	k := started(t, ledBy(1, 1))
	k.b.phase = leaving
	k.asked, k.controllers[0].requests = nil, nil

	k.run(20 * sim.Second)
	require.NotEmpty(t, received[*wire.ReplicaHeartbeat](k.controllers[0]))
	require.Empty(t, k.asked)

	k.b.phase = closing
	k.run(sim.Second) // a heartbeat may be on its way
	k.controllers[0].requests = nil
	k.run(20 * sim.Second)
	require.Empty(t, k.controllers[0].requests)
}
