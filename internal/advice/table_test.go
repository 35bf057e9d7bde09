package advice

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// outcome is what a run suffered: write downtime in seconds, and messages.
type outcome struct {
	down, lost, skipped int64
	isStuck, exits      bool
	latency             result.Number
}

func (o outcome) result(seed uint64, settings ...string) *result.Result {
	r := &result.Result{
		System: "x", Seed: seed, Verdict: result.Pass, Ledger: &result.Ledger{},
		Metrics: result.Metrics{"writes_stopped": result.Int(o.down), "write_downtime": result.Int(o.down)},
	}
	var reasons []result.Reason
	for _, setting := range settings {
		reasons = append(reasons, result.Reason{Setting: setting, To: result.Int(o.down)})
	}
	if o.down > 0 {
		r.Incidents = []result.Incident{{Side: result.WriteSide, Kind: result.Down, To: result.Int(o.down), Reasons: reasons}}
	}
	if o.isStuck {
		r.Stuck = "it stays split"
	}
	if o.exits {
		r.Exits = []result.Exit{{Host: "n1"}}
	}
	r.Phases = result.Phases{"steady": {"p50": o.latency}}
	r.Harms = slices.DeleteFunc([]result.Harm{{Kind: result.HarmLost, Count: o.lost, Reasons: reasons}, {Kind: result.HarmSkipped, Count: o.skipped}},
		func(h result.Harm) bool { return h.Count == 0 })
	return r
}

func against(set ...string) models.Cure {
	return models.Mitigation(models.AgainstFailure, "cost", set...)
}

// subjectOf returns a run on two seeds whose causes name some settings. Its reruns have the outcome of their changes, or else its own.
func subjectOf(own outcome, settings string, outcomes map[string]outcome) Subject {
	r := own.result(1, strings.Fields(settings)...)
	return Subject{
		Result: r,
		Others: []*result.Result{own.result(2)},
		Configuration: func(set []string) string {
			if slices.Contains(set, "refused=1") {
				return ""
			}
			return "with " + strings.Join(slices.DeleteFunc(slices.Clone(set), func(change string) bool { return change == "inForce=1" }), " ")
		},
		Run: func(set []string, seeds ...uint64) (runs []*result.Result) {
			o, known := outcomes[strings.Join(set, " ")]
			if !known {
				o = own
			}
			for _, seed := range seeds {
				runs = append(runs, o.result(seed))
			}
			return runs
		},
		LosesInPause:     func([]string, sim.Time) bool { return false },
		CountAckReplicas: func([]string) int { return 2 },
	}
}

// rowsOf returns the changes of each row. A minus marks one that is unsafe. It leaves out those that do not help.
func rowsOf(s Subject, full bool) (rows []string) {
	helpful, rejected := Tabulate(s, full)
	for _, a := range slices.Concat(helpful, rejected) {
		row := strings.ReplaceAll(strings.Join(a.Set, " "), "x.", "")
		if a.For == "" {
			row = "-" + row
		}
		if a.Rejection.En != useless {
			rows = append(rows, row)
		}
	}
	return slices.Compact(rows)
}

const useless = "it does not clearly help"

