package checker

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

const healthyRun = "window 0s 4s 5s\nsend p0-0..3 due=0s every=1s acked=+1ms part=0\nrecv p0-0..3 at=+4ms part=0\n"

func TestBrokenInvariantMakesARunInvalid(t *testing.T) {
	in := &tell(t, healthyRun).in
	in.Broken = true
	require.Equal(t, result.Invalid, Judge(in).verdict(nil))
}

func TestScenarioThatSpeaksOfViolationsGetsNoImpliedCheck(t *testing.T) {
	e, err := ParseExpectation("violations > 0")
	require.NoError(t, err)
	require.Len(t, withImplied([]Expectation{e}), 1)
}

func TestMetricThatASystemLacksFailsItsCheckUnlessThatIsForAll(t *testing.T) {
	j := Judge(&tell(t, healthyRun).in)
	missing := Ref{Metric: MetricInfo{Name: "of_another_model"}}
	for all, checks := range map[bool]int{false: 2, true: 1} { //mqsim:unordered each on its own
		var r result.Result
		j.Check(&r, []Expectation{{Left: Ref{Metric: MetricInfo{Name: "lost"}}, Right: &missing, Factor: one, Op: Equal, All: all}}, nil, nil)
		require.Len(t, r.Expectations, checks)
		require.Equal(t, all, r.Verdict == result.Pass)
	}
}

func TestPartThatDidNotOccurIsZeroUnlessItIsAStatusOfAnotherBroker(t *testing.T) {
	j := Judge(&tell(t, healthyRun).in)
	require.True(t, j.counted(Ref{Part: "retention"}))
	require.False(t, j.counted(Ref{Part: "SLAVE_NOT_AVAILABLE"}))
	_, ok, why := j.value(Ref{Metric: MetricInfo{Name: "lost"}}, "no-such-fault", "")
	require.False(t, ok)
	require.NotEmpty(t, why)
}

func TestReadDowntimeIsNotMeasuredForConsumersOfDeadLetters(t *testing.T) {
	const run = "window 0s 4s 5s\nstream t0 1\nstream dead 1\nproducer producer-0 t0\nsend p0-0 due=1s acked=+1ms part=0\n"
	why := func(rest string) string {
		_, ok, why := Judge(&tell(t, run+rest).in).value(Ref{Metric: MetricInfo{Name: "read_downtime"}}, "", "")
		require.False(t, ok)
		return why.En
	}
	require.Contains(t, why("consumer consumer-0 dead g\nrecv p0-0 at=3s part=0"), "dead letters")
	require.Empty(t, why("no consumer"))
}

func TestRunWithoutLossHasNoLossTimes(t *testing.T) {
	m := Judge(&tell(t, healthyRun).in).Metrics()
	require.Equal(t, []result.Number{0, 0}, []result.Number{m["rpo"], m["loss_window"]})
}

func TestSustainableThroughputIsWhatTheDiskCouldTake(t *testing.T) {
	for demand, share := range map[int64]result.Number{50: 1, 200: 2} { //mqsim:unordered each on its own
		in := &tell(t, healthyRun).in
		in.Resources = result.Resources{{Kind: result.Disk, Demand: demand, Capacity: 100}}
		m := Judge(in).Metrics()
		require.Equal(t, m["throughput"]/share, m["sustainable_throughput"])
	}
}

func TestSustainableThroughputIsNotEvenSlightlyAboveTheDisk(t *testing.T) {
	in := &tell(t, healthyRun).in
	in.Resources = result.Resources{{Kind: result.Disk, Demand: 100, Capacity: 98}}
	m := Judge(in).Metrics()
	require.Equal(t, m["throughput"].Share(result.Int(98)), m["sustainable_throughput"])
}

func TestDiskWithoutALimitSustainsAnyThroughput(t *testing.T) {
	in := &tell(t, healthyRun).in
	in.Resources = result.Resources{{Kind: result.Disk, Demand: 100, Utilization: result.Int(50)}}
	m := Judge(in).Metrics()
	require.Equal(t, m["throughput"], m["sustainable_throughput"])
}

