package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/controller"
	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// operatorName is the machine from which the cluster is set up and operated.
const operatorName = "operator"

// operator is the person at mqadmin: sets the cluster up, step by step, then does what the scenario asks
// for.
type operator struct {
	c     *Cluster
	svc   *sim.Service
	proc  *sim.Proc
	admin *client.Admin
	step  int
	why   i18n.Text
	ready bool // the list is done

	have    int  // brokers that know all topics and groups
	sent    bool // the requests of the present step
	pending int
	failure i18n.Text
	until   sim.Time // end of the last step's pause
}

// lookEvery is how often the operator looks whether a step is done.
const lookEvery = 20 * sim.Millisecond

const timerLook uint16 = 1

func (c *Cluster) installOperator() {
	o := &operator{c: c, why: i18n.T("the setup has not started")}
	host := c.w.AddHost(operatorName, sim.HostSpec{Cores: 4})
	o.svc = host.Install(operatorName, sim.Range{}, func() sim.Program {
		o.admin = client.NewAdmin(&c.clients)
		return o.admin
	})
	o.svc.OnBoot = func(p *sim.Proc) {
		o.proc = p
		p.SetApp(o)
		p.AppAfter(lookEvery, timerLook, 0)
	}
	c.operator = o
}

// Start boots the NameServers; the operator does the rest in virtual time.
func (c *Cluster) Start() {
	for _, h := range c.namesrv {
		h.Service(namesrv.ServiceName).Start()
	}
	for _, h := range c.control {
		h.Service(controller.ServiceName).Start()
	}
	c.operator.svc.Start()
}

// AppTimer looks at the present step.
func (o *operator) AppTimer(uint16, uint32) {
	for o.step < len(setupSteps) {
		done, why := setupSteps[o.step](o)
		if !done {
			o.why = why
			o.proc.AppAfter(lookEvery, timerLook, 0)
			return
		}
		o.step++
		o.sent = false
	}
	o.ready = true
}

// setupSteps bring the cluster to the state that a run begins with.
var setupSteps = []func(o *operator) (bool, i18n.Text){
	(*operator).namesrvServe,
	(*operator).controllersServe,
	(*operator).mastersServe,
	(*operator).slavesServe,
	(*operator).createTopics,
	(*operator).topicsRouted,
	(*operator).commitGroups,
	(*operator).slavesHave,
	(*operator).pause,
}

func (o *operator) namesrvServe() (bool, i18n.Text) {
	for _, h := range o.c.namesrv {
		if !h.Service(namesrv.ServiceName).Ready {
			return false, i18n.Textf("%s is not listening yet", h.Name)
		}
	}
	return true, i18n.Text{}
}

// startBrokers starts the masters or the slaves, not all at the same instant.
func (c *Cluster) startBrokers(masters bool) {
	rnd := c.w.Rand("rocketmq/start")
	for _, s := range c.brokers {
		if first := c.startsFirst(s); first == masters {
			s.host.After(rnd.Range(0, sim.Second), s.svc.Start)
		}
	}
}

func (o *operator) mastersServe() (bool, i18n.Text) {
	for g, name := range o.c.names {
		if o.c.switching() && o.c.master(g) == nil {
			return false, i18n.Textf("broker group %s has no master", name)
		}
	}
	for _, s := range o.c.brokers {
		if s.isMaster() && !o.c.registered(s) {
			return false, i18n.Textf("%s is not registered", s.host.Name)
		}
	}
	o.c.startBrokers(false)
	return true, i18n.Text{}
}

func (o *operator) slavesServe() (bool, i18n.Text) {
	for _, s := range o.c.brokers {
		if !o.c.registered(s) {
			return false, i18n.Textf("%s is not registered", s.host.Name)
		}
	}
	return o.c.replicated()
}

// ask sends a request to every master, once a step, and counts the answers.
func (o *operator) ask(h *sim.Host, req wire.Request) {
	o.pending++
	o.admin.Ask(h, req, func(_ wire.Response, err error) {
		o.pending--
		if err != nil {
			o.failure = i18n.Textf("%s: %s", h.Name, err)
		}
	})
}

func (o *operator) answered(what i18n.Text) (bool, i18n.Text) {
	if !o.failure.IsZero() {
		return false, o.failure
	}
	return o.pending == 0, what
}

// createTopics is mqadmin updateTopic on every master.
func (o *operator) createTopics() (bool, i18n.Text) {
	if !o.sent {
		o.sent = true
		for _, s := range o.c.brokers {
			if !s.isMaster() {
				continue
			}
			for i, t := range o.c.clients.Topics {
				if !o.c.given(i, s) {
					continue
				}
				n := o.c.clients.Queues[i]
				o.ask(s.host, &wire.CreateTopicRequest{TopicConfig: wire.TopicConfig{Topic: t, ReadQueues: n, WriteQueues: n,
					Perm: wire.PermRead | wire.PermWrite}})
			}
		}
	}
	return o.answered(i18n.T("topics are being created"))
}

