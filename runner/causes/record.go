// Package causes finds out what an outage was spent on.
//
// In a watched run every event remembers the one that put it on the clock, and programs say when they learn something and
// what they have waited for. So a way leads from the first success after an outage back to the fault, and each stretch of it
// is a part of the outage: see walk.
//
// Internal to mqsim: its names may change in any release, see docs/compatibility.md.
package causes

import (
	"slices"
	"strings"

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
	cues   map[uint32][]*sim.Cue // pauses and deadlines that were over in a step
	events map[uint32][]*sim.DomainEvent
	news   [][]news   // by host, in order of time
	calls  []*sim.Cue // to disks that took long, in order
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
		w: w, tell: tell, waits: map[string]models.Wait{}, cues: map[uint32][]*sim.Cue{}, events: map[uint32][]*sim.DomainEvent{},
		news: make([][]news, len(w.Hosts)),
	}
	for _, wait := range waits {
		r.waits[wait.Name], r.timers = wait, append(r.timers, wait.Setting)
	}
	connected := map[[2]string]*sim.DomainEvent{}
	cues := w.Cues()
	for i := range cues {
		switch c := &cues[i]; c.Kind {
		case sim.Learnt:
			r.learns(c.Host, news{c.At, c.Step, c.Part, false})
		case sim.Blocked:
			r.calls = append(r.calls, c)
		default:
			r.cues[c.Step] = append(r.cues[c.Step], c)
		}
	}
	for i := range w.Trace.Events {
		e := &w.Trace.Events[i]
		r.events[e.Step] = append(r.events[e.Step], e)
		if h := r.host(e.Step); h != nil && slices.Contains(turns, e.Kind) && !r.again(e, connected) {
			r.learns(h, news{e.At, e.Step, e.Part, strings.HasPrefix(e.Kind, "slave-")})
		}
		if e.Kind == "fault-end" {
			for _, name := range e.About {
				r.learns(w.HostNamed(name), news{e.At, e.Step, "", false})
			}
		}
	}
	for _, list := range r.news {
		slices.SortStableFunc(list, func(a, b news) int { return int(max(-1, min(1, a.at-b.at))) })
	}
	return r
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
	for _, c := range r.calls {
		if c.Host == h {
			sum += max(0, min(c.At, to)-max(c.From, from))
		}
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
		return name == "" || name == what || strings.HasPrefix(name, what+"/") || strings.HasPrefix(name, what+"-")
	})
}

// learnt is the last time after an instant that one of some hosts learnt something that matters to an outage before it was visited.
func (r *Record) learnt(hosts []visit, o *Outage, from sim.Time) (news, bool) {
	var last news
	for _, v := range hosts {
		list := r.news[v.host.ID]
		for i := len(list) - 1; i >= 0 && list[i].at > from; i-- {
			if n := list[i]; n.at < v.at && n.at > last.at && concerns(n.part, o.Names) && (!o.Read || !n.copied) {
				last = n
				break
			}
		}
	}
	return last, last.step != 0
}
