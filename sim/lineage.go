package sim

// Step is one event of a watched run. It knows the step that put it on the clock, and so a way leads from
// whatever happened back to what it came from.
type Step struct {
	At   Time
	By   uint32 // the step that put it on the clock; 0: none that is remembered
	Node NodeID
	Kind uint16 // of the program's timer, or one of the kinds below
}

// Kinds of steps that are no timers of a program.
const (
	StepApp     = kindApp          // from here on to 0xEFFF: timers of the application above a client
	StepMachine = kindItem + 0x100 // of a machine without regard to its processes: its operating system boots, a supervisor pauses
	StepBoot    = kindBoot
	StepStop    = kindStop
	StepMessage = kindItem + 1 + uint16(itemReceive)
	StepAccept  = kindItem + 1 + uint16(itemAccept)
	StepConnect = kindItem + 1 + uint16(itemConnected)
	StepClosed  = kindItem + 1 + uint16(itemClosed)
	StepSynced  = kindItem + 1 + uint16(itemSynced)
	// Timers of TCP. Only the network has them.
	StepDial     = uint16(segSYN)   // another attempt to connect
	StepResend   = uint16(segFlush) // what was not acknowledged is sent again
	StepSqueezed = uint16(segPiped) // a link of limited bandwidth has let something through
	stepItemWork = kindItem + 1 + uint16(itemWork)
)

// RecordSteps makes the run record its steps and cues. It must be called before the run begins, and does not change
// the trace hash. Watch implies it.
func (w *World) RecordSteps() {
	w.K.lineage = &lineage{source: w.StepSource}
	w.K.lineage.add(Step{})
}

// remember makes the event that fires a step. What it puts on the clock descends from it.
func (k *Kernel) remember(node NodeID, kind uint16) {
	k.queue.by = k.lineage.add(Step{At: k.queue.now, By: k.queue.by, Node: node, Kind: kind})
}

// goOn begins a step of the same node for what an event does at a later instant.
func (k *Kernel) goOn() {
	s := k.lineage.at(k.queue.by)
	k.remember(s.Node, s.Kind)
}

// isFor says whose callback the present step turned out to be: an arrival in the network becomes that of a process.
func (k *Kernel) isFor(node NodeID, kind uint16) {
	s := k.lineage.at(k.queue.by)
	s.Node, s.Kind = node, kind
}

// takes says that the present step is the turn of an item, which descends from who made it and not from whatever held
// its lane before.
func (p *Proc) takes(it *item) {
	kind := kindItem + 1 + uint16(it.what)
	if it.what == itemWork {
		kind = it.kind
	}
	p.W.K.isFor(p.node, kind)
	p.W.K.lineage.at(p.W.K.queue.by).By = it.next
}

// Steps is the number of recorded steps, which count from 1. It is 0 if the run records none.
func (w *World) Steps() int {
	if w.K.lineage == nil {
		return 0
	}
	return int(w.K.lineage.n)
}

// HostOf is the machine of a node; nil for the network.
func (w *World) HostOf(n NodeID) *Host {
	if int(n) >= len(w.places) {
		return nil
	}
	return w.places[n]
}

// Cue is what a program says about itself in a watched run beside its domain events: why it acts just now. It is no part of
// the trace hash.
type Cue struct {
	At   Time // Blocked: when it goes on
	Kind CueKind
	Step uint32
	Host *Host
	Why  string // Waited and Paused: what for, a word of the model: see models.Wait
	Part string // Learnt: about which partition, queue or topic; Waited: whom for
	From Time   // Waited and Blocked: since when
}

// CueKind is the kind of a cue.
type CueKind uint8

// The kinds of cues.
const (
	// Learnt: the program knows something new, such as who leads a partition, and answers or asks otherwise from now on.
	Learnt CueKind = iota
	// Paused: a pause of the program is over. Nothing else had kept it from acting sooner.
	Paused
	// Waited: a deadline of the program has passed. It takes somebody for dead or late.
	Waited
	// Blocked: the program waits for its disk. The world gives this cue, and only where it takes long.
	Blocked
)

// Learnt gives the cue of that name. part is "" if it concerns all that the program does.
func (p *Proc) Learnt(part string) { p.cue(Cue{Kind: Learnt, Part: part}) }

// Paused gives the cue of that name.
func (p *Proc) Paused(why string) { p.cue(Cue{Kind: Paused, Why: why}) }

// Waited gives the cue of that name. since is when whoever is judged was heard last, or when he was asked.
func (p *Proc) Waited(why, whom string, since Time) {
	p.cue(Cue{Kind: Waited, Why: why, Part: whom, From: since})
}

// blocked gives the cue of that name.
func (p *Proc) blocked(from, to Time) {
	if l := p.W.K.lineage; l != nil && to-from >= SlowCall {
		l.cues = append(l.cues, Cue{At: to, Kind: Blocked, Step: p.W.K.queue.by, Host: p.Host, From: from})
	}
}

// SlowCall is how long a call to a disk takes at least that may explain something.
const SlowCall = 10 * Millisecond

func (p *Proc) cue(c Cue) {
	l := p.W.K.lineage
	if l == nil {
		return
	}
	c.At, c.Step, c.Host = p.Now(), p.W.K.queue.by, p.Host
	l.cues = append(l.cues, c)
}

// Cues are those of a watched run, in order.
func (w *World) Cues() []Cue { return w.K.lineage.cues }

// Witness takes the cues of an engine that does not see its process.
type Witness interface {
	Learnt(part string)
	Paused(why string)
	Waited(why, whom string, since Time)
}

// Blind is a Witness for tests of an engine alone.
type Blind struct{}

// Learnt does nothing.
func (Blind) Learnt(string) {}

// Paused does nothing.
func (Blind) Paused(string) {}

// Waited does nothing.
func (Blind) Waited(string, string, Time) {}
