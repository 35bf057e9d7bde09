package runner

import (
	"flag"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/explain/playback"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/workload"
)

func librarySystem(t *testing.T, name, system string, sets ...string) (*scenarios.Scenario, *scenarios.System) {
	t.Helper()
	e, _, ok := scenarios.Find(name)
	require.True(t, ok, name)
	sc, problems := e.Load()
	require.Empty(t, problems)
	require.NoError(t, sc.SetAll(sets))
	require.NotNil(t, sc.System(system), system)
	return sc, sc.System(system)
}

func kindsOf(s *result.Sequence) (kinds []string) {
	for _, step := range s.Steps {
		if r := step.Request; r != nil && r.Stuck {
			kinds = append(kinds, "stuck "+r.Kind)
		} else if r != nil {
			kinds = append(kinds, r.Kind)
		}
		for _, e := range step.Effects {
			kinds = append(kinds, e.Kind)
		}
	}
	return kinds
}

// checkSequence follows messages from just before the first fault to the end of the run, which recordSequences refuses
// if it changes the trace. What the sequence shows of the clients must be what the history has.
func checkSequence(t *testing.T, sc *scenarios.Scenario, sys *scenarios.System) *result.Sequence {
	t.Helper()
	x, err := execute(sc, sys, sc.Seed, "", nil)
	require.NoError(t, err)
	defer x.release()
	selection := result.Selection{Count: 6, For: result.Int(24 * 3600), CommitLog: true}
	if len(x.inject.Windows) > 0 {
		selection.From = max(0, x.seconds(x.inject.Windows[0].From)-result.Ratio(1, 5))
	}
	plan, err := x.planSequence(selection)
	if err != nil {
		t.Skip(err)
	}
	all, err := x.recordSequences([]*playback.Plan{plan})
	require.NoError(t, err)
	s := all[0]
	require.True(t, slices.IsSortedFunc(s.Steps, func(a, b result.SequenceStep) int { return a.T.Cmp(b.T) }))
	if s.Truncated {
		return s
	}
	cells := map[string][]int{} // the messages by kind of row and state
	for _, h := range s.After(len(s.Steps) - 1) {
		for _, row := range h.Rows {
			for _, c := range row.Cells {
				cells[row.Kind+" "+c.State] = append(cells[row.Kind+" "+c.State], c.Message)
			}
		}
	}
	h := x.driver.History()
	for i, m := range s.Messages {
		id, err := ParseMessage(m.ID)
		require.NoError(t, err)
		require.Equal(t, h.Send(id).Outcome() == models.Acked, slices.Contains(cells["sent acked"], i+1), m.ID)
		require.Equal(t, h.ReceivedByAny(id), slices.Contains(cells["processed "], i+1), m.ID)
		repeated := slices.ContainsFunc(h.Deliveries, func(d workload.Delivery) bool { return d.ID == id && d.Flags&workload.First == 0 })
		require.Equal(t, repeated, slices.Contains(cells["processed duplicate"], i+1), m.ID)
	}
	return s
}

func TestSequencesAgreeWithTheirRuns(t *testing.T) {
	for _, c := range []struct {
		scenario, system string
		want             []string
	}{
		{"leader-then-controller", "zookeeper", []string{"produce", "append", "replicate", "readable", "ack", "deliver", "commit", "down", "role"}},
		{"groups-or-failover", "dledger", []string{"produce", "replicate", "replicated", "readable", "ack", "deliver", "failed", "role"}},
		{"groups-or-failover", "controller", []string{"produce", "replicate", "replicated", "ack", "deliver", "committed", "failed"}},
		{"split-brain", "quorum", []string{"forward", "replicate", "stuck replicate", "replicated", "ack", "deliver", "commit", "remove"}},
		{"split-brain", "mirrored", []string{"produce", "replicate", "ack", "deliver", "commit", "fault", "heal"}},
	} {
		t.Run(c.scenario+"/"+c.system, func(t *testing.T) {
			sc, sys := librarySystem(t, c.scenario, c.system)
			require.Subset(t, kindsOf(checkSequence(t, sc, sys)), c.want)
		})
	}
}

var sequenceLibrary = flag.Int("sequences", 0, "follow messages in each system of the library that sends at most `N` messages")

// `make sequences` runs this.
func TestSequencesOfTheLibrary(t *testing.T) {
	if *sequenceLibrary == 0 {
		t.Skip("runs only with -sequences")
	}
	for _, e := range scenarios.Library() {
		sc, problems := e.Load()
		require.Empty(t, problems)
		for _, sys := range sc.Systems {
			if EstimateOf(sc, sys).Messages <= int64(*sequenceLibrary) {
				t.Run(sc.Name+"/"+sys.Name, func(t *testing.T) { checkSequence(t, sc, sys) })
			}
		}
	}
}

func TestFollowALostMessage(t *testing.T) {
	lost := result.Selection{First: result.FirstLost, Count: 1}
	sc, sys := librarySystem(t, "split-brain", "mirrored")
	s, err := Follow(t.Context(), sc, sys, sc.Seed, lost)
	require.NoError(t, err)
	require.True(t, s.Messages[0].Lost)
	story := slices.DeleteFunc(kindsOf(s), func(kind string) bool { return !slices.Contains([]string{"ack", "deliver", "remove", "lost"}, kind) })
	require.Equal(t, []string{"ack", "remove", "lost"}, story)

	_, err = Follow(t.Context(), sc, sc.System("quorum"), sc.Seed, lost)
	require.ErrorIs(t, err, ErrNoLoss)
}
