package audit

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/importer"
	"github.com/mqsim/mqsim/internal/text/i18n"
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
	minISR      = "min.insync.replicas"
	topicFactor = "replication.factor"
	queueType   = "x-queue-type"

	defaultFactor      = "default.replication.factor"
	offsetsFactor      = "offsets.topic.replication.factor"
	transactionsFactor = "transaction.state.log.replication.factor"
)

// plan is a cluster with the kinds of topics or queues that are simulated on it. A plan is never changed once it is
// resolved; a fix makes a new one.
type plan struct {
	*importer.Cluster
	opt   Options
	kinds []kind
	// temporary and surplus name the topics or queues that are not simulated.
	temporary, surplus []string
	// victims are the servers that fail: one for each distinct configuration.
	victims []string
	// separated says that a fix has given the servers that shared a machine one each.
	separated bool

	set   *models.Resolved // every setting with its value
	hosts []string         // all servers
}

// kind stands for the topics or queues that behave alike in a failure.
type kind struct {
	text  result.Text // what the report calls them
	names []string    // empty if the files name none
	at    importer.Place
	// replicas is the replication factor of a topic; 0 for the brokers' default.
	replicas int
	// written is the replication factor in the files, if the cluster has too few brokers for it.
	written string
	// crowded is the number of a partition's replicas in one zone, if that is more than a rack-aware assignment has.
	crowded int
	// stacked is the highest number of a partition's replicas on one machine.
	stacked          int
	settings, policy []importer.Value
}

// maxKinds bounds the time of an audit. Further kinds are reported as not simulated.
const maxKinds = 12

// decisive are the settings of topics, queues and policies that decide how they survive a failure. Those that drop or
// move messages on purpose are not simulated.
var decisive = []string{minISR, "unclean.leader.election.enable", "flush.messages", "flush.ms",
	queueType, "x-quorum-initial-group-size", "x-initial-cluster-size", "initial-cluster-size",
	"ha-mode", "ha-params", "ha-sync-mode", "ha-promote-on-failure", "ha-promote-on-shutdown"}

func newPlan(c *importer.Cluster, opt Options) (*plan, error) {
	if opt.Acks != "" && c.Model == kafka {
		c = c.With(models.ProducerSection, "acks", opt.Acks)
		find(c.Settings[models.ProducerSection], "acks").From = importer.FromFlag
	}
	p := &plan{Cluster: c, opt: opt}
	if err := p.resolve(); err != nil {
		return nil, err
	}
	if p.findNamedKinds(); len(p.kinds) == 0 {
		p.kinds = p.usualKinds()
	} else if p.Model == kafka {
		p.addAutomaticTopics()
	}
	p.victims = p.distinctServers()
	return p, nil
}

