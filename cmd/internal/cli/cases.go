package cli

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
)

// This file selects among the cases of a scenario.

// caseUse is what a command does with a scenario that has cases, if none is selected.
type caseUse uint8

const (
	defaultCases caseUse = iota
	allCases             // also those on request
	baseOnly
	oneCase // it is an error
)

// everyCase is the value of --case that selects all cases, also those on request.
const everyCase = "*"

const caseWithoutScenario i18n.Msg = "--case requires a scenario, but none is given"

// caseFlag adds --case to a command.
func (a *app) caseFlag(c *cobra.Command) {
	c.Flags().StringVar(&a.caseName, "case", "", a.say("select the case `NAME`, one of the variants that a scenario lists under cases"))
	must(c, "case", func(_ *cobra.Command, args []string, _ string) (names []cobra.Completion, _ cobra.ShellCompDirective) {
		for _, s := range a.chosen(args) {
			names = append(names, s.CaseNames()...)
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	})
}

// openCases is open for a scenario that may have cases. It returns the selected one, or else what use says.
func (a *app) openCases(t target, use caseUse, sets []string, systems ...string) ([]*scenarios.Scenario, scenarios.Problems, error) {
	base, problems, err := a.open(t, nil, systems...)
	if err != nil || len(problems) > 0 {
		return nil, problems, err
	}

	name, names := cmp.Or(t.caseName, a.caseName), base.CaseNames()
	if name == everyCase && (use == defaultCases || use == allCases) {
		name, use = "", allCases
	}

	if err := a.checkCaseName(t, name, names); err != nil {
		return nil, nil, err
	}

	switch {
	case name != "":
		names = []string{name}
	case len(names) == 0 || use == baseOnly:
		if len(sets) > 0 {
			base, problems, err = a.open(t, sets, systems...)
		}
		if err != nil || len(problems) > 0 {
			return nil, problems, err
		}
		return applicable([]*scenarios.Scenario{base}, systems)
	case use == oneCase:
		return nil, nil, usage("%s has cases; choose one with --case: %s", t, strings.Join(names, ", "))
	case use == defaultCases:
		names = base.DefaultCaseNames()
	}

	cases, problems := base.Cases(sets, names...)
	if len(problems) > 0 {
		return nil, problems, nil
	}
	return applicable(cases, systems)
}

// checkCaseName refuses a selected case that the scenario lacks, or that contradicts --case.
func (a *app) checkCaseName(t target, name string, names []string) error {
	switch {
	case name != "" && len(names) == 0:
		return usage("%s has no cases", t)
	case a.caseName != everyCase && a.caseName != "" && a.caseName != name:
		return usage("%s is a case already; omit --case", t.name+"."+name)
	case name != "" && !slices.Contains(names, name):
		return usage("%s has no case %q%s; available: %s", t, name, didYouMean(name, names), strings.Join(names, ", "))
	}
	return nil
}

// printOnRequest names the cases that were left out of a whole scenario because they run only on request.
func (a *app) printOnRequest(args []string, chosen []*scenarios.Scenario, quiet bool) {
	if quiet || a.caseName != "" {
		return
	}

	told := map[string]bool{}
	for _, s := range chosen {
		if s.Case == nil || told[s.Case.Of] || slices.Contains(args, s.Name) {
			continue
		}

		told[s.Case.Of] = true
		left := slices.DeleteFunc(slices.Clone(s.OnRequest), func(name string) bool { return slices.Contains(args, s.Case.Of+"."+name) })
		if len(left) > 0 {
			a.log("%s has more cases, which run with --case: %s", s.Case.Of, strings.Join(left, ", "))
		}
	}
}

// applicable leaves out the scenarios of a file that apply to none of the selected systems.
// A file that does not even define one of them is left to keepSystems.
func applicable(cases []*scenarios.Scenario, systems []string) ([]*scenarios.Scenario, scenarios.Problems, error) {
	first := cases[0]
	if len(systems) > 0 && !slices.ContainsFunc(first.Names(), func(name string) bool { return slices.Contains(systems, name) }) {
		return cases, nil, nil
	}

	var orphaned scenarios.Problems // a case without any system is left out, but its warning must still be printed
	for _, c := range cases {
		if len(c.Systems) == 0 {
			orphaned = append(orphaned, c.Warnings...)
		}
	}

	cases = slices.DeleteFunc(cases, func(c *scenarios.Scenario) bool { return len(selected(c, systems)) == 0 })
	if len(cases) == 0 {
		return nil, nil, usage("%s does not apply to any of the selected systems", first.Name)
	}
	cases[0].Warnings = append(cases[0].Warnings, orphaned...)
	return cases, nil, nil
}

// openOne returns the selected case of a scenario, or else its base, with a text that loads to it.
func (a *app) openOne(arg string, sets []string, systems ...string) (*scenarios.Scenario, scenarios.Entry, error) {
	targets, err := choose([]string{arg}, "", a.names())
	if err != nil {
		return nil, scenarios.Entry{}, err
	}

	list, problems, err := a.openCases(targets[0], baseOnly, sets, systems...)
	if len(problems) > 0 {
		err = &exit.Error{Code: exit.Usage, Err: errors.New(problems.Report(a.errLang))}
	}
	if err != nil {
		return nil, scenarios.Entry{}, err
	}

	e, err := a.entry(targets[0], list[0])
	return list[0], e, err
}

// entry returns the text of a target, or of one of its cases, without credentials.
func (a *app) entry(t target, s *scenarios.Scenario) (scenarios.Entry, error) {
	if s.Case != nil {
		return s.Entry(), nil
	}
	text, err := a.source(t)
	return scenarios.Entry{Name: s.Name, File: a.path(t), Data: scenarios.WithoutCredentials([]byte(text))}, err
}

// warningsOf returns the warnings of scenarios, and those that several cases inherit once.
func warningsOf(list []*scenarios.Scenario) (all scenarios.Problems) {
	seen := map[string]bool{}
	for _, s := range list {
		for _, w := range s.Warnings {
			if !seen[w.Error()] {
				seen[w.Error()], all = true, append(all, w)
			}
		}
	}
	return all
}
