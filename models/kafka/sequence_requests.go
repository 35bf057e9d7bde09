package kafka

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/controller"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/models/kafka/zk"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Describe returns a request or response in the terms of a sequence.
func (v *viewer) Describe(c *sim.Conn, m any) models.Request {
	switch m := m.(type) {
	case *wire.ProduceRequest:
		return v.produce(m)
	case *wire.ProduceResponse:
		return produced(m)
	case *wire.FetchRequest:
		return v.fetch(m)
	case *wire.FetchResponse:
		return v.fetched(c, m)
	case *wire.OffsetCommitRequest:
		return v.offsetCommit(m)
	}
	if c.Port.Num == wire.ZooKeeperPort.Num {
		return v.zooKeeper(m)
	}
	if r := v.controlRequest(m); r.Kind != "" {
		return r
	}
	return clientRequest(m)
}

func (v *viewer) shows(tp wire.TopicPartition) bool {
	return slices.ContainsFunc(v.Partitions, func(p models.Partition) bool { return v.topicPartition(p) == tp })
}

func scopeOf(tp wire.TopicPartition) string { return log.PartitionDir(tp.Topic, tp.Partition) }

func (v *viewer) produce(m *wire.ProduceRequest) models.Request {
	r := models.Request{Kind: result.RequestProduce}
	if v.Shows("acks") {
		r.Detail = "acks=" + strings.Replace(strconv.Itoa(int(m.Acks)), "-1", "all", 1)
	}
	var epoch int16
	var sequences []int32 // of the batches with followed messages
	for _, p := range m.Parts {
		for batch := log.NewCursor(v.Arena, []sim.Ref{p.Batch}); batch.Next(); {
			before := len(r.Carries)
			batch.Messages(func(_ int64, body sim.Ref) { r.Carry(v.Number(body), "", int64(m.Corr)) })
			if len(r.Carries) > before && batch.Header.ProducerID() != log.None && v.Shows("seq") {
				epoch, sequences = batch.Header.ProducerEpoch(), append(sequences, batch.Header.BaseSequence())
			}
		}
	}
	if epoch > 0 {
		r.Detail += fmt.Sprintf(" epoch=%d", epoch)
	}
	if len(sequences) > 0 {
		r.Detail += " seq=" + models.JoinIDs(sequences)
	}
	return r
}

func produced(m *wire.ProduceResponse) models.Request {
	r := models.Request{Kind: result.RequestAck}
	r.Settle("", int64(m.Corr), int64(m.Corr))
	if i := slices.IndexFunc(m.Parts, func(p wire.ProduceResult) bool { return p.Err != wire.None }); i >= 0 {
		r.Kind, r.Failed, r.Detail = result.RequestReject, true, m.Parts[i].Err.String()
	} else if len(m.Parts) == 1 {
		r.Detail = "offset " + strconv.FormatInt(m.Parts[0].BaseOffset, 10)
	}
	return r
}

// fetch describes a fetch. That of a follower also tells the leader what the follower has stored.
func (v *viewer) fetch(m *wire.FetchRequest) models.Request {
	r := models.Request{Kind: result.RequestFetch, Correlation: m.Corr}
	var offsets []int64
	for _, p := range m.Parts {
		if !v.shows(p.TopicPartition) {
			continue
		}
		offsets = append(offsets, p.Offset)
		if m.Replica >= 0 {
			r.Settle(scopeOf(p.TopicPartition), 0, p.Offset-1)
		}
	}
	if len(offsets) > 0 {
		r.Detail = "next offset " + models.JoinIDs(offsets)
	}
	return r
}

func (v *viewer) fetched(c *sim.Conn, m *wire.FetchResponse) models.Request {
	r := models.Request{Correlation: m.Corr, Response: true, Detail: "Fetch response"}
	for _, p := range m.Parts {
		if len(p.Refs) == 0 || v.c.stream(p.Topic) < 0 {
			continue
		}
		r.Kind = result.RequestDeliver
		if c.Peer.Spec.Server {
			r.Kind = result.RequestReplicate
		}
		scope := scopeOf(p.TopicPartition)
		filters := p.Note != nil && len(p.Note.Aborted) > 0 // only read_committed gets that list
		for batch := log.NewCursor(v.Arena, p.Refs); batch.Next(); {
			batch.Messages(func(offset int64, body sim.Ref) {
				number := v.Number(body)
				r.Carry(number, scope, offset)
				if number > 0 && filters && v.isAborted(c.Host(), p.TopicPartition, offset) {
					r.Aborted = append(r.Aborted, number)
				}
			})
		}
	}
	return r
}

