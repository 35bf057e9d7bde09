package summary

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file defines the table of results: its columns, the values of a run, and their texts. Every format draws that one table.

// Column is a figure of the table.
type Column struct {
	// Key is its metric, or else the kind of its harm. That of a phase is followed by a dot and the phase.
	Key string
	// Name stands in a sentence, and Title in one or two lines above the cells. The neighbours of a Group have that as their first line.
	Name, Group, Title i18n.Msg
	// Better is the direction in which it improves: -1 less, 1 more, 0 neither.
	Better int
	// Harm is set if it counts harmed messages.
	Harm impact.Figure
	// IsFixed says that a table has it even if there is nothing to count.
	IsFixed bool

	// Format prints a value, which Unit follows.
	Format func(result.Number) string
	Unit   string
}

// The groups of columns.
const (
	GroupAvailability i18n.Msg = "availability"
	GroupDowntime     i18n.Msg = "downtime"
	GroupThroughput   i18n.Msg = "throughput"
)

// Throughput is the key of that column for a run without faults.
const Throughput = "kept_throughput"

// Columns are in the order of the table.
var Columns = []Column{
	defineAvailability(result.WriteSide, "write availability", "availability\nwrite"),
	defineAvailability(result.ReadSide, "read availability", "availability\nread"),
	defineDowntime(result.WriteSide, "write downtime", "downtime\nwrite"),
	defineDowntime(result.ReadSide, "read downtime", "downtime\nread"),
	defineHarm(result.HarmLost, "lost", "lost"),
	defineHarm(impact.Expired, "expired or deleted", "expired or\ndeleted"),
	defineHarm(result.HarmSkipped, "skipped", "skipped"),
	defineHarm(result.HarmCorrupted, "corrupted", "corrupted"),
	defineHarm(result.HarmPhantom, "phantom", "phantom"),
	defineHarm(result.HarmDiscarded, "lost after delivery", "lost after\ndelivery"),
	defineHarm(result.HarmFailed, "failed sends", "failed\nsends"),
	defineHarm(result.HarmWeak, "weak acks", "weak\nacks"),
	defineHarm(result.HarmWaiting, "unread", "unread"),
	defineHarm(result.HarmDuplicate, "duplicated", "duplicated"),
	defineHarm(result.HarmReordered, "out of order", "out of\norder"),
	{Key: "peak_lag", Name: "peak lag", Title: "peak\nlag", Better: -1, IsFixed: true, Format: formatCount},
	{Key: Throughput, Name: GroupThroughput, Title: GroupThroughput, Better: 1, Format: FormatRate, Unit: "/s"},
	definePhase("steady", "throughput before the faults", "throughput\nbefore"),
	definePhase("fault", "throughput during the faults", "throughput\nduring"),
	definePhase("recovery", "throughput after the faults", "throughput\nafter"),
}

func defineAvailability(side result.Side, name, title i18n.Msg) Column {
	key := string(side) + "_availability"
	return Column{Key: key, Name: name, Group: GroupAvailability, Title: title, Better: 1, IsFixed: true, Format: FormatPercent, Unit: "%"}
}

func defineDowntime(side result.Side, name, title i18n.Msg) Column {
	key := string(side) + "_downtime"
	return Column{Key: key, Name: name, Group: GroupDowntime, Title: title, Better: -1, IsFixed: true, Format: FormatSeconds, Unit: " s"}
}

func defineHarm(kind result.HarmKind, name, title i18n.Msg) Column {
	f := impact.FigureOf(kind)
	isFixed := kind == result.HarmLost || kind == result.HarmFailed
	return Column{Key: f.Key(), Name: name, Title: title, Better: -1, Harm: f, IsFixed: isFixed, Format: formatCount}
}

func definePhase(phase string, name, title i18n.Msg) Column {
	return Column{Key: Throughput + "." + phase, Name: name, Group: GroupThroughput, Title: title, Better: 1, Format: FormatRate, Unit: "/s"}
}

