//go:build !js

package verify

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/testutil/fidelity"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/internal/text/shell"
	"github.com/mqsim/mqsim/internal/verify/dist"
	"github.com/mqsim/mqsim/scenarios"
)

const fidelityPage = "../../docs/fidelity.md"

// realCase is an entry of testdata/real/cases.yaml, with the stored run that it names.
type realCase struct {
	File, Again, System, Case string
	Differs                   map[string]string

	report         Report
	stored, latest *System
}

func readFile(t *testing.T, path string) []byte {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	return data
}

func realCases(t *testing.T) (cases []*realCase) {
	require.NoError(t, yaml.Unmarshal(readFile(t, "testdata/real/cases.yaml"), &cases))
	for _, c := range cases {
		_, c.stored = c.load(t, c.File)
		c.report, c.latest = c.load(t, cmp.Or(c.Again, c.File))
	}
	return cases
}

func (c *realCase) load(t *testing.T, file string) (r Report, _ *System) {
	require.NoError(t, json.Unmarshal(readFile(t, "testdata/real/"+file+".json"), &r))
	i := slices.IndexFunc(r.Systems, func(s *System) bool { return c.System == "" || s.Name == c.System })
	require.NotEqual(t, -1, i, "%s has no system %s", file, c.System)
	require.Contains(t, []Verdict{Agrees, Differs}, r.Systems[i].Verdict, file)
	return r, r.Systems[i]
}

// arguments are those of mqsim verify that repeat the run.
func (c *realCase) arguments() string {
	args := []string{c.report.Scenario, "--systems", c.stored.Name}
	for _, set := range c.report.Set {
		args = append(args, "--set", shell.Word(set))
	}
	return strings.Join(args, " ")
}

func (c *realCase) plan(t *testing.T) *Plan {
	entry, _, found := scenarios.Find(c.report.Scenario)
	require.True(t, found)
	sc, problems := scenarios.LoadFor(entry.File, entry.Data, []string{c.stored.Name})
	require.NoError(t, problems.Err())
	require.NoError(t, sc.SetAll(c.report.Set))
	home := dist.Distribution{Model: c.stored.Model, Version: c.stored.Version}
	p, problems := NewPlan(sc, Options{Systems: []string{c.stored.Name}, Homes: []dist.Distribution{home}, Seeds: DefaultSeeds()})
	require.NoError(t, problems.Err())
	return p
}

// TestRealRuns compares today's models with the stored runs. Exactly the figures that a case lists may differ.
func TestRealRuns(t *testing.T) {
	for _, c := range realCases(t) {
		t.Run(c.File+"/"+c.stored.Name, func(t *testing.T) {
			t.Parallel()
			p := c.plan(t)
			require.Equal(t, c.latest.Digest, p.scenario.Digest(c.stored.Name), "the scenario has changed; record again: mqsim verify %s", c.arguments())
			testflag.OneIn(t, 6)
			today, err := Adjust(t.Context(), p.scenario, p.targets[0].system, p.Seeds, c.latest.Real)
			if err == nil && today == nil {
				today, err = predict(t.Context(), p.scenario, p.targets[0].system, p.Seeds)
			}
			require.NoError(t, err)
			require.Empty(t, today.doubts())
			today.Compare(c.latest.Real)
			require.NotEmpty(t, today.Figures)
			for _, f := range today.Figures {
				require.Equal(t, c.Differs[f.Metric] == "", f.Agrees, "%s: real %v, predicted %v", f.Metric, c.latest.Real.Metrics[f.Metric], f.Predicted)
			}
			for _, op := range today.Operations {
				require.True(t, op.Agrees, op.Name)
			}
		})
	}
}

// TestRealRunsArePublished checks records.json and the manual against the cases, or rewrites them with -update.
func TestRealRunsArePublished(t *testing.T) {
	cases := realCases(t)
	var records []Record
	for _, c := range cases {
		records = append(records, Record{Scenario: c.report.Scenario, System: c.stored.Name, Broker: c.stored.Model + " " + c.stored.Version,
			Date: c.report.Date, Differs: slices.Sorted(maps.Keys(c.Differs)), Command: "mqsim verify " + c.arguments()})
	}
	want, err := json.MarshalIndent(records, "", "  ")
	require.NoError(t, err)
	if testflag.Update() {
		require.NoError(t, os.WriteFile("records.json", append(want, '\n'), 0o644))
		fidelity.Write(t, fidelityPage, "verify", markdown(cases))
	}
	require.JSONEq(t, string(want), string(readFile(t, "records.json")), "run with -update")
	require.Contains(t, string(readFile(t, fidelityPage)), markdown(cases), "run with -update")
}