func TestSustainableThroughputLeavesOutWhatReplicasLackBeyondTheSwingOfTheirLag(t *testing.T) {
	for _, c := range []struct{ unreplicated, diskDemand, share int64 }{{5, 100, 100}, {6, 100, 94}, {20, 200, 50}, {60, 200, 40}} {
		in := &tell(t, healthyRun).in
		in.Unreplicated = result.Int(c.unreplicated)
		in.Resources = result.Resources{{Kind: result.Disk, Demand: c.diskDemand, Capacity: 100}}
		m := Judge(in).Metrics()
		require.Equal(t, m["throughput"].Share(result.Int(c.share)), m["sustainable_throughput"], c)
	}
}

func TestTrafficCountsOnlyWhatServersSend(t *testing.T) {
	links := result.Resources{
		{Kind: result.NetworkOut, Demand: 200}, {Kind: result.NetworkOut, Demand: 100},
		{Kind: result.NetworkIn, Demand: 400}, {Kind: result.NetworkOut, Demand: 800, Client: true},
	}
	require.Equal(t, result.Int(3), measureTraffic(links, result.Int(100)))
	require.Equal(t, result.Never, measureTraffic(links, result.Never))
}

func TestResultListsTheLinesThatCanApplyAndOnlyFaults(t *testing.T) {
	in := &tell(t, healthyRun+"fault crash 1s 2s\nfault restart 2s 3s operation").in
	in.Promises = []models.Promise{{Cause: "a", By: "1", Needs: []string{"x"}}, {Cause: "a", By: "2"}, {Cause: "a", By: "3"}, {Cause: "b", By: "4"}}
	var r result.Result
	Judge(in).Fill(&r)
	var lines []string
	for _, p := range r.Promises {
		lines = append(lines, p.By)
	}
	require.Equal(t, []string{"1", "2", "4"}, lines)
	require.Len(t, r.Faults, 1)
}

func TestFaultsArePhasesOfTheirOwnOnlyIfThereAreSeveral(t *testing.T) {
	in := &tell(t, healthyRun+"fault crash 1s 2s\nfault crash 2s 3s\nfault other 3s 4s").in
	require.Contains(t, slices.Collect(maps.Keys(Judge(in).phases())), "crash")
	in.Faults[2].Name = ""
	require.NotContains(t, slices.Collect(maps.Keys(Judge(in).phases())), "crash")
}

func TestRecoveryWithinTheDrainIsAPhase(t *testing.T) {
	require.Contains(t, Judge(&tell(t, healthyRun+"fault crash 1s 4s").in).phases(), "recovery")
}

func TestAmplificationCountsOnlyWhatWasAcknowledgedDuringTheLoad(t *testing.T) {
	m := Judge(&tell(t, healthyRun+"send p0-4 due=3999ms acked=+1ms part=0\nbytes replication=8000").in).Metrics()
	require.Equal(t, result.Int(2), m["amplification"])
}

func TestRunWithoutAWindowHasNoSustainableThroughput(t *testing.T) {
	in := &tell(t, "window 4s 4s 5s").in
	in.Resources = result.Resources{{Kind: result.Disk, Demand: 200, Capacity: 100}}
	require.Equal(t, result.Never, Judge(in).Metrics()["sustainable_throughput"])
}

func TestReplicasHaveCaughtUpWithinOneSecondOfAPartitionsLoadAndOneMessage(t *testing.T) {
	in := &tell(t, "window 0s 4s 5s\nstream t0 2\nfault crash 1s 2s\nsend p0-0..39 due=0s every=100ms acked=+1ms part=0").in
	in.Behind = make([]int64, 40)
	copy(in.Behind[20:], []int64{20, 7, 6, 2}) // a partition gets 5 messages a second
	require.Equal(t, seconds(3*Step), Judge(in).Metrics()["catch_up"])
}

func TestMetricOfAModelIsACountASpanOrNull(t *testing.T) {
	in := &tell(t, healthyRun).in
	in.Model = []models.Metric{{Name: "count", Value: 2}, {Name: "span", Value: 3e9, Unit: "s"}, {Name: "none", Unit: "s", Null: true}}
	m := Judge(in).Metrics()
	require.Equal(t, []result.Number{result.Int(2), result.Int(3), result.Never}, []result.Number{m["count"], m["span"], m["none"]})
}

