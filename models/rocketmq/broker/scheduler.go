package broker

import (
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// syncAllAfter is the least time between two copies of all tables in controller mode.
const syncAllAfter = 10 * sim.Second

// scheduler is the one thread of BrokerController.scheduledExecutorService in controller mode. It runs the metadata sync and the
// periodic registration at fixed rates, in the order in which they were due. With a silent master each sync lasts at least as long
// as its period, so the registration that would bring the new master's address falls behind.
type scheduler struct {
	b        *Broker
	due      []uint16 // timerSync or timerRegister
	busy     bool
	syncedAt sim.Time // lastSyncTimeMs
}

// submit takes a sync or a registration that is due. Only in controller mode does a failover depend on their order.
func (b *Broker) submit(task uint16) {
	switch {
	case b.phase != serving:
	case b.replicas != nil:
		s := &b.replicas.scheduler
		s.due = append(s.due, task)
		s.run()
	case task == timerSync:
		b.syncFromMaster()
	default:
		b.registerOnTimer()
	}
}

func (s *scheduler) run() {
	for !s.busy && len(s.due) > 0 && s.b.phase == serving {
		task := s.due[0]
		s.due = slices.Delete(s.due, 0, 1)

		if task == timerSync {
			s.sync()
		} else {
			s.b.registerOnTimer()
		}
	}
}

// sync is the task of ReplicasManager.handleSlaveSynchronize.
func (s *scheduler) sync() {
	s.busy = true
	if s.b.p.Now()-s.syncedAt <= syncAllAfter {
		s.syncCheckpoint()
		return
	}

	// The model copies neither request modes nor timer metrics. Two other small requests take their time.
	s.b.askMaster(append(listTables(), &wire.TimerCheckpointRequest{}, &wire.TimerCheckpointRequest{}), func() {
		s.syncedAt = s.b.p.Now()
		s.syncCheckpoint()
	})
}

func (s *scheduler) syncCheckpoint() {
	s.b.askMaster([]wire.Request{&wire.TimerCheckpointRequest{}}, func() {
		s.busy = false
		s.run()
	})
}

// cancelSyncs drops the overdue syncs, as a change of master does. One that has begun goes on.
func (s *scheduler) cancelSyncs() {
	s.due = slices.DeleteFunc(s.due, func(task uint16) bool { return task == timerSync })
}

// RegistrationHeldBy returns the broker whose response an overdue registration waits for, or nil.
func (b *Broker) RegistrationHeldBy() *sim.Host {
	if b.replicas == nil || !slices.Contains(b.replicas.scheduler.due, timerRegister) {
		return nil
	}
	return b.upstream.Host
}
