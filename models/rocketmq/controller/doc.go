// Package controller is RocketMQ's controller of 5.x (DLedgerController): the members of a Raft group that
// remember, for each broker group, who is master since which epoch and which replicas had everything, and that
// choose another master when one is gone. Brokers send heartbeats to every controller and everything else to the
// leader. Without a majority of controllers nothing changes: brokers go on as they are.
//
//	server.go      the program: requests, the queue of events, leadership
//	replicas.go    ReplicasInfoManager: what is decided and remembered
//	elect.go       DefaultElectPolicy
//	heartbeat.go   DefaultBrokerHeartbeatManager
//	notify.go      NOTIFY_BROKER_ROLE_CHANGED
//	event.go log.go   events and their log on the disk
//
// Rules cite rocketmq-all-5.3.3 by class of org.apache.rocketmq.controller.
//
// Unlike in RocketMQ, unreachable brokers do not delay the announcement of an election to the others. In RocketMQ, each can hold one of three notifying
// threads for 3 s.
package controller

import (
	"github.com/mqsim/mqsim/models/rocketmq/dledger"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// ServiceName is the name of the controller's program on its host.
const ServiceName = "controller"

// Config is what a controller is configured with. It is shared by all its incarnations.
type Config struct {
	dledger.Config
	Hosts []*sim.Host // of all controllers, the first one first
	Pool  *wire.Pool
	Dir   string // controllerStorePath

	ScanBrokers sim.Time `setting:"scanNotActiveBrokerInterval"`
	ScanMasters sim.Time `setting:"scanInactiveMasterInterval"`
	Tries       int      `setting:"electMasterMaxRetryCount"`
	Unclean     bool     `setting:"enableElectUncleanMaster"`
	Notify      bool     `setting:"notifyBrokerRoleChanged"`
	// OnUnclean, if set, observes that a broker outside the SyncStateSet is chosen in a broker group.
	OnUnclean func(group string)
	FileSize  int64    // mappedFileSize
	Respawn   sim.Time // pause of the supervisor before it starts an ended controller again; 0: none
}

// DefaultConfig are the defaults of ControllerConfig.java.
func DefaultConfig() Config {
	c := Config{Config: dledger.DefaultConfig(), Dir: "DLedgerController", ScanBrokers: 5 * sim.Second, ScanMasters: 5 * sim.Second,
		Tries: 3, Notify: true, FileSize: 1 << 30, Respawn: 2 * sim.Second}
	c.AckWait = 5 * sim.Second // DLedgerController.appendToDLedgerAndWait
	return c
}
