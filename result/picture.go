package result

// Picture is what a run looked like from one moment to the next: enough to draw its machines, what each of them holds and who
// talks to whom, and to play it. A result has one only if somebody asked for it. What cannot be known is absent or null.
//
// Positions count messages from the first one of a partition or queue, backlogs included. Lines have a point where their slope
// changes; between two points they are straight.
type Picture struct {
	// Hosts stand in the order of the screen: coordinators, servers, clients.
	Hosts []PictureHost `json:"hosts"`
	// Streams are the partitions and queues, called as everywhere in a result; StreamsOmitted counts those that are left out.
	Streams        []PictureStream   `json:"streams"`
	StreamsOmitted int               `json:"streams_omitted,omitempty"`
	Replicas       []PictureReplica  `json:"replicas"`
	Reads          []PictureRead     `json:"reads"`
	Copies         []PictureCopies   `json:"copies"`
	Clients        []PictureClient   `json:"clients"`
	Troubles       []PictureTrouble  `json:"troubles"`
	Messages       []PictureMessage  `json:"messages,omitempty"`
	Moments        []PictureSentence `json:"moments"`
	Harms          []PictureHarm     `json:"harms,omitempty"`
	Sessions       []PictureSession  `json:"sessions,omitempty"`
	// Sequences follow a few messages request by request.
	Sequences []*Sequence `json:"sequences,omitempty"`
	// Block tells the run as a report does; it is absent if nothing notable happened.
	Block *Block `json:"block,omitempty"`
	// Downtime and Counts are the figures of a report's table. Counts has the harmed messages by kind, unless there are none.
	Downtime Downtime           `json:"downtime,omitzero"`
	Counts   map[HarmKind]int64 `json:"counts,omitempty"`
	// OpenSides is only in files of earlier releases. The row of Block marks a downtime that had not ended.
	OpenSides []Side `json:"open_sides,omitempty"`
	// AllClear says that the run is valid and has no Objections.
	AllClear bool `json:"all_clear,omitempty"`
}

// PictureHost is one machine.
type PictureHost struct {
	Name string `json:"name"`
	// Kind is server (it holds messages), coordinator or client.
	Kind     string   `json:"kind"`
	Programs []string `json:"programs"`
	Zone     string   `json:"zone,omitempty"`
}

// PictureStream is one partition or queue.
type PictureStream struct {
	Name string `json:"name"`
	// Of is the topic, or the name of the workload's stream.
	Of string `json:"of"`
	// Queue says that what was read is deleted.
	Queue bool `json:"queue,omitempty"`
	// Gaps are the messages that were due and are not in the log, as ranges [from, to) of their numbers in order of due time.
	// The log has no holes: what is at position p stands behind all gaps that begin at or before it.
	Gaps [][2]int64 `json:"gaps,omitempty"`
	// InSync is the history of a Kafka partition's ISR.
	InSync []PictureSet `json:"in_sync,omitempty"`
	// SplitBrains are the periods in which two leaders acknowledged messages; see the metric split_brain.
	SplitBrains [][2]Number `json:"split_brains,omitempty"`
}

// PictureSet is a set of hosts from a time on.
type PictureSet struct {
	From  Number   `json:"from"`
	Hosts []string `json:"hosts"`
}

// PictureHarm is how the messages of one kind of harm accumulated. Lost messages count when they were acknowledged.
type PictureHarm struct {
	// Kind is lost, failed, unknown or duplicate.
	Kind HarmKind `json:"kind"`
	// Lost messages are grouped by Stream, by the Host that stored them first (absent: none did), and by when they were
	// removed from that host (Gone; null: never).
	Stream string `json:"stream,omitempty"`
	Host   string `json:"host,omitempty"`
	Gone   Number `json:"gone"`
	// Points are [t, count so far].
	Points [][2]Number `json:"points"`
}

// PictureSession is the time from a fault on a broker until its session or registration expired.
type PictureSession struct {
	Host string `json:"host"`
	// Keeper is zookeeper, controller or namesrv.
	Keeper string `json:"keeper"`
	From   Number `json:"from"`
	To     Number `json:"to"`
}

// PictureReplica is what one server holds of a partition or queue.
type PictureReplica struct {
	Stream string `json:"stream"`
	Host   string `json:"host"`
	// Points are [t, end, confirmed, durable, due]: the end of the log here, up to where it is confirmed (high watermark,
	// confirm offset, commit index) and on the platter, and how many messages were due by then. null: not known.
	Points [][5]Number `json:"points"`
	// Leads are the periods in which the replica acted as leader. Those of two replicas can overlap.
	Leads []PictureSpan `json:"leads,omitempty"`
	// Truncations are [t, end before, end after] for each time that the log became shorter.
	Truncations [][3]Number `json:"truncations,omitempty"`
	// Segments are those of a Kafka log in order of creation; absent if it only ever had one.
	Segments []PictureSegment `json:"segments,omitempty"`
}

