package kafka

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/client"
	"github.com/mqsim/mqsim/models/kafka/replica"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// operatorName is the machine from which the cluster is set up and operated.
const operatorName = "operator"

// operator is the person at the admin client: sets the cluster up, step by step, then does what the
// scenario asks for.
type operator struct {
	c     *Cluster
	svc   *sim.Service
	proc  *sim.Proc
	admin *client.Admin
	step  int
	busy  bool // an admin request of the present step is under way
	why   i18n.Text
	ready bool // the list is done

	committing bool
	commits    int // groups that are not created yet
	failure    i18n.Text
}

// lookEvery is how often the operator looks whether a step is done.
const lookEvery = 20 * sim.Millisecond

const timerLook uint16 = 1

func (c *Cluster) installOperator() {
	o := &operator{c: c, why: i18n.T("the setup has not started")}
	host := c.w.AddHost(operatorName, sim.HostSpec{Cores: 4})
	o.svc = host.Install(operatorName, sim.Range{}, func() sim.Program {
		o.admin = client.NewAdmin(&c.clients, operatorName)
		return o.admin
	})
	o.svc.OnBoot = func(p *sim.Proc) {
		o.proc = p
		p.SetApp(o)
		p.AppAfter(lookEvery, timerLook, 0)
	}
	c.operator = o
}

// Start boots the ensemble; the operator does the rest in virtual time.
func (c *Cluster) Start() {
	if !c.kraft() {
		c.zk.Start()
	}
	c.operator.svc.Start()
}

// AppTimer looks at the present step.
func (o *operator) AppTimer(kind uint16, arg uint32) {
	steps := zooKeeperSetup
	if o.c.kraft() {
		steps = kraftSetup
	}
	for !o.busy && o.step < len(steps) {
		done, why := steps[o.step](o)
		if !done {
			o.why = why
			break
		}
		o.step++
	}
	if o.step == len(steps) {
		o.ready = true
		return
	}
	o.proc.AppAfter(lookEvery, timerLook, 0)
}

// zooKeeperSetup and kraftSetup bring the cluster to the state that a run begins with. With ZooKeeper the
// broker that shall be the controller starts first, so that it wins the election; in a quorum the other
// voters yield to it.
var (
	zooKeeperSetup = append([]func(*operator) (bool, i18n.Text){(*operator).ensembleServes, (*operator).controllerServes}, setupSteps...)
	kraftSetup     = append([]func(*operator) (bool, i18n.Text){(*operator).quorumServes}, setupSteps...)
)

var setupSteps = []func(o *operator) (bool, i18n.Text){
	(*operator).brokersServe,
	(*operator).createTopics,
	(*operator).partitionsSettled,
	(*operator).commitGroups,
	(*operator).rest,
}

func (o *operator) ensembleServes() (bool, i18n.Text) {
	if ok, why := o.c.zk.Ready(); !ok {
		return false, why
	}
	o.c.brokers[o.c.controller].svc.Start()
	return true, i18n.Text{}
}

func (o *operator) controllerServes() (bool, i18n.Text) {
	s := o.c.brokers[o.c.controller]
	if b := s.program(); b == nil || !b.Serving() || !b.IsController() {
		return false, i18n.Textf("%s is not the controller yet", s.host.Name)
	}
	for _, s := range o.c.brokers {
		s.svc.Start()
	}
	return true, i18n.Text{}
}

func (o *operator) brokersServe() (bool, i18n.Text) {
	for _, s := range o.c.brokers {
		if b := s.program(); b == nil || !b.Serving() {
			return false, i18n.Textf("%s is not registered", s.host.Name)
		}
	}
	return o.admin.Brokers() == len(o.c.brokers), i18n.T("the admin client has not discovered all brokers yet")
}

func (o *operator) createTopics() (bool, i18n.Text) {
	if o.c.created() {
		return true, i18n.Text{}
	}
	topics := []wire.NewTopic{o.c.offsets}
	if o.c.transactional() {
		topics = append(topics, o.c.transactionsTopic())
	}
	for _, t := range o.c.topics {
		topics = append(topics, t.creation())
	}
	o.busy = true
	o.admin.CreateTopics(topics, func(err error) {
		o.busy = false
		if err != nil {
			o.why = i18n.Textf("the topics could not be created: %v", err)
		}
	})
	return false, i18n.T("topics are being created")
}

// created says whether some broker has a replica of every topic.
func (c *Cluster) created() bool {
	for _, t := range c.topics {
		if len(t.replicas) > 0 && c.partition(t.tp(0), t.replicas[0][0]) == nil {
			return false
		}
	}
	offsets := wire.TopicPartition{Topic: c.offsets.Topic}
	return c.partition(offsets, c.offsets.Assignment[0][0]) != nil
}

// partition is a broker's replica, nil if the broker is down or has none.
func (c *Cluster) partition(tp wire.TopicPartition, id int32) *replica.Partition {
	b := c.brokers[id-1].program()
	if b == nil {
		return nil
	}
	return b.Partition(tp)
}

func (o *operator) partitionsSettled() (bool, i18n.Text) {
	for _, t := range o.c.topics {
		for i, ids := range t.replicas {
			tp := t.tp(int32(i))
			p := o.c.partition(tp, ids[0])
			if p == nil || !p.Leads() || len(p.ISR()) != len(ids) {
				return false, i18n.Textf("the leader of %s-%d is not broker-%d yet, or some replicas are not in sync", t.name, i, ids[0])
			}
		}
	}
	return true, i18n.Text{}
}

