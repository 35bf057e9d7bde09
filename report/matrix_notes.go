package report

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file words what stands below the tables of a matrix.

// listFindings names the systems that lost nothing, and has a line for each kind of objection that the table of losses does not count.
func (t *table) listFindings(m *Matrix) (list []string) {
	var safe []string
	var kinds []result.ObjectionKind
	for i, row := range m.outcomes {
		if !slices.ContainsFunc(row, mayHaveLost) {
			safe = append(safe, m.Rows[i].System)
		}
	}
	if len(safe) > 0 {
		list = append(list, t.say("Lost nothing in these runs: %s", t.join(comma, safe...)))
	}

	for k := range m.Columns {
		for _, o := range m.listOutcomes(k) {
			for _, x := range o.objections {
				if !slices.Contains(kinds, x.Kind) && !slices.Contains(impact.Undelivered, result.HarmKind(x.Kind)) {
					kinds, list = append(kinds, x.Kind), append(list, t.locateObjection(m, x.Kind))
				}
			}
		}
	}
	return list
}

// mayHaveLost also holds for messages that were erased or never read, and for runs that prove nothing.
func mayHaveLost(o *outcome) bool {
	countsMessages := func(x objection) bool { return impact.FindGround(x.Kind).Figure.Harm != "" }
	return o != nil && (o.hasInvalidRun() || o.has(impact.Missed) || slices.ContainsFunc(o.objections, countsMessages))
}

// locateObjection is "A server exits on its own: kafka, rabbitmq (disk full)".
func (t *table) locateObjection(m *Matrix, kind result.ObjectionKind) string {
	var places []string
	for k, column := range m.Columns {
		var systems []string
		for _, o := range m.listOutcomes(k) {
			if o.has(kind) {
				systems = append(systems, o.name)
			}
		}
		if len(systems) > 0 {
			places = append(places, t.say(brackets, t.join(comma, systems...), column.Label))
		}
	}

	text := []rune(t.say(colon, impact.FindGround(kind).Label, t.join(semicolon, places...)))
	return strings.ToUpper(string(text[:1])) + string(text[1:])
}

// listTroubles returns the alarms and failed expectations of a case, on any seed.
func (t *table) listTroubles() (list []string) {
	for _, a := range t.alarms() {
		list = append(list, a.kind+" "+a.text)
	}
	for _, c := range t.s.checks() {
		if len(c.failed) > 0 {
			list = append(list, t.join(semicolon, t.failureText(c), t.in(c.wordOptOut())))
		}
	}

	list = append(list, t.bySystem(t.seedWarnings)...)
	return edited(list, func(text *string) { *text = released(t.say(comma, t.s.Case.Name, *text)) })
}

// describeSetting returns one paragraph on what ran, followed by the changes of the command.
func (t *table) describeSetting(m *Matrix) []string {
	seeds := 1
	for k := range m.Columns {
		for _, o := range m.listOutcomes(k) {
			seeds = max(seeds, len(o.everySeed))
		}
	}

	runs := t.in(i18n.Pluralf(seeds, "A cell is %d simulation", "Worst of up to %d simulations", seeds))
	runs = t.join(comma, runs, t.wordOfferedLoad(m.mergeLoads(result.ShowDowntime, result.ShowLoss)))
	text := t.say("%s.", t.join(period, append([]string{t.versions(), runs}, t.describePrices(m)...)...))
	return append([]string{released(text)}, t.listChanges()...)
}

func (m *Matrix) mergeLoads(shows ...result.Show) (load result.LoadRange) {
	for _, s := range m.cases {
		if slices.Contains(shows, s.Case.Show) {
			load = load.Merge(s.Case.Load)
		}
	}
	return load
}

func (t *table) wordOfferedLoad(load result.LoadRange) string {
	switch {
	case load.Unlimited:
		return t.say("at up to the sustainable throughput")
	case load.MaxRate == 0:
		return ""
	}
	return t.say("at %s messages/s", t.wordBetween(strings.TrimSuffix(rateText(load.MinRate), "/s"), strings.TrimSuffix(rateText(load.MaxRate), "/s")))
}

func (t *table) wordSizes(load result.LoadRange) string {
	word := func(size int64) string {
		if size%1024 == 0 {
			return strconv.FormatInt(size/1024, 10) + " KiB"
		}
		return strconv.FormatInt(size, 10) + " B"
	}

	if load.MaxSize == 0 {
		return ""
	}
	return t.wordBetween(word(load.MinSize), word(load.MaxSize))
}

func (t *table) wordBetween(low, high string) string {
	if low == high {
		return low
	}
	return t.say("%s to %s", low, high)
}

// explainCell returns the command that runs the first of the cells that most need an explanation.
func (t *table) explainCell(m *Matrix) string {
	var words []string
	var variant string
	most := -1
	for k, s := range m.cases {
		for _, o := range m.listOutcomes(k) {
			if weight, seed := o.weigh(selectTable(s.Case.Show)); weight > most {
				var system string
				system, variant = result.SplitVariant(o.name)
				most, words = weight, append(s.run(), "--seed", strconv.FormatUint(seed, 10), "--systems", shell.Word(system))
			}
		}
	}

	for _, set := range t.f.Set {
		words = append(words, "--set", shell.Word(set))
	}
	if variant != "" && t.f.Vary != nil {
		words = append(words, "--set", shell.Word(t.f.Vary.Path+"="+variant))
	}
	return strings.Join(words, " ")
}

// weigh returns how much a cell needs an explanation, and the seed that shows why.
func (o *outcome) weigh(show result.Show) (weight int, seed uint64) {
	switch failed := o.findFailure(); {
	case failed != nil:
		return 4, failed.Seed
	case len(o.everySeed) == 0:
		return 4, o.seeds[show]
	case o.undelivered > 0:
		return 3, o.seeds[result.ShowLoss]
	case len(o.objections) > 0:
		return 2, o.objections[0].run.Seed
	case o.downtime.Total >= briefOutage:
		return 1, o.seeds[show]
	}
	return 0, o.seeds[show]
}
