package summary

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// WordRow returns the row of a run for the web UI, which only draws it.
func WordRow(r *result.Result) (cells []result.Cell) {
	row := ReadRun(r)
	chosen := ChooseColumns([]*result.Result{r}, func(string) bool { return false })
	for _, c := range Columns {
		i := slices.IndexFunc(chosen, func(own Column) bool { return own.Key == c.Key })
		if i >= 0 {
			c = chosen[i] // it can have another title
		}

		cell := result.Cell{Key: c.Key, Title: c.Title.Text(), Value: c.Word(row), IsShown: i >= 0, IsGrave: c.IsGrave() && row[c.Key].Number > 0}
		if c.Group != "" {
			cell.Group, cell.Title = c.Group.Text(), dropFirstLine(cell.Title)
		}
		cells = append(cells, cell)
	}
	return cells
}

//mqsim:typography it only splits a title at its line break
func dropFirstLine(title i18n.Text) i18n.Text {
	_, title.En, _ = strings.Cut(title.En, "\n")
	_, title.Zh, _ = strings.Cut(title.Zh, "\n")
	return title
}
