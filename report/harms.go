package report

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// harmColumn is a column that counts harmed messages.
type harmColumn struct {
	impact.Figure
	title i18n.Msg
}

// harmColumns are in the order of the table.
var harmColumns = []harmColumn{
	{impact.FigureOf(result.HarmLost), labelLost},
	{impact.FigureOf(impact.Expired), labelExpired},
	{impact.FigureOf(result.HarmSkipped), labelSkipped},
	{impact.FigureOf(result.HarmCorrupted), labelCorrupted},
	{impact.FigureOf(result.HarmPhantom), labelPhantom},
	{impact.FigureOf(result.HarmDiscarded), labelErased},
	{impact.FigureOf(result.HarmFailed), labelFailed},
	{impact.FigureOf(result.HarmWeak), labelWeak},
	{impact.FigureOf(result.HarmWaiting), labelUnread},
	{impact.FigureOf(result.HarmDuplicate), labelDuplicated},
	{impact.FigureOf(result.HarmReordered), labelReordered},
}

func (c *harmColumn) count(r *result.Result) (result.Number, bool) {
	return result.Int(impact.Count(r, c.Harm)), true
}
