package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/text/layout"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) listCommand() *cobra.Command {
	var pattern string
	var claims, markdown, all bool
	c := &cobra.Command{
		Use:   "list",
		Short: a.say("list the scenarios of the library and the questions they answer"),
		Args:  cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			switch {
			case markdown && !claims:
				return usage("--markdown requires --claims")
			case markdown:
				fmt.Fprint(a.out, scenarios.Notes())
				return nil
			case claims:
				a.claims()
				return nil
			}
			if a.outWidth > 0 && pattern == "" && !all {
				a.overview()
				return nil
			}
			return a.list(pattern)
		},
	}
	c.Flags().StringVarP(&pattern, "match", "k", "", a.say("select scenarios whose name contains `PATTERN` (wildcards * and ? match the whole name)"))
	c.Flags().BoolVar(&all, "all", false, a.say("list every scenario and question (the default when the output is not a terminal)"))
	c.Flags().BoolVar(&claims, "claims", false, a.say("list common claims from study notes, whether each is true, and the evidence"))
	c.Flags().BoolVar(&markdown, "markdown", false, a.say("with --claims: print Markdown"))
	return c
}

// claims prints each claim, its verdict and the expectation that shows it.
func (a *app) claims() {
	lang := a.lang.value
	model := ""
	for _, c := range scenarios.Claims() {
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
func (a *app) incidents(targets []target) {
	var rows [][]string
	for _, t := range targets {
		e, _, _ := scenarios.Find(t.name)
		if i, ok := e.Incident(); ok {
			rows = append(rows, []string{"     " + t.name, i.Source})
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

// list prints one line a scenario, then which are about which model, and which answer which question.
func (a *app) list(pattern string) error {
	if pattern == "" {
		pattern = "*"
	}
	targets, err := choose(nil, pattern, a.names())
	if err != nil {
		return err
	}
	var rows [][]string
	answers := map[string][]string{}
	byModel := map[string][]string{}
	for _, t := range targets {
		s, problems, err := a.open(t, nil)
		if err != nil {
			return err
		}
		if len(problems) > 0 {
			return fmt.Errorf("the library is broken:\n%w", problems)
		}
		rows = append(rows, []string{t.name, s.Title(a.lang.value)})
		for _, id := range s.Teaches {
			answers[id] = append(answers[id], t.name)
		}
		for _, y := range s.Systems {
			if !slices.Contains(byModel[y.Model], t.name) {
				byModel[y.Model] = append(byModel[y.Model], t.name)
			}
		}
	}
	a.table(rows)
	for _, model := range slices.Sorted(maps.Keys(byModel)) {
		fmt.Fprintf(a.out, "\n%s\n", model)
		a.prose("     ", strings.Join(byModel[model], ", "))
	}
	a.incidents(targets)
	for _, q := range scenarios.Questions() {
		if names := answers[q.ID]; len(names) > 0 {
			fmt.Fprintf(a.out, "\n%s  %s\n", q.ID, q.Text.In(a.lang.value))
			a.prose("     ", strings.Join(names, ", "))
		}
	}
	fmt.Fprintln(a.out)
	a.prose("", a.say("mqsim explain K03 answers a question, mqsim show NAME describes a scenario, and mqsim run NAME runs it."))
	return nil
}
