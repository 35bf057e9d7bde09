package kafka

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) createTopics(q *kmsg.CreateTopicsRequest) {
	g := k.g
	r := kmsg.NewPtrCreateTopicsResponse()
	m := &wire.CreateTopicsRequest{TimeoutMs: max(q.TimeoutMillis, 1000)}
	var at []int // in the response
	twice, answered := repeated(q.Topics, func(t *kmsg.CreateTopicsRequestTopic) string { return t.Topic }), map[string]bool{}
	for i := range q.Topics {
		t := &q.Topics[i]
		if answered[t.Topic] {
			continue
		}
		answered[t.Topic] = true
		item := kmsg.NewCreateTopicsResponseTopic()
		item.Topic = t.Topic
		p, e, text := g.checkTopic(t)
		if twice[t.Topic] {
			e, text = wire.InvalidRequest, "Duplicate topic name."
		}
		item.ErrorCode, item.ErrorMessage = int16(e), orNull(text)
		if e == wire.None {
			item.NumPartitions, item.ReplicationFactor = int32(p.partitions), int16(p.factor)
			for _, c := range g.describeTopicConfig(p.configs) {
				item.Configs = append(item.Configs, kmsg.CreateTopicsResponseTopicConfig{Name: c.Name, Value: c.Value, Source: int8(c.Source)})
			}
			item.TopicID = g.names.id(p.name)
		}
		if e == wire.None && !q.ValidateOnly {
			plan := g.c.Plan(p.name, p.partitions, int(t.ReplicationFactor), p.given, g.simulated(p.configs))
			g.setTopicConfig(p.name, p.configs)
			m.Topics, at = append(m.Topics, plan), append(at, len(r.Topics))
		}
		r.Topics = append(r.Topics, item)
	}
	if len(m.Topics) == 0 {
		k.answerAfterLook(r)
		return
	}
	k.create(m, func(results []wire.CreatedTopic) {
		for i, t := range results {
			r.Topics[at[i]].ErrorCode = int16(t.Err)
		}
		k.answer(r)
	})
}

// create sends planned topics to the controller, and calls done when those that it has created can be used.
func (k *call) create(m *wire.CreateTopicsRequest, done func([]wire.CreatedTopic)) {
	g := k.g
	for _, t := range m.Topics {
		g.creating[t.Topic] = k.c
	}
	k.c.ask(m, func(a wire.Response) {
		results := a.(*wire.CreateTopicsResponse).Topics
		var created []string
		for _, t := range results {
			delete(g.creating, t.Topic)
			if t.Err == wire.None || t.Err == wire.TopicAlreadyExists {
				g.c.Created(t.Topic)
				created = append(created, t.Topic)
			}
		}
		k.awaitTopics(created, func() { done(results) })
	})
}

// isCreating reports whether a client is waiting for the controller to create a topic.
func (g *Gateway) isCreating(name string) bool {
	return g.creating[name] != nil && g.creating[name].Open()
}

// newTopic is a valid request for a topic, with the defaults filled in.
type newTopic struct {
	name               string // in the cluster
	partitions, factor int
	given              [][]int32
	configs            map[string]string
}

// checkName validates the name of a new topic (ReplicationControlManager.validateNewTopicNames).
func (g *Gateway) checkName(topic string) (wire.Error, string) {
	switch name := g.names.in(topic); {
	case !validTopic(topic):
		return wire.InvalidTopic, "Topic name is invalid: it must have 1 to 249 ASCII alphanumerics, '.', '_' and '-'."
	case topic == metadataTopic:
		return wire.InvalidRequest, "Creation of internal topic " + topic + " is prohibited."
	case g.c.Exists(name) || internal(topic) || g.isCreating(name):
		return wire.TopicAlreadyExists, "Topic '" + topic + "' already exists."
	}
	if unify := strings.NewReplacer(".", "_").Replace; strings.ContainsAny(topic, "._") {
		for _, s := range g.c.Streams() {
			if other := g.names.out(s.Name); len(other) == len(topic) && unify(other) == unify(topic) && g.c.Exists(s.Name) {
				return wire.InvalidTopic, "Topic '" + topic + "' collides with existing topic: " + other
			}
		}
	}
	return wire.None, ""
}

// checkTopic validates a request for a topic (ReplicationControlManager.createTopic).
func (g *Gateway) checkTopic(t *kmsg.CreateTopicsRequestTopic) (p newTopic, e wire.Error, text string) {
	e, text = g.checkName(t.Topic)
	if e != wire.None {
		return p, e, text
	}
	p = newTopic{name: g.names.in(t.Topic), partitions: int(t.NumPartitions), factor: int(t.ReplicationFactor), configs: map[string]string{}}
	for _, c := range t.Configs {
		if c.Value == nil {
			return p, wire.InvalidConfig, "Null value not supported for topic configs: " + c.Name
		}
		p.configs[c.Name] = *c.Value
	}
	if text := g.checkTopicConfig(p.configs); text != "" {
		return p, wire.InvalidConfig, text
	}
	switch brokers := len(g.Doors()); {
	case len(t.ReplicaAssignment) > 0:
		e, text = g.checkAssignment(t, &p)
		if e != wire.None {
			return p, e, text
		}
	case p.factor == 0 || p.factor < -1:
		return p, wire.InvalidReplicationFactor, "Replication factor must be larger than 0, or -1 to use the default value."
	case p.partitions == 0 || p.partitions < -1:
		return p, wire.InvalidPartitions, "Number of partitions was set to an invalid non-positive value."
	case p.factor > brokers:
		return p, wire.InvalidReplicationFactor, fmt.Sprintf("Unable to replicate the partition %d time(s): only %d broker(s) are registered.", p.factor, brokers)
	}
	if p.partitions == -1 {
		p.partitions = g.defaultPartitions()
	}
	if p.factor == -1 {
		p.factor = g.defaultFactor()
	}
	e, text = g.c.Room(p.partitions)
	return p, e, text
}

func (g *Gateway) checkAssignment(t *kmsg.CreateTopicsRequestTopic, p *newTopic) (wire.Error, string) {
	if !g.legacy && (p.partitions != -1 || p.factor != -1) {
		return wire.InvalidRequest, "A manual partition assignment was specified, but numPartitions or replication factor was not set to -1."
	}
	p.partitions, p.factor = len(t.ReplicaAssignment), len(t.ReplicaAssignment[0].Replicas)
	p.given = make([][]int32, p.partitions)
	for _, a := range t.ReplicaAssignment {
		if a.Partition < 0 || int(a.Partition) >= len(p.given) || p.given[a.Partition] != nil {
			return wire.InvalidReplicaAssignment, "partitions should be a consecutive 0-based integer sequence"
		}
		if text := g.c.WrongReplicas(a.Replicas, p.factor); text != "" {
			return wire.InvalidReplicaAssignment, text
		}
		p.given[a.Partition] = a.Replicas
	}
	return wire.None, ""
}

func (g *Gateway) defaultPartitions() int {
	return int(min(g.setting("num.partitions"), math.MaxInt32))
}

func (g *Gateway) defaultFactor() int {
	factor, _ := strconv.Atoi(g.c.Default("replication.factor")) // the model has checked it
	return min(factor, len(g.Doors()))
}
