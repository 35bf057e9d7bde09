package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// clusterOf returns the cluster of a topic: the one that it names, that of its server, or else the first.
func (r *clusterReader) clusterOf(t *deployment.Topic) string {
	var all, named []string
	for _, m := range r.Out.Machines {
		if m.Model != "kafka" {
			continue
		}
		if (t.Cluster != "" && m.Cluster == t.Cluster) || (t.Server != "" && slices.Contains(m.Hosts, deployment.ShortHost(t.Server))) {
			return m.Cluster
		}
		all = append(all, m.Cluster)
		if t.Resource && m.At == t.ClusterAt {
			named = append(named, m.Cluster)
		}
	}
	if len(named) > 0 {
		all = named
	}
	if len(all) == 0 {
		return t.Cluster
	}
	if t.Resource && len(slices.Compact(all)) > 1 {
		r.Log.Warn(t.At, "", "the cluster of this topic was not determined; it is assumed to be %s", all[0])
	}
	return all[0]
}

// topicsOf are the topics of a cluster.
func (r *clusterReader) topicsOf(cluster string) []*deployment.Topic {
	var out []*deployment.Topic
	for _, t := range r.Out.Topics {
		if t.Cluster == cluster {
			out = append(out, t)
		}
	}
	return out
}

// declareTopics gives the cluster its topics, and examples of those that applications use.
func (k *kafkaCluster) declareTopics() {
	k.Facts = append(k.Facts, k.r.Out.State...)
	k.r.Out.State = nil
	number := map[int]int{}
	for i, id := range k.ids {
		if n, err := strconv.Atoi(id); err == nil {
			number[n] = i + 1
		}
	}
	var used []Stream
	seen := map[string]bool{} // each replica may run the command that creates a topic of an unknown name
	for _, t := range k.topics {
		s := k.stream(t, number)
		key := t.Name + " " + s.signature()
		if seen[key] {
			continue
		}
		seen[key], k.Declared = true, append(k.Declared, s)
		if isInternal(t.Name) {
			k.adoptFactor(t, s.fewestReplicas())
		} else {
			used = append(used, s)
		}
	}
	k.setExamples(k.examplesOf(used))
}

// stream returns a topic with its settings. number maps the ids in the files to the brokers of the scenario.
func (k *kafkaCluster) stream(t *deployment.Topic, number map[int]int) Stream {
	s := Stream{Name: source.PlainName(t.Name), Section: models.Topic, Names: []string{t.Name}, At: t.At, Partitions: max(t.Partitions, len(t.Assignment)),
		Managed: t.Managed}
	for _, ids := range t.Assignment {
		var replicas []int
		for _, id := range ids {
			replicas = append(replicas, number[id])
		}
		s.Assignment, t.Copies = append(s.Assignment, replicas), cmp.Or(t.Copies, len(ids))
	}
	if t.Copies > 0 {
		s.Settings = []Value{{Name: "replication.factor", Value: strconv.Itoa(t.Copies), At: source.OrPlace(t.CopiesAt, t.At)}}
	}
	found := k.r.known(k.Cluster, models.Topic, t.Items, func(it source.Item) (source.Item, bool) {
		if it.Name == "cleanup.policy" {
			it.Value = strings.ReplaceAll(it.Value, " ", "")
		}
		return it, true
	}, func(string) {})
	for _, name := range product.Tables()["kafka"].NamesIn(models.Topic) {
		if v, ok := found[name]; ok {
			s.Settings = append(s.Settings, v)
		}
	}
	return s
}

// isInternal reports whether a topic belongs to Kafka or to a tool.
func isInternal(name string) bool {
	return (strings.HasPrefix(name, "__") && !deployment.UnresolvedName(name)) || strings.HasPrefix(name, "_confluent")
}

// adoptFactor gives the brokers the replication factor that one of Kafka's own topics has.
func (k *kafkaCluster) adoptFactor(t *deployment.Topic, replicas int) {
	name := native.FactorSettings[t.Name]
	if name == "" || replicas == 0 {
		return
	}
	is := Value{Name: name, Value: strconv.Itoa(replicas), At: t.At, Why: i18n.Textf("%s exists", t.Name)}
	if i := slices.IndexFunc(k.Settings[models.Broker], func(v Value) bool { return v.Name == name }); i >= 0 {
		k.Settings[models.Broker][i] = is
	} else {
		k.Settings[models.Broker] = append(k.Settings[models.Broker], is)
	}
}
