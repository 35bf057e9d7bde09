package cli

import (
	"fmt"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// showRun runs the systems that a prediction compares, and prints the figures that decide it with their causes.
func (l *lesson) showRun(scenario string, p study.Prediction) error {
	results, err := l.runCompared(scenario, p.Systems)
	if err != nil {
		return err
	}
	lang := l.lang.value
	table := layout.Table{Columns: []layout.Column{{Title: l.say("system")}}}
	for _, metric := range p.Metrics {
		table.Columns = append(table.Columns, layout.Column{Title: study.MetricLabel(metric).In(lang), Right: true})
	}
	var causes []string
	for _, r := range results {
		row := []string{r.System}
		for _, metric := range p.Metrics {
			row = append(row, study.Figure{Metric: metric, Value: r.Metrics[metric]}.Said(lang))
		}
		table.Rows = append(table.Rows, layout.Row(row...))
		if cause := p.Cause(r); cause.En != "" {
			causes = append(causes, l.say("Main cause in %s: %s", r.System, cause))
		}
	}
	if err := table.Write(l.out, l.outWidth); err != nil {
		return err
	}
	_, _ = fmt.Fprintln(l.out)
	for _, cause := range causes {
		l.prose("", cause)
	}
	l.paragraph(l.say("All events: mqsim run %s --timeline", scenario))
	return nil
}

// runCompared runs some systems of a library scenario.
func (l *lesson) runCompared(scenario string, systems []string) ([]*result.Result, error) {
	s, problems, err := l.open(target{name: scenario}, nil)
	if err != nil {
		return nil, err
	}
	if len(problems) > 0 {
		return nil, problems
	}
	opt := runner.Options{Scenarios: []*scenarios.Scenario{s}, Systems: systems}
	p := l.startProgress(!l.errTerminal)
	defer p.end()
	opt.Progress = p.update
	f, err := l.Run(l.ctx, opt)
	if err != nil {
		return nil, err
	}
	return f.Results, nil
}
