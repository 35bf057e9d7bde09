package audit

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	measures "github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// symptom is a way in which clients suffer from a failure.
type symptom uint8

const (
	unready symptom = iota // clients cannot even start
	lost                   // the cluster no longer has acknowledged messages
	expired                // a configured retention, TTL or length limit removes messages that were not consumed
	skipped                // a consumer group passes over acknowledged messages
	writes                 // producers get no acknowledgement
	reads                  // running consumers get no message
	joins                  // a consumer group that starts during the failure gets no message

	firstObjection // see otherGrounds
)

func (s symptom) isLoss() bool { return s == lost || s == skipped || s == expired }

func (s symptom) isOutage() bool { return !s.isLoss() && !s.isObjection() }

// family returns one symptom for all losses, one for all outages, and each objection itself.
func (s symptom) family() symptom {
	switch {
	case s.isLoss():
		return lost
	case s.isOutage():
		return writes
	}
	return s
}

// metric returns the name by which models.Cure.Against lists a loss or an outage.
func (s symptom) metric() string {
	return [...]string{"read_downtime", "lost", "lost", "skipped", "write_downtime", "read_downtime", "read_downtime"}[s]
}

// effect is a symptom of the kind of topics or queues with an index.
type effect struct {
	kind    int
	symptom symptom
}

// impact is the worst occurrence of an effect.
type impact struct {
	// size is a number of messages or seconds, or Never for an outage that lasts as long as the failure. That of an objection is 1.
	size result.Number
	// partial says that other partitions or queues of the kind kept working, and intermittent that some writes succeeded.
	partial, intermittent bool
	// timing is the one without which it does not occur.
	timing timing
	// reasons are those that applied while the failure lasted, the main one first.
	reasons []result.Reason
	run     *result.Result
}

func (x impact) cause() result.Reason {
	if len(x.reasons) == 0 {
		return result.Reason{Blocker: string(blocker.Unknown)}
	}
	return x.reasons[0]
}

// outcome is what clients suffered in the runs of one failure.
type outcome struct {
	effects map[effect]impact
	runs    []*result.Result
	// repetitions are the runs with other seeds, which have only figures.
	repetitions []*result.Result
	// bySeed has the problems of each seed that was simulated.
	bySeed map[uint64][]effect
	// unplayed says why the runs prove nothing about the failure.
	unplayed result.Text
	// downtime is the worst of the runs with the usual timing, and longest is their longest outage of either side.
	downtime result.Downtime
	longest  result.Number
	// failing is for how long sends fail, however few. A small change can tip their share over the limit for an outage.
	failing result.Number
}

// countSeeds returns how many seeds have an effect as a problem.
func (o *outcome) countSeeds(e effect) (n int) {
	for _, problems := range o.bySeed {
		if slices.Contains(problems, e) {
			n++
		}
	}
	return n
}

// onlyExpired reports whether messages expired and none was lost or skipped.
func (o *outcome) onlyExpired() bool { return o.worst(expired) > 0 && o.worst(lost, skipped) == 0 }

func (o *outcome) add(e effect, x impact) {
	if o.effects == nil {
		o.effects = map[effect]impact{}
	}
	worse, other := o.effects[e], x
	if x.size.Cmp(worse.size) > 0 {
		worse, other = x, worse
	}
	if len(worse.reasons) == 0 { // a repetition may be too short to have been sampled
		worse.reasons = other.reasons
	}
	o.effects[e] = worse
}

// merge adds the outcome of another run. Those with an unusual timing come last, and add only the effects that the others lack.
func (o *outcome) merge(other outcome) {
	for _, e := range other.sorted() {
		if x := other.effects[e]; x.timing == usual || o.effects[e].size == 0 {
			o.add(e, x)
		}
	}
	o.runs, o.unplayed = append(o.runs, other.runs...), cmp.Or(o.unplayed, other.unplayed)
	o.failing, o.longest = max(o.failing, other.failing), larger(o.longest, other.longest)
	o.downtime = result.Downtime{Writes: larger(o.downtime.Writes, other.downtime.Writes), Reads: larger(o.downtime.Reads, other.downtime.Reads)}
}

// sorted returns the effects by symptom and kind.
func (o *outcome) sorted() []effect {
	return slices.SortedFunc(maps.Keys(o.effects), func(a, b effect) int {
		return cmp.Or(cmp.Compare(a.symptom, b.symptom), a.kind-b.kind)
	})
}