// PictureSegment is a segment file, from its creation to its deletion. Base is its first offset.
type PictureSegment struct {
	Base int64  `json:"base"`
	From Number `json:"from"`
	To   Number `json:"to"` // null: never deleted
}

// PictureRead is how far consumers have come.
type PictureRead struct {
	Stream string `json:"stream"`
	Group  string `json:"group,omitempty"`
	// Points are [t, position, due].
	Points [][3]Number `json:"points"`
}

// PictureCopies is who copies a partition or queue from whom, and when.
type PictureCopies struct {
	Stream string        `json:"stream"`
	From   string        `json:"from"`
	To     string        `json:"to"`
	Spans  []PictureSpan `json:"spans"`
}

// PictureClient is a client with what it does.
type PictureClient struct {
	Host string `json:"host"`
	// Does is writes or reads.
	Does    string        `json:"does"`
	Streams []string      `json:"streams"`
	Group   string        `json:"group,omitempty"`
	Spans   []PictureSpan `json:"spans"`
	// Assignments are the partitions or queues that a consumer read, each with the broker that it fetched from.
	Assignments []PictureSpan `json:"assignments,omitempty"`
	// Exchange is where a RabbitMQ producer publishes.
	Exchange *PictureExchange `json:"exchange,omitempty"`
}

// PictureExchange is a RabbitMQ exchange as one producer uses it.
type PictureExchange struct {
	// Name is absent for the default exchange, and RoutingKey if it is the name of the queue.
	Name       string           `json:"name,omitempty"`
	Type       string           `json:"type"`
	RoutingKey string           `json:"routing_key,omitempty"`
	Bindings   []PictureBinding `json:"bindings,omitempty"`
}

// PictureBinding binds a queue to an exchange. Matches says that the queue receives the producer's messages.
type PictureBinding struct {
	Key     string `json:"key,omitempty"`
	Queue   string `json:"queue"`
	Matches bool   `json:"matches,omitempty"`
}

// PictureSpan is a time in which something was so. Those of a client may overlap: it can be connected to several servers.
type PictureSpan struct {
	From Number `json:"from"`
	To   Number `json:"to"`
	At   string `json:"at,omitempty"`
	// Stream is the partition or queue of an assignment.
	Stream string `json:"stream,omitempty"`
	// State is copying, in-sync, leader or assigned; of a client connected, looking, no-route, waiting, refused or down.
	State string `json:"state"`
}

// PictureTrouble is a fault, as far as it took hold.
type PictureTrouble struct {
	From   Number   `json:"from"`
	To     Number   `json:"to"` // null: never undone
	Action string   `json:"action"`
	Hosts  []string `json:"hosts"`
	// Peers are the other end of a path between Hosts and them; absent: everybody.
	Peers  []string `json:"peers,omitempty"`
	OneWay bool     `json:"one_way,omitempty"`
	Words  Text     `json:"words"`
}

// PictureMessage is a message that can be followed.
type PictureMessage struct {
	ID     string `json:"id"`
	Stream string `json:"stream,omitempty"` // absent: its producer was never told
	Sent   Number `json:"sent"`
	// Told is acked, rejected or unknown, and Answered when.
	Told     string `json:"told"`
	Answered Number `json:"answered"`
	Read     Number `json:"read"` // null: never
	Lost     bool   `json:"lost,omitempty"`
	Copies   []Copy `json:"copies"`
	// Producer sent it, and Consumer received it first. Group is the group whose committed offset Snapshots show.
	Producer string `json:"producer,omitempty"`
	Consumer string `json:"consumer,omitempty"`
	Group    string `json:"group,omitempty"`
	Offset   Number `json:"offset,omitzero"` // null: it has none, or no client learnt it; absent: 0
	// Snapshots are the exact states of its partition at the steps of the message.
	Snapshots []PictureSnapshot `json:"snapshots,omitempty"`
}

// PictureSnapshot is the state of a partition or queue at one time.
type PictureSnapshot struct {
	T         Number `json:"t"`
	Committed Number `json:"committed"` // the group's committed offset
	// Replicas are those that were running.
	Replicas []PictureLog `json:"replicas"`
}

// PictureLog is the state of one replica.
type PictureLog struct {
	Host  string `json:"host"`
	Leads bool   `json:"leads,omitempty"`
	// End is the log end offset, or the depth of a queue. Confirmed is the high watermark.
	End       int64  `json:"end"`
	Confirmed Number `json:"confirmed"`
	Epoch     Number `json:"epoch"`
	// Written and Flushed are positions in RocketMQ's commit log, in bytes.
	Written int64 `json:"written,omitempty"`
	Flushed int64 `json:"flushed,omitempty"`
}

// PictureSentence says what happens at a moment, and why.
type PictureSentence struct {
	T       Number `json:"t"`
	Host    string `json:"host,omitempty"`
	Kind    string `json:"kind"` // as in a Moment
	Minor   bool   `json:"minor,omitempty"`
	Text    Text   `json:"text"`
	Because Text   `json:"because,omitzero"`
}
