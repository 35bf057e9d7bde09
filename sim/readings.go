package sim

// This file records how consumers moved through partitions, so that a repeated or skipped message can be traced to its
// cause. None of it is part of the digest, and no engine decides anything by it.

// Start says where the first offset of a Reading came from.
type Start uint8

// The starts of a reading.
const (
	Subscribed Start = iota // a queue, which has no offsets
	FromCommit              // the offset that a server has for the group
	FromFile                // the offset in the consumer's own file
	NoCommit                // there was no offset, so a setting decided
	OutOfRange              // the previous position was outside the log, so a setting decided
	Truncated               // the log had been truncated below the previous position
)

// End says how a client library ended a Reading.
type End uint8

// The ends of a reading.
const (
	NotEnded         End = iota // it lasted until the process or the run ended
	Revoked                     // in a rebalance
	Repositioned                // the position was invalid
	Cancelled                   // the server cancelled the subscription or closed its channel
	ClosedByServer              // the server closed the connection and gave a reason
	ServerSilent                // the client missed the server's heartbeats
	ConnectionBroken            // the connection was closed or reset without a reason
)

// Commit is the highest offset that a server has stored for a group in a partition since the last reading began.
type Commit struct {
	Offset int64
	On     *Host
	At     Time
}

// Store records that a server has stored an offset.
func (c *Commit) Store(offset int64, on *Host) {
	if offset > c.Offset {
		*c = Commit{offset, on, on.W.Now()}
	}
}

// Reading is a period in which one consumer reads one partition or queue, from one starting point.
type Reading struct {
	Consumer *Host
	Part     string
	From, To Time
	Start    Start
	End      End
	// Offset is the first offset, and Source the server that named it.
	Offset int64
	Source *Host
	// Before is what had been committed when the reading began, whether or not Source still knew it.
	Before Commit
	// Server last took the consumer's commits or acknowledgements.
	Server *Host
	// Former is the first of the servers that the consumer has replaced since its last confirmed commit, or nil.
	Former *FormerServer
	// Tried is the highest offset that the consumer has tried to commit.
	Tried int64
	// Rejoining says that the consumer was shut down while it rejoined its group, when it cannot commit.
	Rejoining bool
	// Error is the response to the last commit if that failed, or the reason that a server gave for the end.
	Error string
	// Interval names the setting at whose interval the consumer commits; it is empty if it commits after processing.
	Interval string

	commit *Commit
}

// FormerServer is a server to which a consumer sent its commits until some time.
type FormerServer struct {
	Host  *Host
	Until Time
	Next  *FormerServer
}

// CommitOf returns the record of a group's commits in a partition.
func (w *World) CommitOf(group, part string) *Commit {
	t, key := &w.Trace, [2]string{group, part}
	if t.commits[key] == nil {
		if t.commits == nil {
			t.commits = map[[2]string]*Commit{}
		}
		t.commits[key] = &Commit{}
	}
	return t.commits[key]
}

// BeginReading records that the process begins to read a partition for a group.
func (p *Proc) BeginReading(group, part string, start Start, offset int64, source *Host) *Reading {
	c := p.W.CommitOf(group, part)
	r := &Reading{Consumer: p.Host, Part: part, From: p.Now(), Start: start, Offset: offset, Source: source, Server: source, Before: *c, commit: c}
	if start != OutOfRange && start != Truncated { // these move the position, and leave the committed offset
		*c = Commit{Offset: offset}
	}
	p.W.Trace.Readings = append(p.W.Trace.Readings, r)
	return r
}

// CommitTo records where commits go from now on.
func (r *Reading) CommitTo(server *Host) {
	if server != r.Server {
		last := &r.Former
		for *last != nil {
			last = &(*last).Next
		}
		*last, r.Server = &FormerServer{Host: r.Server, Until: server.W.Now()}, server
	}
}

// Committed records that a server has confirmed a commit.
func (r *Reading) Committed(offset int64, on *Host) {
	r.Server, r.Former, r.Error = on, nil, ""
	r.commit.Store(offset, on)
}

// Close ends a reading, unless it is nil or has ended.
func (r *Reading) Close(end End) {
	if r != nil && r.End == NotEnded {
		r.To, r.End = r.Consumer.W.Now(), end
	}
}

// Mark is something unusual that a client did with one message.
type Mark struct {
	At   Time
	Host *Host
	ID   MsgID
	What MarkKind
	// Text is the status or error that led to it.
	Text string
}

// MarkKind says what a Mark records.
type MarkKind uint8

// The kinds of marks.
const (
	RetriedWeak     MarkKind = iota // the producer sent it again although it had been stored, because of its status
	RetriedInDoubt                  // the producer sent it again after an attempt without a response
	ExpiredWaiting                  // its invisible time ended before the consumer began to process it
	ExpiredInFlight                 // its invisible time ended before the consumer had finished it
	Diverted                        // a synchronous producer tried it on the broker group that Text names
	Popped                          // a consumer popped it from the broker that Text names
	RetriedError                    // the producer sent it again after an error, in Text, that does not rule out that it was stored
	DelayEnded                      // a broker released it from the place in a delay queue that Text names
)

// Mark records something that the process did with a message.
func (p *Proc) Mark(id MsgID, what MarkKind, text string) {
	p.W.Trace.Marks = append(p.W.Trace.Marks, Mark{At: p.Now(), Host: p.Host, ID: id, What: what, Text: text})
}
