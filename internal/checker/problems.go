package checker

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file fails a run on each problem that its scenario does not allow.

// Allowance is what a scenario says about the problems of one system.
type Allowance struct {
	// Kinds are allowed by name.
	Kinds []result.ObjectionKind
	// Demands are the checks that only a harm can meet, such as `lost > 0`. They allow it also on seeds on which they are not evaluated.
	Demands []Expectation
}

// DemandsHarm reports whether a check fails if its metric is zero.
func (e Expectation) DemandsHarm() bool {
	if e.Right != nil {
		return e.Op == Greater
	}
	return !e.compare(0, e.Low)
}

// checkProblems returns the implied check, which fails on the problems that are neither allowed by name nor left to a written check.
// It returns none if the scenario has that check itself. One that holds is listed only for a system that expects and allows nothing.
func (j *Judgement) checkProblems(r *result.Result, written []Expectation, allowed *Allowance) []result.Expectation {
	if slices.ContainsFunc(written, func(e Expectation) bool { return e.String() == impact.NoProblems }) {
		return nil
	}

	checks := slices.Concat(written, allowed.Demands)
	problems := slices.DeleteFunc(slices.Clone(impact.Objections(r)), func(o result.Objection) bool {
		decides := func(e Expectation) bool { return j.countsAll(e, impact.FindGround(o.Kind)) }
		return slices.Contains(allowed.Kinds, o.Kind) || slices.ContainsFunc(checks, decides)
	})
	hasOwnRules := len(allowed.Kinds) > 0 || slices.ContainsFunc(checks, func(e Expectation) bool { return e != noViolations })
	if len(problems) == 0 && hasOwnRules {
		return nil
	}
	return []result.Expectation{ExpectNoProblems(problems)}
}

// ExpectNoProblems returns the implied check of a run that has some problems which nothing allows.
func ExpectNoProblems(problems []result.Objection) result.Expectation {
	actual := nameProblems(strconv.Itoa(len(problems)), problems)
	return result.Expectation{Check: impact.NoProblems, Pass: len(problems) == 0, Implied: true}.WithActual(actual)
}

// countsAll reports whether a check counts every message of a kind of problem, and thus decides on it. With a cause, a scope or a
// phase it may count only some: `lost.retention > 0` says nothing about a message that a crash has lost.
func (j *Judgement) countsAll(e Expectation, g impact.Ground) bool {
	if !slices.Contains(g.CountedBy, e.Left.Metric.Name) {
		return false
	}
	counted, _, _ := j.value(e.Left, e.During, e.After)
	return counted > 0 && counted >= j.metrics[g.CountedBy[0]]
}

const semicolon i18n.Msg = "%s; %s"

// nameProblems adds to the number of problems what they are, since the number alone helps no reader.
func nameProblems(number string, problems []result.Objection) i18n.Text {
	var list i18n.Text
	for _, o := range problems {
		list = i18n.Chain(semicolon, list, o.Text)
	}

	if list.IsZero() {
		return i18n.Raw(number)
	}
	return i18n.Textf("%s (%s)", number, list)
}

// countFailedWithoutFault counts the failed sends that had failed, or were overdue, before any fault or operation began. Their client
// may give up only minutes later. A served session has none, because its servers see only attempts, which a retry may have repaired.
func (j *Judgement) countFailedWithoutFault() (n int64) {
	h := j.f.h
	if j.metrics["failed_sends"] == 0 || h.External != nil {
		return 0
	}

	steady, _, _ := j.in.phases()
	precedesFaults := func(producer int, due, givenUp sim.Time) bool {
		overdue := due + j.in.SLO + h.Producers[producer].Delay
		return steady.has(min(overdue, givenUp))
	}
	for _, miss := range h.Missed {
		n += flag(precedesFaults(int(miss.Producer), miss.Due, miss.Until))
	}
	for producer := range h.Producers {
		for _, s := range h.Sends(producer) {
			n += flag(s.Outcome() != models.Acked && precedesFaults(producer, s.Due, s.Done))
		}
	}
	return n
}