func TestTheRowsOfATable(t *testing.T) {
	for name, c := range map[string]struct {
		own                     outcome
		named                   string
		candidates, recommended []models.Cure
		outcomes                map[string]outcome
		want, wantFull          []string
	}{
		"only a setting that a cause names is changed": {
			own: outcome{down: 30}, named: "b", candidates: []models.Cure{against("a=1"), against("b=1")},
			outcomes: map[string]outcome{"a=1": {down: 1}, "b=1": {down: 10}},
			want:     []string{"b=1"}, wantFull: []string{"a=1", "b=1"},
		},
		"each cause has its row, and a further one has all changes": {
			own: outcome{lost: 130}, named: "a b", candidates: []models.Cure{against("a=1"), against("b=1")},
			outcomes: map[string]outcome{"a=1": {lost: 60}, "b=1": {lost: 70}, "a=1 b=1": {}},
			want:     []string{"a=1 b=1", "a=1", "b=1"},
		},
		"if that ends the problems, the recommended setup is not needed": {
			own: outcome{lost: 130}, named: "a b", candidates: []models.Cure{against("a=1"), against("b=1")},
			recommended: []models.Cure{against("r=1")},
			outcomes:    map[string]outcome{"a=1": {lost: 60}, "b=1": {lost: 70}, "a=1 b=1": {}, "r=1 a=1 b=1": {}},
			want:        []string{"a=1 b=1", "a=1", "b=1"},
		},
		"a table has three changes at most": {
			own: outcome{lost: 90}, named: "a b c", candidates: []models.Cure{against("a=1"), against("b=1"), against("c=1")},
			recommended: []models.Cure{against("r=1")},
			outcomes:    map[string]outcome{"a=1": {lost: 60}, "b=1": {lost: 60}, "c=1": {lost: 60}, "r=1 a=1 b=1 c=1": {}},
			want:        []string{"r=1 a=1 b=1 c=1", "a=1", "b=1"}, wantFull: []string{"r=1 a=1 b=1 c=1", "a=1", "b=1", "c=1"},
		},
		"a recommended setup that adds nothing is left out": {
			own: outcome{down: 30}, named: "a", candidates: []models.Cure{against("a=1")}, recommended: []models.Cure{against("r=1")},
			outcomes: map[string]outcome{"a=1": {down: 10}, "r=1 a=1": {down: 9}},
			want:     []string{"a=1"},
		},
		"one that avoids the price of a row above is shown": {
			own: outcome{down: 20, lost: 700}, named: "a", candidates: []models.Cure{against("a=1")}, recommended: []models.Cure{against("r=1")},
			outcomes: map[string]outcome{"a=1": {down: 46}, "r=1 a=1": {down: 20}},
			want:     []string{"a=1", "r=1 a=1"},
		},
		"a mitigation for any cause yields to that of the named one": {
			own: outcome{lost: 9}, named: "a", candidates: []models.Cure{against("any=1").For("lost"), against("a=1")},
			outcomes: map[string]outcome{"any=1": {lost: 5}, "a=1": {}},
			want:     []string{"a=1"}, wantFull: []string{"a=1", "any=1"},
		},
		"it has only what the system lacks and admits": {
			own: outcome{down: 30}, named: "a", recommended: []models.Cure{against("inForce=1"), against("refused=1"), against("r=1")},
			outcomes: map[string]outcome{"r=1": {down: 1}},
			want:     []string{"r=1"},
		},
		"a change that does not recover is no fix": {
			own: outcome{down: 30}, named: "a", candidates: []models.Cure{against("a=1")},
			outcomes: map[string]outcome{"a=1": {down: 1, isStuck: true}},
			want:     []string{"-a=1"},
		},
		"nor is it one if the unchanged cluster does not recover either": {
			own: outcome{lost: 90, isStuck: true}, named: "a", candidates: []models.Cure{against("a=1")},
			outcomes: map[string]outcome{"a=1": {isStuck: true}},
			want:     []string{"-a=1"},
		},
		"a change that only lets the cluster recover is one": {
			own: outcome{down: 30, isStuck: true}, candidates: []models.Cure{models.Mitigation(models.AgainstSplit, "cost", "a=1").For("stuck")},
			outcomes: map[string]outcome{"a=1": {down: 30}},
			want:     []string{"a=1"},
		},
		"a new problem is no fix": {
			own: outcome{down: 30}, named: "a", candidates: []models.Cure{against("a=1")},
			outcomes: map[string]outcome{"a=1": {down: 1, exits: true}},
			want:     []string{"-a=1"},
		},
		"unless it takes the place of a loss": {
			own: outcome{lost: 30}, named: "a", candidates: []models.Cure{against("a=1")},
			outcomes: map[string]outcome{"a=1": {exits: true}},
			want:     []string{"a=1"},
		},
		"the row with fewer problems comes first": {
			own: outcome{down: 30, exits: true}, named: "a b", candidates: []models.Cure{against("a=1"), against("b=1")},
			outcomes: map[string]outcome{"a=1": {down: 1, exits: true}, "b=1": {down: 10}},
			want:     []string{"b=1", "a=1"},
		},
		"a new loss is no fix": {
			own: outcome{down: 30}, named: "a", candidates: []models.Cure{against("a=1"), against("a=2")},
			outcomes: map[string]outcome{"a=1": {skipped: 1}, "a=2": {down: 20}},
			want:     []string{"a=2", "-a=1"},
		},
		"the recommended setup can prevent the loss of another change": {
			own: outcome{down: 30}, named: "a", candidates: []models.Cure{against("a=1")}, recommended: []models.Cure{against("r=1")},
			outcomes: map[string]outcome{"a=1": {skipped: 2}, "r=1 a=1": {down: 5}},
			want:     []string{"r=1 a=1", "-a=1"},
		},
		"a larger loss is no fix": {
			own: outcome{down: 30, lost: 1500}, named: "a", candidates: []models.Cure{against("a=1")},
			outcomes: map[string]outcome{"a=1": {lost: 2345}},
			want:     []string{"-a=1"},
		},
		"the row that ends the loss comes first": {
			own: outcome{down: 30, lost: 137}, named: "a", candidates: []models.Cure{models.Mitigation(models.AgainstWrites, "cost", "a=1")},
			recommended: []models.Cure{against("r=1")},
			outcomes:    map[string]outcome{"a=1": {down: 5, lost: 137}, "r=1 a=1": {down: 5}},
			want:        []string{"r=1 a=1", "a=1"},
		},
		"a fix that helps only beside another is in the row with all changes": {
			own: outcome{lost: 400}, named: "a b", candidates: []models.Cure{against("a=1"), against("b=1")},
			outcomes: map[string]outcome{"b=1": {lost: 200}, "b=1 a=1": {}},
			want:     []string{"b=1 a=1", "b=1"},
		},
		"another kind of loss is no fix": {
			own: outcome{lost: 500}, named: "a", candidates: []models.Cure{against("a=1")},
			outcomes: map[string]outcome{"a=1": {skipped: 3}},
			want:     []string{"-a=1"},
		},
		"a higher limit comes after the removal of the cause": {
			own: outcome{lost: 9}, named: "limit", candidates: []models.Cure{against("limit=9").Outlasting(), against("a=1").For("limit")},
			outcomes: map[string]outcome{"a=1": {}, "limit=9": {}},
			want:     []string{"a=1"}, wantFull: []string{"a=1", "limit=9"},
		},
		"a timeout of both kinds of clients is one row": {
			own: outcome{down: 30}, named: "producer.t", candidates: []models.Cure{against("producer.t=1"), against("consumer.t=1")},
			outcomes: map[string]outcome{"producer.t=1 consumer.t=1": {down: 10}},
			want:     []string{"producer.t=1 consumer.t=1"},
		},
		"the last row leaves out what the recommended setup supersedes": {
			own: outcome{down: 30, lost: 9}, named: "a", candidates: []models.Cure{against("a=1")},
			recommended: []models.Cure{against("r=1"), {Set: []string{"s=1"}, Supersedes: []string{"a"}}},
			outcomes:    map[string]outcome{"a=1": {down: 30}, "r=1 s=1": {down: 5}},
			want:        []string{"a=1", "r=1 s=1"},
		},
		"a brief failover needs no table": {
			own: outcome{down: 2}, named: "a", candidates: []models.Cure{against("a=1")}, outcomes: map[string]outcome{"a=1": {}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := subjectOf(c.own, c.named, c.outcomes)
			s.Candidates, s.Recommended = c.candidates, c.recommended
			require.Equal(t, c.want, rowsOf(s, false))
			if c.wantFull == nil {
				c.wantFull = c.want
			}
			require.Equal(t, c.wantFull, rowsOf(s, true))
		})
	}
}

