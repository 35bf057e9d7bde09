package report

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestAStripShowsTheRateAgainstTheLoad(t *testing.T) {
	r := crashShapes()[2].run(1, 0) // nothing is acknowledged from 10.6 s to 41.6 s
	draw := func() string {
		a := newAxis([]*result.Result{r}, 60)
		require.Equal(t, int64(500*rateScale), a.fullRate, "the rate at which sends fell due, not the burst after the outage")
		return drawLevels(newStyle(Options{}), a.average(r, r.Series.Acked), a.fullRate)
	}
	require.Equal(t, strings.Repeat("█", 10)+"▅"+strings.Repeat("·", 30)+strings.Repeat("█", 19), draw())

	r.Series.Acked[100] = 1
	require.Equal(t, "▁", string([]rune(draw())[20]), "a single acknowledgement is not nothing")
}

func TestMarks(t *testing.T) {
	fault := func(action string, from, to int64) result.Fault {
		return result.Fault{Action: action, From: result.Int(from), To: result.Int(to), TookHold: true}
	}
	r := &result.Result{
		Faults: []result.Fault{
			fault("kill", 10, 40), fault("kill", 10, 40), // on two hosts
			fault("pause", 20, 20), fault("delay", 5, 13),
			{Action: "power-off", From: result.Int(58), To: result.Never, TookHold: true},
			{Action: "without-effect", From: result.Int(2), To: result.Int(50)},
			{Action: "never-fired", From: result.Never, To: result.Never},
		},
		Operations: []result.Operation{{Do: "wait", At: result.Int(1)}, {Do: "purge", At: result.Int(42)}},
	}
	a := axis{end: result.Int(60), cells: 60, room: 60}
	require.Equal(t, "0         10        20        30        40        50    60 s", a.drawTicks())
	require.Equal(t, []string{
		"     ├delay──┤      ^pause                ^purge power-off├┤",
		"          ├kill─────────────────────────┤",
	}, a.drawMarks(newStyle(Options{}), r))
}

// A run with few messages has a short axis.
func TestAMarkKeepsItsNameBeyondAShortAxis(t *testing.T) {
	r := crashShapes()[0].run(1, 0)
	r.Ledger.Writes.Due = 40
	r.Faults[0].Action = "power-loss"
	require.Equal(t, []string{" ├────┤power-loss"}, newAxis([]*result.Result{r}, 60).drawMarks(newStyle(Options{}), r))
}

func TestManyMarksTakeFewLines(t *testing.T) {
	r := &result.Result{}
	for i := range int64(8) {
		r.Faults = append(r.Faults, result.Fault{Name: strconv.FormatInt(i, 10), Action: "partition", From: result.Int(10 + i), To: result.Int(50), TookHold: true})
	}
	require.Len(t, axis{end: result.Int(60), cells: 60, room: 60}.drawMarks(newStyle(Options{}), r), maxMarkLines)
}

var stripLabel = regexp.MustCompile(`(?m)^\S* +(faults|writes|reads|lag) +[·█▁├]`)

func TestWhichStripsAreDrawn(t *testing.T) {
	listLabels := func(f *result.File) (labels string) {
		for _, m := range stripLabel.FindAllStringSubmatch(string(render(t, "table", f, Options{})), -1) {
			labels += m[1] + " "
		}
		return strings.TrimSpace(labels)
	}
	f := file(crashShapes()[0].run(1, 0), crashShapes()[2].run(1, 0))
	second := f.Results[1]
	second.Metrics["peak_lag"] = result.Int(500)
	require.Equal(t, "faults writes reads writes reads", listLabels(f), "the faults are the same, and a second of the load is no backlog")

	second.Metrics["peak_lag"] = result.Int(2000)
	second.Series.Lag = slices.Concat(slices.Repeat([]int64{3}, 200), slices.Repeat([]int64{2000}, 100))
	require.Equal(t, "faults writes reads writes reads lag", listLabels(f))
	require.Regexp(t, `lag +·+█+ up to 2,000\n`, string(render(t, "table", f, Options{})), "messages in flight are not drawn")

	second.Faults[0].From = result.Int(30)
	require.Equal(t, "faults writes reads faults writes reads lag", listLabels(f))

	delete(second.Metrics, "read_downtime")
	delete(second.Metrics, "reads_stopped")
	require.Equal(t, "faults writes reads faults writes", listLabels(f), "it has no consumers")
}

func TestADenseSeriesOfFaultsHasOneMark(t *testing.T) {
	r := &result.Result{}
	for i := range int64(10) {
		r.Faults = append(r.Faults, result.Fault{Name: "gc", Action: "pause", From: result.Int(2 * i), To: result.Int(2*i + 1), TookHold: true})
	}
	require.Equal(t, []string{"├pause─────────────┤"}, axis{end: result.Int(60), cells: 60, room: 60}.drawMarks(newStyle(Options{}), r))
}
