package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/syllabus"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) listCommand() *cobra.Command {
	var pattern string
	var claims, markdown, all bool
	c := &cobra.Command{
		Use:     "list [BROKER | WORD]",
		Short:   a.say("list the built-in scenarios by subject, basics first"),
		Example: "  mqsim list\n  mqsim list kafka\n  mqsim list disk",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			switch {
			case claims && len(args) > 0:
				return usage("--claims takes no argument")
			case markdown && !claims:
				return usage("--markdown requires --claims")
			case markdown:
				_, _ = fmt.Fprint(a.out, study.Notes()) // standardOutput keeps the error
				return nil
			case claims:
				a.claims()
				return nil
			}
			return a.list(pattern, strings.Join(args, ""), all)
		},
	}
	c.Flags().StringVarP(&pattern, "match", "k", "", a.say("select scenarios whose name contains `PATTERN` (wildcards * and ? match the whole name)"))
	c.Flags().BoolVar(&all, "all", false, a.say("also list the scenarios by broker and by question, and the sources of published failures"))
	c.Flags().BoolVar(&claims, "claims", false, a.say("list common claims from study notes, whether each is true, and the evidence"))
	c.Flags().BoolVar(&markdown, "markdown", false, a.say("with --claims: print Markdown"))
	return c
}

// claims prints each claim, its verdict and the expectation that shows it.
func (a *app) claims() {
	lang := a.lang.value
	model := ""
	for _, c := range study.Claims() {
		if c.Model != model {
			if model != "" {
				fmt.Fprintln(a.out)
			}
			model = c.Model
			fmt.Fprintln(a.out, model)
		}
		fmt.Fprintf(a.out, "  %s\n      %s\n", c.Text.In(lang), c.Line(lang))
		if where := c.Where(lang); where != "" {
			fmt.Fprintf(a.out, "      %s\n", where)
		}
	}
}

// incidents lists the published failures among the scenarios, each with its source.
func (a *app) incidents(listed []*scenarios.Scenario) {
	var rows [][]string
	for _, s := range listed {
		e, _, _ := scenarios.Find(s.Name)
		if i, ok := e.Incident(); ok {
			rows = append(rows, []string{"     " + s.Name, i.Source})
		}
	}
	if len(rows) > 0 {
		_, _ = fmt.Fprintf(a.out, "\n%s\n", a.say("publicly reported failures of real brokers"))
		a.table(rows)
	}
}

// table prints rows with their columns lined up. On a terminal long cells break inside of theirs.
func (a *app) table(rows [][]string) {
	t := layout.Table{Columns: make([]layout.Column, len(rows[0]))}
	for _, r := range rows {
		r[0] = layout.Keep(r[0])
		t.Rows = append(t.Rows, layout.Row(r...))
	}
	_ = t.Write(a.out, a.outWidth)
}

// list prints one line for each scenario whose name matches the pattern and that is about the word.
func (a *app) list(pattern, word string, withIndexes bool) error {
	targets, err := choose(nil, cmp.Or(pattern, "*"), a.names())
	if err != nil {
		return err
	}
	var listed []*scenarios.Scenario
	var brokers []string
	for _, t := range targets {
		s, problems, err := a.open(t, nil)
		if err != nil {
			return err
		}
		if len(problems) > 0 {
			return fmt.Errorf("the built-in scenarios are broken:\n%w", problems)
		}
		brokers = append(brokers, brokersIn(s)...)
		if isAbout(s, word) {
			listed = append(listed, s)
		}
	}
	if len(listed) == 0 {
		return exit.Errorf(exit.Nothing, "no scenario has %q as a broker, or in its name, title or subject%s", word, didYouMean(word, brokers))
	}
	a.listBySubject(listed)
	if withIndexes {
		a.listIndexes(listed)
	}
	_, _ = fmt.Fprintln(a.out)
	a.prose("", a.say("mqsim run NAME runs a scenario, mqsim play NAME shows it in the browser, and mqsim show NAME describes it."))
	return nil
}

// brokersIn returns the models of a scenario's systems, each once.
func brokersIn(s *scenarios.Scenario) (brokers []string) {
	for _, system := range s.Systems {
		if !slices.Contains(brokers, system.Model) {
			brokers = append(brokers, system.Model)
		}
	}
	return brokers
}

// isAbout reports whether a scenario's brokers, name, title or subject contain a word, in any case.
func isAbout(s *scenarios.Scenario, word string) bool {
	subject := syllabus.Arrange([]string{s.Name})[0].Title.Text()
	return slices.ContainsFunc(append(brokersIn(s), s.Name, s.Title("en"), s.Title("zh"), subject.En, subject.Zh), func(text string) bool {
		return strings.Contains(strings.ToLower(text), strings.ToLower(word))
	})
}

// listBySubject prints the names and titles of scenarios in the order of the syllabus.
func (a *app) listBySubject(listed []*scenarios.Scenario) {
	titles := map[string]string{}
	for _, s := range listed {
		titles[s.Name] = s.Title(a.lang.value)
	}
	for i, subject := range syllabus.Arrange(slices.Sorted(maps.Keys(titles))) {
		if i > 0 {
			_, _ = fmt.Fprintln(a.out)
		}
		_, _ = fmt.Fprintln(a.out, a.say(subject.Title))
		var rows [][]string
		for _, name := range subject.Scenarios {
			rows = append(rows, []string{"  " + name, titles[name]})
		}
		a.table(rows)
	}
}

// listIndexes prints which scenarios run which broker, reproduce which published failure, and answer which question.
func (a *app) listIndexes(listed []*scenarios.Scenario) {
	answers := map[string][]string{}
	byModel := map[string][]string{}
	for _, s := range listed {
		for _, id := range s.Teaches {
			answers[id] = append(answers[id], s.Name)
		}
		for _, model := range brokersIn(s) {
			byModel[model] = append(byModel[model], s.Name)
		}
	}
	for _, model := range slices.Sorted(maps.Keys(byModel)) {
		fmt.Fprintf(a.out, "\n%s\n", model)
		a.prose("     ", strings.Join(byModel[model], ", "))
	}
	a.incidents(listed)
	for _, q := range study.Questions() {
		if names := answers[q.ID]; len(names) > 0 {
			fmt.Fprintf(a.out, "\n%s  %s\n", q.ID, q.Text.In(a.lang.value))
			a.prose("     ", strings.Join(names, ", "))
		}
	}
}
