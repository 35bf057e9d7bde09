package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file groups all partitions and queues by what decides their outcome in a failure.
//
// In Kafka that is the number of replicas, how many of them share a zone or a machine, and the decisive settings. In RabbitMQ it is the
// queue's type, its policy and its number of members, as GET /api/queues lists them or else as declared. The zones of members are not read.

// kind stands for the partitions or queues that behave alike in a failure.
type kind struct {
	text   result.Text   // what the report calls them
	labels []result.Text // each topic, partition or queue; empty if the files name none
	// name, partition and at are those of the first.
	name      string
	partition int
	at        importer.Place
	// safer labels the others that are at least as safe, and are therefore not simulated.
	safer []result.Text

	placement
	// written is the replication factor in the files, if the cluster has too few brokers for it.
	written string
	// acksAll says that they are written with acks=all although the producers use another value.
	acksAll          bool
	settings, policy []importer.Value
	// deadLettering are the limits at which messages move to other queues. They are not simulated.
	deadLettering []importer.Value
}

// decisive are the settings of topics, queues and policies that decide how they survive a failure. limits.go adds those that drop messages.
var decisive = []string{minISR, uncleanElection, "flush.messages", "flush.ms",
	queueType, quorumSize, streamSize, "initial-cluster-size",
	"ha-mode", "ha-params", "ha-sync-mode", "ha-promote-on-failure", "ha-promote-on-shutdown"}

// coordinatorTopics are written by the brokers themselves, always with acks=all.
var coordinatorTopics = []string{"__consumer_offsets", "__transaction_state"}

// namedKinds groups the declared partitions and queues. It returns the names of temporary queues apart.
func (p *plan) namedKinds() (kinds []kind, temporary []string) {
	domains, index := p.failureDomains(), map[string]int{}
	for _, s := range p.AllStreams() {
		if s.Temporary() {
			temporary = append(temporary, s.Names...)
			continue
		}
		for _, k := range p.kindsOf(&s, domains) {
			p.noteUnread(k.deadLettering, abridged(k.labels), deadLettered)
			key := fmt.Sprintln(k.placement, k.written, k.acksAll, flow(k.settings), flow(k.policy))
			if i, known := index[key]; known {
				kinds[i].labels = append(kinds[i].labels, k.labels...)
			} else {
				index[key], kinds = len(kinds), append(kinds, k)
			}
		}
	}
	for i := range kinds {
		kinds[i].text = abridged(kinds[i].labels)
	}
	return kinds, temporary
}

// kindsOf returns the kind of a topic or queue, or that of each partition if their placements differ.
func (p *plan) kindsOf(s *importer.Stream, domains *failureDomains) (kinds []kind) {
	whole := p.newKind(s, domains)
	whole.labels = []result.Text{cmp.Or(s.Why, i18n.Raw(s.Name))}
	if len(s.Names) > 0 {
		whole.name, whole.labels = s.Names[0], raw(s.Names)
	}
	if p.Model != kafka || len(s.Assignment) == 0 {
		return []kind{whole}
	}
	for partition, ids := range s.Assignment {
		if len(ids) > 0 {
			k := whole
			k.partition, k.placement = partition, domains.placementOf(ids)
			k.labels = []result.Text{i18n.Raw(cmp.Or(k.name, s.Name) + "-" + strconv.Itoa(partition))}
			kinds = append(kinds, k)
		}
	}
	if slices.ContainsFunc(kinds, func(k kind) bool { return k.placement != kinds[0].placement }) {
		return kinds
	}
	if len(kinds) > 0 {
		whole.partition, whole.placement = kinds[0].partition, kinds[0].placement
	}
	return []kind{whole}
}

// newKind returns the decisive settings of a stream, with those that it inherits from the cluster.
func (p *plan) newKind(s *importer.Stream, domains *failureDomains) kind {
	k := kind{at: s.At}
	own := slices.Concat(s.Settings, p.Settings[models.Topic], p.Settings[models.Queue])
	policy := s.Policy
	if len(policy) == 0 {
		policy = p.Settings[models.Policy]
	}
	if len(policy) > 0 && p.set.Table().IgnoresPolicy(p.set.With(models.Queue, toSettings(s.Settings)), toSettings(policy)) {
		policy = nil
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
		p.addQueueLimits(&k, own, policy)
		return k
	}
	p.addRetention(&k, own)
	if v := find(own, topicFactor); v != nil {
		k.replicas, _ = strconv.Atoi(v.Value)
		k.at, k.written = cmp.Or(v.At, k.at), v.Written
	}
	worst := domains.worstPlacement(p.replicasOf(&k))
	k.crowded, k.stacked = worst.crowded, worst.stacked
	k.acksAll = len(s.Names) > 0 && slices.Contains(coordinatorTopics, s.Names[0]) && p.set.Str(models.ProducerSection, "acks") != "all"
	return k
}

// usualKinds returns the topics or queues that applications create, for a cluster whose files name none.
func (p *plan) usualKinds() []kind {
	switch p.Model {
	case kafka:
		out := []kind{p.newKind(&importer.Stream{}, p.failureDomains())}
		out[0].text = automaticTopics()
		if p.ExplicitTopics {
			out[0].text = defaultFactorTopics()
		}
		factors := p.opt.Copies
		if len(factors) == 0 {
			factors = []int{min(3, p.count("brokers"))}
		}
		for _, n := range factors {
			if n != p.replicasOf(&out[0]) && n <= p.count("brokers") {
				k := p.newKind(&importer.Stream{Settings: []importer.Value{{Name: topicFactor, Value: strconv.Itoa(n)}}}, p.failureDomains())
				k.text = i18n.Textf("topics with replication factor %d", n)
				out = append(out, k)
			}
		}
		isUnwritable := p.ExplicitTopics && p.replicasOf(&out[0]) < p.number(minISR)
		if len(out) > 1 && (isUnwritable || p.AssumesOwnFactors()) {
			return out[1:] // nothing shows that a topic has the default, with which it could not be written
		}
		return out
	case rocketmq:
		return []kind{{text: i18n.T("all topics")}}
	}
	k := p.newKind(&p.Undeclared, p.failureDomains())
	names := map[string]i18n.Msg{"classic": "classic queues", "quorum": "quorum queues", "stream": "stream queues"}
	k.text = names[k.queueType()].Text()
	p.noteUnread(k.deadLettering, k.text, deadLettered)
	return []kind{k}
}

// addAutomaticTopics adds the topics that any client can create by using them, if they have fewer replicas than the named ones.
func (p *plan) addAutomaticTopics() {
	k := p.newKind(&importer.Stream{}, p.failureDomains())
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

func (k *kind) queueType() string {
	if v := find(k.settings, queueType); v != nil {
		return v.Value
	}
	return "classic"
}

// defaultFactorTopics names the assumed topics of a Kafka cluster that creates none automatically.
func defaultFactorTopics() result.Text { return i18n.T("topics with the default replication factor") }

// isUnnamed reports whether a kind stands for the topics that no file names and that get the default replication factor.
func (k *kind) isUnnamed() bool { return len(k.labels) == 0 && k.replicas == 0 }
