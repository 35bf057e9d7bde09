package main

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/verify"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// estimate is a figure of a real run, with the median of its prediction and a naive guess.
type estimate struct {
	metric              string
	real, median, naive result.Number
	agrees, tooWide     bool
}

// estimates returns the affected figures of a prediction: those that are not zero in the real run or in the median.
func (c *realCase) estimates(p *verify.Prediction, actual result.Metrics) (all []estimate) {
	for _, f := range p.Figures {
		median := slices.Sorted(slices.Values(f.Predicted))[len(f.Predicted)/2] // the oldest reports do not have it
		e := estimate{f.Metric, actual[f.Metric], median, c.naive(f.Metric), f.Agrees, verify.CriterionOf(f.Metric).TooWide(f.Predicted)}
		if e.real != 0 || e.median != 0 {
			all = append(all, e)
		}
	}
	return all
}

func (c *realCase) blind() []estimate { return c.estimates(c.stored.Blind, c.stored.Real.Metrics) }

// naive is what one would guess without a model: a downtime lasts as long as the longest fault, what is sent meanwhile
// fails or is lost, and nothing arrives twice.
func (c *realCase) naive(metric string) result.Number {
	actual, end := c.stored.Real, result.Seconds(int64(c.duration))
	var longest result.Number
	for _, f := range actual.Faults {
		if f.To.IsNever() {
			f.To = end
		}
		longest = max(longest, f.To-f.From)
	}
	switch {
	case verify.CriterionOf(metric).Time:
		return longest
	case metric == "duplicates":
		return 0
	}
	return result.Int(longest.Nanoseconds() * actual.Metrics["offered_rate"].Whole() / int64(sim.Second))
}

// relativeError is infinite for an effect that did not occur.
func (e estimate) relativeError(guess result.Number) float64 {
	if guess == e.real {
		return 0
	}
	return math.Abs(float64(guess-e.real)) / float64(e.real)
}

func (e estimate) near() bool { return e.relativeError(e.median) <= 0.25 }

func (e estimate) offByThree() bool { return e.median >= 3*e.real || e.real >= 3*e.median }

func count(list []estimate, holds func(estimate) bool) int {
	return len(slices.DeleteFunc(slices.Clone(list), func(e estimate) bool { return !holds(e) }))
}

// typicalError returns the median of the relative errors of a guess.
func typicalError(list []estimate, guess func(estimate) result.Number) string {
	var errs []float64
	for _, e := range list {
		errs = append(errs, e.relativeError(guess(e)))
	}
	if slices.Sort(errs); errs[len(errs)/2] > 1 {
		return "over 100 %"
	}
	return fmt.Sprintf("%.0f %%", 100*errs[len(errs)/2])
}

func scoreHead(first string) string {
	return "| " + first + " | figures | typical error | within 25 % | off by a factor of 3 | naive: typical error | naive: within 25 % |" +
		" agree | of those, in too wide a range |\n|---|--:|--:|--:|--:|--:|--:|--:|--:|\n"
}

func scoreRow(name string, list []estimate) string {
	if len(list) == 0 {
		return ""
	}
	near := count(list, estimate.near)
	return fmt.Sprintf("| %s | %d | %s | %d (%d %%) | %d | %s | %d | %d | %d |\n", name, len(list),
		typicalError(list, func(e estimate) result.Number { return e.median }), near, 100*near/len(list), count(list, estimate.offByThree),
		typicalError(list, func(e estimate) result.Number { return e.naive }),
		count(list, func(e estimate) bool { return e.relativeError(e.naive) <= 0.25 }),
		count(list, func(e estimate) bool { return e.agrees }), count(list, func(e estimate) bool { return e.agrees && e.tooWide }))
}

// score returns a table with a row for each metric, and how often a loss was predicted rightly.
func score(runs int, all []estimate) string {
	table := scoreHead("metric")
	for _, f := range verify.Criteria {
		table += scoreRow(string(f.Label), slices.DeleteFunc(slices.Clone(all), func(e estimate) bool { return e.metric != f.Metric }))
	}
	losses := func(predicted, occurred bool) int {
		return count(all, func(e estimate) bool {
			return e.metric == "lost" && (e.median > 0) == predicted && (e.real > 0) == occurred
		})
	}
	return table + scoreRow("all", all) + fmt.Sprintf(
		"\nWhether messages are lost was right in %d of %d runs. Losses predicted and real: %d; only predicted: %d; only real: %d.\n",
		runs-losses(true, false)-losses(false, true), runs, losses(true, true), losses(true, false), losses(false, true))
}

func conclusive(cases []*realCase) []*realCase {
	return slices.DeleteFunc(slices.Clone(cases), func(c *realCase) bool { return c.stored.Verdict == verify.Inconclusive })
}

func blindEstimates(cases []*realCase) (all []estimate) {
	for _, c := range conclusive(cases) {
		all = append(all, c.blind()...)
	}
	return all
}

func scoreBlind(cases []*realCase) string {
	text := score(len(conclusive(cases)), blindEstimates(cases))
	if n := len(cases) - len(conclusive(cases)); n > 0 {
		text += fmt.Sprintf("Inconclusive runs, which are not scored: %d.\n", n)
	}
	return text
}

// scoreToday compares the runs with today's models. It lists the figures that these miss, or whose median is off by over a quarter.
func scoreToday(ctx context.Context, cases []*realCase) (string, error) {
	var today []estimate
	var misses strings.Builder
	for _, c := range conclusive(cases) {
		p, err := c.today(ctx)
		if err != nil {
			return "", err
		}
		today = append(today, c.estimates(p, c.latest.Real.Metrics)...)
		for _, x := range p.Figures {
			e, f := estimate{real: c.latest.Real.Metrics[x.Metric], median: x.Median}, verify.CriterionOf(x.Metric)
			if !x.Agrees || !e.near() {
				fmt.Fprintf(&misses, "%s, %s %s, %s: real %s, median %s, seeds %s, agrees: %t\n", c.report.Scenario, c.stored.Model, c.stored.Version,
					x.Metric, f.Format("en", e.real), f.Format("en", e.median), f.Format("en", x.Predicted...), x.Agrees)
			}
		}
	}
	return score(len(conclusive(cases)), today) + "\n" + misses.String(), nil
}
