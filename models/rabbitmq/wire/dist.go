package wire

// Sizes of terms between nodes (erl_ext_dist, erl_dist_protocol). distHead is the 4 bytes of length, the
// distribution header with its atom cache references (about 14 atoms, 1.5 bytes each) and the control
// tuple {22, From, To} with two pids. The others are the term formats of the named records, with atoms as
// cache references of 2 bytes, pids of 15, small integers of 2, integers of 5, and binaries with a head
// of 5; they are estimates as far as they count what a release may change.
const (
	distHead = 4 + 30 + 4 + 2*pidTerm
	pidTerm  = 15 // NEW_PID_EXT: tag, atom reference, id, serial, creation
	guidTerm = 5 + 16
	castTerm = 4 // {'$gen_cast', _}
	// messageTerm is #basic_message{} without key, properties and body: exchange resource 17, routing key
	// list 11, #content{} 25, id 21, persistence and tags 6.
	messageTerm = 80
	// deliveryTerm is {deliver, #delivery{}, Bool} without the message.
	deliveryTerm = 36
	// resourceTerm is {resource, <<"/">>, queue, Name} without the name.
	resourceTerm = 17
)

// GUID names a stored message in the cluster: rabbit_guid's 16 bytes, of which the model carries 8.
type GUID uint64

// BasicMessage is a message in queues and between them: #basic_message{}, and of its #message_properties{} the
// expiry.
type BasicMessage struct {
	ID     GUID
	Expiry int64 // microseconds of the clock of the node that took it; 0: never
	Published
}

// message is the term of a message body with its key.
func messageSize(c *Content, key string) int {
	return messageTerm + guidTerm + len(key) + c.propsSize() + int(c.Body.Len)
}

// Hello is the distribution handshake: the first message of a connection in either direction, and once
// more (Reply) from the side that dialled. The accepting side is connected only then.
type Hello struct {
	From     uint16
	Creation uint32
	Reply    bool
}

// Size counts name, status and challenge, or the reply to a challenge (dist_util, version 6).
func (m *Hello) Size() int {
	if m.Reply {
		return 2 + 21
	}
	return 2 + 15 + 14 + 2 + 5
}

// Alive is the status of a handshake that says that both are connected already, and the answer of the side that dialled,
// if it knows nothing of that: true.
type Alive struct{ Reply bool }

// Size counts the encoded bytes.
func (m *Alive) Size() int { return 2 + len("salive") }

// Tick keeps an idle link alive: a packet of length 0.
type Tick struct{}

// Size counts the encoded bytes.
func (m *Tick) Size() int { return 4 }

// Beat is aten's heartbeat between nodes, a cast of 100 ms (rabbit >= 3.8).
type Beat struct{}

// Size counts the encoded bytes.
func (m *Beat) Size() int { return distHead + castTerm + 8 }

// ToQueue is rabbit_classic_queue:deliver: the channel casts the whole message to the master and to each
// mirror.
type ToQueue struct {
	To   Pid
	From Pid    // channel
	Seq  uint64 // the channel's confirm number; 0: none wanted
	// Mirror: the channel took the process for a mirror (rabbit_amqqueue_process, SlaveWhenPublished).
	Mirror bool
	// View is that of the ring in the channel's record, if that lists mirrors. It is not encoded.
	View uint32
	// Mandatory is the number of a mandatory message that the channel follows (up to 3.7); 0: it does not.
	Mandatory uint64
	NoFlow    bool // the sender takes no credit: a queue that gives dead letters away
	BasicMessage
}

// Size counts the encoded bytes.
func (m *ToQueue) Size() int {
	return distHead + castTerm + deliveryTerm + m.termSize() + len(m.Exch)
}

// Received is {mandatory_received, MsgSeqNo} to a channel (up to 3.7).
type Received struct {
	To     Pid
	Number uint64
}

// Size counts the encoded bytes.
func (m *Received) Size() int { return distHead + castTerm + 12 }

// Confirm is {confirm, MsgSeqNos, QPid} to a channel; Reject is a nack for all of them (reject-publish).
type Confirm struct {
	To     Pid // channel
	From   Pid // queue process
	Seqs   []uint64
	Reject bool
}

