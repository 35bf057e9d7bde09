package scenarios

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// TestClaims finds the expectation that each claim rests on; that it holds is tested with the library. What is
// said to be refused is refused.
func TestClaims(t *testing.T) {
	for _, c := range Claims() {
		t.Run(c.Text.En, func(t *testing.T) {
			require.NotEmpty(t, c.Text.Zh)
			require.NotEmpty(t, c.Note.Zh)
			require.NotEmpty(t, c.Verdict.In("zh"))
			require.Equal(t, c.Verdict == NotShown, c.Where("en") == "")
			if c.Shown.Scenario == "" {
				require.NotEmpty(t, c.Lesson)
				return
			}
			e, _, ok := Find(c.Shown.Scenario)
			require.True(t, ok, c.Shown.Scenario)
			s, problems := e.Load()
			require.Empty(t, problems)
			if c.Shown.Refused != "" {
				path, value, _ := strings.Cut(c.Shown.Refused, "=")
				require.Error(t, s.Set(path, value))
				return
			}
			at := slices.IndexFunc(s.Systems, func(y *System) bool { return y.Name == c.Shown.System })
			require.GreaterOrEqual(t, at, 0, c.Shown.System)
			require.True(t, slices.ContainsFunc(s.Systems[at].Expect, func(x checker.Expectation) bool { return x.Check == c.Shown.Check }), c.Shown.Check)
		})
	}
}

func TestReferenceIsOfTheTables(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("..", "docs", "reference.md"))
	require.NoError(t, err)
	own, _, _ := strings.Cut(string(text), "\n## Formats of audit") // the command line adds the rest
	require.Equal(t, Reference(), own, "go run ./cmd/mqsim explain --markdown > docs/reference.md")
}

func TestEveryQuestionHasAnAnswer(t *testing.T) {
	for _, q := range testflag.Sample(Questions(), 10) {
		if c := study.Lookup(q.ID); c.Scenario != "" {
			require.Contains(t, Shown(q.ID), c.Scenario, q.ID)
		} else {
			require.NotEmpty(t, c.Sources, "%s has neither a run nor a source", q.ID)
		}
		for _, lang := range []string{"en", "zh"} {
			text, _, ok := Explain(q.ID, lang)
			require.True(t, ok)
			a, ok := AnswerTo(q.ID)
			require.True(t, ok, q.ID)
			require.Contains(t, text, a.Text.In(lang))
			require.NotContains(t, text, "{", "a figure that is not in figures.txt: go test ./runner -run Figures -update")
			require.NotNil(t, study.Lookup(a.Next), q.ID)
		}
	}
}
