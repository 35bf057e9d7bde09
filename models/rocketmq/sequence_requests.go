package rocketmq

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// The scopes of receipts, apart from queues.
const (
	scopeHA        = "ha"        // positions are the ends of records in the CommitLog
	scopeCommitLog = "commitlog" // positions are the starts of records, as clients name them
)

func scopeOf(q wire.Queue) string { return q.Topic + "-" + strconv.Itoa(int(q.ID)) }

// Describe returns a command or frame in the terms of a sequence.
func (v *viewer) Describe(c *sim.Conn, m any) models.Request {
	switch m := m.(type) {
	case *wire.SendMessageRequest:
		return v.send(m)
	case *wire.SendMessageResponse:
		return sent(&m.RespHeader, fmt.Sprintf(" offset %d", m.QueueOffset))
	case *wire.Answer:
		if m.Code != wire.Success {
			return sent(&m.RespHeader, "")
		}
	case *wire.PullMessageResponse:
		return v.pulled(c, m.Opaque, m.Refs, "PULL_MESSAGE response")
	case *wire.PopMessageResponse:
		return v.pulled(c, m.Opaque, m.Refs, "POP_MESSAGE response")
	case *wire.HAFrame:
		return v.frame(c, m)
	case *wire.HAReport:
		r := models.Request{Kind: result.RequestReplicated, Detail: "HA offset"}
		r.Settle(scopeHA, 0, m.Offset)
		return r
	case *wire.LedgerMessage:
		return v.ledger(m)
	case *wire.EndTransactionRequest:
		return v.endTransaction(c, m)
	case *wire.CheckTransactionRequest:
		r := models.Request{Kind: result.RequestCheckBack, Detail: "CHECK_TRANSACTION_STATE"}
		r.Carry(v.Number(m.Body), scopeCommitLog, m.LogOffset)
		return r
	}
	if r := v.consumerRequest(c, m); r.Kind != "" {
		return r
	}
	return v.controlRequest(m)
}

func (v *viewer) send(m *wire.SendMessageRequest) models.Request {
	r := models.Request{Kind: result.RequestProduce, Detail: "SEND_MESSAGE"}
	if m.SysFlag&store.SysTransaction == store.SysPrepared {
		r.Detail += " half"
	}
	for i := range m.Count() {
		body := m.Body
		if len(m.Batch) > 0 {
			_, _, body = m.InBatch(v.Arena, i)
		}
		r.Carry(v.Number(body), "", int64(m.Opaque))
	}
	return r
}

// sent describes the response to a send.
func sent(m *wire.RespHeader, where string) models.Request {
	r := models.Request{Kind: result.RequestReject, Failed: true, Detail: m.Code.String()}
	if m.Code.Stored() {
		r = models.Request{Kind: result.RequestAck, Detail: m.Code.SendStatus() + where}
	}
	r.Settle("", int64(m.Opaque), int64(m.Opaque))
	return r
}

func (v *viewer) pulled(c *sim.Conn, opaque int32, refs []sim.Ref, detail string) models.Request {
	r := models.Request{Correlation: opaque, Response: true, Detail: detail}
	var cur store.Cursor
	for cur.Reset(v.Arena, refs); cur.Left() > 0 && cur.Next(false) == store.Good; {
		queue := wire.Queue{Topic: string(cur.Record.Topic), ID: cur.Record.QueueID()}
		r.Kind = result.RequestDeliver
		r.Carry(v.numberAt(&cur), v.queueScope(c.Host(), queue), cur.Record.QueueOffset())
	}
	return r
}

// queueScope returns the scope of a queue's offsets. Every broker group has a queue with the same ID.
func (v *viewer) queueScope(broker *sim.Host, q wire.Queue) string {
	for _, s := range v.c.brokers {
		if s.host == broker {
			return v.c.names[s.group] + "/" + scopeOf(q)
		}
	}
	return scopeOf(q)
}

// frame describes a piece of the CommitLog. It carries the records that end in it.
func (v *viewer) frame(c *sim.Conn, m *wire.HAFrame) models.Request {
	if m.Bytes == 0 {
		return models.Request{Kind: result.RequestHeartbeat, Detail: "HA"}
	}
	r := models.Request{Kind: result.RequestReplicate, Detail: "HA " + strconv.Itoa(int(m.Bytes)) + " B"}
	for _, record := range v.records(c.Host()) {
		if end := record.at + record.size; m.Offset < end && end <= m.Offset+int64(m.Bytes) {
			r.Carry(record.message, scopeHA, end)
		}
	}
	return r
}

