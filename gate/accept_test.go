package gate

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestAcceptingASystemLeavesTheOthersFailing(t *testing.T) {
	both := func(edit func(*result.Result)) *result.File {
		f := file(edit)
		f.Results = append(f.Results, file(edit).Results...)
		f.Results[1].System = "rabbitmq"
		return f
	}
	c := compared(both(nil), both(func(r *result.Result) { r.Verdict, r.Metrics["lost"] = result.Fail, one }))
	require.Equal(t, Accepted{"crash kafka.failure=figures", "crash rabbitmq.failure=figures"}, acceptPrinted(t, c))

	c.Enforce(Accepted{"crash rabbitmq.failure=figures"}, true)
	require.Equal(t, []any{"regression", Regression, Waived}, []any{c.Verdict, c.Rows[0].Class, c.Rows[1].Class})
	require.Equal(t, []string{"kafka", "rabbitmq"}, []string{c.Failed[0].System, c.Accepted[0].System})
	require.Contains(t, text(t, c), "accepted: crash rabbitmq: lost messages 0 -> 1")

	c.Enforce(acceptPrinted(t, c), true)
	require.Equal(t, "ok", c.Verdict)
	require.Empty(t, compared(both(nil), both(nil)).acceptances())
}

func TestEveryPrintedLineCanBeRead(t *testing.T) {
	for _, line := range []string{
		Difference{Scenario: "a#b", Key: "streams.my  queue#1.durable", New: "#"}.acceptance(),
		Run{Scenario: "a", System: "my system"}.removal(),
	} {
		accepted, err := ParseAccepted("printed", line+" # why")
		require.NoError(t, err)
		require.Equal(t, Accepted{line}, accepted)
	}
}

func TestARunThatDoesNotPassIsListedOnce(t *testing.T) {
	for name, c := range map[string]struct {
		verdict result.Verdict
		worse   []Run
		unmet   int
	}{
		"it passes":           {result.Pass, nil, 0},
		"it fails":            {result.Fail, nil, 1},
		"it is already worse": {result.Fail, []Run{{Scenario: "crash", System: "kafka"}}, 0},
		"others are":          {result.Fail, []Run{{Scenario: "crash", System: "rabbitmq"}, {Scenario: "pause", System: "kafka"}}, 1},
	} {
		now, comparison := seeds(1, "lost", 0), &Comparison{Failed: c.worse}
		now.Results[0].Verdict = c.verdict
		comparison.RequirePass(now)
		require.Len(t, comparison.Unmet, c.unmet, name)
		require.Equal(t, c.verdict != result.Pass, comparison.Verdict == "regression", name)
	}
}

func TestAChangeOfSeveralCasesIsToldAndAcceptedOnce(t *testing.T) {
	// The cases a and b get the first value, and c the second.
	shop := func(values ...string) *result.File {
		f := &result.File{}
		for i, name := range []string{"a", "b", "c"} {
			r, acks := file(nil).Results[0], values[i/2]
			r.Scenario, r.Digest, r.Config.Set = "shop."+name, acks, map[string]string{"producer.acks": acks}
			if acks != "all" {
				r.Promises = []result.Promise{{Class: result.Allowed, Cause: "unreplicated-tail", By: "acks=" + acks}}
			}
			f.Results = append(f.Results, r)
			f.Scenarios = append(f.Scenarios, result.Scenario{Name: r.Scenario, Keys: map[string]string{"duration": "1s"}, Case: &result.Case{Of: "shop"}})
		}
		return f
	}
	enforce := func(accepted Accepted) *Comparison {
		c := Compare(shop("all", "all"), shop("1", "0"), Budgets(result.Int(5), nil), true)
		c.Enforce(accepted, true)
		return c
	}

	c := enforce(nil)
	require.Equal(t, []string{"shop changed: kafka.producer.acks all -> 1", "shop.c changed: kafka.producer.acks all -> 0"}, c.ChangedKeys("en"))
	require.Contains(t, text(t, c), "2 changes newly allow a loss\n  ✗ shop kafka, in 2 cases: kafka.producer.acks all -> 1")
	require.Equal(t, Accepted{"shop kafka.producer.acks=1", "shop.c kafka.producer.acks=0"}, acceptPrinted(t, c))
	require.Len(t, c.NotJudged, 3, "the JSON has each case")

	require.Equal(t, "ok", enforce(acceptPrinted(t, c)).Verdict)
	require.Equal(t, "ok", enforce(Accepted{"shop.a kafka.producer.acks=1", "shop.b kafka.producer.acks=1", "shop.c kafka.producer.acks=0"}).Verdict)
	require.Equal(t, "regression", enforce(Accepted{"shop kafka.producer.acks=1", "shop kafka.producer.acks=0"}).Verdict)
}
