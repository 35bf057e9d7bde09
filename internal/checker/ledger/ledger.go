package ledger

import (
	"fmt"

	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Run is all that the ledger reads of a run. Times count from the start of the load.
type Run struct {
	History *workload.History // closed and audited
	// The load lasts until Duration and the drain until Ended. Incidents that are over by Warmup are not reported.
	Warmup, Duration, Ended sim.Time
	SLO                     sim.Time
	// Unpaced says that a producer sends as fast as it can.
	Unpaced bool
	// Findings are the losses and anomalies that the checker has classified.
	Findings []Finding
	// Access, if set, returns how a group could read a partition.
	Access func(group int, part uint32) workload.Access
	// Subscribes, if set, reports whether a consumer's filter matches the messages of a producer, both by name.
	Subscribes func(consumer, producer string) bool
	// BlockedUntil, if set, returns until when the broker did not read what a producer wrote to a partition at an instant.
	// The history cannot show that for a producer that waits for no response.
	BlockedUntil func(producer int, part uint32, at sim.Time) sim.Time
}

// Finding is one lost message or one anomaly, with the checker's classification.
type Finding struct {
	Kind result.HarmKind // lost, discarded, skipped, duplicate, reordered, phantom or corrupted
	ID   sim.MsgID
	// Delivery indexes History.Deliveries; it is -1 for a message that was not delivered or that the audit found.
	Delivery int
	// Group is the subscriber that missed a skipped message. Passed says that its position is beyond the message, and
	// Filtered that its subscription excludes the message.
	Group            int
	Passed, Filtered bool
	// Offset is where a skipped message lies; negative if that is unknown.
	Offset int64
	Label
}

// Label identifies the entry of a result's losses or anomalies to which a finding belongs.
type Label struct {
	Cause string
	Class result.Class
	By    string
	// Why and Source are those of its line of the guarantee table.
	Why    result.Text
	Source string
}

// Ledger is the account of one run.
type Ledger struct {
	run        Run
	h          *workload.History
	index      *workload.Index
	outcomes   result.Ledger
	harms      harms
	finalSends []finalSends       // by producer
	missed     [][]*workload.Miss // by producer
	failures   [][]outage.Message // by producer: the messages that it awaited in vain
	readers    []*reader          // by group
	own        ownTime

	// These are built when they are first needed.
	errors   map[sim.MsgID]uint16 // into History.Reasons
	accesses map[reading]*access
}

// New accounts for every message of a run. It panics if the outcomes do not add up.
func New(run Run) *Ledger {
	l := &Ledger{run: run, h: run.History, index: workload.NewIndex(run.History), accesses: map[reading]*access{}}
	l.own.Ledger = l
	l.run.Ended = max(run.Ended, run.Duration)
	l.finalSends = groupFinalSends(l.h)
	l.outcomes.SLO = result.Seconds(run.SLO)
	l.harms = harms{h: l.h, byKey: map[harmKey]*harm{}, missed: map[miss]bool{}}
	l.missed, l.failures = make([][]*workload.Miss, len(l.h.Producers)), make([][]outage.Message, len(l.h.Producers))
	for i := range l.h.Missed {
		m := &l.h.Missed[i]
		l.missed[m.Producer] = append(l.missed[m.Producer], m)
	}
	for p := range l.h.Producers {
		l.accountWrites(p)
		l.addAbsences(p)
		l.addStandstills(p)
	}
	l.accountReads()
	l.harms.addFindings(run.Findings, l.run.Ended)
	l.checkSums()
	return l
}

// checkSums compares the outcomes with the totals, which were counted independently.
func (l *Ledger) checkSums() {
	w := &l.outcomes.Writes
	w.Due = int64(l.h.Messages() + len(l.h.Missed))
	if acked := w.InTime + w.Late + w.Weak; acked+w.Failed+w.Unknown+w.Withdrawn != w.Due || acked != int64(len(l.h.Acked)) {
		panic(fmt.Sprintf("ledger: write outcomes %+v do not add up, with %d acknowledged", *w, len(l.h.Acked)))
	}
	for _, r := range l.outcomes.Reads {
		sum := r.InTime + r.Late + r.Duplicated + r.Lost + r.Skipped + r.Waiting
		for _, n := range r.Released { //mqsim:unordered a sum
			sum += n
		}
		if sum != r.Owed {
			panic(fmt.Sprintf("ledger: read outcomes %+v do not add up", r))
		}
	}
}

// Outcomes returns the counts of write and read outcomes. They are a copy: a pointer into l would keep the whole run in memory.
func (l *Ledger) Outcomes() *result.Ledger {
	outcomes := l.outcomes
	return &outcomes
}

// Harms returns the groups of messages with a bad outcome, the worst kind first. The only reason of each is its line of
// the guarantee table, if it has one.
func (l *Ledger) Harms() []result.Harm { return l.harms.sorted() }

// Victim is one message of a harm.
type Victim struct {
	ID sim.MsgID
	// Offset is that of a skipped message, and Delivery that of a duplicate or reordered one, as in Finding.
	Offset   int64
	Delivery int32
	Part     uint32
	// Erased says of a skipped message that another subscriber consumed it, and that a failure then removed it from the log.
	Erased bool
}

// Victims returns the messages of each of the Harms. It has none for sends that never began and for unread messages.
func (l *Ledger) Victims() (all [][]Victim) {
	for _, h := range l.harms.ranked() {
		all = append(all, h.victims)
	}
	return all
}