// Size counts the encoded bytes.
func (m *Confirm) Size() int { return distHead + castTerm + 10 + pidTerm + 6 + 5*len(m.Seqs) }

// ToChannel delivers one message to a consumer's channel.
type ToChannel struct {
	To          Pid // channel
	From        Pid // queue process
	Tag         string
	NoAck       bool
	Seq         uint64 // the queue's tag of the delivery
	Queue       string
	Redelivered bool
	Offset      uint64 // of a stream, plus 1; 0: none
	Ra          bool   // of a quorum queue: Seq counts the consumer's deliveries
	Local       bool   // the channel's node has a member, which delivers from its own log once it learns of the commit (rabbit_fifo)
	Again       bool   // answer to RaWho.Missing: what is not among these has gone back to the queue
	Published
}

// Size counts the encoded bytes.
func (m *ToChannel) Size() int {
	if m.Local {
		return emptyRaft
	}
	return distHead + castTerm + 30 + len(m.Tag) + resourceTerm + len(m.Queue) + pidTerm + m.termSize()
}

// Settlements of deliveries.
const (
	SettleAck uint8 = iota
	SettleRequeue
	SettleDiscard
)

// Settle carries a channel's acks and rejects to the queue process.
type Settle struct {
	To   Pid
	From Pid
	How  uint8
	Seqs []uint64
}

// Size counts the encoded bytes.
func (m *Settle) Size() int { return distHead + castTerm + 6 + pidTerm + 6 + 5*len(m.Seqs) }

// Credit is {bump_credit, _} of credit_flow, or notify_sent from a channel's writer (Sent).
type Credit struct {
	To, From Pid
	N        int32
	Sent     bool
}

// Size counts the encoded bytes.
func (m *Credit) Size() int { return distHead + 6 + pidTerm + 5 }

// Down is 'DOWN' of a monitored process. Abnormal: the reason is a crash.
type Down struct {
	Pid      Pid
	Abnormal bool
	Deleted  bool   // reason normal of a queue that was deleted
	Name     string // that the process was registered under, if any
}

// Size counts the encoded bytes.
func (m *Down) Size() int { return distHead + 20 }

// What a Call asks of a queue process.
const (
	CallConsume uint8 = iota
	CallCancel
	CallInfo
	CallDelete
	CallSync
	CallCancelSync
	CallGrow // of a quorum queue: Node gets a member
	CallShrink
	CallStream // of the coordinator of streams: Tag is its command
	CallGet
	CallPurge
	CallRegister // of a quorum queue: the channel is about to publish
)

// Call is a gen_server call of a channel or an operator to a queue process.
type Call struct {
	To, From Pid
	Queue    string // in place of To: the name of a member of a quorum queue
	ID       uint32
	What     uint8
	Tag      string
	NoAck    bool
	Prefetch uint16
	Limiter  *Limiter // of the consumer's channel
	Priority int32
	IfUnused bool
	IfEmpty  bool
	Sole     bool // of CallConsume: no other consumer besides
	Node     uint16
	Used     bool // a client declares the queue, which counts as use (x-expires)
}

// Size counts the encoded bytes.
func (m *Call) Size() int { return distHead + 40 + len(m.Tag) }

// Codes of a Reply that no client sees.
const (
	MetadataTimeout uint16 = iota + 1 // Khepri did not commit the change in time ({error, timeout})
	NodeNotRunning                    // the node of a new member is gone
	Redirect                          // the member of a quorum queue follows the one on node Leader
)

// Reply answers a Call. Code is one of those or an AMQP reply code, ReplySuccess if all went well.
type Reply struct {
	To, From  Pid
	ID        uint32
	Code      uint16
	Leader    uint16
	Messages  uint32
	Consumers uint32
	Got       *Got // answer to CallGet; nil: no message waits
}

// Size counts the encoded bytes.
func (m *Reply) Size() int {
	n := distHead + 25
	if m.Got != nil {
		n += m.Got.termSize()
	}
	return n
}

