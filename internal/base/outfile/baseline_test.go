package outfile

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// twoRuns returns a baseline whose runs have lost some messages.
func twoRuns(a, b int) string {
	const run = "  {\n   \"scenario\": \"%s\",\n   \"lost\": %d\n  }"
	return fmt.Sprintf("{\n \"schema\": \"mqsim.result/v1\",\n \"results\": [\n"+run+",\n"+run+"\n ]\n}\n", "a", a, "b", b)
}

func TestABaselineIsReplacedUnlessEdited(t *testing.T) {
	t.Chdir(t.TempDir())
	text := put(t, "b.json", Baseline, twoRuns(1, 2))
	require.True(t, json.Valid([]byte(text)), text)

	for _, own := range []string{text, twoRuns(1, 2), strings.ReplaceAll(text, "\n", "\r\n"), strings.TrimSpace(text)} {
		assert.True(t, Baseline.isMarked(write(t, "b.json", own)), own)
		assert.False(t, resultSchema.isMarked("b.json"), "-o b.json without -f baseline must not destroy it")
	}
	for old, edit := range map[string]string{
		`"lost": 2`:  `"lost": 9`,
		`"lost": 1`:  `"lost": 1, "note": "flaky"`,
		`"results":`: `"note": "mine", "results":`,
		"\n ]":       `, {"scenario": "c"}]`,
		"\n}\n":      "\n}\nmy notes\n",
	} {
		assert.False(t, Baseline.isMarked(write(t, "b.json", strings.Replace(text, old, edit, 1))), edit)
	}
	assert.True(t, resultSchema.isMarked(write(t, "r.json", strings.ReplaceAll(twoRuns(1, 2), `"lost"`, `"config": {"defaults": {"acks": "all"}}, "lost"`))))
}

func TestBranchesThatRenewDifferentRunsOfABaselineMerge(t *testing.T) {
	t.Chdir(t.TempDir())
	lines := func(a, b int) []string { return strings.Split(put(t, "b.json", Baseline, twoRuns(a, b)), "\n") }
	base := lines(1, 2)
	ours, theirs := lines(7, 2), lines(1, 8)

	for i := range base {
		if theirs[i] != base[i] {
			require.Equal(t, base[i], ours[i], "both have changed this line")
			ours[i] = theirs[i]
		}
	}
	assert.Equal(t, lines(7, 8), ours)
}
