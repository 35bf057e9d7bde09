package models

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Viewable is a Cluster whose requests and logs can be shown message by message; see result.Sequence.
type Viewable interface {
	// NewViewer must be called before the cluster starts.
	NewViewer(f *Focus) Viewer
}

// Viewer translates a cluster into the terms of a sequence. It only reads, so it does not change the trace hash.
type Viewer interface {
	// Describe is called for everything that a program sends; c is the sender's end.
	Describe(c *sim.Conn, m any) Request
	// Look returns the role and the rows of a running server.
	Look(h *sim.Host) (role string, rows []result.SequenceRow)
}

// ReplicaReader is a Viewer of a cluster in which a consumer may read from another replica than the leader.
type ReplicaReader interface {
	// ReadsFromReplicas reports whether there is such a replica.
	ReadsFromReplicas() bool
}

// NotServing is the role that Look returns if the process of a server runs, but the broker in it is stopped.
const NotServing = "not serving"

// PausedInMinority is NotServing for a broker that has paused itself until a network partition heals.
const PausedInMinority = "paused in a minority"

// Focus says what a Viewer is to report.
type Focus struct {
	Arena *sim.Arena
	// Numbers are those of the followed messages, from 1.
	Numbers map[sim.MsgID]int
	// Partitions are the partitions and queues that get rows.
	Partitions []Partition
	CommitLog  bool
	// Omit are the terms to leave out; see result.Selection.
	Omit []string
	// Routed is told what exchanges do with the followed messages.
	Routed func(Routing)
}

// Partition is a partition or queue of the workload.
type Partition struct {
	Name   string
	Stream int
	Number int32
}

// Shows reports whether a term is to be shown.
func (f *Focus) Shows(term string) bool { return !slices.Contains(f.Omit, term) }

// Number returns the number of the message with a body, or 0 if it is not followed.
func (f *Focus) Number(body sim.Ref) int {
	if id, ok := f.Arena.BodyID(body); ok {
		return f.Numbers[id]
	}
	return 0
}

// NumberOfBytes is Number for a body that is not in the arena.
func (f *Focus) NumberOfBytes(body []byte) int {
	if id, ok := sim.BodyID(body); ok {
		return f.Numbers[id]
	}
	return 0
}

// Request is a request or a response in the terms of a sequence.
type Request struct {
	// Kind is one of result.Request*; empty if it is never shown.
	Kind   string
	Detail string
	Failed bool
	// WordedAs is another kind whose words fit better: a consumer that has no offsets acknowledges or rejects single messages.
	WordedAs string
	// Carries are the followed messages in it, and Others counts the rest.
	Carries []Receipt
	Others  int
	// Settles says which messages it is about, among those that its sender has received.
	Settles []Settlement
	// Names are the followed messages that it is about, if the request itself identifies them.
	Names []int
	// Aborted are the carried messages that the consumer's library will discard, because their transaction was aborted.
	Aborted []int
	// CommittedLocally says that the sender's database has committed the transactions of the messages in Names.
	CommittedLocally bool
	// Correlation pairs a fetch with its Response.
	Correlation int32
	Response    bool
}

// Receipt is how the receiver of a message will refer to it: by a position, such as an offset, a delivery tag or the
// correlation ID of the request. Positions count within a scope; the empty scope is the connection.
type Receipt struct {
	Message  int
	Scope    string
	Position int64
}

// Settlement refers to the receipts in [From, To] of a scope.
type Settlement struct {
	Scope    string
	From, To int64
}

// Carry adds a message to the request. A number of 0 is a message that is not followed.
func (r *Request) Carry(number int, scope string, position int64) {
	if number == 0 {
		r.Others++
		return
	}
	r.Carries = append(r.Carries, Receipt{number, scope, position})
}

// Settle adds a settlement to the request.
func (r *Request) Settle(scope string, from, to int64) {
	r.Settles = append(r.Settles, Settlement{scope, from, to})
}

// DescribeRaft returns a message between the members of a Raft group as a request. The caller adds the entries of an
// append, with their indexes in the returned scope.
func DescribeRaft(m *consensus.Message, group string) (r Request, scope string) {
	scope = group + " term " + strconv.FormatUint(uint64(m.Term), 10)
	switch {
	case m.Kind == consensus.VoteRequest:
		r.Kind, r.Detail = result.RequestVote, "RequestVote term "+strconv.FormatUint(uint64(m.Term), 10)
	case m.Kind == consensus.VoteReply && !m.Reject:
		r.Kind, r.Detail = result.RequestVote, "granted"
	case m.Kind == consensus.AppendReply && !m.Reject:
		r.Kind, r.Detail = result.RequestReplicated, "index "+strconv.FormatUint(uint64(m.Index), 10)
		r.Settle(scope, 0, int64(m.Index))
	}
	return r, scope
}

// Routing is what an exchange does with a followed message.
type Routing struct {
	// Kind is result.EffectRoute, EffectAlternate, EffectUnroutable or EffectDeadLetter.
	Kind    string
	Message int
	Host    *sim.Host
	// Queue is the queue that gets the message, or that gives it to Exchange as a dead letter. With EffectAlternate it is
	// the alternate exchange.
	Exchange, Key, Queue string
}

// JoinIDs lists the IDs of brokers: "1, 3".
func JoinIDs[N int32 | int64](ids []N) string {
	texts := make([]string, len(ids))
	for i, id := range ids {
		texts[i] = strconv.FormatInt(int64(id), 10)
	}
	return strings.Join(texts, ", ")
}
