package audit

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// The models.
const (
	kafka    = "kafka"
	rocketmq = "rocketmq"
	rabbitmq = "rabbitmq"
)

const (
	minISR          = "min.insync.replicas"
	topicFactor     = "replication.factor"
	uncleanElection = "unclean.leader.election.enable"

	queueType  = "x-queue-type"
	quorumSize = "x-quorum-initial-group-size"
	streamSize = "x-initial-cluster-size"

	defaultFactor      = "default.replication.factor"
	offsetsFactor      = "offsets.topic.replication.factor"
	transactionsFactor = "transaction.state.log.replication.factor"
	transactionsMinISR = "transaction.state.log.min.isr"
)

// plan is a cluster with the kinds of topics or queues that are simulated on it. A plan is never changed once it is
// resolved; a fix makes a new one.
type plan struct {
	*importer.Cluster
	opt   Options
	kinds []kind
	// temporary names the queues that are not meant to survive a failure.
	temporary []string
	// leftOut labels the topics or queues that are neither simulated nor known to be as safe as one that is.
	leftOut []result.Text
	// unreadLimits are the limits of queues that are not simulated.
	unreadLimits []unreadLimit
	// ownMinISR is min.insync.replicas of the topics that set it.
	ownMinISR map[string]int
	// victims are the servers that fail: one for each distinct configuration.
	victims []string
	// separated says that a fix has given the servers that shared a machine one each.
	separated bool
	// typicalTraces has the trace hashes of the runs whose other seeds showed no further problem. A cluster's plans share it.
	typicalTraces map[string]bool
	// unsteady has the courses whose loss depends on the seed, so that one run proves no mitigation. The plans share it too.
	unsteady map[course]bool

	set   *models.Resolved // every setting with its value
	hosts []string         // all servers
}

func newPlan(c *importer.Cluster, opt Options) (*plan, error) {
	if own, ok := inApplication[c.Model]; ok && slices.Contains(opt.Ignore, own.key) {
		c = c.With(models.ProducerSection, own.key, "true")
	}
	if opt.Acks != "" && c.Model == kafka {
		c = c.With(models.ProducerSection, "acks", opt.Acks)
		find(c.Settings[models.ProducerSection], "acks").From = importer.FromFlag
	}
	p := &plan{Cluster: c, opt: opt, typicalTraces: map[string]bool{}, unsteady: map[course]bool{}}
	if err := p.resolve(); err != nil {
		return nil, err
	}
	p.victims, p.ownMinISR = p.distinctServers(), minISRsOf(p.AllStreams())
	p.kinds, p.temporary = p.namedKinds()
	p.kinds, p.leftOut = p.chooseKinds(p.kinds)
	if len(p.kinds) == 0 || len(p.Streams) == 0 || p.KeepsUnnamed() { // the files name none but temporary or internal ones, or did so before
		p.kinds = append(p.kinds, p.usualKinds()...)
	} else if p.Model == kafka {
		p.addAutomaticTopics()
	}
	p.dropRefusedLimits()
	return p, nil
}

// resolve finds the value of every setting, and reports those that the cluster cannot have.
func (p *plan) resolve() error {
	page := &importer.Page{}
	load := "workload: {producerRate: 1}"
	if p.Model == rabbitmq { // the queue may be a stream
		load = "streams: [{name: t0, producers: [{rate: 1}], consumers: [{prefetch: 100}]}]"
	}
	for _, line := range []string{"name: audit", "duration: 1s", load, "systems:"} {
		page.Add(0, line, "", importer.Place{})
	}
	p.Entry(page)
	s, problems := page.Load(p.Name)
	if len(problems) > 0 {
		return problems
	}
	p.set, p.hosts = s.Systems[0].Set, s.Systems[0].Hosts
	return nil
}

// topology returns the value of a key of the topology, written or not; "" if it does not apply to the cluster.
func (p *plan) topology(key string) string {
	if !p.applies(models.Topology, key) {
		return ""
	}
	return p.set.Str(models.Topology, key)
}

// applies reports whether the cluster's version and mode have a setting.
func (p *plan) applies(section models.Section, name string) bool {
	set := p.set.Table().Find(section, name)
	if set == nil {
		return false
	}
	if key, want, only := strings.Cut(set.OnlyWith, "="); only && p.set.Str(models.Topology, key) != want {
		return false
	}
	in, _ := set.In(p.set.Version())
	return in
}

// count returns the number that a key of the topology has; 0 if it has none.
func (p *plan) count(key string) int {
	n, _ := strconv.Atoi(p.topology(key))
	return n
}

// number returns a numeric setting of the brokers.
func (p *plan) number(name string) int { return int(p.set.Int(models.Broker, name)) }

// promotes reports whether a RocketMQ slave takes over from a failed master.
func (p *plan) promotes() bool {
	mode := p.topology("mode")
	return mode == "dledger" || mode == "controller"
}

// usesELR reports whether Kafka has eligible leader replicas, which make min.insync.replicas a value of the cluster.
func (p *plan) usesELR() bool {
	const feature = "eligible.leader.replicas.version"
	return p.applies(models.Broker, feature) && p.number(feature) > 0
}

// unconfirmed reports whether producers wait for no acknowledgement.
func (p *plan) unconfirmed() bool {
	return (p.Model == kafka && p.set.Str(models.ProducerSection, "acks") == "0") || (p.Model == rabbitmq && !p.set.Bool(models.ProducerSection, "confirms"))
}

// replicasOf returns the replication factor with which a kind of topics is simulated.
func (p *plan) replicasOf(k *kind) int {
	return min(cmp.Or(k.replicas, p.number(defaultFactor)), p.count("brokers"))
}

// find returns the value with a name, or nil.
func find(list []importer.Value, name string) *importer.Value {
	if i := slices.IndexFunc(list, func(v importer.Value) bool { return v.Name == name }); i >= 0 {
		return &list[i]
	}
	return nil
}

func is(list []importer.Value, name, value string) bool {
	v := find(list, name)
	return v != nil && v.Value == value
}

// replaced returns a copy of a list in which a name has another value.
func replaced(list []importer.Value, name, value string) []importer.Value {
	list = slices.DeleteFunc(slices.Clone(list), func(v importer.Value) bool { return v.Name == name })
	return append(list, importer.Value{Name: name, Value: value})
}

// grouped divides a list by a key, in the order in which the keys first appear.
func grouped[T any, K comparable](list []T, key func(T) K) (groups [][]T) {
	index := map[K]int{}
	for _, v := range list {
		k := key(v)
		if _, known := index[k]; !known {
			index[k], groups = len(groups), append(groups, nil)
		}
		groups[index[k]] = append(groups[index[k]], v)
	}
	return groups
}

// abridged enumerates up to three texts, and counts the others.
func abridged(list []result.Text) result.Text {
	if len(list) > 3 {
		return i18n.Textf("%s and %d others", i18n.Join(list[:2], ", "), len(list)-2)
	}
	return i18n.List(list)
}

func raw(names []string) []result.Text {
	return sliceutil.Map(names, i18n.Raw)
}
