package rabbitmq

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// Waits lists what the programs of a cluster wait for.
func (c *Cluster) Waits() []models.Wait {
	return []models.Wait{
		// Timeouts and pauses of nodes.
		models.Wait{Name: "net-tick", Setting: "broker.net_ticktime",
			Rule: models.Rule{Source: "OTP dist_util.erl, nettick.md"}.Says(
				"A killed node is detected at once because its connections close. An unresponsive node is detected only after net_ticktime (%s s), or up to 1.25 times that long.")}.Says(
			"until %s was marked as down"),
		models.Wait{Name: "setup", Again: true,
			Rule: models.Rule{Source: "OTP dist_util.erl, rabbit_node_monitor.erl"}.Says(
				"A node abandons a connection attempt to an unresponsive node after 7 s (net_setuptime), and tries to reconnect to disconnected nodes once a second.")}.Says(
			"until a node's connection attempt to %s timed out and it tried again"),
		models.Wait{Name: "call-setup",
			Rule: models.Rule{Source: "OTP dist_util.erl, rabbit_amqqueue.erl"}.Says(
				"A channel that calls a queue on a disconnected node waits up to 7 s (net_setuptime) for a connection, " +
					"even if the queue moves meanwhile.")}.Says(
			"until a channel's attempt to connect to %s timed out"),
		models.Wait{Name: "aten",
			Rule: models.Rule{Source: "ra_server_proc.erl, aten_detect.erl"}.Says(
				"When the connections to the leader's node close, a follower starts an election after 101 to 600 ms. An unresponsive leader is detected by the aten failure detector, which checks every 5 s, and is replaced 5 to 6 s after that (before 3.8.9: every second, and 1 to 2 s).")}.Says(
			"until the failure detector suspected that %s was down"),
		models.Wait{Name: "election", Kind: "election"}.Says(
			"until %s started an election"),
		models.Wait{Name: "sync", Kind: "recovery",
			Rule: models.Rule{Source: "ha.md, rabbit_mirror_queue_sync.erl"}.Says(
				"While a queue synchronises a new mirror, it neither accepts nor delivers messages.")}.Says(
			"until the queue had synchronised a mirror"),
		models.Wait{Name: "mirror", Kind: "recovery",
			Rule: models.Rule{Source: "rabbit_mirror_queue_slave.erl (handle_go)"}.Says(
				"Confirms wait for a mirror as soon as it is listed in the queue's metadata, even while the mirror's process is still starting.")}.Says(
			"until the new mirror on %s had started"),
		models.Wait{Name: "client-heartbeat"}.Says(
			"until the node closed the connection of %s after missed heartbeats"),
		models.Wait{Name: "boot", Kind: "recovery"}.Says(
			"until the node had started"),
		models.Wait{Name: "majority", Kind: "recovery"}.Says(
			"until %s next checked whether it could reach a majority of the nodes"),
		models.Wait{Name: "app", Kind: "recovery"}.Says(
			"until the RabbitMQ application had started on %s"),
		models.Wait{Name: "command",
			Rule: models.Rule{Source: "rabbit_fifo_client.erl (try_process_command)"}.Says(
				"A channel's first publish to a quorum queue, and each subscription, waits for the leader that the channel knows. " +
					"If that leader is unresponsive, the channel tries the next member after net_ticktime plus 5 s, or when the node is marked as down.")}.Says(
			"until a channel's request to the quorum queue member on %s timed out"),
		models.Wait{Name: "pending",
			Rule: models.Rule{Source: "rabbit_fifo_client.erl"}.Says(
				"A channel with pending commands looks for the new leader of a quorum queue only after 10 s without a response.")}.Says(
			"until a channel of %s resent the commands that had been pending for 10 s"),
		models.Wait{Name: "alarm",
			Rule: models.Rule{Source: "alarms.md, rabbit_alarm.erl"}.Says(
				"A memory or disk alarm on one node blocks all publishing connections in the cluster; consumers are not blocked.")}.Says(
			"until %s next checked its memory and disk space"),

		// Timeouts and pauses of clients.
		models.Wait{Name: "heartbeat", Setting: "broker.heartbeat",
			Rule: models.Rule{Source: "heartbeats.md"}.Says(
				"When a machine loses power or network connectivity, its clients get no error. They wait until the heartbeat times out (%s s), or until the machine recovers and resets the connection.")}.Says(
			"until a client detected that the heartbeat of %s had timed out"),
		models.Wait{Name: "blocked-publish",
			Rule: models.Rule{Source: "heartbeats.md"}.Says(
				"In amqp091-go, a publish that is blocked in a full socket buffer keeps the connection from closing, " +
					"even after the heartbeat has timed out.")}.Says(
			"until TCP heard from %s and a blocked publish returned"),
		models.Wait{Name: "connect"}.Says(
			"until a connection attempt to %s timed out"),
		{Name: "reconnect"},
		models.Wait{Name: "poll", Setting: "consumer.basic.get.pause.ms"}.Says(
			"until %s polled its queue again"),
	}
}

// Endings are the rules behind the ways in which outages end.
func (c *Cluster) Endings() []models.Rule {
	w := c.terms()
	var out []models.Rule
	back := func(metric string, msg i18n.Msg, source string) {
		out = append(out, models.Rule{Metric: metric, Ended: "same node back", Source: source}.Says(msg))
	}
	if w.single {
		back("read_outage",
			"An unreplicated classic queue exists on one node only, and cannot be consumed until that node has recovered it.",
			"clustering.md, rabbit_amqqueue.erl")
		if !w.dropAck {
			back("write_outage",
				"Since 3.11 a durable queue stays routable while its node is down, so every publish is nacked until the node returns.",
				"PR 4563")
		}
	}
	if w.mirrored && !w.always {
		back("write_outage",
			"With ha-promote-on-failure=when-synced an unsynchronised mirror is not promoted, so the queue is unavailable until its old master is back online.",
			"rabbit_mirror_queue_slave.erl, ha.md")
	}
	if w.quorum {
		back("write_outage",
			"A quorum queue accepts messages only while a majority of its members is connected; with two members it needs both.",
			"quorum-queues.md, ra")
	}
	if w.stream {
		out = append(out, models.Rule{
			Metric: "write_outage", Ended: "new leader",
			Source: "rabbit_stream_coordinator.erl",
		}.Says(
			"The stream coordinator, a Raft group of all nodes, stops the members that it can reach, compares where their logs end and selects the member with the longest log as the new writer."))
	}
	return out
}
