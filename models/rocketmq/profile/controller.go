package profile

import "github.com/mqsim/mqsim/models"

const (
	srcController = "ControllerConfig.java"
	since50       = "5.0"
)

// controllerRows are the settings of controller mode: of brokers first, then of the controllers, who are given theirs
// with the brokers'.
var controllerRows = []models.Setting{
	{Name: "haMaxTimeSlaveNotCatchup", Kind: models.KindMillis, Min: 1, Defaults: from("15000"), Since: since50, OnlyWith: withController, Effect: true, Source: srcStore,
		Doc: "A slave that has not caught up with the master for this long is removed from the SyncStateSet."},
	{Name: "syncFromLastFile", Kind: models.KindBool, Defaults: from("false"), Since: since50, OnlyWith: withController, Effect: true, Source: srcStore,
		Doc: "Whether an empty slave replicates from the newest CommitLog file instead of the oldest."},
	{Name: "asyncLearner", Kind: models.KindBool, Defaults: from("false"), Since: since50, OnlyWith: withController, Effect: true, Source: srcStore,
		Doc: "Whether the slave is an asynchronous learner, which never joins the SyncStateSet."},
	{Name: "brokerHeartbeatInterval", Kind: models.KindMillis, Min: 1, Defaults: from("1000"), Since: since50, OnlyWith: withController, Effect: true, Source: srcBroker,
		Doc: "The interval at which a broker sends heartbeats to all controllers."},
	{Name: "controllerHeartBeatTimeoutMills", Kind: models.KindMillis, Min: 1, Defaults: from("10000"), Since: since50, OnlyWith: withController, Effect: true, Source: srcBroker,
		Doc: "The controllers mark a broker as down after this long without a heartbeat."},
	{Name: "syncBrokerMetadataPeriod", Kind: models.KindMillis, Min: 1, Defaults: from("5000"), Since: since50, OnlyWith: withController, Effect: true, Source: srcBroker,
		Doc: "The interval at which a broker asks the controller for its group's current master."},
	{Name: "checkSyncStateSetPeriod", Kind: models.KindMillis, Min: 1, Defaults: from("5000"), Since: since50, OnlyWith: withController, Effect: true, Source: srcBroker,
		Doc: "The interval at which the master checks whether to remove lagging slaves from the SyncStateSet."},
	{Name: "syncControllerMetadataPeriod", Kind: models.KindMillis, Min: 1, Defaults: from("10000"), Since: since50, OnlyWith: withController, Effect: true, Source: srcBroker,
		Doc: "The interval at which a broker refreshes the address of the active controller."},
	{Name: "brokerElectionPriority", Kind: models.KindInt, Min: 0, Defaults: from("2147483647"), Since: since50, OnlyWith: withController, Effect: true, Source: srcBroker,
		Doc: "The election priority. Among equally up-to-date candidates, the one with the lowest value becomes master."},
	{Name: "enableElectUncleanMaster", Kind: models.KindBool, Defaults: from("false"), Since: since50, OnlyWith: withController, Effect: true, Source: srcController,
		Doc: "Whether a broker outside the SyncStateSet may be elected master when no member of the set is alive."},
	{Name: "notifyBrokerRoleChanged", Kind: models.KindBool, Defaults: from("true"), Since: since50, OnlyWith: withController, Effect: true, Source: srcController,
		Doc: "Whether the controller notifies brokers of an election instead of waiting for them to poll."},
	{Name: "scanNotActiveBrokerInterval", Kind: models.KindMillis, Min: 1, Defaults: from("5000"), Since: since50, OnlyWith: withController, Effect: true, Source: srcController,
		Doc: "The interval at which the controller scans for brokers whose heartbeat has expired."},
	{Name: "scanInactiveMasterInterval", Kind: models.KindMillis, Min: 1, Defaults: from("5000"), Since: since50, OnlyWith: withController, Effect: true, Source: srcController,
		Doc: "The interval at which the controller scans for broker groups whose master is inactive."},
	{Name: "electMasterMaxRetryCount", Kind: models.KindInt, Min: 1, Defaults: from("3"), Since: since50, OnlyWith: withController, Effect: true, Source: srcController,
		Doc: "The maximum number of attempts to elect a master."},
}
