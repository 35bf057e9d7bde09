package ledger

import (
	"cmp"
	"slices"
	"sync"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// maxExamples is how many messages stand for a harm.
const maxExamples = 3

// severity orders the kinds of harm, the worst first.
var severity = []result.HarmKind{
	result.HarmLost, result.HarmSkipped, result.HarmCorrupted, result.HarmPhantom, result.HarmDiscarded,
	result.HarmFailed, result.HarmUnknown, result.HarmWeak, result.HarmWaiting, result.HarmDuplicate, result.HarmReordered,
}

// harmKey is what the messages of one harm have in common.
type harmKey struct {
	kind   result.HarmKind
	status string
	group  int // -1 if the harm concerns no single subscriber
	Label
}

type harm struct {
	harmKey
	count       int64
	shared      int64 // see result.Harm
	first, last sim.Time
	parts       map[uint32]bool
	clients     []string
	named       map[string]bool // those clients
	examples    []sim.MsgID
	victims     []Victim

	// The partition and the client of the previous message, which the next one usually shares.
	part   uint32
	client string
}

// harms groups messages by their bad outcome.
type harms struct {
	h     *workload.History
	list  []*harm
	byKey map[harmKey]*harm
	last  *harm
	// missed has the messages that the subscribers so far have skipped or not read.
	missed map[miss]bool
}

type miss struct {
	kind result.HarmKind
	id   sim.MsgID
}

// add counts a message. part and client may be unknown, and id may be noMessage.
func (hs *harms) add(key harmKey, id sim.MsgID, at sim.Time, part uint32, client string) {
	if hs.last == nil || hs.last.harmKey != key {
		if hs.byKey[key] == nil {
			fresh := &harm{harmKey: key, first: at, last: at, parts: map[uint32]bool{}, named: map[string]bool{}, part: workload.NoPart}
			hs.list, hs.byKey[key] = append(hs.list, fresh), fresh
		}
		hs.last = hs.byKey[key]
	}
	h := hs.last
	h.count, h.first, h.last = h.count+1, min(h.first, at), max(h.last, at)
	if part != h.part {
		h.part, h.parts[part] = part, true
	}
	if client != h.client && client != "" && !h.named[client] {
		h.clients, h.named[client] = append(h.clients, client), true
	}
	h.client = client
	if id != noMessage && len(h.examples) < maxExamples && !slices.Contains(h.examples, id) {
		h.examples = append(h.examples, id)
	}
}

// share notes whether another subscriber has missed a message in the same way as that of the harm that has just counted it.
func (hs *harms) share(id sim.MsgID) {
	switch m := (miss{hs.last.kind, id}); {
	case hs.missed[m]:
		hs.last.shared++
	case hs.last.group < len(hs.h.Groups)-1: // else no further subscriber follows
		hs.missed[m] = true
	}
}

// keep adds a message to the victims of the harm that has just counted it.
func (hs *harms) keep(f *Finding, id sim.MsgID, part uint32) {
	hs.last.victims = append(hs.last.victims, Victim{ID: id, Offset: f.Offset, Delivery: int32(f.Delivery), Part: part})
}

// addFindings counts losses and the anomalies of deliveries. Skipped messages are counted for each subscriber with
// its read outcomes. ended is when the audit ran.
func (hs *harms) addFindings(list []Finding, ended sim.Time) {
	skips := sync.OnceValue(hs.indexSkips)
	for i := range list {
		f := &list[i]
		key := harmKey{kind: f.Kind, group: -1, Label: f.Label}
		switch {
		case f.Kind == result.HarmSkipped:
		case f.Kind == result.HarmLost && f.Cause == autopsy.Compaction && f.Class != result.Violation: // superseded, and no longer owed
		case f.Kind == result.HarmDiscarded && len(skips()[f.ID]) > 0: // it counts once, under the worse harm
			for _, v := range skips()[f.ID] {
				v.Erased = true
			}
		case f.Kind == result.HarmLost || f.Kind == result.HarmDiscarded:
			s := hs.h.Send(f.ID)
			hs.add(key, f.ID, s.Done, s.Part, hs.h.Producers[f.ID.Producer()].Name)
			hs.keep(f, f.ID, s.Part)
		case f.Delivery < 0:
			hs.add(key, noMessage, ended, workload.NoPart, "")
		default:
			d := &hs.h.Deliveries[f.Delivery]
			id, consumer := d.ID, &hs.h.Consumers[d.Consumer]
			key.group = consumer.Group
			if f.Kind == result.HarmCorrupted {
				id = noMessage
			}
			hs.add(key, id, d.At, d.Part, consumer.Name)
			hs.keep(f, id, d.Part)
		}
	}
}

// indexSkips returns the victims of all skips by their message.
func (hs *harms) indexSkips() map[sim.MsgID][]*Victim {
	index := map[sim.MsgID][]*Victim{}
	for _, h := range hs.list {
		for i := range h.victims {
			if v := &h.victims[i]; h.kind == result.HarmSkipped {
				index[v.ID] = append(index[v.ID], v)
			}
		}
	}
	return index
}

// ranked returns the harms, the worst kind first.
func (hs *harms) ranked() []*harm {
	return slices.SortedStableFunc(slices.Values(hs.list), func(a, b *harm) int {
		return cmp.Or(slices.Index(severity, a.kind)-slices.Index(severity, b.kind), cmp.Compare(b.count, a.count))
	})
}

func (hs *harms) sorted() (out []result.Harm) {
	for _, h := range hs.ranked() {
		x := result.Harm{
			Kind: h.kind, Count: h.count, Shared: h.shared, First: result.Seconds(h.first), Last: result.Seconds(h.last), Clients: h.clients,
			Status: h.status, Cause: h.Cause, Class: h.Class, By: h.By,
		}
		if names := partNames(hs.h, h.parts); len(names) > 0 {
			x.Partitions = names
		}
		if h.Class != result.Violation && !h.Why.IsZero() {
			x.Reasons = []result.Reason{{From: x.First, To: x.Last, Text: h.Why, Source: h.Source}}
		}
		if h.group >= 0 {
			x.Subscriber = hs.h.Groups[h.group].Name
		}
		for _, id := range h.examples {
			x.Examples = append(x.Examples, id.String())
		}
		out = append(out, x)
	}
	return out
}
