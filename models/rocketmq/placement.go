package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// templateQueues is how many queues a broker gives a topic that it creates for a send: defaultTopicQueueNums of the client, which
// is less than its own.
const templateQueues = 4

// automatic says that nobody creates the topic of a stream: the broker that gets the first message does.
func automatic(s *models.Stream) bool {
	return len(s.Producers) > 0 && !slices.ContainsFunc(s.Producers, func(g models.ProducerGroup) bool { return g.Declare != "never" })
}

// place decides which broker groups have the topic of each stream: all, unless home: names brokers. Queues are not copied
// from group to group, so a topic that one group has stands and falls with it.
func (c *Cluster) place() error {
	c.cfg.Streams = slices.Clone(c.cfg.Streams) // other runs have the same list
	c.clients.Added = map[int]int32{}
	for i := range c.cfg.Streams {
		s := &c.cfg.Streams[i]
		homes := c.cfg.System.Homes
		if s.Home != "" {
			homes = []string{s.Home}
		}
		groups := c.names
		if automatic(s) {
			if s.Added > 0 {
				s.Added = max(0, s.Partitions+s.Added-templateQueues)
			}
			s.Partitions = templateQueues
		} else if len(homes) > 0 {
			groups = nil
			for _, host := range homes {
				b := slices.IndexFunc(c.brokers, func(b *server) bool { return b.host.Name == host })
				if b < 0 {
					return i18n.Errorf("home: %s is not a broker", host)
				}
				if g := c.names[c.brokers[b].group]; !slices.Contains(groups, g) {
					groups = append(groups, g)
				}
			}
			slices.Sort(groups)
		}
		c.clients.Topics = append(c.clients.Topics, s.Name)
		c.clients.Queues = append(c.clients.Queues, int32(s.Partitions))
		c.clients.Groups = append(c.clients.Groups, groups)
		c.clients.Automatic = append(c.clients.Automatic, automatic(s))
		c.acks = append(c.acks, make([]models.AckSpans[string], (s.Partitions+s.Added)*len(groups)))
		c.clients.Added[i] = int32(s.Added)
		if c.cfg.Set.ForStream(s).Bool(models.Topic, "order") {
			c.order(s, groups)
		}
	}
	return nil
}

// order is what mqadmin updateTopic -o true puts into every NameServer for a topic.
func (c *Cluster) order(s *models.Stream, groups []string) {
	for _, g := range groups {
		c.nscfg.Order[s.Name] = append(c.nscfg.Order[s.Name], wire.OrderQueues{Broker: g, Queues: int32(s.Partitions)})
	}
}

// given says whether the operator creates the topic of a stream on a broker's group.
func (c *Cluster) given(stream int, s *server) bool {
	return !c.clients.Automatic[stream] && slices.Contains(c.clients.Groups[stream], c.names[s.group])
}
