package sim

import "slices"

// watch is what a watched run keeps beside its lineage: the biographies of some messages.
type watch struct {
	lives   []lives  // by producer
	notes   []Note   // in the order in which things happened
	next    []int32  // of each note: the next one of the same message + 1
	action  uint32   // the present action of a disk
	phrases *phrases // nil until Phrasef is called
}

// lives are those of a producer's messages, from the first one that is watched.
type lives struct {
	first uint32
	list  []life
}

// life is the biography of one message.
type life struct {
	watched     bool
	action      uint32 // of a disk, which was noted last
	first, last int32  // its notes + 1
}

// Note is one line of a biography.
type Note struct {
	At     Time
	ID     MsgID
	What   string // written, synced, removed, lost-in-power-loss, or a word of a model
	Host   string
	Detail string
	Other  *Host // whose name follows the detail; nil if none does

	phrases *phrases
}

// Text is the whole detail. It is put together when it is shown: few biographies are.
func (n *Note) Text() string {
	if n.Other == nil {
		return n.Detail
	}
	return n.Detail + " " + n.Other.Name
}

// usualNotes is how many lines a biography mostly has.
const usualNotes = 8

// Watch turns the run into a watched one: what happens to the bytes of these messages is noted.
// It must be called before the run begins and changes nothing else: the trace hash stays the same.
func (w *World) Watch(ids []MsgID) {
	w.watch = &watch{notes: make([]Note, 0, usualNotes*len(ids)), next: make([]int32, 0, usualNotes*len(ids)), action: 1}
	w.RecordSteps()
	w.WatchAlso(ids)
}

// WatchAlso watches messages that have not been sent yet; those of a producer must not precede its first watched one.
// Unlike Watch, it may be called between any two events, and it records no steps.
func (w *World) WatchAlso(ids []MsgID) {
	if w.watch == nil {
		w.watch = &watch{action: 1}
	}
	for _, id := range slices.Sorted(slices.Values(ids)) {
		for int(id.Producer()) >= len(w.watch.lives) {
			w.watch.lives = append(w.watch.lives, lives{})
		}
		own := &w.watch.lives[id.Producer()]
		if own.list == nil {
			own.first = id.Seq()
		}
		own.list = append(own.list, make([]life, max(0, int(id.Seq()-own.first)+1-len(own.list)))...)
		own.list[id.Seq()-own.first].watched = true
	}
}

// Unwatch ends the watch between two events, and forgets its biographies.
func (w *World) Unwatch() { w.watch = nil }

// Watching says whether this is a watched run.
func (w *World) Watching() bool { return w.watch != nil }

// Watched says whether the biography of id is wanted.
func (w *World) Watched(id MsgID) bool { return w.watch.life(id) != nil }

// life is nil if the message is not watched.
func (w *watch) life(id MsgID) *life {
	if w == nil || int(id.Producer()) >= len(w.lives) {
		return nil
	}
	own := &w.lives[id.Producer()]
	if i := id.Seq() - own.first; i < uint32(len(own.list)) && own.list[i].watched {
		return &own.list[i]
	}
	return nil
}

// Note adds a line to the biography of a watched message; for others it does nothing.
func (w *World) Note(id MsgID, what string, h *Host, detail string) {
	w.NoteWith(id, what, h, detail, nil)
}

// NoteWith is Note with a detail that ends with the name of another host: "from producer-0".
func (w *World) NoteWith(id MsgID, what string, h *Host, detail string, other *Host) {
	l := w.watch.life(id)
	if l == nil {
		return
	}
	n := Note{At: w.Now(), ID: id, What: what, Detail: detail, Other: other, phrases: w.watch.phrases}
	if h != nil {
		n.Host = h.Name
	}
	w.watch.notes, w.watch.next = append(w.watch.notes, n), append(w.watch.next, 0)
	if at := int32(len(w.watch.notes)); l.first == 0 {
		l.first, l.last = at, at
	} else {
		w.watch.next[l.last-1], l.last = at, at
	}
}

// NoteIn adds a line to the biography of every watched message with bytes in r. It is for engines that know a message
// by its bytes; ask Watching first where that is not cheap.
func (w *World) NoteIn(r Ref, what string, h *Host, detail string) {
	if w.watch != nil {
		w.Arena.Marked(r, func(id MsgID) { w.Note(id, what, h, detail) })
	}
}

// Notes are the lines of all biographies in the order in which things happened.
func (w *World) Notes() []Note {
	if w.watch == nil {
		return nil
	}
	return w.watch.notes
}

// dropped is what every run keeps of messages that a process stored nowhere.
type dropped struct {
	why []string  // "", and the causes of loss
	of  [][]uint8 // by producer and sequence number: an index into why
}

// Drop says that a process stores a message nowhere, though its producer is to hear that all is well. Every run keeps
// that, watched or not: if nobody else has the message there is nothing else to find out.
func (w *World) Drop(id MsgID, why string) {
	d := &w.dropped
	cause := slices.Index(d.why, why)
	if cause < 0 {
		d.why = append(d.why, why)
		cause = len(d.why) - 1
	}
	for int(id.Producer()) >= len(d.of) {
		d.of = append(d.of, nil)
	}
	list := &d.of[id.Producer()]
	if more := int(id.Seq()) + 1 - len(*list); more > 0 {
		*list = append(*list, make([]uint8, more)...)
	}
	(*list)[id.Seq()] = uint8(cause)
}

// WhyDropped is the cause that Drop was told, "" if a message was not dropped.
func (w *World) WhyDropped(id MsgID) string {
	d := &w.dropped
	if int(id.Producer()) >= len(d.of) || int(id.Seq()) >= len(d.of[id.Producer()]) {
		return ""
	}
	return d.why[d.of[id.Producer()][id.Seq()]]
}

// Biography appends the lines of one message to dst.
func (w *World) Biography(dst []Note, id MsgID) []Note {
	if l := w.watch.life(id); l != nil {
		for at := l.first; at != 0; at = w.watch.next[at-1] {
			dst = append(dst, w.watch.notes[at-1])
		}
	}
	return dst
}

// Speaker is, in a watched run, the host whose message is being handled; nil if none is.
func (w *World) Speaker() *Host { return w.speaker }

// begin begins an action of a disk, in which each message is noted once.
func (w *watch) begin() {
	if w != nil {
		w.action++
	}
}

// first says whether a watched message has not been met yet in the present action.
func (w *watch) first(id MsgID) bool {
	l := w.life(id)
	if l == nil || l.action == w.action {
		return false
	}
	l.action = w.action
	return true
}
