package rabbitmq

import (
	"fmt"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Describe returns an AMQP method or a message between nodes in the terms of a sequence.
func (v *viewer) Describe(c *sim.Conn, m any) (r models.Request) {
	if c.Port.Num == wire.ClientPort.Num {
		r = v.method(c, m)
	} else {
		r = v.channelTraffic(m)
		if r.Kind == "" {
			r = v.replication(m)
		}
	}
	switch r.Kind {
	case result.RequestCommit:
		r.WordedAs = result.RequestAck
	case result.RequestNack:
		r.WordedAs = result.RequestReject
	}
	if len(r.Carries) > 0 {
		v.touched = v.c.w.Now()
	}
	return r
}

// tagOn returns the position of a delivery tag or a publish within its connection.
func tagOn(channel uint16, tag uint64) int64 { return int64(channel)<<40 | int64(tag) }

// settlement returns an ack or nack. A node sends it as a confirm, and a consumer for a delivery.
func settlement(kind, detail string, channel uint16, tag uint64, multiple bool) models.Request {
	r := models.Request{Kind: kind, Detail: detail, Failed: kind == result.RequestReject || kind == result.RequestNack}
	first := tag
	if multiple {
		first = 0
	}
	r.Settle("", tagOn(channel, first), tagOn(channel, tag))
	return r
}

func (v *viewer) method(c *sim.Conn, m any) (r models.Request) {
	fromNode := c.Host().Spec.Server
	switch m := m.(type) {
	case *wire.ChannelOpen:
		delete(v.publishes, channelKey{c, m.Channel})
	case *wire.Publish:
		return v.publish(c, m)
	case *wire.Return:
		r = models.Request{Kind: result.RequestReject, Detail: "basic.return NO_ROUTE", Failed: true}
		r.Carry(v.Number(m.Body), "returned", 0)
	case *wire.Deliver:
		r.Kind, r.Detail = result.RequestDeliver, "basic.deliver"
		if m.Redelivered {
			r.Detail += " redelivered"
		}
		r.Carry(v.Number(m.Body), "", tagOn(m.Channel, m.Tag))
	case *wire.GetOk:
		r.Kind, r.Detail = result.RequestDeliver, "basic.get-ok"
		r.Carry(v.Number(m.Body), "", tagOn(m.Channel, m.Tag))
	case *wire.Ack:
		if fromNode {
			return settlement(result.RequestAck, "basic.ack", m.Channel, m.Tag, m.Multiple)
		}
		return settlement(result.RequestCommit, "basic.ack", m.Channel, m.Tag, m.Multiple)
	case *wire.Nack:
		if fromNode {
			return settlement(result.RequestReject, "basic.nack", m.Channel, m.Tag, m.Multiple)
		}
		return settlement(result.RequestNack, fmt.Sprintf("basic.nack requeue=%t", m.Requeue), m.Channel, m.Tag, m.Multiple)
	case *wire.Heartbeat:
		r.Kind = result.RequestHeartbeat
	case *wire.TxCommit:
		r.Kind, r.Detail = result.RequestTransaction, "tx.commit"
	}
	return r
}

func (v *viewer) publish(c *sim.Conn, m *wire.Publish) models.Request {
	r := models.Request{Kind: result.RequestProduce, Detail: "basic.publish"}
	channel, number := channelKey{c, m.Channel}, v.Number(m.Body)
	v.publishes[channel]++
	r.Carry(number, "", tagOn(m.Channel, uint64(v.publishes[channel])))
	if number > 0 {
		v.published[number] = models.Routing{Host: c.Peer, Exchange: m.Exch, Key: m.Key}
		v.props[number] = m.Props
		if m.Exch != "" {
			r.Detail = strings.TrimSpace(r.Detail + " " + m.Key)
		}
	}
	return r
}

// Scopes of what a channel and a queue on different nodes send each other.
func publishesOf(channel wire.Pid) string  { return fmt.Sprint("publish ", channel) }
func deliveriesTo(channel wire.Pid) string { return fmt.Sprint("deliver ", channel) }

func settling(r models.Request, scope string, positions []uint64) models.Request {
	for _, p := range positions {
		r.Settle(scope, int64(p), int64(p))
	}
	return r
}

// channelTraffic describes what passes between a channel and a queue on another node.
func (v *viewer) channelTraffic(m any) (r models.Request) {
	forward := func(kind, detail string, body sim.Ref, scope string, position uint64) models.Request {
		r := models.Request{Kind: kind, Detail: detail}
		r.Carry(v.Number(body), scope, int64(position))
		return r
	}
	confirm := models.Request{Kind: result.RequestAck, Detail: "confirm"}
	switch m := m.(type) {
	case *wire.ToQueue:
		if m.Mirror {
			return forward(result.RequestReplicate, "channel → mirror", m.Body, publishesOf(m.From), m.Seq)
		}
		return forward(result.RequestForward, "channel → queue", m.Body, publishesOf(m.From), m.Seq)
	case *wire.StreamWrite:
		return forward(result.RequestForward, "channel → stream", m.Body, publishesOf(m.From), m.Seq)
	case *wire.ToChannel:
		return forward(result.RequestForward, "queue → channel", m.Body, deliveriesTo(m.To), m.Seq)
	case *wire.RaCommand:
		if m.Cmd.Kind == wire.RaEnqueue {
			return forward(result.RequestForward, "channel → leader", m.Cmd.Body, publishesOf(m.Cmd.From), m.Cmd.Corr)
		}
		if m.Cmd.Kind == wire.RaSettle {
			return settling(models.Request{Kind: result.RequestCommit, Detail: "settle"}, deliveriesTo(m.Cmd.From), m.Cmd.IDs)
		}
	case *wire.Confirm:
		if m.Reject {
			confirm = models.Request{Kind: result.RequestReject, Detail: "reject_publish", Failed: true}
		}
		return settling(confirm, publishesOf(m.To), m.Seqs)
	case *wire.StreamWritten:
		return settling(confirm, publishesOf(m.To), m.Seqs)
	case *wire.RaEvent:
		if m.Kind == wire.RaApplied {
			return settling(confirm, publishesOf(m.To), m.Corrs)
		}
	case *wire.Settle:
		r.Kind, r.Detail = result.RequestCommit, "channel → queue"
		if m.How != wire.SettleAck {
			r.Kind, r.Failed = result.RequestNack, true
		}
		return settling(r, deliveriesTo(m.From), m.Seqs)
	}
	return r
}

// replication describes what passes between the replicas of a queue.
func (v *viewer) replication(m any) (r models.Request) {
	switch m := m.(type) {
	case *wire.GM:
		for i := range m.Items {
			if m.Items[i].Kind == wire.GMPublish {
				r.Kind, r.Detail = result.RequestReplicate, "GM ring"
				r.Carry(v.Number(m.Items[i].Body), "ring", 0)
			}
		}
	case *wire.SyncBatch:
		r.Kind, r.Detail = result.RequestReplicate, "sync_msgs"
		for i := range m.Items {
			r.Carry(v.Number(m.Items[i].Body), "sync", 0)
		}
	case *wire.Raft:
		var scope string
		r, scope = models.DescribeRaft(&m.M, m.Queue)
		for i, e := range m.Entries {
			if e.Cmd.Kind == wire.RaEnqueue {
				r.Kind, r.Detail = result.RequestReplicate, "AppendEntries"
				r.Carry(v.Number(e.Cmd.Body), scope, int64(m.M.Index)+int64(i)+1)
			}
		}
	case *wire.StreamChunks:
		return v.chunks(m)
	case *wire.StreamAck:
		r.Kind = result.RequestReplicated
		r.Settle(publishesOf(m.From), 0, int64(m.Last))
	case *wire.Tick:
		r.Kind, r.Detail = result.RequestHeartbeat, "net tick"
	}
	return r
}

// chunks describes chunks of a stream. The bodies of their messages are extents of their own.
func (v *viewer) chunks(m *wire.StreamChunks) (r models.Request) {
	for _, chunk := range m.Chunks {
		r.Kind, r.Detail = result.RequestReplicate, "chunk"
		for _, extent := range chunk.Refs {
			if id, ok := v.Arena.BodyID(extent); ok {
				r.Carry(v.Numbers[id], publishesOf(m.To), int64(chunk.ID))
			}
		}
	}
	return r
}