// isAborted reports whether a broker has a followed message at an offset, in an aborted transaction.
func (v *viewer) isAborted(broker *sim.Host, tp wire.TopicPartition, offset int64) bool {
	p := v.replicaOn(broker, tp)
	return p != nil && slices.ContainsFunc(v.peek(p.Log).cells, func(c result.SequenceCell) bool { return c.At == offset && c.State == result.CellAborted })
}

func (v *viewer) offsetCommit(m *wire.OffsetCommitRequest) models.Request {
	r := models.Request{Kind: result.RequestCommit}
	var offsets []int64
	for _, p := range m.Parts {
		r.Settle(scopeOf(p.TopicPartition), 0, p.Offset-1)
		if v.shows(p.TopicPartition) {
			offsets = append(offsets, p.Offset)
		}
	}
	r.Detail = strings.TrimSpace("OffsetCommit " + models.JoinIDs(offsets))
	return r
}

func (v *viewer) zooKeeper(m any) models.Request {
	r := zk.Describe(m, func(path string) bool {
		return path == controllerPath || strings.HasPrefix(path, "/brokers/ids") ||
			slices.ContainsFunc(v.Partitions, func(p models.Partition) bool { return path == controller.StatePath(v.topicPartition(p)) })
	})
	r.Detail = strings.Replace(r.Detail, "/brokers/topics/", "…/", 1)
	return r
}

// controlRequest describes what brokers and controllers ask of each other.
func (v *viewer) controlRequest(m any) models.Request {
	switch m := m.(type) {
	case *wire.LeaderAndIsrRequest:
		for _, p := range m.Parts {
			if v.shows(p.TopicPartition) {
				return models.Request{Kind: result.RequestLeader, Detail: "LeaderAndIsr: " + v.leaderAndISR(p.Leader, p.ISR)}
			}
		}
	case *wire.AlterPartitionRequest:
		for _, p := range m.Parts {
			if v.shows(p.TopicPartition) {
				return models.Request{Kind: result.RequestISR, Detail: "AlterPartition: ISR " + models.JoinIDs(slices.Sorted(slices.Values(p.ISR)))}
			}
		}
	case *wire.BrokerHeartbeatRequest:
		return models.Request{Kind: result.RequestHeartbeat, Detail: "BrokerHeartbeat"}
	case *wire.VoteRequest:
		if !m.PreVote {
			return models.Request{Kind: result.RequestVote, Detail: fmt.Sprintf("epoch %d", m.Epoch)}
		}
	case *wire.VoteResponse:
		if m.Granted {
			return models.Request{Kind: result.RequestVote, Detail: "granted"}
		}
	case *wire.BeginQuorumEpochRequest:
		return models.Request{Kind: result.RequestLeader, Detail: "BeginQuorumEpoch"}
	}
	return models.Request{}
}

// clientRequest describes the requests of groups and transactions, and for metadata.
func clientRequest(m any) models.Request {
	outcome := map[bool]string{true: "commit", false: "abort"}
	switch m := m.(type) {
	case *wire.HeartbeatRequest, *wire.ConsumerGroupHeartbeatRequest:
		return models.Request{Kind: result.RequestHeartbeat}
	case *wire.HeartbeatResponse:
		if m.Err != wire.None {
			return models.Request{Kind: result.RequestGroup, Detail: m.Err.String(), Failed: true}
		}
	case *wire.JoinGroupRequest:
		return models.Request{Kind: result.RequestGroup, Detail: "JoinGroup"}
	case *wire.SyncGroupResponse:
		if m.Err == wire.None {
			return models.Request{Kind: result.RequestGroup, Detail: "SyncGroup response"}
		}
	case *wire.LeaveGroupRequest:
		return models.Request{Kind: result.RequestGroup, Detail: "LeaveGroup"}
	case *wire.MetadataResponse:
		return models.Request{Kind: result.RequestMetadata, Detail: "Metadata response"}
	case *wire.AddPartitionsToTxnRequest:
		return models.Request{Kind: result.RequestTransaction, Detail: "AddPartitionsToTxn"}
	case *wire.EndTxnRequest:
		return models.Request{Kind: result.RequestTransaction, Detail: "EndTxn " + outcome[m.Commit]}
	case *wire.WriteTxnMarkersRequest:
		commit := slices.ContainsFunc(m.Markers, func(t wire.TxnMarker) bool { return t.Commit })
		return models.Request{Kind: result.RequestTransaction, Detail: "WriteTxnMarkers " + outcome[commit]}
	}
	return models.Request{}
}
