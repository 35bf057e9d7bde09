package sweep

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/scenarios/random"
)

var wideCount = flag.Int("wide", 0, "wide scenarios per model (default 6, or 120 with -exhaustive)")

var unexplainedGoal = flag.Float64("unexplained", 2, "the share of incident time and of harms that may have no reason, in `percent`")

// Over scenarios from the whole language, reports are checked in four ways: they accuse no engine, their headline
// figures agree with an independent reading of the history, they give a reason for nearly all incident time, and no reason
// presupposes what the scenario lacks.
func TestReportsOfWideScenarios(t *testing.T) {
	count := cmp.Or(*wideCount, testflag.Size(6, 120))
	for _, model := range random.Models {
		t.Run(model, func(t *testing.T) {
			t.Parallel()
			var sum trust
			for i := range count {
				sum.check(t, model, uint64(*first+i))
			}
			share := 100 * sum.unexplained.Seconds() / max(sum.incidentTime.Seconds(), 1)
			t.Logf("%d scenarios: %d with a violation, %d with another finding, %d with an impossible cause; %d disagree with the history, and %d of "+
				"%d downtimes equal its longest stall; %.2f %% of %.0f s of incidents have no reason",
				count, sum.violations, sum.otherFindings, sum.impossible, sum.disagreements, sum.equal, sum.downtimes, share, sum.incidentTime.Seconds())
			t.Logf("%d of %d harms have no reason for most of their messages: %v", len(sum.unexplainedHarms), sum.harms, sum.unexplainedHarms)
			assert.LessOrEqual(t, float64(100*len(sum.unexplainedHarms)), *unexplainedGoal*float64(sum.harms))
			assert.LessOrEqual(t, share, *unexplainedGoal, "unexplained, by seed: %s", sum.worstUnexplained())
		})
	}
}

// The only consumer dies for good at 5 s. A group that starts in the drain then reads everything, which does not end that stop.
func TestGroupThatStartsInTheDrainEndsNoStop(t *testing.T) {
	sc, problems := scenarios.Load("late.yaml", []byte(`name: late
duration: 20s
streams: [{name: orders, producers: [{rate: 10}], consumers: [{group: live}, {group: late, start: drain}]}]
systems: {rocketmq: {}}
faults: [{at: 5s, action: kill, selector: consumer-0, permanent: true}]
`))
	require.Empty(t, problems)

	var history bytes.Buffer
	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true, History: &history})
	require.NoError(t, err)
	f, err := readHistory(history.Bytes(), time.Duration(sc.SLO), time.Duration(sc.Duration))
	require.NoError(t, err)

	r := file.Results[0]
	assert.Zero(t, r.Metrics["deliveries_resumed"])
	assert.Greater(t, duration(r.Metrics["deliveries_stopped"]), 20*time.Second)
	assert.Empty(t, compareStops(sc, r, f))
}

// trust sums up the checks over the scenarios of one model.
type trust struct {
	violations, otherFindings, disagreements, impossible int // scenarios
	downtimes, equal                                     int // that are not zero for either implementation, and equal for both
	incidentTime, unexplained                            time.Duration
	harms                                                int
	unexplainedHarms                                     []string
	unexplainedBy                                        map[string]time.Duration
}

func (s *trust) check(t *testing.T, model string, seed uint64) {
	p, err := random.Draw(random.Drawing{Model: model, Wide: true}, seed)
	require.NoError(t, err)
	if *wideCount == 1 {
		t.Log(p.YAML())
	}
	sc, err := p.Scenario()
	require.NoError(t, err)
	var history bytes.Buffer
	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Random: true, Plain: true, History: &history})
	if !assert.NoError(t, err, "seed %d", seed) {
		s.otherFindings++
		return
	}
	r := file.Results[0]
	line := lineOf(r, false)
	findings := line.classes()
	if len(findings) > 0 {
		if r.Metrics["violations"] > 0 {
			s.violations++
		} else {
			s.otherFindings++
		}
	}
	differences := s.compare(t, sc, r, history.Bytes())
	if len(differences) > 0 {
		s.disagreements++
	}
	impossible := impossibleCauses(r, p.YAML())
	s.impossible += min(len(impossible), 1)
	if failure := strings.Join(slices.Concat(findings, differences, impossible), "; "); failure != "" {
		t.Errorf("seed %d: %s", seed, failure)
	}
	incidents, unexplained := s.incidentTime, s.unexplained
	for _, in := range r.Incidents {
		s.explain(seed, &in)
	}
	for _, h := range r.Harms {
		s.harms++
		if h.Reasons[0].Blocker == "unknown" {
			s.unexplainedHarms = append(s.unexplainedHarms, fmt.Sprintf("seed %d: %d %s;", seed, h.Count, h.Kind))
		}
	}
	if *wideCount > 0 { // a long run that is interrupted still shows how far it came
		t.Logf("seed %d: %d events, %d sends, %.1f s of incidents, %.1f s without a reason", seed, r.EventsTotal,
			r.Ledger.Writes.Due, (s.incidentTime - incidents).Seconds(), (s.unexplained - unexplained).Seconds())
	}
}

