package result

// Selection chooses the messages of a Sequence, and what else it shows.
type Selection struct {
	Name string `json:"name,omitempty"`
	// Count messages are followed: the first ones that producers send at or after From. With Consumed, they are the first
	// ones that consumers process. Producer, if set, is the only producer that counts.
	Count    int    `json:"count"`
	From     Number `json:"from"`
	Consumed bool   `json:"consumed,omitempty"`
	Producer string `json:"producer,omitempty"`
	// First is the ID of the first message, FirstLost or FirstHarmed. The others are the next ones of its producer, and
	// the one that overtook it, if any.
	First string `json:"first,omitempty"`
	// ThenCount more messages are followed: the first ones that producers send at or after ThenFrom.
	ThenCount int    `json:"-"`
	ThenFrom  Number `json:"-"`
	// For is the length of the sequence; 0: until nothing more happens to the messages.
	For Number `json:"for,omitzero"`
	// Whole says that For reaches the end of the run. The sequence then has every outcome and partition, folds its
	// repetitions, and ends with the last change of a host.
	Whole bool `json:"-"`
	// Requests are the kinds of requests that are shown even if they concern none of the messages.
	Requests []string `json:"requests,omitempty"`
	// Show are hosts to include although they take no part, and Hide are hosts to leave out.
	Show []string `json:"show,omitempty"`
	Hide []string `json:"hide,omitempty"`
	// CommitLog adds RocketMQ's CommitLog to its consume queues.
	CommitLog bool `json:"commit_log,omitempty"`
	// Omit are terms that a learner does not know yet: the names of markers, "ISR", "acks" and "seq".
	Omit []string `json:"omit,omitempty"`
}

// FirstLost, as Selection.First, stands for the first lost, skipped or erased message that was sent at or after Selection.From.
const FirstLost = "lost"

// FirstHarmed, as Selection.First, stands for the first message of the worst harm that has one at or after Selection.From.
// If no message was harmed, it stands for the one that waited longest in the longest outage.
const FirstHarmed = "harmed"

// MessageLetter returns the name under which the message with a number is shown. It is a letter, so that it is not taken for an offset.
func MessageLetter(number int) string { return string(rune('A' + number - 1)) }

// Sequence is what happened to a few messages, request by request. Messages are referred to by their number, from 1.
type Sequence struct {
	Name     string            `json:"name,omitempty"`
	Messages []SequenceMessage `json:"messages"`
	// Hosts are in their state at From, before the first step.
	From  Number         `json:"from"`
	Hosts []SequenceHost `json:"hosts"`
	Steps []SequenceStep `json:"steps"`
	// Truncated says that there were more steps than a sequence holds.
	Truncated bool `json:"truncated,omitempty"`
}

// SequenceMessage is a message that a sequence follows.
type SequenceMessage struct {
	ID       string `json:"id"`
	Producer string `json:"producer"`
	// Key is its key, or else its routing key.
	Key  string `json:"key,omitempty"`
	Sent Number `json:"sent"`
	Lost bool   `json:"lost,omitempty"`
}

// SequenceHost is the state of a host.
type SequenceHost struct {
	Name string `json:"name"`
	// Kind is producer, consumer, server, coordinator or database.
	Kind string `json:"kind"`
	// Status is down, paused or starting; absent while the host is up. Its rows are then the last known ones.
	Status string `json:"status,omitempty"`
	// Role is its role in the cluster, such as controller.
	Role string `json:"role,omitempty"`
	// Cut are the hosts to which it cannot send.
	Cut  []string      `json:"cut,omitempty"`
	Rows []SequenceRow `json:"rows,omitempty"`
}

// The kinds of rows.
const (
	RowLog       = "log"        // positions are offsets
	RowCommitLog = "commit-log" // positions are bytes
	RowQueue     = "queue"      // positions count from the oldest message
	RowSent      = "sent"       // of a producer
	RowProcessed = "processed"  // of a consumer
	RowCommits   = "commits"    // of a producers' database
	RowExchange  = "exchange"   // its facts are bindings: key and queue
	RowTable     = "table"      // only facts
)

// SequenceRow is a log, a queue or a table on one host.
type SequenceRow struct {
	Name string `json:"name"`
	Kind string `json:"kind"`
	// Role is leader, follower, master, slave or mirror; of an exchange, its type.
	Role string `json:"role,omitempty"`
	// It holds the positions [Start, End). Cells are those with a followed message or a transaction marker.
	Start   int64            `json:"start"`
	End     int64            `json:"end"`
	Cells   []SequenceCell   `json:"cells,omitempty"`
	Markers []SequenceMarker `json:"markers,omitempty"`
	Facts   []SequenceFact   `json:"facts,omitempty"`
}

// The states of cells.
const (
	CellUncommitted = "uncommitted" // stored, but not yet in the queue that consumers read
	CellOpen        = "open"        // in a transaction that has not ended
	CellAborted     = "aborted"
	CellCommit      = "commit" // a transaction marker
	CellAbort       = "abort"  // a transaction marker
	CellUnacked     = "unacked"
	CellWaiting     = "waiting" // for its acknowledgement, or to be processed
	CellAcked       = "acked"
	CellSent        = "sent" // by a producer that waits for no response
	CellWeak        = "weak" // acknowledged with a status that withholds a guarantee
	CellFailed      = "failed"
	CellUnknown     = "unknown"   // a send that may or may not have been stored
	CellDuplicate   = "duplicate" // its group had processed it before
)

