package checker

import (
	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Input is all that the judge gets to see of a run. Times count from the start of the load.
type Input struct {
	History *workload.History

	// The window is [Warmup, Duration); Ended is the end of the drain.
	Warmup, Duration, Ended sim.Time
	SLO                     sim.Time // the longest wait that counts as available

	Faults []FaultWindow // faults and operations
	// NotReady says why the setup did not get ready; it is empty if it did.
	NotReady i18n.Text
	// Invalid are further reasons why the run proves nothing: a refused operation that had to
	// succeed, a selector that matched nobody.
	Invalid []i18n.Text
	// Broken says that an invariant of the engines did not hold: our bug, so the verdict is invalid.
	Broken bool
	// Random says that the schedule was drawn, not written: then a fault on something that is
	// already in that state is normal.
	Random bool

	Promises []models.Promise
	// PromisesOf, if set, returns a narrower table for the messages of one producer, or nil. It replaces Promises for them.
	PromisesOf func(producer int) []models.Promise

	Causes []string   // of the losses, in the order of History.Lost; "" where nobody knows
	Seen   [][]string // what else their biographies show; nil where nobody looked
	// Vanished says what became of the messages of workload.History.Vanished.
	Vanished map[sim.MsgID]autopsy.Finding
	Model    []models.Metric // the model's own counters
	Mishaps  []sim.Mishap
	Origin   sim.Time // t = 0 of the history on the clock of the mishaps
	Quirks   []string // names of historical behaviours that can be switched off
	// QuirkByIssue names the quirk of the run that an issue such as KAFKA-7235 reports.
	QuirkByIssue map[string]string
	// Subscribes, if set, reports whether a consumer's filter matches the messages of a producer, both by name.
	Subscribes func(consumer, producer string) bool
	// Access, if set, returns how a group could read a partition.
	Access func(group int, part uint32) workload.Access
	// BlockedUntil, if set, returns until when the broker did not read what a producer wrote to a partition at an instant.
	BlockedUntil func(producer int, part uint32, at sim.Time) sim.Time
	// CutShort is the setting that ended the drain before consumers can be expected to be done; "" if none did.
	CutShort string
	// Stuck says why the cluster did not converge after the drain; zero if it did.
	Stuck result.Text
	// NeedsRepair says that a fault lasts which the configuration does not tolerate, so that no progress is required.
	NeedsRepair bool
	// Own are the metrics that the model adds to those of every model, from its table. nacked and
	// returned are reported if it lists them.
	Own      []models.Word
	Counters Counters

	Resources result.Resources // in the window
	// Unreplicated is the percentage of the window's throughput by which running replicas fell behind.
	Unreplicated result.Number
	// Unpaced says that a producer sends as fast as it can, so that there is no offered rate.
	Unpaced bool
	// Behind is models.Replicated.Behind at the end of each Step of the load.
	Behind []int64
	// Booting says that a server was still starting when the load ended.
	Booting bool
	// Interrupted says that the run was ended before the final read, so that no log can be compared with what was delivered.
	Interrupted bool
	// Unscanned says that the disks could not be searched for messages, as those of real brokers cannot.
	Unscanned bool
	// Surviving has the consumed messages of unserved logs that are on a server which will serve them without the stopped ones.
	Surviving map[sim.MsgID]bool
}

// Counters are what the world counted.
type Counters struct {
	NetworkBytes     int64
	ReplicationBytes int64 // the part between servers
	CrossZoneBytes   int64 // the part between hosts in different zones
	DiskBytes        int64
	Fsyncs           int64
	// Busy shares of the busiest host, in millionths of a percent.
	BusyCPU, BusyNIC, BusyDisk int64
}

// WindowKind tells faults from what an operator did.
type WindowKind uint8

// Kinds of windows.
const (
	Fault WindowKind = iota
	Operation
)

// FaultWindow is what became of one fault or operation: the stretch in which it held.
type FaultWindow struct {
	Name   string
	Action string // a fault's action, an operation's do
	Hosts  []string
	Kind   WindowKind
	From   sim.Time // workload.Never: it never fired
	To     sim.Time // its undo; workload.Never: never undone
	// TookHold: the world changed. Healed: the world changed back. Absorbed: the target was already
	// in that state.
	TookHold, Healed, Absorbed bool
	Permanent                  bool  // not meant to be undone
	Touched                    int64 // packets, calls or processes that it hit
	Note                       i18n.Text
}

// invalid lists why the run proves nothing.
func (in *Input) invalid() (why []i18n.Text) {
	if !in.NotReady.IsZero() {
		why = append(why, i18n.Textf("not ready: %s", in.NotReady))
	}
	for i := range in.Faults {
		if reason := in.Faults[i].invalid(in.Random); !reason.IsZero() {
			why = append(why, reason)
		}
	}
	why = append(why, in.Invalid...)
	if in.Random && in.failedToRecover() { // for a written schedule, it is a violation
		why = append(why, i18n.Textf("the healed cluster did not converge: %s", in.Stuck))
	}
	return why
}

func (f *FaultWindow) invalid(random bool) (reason i18n.Text) {
	what := i18n.Textf("fault %s", f.Name)
	if f.Kind == Operation {
		what = i18n.Textf("operation %s", f.Name)
	}
	switch {
	case f.From == never:
		reason = i18n.Textf("%s never fired", what)
	case random && (f.Absorbed || (!f.TookHold && f.mayMiss())):
	case f.Absorbed:
		reason = i18n.Textf("%s changed nothing: its target was already in that state", what)
	case !f.TookHold:
		reason = i18n.Textf("%s had no effect", what)
	case !f.Healed && !f.Permanent && f.Kind == Fault:
		reason = i18n.Textf("%s was not reverted", what)
	}
	if reason.IsZero() || f.Note.IsZero() {
		return reason
	}
	return i18n.Textf("%s (%s)", reason, f.Note)
}

// mayMiss reports whether a drawn fault or operation can find its target absent: a host, a process or a file.
func (f *FaultWindow) mayMiss() bool {
	return f.Kind == Operation || faults.KindOf(f.Action).MayMiss
}

// NewFaultWindow converts the injector's window, counting its times from origin.
func NewFaultWindow(f *faults.Window, origin sim.Time) FaultWindow {
	v := FaultWindow{
		Name: f.Name, Action: f.Action, Hosts: f.Hosts, From: f.From - origin, To: workload.Never,
		TookHold: f.TookHold, Healed: f.Healed, Absorbed: f.Absorbed, Permanent: f.Permanent, Touched: f.Touched, Note: f.Text,
	}
	if f.Operation {
		v.Kind = Operation
	}
	if f.To >= 0 {
		v.To = f.To - origin
	}
	return v
}
