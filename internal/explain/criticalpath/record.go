// Package criticalpath finds out what an outage was spent on.
//
// In an instrumented replay (a watched run), every event records the one that scheduled it, and programs report their state
// changes and the timers that they waited for. So a critical path leads from the first success after an outage back to the
// fault, and each stretch of it is a phase of the outage: see walk.
package criticalpath

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Record is an index of the cues and domain events of an instrumented replay. It is not safe for concurrent use.
type Record struct {
	w          *sim.World
	waits      map[string]models.Wait // by name
	timers     []string               // the settings of waits
	describe   func(fault *sim.DomainEvent) result.Text
	untilTexts map[*sim.DomainEvent]result.Text // a cache of untilText
	cues       map[uint32][]*sim.Cue            // by step: the pauses and deadlines that expired in it
	events     map[uint32][]*sim.DomainEvent    // by step

	// Each of these lists is in order of time, as within requires.
	expired      []*sim.Cue // all pauses and deadlines
	faultStarts  []*sim.DomainEvent
	takeovers    []*sim.DomainEvent
	changes      []*sim.DomainEvent            // all that can turn an outage
	stateChanges [][]stateChange               // by host ID
	failures     map[string][]*sim.DomainEvent // by host name: crashes, pauses and starts of faults
	diskCalls    map[*sim.Host][]*sim.Cue      // the slow ones, ordered by their ends

	longestDiskCall sim.Time // on any host
}

// stateChangeEvents are the kinds of domain events after which the program that emits them responds differently.
var stateChangeEvents = []string{
	"process-ready", "node-up", "node-resumed", "alarm-cleared",
	"leader-elected", "promoted", "role-changed", "master-elected", "controller-elected", "zk-leader-elected",
	"group-rebalance", "group-member-expired", "group-member-left", "consumer-assigned",
	"isr-shrink", "sync-state-set", "slave-connected", "slave-caught-up", "mirror-joined", "sync-finished",
}

// stateChange is an instant from which a host responds differently, so that a request which failed may now succeed:
// a program learnt something, or a fault ended.
type stateChange struct {
	at          sim.Time
	step        uint32
	part        string // the partition, queue, topic or group that it affects; empty for all
	replication bool   // it affects only replication, for which producers wait and consumers do not
}

// Read indexes an instrumented replay, which must have ended. waits are those that the model's programs report.
// describe puts the start or the end of a fault into words: "broker-1 is killed".
func Read(w *sim.World, waits []models.Wait, describe func(fault *sim.DomainEvent) result.Text) *Record {
	r := &Record{
		w:            w,
		waits:        map[string]models.Wait{},
		describe:     describe,
		untilTexts:   map[*sim.DomainEvent]result.Text{},
		cues:         map[uint32][]*sim.Cue{},
		events:       map[uint32][]*sim.DomainEvent{},
		stateChanges: make([][]stateChange, len(w.Hosts)),
		failures:     map[string][]*sim.DomainEvent{},
		diskCalls:    map[*sim.Host][]*sim.Cue{},
	}
	for _, wait := range waits {
		r.waits[wait.Name] = wait
		r.timers = append(r.timers, wait.Setting)
	}
	r.readCues()
	r.readEvents()
	// Both have added state changes. Of simultaneous ones, those from cues stay first.
	for _, list := range r.stateChanges {
		slices.SortStableFunc(list, func(a, b stateChange) int { return cmp.Compare(a.at, b.at) })
	}
	return r
}

// readCues files each cue as a state change, a slow disk call or an expired timer.
func (r *Record) readCues() {
	cues := r.w.Cues()
	for i := range cues {
		c := &cues[i]
		switch c.Kind {
		case sim.Learnt:
			r.addStateChange(c.Host, stateChange{c.At, c.Step, c.Part, false})
		case sim.Blocked:
			r.diskCalls[c.Host] = append(r.diskCalls[c.Host], c)
			r.longestDiskCall = max(r.longestDiskCall, c.At-c.From)
		default:
			r.cues[c.Step] = append(r.cues[c.Step], c)
			r.expired = append(r.expired, c)
		}
	}
	// A disk call is reported when it starts, but its At is its end.
	for _, h := range r.w.Hosts {
		slices.SortFunc(r.diskCalls[h], func(a, b *sim.Cue) int { return cmp.Compare(a.At, b.At) })
	}
}

