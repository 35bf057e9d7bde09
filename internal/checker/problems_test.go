package checker

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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
		j.Check(&r, []Expectation{e}, func(string) *Judgement { return healthy })
		return r.Expectations[0].Actual
	}

	assert.Equal(t, "1 (2 messages lost)", actualOf(lossy, "problems == 0"))
	assert.Equal(t, "0", actualOf(healthy, "problems == 0"))
	assert.Equal(t, "2", actualOf(lossy, "lost == 0"))
	assert.Equal(t, "1, other.problems 0", actualOf(lossy, "problems == other.problems"))
}
