package capacity

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// The tests of this file decide on plain data, and run no simulation.

type measurement = runner.Measurement

func loaded(kind result.ResourceKind, demand int64) result.Resources {
	return result.Resources{{Kind: kind, Demand: demand, Capacity: 1000, Utilization: result.Percent(min(demand, 1000), 1000)}}
}

func TestVerdictOnARunAt1000MessagesASecond(t *testing.T) {
	c := &cluster{sc: &scenarios.Scenario{SLO: sim.Second}}
	for name, x := range map[string]struct {
		m    measurement
		want Shortfall
	}{
		"all at their limits": {measurement{Failed: 1, Unacked: 10, Unreplicated: 10, Unconsumed: 10, P99: sim.Second, EndToEnd: sim.Second}, ""},
		"failed sends":        {measurement{Failed: 1.1}, failedSends},
		"producers":           {measurement{Unacked: 11}, producersLag},
		"followers":           {measurement{Unreplicated: 11}, followersLag},
		"no reads":            {measurement{Unconsumed: 11}, noReads},
		"consumers":           {measurement{Unconsumed: 11, Delivered: 1}, consumersLag},
		"a full disk":         {measurement{Resources: loaded(result.Disk, 1000)}, ""},
		"the page cache":      {measurement{Resources: loaded(result.Disk, 1001)}, pageCacheOnly},
		"a full link":         {measurement{Resources: loaded(result.NetworkIn, 1020)}, ""},
		"an overfull link":    {measurement{Resources: loaded(result.NetworkIn, 1021)}, linkFull},
		"an unlimited link":   {measurement{Resources: result.Resources{{Kind: result.NetworkIn, Demand: 9}}}, ""},
		"unsteady":            {measurement{Unsteady: true}, unsteady},
		"slow acks":           {measurement{P99: sim.Second + 1}, tooSlow},
		"slow deliveries":     {measurement{EndToEnd: sim.Second + 1}, tooSlow},
	} {
		x.m.Acked, x.m.Window = 1000, sim.Second
		require.Equal(t, x.want, c.shortfall(&x.m, 1000), name)
	}
	require.Equal(t, noWrites, c.shortfall(&measurement{Window: sim.Second}, 1000))
}

func at(rate float64, resources result.Resources) *trial {
	return &trial{Measurement: &measurement{Acked: rate, Resources: resources}, offered: rate}
}

func TestVerdictOnARateNeedsAFailureOrAFullLinkJustAbove(t *testing.T) {
	for name, c := range map[string]struct {
		s    search
		want bool
	}{
		"nothing tried":      {search{}, false},
		"an outage":          {search{outage: true}, true},
		"the lowest fails":   {search{above: at(lowestRate, nil)}, true},
		"a higher one fails": {search{above: at(1, nil)}, false},
		"nothing failed":     {search{best: at(100, nil)}, false},
		"just above":         {search{best: at(100, nil), above: at(104, nil)}, true},
		"far above":          {search{best: at(100, nil), above: at(105, nil)}, false},
		"a full link":        {search{best: at(100, loaded(result.NetworkOut, 970))}, true},
		"a link with room":   {search{best: at(100, loaded(result.NetworkOut, 950))}, false},
		"a full CPU":         {search{best: at(100, loaded(result.CPU, 1000))}, false},
	} {
		require.Equal(t, c.want, c.s.closed(), name)
	}
}

func TestVerdictOnARateNeedsItsOwnRunOnlyInsideTheBracket(t *testing.T) {
	belowAFullLink := &search{best: at(100, loaded(result.NetworkOut, 970))}
	for rate, want := range map[float64]bool{99: false, 100: false, 103: true, 100 * resolution: false, 105: false} {
		require.Equal(t, want, belowAFullLink.brackets(rate), rate)
	}

	belowAFailure := &search{best: at(100, nil), above: at(102, nil)}
	for rate, want := range map[float64]bool{101: true, 102: false, 103: false} {
		require.Equal(t, want, belowAFailure.brackets(rate), rate)
	}
}