// FindColumn returns the one of Columns that has a key.
func FindColumn(key string) Column {
	return Columns[slices.IndexFunc(Columns, func(c Column) bool { return c.Key == key })]
}

// IsThroughput reports whether the column has that of a run or of a phase.
func (c Column) IsThroughput() bool { return strings.HasPrefix(c.Key, Throughput) }

// IsGrave reports whether any amount in the column is bad: of a loss, or of sends that fail.
func (c Column) IsGrave() bool { return c.Harm.Harm != "" && c.Harm.Rank <= impact.RankFailed }

// ChooseColumns returns those of a table of some runs: the fixed ones, each throughput that a run has, and each harm that is notable in
// a run. A harm for which isWanted holds needs only to occur.
func ChooseColumns(runs []*result.Result, isWanted func(metric string) bool) (chosen []Column) {
	rows := ListRows(runs)
	for _, c := range Columns {
		isMeasured := slices.ContainsFunc(rows, func(row Row) bool { return row.Has(c.Key) })
		occurs := slices.ContainsFunc(rows, func(row Row) bool { return row[c.Key].Number > 0 })
		isNotable := c.Harm.Harm != "" && occurs && (isWanted(c.Harm.Metric) || slices.ContainsFunc(runs, c.Harm.IsNotable))
		if c.Harm.Harm == result.HarmFailed && slices.ContainsFunc(runs, func(r *result.Result) bool { return r.CountsAttempts }) {
			c.Name, c.Title = "failed attempts", LabelAttempts
		}
		if c.IsFixed || isNotable || (c.IsThroughput() && isMeasured) {
			chosen = append(chosen, c)
		}
	}
	return chosen
}

// LabelAttempts heads the failed sends of a served session.
const LabelAttempts i18n.Msg = "failed\nattempts"

// Value is that of a cell.
type Value struct {
	result.Number
	// IsLowerBound says that an outage had not ended, or that the servers of a served session could not see everything.
	IsLowerBound bool
}

// Row has the values of a run by Column.Key. It lacks those that the run does not measure.
type Row map[string]Value

// Has reports whether the row has a value.
func (row Row) Has(key string) bool {
	_, ok := row[key]
	return ok
}

// ListRows returns the row of each run.
func ListRows(runs []*result.Result) (rows []Row) {
	for _, r := range runs {
		rows = append(rows, ReadRun(r))
	}
	return rows
}

// ReadRun returns the row of a run.
func ReadRun(r *result.Result) Row {
	row := readFigures(r, impact.MeasureHighest(r))
	for _, c := range Columns {
		if row.Has(c.Key) && slices.Contains(r.LowerBounds, cmp.Or(c.Harm.Metric, c.Key)) {
			row[c.Key] = Value{row[c.Key].Number, true}
		}
	}
	maps.Copy(row, readThroughput(r))
	return row
}

// ReadWorst returns the worst value that any of some runs has in each column. A comparison needs that: a change can make another seed
// the worst one, whose other figures then differ by chance.
func ReadWorst(runs []*result.Result) Row {
	worst := Row{}
	for _, row := range ListRows(runs) {
		for _, c := range Columns {
			if v, ok := row[c.Key]; ok && (!worst.Has(c.Key) || v.Cmp(worst[c.Key].Number)*c.Better < 0) {
				worst[c.Key] = v
			}
		}
	}
	return worst
}

// ReadRerun returns the row of a rerun of r, which has no throughput. Before 0.9.0, it had no availability either.
func ReadRerun(r *result.Result, figures result.WorstSeed) Row {
	row := readFigures(r, figures)
	if r.Metrics.HasEarlierMeasure() {
		delete(row, "write_availability")
		delete(row, "read_availability")
	}
	return row
}

