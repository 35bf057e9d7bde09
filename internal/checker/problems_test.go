package checker

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

func TestACheckOfProblemsNamesThoseOfItsOwnRun(t *testing.T) {
	const sent = "window 0s 4s 5s\nsend p0-0..1 due=0s every=100ms acked=+1ms part=0\n"
	lossy, healthy := Judge(&tell(t, sent).in), Judge(&tell(t, sent+"recv p0-0..1 at=+4ms part=0\naudit p0-0..1").in)
	healthy.Fill(new(result.Result))

	actualOf := func(j *Judgement, check string) string {
		e, err := ParseExpectation(check)
		require.NoError(t, err)

		var r result.Result
		j.Fill(&r)
		j.Check(&r, []Expectation{e}, nil, func(string) *Judgement { return healthy })
		return r.Expectations[0].Actual
	}

	assert.Equal(t, "1 (2 messages lost)", actualOf(lossy, "problems == 0"))
	assert.Equal(t, "0", actualOf(healthy, "problems == 0"))
	assert.Equal(t, "2", actualOf(lossy, "lost == 0"))
	assert.Equal(t, "1, other.problems 0", actualOf(lossy, "problems == other.problems"))
}

// Retention has removed p0-0, a crash has lost p0-1, and the consumer has skipped p0-2.
const threeProblems = `window 0s 4s 5s
fault crash 1s 2s
promise retention allowed retention.ms=1
promise unreplicated-tail allowed acks=1
promise skipped allowed auto.offset.reset=latest
send p0-0..3 due=0s every=100ms acked=+1ms part=0
cause p0-0 retention
cause p0-1 unreplicated-tail
recv p0-3 at=+4ms part=0 offset=3
audit p0-2..3 part=0 offset=2
`

func TestOnlyACheckThatCountsAllMessagesOfAProblemAllowsIt(t *testing.T) {
	const all = "3 (1 message lost; 1 message expired or deleted; 1 message skipped)"
	for _, c := range []struct {
		check   string
		allowed []result.ObjectionKind
		failure string
	}{
		{"p50 < 60s", nil, all},
		{"problems > 0", nil, all},
		{"violations == 0", nil, all},
		{"lost.retention > 0", nil, all},
		{"lost.disk-lost == 0", nil, all},
		{"lost of producer-1 == 0", nil, all},
		{"lost > 0", nil, "1 (1 message skipped)"},
		{"lost of producer-0 <= 5", nil, "1 (1 message skipped)"},
		{"skipped > 0", []result.ObjectionKind{"expired"}, "1 (1 message lost)"},
		{"lost > 0", []result.ObjectionKind{"skipped"}, ""},
		{"p50 < 60s", []result.ObjectionKind{"lost", "expired", "skipped"}, ""},
	} {
		e, err := ParseExpectation(c.check)
		require.NoError(t, err)

		j := Judge(&tell(t, threeProblems).in)
		var r result.Result
		j.Fill(&r)
		j.Check(&r, []Expectation{e}, &Allowance{Kinds: c.allowed}, nil)

		failure := ""
		if last := r.Expectations[len(r.Expectations)-1]; last.Implied {
			failure = last.Actual
		}
		assert.Equal(t, c.failure, failure, c.check)
		assert.Equal(t, c.failure == "", r.Verdict == result.Pass, c.check)
	}
}

func TestASendThatFailsBeforeAnyFaultIsAProblem(t *testing.T) {
	for facts, want := range map[string]int64{ //mqsim:unordered each on its own
		"send p0-0 due=1s rejected=+1ms part=0":                               1,
		"send p0-0 due=1s open":                                               1,
		"miss producer-0 due=1s until=1s":                                     1,
		"send p0-0..1 due=1s every=2s unknown=+1ms part=0\nfault crash 2s 3s": 1,
		"send p0-0 due=500ms unknown=+4s part=0\nfault crash 2s 3s":           1,
		"miss producer-0 due=500ms until=4s\nfault crash 2s 3s":               1,

		"send p0-0 due=1s acked=+1ms part=0":                                 0,
		"send p0-0 due=1500ms rejected=+2s part=0\nfault crash 2s 3s":        0,
		"send p0-0 due=1500ms open\nfault crash 2s 3s":                       0,
		"miss producer-0 due=1500ms until=4s\nfault restart 2s 3s operation": 0,
	} {
		r := judgeAll(&tell(t, "window 0s 4s 5s\n"+facts).in)
		assert.Equal(t, want, r.FailedWithoutFault, facts)
		assert.Equal(t, want > 0, slices.Contains(impact.ListKinds(&r), impact.FailedWithoutFault), facts)
	}
}
