// Package gateway is what the protocols of package serve share: a session's clients as machines of the world, and their
// connections. It knows no clock and no socket: frames go in at virtual times, and frames come out. Equal frames at equal
// times give equal runs, so what clients did can be played again without them.
//
//	gate.go    what a protocol is to package serve, and the other way round
//	net.go     clients and their connections in the world
//	expected.go clients that are known before they connect
//	usage.go   the requests and timeouts of clients, at which faults are aimed
//	presence.go which work of the clients a fault has interrupted
//	account.go  what clients sent, were told and were given, for the judge
package gateway

import (
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Sink takes what goes out to clients.
type Sink interface {
	// Answer is a whole frame for a client. Two answers with equal sense tell it the same, though a number in them that
	// nobody acts on may differ.
	Answer(conn uint32, frame []byte, sense uint32)
	// Hangup closes a connection.
	Hangup(conn uint32)
}

// Aside is the sense of what comes at its own time, such as heartbeats: no client's next request follows from it.
const Aside = 1<<32 - 2

// Any is the sense of a response that a recording of an earlier revision has in another form. It matches every other.
const Any = 1<<32 - 3

// Holder is a Sink that can stop to read from a client: what it sends then stays in its socket until that is full.
type Holder interface {
	Hold(conn uint32, on bool)
}

// Address is where outside clients reach a server.
type Address struct {
	Host string
	Port int32
}

// Options are what a Gateway is told about its session.
type Options struct {
	Addresses []Address // by door
	MaxBytes  int64     // of messages that the session takes
	Log       func(line string)
	Lang      string // of the log
	// NewClient, if set, is called with the host of each new client.
	NewClient func(*sim.Host)
	// OnRequest, if set, is called before a request leaves for its server, and when a message is delivered.
	OnRequest func(*Conn, Request)
	// DropResponse, if set, is asked before a client receives the acknowledgement of a request. If it reports true, the
	// connection delivers nothing more, and the callee must close it.
	DropResponse func(*Conn, Request) bool
	// Users are the logins that are accepted, with their passwords; nil accepts any.
	Users map[string]string
	// VHosts are RabbitMQ's virtual hosts besides "/".
	VHosts []string
	// Settings are those that a gateway applies itself, by their path below the system: broker.num.partitions.
	Settings map[string]string
	// MayLose, if set, reports whether the application accepts losses in a topic or queue.
	MayLose func(stream string) bool
	// Legacy: the session replays a recording of an earlier revision, whose timing has to be kept.
	Legacy bool
	// FetchByName: it replays a recording from before Kafka's Fetch was offered with topic IDs.
	FetchByName bool
	// Redacted: it replays a recording whose frames have passed a Redactor.
	Redacted bool
	// ClearSettings: it replays a recording from before the values of sensitive settings were left out.
	ClearSettings bool
}

// Door is a port of a simulated server that outside clients can reach.
type Door struct {
	Host *sim.Host
	Port sim.Port
	// Bootstrap says that clients are given this address to begin with.
	Bootstrap bool
}

// Refuses says whether the kernel of the machine refuses clients, because no process listens there. A machine that is off or
// cut says nothing.
func (d Door) Refuses(w *sim.World) bool { return d.Host.Up && !w.Net.Listening(d.Host, d.Port) }

// Gateway is a protocol's side of a session.
type Gateway interface {
	// Doors are the ports that are served, always the same.
	Doors() []Door
	// Reach says where clients reach the doors, before the first one comes.
	Reach(at []Address)
	// Begin sets the wall clock of all hosts, in milliseconds since 1970, as the first client comes.
	Begin(millis int64)

	// Open begins a connection to a door, Frame is what came in there, which the gateway keeps, and Close its end by the client.
	Open(conn uint32, door int)
	Frame(conn uint32, frame []byte)
	Close(conn uint32)

	// Left is when the last client had left, after t = 0; while one is connected the session has no end.
	Left() sim.Time
	// History, Audit and Fate are a runner.Account.
	History() *workload.History
	Audit(h *workload.History)
	Fate(id sim.MsgID) sim.MsgID
}

// Redactor is a Gateway whose frames can hold a login.
type Redactor interface {
	// Redact returns a frame as it is recorded, and changes nothing. In place of a password or its proof, the result has credential.Redacted
	// if the login is accepted, and else Refused. A replay in which that is every user's password has the same events.
	Redact(conn uint32, frame []byte) []byte
}

// Refused stands for a wrong password in a recording.
const Refused = "REFUSED"

// Framing tells frames of a stream of bytes apart.
type Framing struct {
	Head int // so many bytes say how long a frame is
	// Rest is how many bytes follow a head, and how many of the head's last ones belong to the frame. It bounds what a client
	// may announce.
	Rest func(head []byte) (rest, keep int, err error)
}
