package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
)

// clusterID is the id of every served cluster.
const clusterID = "mqsim"

// metadata responds with the addresses that external clients can reach. A missing topic is created if the client and
// auto.create.topics.enable allow that. As with a real broker, only the next request finds it.
func (k *call) metadata(q *kmsg.MetadataRequest) {
	n := &k.g.names
	m := &wire.MetadataRequest{All: q.Topics == nil || (k.version == 0 && len(q.Topics) == 0)}
	r := kmsg.NewPtrMetadataResponse()
	for _, t := range q.Topics {
		name := ""
		if t.Topic != nil {
			name = n.in(*t.Topic)
		} else {
			name = n.ids[t.TopicID]
			if name == "" || n.out(name) == "" {
				unknown := kmsg.NewMetadataResponseTopic()
				unknown.TopicID, unknown.ErrorCode = t.TopicID, int16(wire.UnknownTopicID)
				r.Topics = append(r.Topics, unknown)
				continue
			}
		}
		if k.g.legacy || !slices.Contains(m.Topics, name) {
			m.Topics = append(m.Topics, name)
		}
	}
	k.c.ask(m, func(a wire.Response) {
		x := a.(*wire.MetadataResponse)
		r.ClusterID, r.ControllerID = new(clusterID), x.Controller
		if q.IncludeClusterAuthorizedOperations {
			r.AuthorizedOperations = clusterOperations
		}
		for _, b := range x.Brokers {
			at := k.c.at(b.ID)
			r.Brokers = append(r.Brokers, kmsg.MetadataResponseBroker{NodeID: b.ID, Host: at.Host, Port: at.Port, Rack: k.g.rack(b.ID)})
		}
		var sense meaning
		var missing []string
		for i := range x.Topics {
			t := &x.Topics[i]
			if n.out(t.Topic) == "" && m.All {
				continue
			}
			item := k.describeTopic(t, q.IncludeTopicAuthorizedOperations)
			if t.Err == wire.UnknownTopicOrPartition && (k.version < 4 || q.AllowAutoTopicCreation) && k.mayCreate(*item.Topic) {
				missing = append(missing, t.Topic)
				if !k.g.c.KRaft() || k.g.legacy {
					item.ErrorCode = int16(wire.LeaderNotAvailable)
				}
			}
			sense.topic(&item)
			r.Topics = append(r.Topics, item)
		}
		k.autoCreate(missing, func() { k.answerWith(r, uint32(sense)) })
	})
}

func (k *call) describeTopic(t *wire.TopicMetadata, operations bool) kmsg.MetadataResponseTopic {
	name := k.g.names.out(t.Topic)
	item := kmsg.NewMetadataResponseTopic()
	item.Topic, item.IsInternal, item.ErrorCode = &name, internal(t.Topic), int16(t.Err)
	if operations {
		item.AuthorizedOperations = topicOperations
	}
	switch {
	case t.Err != wire.UnknownTopicOrPartition:
		item.TopicID = k.g.names.id(t.Topic)
	case !validTopic(name):
		item.ErrorCode = int16(wire.InvalidTopic)
	}
	for _, p := range t.Parts {
		item.Partitions = append(item.Partitions, kmsg.MetadataResponseTopicPartition{ErrorCode: int16(p.Err), Partition: p.Partition,
			Leader: p.Leader, LeaderEpoch: p.LeaderEpoch, Replicas: p.Replicas, ISR: p.ISR, OfflineReplicas: p.Offline})
	}
	return item
}

func (m *meaning) topic(t *kmsg.MetadataResponseTopic) {
	m.text(*t.Topic)
	m.add(int64(t.ErrorCode))
	for _, p := range t.Partitions {
		m.add(int64(p.Partition), int64(p.Leader))
	}
}

// mayCreate reports whether the broker creates a topic that a client has named.
func (k *call) mayCreate(topic string) bool {
	e, _ := k.g.checkName(topic)
	full, _ := k.g.c.Room(k.g.defaultPartitions())
	enabled := k.g.legacy || k.g.c.BrokerConfig(k.c.broker).Bool(models.Broker, "auto.create.topics.enable")
	return enabled && full == wire.None && (e == wire.None || (e == wire.TopicAlreadyExists && !internal(topic)))
}

// autoCreate creates topics with the defaults, and calls done when they can be used or that has taken too long.
func (k *call) autoCreate(topics []string, done func()) {
	g := k.g
	m := &wire.CreateTopicsRequest{TimeoutMs: 1000}
	for _, name := range topics {
		switch {
		case g.c.Exists(name) || g.isCreating(name):
		case g.c.KRaft() && !g.legacy && g.c.Controller() != nil && !g.Faulted():
			m.Topics = append(m.Topics, g.c.Plan(name, g.defaultPartitions(), -1, nil, nil))
		default: // the response must not wait for a controller
			g.c.CreateSoon(name, g.defaultPartitions())
		}
	}
	switch {
	case len(m.Topics) > 0:
		k.create(m, func([]wire.CreatedTopic) { done() })
	case len(topics) > 0:
		k.awaitTopics(topics, done)
	default:
		done()
	}
}

// rack is the broker.rack of a broker, nil if it has none.
func (g *Gateway) rack(id int32) *string {
	return orNull(g.c.BrokerConfig(id).Str(models.Broker, "broker.rack"))
}
