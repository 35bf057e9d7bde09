package kafka

import (
	"regexp"
	"slices"

	"github.com/mqsim/mqsim/serve/gateway"
)

// A member is a subscriber from the request that names its topics, because a fault can keep it from ever fetching. This
// file remembers those requests, since a topic can also be created afterwards.

// subscription is what a member has subscribed to, by the names that clients know.
type subscription struct {
	names   []string
	regex   string
	pattern *regexp.Regexp
}

func (s subscription) has(topic string) bool {
	return slices.Contains(s.names, topic) || (s.pattern != nil && s.pattern.MatchString(topic))
}

// member is a client that has asked to join a group, and has not left it.
type member struct {
	client *gateway.Client
	group  string
	subscription
}

// noteJoin notes that a consumer asks to join a group, or repeats its subscription.
func (g *Gateway) noteJoin(c *gateway.Conn, group string, s subscription) {
	l, m := &g.account, member{c.Client, group, s}
	l.forgetMember(c.Client, group)
	l.members = append(l.members, m)
	l.readers.NoteTask(c, group, membership{})

	for _, topic := range g.topics() {
		g.subscribeMember(m, topic)
	}
}

// noteLeave notes that a client leaves a group.
func (g *Gateway) noteLeave(k *gateway.Client, group string) {
	g.account.forgetMember(k, group)
	g.account.readers.Leave(k, group)
}

// noteWritten notes that a client writes to a topic. The first time, the members that joined before the topic existed subscribe to it.
func (g *Gateway) noteWritten(k *gateway.Client, topic string) {
	if _, again := g.account.makerOf[makerKey{k, g.c.Stream(topic)}]; again {
		return
	}

	for _, m := range g.account.members {
		if m.client.Here() {
			g.subscribeMember(m, topic)
		}
	}
}

// subscribeMember makes a member a subscriber of a topic of the cluster, if its subscription has that.
func (g *Gateway) subscribeMember(m member, topic string) {
	if l := &g.account; m.has(g.names.out(topic)) {
		l.reads(m.client).topics[l.readers.Subscribe(m.client, m.group, g.c.Stream(topic))] = topic
	}
}

func (l *account) forgetMember(k *gateway.Client, group string) {
	l.members = slices.DeleteFunc(l.members, func(m member) bool { return m.client == k && m.group == group })
}
