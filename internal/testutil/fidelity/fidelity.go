// Package fidelity collects what the models' truth tests compare, and writes it into a page beside their data.
package fidelity

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/exempt"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// Seeds is the number of seeds from which the page is written.
const Seeds = 10

// CountSeeds returns on how many seeds a case with those figures runs. Only [Seeds] seeds show that an exemption has
// become unnecessary, so an exhaustive run gives them to each case that has one.
func CountSeeds(usual int, misses exempt.Table, figures []string) int {
	listed := slices.ContainsFunc(figures, func(name string) bool { return misses[name] != exempt.Bounds{} })
	if testflag.Update() || (testflag.Exhaustive() && listed) {
		return Seeds
	}
	return usual
}

// page is relative to the folder of a model, where its tests run.
const page = "testdata/truth/README.md"

// Figure is one figure of one case, measured on a real cluster and simulated.
type Figure struct {
	Case, Name          string
	Measured, Simulated []float64 // any values that span the range
	Agrees              bool
	Reason              string // why it differs, if that is known
	Shown               bool   // the page lists it; the others are only counted
}

// Section is one broker's part of the page. Parallel tests may add to it.
type Section struct {
	mu      sync.Mutex
	figures []Figure
}

// NewSection returns a section that is written under the broker's marker when the test ends, if it ran with -update.
func NewSection(t *testing.T, broker string, seeds int) *Section {
	s := &Section{}
	t.Cleanup(func() {
		if testflag.Update() {
			Write(t, page, broker, s.markdown(t, seeds))
		}
	})
	return s
}

// Write replaces the generated section of that name in a Markdown file.
func Write(t *testing.T, file, name, markdown string) {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	begin, end := "<!-- generated: "+name+" -->\n", "<!-- end -->"
	before, rest, _ := strings.Cut(string(text), begin)
	_, after, ok := strings.Cut(rest, end)
	require.True(t, ok, "%s has no section for %s", file, name)
	require.NoError(t, os.WriteFile(file, []byte(before+begin+markdown+end+after), 0o644))
}

// Add records a comparison.
func (s *Section) Add(f Figure) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.figures = append(s.figures, f)
}

func (s *Section) markdown(t *testing.T, seeds int) string {
	slices.SortStableFunc(s.figures, func(a, b Figure) int { return strings.Compare(a.Case, b.Case) })
	var table strings.Builder
	var reasons []string
	agree, differing := 0, map[string]int{}
	for _, f := range s.figures {
		verdict := "yes"
		if f.Agrees {
			agree++
		} else {
			verdict = "**no**"
			differing[f.Reason]++
			if differing[f.Reason] == 1 {
				reasons = append(reasons, f.Reason)
			}
		}
		if f.Shown {
			description, name := f.inWords(t)
			fmt.Fprintf(&table, "| %s | %s | %s | %s | %s |\n", description, name, span(f.Measured), span(f.Simulated), verdict)
		}
	}
	text := fmt.Sprintf("With %d seeds, **%d of %d** figures agree.\n\n", seeds, agree, len(s.figures)) +
		"| case | figure | measured | simulated | agrees |\n|---|---|---:|---:|---|\n" + table.String()
	if len(reasons) > 0 {
		text += "\nWhy figures differ, with the number of figures for each reason:\n\n"
	}
	for _, reason := range reasons {
		count := differing[reason]
		if reason == "" {
			reason = "the reason is not known"
		}
		text += fmt.Sprintf("- (%d) %s%s.\n", count, strings.ToUpper(reason[:1]), reason[1:])
	}
	return text
}

// span formats the range of values.
func span(values []float64) string {
	format := func(v float64) string { return strings.TrimSuffix(fmt.Sprintf("%.1f", v), ".0") }
	low, high := format(slices.Min(values)), format(slices.Max(values))
	if low == high {
		return low
	}
	return low + " to " + high
}
