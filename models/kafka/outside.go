package kafka

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/kafka/broker"
	"github.com/mqsim/mqsim/models/kafka/quorum"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/group"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/profile"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// What outside clients need of a cluster beyond what its brokers answer: package serve lets them in.

// Use is a partition as an outside client writes or reads it.
type Use struct {
	wire.TopicPartition
	Read bool
}

// outsider is the program that stands for an outside client.
type outsider interface {
	// LastAsked returns the broker that got the client's last request about a Use, or nil.
	LastAsked(use any) *sim.Host
}

// Admit says, before Start, that outside clients will come. They may have transactions and create topics.
func (c *Cluster) Admit() { c.open = true }

// Rest makes the setup end a second later. Brokers need about half of that for the partitions of the internal topics,
// and a client's first topic would wait for them.
func (c *Cluster) Rest() { c.rest = sim.Second }

// Brokers are the brokers' machines: that with broker.id 1 first.
func (c *Cluster) Brokers() []*sim.Host { return c.clients.Brokers }

// Groups is the group coordinator of a broker, nil if it does not serve.
func (c *Cluster) Groups(id int32) *group.Coordinator {
	if b := c.brokers[id-1].program(); b != nil && b.Serving() {
		return b.Groups()
	}
	return nil
}

// Stream is the number of the stream with that topic, -1 if there is none.
func (c *Cluster) Stream(topic string) int { return c.stream(topic) }

// Streams are all topics that are no internal ones, in the order in which they came.
func (c *Cluster) Streams() []models.Stream { return c.cfg.Streams }

// AtLeast says whether the brokers have version v or a later one.
func (c *Cluster) AtLeast(v string) bool { return c.cfg.Set.AtLeast(v) }

// Prompt makes new topics and changed settings take effect within milliseconds on a healthy cluster. A real one takes up
// to a second, while its brokers' fetches wait. Failovers are not affected.
func (c *Cluster) Prompt() {
	c.prompt = true
	if c.kraft() {
		c.quorum.Prompt = true
	}
}

// Broker returns the broker with an id, or nil if it is not running.
func (c *Cluster) Broker(id int32) *broker.Broker { return c.brokers[id-1].program() }

// BrokerConfig returns the settings with which a broker starts.
func (c *Cluster) BrokerConfig(id int32) *models.Resolved { return c.brokers[id-1].set }

// Controller returns the active controller of a KRaft cluster, or nil.
func (c *Cluster) Controller() *quorum.Node {
	_, node := c.activeMember()
	return node
}

// Exists reports whether a topic has been created.
func (c *Cluster) Exists(name string) bool {
	j := c.stream(name)
	if j >= 0 && c.topics[j].wished && len(c.truth.Partition(c.topics[j].tp(0)).Holders()) > 0 {
		c.topics[j].wished = false // the response to its creation was lost
	}
	return j >= 0 && !c.topics[j].wished
}

// Usable reports whether every running broker knows all partitions of a topic, and has created its replicas of them.
func (c *Cluster) Usable(name string) bool {
	t := c.topics[c.stream(name)]
	for id, s := range c.brokers {
		b := s.program()
		for i, ids := range t.replicas {
			if tp := t.tp(int32(i)); b != nil && b.Serving() && (!b.Knows(tp) || (slices.Contains(ids, int32(id+1)) && b.Partition(tp) == nil)) {
				return false
			}
		}
	}
	return true
}

// Replicas returns the brokers of a partition, or nil if there is no such partition.
func (c *Cluster) Replicas(tp wire.TopicPartition) []int32 {
	if j := c.stream(tp.Topic); j >= 0 && int(tp.Partition) < len(c.topics[j].replicas) {
		return c.topics[j].replicas[tp.Partition]
	}
	return nil
}

// Reassigned notes that the controller has accepted other replicas for a partition.
func (c *Cluster) Reassigned(tp wire.TopicPartition, replicas []int32) {
	if j := c.stream(tp.Topic); j >= 0 {
		c.topics[j].replicas = slices.Clone(c.topics[j].replicas) // the request that created them shares the list
		c.topics[j].replicas[tp.Partition] = replicas
	}
}

// Plan places a new topic that an outside client asks for, and returns the request that creates it. factor is -1 for
// the default; given, if not nil, is where the client wants the replicas. The caller has validated them all.
func (c *Cluster) Plan(name string, partitions, factor int, given [][]int32, configs []wire.Setting) wire.NewTopic {
	s := models.Stream{Name: name, Partitions: partitions}
	for _, ids := range given {
		row := make([]int, len(ids))
		for i, id := range ids {
			row[i] = int(id)
		}
		s.Assignment = append(s.Assignment, row)
	}
	if factor > 0 {
		s.Topic = append(s.Topic, models.Entry{Name: "replication.factor", Value: strconv.Itoa(factor)})
	}
	for _, k := range configs {
		s.Topic = append(s.Topic, entry(k))
	}
	j := c.stream(name)
	if j < 0 {
		j = len(c.topics)
		c.cfg.Streams = append(c.cfg.Streams, s)
		c.topics = append(c.topics, nil)
		c.clients.Topics = append(c.clients.Topics, name)
	}
	c.cfg.Streams[j] = s
	t := newTopic(c, j)
	t.wished = true
	c.topics[j] = t
	return t.creation()
}