func (o *operator) topicsRouted() (bool, i18n.Text) {
	for _, h := range o.c.namesrv {
		n, ok := h.Service(namesrv.ServiceName).Program().(*namesrv.Server)
		if !ok {
			return false, i18n.Textf("%s is not running", h.Name)
		}
		for i, t := range o.c.clients.Topics {
			if r := n.Route(t); !o.c.clients.Automatic[i] && len(r.Queues) != len(o.c.clients.Groups[i]) {
				return false, i18n.Textf("%s does not yet have routes to every broker group of topic %s", h.Name, t)
			}
		}
	}
	return true, i18n.Text{}
}

// commitGroups makes the workload's groups exist before its first message, with offset 0 committed for
// every queue. A group that a scenario calls new follows consumeFromWhere instead.
func (o *operator) commitGroups() (bool, i18n.Text) {
	if !o.sent {
		o.sent = true
		for _, r := range o.c.readings() {
			for _, q := range o.c.queues(r) {
				for _, s := range o.c.brokers {
					if s.isMaster() && o.c.given(r.stream, s) {
						o.ask(s.host, &wire.UpdateOffsetRequest{Group: r.group, Queue: q})
					}
				}
			}
		}
	}
	return o.answered(i18n.T("the initial offsets of the groups are being committed"))
}

// reading is a group of the workload and a stream that it reads.
type reading struct {
	group  string
	stream int
}

// readings lists them all, each once.
func (c *Cluster) readings() (list []reading) {
	seen := map[reading]bool{}
	for i := range c.cfg.Streams {
		for _, g := range c.cfg.Streams[i].Consumers {
			if r := (reading{g.Group, i}); g.Group != "new" && !seen[r] {
				seen[r] = true
				list = append(list, r)
			}
		}
	}
	return list
}

// queues are the queue numbers of what is read.
func (c *Cluster) queues(r reading) (list []wire.Queue) {
	for id := range c.clients.Queues[r.stream] {
		list = append(list, wire.Queue{Topic: c.clients.Topics[r.stream], ID: id})
	}
	return list
}

// slavesHave waits for a slave's metadata sync: topics and offsets are copied every 10 s.
func (o *operator) slavesHave() (bool, i18n.Text) {
	for i, s := range o.c.brokers {
		b := s.program()
		if b == nil {
			return false, i18n.Textf("%s is not running", s.host.Name)
		}
		if i < o.have {
			continue // it had everything
		}
		for i, t := range o.c.clients.Topics {
			if o.c.given(i, s) && !b.HasTopic(t) {
				return false, i18n.Textf("%s does not have topic %s yet", s.host.Name, t)
			}
		}
		for _, r := range slices.Backward(o.c.readings()) { // the last one comes last
			for _, q := range o.c.queues(r) {
				if o.c.given(r.stream, s) && b.Offset(r.group, q) < 0 {
					return false, i18n.Textf("%s does not have consumer group %s yet", s.host.Name, r.group)
				}
			}
		}
		o.have = i + 1
	}
	o.until = o.c.w.Now() + o.c.w.Rand("rocketmq/phase").Range(0, o.c.warmUp())
	return true, i18n.Text{}
}

// pause draws the phases of the brokers' timers relative to the load.
func (o *operator) pause() (bool, i18n.Text) {
	return o.c.w.Now() >= o.until, i18n.T("the setup is waiting for the brokers to warm up")
}

// warmUp is the longest pause. It covers the period of the registrations too: moving one later, as other long timers are
// moved, would make a broker expire sooner after a crash than it can.
func (c *Cluster) warmUp() sim.Time {
	longest := broker.WarmUp
	for _, s := range c.brokers {
		longest = max(longest, s.cfg.RegisterPeriod)
	}
	return longest
}

// Ready says whether the brokers are registered, slaves have caught up, topics and groups exist.
func (c *Cluster) Ready() (bool, i18n.Text) {
	if !c.operator.ready {
		return false, c.operator.why
	}
	c.Mark()
	return true, i18n.Text{}
}

// Mark begins the measurement: what was counted so far belongs to the setup, which stands for what a cluster has had for long.
func (c *Cluster) Mark() {
	for _, s := range c.brokers {
		if b := s.program(); b != nil {
			b.AgeTables()
		}
	}
	c.mark, c.promoted = c.w.Now(), c.promotions()
	c.statuses = [5]int64{}
	for _, t := range c.acks {
		for i := range t {
			t[i] = t[i][:0]
		}
	}
}

var _ sim.App = (*operator)(nil)
