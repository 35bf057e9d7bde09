package kafka

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models/kafka/group"
	"github.com/mqsim/mqsim/models/kafka/metadata"
	"github.com/mqsim/mqsim/models/kafka/txn"
	"github.com/mqsim/mqsim/models/kafka/wire"
)

// names translates topics. The model deletes none: one that a client deletes keeps its files, and nobody reaches it any more
// because its name stands for another topic, which does not exist until a client creates it.
type names struct {
	inner   map[string]string // of clients -> in the cluster, where they differ
	outer   map[string]string // back; "": it was deleted
	ids     map[[16]byte]string
	known   map[string][16]byte
	aliases []string // pairs of a name in the cluster and what clients called it, the latest last
}

func newNames() names {
	return names{inner: map[string]string{}, outer: map[string]string{}, ids: map[[16]byte]string{}, known: map[string][16]byte{}}
}

// in is what the cluster calls a topic of a client.
func (n *names) in(topic string) string {
	if name, ok := n.inner[topic]; ok {
		return name
	}
	return topic
}

// out is what clients call a topic of the cluster, "" if it is deleted.
func (n *names) out(topic string) string {
	if name, ok := n.outer[topic]; ok {
		return name
	}
	return topic
}

// former is what clients called a topic of the cluster before they deleted it.
func (n *names) former(topic string) string {
	for pair := range slices.Chunk(n.aliases, 2) {
		if pair[0] == topic {
			return pair[1]
		}
	}
	return topic
}

// ClusterName returns the cluster's name of a topic (orders) or a partition (orders-0) that clients know by name.
func (g *Gateway) ClusterName(name string) string {
	if i := strings.LastIndexByte(name, '-'); i >= 0 && g.names.in(name) == name && g.c.Stream(name) < 0 {
		if _, err := strconv.Atoi(name[i+1:]); err == nil {
			return g.names.in(name[:i]) + name[i:]
		}
	}
	return g.names.in(name)
}

// ClientNames replaces the cluster's names of topics that were created again by those that clients know; it is nil if
// there are none.
func (g *Gateway) ClientNames() *strings.Replacer {
	var pairs []string
	for i := len(g.names.aliases); i > 0; i -= 2 { // a later name may begin with an earlier one
		pairs = append(pairs, g.names.aliases[i-2:i]...)
	}
	if pairs == nil {
		return nil
	}
	return strings.NewReplacer(pairs...)
}

func (n *names) remove(topic string, incarnation int) {
	next := topic[:min(len(topic), 200)] + ".again-" + strconv.Itoa(incarnation)
	n.aliases = append(n.aliases, next, topic)
	n.outer[n.in(topic)] = ""
	n.inner[topic], n.outer[next] = next, topic
}

// id is a topic's id, by its name in the cluster.
func (n *names) id(topic string) [16]byte {
	id, ok := n.known[topic]
	if !ok {
		id = metadata.NewID("topic", topic)
		n.known[topic], n.ids[id] = id, topic
	}
	return id
}

// internal says whether a topic is the brokers' own.
func internal(topic string) bool { return topic == group.Topic || topic == txn.Topic }

var topicName = lazyregexp.New(`^[a-zA-Z0-9._-]{1,249}$`)

// validTopic is Topic.validate.
func validTopic(name string) bool { return topicName.MatchString(name) && name != "." && name != ".." }

// IsUserTopic reports whether an application can create a topic of this name.
func IsUserTopic(name string) bool {
	return validTopic(name) && !internal(name) && name != metadataTopic
}

// part is the cluster's name of a partition that a client names. A negative number becomes one that no topic has.
func (c *conn) part(topic string, number int32) wire.TopicPartition {
	if number < 0 {
		number = max(number, -1<<30) & math.MaxInt32
	}
	return wire.TopicPartition{Topic: c.g.names.in(topic), Partition: number}
}

// outerNumber undoes what part does to a partition number.
func outerNumber(number int32) int32 {
	if number >= 1<<30 {
		return number | math.MinInt32
	}
	return number
}

func comparePartitions(a, b wire.TopicPartition) int {
	return cmp.Or(cmp.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
}

// exists reports whether a partition of a client's topic exists.
func (g *Gateway) exists(tp wire.TopicPartition) bool {
	return g.names.out(tp.Topic) != "" && g.c.Exists(tp.Topic) && g.c.Replicas(tp) != nil
}

// topics returns the cluster's names of the topics that clients can see.
func (g *Gateway) topics() (out []string) {
	for _, s := range g.c.Streams() {
		if g.names.out(s.Name) != "" && g.c.Exists(s.Name) {
			out = append(out, s.Name)
		}
	}
	return out
}
