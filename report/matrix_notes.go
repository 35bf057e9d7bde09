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

// listFindings has a line for the losses that have no column, and one for each other kind of objection.
func (t *table) listFindings(m *Matrix) (list []string) {
	tabled := m.selectColumns(result.ShowLoss)
	losses := t.locate(m, func(row, k int) string {
		if m.outcomes[row][k].undelivered == 0 || slices.Contains(tabled, k) {
			return ""
		}
		e := t.wordEntry(m, row, k, result.ShowLoss)
		return t.join(brackets, t.say("%s in %s", e.Text, m.Rows[row].System), e.Note)
	})
	if losses != "" {
		list = append(list, t.say("Lost or skipped in the other cases: %s", losses))
	}

	var kinds []result.ObjectionKind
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

// locateObjection is "A server exits on its own: kafka, rabbitmq (disk full)".
func (t *table) locateObjection(m *Matrix, kind result.ObjectionKind) string {
	places := t.locate(m, func(row, k int) string {
		if !m.outcomes[row][k].has(kind) {
			return ""
		}
		return m.Rows[row].System
	})

	text := []rune(t.say(colon, impact.FindGround(kind).Label, places))
	return strings.ToUpper(string(text[:1])) + string(text[1:])
}

// locate joins the words that some cells get, with the label of each case after those of its cells. It skips a case that does not apply.
func (t *table) locate(m *Matrix, word func(row, column int) string) (places string) {
	for k, column := range m.Columns {
		var cells string
		for i, row := range m.outcomes {
			if row[k] != nil {
				cells = t.join(comma, cells, word(i, k))
			}
		}
		if cells != "" {
			places = t.join(semicolon, places, t.say(brackets, cells, column.Label))
		}
	}
	return places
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
	case o.service.Unavailable > 0:
		return 1, o.seeds[show]
	}
	return 0, o.seeds[show]
}
