package compare

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file gives both sides of a cluster the scenario with which their rates are measured.
//
// A deployment's files state no load, so package capacity assumes what --set leaves open. Both sides get the same, so that only the cluster
// differs: each topic or queue that both have gets a share by its larger number of partitions. Any other is idle, since a new topic does not
// take the traffic of the old ones.

// maxMerged is the most partitions that one stream of a scenario can have.
const maxMerged = 2000

// steady is a system of a scenario whose rates can be measured.
type steady struct {
	scenario *scenarios.Scenario
	name     string
	load     capacity.Load // of a deployment
}

func (s steady) findSystem() *scenarios.System { return s.scenario.System(s.name) }

// with returns the system after some --set and without some keys; false if it cannot have them.
func (s steady) with(sets, removed []string) (steady, bool) {
	sc := *s.scenario
	err := sc.SetAndRemove(sets, removed)
	sc.Assumed, s.scenario = s.scenario.Assumed, &sc
	return s, err == nil
}

// digest is equal for systems that have the same rates.
func (s steady) digest() string {
	sc := *s.scenario
	sc.Name = ""
	sc.Faults, sc.Operations = nil, nil
	sc.Duration, sc.Warmup = 0, 0
	sc.Drain = workload.Drain{}
	if sc.Assumed.Load && s.load.Rate == (capacity.Target{}) { // only a stated load has to fit on the disks
		sc.Hardware.Capacity = 0
	}
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendln(nil, sc.Canonical(s.name), sc.Seed, sc.Assumed, sc.StandsFor(s.findSystem()), s.load)))
}

// topic is a topic or queue of a deployment, with its real number of partitions.
type topic = importer.Stream

// listTopics returns those that carry the applications' messages, by name.
func listTopics(c *importer.Cluster) map[string]*topic {
	topics := map[string]*topic{}
	for _, t := range c.Declared {
		name := cmp.Or(cmp.Or(t.Names...), t.Name)
		t.Partitions = c.LoadedPartitions(&t)
		if t.Partitions == 0 {
			continue
		}
		if t.Vhost != "" && t.Vhost != "/" {
			name = t.Vhost + "/" + name
		}

		// The load is sent to each queue itself, and no message dies.
		routes := func(v importer.Value) bool { return strings.Contains(v.Name, "dead-letter") }
		t.Settings, t.Policy = slices.DeleteFunc(slices.Clone(t.Settings), routes), slices.DeleteFunc(slices.Clone(t.Policy), routes)

		isUnusable := func(replicas []int) bool {
			return len(replicas) != len(t.Assignment[0]) || len(replicas) == 0 || slices.Contains(replicas, 0)
		}
		if len(t.Assignment) != t.Partitions || slices.ContainsFunc(t.Assignment, isUnusable) {
			t.Assignment = nil
		}
		topics[name] = &t
	}
	return topics
}

// describeKind is equal for topics that one stream can stand for.
func describeKind(t *topic) string {
	if t == nil {
		return "none"
	}

	text := ""
	if t.Assignment != nil {
		text = strconv.Itoa(len(t.Assignment[0]))
	}
	for _, v := range slices.Concat(t.Settings, t.Policy) {
		text += " " + v.Name + "=" + v.Value
	}
	return text
}

// mergeTopics returns the streams of a deployment and their weights. Topics that are alike on both sides become one stream, because
// each stream needs its own clients. Idle ones come last, so that they do not move the replicas of the others.
func mergeTopics(own, other map[string]*topic) (streams []importer.Stream, weights []int) {
	names := slices.Sorted(maps.Keys(own))
	common := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return other[name] == nil })
	idle := slices.DeleteFunc(names, func(name string) bool { return other[name] != nil })
	if len(common) == 0 {
		return nil, nil
	}

	streamOfKind := map[string]int{}
	for _, name := range slices.Concat(common, idle) {
		t := own[name]
		kind, weight := classifyTopic(t, other[name])

		i, isKnown := streamOfKind[kind]
		hasRoom := isKnown && max(weights[i], streams[i].Partitions)+max(weight, t.Partitions) <= maxMerged
		if !hasRoom {
			i = len(streams)
			streamOfKind[kind] = i
			weights = append(weights, 0)
			streams = append(streams, importer.Stream{Name: "t" + strconv.Itoa(i), Section: t.Section, Settings: t.Settings, Policy: t.Policy, At: t.At})
		}
		weights[i] += weight
		streams[i].Partitions += t.Partitions
		streams[i].Assignment = append(streams[i].Assignment, t.Assignment...)
	}
	return streams, weights
}

// classifyTopic returns what topics must have in common on both sides to be merged, and the topic's share of the load.
func classifyTopic(own, other *topic) (kind string, weight int) {
	kind = describeKind(own) + "\n" + describeKind(other)
	if other == nil {
		return kind, 0
	}
	if own.Partitions != other.Partitions {
		kind += fmt.Sprintln(own.Partitions, other.Partitions)
	}
	return kind, max(own.Partitions, other.Partitions)
}

// writeSteady returns the scenario of a deployment that is compared with another, or with itself.
func writeSteady(own, other *importer.Cluster) (*importer.Page, []int) {
	c := *own
	var weights []int
	c.Name = c.Model
	c.Streams, weights = mergeTopics(listTopics(own), listTopics(other))
	if c.Partitions.Value == "" && other.Partitions.Value != "" { // the change is from or to the broker's default, and no guess
		c.Partitions = importer.Value{Name: "partitionsPerTopic", Value: "1"}
	}
	if weights == nil && own.KeepsUnnamed() {
		c.Settings[models.Queue], c.Settings[models.Policy] = own.Undeclared.Settings, own.Undeclared.Policy
	}
	if weights == nil && (own.AssumesOwnFactors() || other.AssumesOwnFactors()) { // the audit's usual factor
		brokers, _ := strconv.Atoi(own.Topological("brokers"))
		c = *c.With(models.Topic, "replication.factor", strconv.Itoa(min(3, brokers)))
	}

	inv := importer.Inventory{Clusters: []*importer.Cluster{&c}}
	return inv.Scenario([]importer.File{{}}, "en"), weights
}

// loadSteady returns what is measured of a cluster of this side, if it is compared with another.
func (s *side) loadSteady(own, other *importer.Cluster) (steady, result.Text) {
	if i := slices.IndexFunc(s.written, func(sc *scenarios.Scenario) bool { return sc.Name == own.Scenario }); i >= 0 {
		return steady{scenario: s.written[i], name: own.Name}, result.Text{}
	}

	page, weights := writeSteady(own, other)
	sc, problems := page.Load(own.Name)
	if len(problems) > 0 {
		return steady{}, problems[0].Description()
	}
	sc.Assumed.Partitions = weights == nil && own.Partitions.Value == ""

	load := s.findLoad(own)
	load.Weights = weights
	return steady{sc, own.Model, load}, result.Text{}
}