func TestARowHasTheWorstOfAllSeeds(t *testing.T) {
	s := subjectOf(outcome{down: 30}, "a", nil)
	s.Candidates = []models.Cure{against("a=1")}
	for worst, helps := range map[int64]bool{12: true, 29: false} {
		s.Run = func(_ []string, seeds ...uint64) (runs []*result.Result) {
			for _, seed := range seeds {
				runs = append(runs, outcome{down: map[uint64]int64{1: 5, 2: worst}[seed]}.result(seed))
			}
			return runs
		}

		helpful, _ := Tabulate(s, false)
		require.Equal(t, helps, len(helpful) > 0)
		for _, a := range helpful {
			require.Equal(t, []result.Number{result.Int(30), result.Int(5), result.Int(worst)}, []result.Number{a.Before, a.After, a.Worst})
			require.Equal(t, result.Int(worst), a.With.Writes.Stopped.Length)
			require.Equal(t, []uint64{1, 2}, a.Seeds)
		}
	}
}

func TestAShorterDetectorMustNotMakeAPauseLoseMessages(t *testing.T) {
	detector := against("a=1").Detecting(sim.Second)
	for name, c := range map[string]struct {
		candidate models.Cure
		losing    []string // the changes with which a pause loses messages
		want      []string
	}{
		"the pause is harmless":        {detector, nil, []string{"a=1"}},
		"it loses messages anyway":     {detector, []string{"", "a=1"}, []string{"a=1"}},
		"it has no companion":          {detector, []string{"a=1"}, nil},
		"its companion prevents that":  {detector.Accompanied(against("b=1")), []string{"a=1"}, []string{"a=1 b=1"}},
		"its companion does not do so": {detector.Accompanied(against("b=1")), []string{"a=1", "a=1 b=1"}, nil},
	} {
		s := subjectOf(outcome{down: 30}, "a", map[string]outcome{"a=1": {down: 5}, "a=1 b=1": {down: 6}})
		s.Candidates = []models.Cure{c.candidate}
		s.LosesInPause = func(set []string, _ sim.Time) bool { return slices.Contains(c.losing, strings.Join(set, " ")) }
		require.Equal(t, c.want, rowsOf(s, false), name)
	}
}

