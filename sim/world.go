package sim

import "fmt"

// World is everything that one run consists of: a clock with its queue of events, shared bytes,
// hosts with their disks, a network, and the record of what happened. It is used by one goroutine.
type World struct {
	K     *Kernel
	Arena Arena
	Seed  uint64
	Hosts []*Host
	Net   *Network

	// DataDir, when set before hosts are added, keeps files in a directory of real files
	// instead of memory. Results are equal. See DataDirError.
	DataDir string
	// PlainReads makes the data directory's files be read and written by calls also where the system
	// could map them. Nothing a run reports depends on it.
	PlainReads bool

	Trace Trace

	// Epoch is the wall clock of all hosts at the world's beginning, in milliseconds since 1970. A world with clients of its
	// own never changes it; one that outside clients talk to begins when they do. It is set before anything runs.
	Epoch int64

	rands     map[string]*Rand
	byName    map[string]*Host
	places    []*Host // by node
	watch     *watch  // nil: not a watched run
	speaker   *Host   // see Speaker
	dropped   dropped
	tap       Tap  // nil unless single messages are recorded
	varies    bool // see Vary
	wiped     bool // some disk was replaced by an empty one
	mutations map[string]bool

	// StepSource, if set before RecordSteps, supplies the memory for steps. It need not be zeroed.
	StepSource func() *StepPiece
}

// NewWorld returns an empty world. Equal seeds and equal calls give equal runs.
func NewWorld(seed uint64, net NetSpec) *World {
	w := &World{
		K:      NewKernel(),
		Seed:   seed,
		Epoch:  epochMillis,
		rands:  map[string]*Rand{},
		byName: map[string]*Host{},
	}
	w.dropped.why = []string{""}
	w.Trace.w = w
	w.Net = newNetwork(w, net)
	return w
}

// Now is the virtual time since the world began, setup included.
func (w *World) Now() Time { return w.K.Now() }

// addNode adds a node of a machine; nil: of none.
func (w *World) addNode(n Node, h *Host) NodeID {
	id := w.K.AddNode(n)
	w.places = append(w.places, make([]*Host, int(id)+1-len(w.places))...)
	w.places[id] = h
	return id
}

// Rand returns the random stream of a named consumer of randomness. The same name gives the same
// stream; a draw from one shifts nothing in another.
func (w *World) Rand(label string) *Rand {
	r := w.rands[label]
	if r == nil {
		r = NewRand(w.Seed, label)
		w.rands[label] = r
	}
	return r
}

// AddHost adds a machine that is switched on.
func (w *World) AddHost(name string, spec HostSpec) *Host {
	if w.byName[name] != nil {
		panic("sim: two hosts are named " + name)
	}
	h := newHost(w, HostID(len(w.Hosts)), name, spec)
	w.Hosts = append(w.Hosts, h)
	w.byName[name] = h
	return h
}

// HostNamed returns a host by its name, nil if there is none.
func (w *World) HostNamed(name string) *Host { return w.byName[name] }

// Violate records a broken invariant of an engine: a bug of ours, never a finding about a broker.
// Only the first 20 are kept.
func (w *World) Violate(invariant, detail string) {
	t := &w.Trace
	t.ViolationCount++
	if len(t.Violations) < 20 {
		t.Violations = append(t.Violations, Violation{At: w.Now(), Step: w.K.Events(), Invariant: invariant, Detail: detail})
	}
}

// Disagree is Violate for what servers agree on by a majority of their disks. Where a disk was replaced by an empty one,
// nobody promises that.
func (w *World) Disagree(invariant, detail string) {
	if !w.wiped {
		w.Violate(invariant, detail)
	}
}

// NewBody makes the body of message id, of n bytes, and in a watched run remembers where it lies.
func (w *World) NewBody(id MsgID, n int) Ref {
	r := w.Arena.Body(id, n)
	if w.watch != nil && w.Watched(id) {
		w.Arena.Mark(r, id)
	}
	return r
}

// DiscardBytes lets go of the arena and of what the files consist of, at the end of a run.
func (w *World) DiscardBytes() {
	w.Arena.Reset()
	for _, h := range w.Hosts {
		for _, d := range h.Disks {
			for _, in := range inodes(d.names.filePaths(), d.names.files) {
				in.ext, in.images, in.scratch = extents{}, nil, nil
			}
		}
	}
}

// Mutate switches on a deliberate defect of an engine. Only tests call it: the suite must notice.
func (w *World) Mutate(name string) {
	if w.mutations == nil {
		w.mutations = map[string]bool{}
	}
	w.mutations[name] = true
}

// Mutated says whether a deliberate defect is on.
func (w *World) Mutated(name string) bool { return w.mutations != nil && w.mutations[name] }

// Violation is a broken invariant.
type Violation struct {
	At        Time
	Step      uint64
	Invariant string
	Detail    string
}

func (v Violation) String() string {
	return fmt.Sprintf("%s at %s (event %d): %s", v.Invariant, v.At, v.Step, v.Detail)
}

// Unrecorded lets run continue the world, and keeps what happens meanwhile out of the trace, the digest, the steps and the
// messages' notes. Only broken invariants are kept. It is for the end of a run: the world cannot be replayed beyond it.
func (w *World) Unrecorded(run func()) {
	trace, watch := w.Trace, w.watch
	digest, events := w.K.digest, w.K.events
	lineage := w.K.lineage
	readings := make([]Reading, len(trace.Readings))
	for i, r := range trace.Readings {
		readings[i] = *r
	}

	w.Trace.probes = nil
	w.watch, w.K.lineage = nil, nil
	run()

	for i, r := range trace.Readings {
		*r = readings[i]
	}
	trace.Violations, trace.ViolationCount = w.Trace.Violations, w.Trace.ViolationCount
	w.Trace, w.watch = trace, watch
	w.K.digest, w.K.events = digest, events
	w.K.lineage = lineage
}
