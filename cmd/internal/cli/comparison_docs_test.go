package cli

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// The READMEs and the manual show today's comparison.
func TestShownComparisonInTheDocs(t *testing.T) {
	testflag.Long(t)
	section := func(name string) *regexp.Regexp {
		return regexp.MustCompile(`(?s)<!-- generated: ` + name + ` -->\n(.*?)<!-- end -->`)
	}

	for lang, suffix := range map[string]string{"en": "", "zh": ".zh-CN"} {
		s := summarizeComparison(t, lang)
		for theme := range palettes {
			requireCurrent(t, repo.Path("docs/images/comparison."+theme+suffix+".svg"), drawPicture(s, theme))
		}
		requireShown(t, repo.Path("README"+suffix+".md"), regexp.MustCompile(`<img [^>]*alt="([^"]*)"`), s.describe())

		_, matrix, _ := strings.Cut(runFirstCommand(t).print(t, "run", "comparison", "-f", "markdown", "--lang", lang), "\n\n") // the page has its own title
		requireShown(t, manualPage("comparison.md", lang), section("matrix"), matrix)
	}

	score := readRealCells(t).Score.En
	requireShown(t, repo.Path("docs/accuracy.md"), section("score"), score+"\n")
	figures := regexp.MustCompile(`(\d+) of (\d+)`).FindStringSubmatch(score)
	require.Contains(t, read(repo.Path("README.md")), fmt.Sprintf("%s of its %s", figures[1], figures[2]))
	require.Contains(t, read(repo.Path("README.zh-CN.md")), fmt.Sprintf("%s 项预测有 %s 项", figures[2], figures[1]))

	m := composeComparison(t, "en")
	requireShown(t, repo.Path("docs/reference/cells.md"), section("cells"), listSettings(comparisonRun.file, m)+listCells(t, m))
}

func nameRow(row report.MatrixRow) string {
	return fmt.Sprintf("**%s**<br>`%s`", row.Label, row.System)
}

func listSettings(f *result.File, m *report.Matrix) string {
	text := "## The setups\n\n| setup | settings |\n|---|---|\n"
	for i, r := range f.Results[:len(m.Rows)] { // those of the first case
		var settings []string
		for _, name := range slices.Sorted(maps.Keys(r.Config.Set)) {
			settings = append(settings, layout.Code(name+"="+r.Config.Set[name]))
		}
		text += fmt.Sprintf("| %s | %s |\n", nameRow(m.Rows[i]), strings.Join(settings, ", "))
	}
	return text
}

func listCells(t *testing.T, m *report.Matrix) string {
	measured := readRealCells(t)
	var text string
	for k, column := range m.Columns {
		text += fmt.Sprintf("\n## %s\n\n`--case %s`: %s.\n\n", column.Label, column.Name, layout.Escape(column.Title))
		text += "| setup | simulated | on real brokers | cause |\n|---|---|---|---|\n"
		for _, row := range m.Rows {
			if c := row.Cells[k]; c != nil {
				causes := strings.ReplaceAll(layout.Escape(strings.Join(c.Causes, "\n")), "\n", "<br>")
				text += fmt.Sprintf("| %s | %s | %s | %s |\n", nameRow(row), c.Range, measured.describe(t, column.Name, row.System, "en"), causes)
			}
		}
	}
	return text
}

// The cell has the availability of another seed. With seed 1, the master registers at once, and writes stop for half as long.
func TestACellHasTheCauseOfItsWorstSeed(t *testing.T) {
	testflag.Long(t)
	m := composeComparison(t, "en")
	k := slices.IndexFunc(m.Columns, func(c report.MatrixColumn) bool { return c.Name == "rolling" })

	require.Equal(t, "rocketmq-async", m.Rows[3].System)
	require.Contains(t, strings.Join(m.Rows[3].Cells[k].Causes, "\n"), "registers 10 s late")
}
