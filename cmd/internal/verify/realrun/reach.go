package realrun

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/models/workload"
)

// The checker tells downtime from lag by whether a failure kept a group from reading a partition. A simulation asks its
// model. A real run knows what the injector has done, which partitions the consumers own, and who leads them.
// So a consumer's backoff can count as lag here and as downtime in a simulation, and the reverse holds for messages that a busy
// consumer fetched before the failure.

// watchReads adds the time since its last call to the access of each reading.
func (r *run) watchReads() {
	now := r.world.Now() - r.origin
	if r.origin == 0 || now < r.watched+tick {
		return
	}

	period := workload.Period{From: r.watched, To: now}
	for key, owners := range r.readings() {
		a, leaders := r.access[key], r.operator.roles[product.Role("primary", key.partition)]
		switch {
		case !slices.ContainsFunc(owners, func(c *client) bool { return slices.ContainsFunc(leaders, c.reaches) }):
			a.Unreachable = append(a.Unreachable, period)
		case len(owners) == 1:
			a.Stints = extendStints(a.Stints, workload.Stint{Period: period, Consumer: owners[0].index})
		}
		r.access[key] = a
	}
	r.watched = now
}

// extendStints appends a stint, or lengthens the last one if the new one continues it.
func extendStints(list []workload.Stint, s workload.Stint) []workload.Stint {
	if last := len(list) - 1; last >= 0 && list[last].Consumer == s.Consumer && list[last].To == s.From {
		list[last].To = s.To
		return list
	}
	return append(list, s)
}

// owns reports whether a consumer runs and is to read a partition. RabbitMQ assigns no queues.
func (c *client) owns(partition string) bool {
	return c.shadow.Alive() && !c.shadow.Service.Paused() && c.ready && (c.run.spec.System.Model == "rabbitmq" || slices.Contains(c.assigned, partition))
}

func (c *client) reaches(server string) bool {
	return c.run.serves(server) && !c.run.cuts[sandbox.Link{From: c.host, To: server}] && !c.run.cuts[sandbox.Link{From: server, To: c.host}]
}

// findAccess is checker.Input.Access.
func (r *run) findAccess(group int, part uint32) workload.Access {
	if names := r.spec.Named(""); int(part) < len(names) {
		return r.access[reading{group, names[part]}]
	}
	return workload.Access{}
}
