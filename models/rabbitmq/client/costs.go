package client

import (
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file books the CPU time of clients. The application's thread writes what it publishes to the socket, and each
// connection has one thread that reads (AMQConnection.MainLoop).

const laneReader = 0

// lonePublish returns what a measured round with an idle node takes beyond its CPU time and its way (cmd/dev/accuracy/cpucost).
func lonePublish(q *Queue) sim.Time {
	const microsecond = sim.Microsecond / sim.Speedup
	switch {
	case q.Args.IsQuorum():
		return 1730 * microsecond
	case q.Args.IsStream():
		return 1520 * microsecond
	}
	return 340 * microsecond
}

// publishCost is the CPU time of basicPublish and its confirm.
func publishCost(c *sim.Conn, body sim.Ref) sim.Time {
	cost := wire.CostClientPublish + sim.PerKiB(wire.CostClientPublishKiB, int(body.Len))
	if c.Encrypted() {
		cost += sim.PerKiB(wire.CostClientPublishTLSKiB, int(body.Len))
	}
	return cost
}

// deliveryCost is the CPU time of a delivery and its acknowledgement.
func deliveryCost(c *sim.Conn, body sim.Ref) sim.Time {
	cost := wire.CostClientDeliver + sim.PerKiB(wire.CostClientDeliverKiB, int(body.Len))
	if c.Encrypted() {
		cost += wire.CostClientDeliverTLS + sim.PerKiB(wire.CostClientDeliverTLSKiB, int(body.Len))
	}
	return cost
}

// Cost implements sim.Coster: a frame waits until the reading thread is through with the one before.
func (c *Consumer) Cost(*sim.Conn, any) (lane int, cost sim.Time) { return laneReader, 0 }

// LaneName implements sim.LaneNamer.
func (c *Consumer) LaneName(int) string { return "connection" }
