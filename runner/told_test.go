package runner

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// told is what a file of testdata/told says about each system, beside its expectations: sentences, or pieces of them, that a report has and
// such that it may not have. Cures are changes (SYSTEM.PATH=VALUE) with which its longest outage lasts less than half as long.
type toldFile struct {
	Told   map[string][]string `yaml:"x-told"`
	Untold map[string][]string `yaml:"x-untold"`
	Cures  []string            `yaml:"x-cures"`
}

// TestTold plays small outages and looks at what is said about them.
func TestTold(t *testing.T) {
	eachCase(t, "told", func(t *testing.T, file string, data []byte, want toldFile) {
		require.NotEmpty(t, want.Told)
		worst := map[string]result.Number{}
		for _, r := range play(t, file, data, "") {
			text := said(r)
			for _, s := range want.Told[r.System] {
				require.Contains(t, text+minorReasons(r), s, r.System)
			}
			for _, s := range want.Untold[r.System] {
				require.NotContains(t, text, s, r.System)
			}
			require.NotEqual(t, result.Fail, r.Verdict, "%s: %v", r.System, r.Expectations)
			worst[r.System] = longestPartial(r)
		}
		for _, cure := range want.Cures {
			system, _, _ := strings.Cut(cure, ".")
			for _, r := range play(t, file, data, cure) {
				require.Less(t, 2*longestPartial(r), worst[system], cure)
			}
		}
	})
}

// said is all that a result says about causes, one sentence a line.
func said(r *result.Result) string {
	lines := slices.Clone(r.Invalid)
	for _, m := range r.Story {
		lines = append(lines, m.Sentence().En)
	}
	for _, o := range r.Outages {
		lines = append(lines, o.EndedHow, o.Waits.En)
		for _, p := range o.Budget {
			lines = append(lines, p.Text.En+" "+p.Setting+"="+p.Value)
		}
	}
	for _, w := range r.Why {
		lines = append(lines, w.Text.En)
	}
	for _, g := range r.GivenUp {
		lines = append(lines, g.Status+": "+g.Why.En)
	}
	return strings.Join(lines, "\n")
}

// longestPartial is that of the longest outage, of whatever scope.
func longestPartial(r *result.Result) (longest result.Number) {
	for _, o := range r.Outages {
		longest = max(longest, o.To-o.From)
	}
	return longest
}

// minorReasons has all reasons of incidents, of which the timeline tells only the main ones.
func minorReasons(r *result.Result) (text string) {
	for _, in := range r.Incidents {
		for _, why := range in.Reasons {
			text += "\n" + why.Text.En
		}
	}
	return text
}
