package play

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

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
	"lag": func(r *result.Result) bool { return r.Metrics["read_lagging"] > 0 },
	"segments": func(r *result.Result) bool {
		return slices.ContainsFunc(r.Picture.Replicas, func(x result.PictureReplica) bool { return len(x.Segments) > 1 })
	},
	"bottleneck": func(r *result.Result) bool { return r.Limit != nil },
	"zones": func(r *result.Result) bool {
		return slices.ContainsFunc(r.Picture.Hosts, func(h result.PictureHost) bool { return h.Zone != "" })
	},
}

// opened returns the systems that a laptop shows of a scenario, as pickSystems in clusters.js chooses them.
func opened(p Playable) []string {
	if p.Featured != nil {
		return p.Featured[:min(sideBySide, len(p.Featured))]
	}
	var first, rest []string
	seen := map[string]bool{}
	for _, s := range p.Systems {
		if seen[s.Model] {
			rest = append(rest, s.Name)
		} else {
			first, seen[s.Model] = append(first, s.Name), true
		}
	}
	return append(first, rest...)[:min(sideBySide, len(p.Systems))]
}

func TestCardsOfferOnlyWhatIsDrawn(t *testing.T) {
	for _, c := range study.Cards() {
		if c.Drawn() == "" || course.ForCard(c.ID) != nil {
			require.NotContains(t, c.Footer("").En, "Watch it:", c.ID)
		} else {
			require.Contains(t, c.Footer("").En, "Watch it: mqsim play "+c.Scenario, c.ID)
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

// TestWatchedCardsAreDrawn runs the systems that the page opens for a card, until one has the element that shows its subject.
func TestWatchedCardsAreDrawn(t *testing.T) {
	cards := map[string][]*study.Card{}
	for _, c := range study.Cards() {
		if c.Drawn() != "" {
			require.Contains(t, slices.Collect(maps.Keys(diagramHas)), c.Drawn(), c.ID)
			require.NotEmpty(t, c.Scenario, c.ID)
			cards[c.Scenario] = append(cards[c.Scenario], c)
		}
	}
	watched := slices.DeleteFunc(slices.Clone(libraryPlayables()), func(p Playable) bool { return cards[p.Name] == nil })
	for _, p := range testflag.Sample(watched, 15) {
		t.Run(p.Name, func(t *testing.T) {
			missing := cards[p.Name]
			for _, preview := range []bool{true, false} { // lag and bottlenecks need the full load
				for _, system := range opened(p) {
					if len(missing) == 0 {
						return
					}
					a, err := New().Play(t.Context(), &Request{Scenario: p.Name, Systems: []string{system}, Preview: preview})
					require.NoError(t, err)
					f, err := result.Read(p.Name, a.Results)
					require.NoError(t, err)
					missing = slices.DeleteFunc(missing, func(c *study.Card) bool { return diagramHas[c.Drawn()](f.Results[0]) })
				}
			}
			for _, c := range missing {
				t.Errorf("%s offers to watch %s, whose diagram has no %s", c.ID, p.Name, c.Drawn())
			}
		})
	}
}
