package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/result"
)

// estimate is one figure of a real run, with its value on each seed of a prediction.
type estimate struct {
	metric string
	real   result.Number
	seeds  []result.Number
	// anyOrNone is verify.Figure.AnyOrNone.
	anyOrNone bool
}

// comparison has the figures of one real run.
type comparison []estimate

func compare(p *verify.Prediction, actual result.Metrics) (c comparison) {
	for _, f := range p.Figures {
		c = append(c, estimate{f.Metric, actual[f.Metric], f.Predicted, f.AnyOrNone})
	}
	return c
}

func (c *realCase) blind() comparison {
	figures := compare(c.stored.Blind, c.stored.Real.Metrics)
	if c.stored.Real.Metrics.HasEarlierMeasure() {
		for i, e := range figures {
			figures[i].metric = cmp.Or(blindNames[e.metric], e.metric)
		}
	}
	return figures
}

func (e estimate) median() result.Number {
	return slices.Sorted(slices.Values(e.seeds))[len(e.seeds)/2]
}

// affected says that the figure counts: the real value or the median is not zero.
func (e estimate) affected() bool { return e.real != 0 || e.median() != 0 }

// hasMedian says that the median is a prediction. Duplicates are what happened to be in flight, so only their range is one.
// What a power loss takes is what the kernel happened not to have written.
func (e estimate) hasMedian() bool { return e.metric != "duplicates" && !e.anyOrNone }

// surprise says that the real value lies outside the seeds' range by over a tenth of itself, and by over 1 s or 5 messages.
// So does a loss that no seed has, or the absence of a loss that all have. After a power loss, only those two do.
func (e estimate) surprise() bool {
	low, high := slices.Min(e.seeds), slices.Max(e.seeds)
	beyond := max(low-e.real, e.real-high)
	switch {
	case criterionOf(e.metric).IsLoss() && (e.real == 0 || high == 0):
		return beyond > 0
	case e.anyOrNone:
		return false
	case criterionOf(e.metric).Time:
		return beyond > max(e.real/10, result.Int(1))
	}
	return beyond > max(e.real/10, result.Int(5))
}

// near says that the median is within 25 % of the real value.
func (e estimate) near() bool { return max(e.median()-e.real, e.real-e.median()) <= e.real/4 }

func (c comparison) surprises() bool { return slices.ContainsFunc(c, estimate.surprise) }

// lossIsRight says that the median loses messages if, and only if, the real run did.
func (c comparison) lossIsRight() bool {
	return !slices.ContainsFunc(c, func(e estimate) bool { return e.metric == "lost" && (e.median() > 0) != (e.real > 0) })
}

// eachSeedAsReal returns what a perfect model would see: each seed in turn takes the place of the real run.
func (c comparison) eachSeedAsReal() (all []comparison) {
	for i := range c[0].seeds {
		var own comparison
		for _, e := range c {
			own = append(own, estimate{e.metric, e.seeds[i], slices.Delete(slices.Clone(e.seeds), i, i+1), e.anyOrNone})
		}
		all = append(all, own)
	}
	return all
}

// tally counts runs, and their affected figures that have a median.
type tally struct{ runs, calm, lossRight, figures, near int }

func count(runs []comparison, metric string) (t tally) {
	for _, c := range runs {
		t.runs++
		if !c.surprises() {
			t.calm++
		}
		if c.lossIsRight() {
			t.lossRight++
		}
		for _, e := range c {
			if !e.affected() || !e.hasMedian() || e.metric != cmp.Or(metric, e.metric) {
				continue
			}
			t.figures++
			if e.near() {
				t.near++
			}
		}
	}
	return t
}

// perfect returns the runs of a model that is exactly right, and has these ranges.
func perfect(runs []comparison) (all []comparison) {
	for _, c := range runs {
		all = append(all, c.eachSeedAsReal()...)
	}
	return all
}

func percent(part, whole int) int { return (200*part + whole) / (2 * max(whole, 1)) }

const scoreHead = "| runs | within the predicted range | a perfect model | loss or no loss is right | medians within 25 % | a perfect model |\n" +
	"|---|--:|--:|--:|--:|--:|\n"

// scoreRow returns a row below scoreHead.
func scoreRow(name string, runs []comparison) string {
	own, best := count(runs, ""), count(perfect(runs), "")
	return fmt.Sprintf("| %s | **%d of %d** | %d %% | %d of %d | %d %% | %d %% |\n", name, own.calm, own.runs, percent(best.calm, best.runs),
		own.lossRight, own.runs, percent(own.near, own.figures), percent(best.near, best.figures))
}

// scoreMetrics returns a table with a row for each metric.
func scoreMetrics(runs []comparison) string {
	table := "| metric | figures that are not zero | outside the predicted range | medians within 25 % | a perfect model |\n|---|--:|--:|--:|--:|\n"
	for _, f := range scored {
		figures := slices.DeleteFunc(slices.Concat(runs...), func(e estimate) bool { return e.metric != f.Metric || !e.affected() })
		affected := len(figures)
		if affected == 0 {
			continue
		}
		surprises := len(slices.DeleteFunc(figures, func(e estimate) bool { return !e.surprise() }))
		medians := "not scored | "
		if own, best := count(runs, f.Metric), count(perfect(runs), f.Metric); own.figures > 0 {
			medians = fmt.Sprintf("%d %% | %d %%", percent(own.near, own.figures), percent(best.near, best.figures))
		}
		table += fmt.Sprintf("| %s | %d | %d | %s |\n", f.Label, affected, surprises, medians)
	}
	return table
}

func conclusive(cases []*realCase) []*realCase {
	return slices.DeleteFunc(slices.Clone(cases), func(c *realCase) bool { return c.stored.Verdict == verify.Inconclusive })
}

func blindRuns(cases []*realCase) (runs []comparison) {
	for _, c := range conclusive(cases) {
		runs = append(runs, c.blind())
	}
	return runs
}

// scoreToday scores the blind predictions and today's models, and lists the surprises of the latter.
func scoreToday(ctx context.Context, cases []*realCase) (string, error) {
	var today []comparison
	var surprises strings.Builder
	for _, c := range conclusive(cases) {
		_, figures, err := c.today(ctx)
		if err != nil {
			return "", err
		}
		today = append(today, figures)
		for _, e := range figures {
			if f := criterionOf(e.metric); e.surprise() {
				fmt.Fprintf(&surprises, "%s, %s %s, %s: real %s, seeds %s\n", c.File, c.stored.Name, c.stored.Version, e.metric,
					f.Format("en", e.real), f.Format("en", e.seeds...))
			}
		}
	}
	table := scoreHead + scoreRow("blind", blindRuns(cases)) + scoreRow("today's models, with the real roles and boot times", today)
	return table + "\n" + scoreMetrics(today) + "\nOutside the predicted range today:\n" + surprises.String(), nil
}