// worst returns the largest size that any kind has of some symptoms.
func (o *outcome) worst(of ...symptom) (most result.Number) {
	for _, e := range o.sorted() {
		if slices.Contains(of, e.symptom) {
			most = larger(most, o.effects[e].size)
		}
	}
	return most
}

func larger(a, b result.Number) result.Number {
	if a.Cmp(b) > 0 {
		return a
	}
	return b
}

// timeouts are the blockers that end by themselves.
var timeouts = []blocker.Kind{blocker.Undetected, blocker.FailedReplica, blocker.DeadConnection, blocker.StaleRoute, blocker.DeadMember}

// waitsForTimeout reports whether an outage outlasted the run only because a timeout had not expired yet.
func (o *outcome) waitsForTimeout() bool {
	return slices.ContainsFunc(o.sorted(), func(e effect) bool {
		x := o.effects[e]
		if !x.size.IsNever() || len(x.reasons) == 0 {
			return false
		}
		last := slices.MaxFunc(x.reasons, func(a, b result.Reason) int { return cmp.Compare(a.To, b.To) })
		// After a late election, clients may still be recovering when the run ends.
		return slices.Contains(timeouts, blocker.Kind(last.Blocker)) ||
			slices.ContainsFunc(x.reasons, func(r result.Reason) bool {
				return strings.Contains(r.Setting, "quorum.fetch.timeout") && r.To-r.From > result.Int(10)
			})
	})
}

// measure reads the ledger of a run whose failure ended after some seconds.
func (p *plan) measure(f *failure, r *result.Result, seconds int) outcome {
	o := outcome{runs: []*result.Result{r}, unplayed: whyInvalid(r)}
	if !o.unplayed.IsZero() {
		if f.id == healthyID && len(r.Broken) == 0 {
			o.add(effect{0, unready}, impact{size: result.Never, reasons: []result.Reason{p.whyUnready(o.unplayed)}, run: r})
		}
		return o
	}
	for _, h := range r.Harms {
		s, counts := map[result.HarmKind]symptom{result.HarmLost: lost, result.HarmSkipped: skipped}[h.Kind]
		if !counts || (f.lagging && s == skipped) { // a group can have read messages that were never acknowledged, and then resets its offset
			continue
		}
		isUnused := strings.HasSuffix(h.By, "expires")                                          // a queue without consumers was deleted
		if h.Expired() || isUnused || (s == skipped && strings.HasPrefix(h.By, "retention.")) { // the latter expired after another group read them
			s = expired
		}
		for k := range p.partitionsByKind(h.Partitions, "") {
			o.add(effect{k, s}, impact{size: result.Int(h.Count), timing: f.timing, reasons: h.Reasons, run: r})
		}
	}
	if f.timing == usual {
		p.measureOutages(&o, f, r, result.Int(int64(seconds)))
		o.measureDowntime(r)
	}
	p.measureObjections(&o, f, r)
	return o
}

// measureOutages adds the incidents of a run to its outcome.
func (p *plan) measureOutages(o *outcome, f *failure, r *result.Result, end result.Number) {
	failing := map[int]result.Number{}
	for i := range r.Incidents {
		in := &r.Incidents[i]
		from, to := in.From, in.To
		if p.unconfirmed() { // producers notice no outage, so the time before the first message had to wait counts for the reads
			from -= in.Idle
		}
		s, counts := f.symptomOf(in, end)
		for k, n := range p.partitionsByKind(in.Partitions, "live") {
			if !counts {
				o.noteFailedSends(in, min(to, end)-from)
				break
			}
			x := impact{size: to - from, run: r, reasons: reasonsBefore(in, end), partial: n < p.count("brokerGroups")}
			if s == writes && in.Failed > 0 && !f.planned { // sends that fail again and again are one outage
				failing[k] = min(cmp.Or(failing[k], from), from)
				x.size = to - failing[k]
			}
			x.intermittent = in.Kind != result.Down || x.size > in.Length()+result.Int(1)
			if to-x.size < end-recovery && f.outlasts(in, to, end) {
				x.size = result.Never
			}
			o.add(effect{k, s}, x)
		}
	}
}