// resolve finds the value of every setting, and reports those that the cluster cannot have.
func (p *plan) resolve() error {
	page := &importer.Page{}
	for _, line := range []string{"name: audit", "duration: 1s", "workload: {producerRate: 1}", "systems:"} {
		page.Add(0, line, "", importer.Place{})
	}
	p.Entry(page, "en", false)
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

// replicasOf returns the replication factor with which a kind of topics is simulated.
func (p *plan) replicasOf(k *kind) int {
	return min(cmp.Or(k.replicas, p.number(defaultFactor)), p.count("brokers"))
}

// usualKinds returns the topics or queues that applications create, for a cluster whose files name none.
func (p *plan) usualKinds() []kind {
	switch p.Model {
	case kafka:
		out := []kind{p.newKind(&importer.Stream{})}
		if out[0].text = automaticTopics(); p.ExplicitTopics {
			out[0].text = defaultFactorTopics()
		}
		factors := p.opt.Copies
		if len(factors) == 0 {
			factors = []int{min(3, p.count("brokers"))}
		}
		for _, n := range factors {
			if n != p.replicasOf(&out[0]) && n <= p.count("brokers") {
				k := p.newKind(&importer.Stream{Settings: []importer.Value{{Name: topicFactor, Value: strconv.Itoa(n)}}})
				k.text = i18n.Textf("topics with replication factor %d", n)
				out = append(out, k)
			}
		}
		if p.ExplicitTopics && len(out) > 1 && p.replicasOf(&out[0]) < p.number(minISR) {
			return out[1:] // nothing shows that a topic has the default, with which it could not be written
		}
		return out
	case rocketmq:
		return []kind{{text: i18n.T("all topics")}}
	}
	k := p.newKind(&p.Undeclared)
	names := map[string]i18n.Msg{"classic": "classic queues", "quorum": "quorum queues", "stream": "stream queues"}
	k.text = names[k.queueType()].Text()
	return []kind{k}
}

// addAutomaticTopics adds the topics that any client can create by using them, if they have fewer replicas than the named ones.
func (p *plan) addAutomaticTopics() {
	k := p.newKind(&importer.Stream{})
	k.text = automaticTopics()
	switch n := p.replicasOf(&k); {
	case p.ExplicitTopics || len(p.Reading.Servers) == 0 || n >= 3:
	case slices.ContainsFunc(p.kinds, func(named kind) bool { return p.replicasOf(&named) <= n }):
	case n < p.number(minISR) && models.CompareVersions(p.Version.Value, "3.7") < 0: // they reject writes, and the cluster works without them
	default:
		p.kinds = slices.Insert(p.kinds, 0, k)
	}
}

func automaticTopics() result.Text { return i18n.T("automatically created topics") }

// findNamedKinds groups the topics or queues that the files name. Those with the fewest replicas come first.
func (p *plan) findNamedKinds() {
	var texts [][]result.Text
	for i := range p.Streams {
		s := &p.Streams[i]
		if s.Temporary() {
			p.temporary = append(p.temporary, s.Names...)
			continue
		}
		k := p.newKind(s)
		same := slices.IndexFunc(p.kinds, k.behavesLike)
		if same < 0 {
			same = len(p.kinds)
			p.kinds, texts = append(p.kinds, k), append(texts, nil)
		}
		p.kinds[same].names = append(p.kinds[same].names, s.Names...)
		for _, name := range s.Names {
			texts[same] = append(texts[same], i18n.Raw(name))
		}
		if len(s.Names) == 0 {
			texts[same] = append(texts[same], cmp.Or(s.Why, i18n.Raw(s.Name)))
		}
	}
	for i := range p.kinds {
		p.kinds[i].text = abridged(texts[i])
	}
	slices.SortStableFunc(p.kinds, func(a, b kind) int { return a.replicas - b.replicas })
	for len(p.kinds) > maxKinds {
		p.surplus = append(p.surplus, p.kinds[maxKinds].names...)
		p.kinds = slices.Delete(p.kinds, maxKinds, maxKinds+1)
	}
}

// newKind returns the decisive settings of a stream, with those that it inherits from the cluster.
func (p *plan) newKind(s *importer.Stream) kind {
	k := kind{at: s.At}
	own := slices.Concat(s.Settings, p.Settings[models.Topic], p.Settings[models.Queue])
	policy := s.Policy
	if len(policy) == 0 {
		policy = p.Settings[models.Policy]
	}
	for _, name := range decisive {
		if v := find(own, name); v != nil {
			k.settings = append(k.settings, *v)
		}
		if v := find(policy, name); v != nil {
			k.policy = append(k.policy, *v)
		}
	}
	if p.Model != kafka {
		return k
	}
	if v := find(own, topicFactor); v != nil {
		k.replicas, _ = strconv.Atoi(v.Value)
		k.at, k.written = cmp.Or(v.At, k.at), v.Written
	}
	for _, replicas := range s.Assignment {
		k.replicas = min(cmp.Or(k.replicas, len(replicas)), len(replicas))
	}
	k.crowded, k.stacked = p.crowding(s.Assignment, p.replicasOf(&k)), p.stacking(s.Assignment, p.replicasOf(&k))
	return k
}

func (k *kind) behavesLike(o kind) bool {
	return k.replicas == o.replicas && k.written == o.written && k.crowded == o.crowded && k.stacked == o.stacked &&
		flow(k.settings) == flow(o.settings) && flow(k.policy) == flow(o.policy)
}

func (k *kind) queueType() string {
	if v := find(k.settings, queueType); v != nil {
		return v.Value
	}
	return "classic"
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

// abridged enumerates up to three texts, and counts the others.
func abridged(list []result.Text) result.Text {
	if len(list) > 3 {
		return i18n.Textf("%s and %d others", i18n.Join(list[:2], ", "), len(list)-2)
	}
	return i18n.List(list)
}

func raw(names []string) (texts []result.Text) {
	for _, name := range names {
		texts = append(texts, i18n.Raw(name))
	}
	return texts
}

// defaultFactorTopics names the assumed topics of a Kafka cluster that creates none automatically.
func defaultFactorTopics() result.Text { return i18n.T("topics with the default replication factor") }
