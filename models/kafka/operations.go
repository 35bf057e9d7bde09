package kafka

import (
	"fmt"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Do executes an operator's command through the admin client. Starting and stopping hosts is not a
// command to the cluster; the injector does it.
func (c *Cluster) Do(op *models.Operation, done func(models.OpAnswer)) {
	switch op.Do {
	case "preferred-election":
		c.elect(wire.ElectPreferred, op, done)
	case "unclean-election":
		c.elect(wire.ElectUnclean, op, done)
	case "reassign":
		c.reassign(op, done)
	case "add-partitions":
		c.addPartitions(op, done)
	case "host-settings":
		c.setHosts(op, done)
	case "set-config":
		c.setConfig(op, done)
	default:
		done(models.Refused(sim.Rewordf("%s is not built for kafka", "%s is not implemented for Kafka", op.Do)))
	}
}

// elect is kafka-leader-election: of one partition, or of every partition of the workload.
func (c *Cluster) elect(kind int8, op *models.Operation, done func(models.OpAnswer)) {
	var parts []wire.TopicPartition
	arg := op.Args["partition"]
	c.eachPartition(arg, arg == "", func(tp wire.TopicPartition, _ []int32) { parts = append(parts, tp) })
	if len(parts) == 0 {
		done(models.Refused(sim.Detailf("there is no partition %s", arg)))
		return
	}
	if !c.operator.svc.Running() || c.operator.proc == nil {
		done(models.Refused(sim.Rewordf("the operator's admin client does not run", "the operator's admin client is not running")))
		return
	}
	c.operator.admin.ElectLeaders(kind, parts, func(answers []wire.PartError, err error) {
		if err != nil {
			done(models.Refused(sim.ErrorDetail(err)))
			return
		}
		done(electionAnswer(answers))
	})
}

// reassign is kafka-reassign-partitions --execute for one partition. It is answered when the controller has
// begun; the event reassignment-finished ends it.
func (c *Cluster) reassign(op *models.Operation, done func(models.OpAnswer)) {
	if !c.operator.svc.Running() || c.operator.proc == nil {
		done(models.Refused(sim.Rewordf("the operator's admin client does not run", "the operator's admin client is not running")))
		return
	}
	var ids []int32
	for _, name := range strings.Split(op.Args["to"], ",") {
		for i, s := range c.brokers {
			if s.host.Name == name {
				ids = append(ids, int32(i+1))
			}
		}
	}
	arg := op.Args["partition"]
	found := false
	for _, t := range c.topics {
		for i := range t.replicas {
			if found || !t.named(arg, int32(i)) {
				continue
			}
			found = true
			if rate := op.Args["throttle"]; rate != "" {
				c.throttle(t, i, ids, rate)
			}
			c.operator.admin.Reassign(t.tp(int32(i)), ids, func(err error) {
				if err != nil {
					done(models.Refused(sim.ErrorDetail(err)))
					return
				}
				t.replicas[i] = ids
				done(models.Succeeded(sim.Rewordf("reassignment of %s has begun", "reassignment of %s has started", arg)))
			})
		}
	}
	if !found {
		done(models.Refused(sim.Detailf("there is no partition %s", arg)))
	}
}

// electionAnswer words the answers of all partitions; ELECTION_NOT_NEEDED is no failure.
func electionAnswer(answers []wire.PartError) models.OpAnswer {
	var texts []sim.Detail
	ok := true
	for _, a := range answers {
		switch a.Err {
		case wire.None:
			texts = append(texts, sim.Rewordf("%s-%d: elected", "%s-%d: leader elected", a.Topic, a.Partition))
		case wire.ElectionNotNeeded:
			texts = append(texts, sim.Rewordf("%s-%d: not needed", "%s-%d: no election needed", a.Topic, a.Partition))
		default:
			ok = false
			texts = append(texts, sim.Verbatim(fmt.Sprintf("%s-%d: %s", a.Topic, a.Partition, a.Err)))
		}
	}
	return models.Answered(ok, sim.JoinDetails(texts))
}

// setHosts gives the next incarnations of brokers other settings.
func (c *Cluster) setHosts(op *models.Operation, done func(models.OpAnswer)) {
	over := op.Settings("settings.")
	for _, h := range op.Hosts {
		for _, p := range c.hostSettings(h, over) {
			if !p.Warn {
				done(models.Refused(sim.Detailf("%s: %s", h.Name, p.Detail())))
				return
			}
		}
	}
	done(models.Succeeded(sim.Rewordf("the next start uses other settings", "the new settings take effect at the next start")))
}
