// Package timeline describes a run in sentences: the faults and operations, how the cluster reacted, the incidents
// that clients suffered, and the harm to messages. It adds no finding of its own. Every entry is an event of the run
// or a figure of its ledger, and every cause is a reason that the result already has.
package timeline

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/interval"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// entry is one line of the timeline.
type entry struct {
	at      sim.Time
	host    string
	fault   string // that it begins
	kind    string // one of the result.Moment… constants
	text    i18n.Text
	because i18n.Text
	weight  weight
	repeats i18n.Text // entries with the same non-empty key are occurrences of one thing

	// Of an incident or a harm: its reasons, what it depends on, and what is told of that.
	reasons []result.Reason
	needs   []result.Condition
	reruns  i18n.Text
}

// weight decides whether an entry is on the first screen.
type weight uint8

const (
	detail     weight = iota // never
	incidental               // only if it happened during an incident
	relevant                 // also if it precedes a change of leader, an incident or a harm
	notable                  // unless the timeline is too long
	essential                // always
)

// order is how entries of one instant follow each other: causes before effects.
var order = []string{
	result.MomentFault, result.MomentOperation, result.MomentFailure, result.MomentUndone, result.MomentNoticed,
	result.MomentBack, result.MomentTakesOver, result.MomentInSync, result.MomentReads, result.MomentResumed,
	result.MomentStands, result.MomentImpaired, result.MomentLost, result.MomentHarm,
}

// builder collects the entries of one run.
type builder struct {
	run     *runview.Run
	result  *result.Result // nil in a run that is still going on
	ongoing bool           // the run has not ended, so an entry must not depend on later events
	terms   *terms
	leaders leaders
	merged  map[int]bool      // events that are part of an earlier entry
	shares  map[string]string // the partitions that each consumer was last said to read
	sources map[string]string // the slave that each consumer was last said to read a broker group from
	entries []entry

	controllers []term
	windows     *interval.Tree[faults.Window, sim.Time] // the faults of the run
	faultEnds   map[faultEnd]bool                       // those that have an entry
}

func newBuilder(run *runview.Run) *builder {
	return &builder{
		run: run, terms: termsOf(run.Model), leaders: leadersOf(run),
		merged: map[int]bool{}, shares: map[string]string{}, sources: map[string]string{},
		controllers: controllerTerms(run), faultEnds: map[faultEnd]bool{},
		windows: interval.NewTree(run.Faults, func(f faults.Window) (sim.Time, sim.Time) { return f.From, f.To }),
	}
}

// Build returns the timeline of a finished run. Its first entry describes the system. The result must have its
// incidents and harms, with their reasons.
func Build(run *runview.Run, r *result.Result) []result.Moment {
	b := newBuilder(run)
	b.result = r
	b.faults()
	b.events(0)
	b.incidents(r)
	b.harms(r)
	b.releases(r)
	b.pageCacheAssumption(r)
	b.sort()
	b.foldRepeats()
	b.weigh(r.Incidents)
	b.tellReruns()
	return b.moments(0)
}

// Recent returns the timeline of a run that is still going on, from a time on. Such a run has no ledger yet: the
// caller passes the write outages that it has seen.
func Recent(run *runview.Run, since sim.Time, outages []result.Outage) []result.Moment {
	b := newBuilder(run)
	b.ongoing = true
	b.faults()
	b.events(since)
	for _, o := range outages {
		if o.Scope == "full" && !o.Open && o.To-o.From >= result.Seconds(simultaneous) {
			b.add(entry{at: timeOf(o.To), kind: result.MomentResumed, weight: essential,
				text: resumed(i18n.T(allWrites), o.To-o.From)})
		}
	}
	b.sort()
	for i := range b.entries {
		e := &b.entries[i]
		accompanies := e.kind == result.MomentInSync && i > 0 && e.at-b.entries[i-1].at < simultaneous
		if e.weight == relevant && e.kind != result.MomentReads && !accompanies {
			e.weight = notable
		}
	}
	return b.moments(since)
}

func (b *builder) add(e entry) { b.entries = append(b.entries, e) }

func (b *builder) sort() {
	slices.SortStableFunc(b.entries, func(x, y entry) int {
		return cmp.Or(cmp.Compare(x.at, y.at), slices.Index(order, x.kind)-slices.Index(order, y.kind))
	})
}

func (b *builder) moments(since sim.Time) []result.Moment {
	setup, details := describeSystem(b.run)
	out := []result.Moment{{Kind: result.MomentScene, Text: setup, Details: details}}
	for _, e := range b.entries {
		if e.at >= since {
			out = append(out, result.Moment{
				T: result.Seconds(e.at), Host: e.host, Kind: e.kind, Text: i18n.Typeset(e.text), Because: i18n.Typeset(e.because),
				Reruns: i18n.Typeset(e.reruns), Minor: e.weight < notable, Fault: e.fault,
			})
		}
	}
	return out
}

func timeOf(n result.Number) sim.Time { return sim.Time(n.Nanoseconds()) }
