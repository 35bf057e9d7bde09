package play

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
)

func hasFailed(r *result.Result, kind string) bool {
	return slices.ContainsFunc(r.Picture.Hosts, func(h result.PictureHost) bool {
		return h.Kind == kind && slices.ContainsFunc(r.Picture.Troubles, func(x result.PictureTrouble) bool { return slices.Contains(x.Hosts, h.Name) })
	})
}

func hasHarm(r *result.Result, kind result.HarmKind) bool {
	return slices.ContainsFunc(r.Picture.Harms, func(h result.PictureHarm) bool { return h.Kind == kind })
}

func hasAssignment(r *result.Result, matches func(result.PictureSpan) bool) bool {
	return slices.ContainsFunc(r.Picture.Clients, func(c result.PictureClient) bool { return slices.ContainsFunc(c.Assignments, matches) })
}

// diagramHas says for each element of internal/study/data/drawn.txt whether the diagram of a run has it.
var diagramHas = map[string]func(*result.Result) bool{
	"isr": func(r *result.Result) bool {
		return slices.ContainsFunc(r.Picture.Streams, func(s result.PictureStream) bool { return len(s.InSync) > 1 })
	},
	"failover":           func(r *result.Result) bool { return r.Metrics["elections"] > 0 },
	"failed-server":      func(r *result.Result) bool { return hasFailed(r, "server") },
	"failed-coordinator": func(r *result.Result) bool { return hasFailed(r, "coordinator") },
	"network-partition": func(r *result.Result) bool {
		return slices.ContainsFunc(r.Picture.Troubles, func(x result.PictureTrouble) bool { return x.Action == "partition" })
	},
	"loss":        func(r *result.Result) bool { return hasHarm(r, "lost") },
	"duplicates":  func(r *result.Result) bool { return hasHarm(r, "duplicate") },
	"assignments": func(r *result.Result) bool { return hasAssignment(r, func(result.PictureSpan) bool { return true }) },
	"rebalance": func(r *result.Result) bool {
		return hasAssignment(r, func(s result.PictureSpan) bool { return s.From > r.Window[0] && s.From < r.Window[1] })
	},
	"lag": func(r *result.Result) bool { return impact.FindLongest(r, result.ReadSide, result.Lagging) != nil },
	"segments": func(r *result.Result) bool {
		return slices.ContainsFunc(r.Picture.Replicas, func(x result.PictureReplica) bool { return len(x.Segments) > 1 })
	},
	"bottleneck": func(r *result.Result) bool { return r.Limit != nil },
	"zones": func(r *result.Result) bool {
		return slices.ContainsFunc(r.Picture.Hosts, func(h result.PictureHost) bool { return h.Zone != "" })
	},
}

func TestCardsOfferOnlyWhatIsDrawn(t *testing.T) {
	for _, c := range study.Cards() {
		if c.Drawn() == "" || course.ForCard(c.ID) != nil {
			require.NotContains(t, c.Footer("").En, "Watch it:", c.ID)
		}
	}
	for id, lesson := range map[string]int{"M01": 13, "M03": 14, "M04": 15, "R11": 16, "M21": 16, "B15": 17, "R15": 18} {
		require.Equal(t, lesson, course.ForCard(id).Number, id)
	}
	for _, q := range Questions() {
		if slices.Contains([]string{"M04", "R11", "B15", "R15", "R20", "M33"}, q.ID) {
			require.False(t, q.Drawn, "%s: the diagram has no keys, half messages, exchanges, CommitLog, tags or priorities", q.ID)
		}
	}
}

// watch is a card with the systems that the page opens for it.
type watch struct {
	card    *study.Card
	broker  string
	systems []string
}

// TestWatchedCardsAreDrawn runs the systems that the page opens for a card and a broker, until one has the element that shows its subject.
func TestWatchedCardsAreDrawn(t *testing.T) {
	watches := map[string][]watch{}
	for _, c := range study.Cards() {
		if c.Drawn() == "" {
			continue
		}
		require.Contains(t, diagramHas, c.Drawn(), c.ID)
		require.NotEmpty(t, c.Scenario, c.ID)
		for _, broker := range c.BrokersAmong() {
			if run := c.Run(broker); run.Scenario != "" {
				watches[run.Scenario] = append(watches[run.Scenario], watch{c, broker, run.Systems})
			}
		}
	}
	for _, scenario := range testflag.Sample(slices.Sorted(maps.Keys(watches)), 15) {
		t.Run(scenario, func(t *testing.T) {
			missing := watches[scenario]
			for _, preview := range []bool{true, false} { // lag and bottlenecks need the full load
				missing = notDrawn(t, scenario, missing, preview)
			}
			for _, w := range missing {
				t.Errorf("%s offers to watch %v for %s, whose diagram has no %s", w.card.ID, w.systems, w.broker, w.card.Drawn())
			}
		})
	}
}

// notDrawn returns the watches for which no system has the element. It runs each system at most once.
func notDrawn(t *testing.T, scenario string, watches []watch, preview bool) []watch {
	runs := map[string]*result.Result{}
	return slices.DeleteFunc(watches, func(w watch) bool {
		return slices.ContainsFunc(w.systems, func(system string) bool {
			if runs[system] == nil {
				a, err := New().Play(t.Context(), &Request{Scenario: scenario, Systems: []string{system}, Preview: preview})
				require.NoError(t, err)
				f, err := result.Read(scenario, a.Results)
				require.NoError(t, err)
				runs[system] = f.Results[0]
			}
			return diagramHas[w.card.Drawn()](runs[system])
		})
	})
}
