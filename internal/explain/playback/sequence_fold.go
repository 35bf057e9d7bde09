package playback

import (
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file folds repetitions, such as the retries of a send or the redeliveries of a message.

const (
	// shownTimes is how often a step is shown before it counts as a repetition. The second time shows that it repeats.
	shownTimes = 2
	// minFolded is the fewest consecutive repetitions that are replaced by one step.
	minFolded = 3
)

// foldSteps replaces each series of repetitions by one step that counts them, and has their changes of state.
func foldSteps(steps []result.SequenceStep) (folded []result.SequenceStep) {
	times := map[string]int{}
	var series []result.SequenceStep
	for _, x := range steps {
		if slices.ContainsFunc(x.Effects, isIntervention) { // what follows is news again
			clear(times)
		}

		key := signature(&x)
		times[key]++
		if times[key] > shownTimes {
			series = append(series, x)
			continue
		}
		folded = append(append(folded, summarise(series)...), x)
		series = nil
	}
	return append(folded, summarise(series)...)
}

func isIntervention(e result.SequenceEffect) bool {
	return e.Kind == result.EffectFault || e.Kind == result.EffectHeal || e.Kind == result.EffectOperation
}

// signature is equal for steps that do the same to the same messages, at whatever offsets.
func signature(x *result.SequenceStep) (key string) {
	if r := x.Request; r != nil {
		key = fmt.Sprint(r.Kind, r.From, r.To, r.Messages, r.Stuck, r.Failed)
	}
	for _, e := range x.Effects {
		key += fmt.Sprint(e.Kind, e.Host, e.Row, e.Messages)
	}
	return key
}

func summarise(series []result.SequenceStep) []result.SequenceStep {
	if len(series) < minFolded {
		return series
	}
	text := i18n.Textf("%d steps since %s s only repeat earlier ones, and are left out.", len(series), series[0].T.Fixed(1))
	summary := result.SequenceStep{T: series[len(series)-1].T, Effects: []result.SequenceEffect{{Kind: result.EffectFolded, Text: text}}}
	for _, x := range series {
		summary.Hosts = withStates(summary.Hosts, x.Hosts...)
	}
	return []result.SequenceStep{summary}
}

// withStates adds states of hosts to a list, in place of their earlier ones.
func withStates(list []result.SequenceHost, states ...result.SequenceHost) []result.SequenceHost {
	for _, state := range states {
		list = append(slices.DeleteFunc(list, func(h result.SequenceHost) bool { return h.Name == state.Name }), state)
	}
	return list
}

// foldCells returns a consumer's row with one cell for all repetitions of a message, and one for all its failures.
func foldCells(row result.SequenceRow) result.SequenceRow {
	all := row.Cells
	row.Cells = nil
	for _, cell := range all {
		if i := slices.IndexFunc(row.Cells, func(c result.SequenceCell) bool { return sameState(c, cell) }); i >= 0 {
			row.Cells[i].Repeats++
			continue
		}
		cell.At = int64(len(row.Cells))
		row.Cells = append(row.Cells, cell)
	}
	row.End = int64(len(row.Cells))
	return row
}
