package realrun

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

const (
	readLimit = sim.Minute // without progress
	readPause = sim.Second // before another attempt
)

// finalRead is the progress of reading what the cluster still has.
type finalRead struct {
	seen     map[record]bool // by any attempt
	advanced sim.Time        // when it began, or last got a message or finished a read
}

// record identifies a stored message. Its offset does not suffice: a RocketMQ broker with a damaged ConsumeQueue assigns offsets twice.
type record struct {
	partition  string
	offset, id int64
}

// readAll reads each partition. The clients end first, because a queue hides what a consumer holds. A read that fails is repeated,
// since a cluster that has just healed may still give out an old route.
func (r *run) readAll() {
	r.progress(i18n.T("reading what the cluster has stored"))
	for _, h := range r.world.Hosts {
		if client := h.Service(models.ClientService); client != nil {
			client.Kill()
		}
	}
	r.final = finalRead{seen: map[record]bool{}, advanced: r.world.Now()}
	for _, partition := range slices.DeleteFunc(r.spec.Named(""), r.destroyed) {
		failure := r.readEverywhere(partition)
		for !failure.IsZero() && r.err == nil && r.world.Now() < r.final.advanced+readLimit {
			r.sleep(readPause)
			failure = r.readEverywhere(partition)
		}
		if !failure.IsZero() {
			r.out.Doubts = append(r.out.Doubts, i18n.Textf("the final read of %s did not finish, so messages that count as lost may exist: %s", partition, failure))
		}
	}
}

// destroyed reports whether all hosts that ever had a partition are wiped. Its read would fail, although its loss is not in doubt.
func (r *run) destroyed(partition string) bool {
	hosts := slices.Concat(r.operator.ever[product.Role("primary", partition)], r.operator.ever[product.Role("replica", partition)])
	return len(hosts) > 0 && len(slices.DeleteFunc(hosts, r.wiped)) == 0
}

// readEverywhere reads a RabbitMQ queue through every running node, as a simulation does: each side of a split brain has a queue
// of its own, and a node that has paused itself has none. It fails only if all nodes do. Other clients find the leader themselves.
func (r *run) readEverywhere(partition string) i18n.Text {
	nodes := slices.DeleteFunc(slices.Clone(r.spec.Brokers), func(host string) bool { return !r.serves(host) })
	if r.spec.System.Model != "rabbitmq" || len(nodes) == 0 {
		return r.read(partition, "")
	}
	failure := r.read(partition, nodes[0])
	for _, node := range nodes[1:] {
		if r.read(partition, node).IsZero() {
			failure = i18n.Text{}
		}
	}
	return failure
}

// read makes one attempt, and returns why it failed.
func (r *run) read(partition, node string) i18n.Text {
	began, answered, failure := r.world.Now(), false, i18n.Textf("no response for %s", readLimit)
	r.operator.call(agent.New("read", "partition", partition, "node", node), func(text string) { answered, failure = true, i18n.Raw(text) })
	r.await(sim.Hour, func() bool { return answered || r.world.Now() >= max(began, r.final.advanced)+readLimit })
	if failure.IsZero() {
		r.final.advanced = r.world.Now()
	}
	return failure
}

// kept records a message of the final read. Each attempt reads a log from its start; a queue has no offsets, and gives a message once.
func (r *run) kept(m agent.Message) {
	name, id, offset := m.Get("partition"), m.Int("id"), m.Int("offset")
	key := record{name, offset, id}
	if offset >= 0 && r.final.seen[key] {
		return
	}

	r.final.seen[key], r.final.advanced = true, r.world.Now()
	isFinalSend := r.finalSends.NoteRead(sim.MsgID(id))
	if stream, partition := r.spec.Locate(name); id != agent.ProbeID && !isFinalSend {
		r.driver.History().AuditRead(stream, partition, offset, sim.MsgID(id), id >= 0)
	}
}