// measureDowntime takes the metrics of a run. They become Never if an outage lasts as long as the failure, because they then tell only
// when the audit repairs it. They are of all topics, and include the recovery after the repair, so a finding can state a shorter time.
func (o *outcome) measureDowntime(r *result.Result) {
	written, _ := measures.MeasureService(r, result.WriteSide)
	read, _ := measures.MeasureService(r, result.ReadSide)
	o.downtime = result.Downtime{Writes: written.Down.Length, Reads: read.Down.Length}
	o.longest = max(written.Outage.Length, read.Outage.Length)

	if o.worst(writes).IsNever() {
		o.downtime.Writes, o.longest = result.Never, result.Never
	}
	waitsForWrites := o.downtime.Writes.IsNever() && read.Outage.Length >= written.Outage.Length-recovery
	if o.worst(reads, joins).IsNever() || waitsForWrites {
		o.downtime.Reads, o.longest = result.Never, result.Never
	}
}

// noteFailedSends notes the length of an incident that is no outage, if sends failed in it.
func (o *outcome) noteFailedSends(in *result.Incident, length result.Number) {
	if in.Failed > 0 {
		o.failing = max(o.failing, length)
	}
}

// outlasts reports whether an incident that ends at some time lasts as long as the failure. A rolling restart has no repair
// that could have ended it.
func (f *failure) outlasts(in *result.Incident, to, end result.Number) bool {
	return in.Open || (f.id != rollingID && (to >= end || (in.Failed > 0 && to >= end-recovery)))
}

// recovery is how long before the end of a failure an incident must begin to be caused by it and not by the recovery.
var recovery = result.Int(5)

// symptomOf returns the symptom that an incident shows, and false if the audit ignores the incident: if clients are
// only served late, or if it belongs to the recovery.
func (f *failure) symptomOf(in *result.Incident, end result.Number) (symptom, bool) {
	fails := in.Failed > 0 && 10*in.Failed >= in.Messages
	switch {
	case in.Kind != result.Down && !fails, in.From >= end-recovery && !f.planned:
		return 0, false
	case in.Side == result.WriteSide:
		return writes, true
	case strings.Contains(in.Subscriber, joining):
		return joins, f.id != rollingID // the limit for a rolling restart is meant for running clients
	}
	return reads, true
}

// partitionsByKind counts partitions by the index of their kind, those of one type of streams or all. No partition at
// all stands for every kind.
func (p *plan) partitionsByKind(partitions []string, streams string) map[int]int {
	counts := map[int]int{}
	for _, name := range partitions {
		if m := streamName.FindStringSubmatch(name); m != nil && (streams == "" || m[2] == streams) {
			k, _ := strconv.Atoi(m[1])
			counts[k]++
		}
	}
	for k := 0; len(partitions) == 0 && k < len(p.kinds); k++ {
		counts[k] = 1
	}
	return counts
}

// reasonsBefore returns the reasons of an incident that applied before a time, the longest first.
func reasonsBefore(in *result.Incident, end result.Number) (list []result.Reason) {
	for _, r := range in.Reasons {
		r.To = min(r.To, end)
		if r.From < end-result.Int(1) && r.Blocker != string(blocker.Unknown) {
			list = append(list, r)
		}
	}
	slices.SortStableFunc(list, func(a, b result.Reason) int { return cmp.Compare(b.To-b.From, a.To-a.From) })
	return list
}

// whyInvalid returns why a run proves nothing, or the zero Text.
func whyInvalid(r *result.Result) (why result.Text) {
	if len(r.Broken) > 0 {
		return i18n.Textf("the invariant %s of the simulation did not hold, which is a bug in mqsim", r.Broken[0].Invariant)
	}
	if len(r.Invalid) > 0 {
		why = r.InvalidTexts()[0]
	}
	return why
}

// whyUnready returns why clients cannot start on the healthy cluster. reported is what the run says.
func (p *plan) whyUnready(reported result.Text) result.Reason {
	if p.Model == kafka {
		replicas := min(p.number(offsetsFactor), p.count("brokers"))
		for _, s := range p.settings(models.Broker, minISR) {
			if required, _ := strconv.Atoi(s.Value); required > replicas {
				return result.Reason{Blocker: string(blocker.NoCoordinator),
					Text: i18n.Textf("the replication factor of __consumer_offsets is %d, which is below min.insync.replicas=%d", replicas, required)}
			}
		}
	}
	return result.Reason{Blocker: "not-ready", Text: reported}
}