// readFigures returns those of some figures that a run of the scenario measures.
func readFigures(r *result.Result, figures result.WorstSeed) Row {
	row := Row{}
	for side, s := range map[result.Side]result.Service{result.WriteSide: figures.Writes, result.ReadSide: figures.Reads} { //mqsim:unordered fills a map
		down := max(s.Down.Length, s.Stopped.Length) // before 0.9.0, the latter could be longer
		if _, isMeasured := impact.MeasureService(r, side); isMeasured || down > 0 {
			row[string(side)+"_downtime"] = Value{down, s.Down.Open && down > 0}
		}
		if impact.HasAvailability(r, side) {
			row[string(side)+"_availability"] = Value{Number: s.Availability()}
		}
	}

	if _, isMeasured := r.Metrics["peak_lag"]; isMeasured && !r.Metrics.HasEarlierMeasure() {
		row["peak_lag"] = Value{Number: figures.Reads.PeakLag}
	}
	for _, c := range Columns {
		if c.Harm.Harm != "" {
			row[c.Key] = Value{Number: figures.Harms[c.Key]}
		}
	}
	return row
}

// readThroughput returns that of each phase. A mean over the whole load would hide an outage, so only a run without phases has that.
func readThroughput(r *result.Result) Row {
	row := Row{}
	for _, phase := range []string{"steady", "fault", "recovery"} {
		if rate, ok := readPhase(r, phase); ok {
			row[Throughput+"."+phase] = Value{Number: rate}
		}
	}
	if row.Has(Throughput+".fault") || row.Has(Throughput+".recovery") {
		return row
	}

	if rate, ok := readKept(r, r.Metrics); ok {
		return Row{Throughput: {Number: rate}}
	}
	return nil
}

// readPhase returns the throughput of a phase. Before the faults, it includes the messages that these destroy later.
func readPhase(r *result.Result, phase string) (rate result.Number, ok bool) {
	if phase != "steady" {
		return readKept(r, r.Phases[phase])
	}
	rate, ok = r.Phases[phase]["throughput"]
	return rate, ok && !rate.IsNever()
}

// readKept returns kept_throughput. Results of releases without it have the same figure as throughput, unless they lost messages.
func readKept(r *result.Result, m result.Metrics) (rate result.Number, ok bool) {
	rate, ok = m[Throughput]
	if !ok && r.Metrics["lost"] == 0 {
		rate, ok = m["throughput"]
	}
	return rate, ok && !rate.IsNever()
}

// Word is the text of a cell: "19 s", "≥325 s", or "-" if the row lacks the figure.
func (c Column) Word(row Row) string { return c.WordRange([]Row{row}) }

// WordRange is "16–19 s", or one value if both ends of the range look the same.
func (c Column) WordRange(rows []Row) string {
	values := c.ListValues(rows)
	if len(values) == 0 {
		return "-"
	}

	text := strings.Join(slices.Compact([]string{c.Format(values[0]), c.Format(values[len(values)-1])}), "–") + c.Unit
	if slices.ContainsFunc(rows, func(row Row) bool { return row[c.Key].IsLowerBound }) {
		return "≥" + text
	}
	return text
}

// ListValues returns those that some rows have in the column, the lowest first.
func (c Column) ListValues(rows []Row) (values []result.Number) {
	for _, row := range rows {
		if v, ok := row[c.Key]; ok {
			values = append(values, v.Number)
		}
	}
	slices.SortFunc(values, result.Number.Cmp)
	return values
}

func formatCount(n result.Number) string { return i18n.Number(n.Whole()) }

// FormatRate has decimals only below ten messages a second: "0.25", "7.2", "1,200".
func FormatRate(n result.Number) string {
	switch {
	case n >= result.Int(10):
		return formatCount(n + second/2)
	case n >= second:
		return strings.TrimSuffix(n.Fixed(1), ".0")
	}
	return strings.TrimSuffix(strings.TrimRight(n.Fixed(2), "0"), ".")
}