// Got is a message that a channel has asked for.
type Got struct {
	Seq         uint64 // the queue's tag of the delivery
	Redelivered bool
	Published
}

// Kinds of GM instructions (rabbit_mirror_queue_master's broadcasts).
const (
	GMPublish uint8 = iota // publish and publish_delivered
	GMDrop                 // fetch: Len is what is left at the master
	GMAck
	GMRequeue
	GMDepth     // Len is the master's depth, unacked included
	GMPurge     // nothing waits any more: Len is how many did at the master
	GMSyncStart // unsynced mirrors purge themselves and take batches (rabbit_mirror_queue_sync)
	GMDiscard   // the master has rejected the message ID of the channel From
)

// GMItem is one broadcast of the master.
type GMItem struct {
	Serial    uint64
	Kind      uint8
	Delivered bool // publish_delivered
	AckNeeded bool // of a drop or publish_delivered
	Len       uint32
	From      Pid        // the publisher's channel
	Sync      *SyncStart // of GMSyncStart
	BasicMessage
}

// SyncStart is {sync_start, Ref, Syncer, SPids}. Ref tells the messages of one synchronisation from those of the next.
type SyncStart struct {
	Ref     uint64
	Mirrors []Pid // that it is for: one that joins meanwhile gets the broadcast, too
}

func (i *GMItem) size() int {
	switch i.Kind {
	case GMPublish:
		return 60 + pidTerm + i.termSize() // {publish, ChPid, flow, #message_properties{}, Msg}
	case GMDiscard:
		return 20 + pidTerm + guidTerm
	case GMAck, GMRequeue:
		return 10 + guidTerm
	}
	return 20
}

// GM is one hop of ring traffic: broadcasts of Origin, or the token that says what everybody has.
type GM struct {
	To     Pid
	From   Pid    // the member to the left
	View   uint32 // of the group, as that member knows it
	Origin Pid
	Items  []GMItem // shared by the members that it passes: read only
	size   int      // theirs
	Acked  uint64
	Token  bool
	Missed bool // a token for members that were dropped: all up to Acked went round without them
}

// Carry makes m bring broadcasts. Those that it has brought already go on as they are.
func (m *GM) Carry(items []GMItem) {
	if len(items) == len(m.Items) {
		return
	}
	m.Items, m.size = items, 0
	for i := range items {
		m.size += 8 + items[i].size()
	}
}

// Size counts the encoded bytes: {activity, Version, [{MemberId, Pubs, Acks}]}.
func (m *GM) Size() int { return distHead + castTerm + 12 + 40 + m.size }

// SyncItem is one message of a batch.
type SyncItem struct {
	Unacked   bool
	Delivered bool
	BasicMessage
}

// SyncBatch is {sync_msgs, Ref, [{Msg, MsgProps, Unacked}]}; Items are shared and read only.
type SyncBatch struct {
	To, From Pid
	Ref      uint64
	Items    []SyncItem
	Last     bool
	Cancel   bool
}

// Size counts the encoded bytes.
func (m *SyncBatch) Size() int {
	n := distHead + 25
	for i := range m.Items {
		n += 50 + m.Items[i].termSize()
	}
	return n
}

// SyncAck asks for the next batch ({next, Ref}); Refused leaves the sync.
type SyncAck struct {
	To, From Pid
	Ref      uint64
	Refused  bool
}

// Size counts the encoded bytes.
func (m *SyncAck) Size() int { return distHead + 25 }

// Meta is a message of the replicated tables (Mnesia). Body is the node package's own; Bytes is what its
// terms take.
type Meta struct {
	Body  any
	Bytes int
}

// Size counts the encoded bytes.
func (m *Meta) Size() int { return distHead + m.Bytes }

// Alarm is rabbit_alarm's remote notice.
type Alarm struct {
	Node     uint16
	Resource string // memory, disk
	On       bool
}

// Size counts the encoded bytes.
func (m *Alarm) Size() int { return distHead + 20 }

// credit_flow's default {initial, more after}: how much one process may send to another before it hears from it.
const (
	CreditInitial = 400
	CreditMore    = 200
)