func (v *viewer) ledger(m *wire.LedgerMessage) models.Request {
	if m.Beat {
		return models.Request{Kind: result.RequestHeartbeat, Detail: "HEART_BEAT"}
	}
	r, scope := models.DescribeRaft(&m.Message, "ledger")
	var cur store.Cursor
	cur.ResetToEntries(v.Arena, m.Refs)
	if cur.Left() > 0 && cur.Next(false) == store.Good {
		r.Kind, r.Detail = result.RequestReplicate, "PUSH"
		r.Carry(v.numberAt(&cur), scope, int64(m.Index)+1)
	}
	return r
}

// about adds the followed message that starts at a position of a broker's CommitLog.
func (v *viewer) about(r *models.Request, broker *sim.Host, position int64) {
	for _, record := range v.records(broker) {
		if record.at <= position && position < record.at+record.size {
			r.Names = append(r.Names, record.message)
		}
	}
}

func (v *viewer) endTransaction(c *sim.Conn, m *wire.EndTransactionRequest) models.Request {
	state := cmp.Or(map[int32]string{store.SysCommit: "commit", store.SysRollback: "rollback"}[m.State], "unknown")
	r := models.Request{Kind: result.RequestTransaction, Detail: "END_TRANSACTION " + state, CommittedLocally: m.State == store.SysCommit}
	v.about(&r, c.Peer, m.LogOffset)
	return r
}

func (v *viewer) consumerRequest(c *sim.Conn, m any) (r models.Request) {
	switch m := m.(type) {
	case *wire.PullMessageRequest:
		if !strings.HasPrefix(m.Topic, "%RETRY%") || m.Offset > 0 {
			r.Kind, r.Correlation, r.Detail = result.RequestFetch, m.Opaque, "PULL_MESSAGE offset "+strconv.FormatInt(m.Offset, 10)
		}
		if m.SysFlag&wire.PullCommitOffset != 0 {
			r.Settle(v.queueScope(c.Peer, wire.Queue{Topic: m.Topic, ID: m.QueueID}), 0, m.CommitOffset-1)
		}
	case *wire.PopMessageRequest:
		r.Kind, r.Correlation, r.Detail = result.RequestFetch, m.Opaque, "POP_MESSAGE"
	case *wire.UpdateOffsetRequest:
		r.Kind, r.Detail = result.RequestCommit, "UPDATE_CONSUMER_OFFSET "+strconv.FormatInt(m.Offset, 10)
		if !slices.Contains(v.c.clients.Topics, m.Topic) {
			r.Detail += " " + m.Topic
		}
		r.Settle(v.queueScope(c.Peer, m.Queue), 0, m.Offset-1)
	case *wire.AckMessageRequest:
		r = models.Request{Kind: result.RequestCommit, WordedAs: result.RequestAck, Detail: "ACK_MESSAGE"}
		if m.Again > 0 {
			r = models.Request{Kind: result.RequestNack, Detail: "CHANGE_MESSAGE_INVISIBLETIME", Failed: true}
		}
		r.Settle(v.queueScope(c.Peer, m.Queue), m.Offset, m.Offset)
	case *wire.SendBackRequest:
		r.Kind, r.Detail, r.Failed = result.RequestNack, "CONSUMER_SEND_MSG_BACK", true
		v.about(&r, c.Peer, m.Offset)
	}
	return r
}

func (v *viewer) controlRequest(m any) models.Request {
	switch m := m.(type) {
	case *wire.RouteResponse:
		if !slices.Contains(v.c.clients.Topics, m.Topic) {
			break
		}
		groups := sliceutil.Map(m.Brokers, addresses)
		return models.Request{Kind: result.RequestMetadata, Detail: "route " + strings.Join(groups, "; ")}
	case *wire.HeartbeatRequest:
		return models.Request{Kind: result.RequestHeartbeat, Detail: "HEART_BEAT"}
	case *wire.ReplicaHeartbeat:
		return models.Request{Kind: result.RequestHeartbeat, Detail: "BROKER_HEARTBEAT"}
	case *wire.RegisterBrokerRequest:
		return models.Request{Kind: result.RequestHeartbeat, Detail: "REGISTER_BROKER"}
	case *wire.RoleChanged:
		return models.Request{Kind: result.RequestLeader, Detail: "master " + m.Addr}
	case *wire.AlterSyncStateSetRequest:
		return models.Request{Kind: result.RequestISR, Detail: "ALTER_SYNC_STATE_SET"}
	case *wire.NotifyConsumerIdsChanged:
		return models.Request{Kind: result.RequestGroup, Detail: "NOTIFY_CONSUMER_IDS_CHANGED"}
	}
	return models.Request{}
}