// Grow places further partitions of a topic, so that it has count, and gives the request that creates them. given, if not
// nil, is where the client wants the new replicas. If the request is refused, Cut follows.
func (c *Cluster) Grow(name string, count int, given [][]int32) (*wire.CreatePartitionsRequest, wire.Error, string) {
	j := c.stream(name)
	if !c.Exists(name) {
		return nil, wire.UnknownTopicOrPartition, ""
	}
	t, s := c.topics[j], &c.cfg.Streams[j]
	had := len(t.replicas)
	switch e, text := c.Room(count - had); {
	case count <= had:
		return nil, wire.InvalidPartitions, "the topic has " + strconv.Itoa(had) + " partitions"
	case e != wire.None:
		return nil, e, text
	case given != nil && len(given) != count-had:
		return nil, wire.InvalidReplicaAssignment, strconv.Itoa(count-had) + " partitions are new"
	}
	for _, ids := range given {
		if text := c.WrongReplicas(ids, len(t.replicas[0])); text != "" {
			return nil, wire.InvalidReplicaAssignment, text
		}
	}
	s.Partitions = count
	more := given
	if more == nil {
		more = newTopic(c, j).replicas[had:]
		for i, ids := range more {
			if factor := len(t.replicas[0]); len(ids) != factor { // the topic was assigned or reassigned by hand
				more[i] = t.replicas[i%had]
			}
		}
	}
	t.replicas = append(t.replicas, more...)
	t.acks = append(t.acks, make([]models.AckSpans[int32], len(more))...)
	return &wire.CreatePartitionsRequest{Topic: name, Count: int32(count), More: more}, wire.None, ""
}

// Cut takes partitions back that Grow has placed and the controller has refused. An error may also come from its second
// look at a request, when the partitions exist.
func (c *Cluster) Cut(m *wire.CreatePartitionsRequest) {
	for _, s := range c.brokers {
		if b := s.program(); b != nil && b.Node() != nil {
			if t := b.Node().Image().Topic(m.Topic); t != nil && len(t.Parts) >= int(m.Count) {
				return
			}
		}
	}
	j := c.stream(m.Topic)
	t, n := c.topics[j], int(m.Count)-len(m.More)
	t.replicas, t.acks, c.cfg.Streams[j].Partitions = t.replicas[:n], t.acks[:n], n
}

// KRaft says whether the cluster has its metadata in a log of its own, not in ZooKeeper.
func (c *Cluster) KRaft() bool { return c.kraft() }

func entry(s wire.Setting) models.Entry { return models.Entry{Name: s.Name, Value: s.Value} }

// maxPartitions bounds what clients can make of a cluster with a few requests.
const maxPartitions = 10_000

// Room says why the cluster cannot have so many more partitions.
func (c *Cluster) Room(more int) (wire.Error, string) {
	if all := c.partitions(); more > maxPartitions-all {
		return wire.PolicyViolation, "the cluster has " + strconv.Itoa(all) + " partitions, and may have " + strconv.Itoa(maxPartitions)
	}
	return wire.None, ""
}

// WrongReplicas says what is wrong with the replicas of a partition that is to have so many; "" if nothing is.
func (c *Cluster) WrongReplicas(ids []int32, factor int) string {
	if len(ids) == 0 || len(ids) != factor {
		return "The manual partition assignment includes a partition with " + strconv.Itoa(len(ids)) + " replica(s)."
	}
	for i, id := range ids {
		switch {
		case id < 1 || int(id) > len(c.brokers):
			return "The manual partition assignment includes broker " + strconv.Itoa(int(id)) + ", but no such broker is registered."
		case slices.Contains(ids[:i], id):
			return "The manual partition assignment includes the broker " + strconv.Itoa(int(id)) + " more than once."
		}
	}
	return ""
}

// partitions is the number of partitions of all topics.
func (c *Cluster) partitions() (n int) {
	for _, t := range c.topics {
		n += len(t.replicas)
	}
	return n
}

// Created notes that a topic exists that Plan has placed.
func (c *Cluster) Created(name string) {
	if j := c.stream(name); j >= 0 {
		c.topics[j].wished = false
	}
}

// CreateSoon has the operator create a topic that a client has named, as a broker asks its controller to.
func (c *Cluster) CreateSoon(name string, partitions int) {
	if c.creating[name] {
		return
	}
	if c.creating == nil {
		c.creating = map[string]bool{}
	}
	c.creating[name] = true
	c.operator.admin.CreateTopics([]wire.NewTopic{c.Plan(name, partitions, -1, nil, nil)}, func(err error) {
		delete(c.creating, name)
		if err == nil {
			c.Created(name)
		}
	})
}

// ServesConsumerProtocol says whether groups may have the protocol of KIP-848.
func (c *Cluster) ServesConsumerProtocol() bool { return profile.ServesConsumerProtocol(c.cfg.Set) }

