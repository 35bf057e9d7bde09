// Package causes finds out what an outage was spent on.
//
// In a watched run every event remembers the one that put it on the clock, and programs say when they learn something and
// what they have waited for. So a way leads from the first success after an outage back to the fault, and each stretch of it
// is a part of the outage: see walk.
//
// It is written for mqsim's own commands. Its exported names stay in later releases; see docs/compatibility.md.
package causes

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Record is what a watched run says about itself.
type Record struct {
	w      *sim.World
	waits  map[string]models.Wait
	timers []string // the settings of waits
	tell   func(fault *sim.DomainEvent) result.Text
	told   map[*sim.DomainEvent]result.Text
	cues   map[uint32][]*sim.Cue // pauses and deadlines that were over in a step
	events map[uint32][]*sim.DomainEvent
	// These are in order of time.
	expired []*sim.Cue                    // all pauses and deadlines
	news    [][]news                      // by host
	calls   map[*sim.Host][]*sim.Cue      // to disks that took long, by their ends
	longest sim.Time                      // of those calls
	blows   map[string][]*sim.DomainEvent // by host; see blow
}

// turns are the domain events after which the program that tells of them answers otherwise.
var turns = []string{
	"process-ready", "node-up", "node-resumed", "alarm-cleared",
	"leader-elected", "promoted", "role-changed", "master-elected", "controller-elected", "zk-leader-elected",
	"group-rebalance", "group-member-expired", "group-member-left", "consumer-assigned",
	"isr-shrink", "sync-state-set", "slave-connected", "slave-caught-up", "mirror-joined", "sync-finished",
}

// news is a moment from which on a host answered otherwise: a program learnt something, or a fault was lifted.
type news struct {
	at     sim.Time
	step   uint32
	part   string
	copied bool // it was about copies, for which only writers wait
}

// Read puts the record of a watched run in order. tell says what the beginning or the end of a fault means: "broker-1 is killed".
func Read(w *sim.World, waits []models.Wait, tell func(fault *sim.DomainEvent) result.Text) *Record {
	r := &Record{
		w: w, tell: tell, told: map[*sim.DomainEvent]result.Text{},
		waits: map[string]models.Wait{}, cues: map[uint32][]*sim.Cue{}, events: map[uint32][]*sim.DomainEvent{},
		news: make([][]news, len(w.Hosts)), calls: map[*sim.Host][]*sim.Cue{}, blows: map[string][]*sim.DomainEvent{},
	}
	for _, wait := range waits {
		r.waits[wait.Name], r.timers = wait, append(r.timers, wait.Setting)
	}
	r.readCues()
	r.readEvents()
	for _, list := range r.news {
		slices.SortStableFunc(list, func(a, b news) int { return cmp.Compare(a.at, b.at) })
	}
	return r
}

func (r *Record) readCues() {
	cues := r.w.Cues()
	for i := range cues {
		switch c := &cues[i]; c.Kind {
		case sim.Learnt:
			r.learns(c.Host, news{c.At, c.Step, c.Part, false})
		case sim.Blocked:
			r.calls[c.Host], r.longest = append(r.calls[c.Host], c), max(r.longest, c.At-c.From)
		default:
			r.cues[c.Step], r.expired = append(r.cues[c.Step], c), append(r.expired, c)
		}
	}
	for _, h := range r.w.Hosts {
		slices.SortFunc(r.calls[h], func(a, b *sim.Cue) int { return cmp.Compare(a.At, b.At) })
	}
}

func (r *Record) readEvents() {
	connected := map[[2]string]*sim.DomainEvent{}
	for i := range r.w.Trace.Events {
		e := &r.w.Trace.Events[i]
		r.events[e.Step] = append(r.events[e.Step], e)
		if slices.Contains(turns, e.Kind) && !r.again(e, connected) && r.host(e.Step) != nil {
			r.learns(r.host(e.Step), news{e.At, e.Step, e.Part, strings.HasPrefix(e.Kind, "slave-")})
		}
		switch e.Kind {
		case "process-died", "host-down", "process-paused":
			r.blows[e.Host.Name] = append(r.blows[e.Host.Name], e)
		case "fault-start":
			for _, name := range e.About {
				r.blows[name] = append(r.blows[name], e)
			}
		case "fault-end":
			for _, name := range e.About {
				r.learns(r.w.HostNamed(name), news{e.At, e.Step, "", false})
			}
		}
	}
}

// within returns the elements of a list in order of time that lie in [from, to).
func within[T any](list []T, at func(*T) sim.Time, from, to sim.Time) []T {
	list = list[sort.Search(len(list), func(i int) bool { return at(&list[i]) >= from }):]
	return list[:sort.Search(len(list), func(i int) bool { return at(&list[i]) >= to })]
}

func cueTime(c **sim.Cue) sim.Time { return (*c).At }

// newsOf returns what a host learnt after one instant and before another.
func (r *Record) newsOf(h *sim.Host, after, before sim.Time) []news {
	return within(r.news[h.ID], func(n *news) sim.Time { return n.at }, after+1, before)
}

// until words a wait that ends with a fault, its end or an operation.
func (r *Record) until(e *sim.DomainEvent) result.Text {
	if _, known := r.told[e]; !known {
		r.told[e] = i18n.Textf("until %s", r.tell(e))
	}
	return r.told[e]
}

// again says that a slave has merely connected anew: nothing had befallen it or its master since the last time.
func (r *Record) again(e *sim.DomainEvent, last map[[2]string]*sim.DomainEvent) bool {
	if e.Kind != "slave-connected" {
		return false
	}
	pair := [2]string{e.Host.Name, e.Text}
	before := last[pair]
	last[pair] = e
	return before != nil && r.blow(pair[0], before.At, e.At) == nil && r.blow(pair[1], before.At, e.At) == nil
}

// blocked says whether a host spent most of a stretch of time waiting for its disk.
func (r *Record) blocked(h *sim.Host, from, to sim.Time) bool {
	sum := sim.Time(0)
	for _, c := range within(r.calls[h], cueTime, from, to+r.longest) {
		sum += max(0, min(c.At, to)-max(c.From, from))
	}
	return 2*sum > to-from
}

func (r *Record) learns(h *sim.Host, n news) { r.news[h.ID] = append(r.news[h.ID], n) }

// host is the machine on which a step happened; nil for the network and the operator.
func (r *Record) host(step uint32) *sim.Host { return r.w.HostOf(r.w.Step(step).Node) }

// concerns says whether what was learnt about one thing matters to one of several: a partition and the group that reads it. A topic
// and a group of brokers matter to their partitions.
func concerns(what string, names []string) bool {
	return what == "" || slices.ContainsFunc(names, func(name string) bool {
		return name == "" || name == what || strings.HasPrefix(name, what) && (name[len(what)] == '/' || name[len(what)] == '-')
	})
}

// learnt is the last time after an instant that one of some hosts learnt something that matters to an outage before it was visited.
func (r *Record) learnt(hosts []visit, o *Outage, from sim.Time) (news, bool) {
	var last news
	for _, v := range hosts {
		for _, n := range slices.Backward(r.newsOf(v.host, max(from, last.at), v.at)) {
			if concerns(n.part, o.Names) && (!o.Read || !n.copied) {
				last = n
				break
			}
		}
	}
	return last, last.step != 0
}