func TestVerdictOnTheFullestResourceIsOfTheGivenKindsOrOfAll(t *testing.T) {
	resources := append(loaded(result.CPU, 750), loaded(result.Disk, 500)...)
	require.InDelta(t, 0.5, fullest(resources, bandwidths...), 1e-9)
	require.InDelta(t, 0.75, fullest(resources), 1e-9)
}

func TestDiskIsNotTheLimitBecauseItSyncsAllTheTime(t *testing.T) {
	for demand, want := range map[int64]bool{550: false, 800: true} {
		disk := loaded(result.Disk, demand)
		disk[0].Utilization = result.Int(100)
		_, _, found := (&search{best: at(100, disk), above: at(104, disk)}).limit()
		require.Equal(t, want, found, demand)
	}
}

func TestVerdictOnATargetIsThatOfTheWeakestState(t *testing.T) {
	healthy, degraded := &search{best: at(279, nil)}, &search{best: at(143, nil)}
	require.Same(t, degraded, weakest([]*search{healthy, degraded, healthy}))
	outage := &search{outage: true}
	require.Same(t, outage, weakest([]*search{healthy, outage}))
}

func TestVerdictIsUncertainOnlyWithinTheRangeOfTheWeakestState(t *testing.T) {
	states := []State{{Range: []float64{200, 400}}, {Range: []float64{100, 150}}}
	for target, want := range map[float64]bool{100: false, 101: true, 150: true, 151: false} {
		require.Equal(t, want, withinRange(target, states), target)
	}
	require.False(t, withinRange(120, append(states, State{})))
}

func TestVerdictNeedsATargetThatIsARate(t *testing.T) {
	for text, want := range map[string]Target{"1": {Messages: 1}, "1000000000/s": {Messages: 1e9}, "2B/s": {Bytes: 2}} {
		got, err := ParseTarget(text)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
	for _, text := range []string{"0.5", "null", "0B/s", "1000000000.5", "x"} {
		_, err := ParseTarget(text)
		require.Error(t, err, text)
	}
}

func TestVerdictNamesTheSystemsThatMissTheTarget(t *testing.T) {
	r := &Report{Systems: []System{{Name: "none"}, {Name: "carried", Sizing: &Sizing{Carried: true}}, {Name: "missed", Sizing: &Sizing{}}}}
	require.Equal(t, []string{"missed"}, r.MissedTarget())
}

func TestVerdictCountsNoRateWhileAPartitionIsOffline(t *testing.T) {
	require.InDelta(t, 100, State{Rate: 100}.wholeRate(), 0)
	require.Zero(t, State{Rate: 100, Offline: 1}.wholeRate())
	require.False(t, withinRange(120, []State{{Range: []float64{100, 150}, Offline: 1}}))

	c := &cluster{sys: scenario(t, kafka).System("x")}
	slow, offline := &search{best: at(1, nil)}, &search{cluster: c, best: withoutLeader(at(100, nil))}
	require.Same(t, offline, weakest([]*search{slow, offline}))
}

// withoutLeader gives a trial a partition that is offline.
func withoutLeader(t *trial) *trial {
	t.Partitions = []runner.Partition{{}}
	return t
}

func TestVerdictIsAnOverloadOnlyBelowAStatedLoadAndWithoutAnOutage(t *testing.T) {
	stated := new(result.Int(1))
	for name, c := range map[string]struct {
		state State
		want  bool
	}{
		"below the load":         {State{Failure: brokerDown, Rate: 99, Headroom: stated}, true},
		"at the load":            {State{Failure: brokerDown, Rate: 100, Headroom: stated}, false},
		"an assumed load":        {State{Failure: brokerDown, Rate: 99}, false},
		"down after a failure":   {State{Failure: brokerDown, Headroom: stated}, false},
		"down without a failure": {State{Failure: noFailure, Headroom: stated}, true},
	} {
		r := &Report{Systems: []System{{Name: "x", Load: 100, States: []State{c.state}}}}
		require.Equal(t, c.want, slices.Contains(r.Overloaded(), "x"), name)
	}
}
