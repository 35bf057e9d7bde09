package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// localised returns a copy of a file in which the texts that are stored under two keys, such as note and note_zh, have the
// report's language in the first. Results of older releases have only the English.
func (l language) localised(f *result.File) *result.File {
	local := *f
	local.Results = make([]*result.Result, len(f.Results))
	for i, r := range f.Results {
		local.Results[i] = l.localisedResult(*r)
	}
	return &local
}

func (l language) localisedResult(r result.Result) *result.Result {
	r.Invalid, r.Fidelity = l.eachOf(r.InvalidTexts()), l.eachOf(r.FidelityTexts())
	r.Stuck = l.in(r.StuckText())
	r.Faults = edited(r.Faults, func(f *result.Fault) { f.Note = l.in(f.NoteText()) })
	r.Operations = edited(r.Operations, func(o *result.Operation) { o.Answer = l.in(o.AnswerText()) })
	r.Promises = edited(r.Promises, func(p *result.Promise) { p.Why = l.in(p.WhyText()) })
	r.Events = edited(r.Events, func(e *result.Event) { e.Text = l.in(e.Message()) })
	r.Expectations = l.expectations(r.Expectations)
	r.Losses = edited(r.Losses, func(x *result.Loss) { x.Copies, x.Story = l.copies(x.Copies), l.steps(x.Story) })
	inLanguage := func(run *result.SeedRun) { run.Failed = l.expectations(run.Failed) }
	r.OtherSeeds = edited(r.OtherSeeds, inLanguage)
	if r.Spread != nil {
		spread := *r.Spread
		spread.Runs = edited(spread.Runs, inLanguage)
		spread.Others = sliceutil.Map(spread.Others, func(other *result.Result) *result.Result { return l.localisedResult(*other) })
		if spread.Loss != nil {
			spread.Loss = l.localisedResult(*spread.Loss)
		}
		r.Spread = &spread
	}
	return &r
}

func (l language) expectations(list []result.Expectation) []result.Expectation {
	return edited(list, func(e *result.Expectation) { e.Actual = l.in(e.ActualText()) })
}

func (l language) copies(list []result.Copy) []result.Copy {
	return edited(list, func(c *result.Copy) { c.By = l.in(c.ByText()) })
}

func (l language) steps(list []result.Step) []result.Step {
	return edited(list, func(s *result.Step) { s.Detail = l.in(s.DetailText()) })
}

func (l language) eachOf(texts []result.Text) []string {
	return sliceutil.Map(texts, l.in)
}

// edited returns a copy of a list with every item edited.
func edited[T any](list []T, edit func(*T)) []T {
	list = slices.Clone(list)
	for i := range list {
		edit(&list[i])
	}
	return list
}
