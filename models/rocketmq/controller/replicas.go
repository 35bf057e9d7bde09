package controller

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// replicas is ReplicasInfoManager: what the controllers remember of each broker group. Requests are decided on it
// and change nothing; the event that a decision gives is applied when it is committed.
type replicas struct {
	live      *live
	unclean   bool               // enableElectUncleanMaster
	onUnclean func(group string) // may be nil
	groups    map[string]*group
	names     []string // sorted
}

// group is BrokerReplicaInfo and SyncStateInfo of a broker group.
type group struct {
	name    string
	next    int64     // nextAssignBrokerId
	brokers []replica // in order of id
	state   wire.SyncState
}

type replica struct {
	id          int64
	addr, check string
}

// firstID is MixAll.FIRST_BROKER_CONTROLLER_ID.
const firstID = 1

func (g *group) find(id int64) *replica {
	if i := slices.IndexFunc(g.brokers, func(r replica) bool { return r.id == id }); i >= 0 {
		return &g.brokers[i]
	}
	return nil
}

func (g *group) addr(id int64) string {
	if r := g.find(id); r != nil {
		return r.addr
	}
	return ""
}

// answer is the group's state as responses carry it.
func (g *group) answer() *wire.SyncStateResponse {
	r := &wire.SyncStateResponse{SyncState: g.state}
	r.Set = slices.Clone(g.state.Set)
	r.Addr = g.addr(g.state.Master)
	return r
}

func refuse(code wire.Code, format string, args ...any) *wire.SyncStateResponse {
	return &wire.SyncStateResponse{RespHeader: wire.RespHeader{Code: code, Remark: fmt.Sprintf(format, args...)}}
}

// nextID answers CONTROLLER_GET_NEXT_BROKER_ID.
func (s *replicas) nextID(m *wire.NextBrokerIDRequest) *wire.NextBrokerIDResponse {
	if g := s.groups[m.Broker]; g != nil {
		return &wire.NextBrokerIDResponse{ID: g.next}
	}
	return &wire.NextBrokerIDResponse{ID: firstID}
}

// applyID gives an id to a broker, unless another one has it.
func (s *replicas) applyID(m *wire.ApplyBrokerIDRequest) (wire.Response, *event) {
	taken := m.ID != firstID
	if g := s.groups[m.Broker]; g != nil {
		r := g.find(m.ID)
		taken = r != nil && r.check != m.Check
	}
	if taken {
		return refuse(wire.ControllerBrokerIDInvalid, "Fail to apply brokerId: %d in broker-set: %s", m.ID, m.Broker), nil
	}
	addr, _, _ := strings.Cut(m.Check, ";")
	return &wire.Answer{}, &event{Type: applyBrokerID, Cluster: cluster, Broker: m.Broker, Addr: addr, NewID: m.ID, Check: m.Check}
}

// register answers a broker that has started: who is master, if he lives.
func (s *replicas) register(m *wire.RegisterReplicaRequest) (wire.Response, *event) {
	g := s.groups[m.Broker]
	if g == nil || g.find(m.ID) == nil {
		return refuse(wire.ControllerNeedToBeRegistered, "BrokerId: %d hasn't been registered in broker-set: %s", m.ID, m.Broker), nil
	}
	r := g.answer()
	if s.live.get(g.name, g.state.Master) == nil {
		r.Master, r.Addr, r.MasterEpoch = 0, "", 0
	}
	if g.addr(m.ID) != m.Addr {
		return r, &event{Type: updateBrokerAddress, Cluster: cluster, Broker: m.Broker, Addr: m.Addr, ID: m.ID}
	}
	return r, nil
}

// info answers CONTROLLER_GET_REPLICA_INFO.
func (s *replicas) info(m *wire.ReplicaInfoRequest) wire.Response {
	if g := s.groups[m.Broker]; g != nil {
		return g.answer()
	}
	return refuse(wire.ControllerMetadataNotExist, "Broker metadata is not existed")
}

