// Package sim is the world in which the brokers run: one clock, one queue of events, named
// random streams, hosts, processes, connections, disks and a trace.
//
// A run is one loop on one goroutine. Nothing in this package reads the wall clock, the global
// random source, the order of a map or the value of a pointer, and nothing computes with floating
// point: equal scenario, seed and version give equal bytes on every machine.
//
// It may import only internal/base.
//
// # Time and order
//
// [Time] counts virtual nanoseconds since the start of the run. Events fire in a total order: by
// time, and at equal times in the order in which they were pushed. Faults of a scenario are pushed
// when it is loaded, so at an equal instant they come before the traffic.
//
// # Events and nodes
//
// An [Event] is sixteen bytes without pointers; what it means is known to the [Node] that it is
// sent to. [Kernel] keeps pending events in a radix wheel, and folds every event that fires into
// a digest. The digest is always on: two runs with one digest did the same things at the same
// times in the same order.
//
// # Threads and cores
//
// A process has lanes, which stand for threads or locks. A lane runs one thing at a time, and a blocking disk call holds it.
// A paused process keeps its sockets, and its events fire when it resumes.
//
// A [Thread] or [Pool] runs no callbacks. Work is booked on it, and the caller learns when that ends, so a request passes through several
// threads for the price of one event. Handing work to an idle thread takes [WakeUp], and cpu.speed divides every cost. scheduler.go shares the cores.
// A fraction in cpu.cores caps the threads' total time, as a container's limit does, and does not slow short work. Erlang's processes take turns
// on one thread for each core ([Proc.UseCarriers]), and a Netty selector serves its connections in turn ([Thread.Interleave]).
// The models keep their measured costs in wire/costs.go; their other costs.go files book them, and hold the assumed costs of rare requests.
//
// # Timers
//
// [Proc.Every] has a fixed rate, and makes up its missed ticks after a pause, as Java's scheduleAtFixedRate does. [Proc.Repeat] is a loop that sleeps.
// The seed decides the phase of each periodic timer, and Every draws it at once. A timer with a real initial delay is declared by [Periodic], and
// a deadline that a program keeps itself by [Phased]; both are drawn when the load begins. runner/phases_test.go finds a timer that is left out.
// variation.go has what else differs between seeds.
//
// # Links and disks
//
// Connections take turns on the sender's NIC, the link between zones and the receiver's NIC (netflow.go). A bandwidth fault is a single queue in
// front of the NIC. A host's disks share its page cache equally, less what a memory fault takes. All fsyncs that are issued during one commit of
// the journal complete with the next, and each adds a quarter of disk.fsync, the time of its own bytes and one disk.randomAccess.
//
// # Randomness
//
// Every concern ("net", "disk/broker-1", ...) draws from a stream of its own ([NewRand]), so that
// one more draw somewhere shifts nothing elsewhere.
//
// # Bytes
//
// Payload lives in an [Arena] and is passed around as a [Ref], a handle without pointers. Extents
// are immutable once shared: a leader, its followers and their files hold one copy. Damage makes a
// new extent, so that it hits one replica. Bodies are pseudo-random from the message's id
// ([FillBody]), and so prove by themselves which message they are ([BodyID]). The arena keeps only that id, and
// generates the bytes for whoever reads them.
package sim