func TestResultListsWhatWasGivenUpOnlyIfAnythingWas(t *testing.T) {
	require.Nil(t, judgeAll(&tell(t, healthyRun).in).GivenUp)
	require.Len(t, judgeAll(&tell(t, healthyRun+"send p1-0 due=1s rejected=+1ms part=0").in).GivenUp, 1)
}

func TestLimitOnDowntimeMustHoldHoweverLateItsUnseenEndWas(t *testing.T) {
	const open = "window 0s 100s 100s\nno consumer\nsend p0-0..100 due=1s every=100ms rejected=+0ms part=0\n" // down for 10 s
	const inAPause = open + "send p0-101 due=16s acked=+0ms part=0"
	for _, c := range []struct {
		check, run      string
		pass, isAtLeast bool
	}{
		{"write_downtime <= 15s", inAPause, true, false},
		{"write_downtime < 15s", inAPause, false, true},
		{"write_downtime <= 14s", inAPause, false, true},
		{"write_downtime <= 9s", inAPause, false, false},
		{"write_downtime <= 99s", open, false, true},
		{"write_downtime in 9s..99s", open, false, true},
		{"write_downtime == 10s", open, false, true},
		{"write_downtime > 9s", open, true, false},
	} {
		e, err := ParseExpectation(c.check)
		require.NoError(t, err)

		var r result.Result
		Judge(&tell(t, c.run).in).Check(&r, []Expectation{e}, nil, nil)
		got := r.Expectations[0]
		require.Equal(t, []bool{c.pass, c.isAtLeast}, []bool{got.Pass, strings.HasPrefix(got.Actual, "at least")}, c.check)
	}
}

// The sends of producer-0 fail from the crash on. Its first failing send was under way when the crash came.
const neverRecovers = `window 0s 10s 12s
stream t0 1
stream t1 1
producer producer-0 t0
producer producer-1 t1
no consumer
fault early 1s 2s
fault crash 4s 4500ms
send p0-0..3 due=0s every=1s acked=+1ms part=0
send p0-4..10 due=3990ms every=1s rejected=+2s part=0
send p1-0..99 due=0s every=100ms acked=+1ms part=0
`

func TestDowntimeThatHasNotEndedFailsEveryUpperBoundOnIt(t *testing.T) {
	j := Judge(&tell(t, neverRecovers).in)
	for _, c := range []struct {
		check, during, after string
		pass                 bool
	}{
		{"write_downtime < 5m", "", "", false},
		{"write_downtime of producer-0 < 5m", "", "", false},
		{"write_downtime of t0 <= 5m", "", "", false},
		{"write_downtime of fault(crash) < 5m", "", "", false},
		{"write_downtime < 5m", "recovery", "", false},
		{"write_downtime < 5m", "", "crash", false},
		{"write_outage of producer-0 < 5m", "", "", false},
		{"write_outage < 5m", "", "", false},
		{"write_downtime < 2 * other.write_downtime", "", "", false},
		{"write_downtime of producer-1 > other.write_downtime", "", "", false},
		{"write_downtime of producer-0 > 0.5 * other.write_downtime", "", "", false},

		{"writes_stopped < 5m", "", "", true}, // producer-1 goes on
		{"write_downtime of producer-0 > 1s", "", "", true},
		{"write_downtime of producer-1 < 1s", "", "", true},
		{"write_downtime of producer-1 < other.write_downtime", "", "", true},
		{"write_downtime of fault(early) < 1s", "", "", true},
		{"write_downtime < 1s", "steady", "", true},
	} {
		e, err := ParseExpectation(c.check)
		require.NoError(t, err)
		require.NoError(t, e.Within(c.during, c.after))

		var r result.Result
		j.Check(&r, []Expectation{e}, nil, func(string) *Judgement { return j })
		assert.Equal(t, c.pass, r.Expectations[0].Pass, "%+v: %s", c, r.Expectations[0].Actual)
	}
}