// readEvents indexes the domain events by step, and collects the failures and state changes among them.
func (r *Record) readEvents() {
	lastConnect := map[[2]string]*sim.DomainEvent{}
	for i := range r.w.Trace.Events {
		e := &r.w.Trace.Events[i]
		r.events[e.Step] = append(r.events[e.Step], e)
		if slices.Contains(stateChangeEvents, e.Kind) {
			routine := r.trackReconnect(e, lastConnect)
			host := r.host(e.Step)
			if !routine && host != nil {
				replication := strings.HasPrefix(e.Kind, "slave-")
				r.addStateChange(host, stateChange{e.At, e.Step, e.Part, replication})
			}
		}
		if slices.Contains(changes, e.Kind) {
			r.changes = append(r.changes, e)
		}
		if slices.Contains(takeovers, e.Kind) {
			r.takeovers = append(r.takeovers, e)
		}
		switch e.Kind {
		case "process-died", "host-down", "process-paused":
			r.failures[e.Host.Name] = append(r.failures[e.Host.Name], e)
		case "fault-start":
			r.faultStarts = append(r.faultStarts, e)
			for _, name := range e.About {
				r.failures[name] = append(r.failures[name], e)
			}
		case "fault-end":
			for _, name := range e.About {
				r.addStateChange(r.w.HostNamed(name), stateChange{at: e.At, step: e.Step})
			}
		}
	}
}

// within returns the elements whose time lies in [from, to). The list must be in order of time, and the result aliases it.
func within[T any](list []T, at func(*T) sim.Time, from, to sim.Time) []T {
	list = list[sort.Search(len(list), func(i int) bool { return at(&list[i]) >= from }):]
	return list[:sort.Search(len(list), func(i int) bool { return at(&list[i]) >= to })]
}

func cueTime(c **sim.Cue) sim.Time { return (*c).At }

// stateChangesOf returns the state changes of a host between two instants, both excluded.
func (r *Record) stateChangesOf(h *sim.Host, after, before sim.Time) []stateChange {
	return within(r.stateChanges[h.ID], func(c *stateChange) sim.Time { return c.at }, after+1, before)
}

// untilText returns the text of a wait that ends with the start or end of a fault, or with an operation.
func (r *Record) untilText(e *sim.DomainEvent) result.Text {
	if _, ok := r.untilTexts[e]; !ok {
		r.untilTexts[e] = i18n.Textf("until %s", r.describe(e))
	}
	return r.untilTexts[e]
}

// trackReconnect records a slave's connection to its master in last, and reports whether it is a routine reconnection:
// neither host has failed since their previous one, so it changes no state. Other events are ignored.
// Calls must come in order of time, with r.failures complete up to e.
func (r *Record) trackReconnect(e *sim.DomainEvent, last map[[2]string]*sim.DomainEvent) (routine bool) {
	if e.Kind != "slave-connected" {
		return false
	}
	hosts := [2]string{e.Host.Name, e.Text}
	previous := last[hosts]
	last[hosts] = e
	return previous != nil &&
		r.firstFailure(hosts[0], previous.At, e.At) == nil &&
		r.firstFailure(hosts[1], previous.At, e.At) == nil
}

// blockedOnDisk reports whether the slow disk calls of a host add up to more than half of a period.
func (r *Record) blockedOnDisk(h *sim.Host, from, to sim.Time) bool {
	var blocked sim.Time
	// Calls are ordered by their ends, and one that overlaps the period ends less than longestDiskCall after it.
	for _, c := range within(r.diskCalls[h], cueTime, from, to+r.longestDiskCall) {
		blocked += max(0, min(c.At, to)-max(c.From, from))
	}
	return 2*blocked > to-from
}

// addStateChange appends to the list of a host, which must not be nil. Read sorts the lists in the end.
func (r *Record) addStateChange(h *sim.Host, c stateChange) {
	r.stateChanges[h.ID] = append(r.stateChanges[h.ID], c)
}

// host returns the machine on which a step happened; nil for the network and the operator.
func (r *Record) host(step uint32) *sim.Host { return r.w.HostOf(r.w.Step(step).Node) }

// concerns reports whether a change of subject affects one of names, such as a partition and the group that reads it. A topic
// and a broker group affect their partitions. An empty string on either side matches everything.
func concerns(subject string, names []string) bool {
	return subject == "" || slices.ContainsFunc(names, func(name string) bool {
		isPartition := strings.HasPrefix(name, subject+"/") || strings.HasPrefix(name, subject+"-")
		return name == "" || name == subject || isPartition
	})
}

// lastStateChange returns the latest state change after from that affects an outage, on any of the visited hosts before
// the time of its visit. Of simultaneous changes on several hosts, that of the first in the list counts.
func (r *Record) lastStateChange(visits []visit, o *Outage, from sim.Time) (last stateChange, ok bool) {
	for _, v := range visits {
		for _, c := range slices.Backward(r.stateChangesOf(v.host, max(from, last.at), v.at)) {
			if concerns(c.part, o.Names) && (!o.Read || !c.replication) {
				last = c
				break
			}
		}
	}
	return last, last.step != 0
}
