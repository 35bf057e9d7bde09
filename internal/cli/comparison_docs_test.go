package cli

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/layout"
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
		m := composeComparison(t, lang)
		for theme := range palettes {
			requireCurrent(t, "../../docs/comparison."+theme+suffix+".svg", drawPicture(m, comparisonRun.file, lang, theme))
		}
		requireShown(t, "../../README"+suffix+".md", regexp.MustCompile(`<img [^>]*alt="([^"]*)"`), describePicture(m, lang))

		_, matrix, _ := strings.Cut(comparisonRun.print(t, "run", "comparison", "-f", "markdown", "--lang", lang), "\n\n") // the page has its own title
		requireShown(t, "../../docs/comparison"+suffix+".md", section("matrix"), matrix)
	}

	m := composeComparison(t, "en")
	requireShown(t, "../../docs/comparison.md", section("cells"), listSettings(comparisonRun.file, m)+listCells(t, m))
}

func listSettings(f *result.File, m *report.Matrix) string {
	text := "## The setups\n\n| setup | settings |\n|---|---|\n"
	for _, r := range f.Results[:len(m.Rows)] { // those of the first case
		var settings []string
		for _, name := range slices.Sorted(maps.Keys(r.Config.Set)) {
			settings = append(settings, layout.Code(name+"="+r.Config.Set[name]))
		}
		text += fmt.Sprintf("| %s | %s |\n", r.System, strings.Join(settings, ", "))
	}
	return text
}

func listCells(t *testing.T, m *report.Matrix) string {
	checked := indexRecords(listComparisonRecords(t))
	text := "\n## The cells\n\nThe ranges cover all seeds. [The list of real runs](../internal/verify/testdata/real/README.md) has the figures of " +
		"the real clusters, and explains each difference.\n"
	for k, column := range m.Columns {
		text += fmt.Sprintf("\n### %s: %s\n\n| setup | range | cause | on a real cluster |\n|---|---|---|---|\n", column.Name, layout.Escape(column.Title))
		for _, row := range m.Rows {
			if c := row.Cells[k]; c != nil {
				causes := strings.ReplaceAll(layout.Escape(strings.Join(c.Causes, "\n")), "\n", "<br>")
				text += fmt.Sprintf("| %s | %s | %s | %s |\n", row.System, c.Range, causes, describeRealRun(checked[column.Scenario+"/"+row.System]))
			}
		}
	}
	return text
}

func describeRealRun(real checkedCell) string {
	switch {
	case real.Broker == "":
		return ""
	case len(real.Differs) == 0:
		return "agrees"
	}
	return "differs in " + i18n.List(real.Differs).En
}
