package sim

import "github.com/mqsim/mqsim/internal/base/i18n"

// Trace is the record of a run: domain events and role changes are always kept (they are rare),
// and everything is part of the digest.
type Trace struct {
	w *World

	Events         []DomainEvent
	Roles          []RoleChange
	InSync         []SyncChange
	Violations     []Violation
	ViolationCount int
	Mishaps        []Mishap
	Notices        []DomainEvent // see Proc.Notice
	Readings       []*Reading    // in order of their start
	Marks          []Mark

	listeners []func(DomainEvent)
	probes    map[string]int
	probeList []string
	commits   map[[2]string]*Commit // by group and partition
}

// DomainEvent is something that a person would want to read in a log: an election, an ISR change.
type DomainEvent struct {
	At   Time
	Host *Host // nil: nobody in particular
	Kind string
	Part string // partition, queue or group, "" if none
	// Text is part of the trace hash and is for programs to match on. Message is what users read.
	Text string
	// About is whom or what else the event is about: the node that went down, the partitions that a consumer got. It is
	// for programs and no part of the digest.
	About []string
	Step  uint32 // in which it happened, in a watched run

	detail Detail
}

// Message returns the text of the event as users read it.
func (e DomainEvent) Message() i18n.Text {
	if e.detail.format == "" {
		return i18n.Raw(e.Text)
	}
	return e.detail.Text()
}

// RoleChange starts a new stretch of a host's role lane.
type RoleChange struct {
	At   Time
	Host *Host
	Role string
}

// SyncChange begins a time in which these hosts, and no others, count as having all of a partition. It is no part of the
// digest: events tell of the same.
type SyncChange struct {
	At    Time
	Part  string
	Hosts []string
}

// InSync records who has all of a partition from this moment on.
func (w *World) InSync(part string, hosts []string) {
	w.Trace.InSync = append(w.Trace.InSync, SyncChange{At: w.Now(), Part: part, Hosts: hosts})
}

// Emit records a domain event and tells those who wait for one (faults with when:, operations).
func (w *World) Emit(h *Host, kind, part, text string) { w.EmitDetail(h, kind, part, Verbatim(text)) }

// EmitDetail is Emit with a text that is translated for users.
func (w *World) EmitDetail(h *Host, kind, part string, d Detail) {
	e := DomainEvent{At: w.Now(), Host: h, Kind: kind, Part: part, Text: d.traced, Step: w.K.queue.by, detail: d}
	t := &w.Trace
	t.Events = append(t.Events, e)
	w.foldString(kind)
	w.foldString(part)
	w.foldString(e.Text)
	for _, f := range t.listeners {
		f(e)
	}
}

// About says whom or what else the event is about that was emitted last.
func (w *World) About(names ...string) { w.Trace.Events[len(w.Trace.Events)-1].About = names }

// Notice records an event for the timeline alone. Unlike Emit it is not part of the digest, and no fault can wait for it.
func (p *Proc) Notice(kind, part, text string, about ...string) {
	t := &p.W.Trace
	t.Notices = append(t.Notices, DomainEvent{At: p.Now(), Host: p.Host, Kind: kind, Part: part, Text: text, About: about})
}

// OnEmit calls f for every later domain event, in order of registration.
func (w *World) OnEmit(f func(DomainEvent)) {
	w.Trace.listeners = append(w.Trace.listeners, f)
}

func (t *Trace) role(h *Host, role string) {
	if h.role == role {
		return
	}
	h.role = role
	t.Roles = append(t.Roles, RoleChange{At: t.w.Now(), Host: h, Role: role})
	t.w.foldString(role)
}

// probe counts that a rare branch of an engine was reached.
func (t *Trace) probe(name string) {
	if t.probes == nil {
		t.probes = map[string]int{}
	}
	if t.probes[name] == 0 {
		t.probeList = append(t.probeList, name)
	}
	t.probes[name]++
}

// Probes returns the rare branches that this run reached, in order of first visit, with counts.
func (t *Trace) Probes() (names []string, counts []int) {
	for _, n := range t.probeList {
		names, counts = append(names, n), append(counts, t.probes[n])
	}
	return names, counts
}

// foldString adds a text to the digest (FNV-1a, 64 bits).
func (w *World) foldString(s string) {
	h := uint64(14695981039346656037)
	for i := 0; i < len(s); i++ {
		h = (h ^ uint64(s[i])) * 1099511628211
	}
	w.K.Fold(h)
}
