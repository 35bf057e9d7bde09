package study

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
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
			e, _, ok := scenarios.Find(c.Shown.Scenario)
			require.True(t, ok, c.Shown.Scenario)
			s, problems := e.Load()
			require.Empty(t, problems)
			if c.Shown.Refused != "" {
				path, value, _ := strings.Cut(c.Shown.Refused, "=")
				require.Error(t, s.Set(path, value))
				return
			}
			at := slices.IndexFunc(s.Systems, func(y *scenarios.System) bool { return y.Name == c.Shown.System })
			require.GreaterOrEqual(t, at, 0, c.Shown.System)
			require.True(t, slices.ContainsFunc(s.Systems[at].Expect, func(x checker.Expectation) bool { return x.Check == c.Shown.Check }), c.Shown.Check)
		})
	}
}

func TestEveryQuestionHasAnAnswer(t *testing.T) {
	for _, q := range testflag.Sample(Questions(), 10) {
		c := Lookup(q.ID)
		if c.Scenario != "" {
			require.Contains(t, scenarios.Shown(q.ID), c.Scenario, q.ID)
		} else {
			require.NotEmpty(t, c.Sources, "%s has neither a run nor a source", q.ID)
		}
		for _, lang := range []string{"en", "zh"} {
			text, _, ok := Explain(q.ID, lang)
			require.True(t, ok)
			require.Contains(t, text, c.Answer("").In(lang))
			require.NotContains(t, text, "{", "a figure that is not in figures.txt: go test ./runner -run Figures -update")
			require.NotNil(t, Lookup(c.Next), q.ID)
		}
	}
}

func TestExplain(t *testing.T) {
	for _, word := range testflag.Sample(Words(), 10) {
		for _, lang := range []string{"en", "zh"} {
			text, _, ok := Explain(word, lang)
			require.True(t, ok, word)
			require.NotEmpty(t, text, word)
		}
	}
	_, _, ok := Explain("log.index.interval.bytes 怎么设置", "en")
	require.False(t, ok, "a sentence is no setting")
	_, hint, ok := Explain("min.insync.replica", "en")
	require.False(t, ok)
	require.Equal(t, "min.insync.replicas", hint)
	zh, _, _ := Explain("kill", "zh")
	require.Contains(t, zh, "立即终止进程")
	k05, _, _ := Explain("K05", "en")
	require.Regexp(t, "shown by: .*primary-crash", k05)
	acks, _, _ := Explain("kafka.acks", "en")
	require.Contains(t, acks, "default: 1; all since 3.0")
}
