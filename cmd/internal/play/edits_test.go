package play

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

// composed returns the scenario that a request would run, as its exported YAML describes it.
func composed(t *testing.T, r *Request) *scenarios.Scenario {
	t.Helper()
	var a Answer
	_, err := New().compose(r, &a)
	require.NoError(t, err, a.YAML)
	sc, problems := scenarios.Load("exported.yaml", []byte(a.YAML))
	require.Empty(t, problems, a.YAML)
	sc.Name = "" // a changed scenario is renamed
	return sc
}

const twoClusters = `name: two
duration: 20s
workload: {producerRate: 20}
systems:
  left: {model: kafka, coordination: kraft, brokers: 3}
  right: {like: left, producer: {acks: 1}}
faults:
  - {at: 5s, action: kill, selector: primary}
`

func TestAnEditChangesOneCluster(t *testing.T) {
	text, err := json.Marshal(twoClusters)
	require.NoError(t, err)
	hashes := func(edits string) (left, right string) {
		a, f := ask(t, fmt.Sprintf(`{"v": 1, "yaml": %s, "edits": [%s]}`, text, edits))
		require.Empty(t, a.Problems)
		return f.Results[0].TraceHash, f.Results[1].TraceHash
	}
	const session = `{"system": "left", "set": {"key": "broker.broker.session.timeout.ms", "value": "4000"}`
	left, right := hashes("")
	changed, control := hashes(session + `, "alone": true}`)
	require.NotEqual(t, left, changed)
	require.Equal(t, right, control)

	// An earlier release's link also changes the system that is like it, and a later edit leaves that as it is.
	linked, leaked := hashes(session + `}`)
	require.Equal(t, changed, linked)
	require.NotEqual(t, right, leaked)
	again, kept := hashes(session + `}, {"system": "left", "set": {"key": "broker.broker.session.timeout.ms", "value": "6000"}, "alone": true}`)
	require.NotEqual(t, linked, again)
	require.Equal(t, leaked, kept)
}

func TestExperimentsKeepTheirControls(t *testing.T) {
	for _, l := range New().Catalogue().Lessons {
		before, after := composed(t, lessonRequest(l, false)), composed(t, lessonRequest(l, true))
		for _, name := range before.Names() {
			require.Equal(t, name != l.Try.System, before.Canonical(name) == after.Canonical(name), "%s: %s", l.ID, name)
		}
	}
}

// Each button of each free cluster leads to a valid scenario with the next value, and leaves all else as it was.
func TestSizes(t *testing.T) {
	e := New()
	for _, free := range e.free {
		start := &Request{Scenario: free.Name}
		before := composed(t, start)
		for _, sys := range before.Systems {
			require.Len(t, e.sizes(start, before)[sys.Name], 4)
			for i, steps := range [][]int{partitionSteps, consumerSteps, replicaSteps, rateSteps} {
				r, sizes := *start, sizesOf(sys)
				press := func(settings []Setting) {
					for _, s := range settings {
						r.Edits = append(r.Edits, Edit{System: sys.Name, Set: &s, Alone: true})
					}
					after := composed(t, &r)
					for _, other := range before.Names() {
						require.True(t, other == sys.Name || before.Canonical(other) == after.Canonical(other), "%s changes %s", sys.Name, other)
					}
					sizes = sizesOf(after.System(sys.Name))
				}
				for n := 0; sizes[i].Less != nil && n < len(steps); n++ {
					press(sizes[i].Less)
				}
				values := []int{sizes[i].Value}
				for sizes[i].More != nil && len(values) <= len(steps) {
					press(sizes[i].More)
					values = append(values, sizes[i].Value)
				}
				require.Equal(t, steps, values, "%s of %s in %s", sizes[i].Name, sys.Name, free.Name)
			}
		}
	}
	require.Nil(t, e.sizes(&Request{Scenario: "failover"}, nil))
}

func TestAFixNamesTheStreamsOfItsSystem(t *testing.T) {
	sc := composed(t, &Request{Scenario: "free-all", Systems: []string{"kafka"}, Advice: true})
	consumers, _ := sc.SizePaths(sc.System("kafka"), 0, 0)
	require.Equal(t, "kafka.streams[0].consumers[0].count", consumers)
}
