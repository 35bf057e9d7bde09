package cli

import (
	"context"
	"errors"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// engine is everything that the commands call. Tests of the command line put a fake in its place.
type engine interface {
	// Library lists the embedded scenarios in order of name.
	Library() []scenarios.Entry
	// Load checks a scenario with the --set arguments applied, for some of its systems or for all; file is only for messages.
	Load(file string, data []byte, sets, systems []string) (*scenarios.Scenario, scenarios.Problems)
	// Explain says what a word means, or names the nearest one.
	Explain(word, lang string) (text, hint string, ok bool)
	// Run executes and judges.
	Run(ctx context.Context, opt runner.Options) (*result.File, error)
}

// realEngine is the simulator.
type realEngine struct{}

func (realEngine) Library() []scenarios.Entry { return scenarios.Library() }

func (realEngine) Load(file string, data []byte, sets, systems []string) (*scenarios.Scenario, scenarios.Problems) {
	s, problems := scenarios.LoadFor(file, data, systems)
	if len(problems) > 0 {
		return nil, problems
	}
	if err := s.SetAll(sets); err != nil {
		problems = asProblems(err)
	}
	return s, problems
}

// asProblems unpacks what Scenario.Set answers.
func asProblems(err error) scenarios.Problems {
	if problems, ok := errors.AsType[scenarios.Problems](err); ok {
		return problems
	}
	return scenarios.Problems{{File: "--set", Line: 1, Col: 1, Text: i18n.ErrorText(err)}}
}

func (realEngine) Explain(word, lang string) (text, hint string, ok bool) {
	text, hint, ok = study.Explain(word, lang)
	if rule := blocker.Lookup(word); rule != nil { // an event or a quirk may have the same name
		text, ok = strings.TrimRight(rule.Explain(lang)+"\n\n"+text, "\n"), true
	}
	if printed, is := report.Explain(word, lang); is {
		if word == "fault" { // as a keyword it is no key, but only a phase of `during`
			text, printed = printed+"\n", text
		}
		text, ok = strings.TrimRight(text+"\n"+printed, "\n"), true
	}
	return strings.TrimLeft(text, "\n"), hint, ok
}

func (realEngine) Run(ctx context.Context, opt runner.Options) (*result.File, error) {
	return runner.Run(ctx, opt)
}
