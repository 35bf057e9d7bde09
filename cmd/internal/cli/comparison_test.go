package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
)

// comparisonRun runs the comparison for all tests that show its matrix.
var comparisonRun oneRun

// runComparison fills comparisonRun. The manual and the web UI show one case more than the first command.
// .ci/run has just run that command, and names the file with its result in MQSIM_COMPARISON.
func runComparison(t *testing.T) {
	if comparisonRun.file != nil {
		return
	}

	var first, further oneRun
	if path := os.Getenv("MQSIM_COMPARISON"); path != "" {
		first.file = readResults(t, path)
		require.Equal(t, mqsim.Engine(), first.file.Engine, "%s is from another source", path)
	} else {
		first.print(t, "run", "comparison", "-f", "json") // the brief table would explain no worst seed
	}
	further.print(t, "run", "comparison.traffic", "-f", "json")

	first.file.Scenarios = append(first.file.Scenarios, further.file.Scenarios...)
	first.file.Results = append(first.file.Results, further.file.Results...)
	comparisonRun = first
}

// realCells is what cmd/dev/accuracy/failures publishes of the comparison's real runs.
type realCells struct {
	Score i18n.Text
	// Cells are by CASE/SETUP.
	Cells map[string]struct{ Text i18n.Text }
}

func readRealCells(t *testing.T) (measured realCells) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(read("../verify/testdata/real/comparison/summary.json")), &measured))
	return measured
}

// describe tells what real brokers did in a cell; "" if it never ran.
func (r realCells) describe(t *testing.T, name, system, lang string) string {
	text := r.Cells[name+"/"+system].Text.In(lang)
	if n := countSimilarLosses(t, name, system); n > 0 {
		similar := i18n.Text{En: "%s; %d lost in one run of a similar scenario", Zh: "%s；相近场景的 1 次运行丢失 %d 条"}
		text = strings.TrimLeft(fmt.Sprintf(similar.In(lang), text, n), "；; ")
	}
	return text
}

// addRealRuns puts the real figures of each cell next to its range, and the score below the tables.
func addRealRuns(t *testing.T, m *report.Matrix, lang string) *report.Matrix {
	measured := readRealCells(t)
	for _, row := range m.Rows {
		for k, c := range row.Cells {
			if text := measured.describe(t, m.Columns[k].Name, row.System, lang); text != "" {
				c.Causes = slices.Insert(c.Causes, 0, i18n.Text{En: "on real brokers: ", Zh: "真实 broker 实测："}.In(lang)+text)
			}
		}
	}

	m.Findings = append(m.Findings, measured.Score.In(lang))
	return m
}

// The page shows the matrix from a file, because computing it takes too long.
func TestShownComparisonOnThePage(t *testing.T) {
	testflag.Long(t)
	stored := map[string]*report.Matrix{}
	for _, lang := range []string{"en", "zh"} {
		stored[lang] = addRealRuns(t, composeComparison(t, lang), lang)
	}
	text, err := json.Marshal(stored)
	require.NoError(t, err)

	// A line for each row and cell keeps both the file and its diffs small.
	want := strings.NewReplacer(`{"system"`, "\n"+`{"system"`, `{"figures"`, "\n "+`{"figures"`, `[{"text"`, "\n"+`[{"text"`).Replace(string(text)) + "\n"
	requireCurrent(t, repo.Path("report/page/comparison.json"), want)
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
