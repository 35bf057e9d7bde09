package rocketmq

import "github.com/mqsim/mqsim/models"

// Waits lists what the programs of a cluster wait for.
func (c *Cluster) Waits() []models.Wait {
	slowCopy := models.Rule{Source: "CommitLog.submitFlushRequest, CommitLog.submitReplicaRequest, CommitLog.handleDiskFlush, CommitLog.handleHA"}.Says(
		"SYNC_MASTER acknowledges a message once a slave has it, and SYNC_FLUSH once it is on disk. A slow slave or disk delays every acknowledgement, at most until its timeout (%s ms here).")
	return []models.Wait{
		// Timeouts and pauses of servers.
		models.Wait{Name: "broker"}.Says(
			"until the NameServers removed %s from the routes"),
		models.Wait{Name: "replica", Setting: "broker.controllerHeartBeatTimeoutMills",
			Rule: models.Rule{Source: "DefaultBrokerHeartbeatManager.java, DefaultElectPolicy.java"}.Says(
				"The controller detects a closed connection at once, but detects an unresponsive master only %s ms after the master's last heartbeat. The check runs every 5 s by default.")}.Says(
			"until the controller marked %s as down"),
		models.Wait{Name: "ledger-leader",
			Rule: models.Rule{Source: "DLedgerLeaderElector.java, DLedgerRoleChangeHandler.java"}.Says(
				"A DLedger member that receives no heartbeat for 6 s starts an election. The first round uses the old term and fails because all members have already voted; the second round uses a new term.")}.Says(
			"until the DLedger members detected the leader's heartbeat timeout"),
		models.Wait{Name: "vote", Kind: "election"}.Says(
			"until %s started an election"),
		models.Wait{Name: "slave", Setting: "broker.slaveTimeout", Rule: slowCopy}.Says(
			"until the master timed out waiting for its slave"),
		models.Wait{Name: "silent-slave", Setting: "broker.haHousekeepingInterval"}.Says(
			"until the master closed the silent replication connection of %s"),
		models.Wait{Name: "flush", Setting: "broker.syncFlushTimeout", Rule: slowCopy}.Says(
			"until the broker timed out waiting for the flush"),
		models.Wait{Name: "hold"}.Says(
			"until %s next checked its suspended pulls"),
		models.Wait{Name: "shutdown"}.Says(
			"until %s had shut down"),
		models.Wait{Name: "slave-retry"}.Says(
			"until %s tried to reconnect to its master"),
		models.Wait{Name: "register", Setting: "broker.registerNameServerPeriod",
			Rule: models.Rule{Source: "BrokerController.java, RouteInfoManager.registerBroker"}.Says(
				"A slave registers with the NameServer every %s ms, and discovers a new master only from the response. Until then it replicates nothing.")}.Says(
			"until %s registered again and received its master's address"),
		models.Wait{Name: "register-late"}.Says(
			"until %s registered, 10 s after its start"),
		models.Wait{Name: "slave-report", Setting: "broker.haSendHeartbeatInterval"}.Says(
			"until %s reported its offset to its master"),
		models.Wait{Name: "disk", Setting: "broker.cleanResourceInterval",
			Rule: models.Rule{Source: "CleanCommitLogService.isSpaceToDelete, DefaultMessageStore.checkStoreStatus"}.Says(
				"A master whose disk usage exceeds diskSpaceWarningLevelRatio rejects all messages until space is freed. It checks every %s ms.")}.Says(
			"until %s next checked its disk usage"),
		models.Wait{Name: "idle"}.Says(
			"until the idle connection of %s timed out"),

		// Timeouts and pauses of clients.
		models.Wait{Name: "connect"}.Says(
			"until a connection attempt to %s timed out"),
		models.Wait{Name: "send", Setting: "producer.sendMsgTimeout"}.Says(
			"until a send timed out"),
		models.Wait{Name: "suspend"}.Says(
			"until %s retried a message that it had failed to process"),
		models.Wait{Name: "lock", Setting: "consumer.rebalanceLockInterval"}.Says(
			"until %s next renewed its queue locks"),
		models.Wait{Name: "relock"}.Says(
			"until %s checked its lock on the queue again"),
		models.Wait{Name: "call"}.Says(
			"until a request to %s timed out"),
		models.Wait{Name: "orphan",
			Rule: models.Rule{Source: "NettyRemotingClient.NettyConnectManageHandler"}.Says(
				"In 5.1.2 and earlier, a client does not detect that a broker has closed the connection gracefully. Outstanding requests wait until they time out, which takes 30 s for a pull.")}.Says(
			"until a request on a closed connection timed out"),
		models.Wait{Name: "route", Setting: "client.pollNameServerInterval",
			Rule: models.Rule{Source: "MQClientInstance.startScheduledTask, updateTopicRouteInfoFromNameServer"}.Says(
				"Route changes are not pushed to clients. Clients see them only when they next poll the NameServer, which they do every %s ms (pollNameServerInterval).")}.Says(
			"until %s next polled the NameServer for the route"),
		models.Wait{Name: "heartbeat", Setting: "producer.heartbeatBrokerInterval"}.Says(
			"until the next heartbeat of %s"),
		models.Wait{Name: "consumer-heartbeat", Setting: "consumer.heartbeatBrokerInterval",
			Rule: models.Rule{Source: "PullMessageProcessor.java"}.Says(
				"A broker gets consumers' subscriptions only from their heartbeats (every %s ms), so after a restart it rejects their pulls until the next heartbeat.")}.Says(
			"until the next heartbeat of %s"),
		models.Wait{Name: "rebalance"}.Says(
			"until the next rebalance of %s"),
		models.Wait{Name: "pull"}.Says(
			"until %s pulled again"),
		models.Wait{Name: "commit"}.Says(
			"until the next offset commit of %s"),
	}
}

// Endings are the rules behind the ways in which outages end.
func (c *Cluster) Endings() []models.Rule {
	back := models.Rule{
		Metric: "write_outage", Ended: "same master back",
		Source: "docs/en/operation.md, BrokerStartup.java",
	}.Says(
		"A master-slave group never promotes a slave automatically. While its master is down, it accepts no messages until the master recovers or an operator changes brokerRole on a slave.")
	switch c.mode() {
	case "dledger", "controller":
		return nil
	case "acting-master":
		back = back.Says("When a broker group has no master, the NameServers list it as read-only, and the slave with the lowest ID acts as master. Pulls, offset commits and locks still work; writes must wait until the master is back.")
		back.Source = "RouteInfoManager.pickupTopicRouteData, docs/cn/SlaveActingMasterMode.md"
	}
	return []models.Rule{back}
}