func TestACompanionCountsAgainstTheLossThatItEnds(t *testing.T) {
	detector := models.Mitigation(models.AgainstWrites, "cost", "a=1").Detecting(sim.Second).Accompanied(against("b=1"))
	s := subjectOf(outcome{down: 30, lost: 9}, "a", map[string]outcome{"a=1": {down: 5, lost: 9}, "a=1 b=1": {down: 5}, "r=1 a=1 b=1": {down: 5}})
	s.Candidates, s.Recommended = []models.Cure{detector}, []models.Cure{against("r=1")}
	s.LosesInPause = func(set []string, _ sim.Time) bool { return slices.Equal(set, []string{"a=1"}) }
	require.Equal(t, []string{"a=1 b=1"}, rowsOf(s, false), "the recommended setup adds nothing")
}

func TestASetupThatImprovesAMinorFigureIsNotCalledUseless(t *testing.T) {
	s := subjectOf(outcome{down: 2, lost: 9}, "a", map[string]outcome{"r=1": {lost: 9}})
	s.Recommended = []models.Cure{against("r=1")}
	helpful, rejected := Tabulate(s, false)
	require.Empty(t, slices.Concat(helpful, rejected))
}

func TestChangesThatDoNotHelpAreKeptApart(t *testing.T) {
	s := subjectOf(outcome{down: 30}, "a", nil)
	s.Candidates, s.Recommended = []models.Cure{against("a=1")}, []models.Cure{against("r=1")}
	helpful, rejected := Tabulate(s, false)
	require.Empty(t, helpful)
	require.Len(t, rejected, 2)
	for _, a := range rejected {
		require.Equal(t, useless, a.Rejection.En)
		require.Equal(t, []uint64{1}, a.Seeds, "one seed has shown that")
	}
}

func TestARowHasItsCostInLatencyAndInReplicas(t *testing.T) {
	s := subjectOf(outcome{down: 30, latency: 1000}, "a b", map[string]outcome{"a=1": {down: 5, latency: 3000}, "b=1": {down: 5, latency: 1050}})
	s.Candidates = []models.Cure{against("a=1"), against("b=1")}
	s.CountAckReplicas = func(set []string) int { return map[string]int{"": 2, "a=1": 3, "b=1": 1}[strings.Join(set, " ")] }
	helpful, _ := Tabulate(s, false)

	require.Equal(t, []result.Change{{Metric: "p50", Before: 1000, After: 3000, Better: -1}}, helpful[0].Price)
	require.Zero(t, helpful[0].AckReplicas)
	require.Empty(t, helpful[1].Price, "any change of timing moves it by that much")
	require.Equal(t, [2]int{2, 1}, helpful[1].AckReplicas)
}

func TestTheCostOfAMigrationComesFirst(t *testing.T) {
	s := subjectOf(outcome{down: 30}, "a", map[string]outcome{"a=1 mode=controller": {down: 5}})
	s.Result.Model = "rocketmq"
	s.Candidates = []models.Cure{against("a=1").Plus(models.Mitigation(nil, "controllers", "mode=controller"))}
	helpful, _ := Tabulate(s, false)
	require.Equal(t, "controllers; cost", helpful[0].TradeOff.En)
	require.Equal(t, "controller mode + 1 more", helpful[0].Label.En)
}

func TestTheFiguresOfALossAreThoseOfASeedThatHasIt(t *testing.T) {
	s := subjectOf(outcome{}, "", map[string]outcome{"a=1": {}})
	s.Others, s.Candidates = []*result.Result{outcome{lost: 104}.result(2, "a")}, []models.Cure{against("a=1")}
	helpful, _ := Tabulate(s, false)
	require.Equal(t, result.Int(104), helpful[0].Before)
	require.Equal(t, []uint64{2, 1}, helpful[0].Seeds)
}

func TestAnAllowedProblemDoesNotLowerARow(t *testing.T) {
	s := subjectOf(outcome{down: 30, exits: true}, "a b", map[string]outcome{"a=1": {down: 1, exits: true}, "b=1": {down: 10}})
	s.Candidates, s.Allowed = []models.Cure{against("a=1"), against("b=1")}, []result.ObjectionKind{"exited"}
	require.Equal(t, []string{"a=1", "b=1"}, rowsOf(s, false))
}