// wrongSetting says what is wrong with a setting of a topic, "" if nothing is.
func (c *Cluster) wrongSetting(s wire.Setting) string {
	_, found := c.cfg.Set.Check(models.Topic, models.Settings{entry(s)}, "")
	for _, p := range found {
		if !p.Warn {
			return s.Name + ": " + p.Text.En
		}
	}
	return ""
}

// TopicSetting is what a topic is configured with.
type TopicSetting struct {
	wire.Setting
	Own bool // it was set for the topic
}

// BrokerSettings are the settings of a broker.
func (c *Cluster) BrokerSettings(id int32) (out []TopicSetting) {
	c.brokers[id-1].set.Visit(func(set *models.Setting, text string, written bool) {
		if name, ok := strings.CutPrefix(set.Key(), "broker."); ok {
			out = append(out, TopicSetting{wire.Setting{Name: name, Value: text}, written})
		}
	})
	return out
}

// Settings are all settings of a topic, nil if there is none of that name. The name "" gives the defaults.
func (c *Cluster) Settings(topic string) (out []TopicSetting) {
	r, j := c.cfg.Set, c.stream(topic)
	var own models.Settings
	switch internal := c.ownSettings(topic); {
	case internal != nil:
		for _, s := range internal {
			own = append(own, entry(s))
		}
		r = r.With(models.Topic, own)
	case topic == "": // the defaults
		r = c.changed(r, "")
	case j < 0:
		return nil
	default:
		own, r = c.cfg.Streams[j].Topic, c.changed(r.ForStream(&c.cfg.Streams[j]), topic)
	}
	r.Visit(func(set *models.Setting, text string, _ bool) {
		name, ok := strings.CutPrefix(set.Key(), "topic.")
		if !ok || name == "replication.factor" {
			return
		}
		_, mine := own.Get(name)
		for _, o := range c.overrides {
			if _, set := o.settings.Get(name); set && o.topic == topic && topic != "" {
				mine = !o.back
			}
		}
		out = append(out, TopicSetting{wire.Setting{Name: name, Value: text}, mine})
	})
	return out
}

// Default is what a topic has without a value of its own, "" if there is no such setting.
func (c *Cluster) Default(name string) (value string) {
	c.changed(c.cfg.Set, "").Visit(func(set *models.Setting, text string, _ bool) {
		if set.Key() == "topic."+name {
			value = text
		}
	})
	return value
}

// Alterable says what is wrong with a change of a topic's settings, "" if nothing is.
func (c *Cluster) Alterable(settings []wire.Setting) string {
	for _, s := range settings {
		if text := c.wrongSetting(s); text != "" {
			return text
		}
	}
	return ""
}

// Altered notes a change of a topic's settings that was accepted. back says that they have their defaults again.
func (c *Cluster) Altered(topic string, settings []wire.Setting, back bool) {
	o := override{topic: topic, back: back}
	for _, s := range settings {
		o.settings = append(o.settings, entry(s))
	}
	c.overrides = append(c.overrides, o)
}

// Acked notes which broker told an outside producer ok.
func (c *Cluster) Acked(stream int, partition, id int32) { c.noteAck(stream, partition, id) }

// Used says what kind of clients a topic has had, once all are gone: what the cluster promises depends on them.
func (c *Cluster) Used(stream int, producers []models.ProducerGroup, consumers []models.ConsumerGroup) {
	c.cfg.Streams[stream].Producers, c.cfg.Streams[stream].Consumers = producers, consumers
}

// ServedBatches is Serve for batches that outside clients have encoded: it visits each one that a fresh reader would be
// given, and verifies the logs.
func (c *Cluster) ServedBatches(visit func(stream int, partition int32, h *log.Header, b log.Batch)) {
	for stream, t := range c.topics {
		for i, ids := range t.replicas {
			logs := c.truth.Partition(t.tp(int32(i))).Logs()
			_, lead := c.leader(t.tp(int32(i)))
			if lead != nil && lead.Log != nil {
				from, to := lead.Log.Start(), lead.HW()
				logs.Begin(lead.Log)
				log.Walk(lead.Log.Dir().FS().Disk().FS(), lead.Log.Path(), func(b *log.Cursor) {
					logs.Batch(b.Header)
					if x, whole := b.Extent(); whole && b.Header.LastOffset() >= from && b.Header.BaseOffset() < to {
						visit(stream, int32(i), b.Header, x)
					}
				})
			}
			for _, id := range ids {
				if p := c.partition(t.tp(int32(i)), id); p != nil && p != lead && p.Log != nil && !p.Offline() {
					logs.Check(p.Log)
				}
			}
		}
	}
}

// Retained returns the log start offset of a partition, and the offset below which its log is compacted. Both are 0 if
// it has no leader.
func (c *Cluster) Retained(stream int, partition int32) (start, cleaned int64) {
	if _, lead := c.leader(c.topics[stream].tp(partition)); lead != nil && lead.Log != nil {
		return lead.Log.Start(), lead.Log.CleanedTo()
	}
	return 0, 0
}
