package realrun

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// The checker tells downtime from lag by whether a failure kept a group from reading a partition. A simulation asks its
// model. A real run knows what the injector has done, which partitions the consumers own, and who leads them.
// So a consumer's backoff can count as lag here and as downtime in a simulation, and the reverse holds for messages that a busy
// consumer fetched before the failure.

// period is a part of the time since the start of the load.
type period struct{ from, to sim.Time }

// watchReads adds the time since its last call to the stints, and to the readings that no consumer can do.
func (r *run) watchReads() {
	now := r.world.Now() - r.origin
	if r.origin == 0 || now < r.watched+tick {
		return
	}
	for key, owners := range r.readings() {
		if len(owners) == 1 {
			r.noteHolder(key, owners[0].index, now)
		}

		leaders := r.operator.roles[product.Role("primary", key.partition)]
		if slices.ContainsFunc(owners, func(c *client) bool { return slices.ContainsFunc(leaders, c.reaches) }) {
			continue
		}
		if list := r.unread[key]; len(list) > 0 && list[len(list)-1].to == r.watched {
			list[len(list)-1].to = now
		} else {
			r.unread[key] = append(list, period{r.watched, now})
		}
	}
	r.watched = now
}

// noteHolder adds the time since the last call of watchReads to the stint of a consumer.
func (r *run) noteHolder(key reading, consumer int, now sim.Time) {
	list := r.stints[key]
	if last := len(list) - 1; last >= 0 && list[last].Consumer == consumer && list[last].To == r.watched {
		list[last].To = now
		return
	}
	r.stints[key] = append(list, workload.Stint{Consumer: consumer, From: r.watched, To: now})
}

// owns reports whether a consumer runs and is to read a partition. RabbitMQ assigns no queues.
func (c *client) owns(partition string) bool {
	return c.shadow.Alive() && !c.shadow.Service.Paused() && c.ready && (c.run.spec.System.Model == "rabbitmq" || slices.Contains(c.assigned, partition))
}

func (c *client) reaches(server string) bool {
	return c.run.serves(server) && !c.run.cuts[sandbox.Link{From: c.host, To: server}] && !c.run.cuts[sandbox.Link{From: server, To: c.host}]
}

// unreachable is checker.Input.Unreachable.
func (r *run) unreachable(group int, part uint32, from, to sim.Time) (total sim.Time) {
	if names := r.spec.Named(""); int(part) < len(names) {
		for _, p := range r.unread[reading{group, names[part]}] {
			total += max(0, min(p.to, to)-max(p.from, from))
		}
	}
	return total
}

// listStints is checker.Input.Stints.
func (r *run) listStints(group int, part uint32) []workload.Stint {
	if names := r.spec.Named(""); int(part) < len(names) {
		return r.stints[reading{group, names[part]}]
	}
	return nil
}