func duration(n result.Number) time.Duration {
	return time.Duration(n) * (time.Second / time.Duration(result.Int(1)))
}

// compare lists where the result differs from the history. Counts have to be equal. Downtime has to equal the longest
// stall within the limit of a wait or 10 %, with four exceptions that need the ledger's judgement:
//   - a stall may be reported as degraded service or lag instead;
//   - it may end when its producer begins to work off its backlog;
//   - that of an unconfirmed message may be reported as write downtime;
//   - several stalls may be one incident if the trouble never ceased.
func (s *trust) compare(t *testing.T, sc *scenarios.Scenario, r *result.Result, history []byte) (differences []string) {
	f, err := readHistory(history, time.Duration(sc.SLO), time.Duration(sc.Duration))
	require.NoError(t, err)
	differences = falseStatements(r, f)
	if want, slack, known := scheduled(sc); known && max(r.Ledger.Writes.Due-want, want-r.Ledger.Writes.Due) > slack {
		differences = append(differences, fmt.Sprintf("%d messages were due, and %d by the scenario's rates", r.Ledger.Writes.Due, want))
	}
	for metric, want := range map[string]int64{"lost": f.lost, "failed_sends": f.failed} {
		if got := r.Metrics[metric]; got != result.Int(want) {
			differences = append(differences, fmt.Sprintf("%s is %s, and %d in the history", metric, got, want))
		}
	}
	for _, reads := range r.Ledger.Reads {
		delivered := reads.InTime + reads.Late + reads.Duplicated
		if want := cmp.Or(f.delivered[reads.Subscriber], &tally{}); delivered < want.certain || delivered > want.possible {
			differences = append(differences, fmt.Sprintf("%s received %d messages, and %+v in the history", reads.Subscriber, delivered, *want))
		}
		if want := f.undelivered[reads.Subscriber]; want != nil && reads.Owed-delivered < want.certain {
			differences = append(differences, fmt.Sprintf("%s missed %d messages, and %+v in the history", reads.Subscriber, reads.Owed-delivered, *want))
		}
		f.reads.stillWaiting(reads.Subscriber, reads.Waiting)
	}
	for side, traffic := range map[result.Side]*traffic{result.WriteSide: &f.writes, result.ReadSide: &f.reads} {
		longest := func(kind result.IncidentKind) time.Duration {
			return duration(r.Metrics[result.IncidentMetric(side, kind)])
		}
		until := time.Duration(math.MaxInt64)
		if side == result.WriteSide {
			until = time.Duration(sc.Duration)
		}
		worst, on, limit := traffic.longestStall(time.Duration(sc.Warmup), until)
		stall := worst.to - worst.from
		down, slow := longest(result.Down), max(longest(result.Degraded), longest(result.Lagging))
		if down == 0 && stall == 0 {
			continue
		}
		s.downtimes++
		switch margin := max(limit, time.Duration(sc.SLO), stall/10); {
		case (down-stall).Abs() <= margin || (stall <= 2*limit && down == 0):
			s.equal++
		case down < stall && (slow >= stall-margin || stall <= 2*limit):
		case down < stall && side == result.WriteSide && stall-down <= max(2*limit, down/4) && traffic.resumed(on, worst)-worst.from <= down+margin:
		case down < stall && worst.unconfirmed && slices.ContainsFunc(r.Incidents, func(in result.Incident) bool {
			return in.Side == result.WriteSide && in.Kind == result.Down && duration(in.From) <= worst.from+margin && duration(in.To) >= worst.to-margin
		}): // the history cannot tell whether such a message waited before or after it reached the broker
		case down > stall && down <= traffic.longestTrouble()+margin:
		default:
			differences = append(differences, fmt.Sprintf("%s_downtime is %s (degraded or lagging %s), and the longest stall in the history %s (%v, from %s)",
				side, down, slow, stall, on, worst.from))
		}
	}
	return append(differences, compareStops(sc, r, f)...)
}

