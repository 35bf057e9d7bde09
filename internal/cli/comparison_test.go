package cli

import (
	"encoding/json"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/verify"
	"github.com/mqsim/mqsim/scenarios"
)

// comparisonRun runs the comparison for all tests that show its matrix.
var comparisonRun oneRun

// checkedCell is what the page says about the real run of a cell.
type checkedCell struct {
	Broker  string      `json:"broker"`
	Differs []i18n.Text `json:"differs,omitempty"`
}

// indexRecords returns the checked cells by SCENARIO/SYSTEM. A run that agrees does not hide one that differs.
func indexRecords(records []verify.Record) map[string]checkedCell {
	checked := map[string]checkedCell{}
	for _, r := range records {
		cell, key := checkedCell{Broker: r.Broker}, r.Scenario+"/"+r.System
		for _, metric := range r.Differs {
			cell.Differs = append(cell.Differs, verify.CriterionOf(metric).Label.Text())
		}
		if checked[key].Differs == nil {
			checked[key] = cell
		}
	}
	return checked
}

// listComparisonRecords returns the real runs of all cases of the comparison.
func listComparisonRecords(t *testing.T) (records []verify.Record) {
	t.Helper()
	entry, _, _ := scenarios.Find("comparison")
	parent, problems := entry.Load()
	require.Empty(t, problems)
	cases, problems := parent.Cases(nil)
	require.Empty(t, problems)
	for _, c := range cases {
		require.True(t, c.Embedded(), "%s would have no records", c.Name)
		records = append(records, verify.RecordsOf(c)...)
	}
	return records
}

// The page shows the matrix from a file, because computing it takes too long.
func TestShownComparisonOnThePage(t *testing.T) {
	testflag.Long(t)
	stored := map[string]any{"checked": indexRecords(listComparisonRecords(t)), "en": composeComparison(t, "en"), "zh": composeComparison(t, "zh")}
	text, err := json.Marshal(stored)
	require.NoError(t, err)

	// A line for each row and cell keeps both the file and its diffs small.
	want := strings.NewReplacer(`{"system"`, "\n"+`{"system"`, `{"figures"`, "\n "+`{"figures"`, `[{"text"`, "\n"+`[{"text"`).Replace(string(text)) + "\n"
	requireCurrent(t, "../../play/page/comparison.json", want)
}

// requireCurrent checks a generated file, or renews it.
func requireCurrent(t *testing.T, file, want string) {
	t.Helper()
	if testflag.Update() {
		require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
	}
	got, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, want, string(got), "%s: run this test with -update", file)
}

func TestCheckedCellsNameWhatDiffersInBothLanguages(t *testing.T) {
	text, err := json.Marshal(indexRecords([]verify.Record{
		{Scenario: "comparison.crash", System: "a", Broker: "kafka 4.4.0"},
		{Scenario: "comparison.crash", System: "b", Broker: "kafka 4.4.0", Differs: []string{"read_downtime"}},
		{Scenario: "comparison.crash", System: "b", Broker: "kafka 4.1.0"},
	}))
	require.NoError(t, err)
	require.JSONEq(t, `{"comparison.crash/a": {"broker": "kafka 4.4.0"},
		"comparison.crash/b": {"broker": "kafka 4.4.0", "differs": [{"en": "read downtime", "zh": "消费中断"}]}}`, string(text))
}

// lastReader takes the first write, and then is gone, which ends mqsim play.
type lastReader struct{ strings.Builder }

func (r *lastReader) Write(text []byte) (int, error) {
	_, _ = r.Builder.Write(text) // it never fails
	return 0, syscall.EPIPE
}

func TestPlayOpensTheComparisonAsAMatrix(t *testing.T) {
	for line, isMatrix := range map[string]bool{"comparison": true, "comparison --case crash": false} {
		var address lastReader
		var problems strings.Builder
		to := streams{out: &address, err: &problems, env: func(string) string { return "" }}
		require.Equal(t, codeOK, run(realEngine{}, strings.Fields("play --no-open "+line), to), problems.String())
		require.Equal(t, isMatrix, strings.Contains(address.String(), "#comparison\n"), address.String())
	}
}