// SequenceCell is one entry of a row.
type SequenceCell struct {
	At int64 `json:"at"`
	// Bytes is its length in a commit log.
	Bytes   int64  `json:"bytes,omitempty"`
	Message int    `json:"message,omitempty"`
	State   string `json:"state,omitempty"`
	// Repeats counts the equal cells of a consumer that followed.
	Repeats int `json:"repeats,omitempty"`
}

// The names of markers.
const (
	MarkerHighWatermark = "high-watermark"
	MarkerLastStable    = "last-stable"
	MarkerCommitted     = "committed"
)

// SequenceMarker is a named position in a log.
type SequenceMarker struct {
	Name string `json:"name"`
	At   int64  `json:"at"`
}

// SequenceFact is a named value, such as the ISR or a znode.
type SequenceFact struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// SequenceStep is the arrival of a request with its effects, or effects alone.
type SequenceStep struct {
	T       Number           `json:"t"`
	Request *SequenceRequest `json:"request,omitempty"`
	Effects []SequenceEffect `json:"effects,omitempty"`
	// Hosts are those whose state has changed since the previous step.
	Hosts []SequenceHost `json:"hosts,omitempty"`
}

// The kinds of requests. Responses count as requests here.
const (
	RequestProduce     = "produce"
	RequestAck         = "ack"
	RequestReject      = "reject"
	RequestFetch       = "fetch"
	RequestReplicate   = "replicate"
	RequestReplicated  = "replicated"
	RequestForward     = "forward"
	RequestDeliver     = "deliver"
	RequestCommit      = "commit"
	RequestNack        = "nack"
	RequestTransaction = "transaction"
	RequestCheckBack   = "check-back"
	RequestHeartbeat   = "heartbeat"
	RequestVote        = "vote"
	RequestLeader      = "leader"
	RequestISR         = "isr"
	RequestGroup       = "group"
	RequestMetadata    = "metadata"
	RequestZooKeeper   = "zookeeper"
)

// SequenceRequest is something that one host sent to another.
type SequenceRequest struct {
	Kind string `json:"kind"`
	From string `json:"from"`
	To   string `json:"to"`
	Sent Number `json:"sent"`
	// Label is the kind in words, Detail what the protocol calls the request and its main fields, and Text a sentence.
	Label  Text   `json:"label"`
	Detail string `json:"detail"`
	Text   Text   `json:"text"`
	// Messages are those that it concerns. If Carries is set they travel in it, together with Others that are not followed.
	Messages []int `json:"messages,omitempty"`
	Carries  bool  `json:"carries,omitempty"`
	Others   int   `json:"others,omitempty"`
	Failed   bool  `json:"failed,omitempty"`
	// Stuck says that it is held up in the network, or never arrives. The step is then at the time of sending.
	Stuck bool `json:"stuck,omitempty"`
	// Repeats counts equal requests that followed.
	Repeats int `json:"repeats,omitempty"`
}

// The kinds of effects.
const (
	EffectSend          = "send"
	EffectAcked         = "acked"
	EffectFailed        = "failed"
	EffectAppend        = "append"
	EffectDuplicate     = "duplicate"
	EffectReadable      = "readable"
	EffectCommitted     = "committed"
	EffectRemove        = "remove"
	EffectProcess       = "process"
	EffectProcessFailed = "process-failed"
	EffectRoute         = "route"
	EffectUnroutable    = "unroutable"
	EffectDeadLetter    = "dead-letter"
	EffectMarker        = "marker"
	EffectRole          = "role"
	EffectFact          = "fact"
	EffectDown          = "down"
	EffectUp            = "up"
	EffectFault         = "fault"
	EffectHeal          = "heal"
	EffectOperation     = "operation" // a command of the operator
	EffectIndex         = "index"     // RocketMQ adds an entry to a ConsumeQueue
	EffectAlternate     = "alternate" // the exchange Source passes a message to its alternate exchange Row
	EffectRest          = "rest"      // the last change of a host, in a sequence of the whole run
	EffectFolded        = "folded"    // the step stands for several that repeat earlier ones
)

// The kinds of effects that make up the last step: the outcomes of the messages, as the run's result counts them.
const (
	EffectLost      = "lost"
	EffectStranded  = "stranded" // lost unless its server returns; only in a sequence of the whole run
	EffectExpired   = "expired"  // or deleted by a limit, retention or compaction
	EffectSkipped   = "skipped"  // with a host, it is an earlier step: that consumer discards an aborted message
	EffectErased    = "erased"   // see HarmDiscarded
	EffectUnknown   = "unknown"
	EffectRejected  = "rejected"
	EffectPhantom   = "phantom"
	EffectWeak      = "weak"
	EffectUnread    = "unread"
	EffectRepeated  = "repeated"
	EffectReordered = "reordered"
	EffectDelayed   = "delayed" // by an outage
	EffectCause     = "cause"   // of the outcome before it
)

// SequenceEffect is a change that a step made.
type SequenceEffect struct {
	Kind string `json:"kind"`
	Host string `json:"host,omitempty"`
	// Row is where it happened. Source is the row that the messages came from, if an exchange routed them.
	Row      string `json:"row,omitempty"`
	Source   string `json:"source,omitempty"`
	Messages []int  `json:"messages,omitempty"`
	Text     Text   `json:"text"`
}

// After returns the state of the hosts after a step.
func (s *Sequence) After(step int) []SequenceHost {
	hosts := append([]SequenceHost(nil), s.Hosts...)
	for _, past := range s.Steps[:step+1] {
		for _, changed := range past.Hosts {
			for i := range hosts {
				if hosts[i].Name == changed.Name {
					hosts[i] = changed
				}
			}
		}
	}
	return hosts
}