// compareStops checks the stops against the history. That of writes has to equal the longest wait in a silence. The history does
// not show whom a message that was never stored was meant for, so it only bounds the stop of deliveries and their joined downtime.
func compareStops(sc *scenarios.Scenario, r *result.Result, f *figures) (differences []string) {
	from, until := time.Duration(sc.Warmup), time.Duration(sc.Duration)
	check := func(metric string, side *traffic, least, most time.Duration) {
		value, measured := r.Metrics[metric]
		margin := 2*slices.Max(append(slices.Collect(maps.Values(side.limit)), time.Duration(sc.SLO))) + least/10
		if got := duration(value); measured && (got < least-margin || got > most+margin) {
			differences = append(differences, fmt.Sprintf("%s is %s, and %s to %s in the history", metric, got, least, most))
		}
	}
	all := func(lane) bool { return true }
	last := until - time.Duration(sc.SLO) // a silence that begins later is the end of the load
	least, _ := f.writes.longestSilence(from, last, all)
	most, _ := f.writes.longestSilence(from, until, all)
	check("writes_stopped", &f.writes, least, most)

	// A group that starts in the drain reads old messages, which ends no stop of the others.
	duringLoad := func(l lane) bool { return f.duringLoad[l.owner] }
	canFinish := func(l lane) bool { return duringLoad(l) && f.canFinish[l.owner] } // the time to process a message is no stop
	least, _ = f.reads.longestSilence(from, last, canFinish)
	if r.Metrics["deliveries_resumed"] == 0 { // the history cannot tell for how long a message waited that was never delivered
		least = 0
	}
	_, silent := f.reads.longestSilence(from, until, duringLoad)
	check("deliveries_stopped", &f.reads, least, silent)
	for l := range f.reads.waits {
		_, own := f.reads.longestSilence(from, math.MaxInt64, func(other lane) bool { return other == l })
		silent = max(silent, own)
	}
	var down time.Duration
	for _, in := range r.Incidents {
		if in.Side == result.ReadSide && in.Kind == result.Down && !impact.IsStray(&in) {
			down = max(down, duration(in.Length()))
		}
	}
	check("delivery_downtime", &f.reads, down, max(down, silent))
	return differences
}

// scheduled returns how many messages fall due, whatever happens to their producers. The history cannot show one that is missing.
func scheduled(sc *scenarios.Scenario) (due, slack int64, known bool) {
	for _, s := range sc.Systems[0].Streams {
		due += s.Backlog
		for _, g := range s.Producers {
			until := sc.Duration
			for _, step := range slices.Backward(g.Rate) {
				if step.Max || g.Arrivals == models.Poisson {
					return 0, 0, false
				}
				due += int64(time.Duration(max(0, until-step.From)).Seconds() * float64(step.Micros()) / 1e6)
				until, slack = min(until, step.From), slack+int64(g.Count)+1
			}
		}
	}
	return due, slack, !slices.ContainsFunc(sc.Operations, func(o faults.Operation) bool { return o.Do == "set-rate" })
}

// explain adds up the time of an incident, and the part of it that no reason covers.
func (s *trust) explain(seed uint64, in *result.Incident) {
	left, covered := in.Length(), in.From
	for _, reason := range in.Reasons {
		if from, to := max(reason.From, covered), min(reason.To, in.To); reason.Blocker != "unknown" && to > from {
			left, covered = left-(to-from), to
		}
	}
	s.incidentTime += duration(in.Length())
	s.unexplained += duration(left)
	if s.unexplainedBy == nil {
		s.unexplainedBy = map[string]time.Duration{}
	}
	s.unexplainedBy[fmt.Sprintf("%d %s %s", seed, in.Side, in.Kind)] += duration(left)
}

func (s *trust) worstUnexplained() string {
	keys := slices.SortedFunc(maps.Keys(s.unexplainedBy), func(a, b string) int { return int(s.unexplainedBy[b] - s.unexplainedBy[a]) })
	var out []string
	for _, key := range keys[:min(len(keys), 15)] {
		out = append(out, fmt.Sprintf("%s %.0f s", key, s.unexplainedBy[key].Seconds()))
	}
	return strings.Join(out, ", ")
}
