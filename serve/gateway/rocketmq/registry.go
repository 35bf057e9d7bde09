package rocketmq

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	model "github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// routeData is TopicRouteData. Names of maps are numbers, which stand in quotes here: every client reads them so.
type routeData struct {
	Brokers []brokerData        `json:"brokerDatas"`
	Filters map[string][]string `json:"filterServerTable"`
	Order   string              `json:"orderTopicConf,omitempty"`
	Queues  []queueData         `json:"queueDatas"`
}

type brokerData struct {
	Addrs   map[string]string `json:"brokerAddrs"` // by brokerId
	Name    string            `json:"brokerName"`
	Cluster string            `json:"cluster"`
}

type queueData struct {
	Name    string `json:"brokerName"`
	Perm    uint8  `json:"perm"`
	Read    int32  `json:"readQueueNums"`
	SysFlag int    `json:"topicSysFlag"`
	Write   int32  `json:"writeQueueNums"`
}

const clusterName = "DefaultCluster"

// route answers with the addresses at which outside clients reach the brokers.
func (k *call) route() {
	k.c.ask(&wire.RouteRequest{Topic: k.q.text("topic")}, func(m wire.Response) {
		route := m.(*wire.RouteResponse)
		if route.Code != wire.Success && !k.g.opt.Legacy {
			k.systemRoute(route)
		}
		r := answerTo(m)
		if m.Result() != wire.Success {
			k.pass(m)
			return
		}
		d := routeData{Filters: map[string][]string{}}
		for i := range route.Brokers {
			d.Brokers = append(d.Brokers, k.c.brokerData(&route.Brokers[i]))
		}
		for _, q := range route.Queues {
			d.Queues = append(d.Queues, queueData{k.g.brokerName(q.Broker), q.Perm, q.ReadQueues, 0, q.WriteQueues})
		}
		var order []string
		for _, q := range route.Order {
			order = append(order, k.g.brokerName(q.Broker)+":"+strconv.Itoa(int(q.Queues)))
		}
		d.Order = strings.Join(order, ";")
		r.body = encodeJSON(d)
		k.tell(r)
	})
}

// systemRoute fills in the route of the topics that every real broker registers and the model's brokers do not have:
// that of replies, and the one by which mqadmin finds all brokers.
func (k *call) systemRoute(r *wire.RouteResponse) {
	n := k.g.c.Registry(k.c.host)
	if n == nil || (r.Topic != model.ReplyTopic && r.Topic != clusterName) {
		return
	}
	r.Brokers = n.Groups()
	for _, b := range r.Brokers {
		r.Code, r.Remark = wire.Success, ""
		r.Queues = append(r.Queues, wire.QueueData{Broker: b.Broker, ReadQueues: 1, WriteQueues: 1, Perm: wire.PermRead | wire.PermWrite})
	}
}

// routed reports whether some name server has a route for a topic.
func (g *Gateway) routed(topic string) bool {
	return slices.ContainsFunc(g.c.NameServers(), func(h *sim.Host) bool {
		n := g.c.Registry(h)
		return n != nil && n.Route(topic).Code == wire.Success
	})
}

func (c *conn) brokerData(b *wire.BrokerData) brokerData {
	out := brokerData{Addrs: map[string]string{}, Name: c.g.brokerName(b.Broker), Cluster: clusterName}
	for _, a := range b.Addrs {
		out.Addrs[strconv.FormatInt(a.ID, 10)] = hostPort(c.addressOf(a.Addr))
	}
	return out
}

func hostPort(at gateway.Address) string { return at.Host + ":" + strconv.Itoa(int(at.Port)) }

// clusterInfo is what mqadmin clusterList shows, and how tools find the brokers.
func (k *call) clusterInfo() {
	k.c.look(func() {
		d := struct {
			Brokers  map[string]brokerData `json:"brokerAddrTable"`
			Clusters map[string][]string   `json:"clusterAddrTable"`
		}{map[string]brokerData{}, map[string][]string{}}
		if n := k.g.c.Registry(k.c.host); n != nil {
			for _, b := range n.Groups() {
				x := k.c.brokerData(&b)
				d.Brokers[x.Name], d.Clusters[clusterName] = x, append(d.Clusters[clusterName], x.Name)
			}
		}
		k.tell(&command{body: encodeJSON(d)})
	})
}

func (k *call) topicList() {
	k.c.look(func() {
		topics := []string{}
		if n := k.g.c.Registry(k.c.host); n != nil && (!k.q.has("cluster") || k.q.text("cluster") == clusterName) {
			topics = append(topics, n.Topics()...)
		}
		k.tell(&command{body: encodeJSON(map[string][]string{"topicList": topics})})
	})
}

func (k *call) writePerm() {
	add := k.q.code == addWritePermOfBroker
	k.c.ask(&wire.WritePermRequest{Broker: strings.TrimPrefix(k.q.text("brokerName"), brokerPrefix), Add: add}, func(m wire.Response) {
		r := answerTo(m)
		if m, ok := m.(*wire.WritePermResponse); ok {
			r.setNumber(map[bool]string{true: "addTopicCount", false: "wipeTopicCount"}[add], int64(m.Topics))
		}
		k.tell(r)
	})
}

func encodeJSON(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err) // it consists of names and numbers
	}
	return b
}
