// Package rocketmq is the model of Apache RocketMQ: NameServers, broker groups of a master and its
// slaves, clients, an operator, and what the judge has to know about them. The engines are below: store
// (CommitLog and queues), ha, dledger, namesrv and broker; client are the Java libraries that applications use,
// profile is what the settings are called and default to.
//
// This package joins them. It turns a resolved configuration into hosts and programs, brings a cluster to
// the state that every run begins with, and answers questions about it from outside: who is master now,
// what would be served, what do the disks hold, what was promised.
package rocketmq

import (
	"fmt"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/invariants"
	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Model is RocketMQ.
type Model struct{}

// Name is the key in a scenario.
func (Model) Name() string { return "rocketmq" }

// Table lists settings, versions and quirks.
func (Model) Table() *models.Table { return profile.Table() }

// CountAckReplicas counts the replicas for which a master waits, even after the others have failed.
func (Model) CountAckReplicas(set *models.Resolved, g *models.ProducerGroup) int {
	mode, members := set.Str(models.Topology, "mode"), 1+set.Int(models.Topology, "slaves")
	needed := int64(2)
	switch {
	case mode == "dledger":
		needed = members/2 + 1
	case !g.RequireSendOK: // a send whose wait has failed still returns normally, with another status
		needed = 1
	case mode == "controller" && set.Bool(models.Broker, "allAckInSyncStateSet"):
		needed = set.Int(models.Broker, "minInSyncReplicas")
	case mode != "controller" && set.Str(models.Broker, "brokerRole") != "SYNC_MASTER":
		needed = 1
	case mode == "acting-master" && set.Bool(models.Broker, "enableAutoInSyncReplicas"):
		needed = set.Int(models.Broker, "minInSyncReplicas")
	case set.Has(models.Broker, "inSyncReplicas"):
		needed = set.Int(models.Broker, "inSyncReplicas")
	}
	return int(min(needed, members))
}

// Build installs NameServers, brokers and an operator's machine. Nothing runs before Cluster.Start.
func (Model) Build(w *sim.World, cfg *models.Config) (models.Cluster, error) {
	c := &Cluster{w: w, cfg: cfg, names: profile.Groups(cfg.Set)}
	c.clients.Pool, c.clients.Database = &wire.Pool{}, client.Database{}
	for range c.names {
		c.truth = append(c.truth, invariants.New(w))
	}
	c.broken = mutations.In(w, "rocketmq")
	c.clients.CommitsAhead = c.broken.commitsAhead
	for i := range cfg.Streams {
		c.open = c.open || automatic(&cfg.Streams[i])
	}
	c.installNamesrv()
	c.installControllers()
	c.installBrokers()
	c.linkLedgers()
	if err := c.place(); err != nil {
		return nil, err
	}
	c.clients.Acked = c.noteAck
	c.clients.Dropped = c.drops.noteDropped
	c.clients.Status = c.noteStatus
	c.installOperator()
	return c, nil
}

// Cluster is one running RocketMQ cluster.
type Cluster struct {
	w   *sim.World
	cfg *models.Config

	names    []string // of the broker groups
	nscfg    namesrv.Config
	namesrv  []*sim.Host
	control  []*sim.Host // controllers
	servers  []*sim.Host // in order of creation: NameServers, controllers, brokers
	brokers  []*server   // group by group, the master of the start first
	clients  client.Cluster
	operator *operator

	mark     sim.Time // t = 0
	promoted int64    // promotions before it
	admitted bool     // external clients use the cluster
	popped   bool     // one of them has sent a POP request

	drops    popDrops
	open     bool // clients create topics by sending to them
	acks     [][]models.AckSpans[string]
	statuses [5]int64            // sends by status
	truth    []*invariants.Group // by group
	broken   broken
}

// server is one broker's machine.
type server struct {
	host  *sim.Host
	svc   *sim.Service
	group int
	id    int // of the host's name
	cfg   *broker.Config
	set   *models.Resolved // what cfg was made from

	before    masters // under the settings that an operator has replaced
	promoting bool    // an operator is making this slave a master
}

// program is the broker that runs on the machine, nil if it is down or booting.
func (s *server) program() *broker.Broker {
	b, _ := s.svc.Program().(*broker.Broker)
	return b
}

// serves says that the broker runs, is not frozen and takes requests.
func (s *server) serves() bool {
	b := s.program()
	return b != nil && b.Serving()
}

func (s *server) isMaster() bool { return s.cfg.Role != broker.Slave }

// template is a server's machine.
func (c *Cluster) template() sim.HostSpec {
	spec := c.cfg.Host
	spec.Server = true
	spec.Disk = c.cfg.Disk
	return spec
}

// namesrvBoot is the time from exec until a NameServer listens: an assumption.
const namesrvBoot = sim.Second

func (c *Cluster) installNamesrv() {
	c.nscfg = namesrv.DefaultConfig()
	c.nscfg.Order = map[string][]wire.OrderQueues{}
	namesrvRules(&c.nscfg, c.cfg.Set)
	for i := range c.cfg.Set.Int(models.Topology, "nameservers") {
		h := c.w.AddHost(profile.NamesrvHost(int(i)+1), c.template())
		h.Install(namesrv.ServiceName, sim.Range{Min: namesrvBoot, Max: namesrvBoot},
			func() sim.Program { return namesrv.New(&c.nscfg) })
		c.namesrv = append(c.namesrv, h)
		c.servers = append(c.servers, h)
	}
	c.clients.Namesrv = c.namesrv
}

func (c *Cluster) installBrokers() {
	for g, name := range c.names {
		for id := range int(c.cfg.Set.Int(models.Topology, "slaves")) + 1 {
			hostName := profile.BrokerHost(name, id)
			s := &server{host: c.w.AddHost(hostName, c.template()), group: g, id: id, set: c.cfg.Set.ForHost(hostName)}
			role := masterRole(s.set)
			if id > 0 {
				role = broker.Slave
			}
			s.cfg = c.brokerConfig(s, role)
			s.svc = s.host.Install(models.ServerService, c.cfg.System.Boot, func() sim.Program { return broker.New(s.cfg) })
			c.brokers = append(c.brokers, s)
			c.servers = append(c.servers, s.host)
		}
	}
}

// Servers are the hosts of NameServers, controllers and brokers.
func (c *Cluster) Servers() []*sim.Host { return c.servers }

// NewProducer makes a Java producer.
func (c *Cluster) NewProducer(spec *models.ProducerSpec, sink models.ProducerSink) models.Producer {
	return client.NewProducer(&c.clients, spec, sink)
}

// NewConsumer makes a Java push consumer.
func (c *Cluster) NewConsumer(spec *models.ConsumerSpec, sink models.ConsumerSink) models.Consumer {
	return client.NewConsumer(&c.clients, spec, sink)
}

// Broadcasts is messageModel: BROADCASTING.
func (c *Cluster) Broadcasts(spec *models.ConsumerSpec) bool { return client.Broadcasts(spec.Set) }

// Statuses are those of SendResult; a oneway send has none.
func (c *Cluster) Statuses() []string { return append([]string{""}, profile.Statuses()...) }

// Partitions is the number of queues of a stream's topic on all broker groups that have it.
func (c *Cluster) Partitions(stream int) int {
	return c.cfg.Streams[stream].Partitions * len(c.clients.Groups[stream])
}

// PartitionName is group/topic-queue: a/t0-0.
func (c *Cluster) PartitionName(stream int, partition int32) string {
	group, queue := c.clients.Queue(stream, partition)
	return fmt.Sprintf("%s/%s-%d", group, c.cfg.Streams[stream].Name, queue)
}

var _ models.Cluster = (*Cluster)(nil)