// commitGroups makes the workload's groups exist before its first message, with offset 0 committed for
// every partition. A group that a scenario calls new follows its reset setting instead.
func (o *operator) commitGroups() (bool, i18n.Text) {
	if !o.committing {
		o.committing = true
		for _, g := range o.c.groups() {
			o.commits++
			o.admin.Commit(g.name, g.parts, func(err error) {
				if err != nil {
					o.failure = i18n.Textf("group %s could not be created: %v", g.name, err)
					if _, b := o.c.coordinatorBlocker(g.name); b.Found() {
						o.failure = i18n.Textf("%s: %s", o.failure, b.Message())
					}
					return
				}
				o.commits--
			})
		}
	}
	if !o.failure.IsZero() {
		return false, o.failure
	}
	return o.commits == 0, i18n.T("the initial offsets of the groups are being committed")
}

// rest lets the time pass that Cluster.Rest has asked for.
func (o *operator) rest() (bool, i18n.Text) {
	o.c.rest -= lookEvery
	return o.c.rest < 0, i18n.T("topics are being created")
}

// workGroup is a consumer group of the workload with what it reads.
type workGroup struct {
	name  string
	parts []wire.CommitPart
}

func (c *Cluster) groups() []*workGroup {
	var out []*workGroup
	for i := range c.cfg.Streams {
		for _, g := range c.cfg.Streams[i].Consumers {
			if g.Group == "new" {
				continue
			}
			k := slices.IndexFunc(out, func(w *workGroup) bool { return w.name == g.Group })
			if k < 0 {
				k = len(out)
				out = append(out, &workGroup{name: g.Group})
			}
			if hasTopic(out[k].parts, c.topics[i].name) {
				continue
			}
			for p := range c.topics[i].replicas {
				out[k].parts = append(out[k].parts, wire.CommitPart{TopicPartition: c.topics[i].tp(int32(p)), LeaderEpoch: -1})
			}
		}
	}
	return out
}

func hasTopic(parts []wire.CommitPart, topic string) bool {
	return len(parts) > 0 && parts[len(parts)-1].Topic == topic
}

// Ready says whether the brokers are registered, every partition is led by its first replica with a
// full ISR, and the groups exist.
func (c *Cluster) Ready() (bool, i18n.Text) {
	if !c.operator.ready {
		return false, c.operator.why
	}
	c.Mark()
	return true, i18n.Text{}
}

// Mark begins the measurement: what was counted so far belongs to the setup.
func (c *Cluster) Mark() {
	c.marked = c.mark()
	for _, t := range c.topics {
		for i := range t.acks {
			t.acks[i] = t.acks[i][:0]
		}
	}
}

// Settled says whether the cluster has converged: every broker that runs is registered, every
// partition has a leader, and its ISR holds all replicas whose brokers run.
func (c *Cluster) Settled() (bool, i18n.Text) { return c.settled(false) }

// Drained implements models.Drainer. It also waits for open transactions and unreplicated records.
func (c *Cluster) Drained() (bool, i18n.Text) { return c.settled(true) }

func (c *Cluster) settled(draining bool) (bool, i18n.Text) {
	c.adoptPartitions()
	for _, s := range c.brokers {
		if b := s.program(); s.svc.Running() && (b == nil || !b.Serving()) {
			return false, i18n.Textf("%s is not registered", s.host.Name)
		}
	}
	if c.kraft() && c.activeNode() == nil {
		return false, i18n.T("there is no active controller")
	}
	for _, t := range c.topics {
		if t.wished {
			continue
		}
		for i, ids := range t.replicas {
			if why := c.unsettled(t.tp(int32(i)), ids, draining); !why.IsZero() {
				return false, why
			}
		}
	}
	return true, i18n.Text{}
}

func (c *Cluster) unsettled(tp wire.TopicPartition, ids []int32, draining bool) i18n.Text {
	_, p := c.leader(tp)
	if p == nil {
		for _, id := range ids {
			if c.brokers[id-1].svc.Running() {
				return i18n.Textf("%s has no leader", tp.Topic+"-"+strconv.Itoa(int(tp.Partition)))
			}
		}
		return i18n.Text{} // nobody is there to lead
	}
	for _, id := range ids {
		if own := c.partition(tp, id); own != nil && (own.Offline() || own.Stuck()) {
			continue // it stays out until an operator does something
		}
		if c.brokers[id-1].svc.Running() && !slices.Contains(p.ISR(), id) {
			return i18n.Textf("broker-%d is not in the ISR of %s-%d", id, tp.Topic, tp.Partition)
		}
	}
	if draining && c.committedOnly() && p.Log.LastStable() < p.HW() {
		return i18n.Textf("%s-%d has an open transaction", tp.Topic, tp.Partition)
	}
	if p.Unconfirmed() {
		return i18n.Textf("the followers of %s-%d have not yet replicated the records of its new leader", tp.Topic, tp.Partition)
	}
	// The final read ends at the high watermark, and would count as lost what is still being replicated.
	if draining && p.HW() < p.LEO() && !p.HoldsBack() && !p.Stalled() {
		return i18n.Textf("the followers of %s-%d have not yet replicated its last records", tp.Topic, tp.Partition)
	}
	return i18n.Text{}
}

var _ sim.App = (*operator)(nil)
var _ models.Cluster = (*Cluster)(nil)