// electMaster chooses a master (electMaster). The first broker that ever asks is the first master. If there is none
// to choose and a controller asked, the old master is forgotten; his SyncStateSet stays.
func (s *replicas) electMaster(m *wire.ElectMasterRequest) (wire.Response, *event) {
	g := s.groups[m.Broker]
	if g == nil {
		return refuse(wire.ControllerNeedToBeRegistered, "Broker hasn't been registered"), nil
	}
	chosen := int64(0)
	if g.state.MasterEpoch == 0 {
		chosen = max(m.ID, 0)
	}
	if chosen == 0 {
		prefer := int64(0)
		if m.Designate {
			prefer = m.ID
		}
		chosen = s.elect(g, prefer)
	}
	switch {
	case chosen != 0 && chosen == g.state.Master:
		r := g.answer()
		r.Code, r.Remark = wire.ControllerMasterStillExist, fmt.Sprintf("The old master %d is still alive, not need to elect new master for broker %s", chosen, g.name)
		return r, nil
	case chosen != 0:
		yes := true
		r := &wire.SyncStateResponse{SyncState: wire.SyncState{Master: chosen, Addr: g.addr(chosen), MasterEpoch: g.state.MasterEpoch + 1,
			Set: []int64{chosen}, SetEpoch: g.state.SetEpoch + 1}}
		return r, &event{Type: electMaster, Broker: g.name, NewMaster: chosen, Elected: &yes}
	case m.ID < 0:
		no := false
		return refuse(wire.ControllerMasterNotAvailable, "Old master has down and failed to elect a new broker master"),
			&event{Type: electMaster, Broker: g.name, Elected: &no}
	}
	return refuse(wire.ControllerElectMasterFailed, "Failed to elect a new master"), nil
}

// alter takes a master's report of who has everything (alterSyncStateSet).
func (s *replicas) alter(m *wire.AlterSyncStateSetRequest) (wire.Response, *event) {
	g := s.groups[m.Broker]
	if g == nil {
		return refuse(wire.ControllerAlterFailed, "Broker metadata is not existed"), nil
	}
	st := &g.state
	switch {
	case slices.Equal(st.Set, m.Set):
		return refuse(wire.ControllerAlterFailed, "The newSyncStateSet is equal with oldSyncStateSet, no needed to update syncStateSet"), nil
	case st.Master == 0 || st.Master != m.Master:
		return refuse(wire.ControllerInvalidMaster, "Rejecting alter syncStateSet request because the current leader is:{%d}, not {%d}", st.Master, m.Master), nil
	case st.MasterEpoch != m.MasterEpoch:
		return refuse(wire.ControllerFencedMasterEpoch, "Rejecting alter syncStateSet request because the current master epoch is:{%d}, not {%d}", st.MasterEpoch, m.MasterEpoch), nil
	case st.SetEpoch != m.SetEpoch:
		return refuse(wire.ControllerFencedSyncStateSetEpoch, "Rejecting alter syncStateSet request because the current syncStateSet epoch is:{%d}, not {%d}", st.SetEpoch, m.SetEpoch), nil
	}
	for _, id := range m.Set {
		if g.find(id) == nil {
			return refuse(wire.ControllerInvalidReplicas, "Rejecting alter syncStateSet request because the replicas {%d} don't exist", id), nil
		}
		if s.live.get(g.name, id) == nil {
			return refuse(wire.ControllerBrokerNotAlive, "Rejecting alter syncStateSet request because the replicas {%d} don't alive", id), nil
		}
	}
	if !slices.Contains(m.Set, st.Master) {
		return refuse(wire.ControllerAlterFailed, "Rejecting alter syncStateSet request because the newSyncStateSet don't contains origin leader {%d}", st.Master), nil
	}
	r := g.answer()
	r.Set, r.SetEpoch = slices.Clone(m.Set), st.SetEpoch+1
	return r, &event{Type: alterSyncStateSet, Broker: g.name, Set: m.Set}
}

// needMaster lists the groups whose master is silent while somebody lives (scanNeedReelectBrokerSets).
func (s *replicas) needMaster() (out []string) {
	for _, name := range s.names {
		g := s.groups[name]
		if g.state.Master == 0 || s.live.get(name, g.state.Master) != nil {
			continue
		}
		if slices.ContainsFunc(g.brokers, func(r replica) bool { return s.live.get(name, r.id) != nil }) {
			out = append(out, name)
		}
	}
	return out
}

// apply is a committed event (applyEvent).
func (s *replicas) apply(e *event) {
	g := s.groups[e.Broker]
	if g == nil {
		if e.Type != applyBrokerID {
			return
		}
		g = &group{name: e.Broker, next: firstID}
		s.groups[e.Broker] = g
		i, _ := slices.BinarySearch(s.names, e.Broker)
		s.names = slices.Insert(s.names, i, e.Broker)
	}
	switch e.Type {
	case applyBrokerID:
		if g.find(e.NewID) == nil {
			g.brokers = append(g.brokers, replica{e.NewID, e.Addr, e.Check})
			slices.SortFunc(g.brokers, func(a, b replica) int { return int(a.id - b.id) })
			g.next++
		}
	case updateBrokerAddress:
		if r := g.find(e.ID); r != nil {
			r.addr = e.Addr
		}
	case electMaster:
		g.state.Master = e.NewMaster
		g.state.MasterEpoch++
		if e.NewMaster != 0 {
			g.state.Set = []int64{e.NewMaster}
			g.state.SetEpoch++
		}
	case alterSyncStateSet:
		g.state.Set = slices.Clone(e.Set)
		g.state.SetEpoch++
	}
}
