package sweep

import (
	"fmt"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/scenarios/random"
)

// Random is the source of drawn schedules, one for each seed.
func Random(d random.Drawing, seeds []uint64, seedText string) (Source, error) {
	if _, err := random.Draw(d, 1); err != nil {
		return Source{}, err
	}
	what := fmt.Sprintf("%s of %s, seeds %s", randomPrefix, d.Model, seedText)
	if d.Wide {
		what += ", wide"
	}
	for _, set := range d.Sets {
		what += ", " + set
	}
	if d.Unbounded {
		what += ", unbounded"
	}
	if len(d.Faults) > 0 {
		what += ", faults " + strings.Join(d.Faults, " ")
	}
	return Source{
		Len: len(seeds),
		Key: func(i int) (string, uint64) {
			return (&random.Plan{Model: d.Model, Seed: seeds[i], Drawing: d}).Name(), seeds[i]
		},
		Systems: func(int) []string { return []string{d.Model} },
		What:    what,
		Make: func(i int) (Unit, error) {
			p, err := random.Draw(d, seeds[i])
			if err != nil {
				return Unit{}, err
			}
			sc, err := p.Scenario()
			if err != nil {
				return Unit{}, i18n.Errorf("%s cannot be loaded: %w\n%s", p.Name(), err, p.YAML())
			}
			return Unit{Scenario: sc, Seed: p.Seed, Random: true}, nil
		},
	}, nil
}

// drawCommand returns the command that draws one schedule again.
func drawCommand(d random.Drawing, seed uint64) string {
	line := "mqsim sweep --random --model " + d.Model
	if d.Wide {
		line += " --wide"
	}
	for _, set := range d.Sets {
		line += " --set " + shell.Word(set)
	}
	if d.Unbounded {
		line += " --unbounded"
	}
	if len(d.Faults) > 0 {
		line += " --faults " + strings.Join(d.Faults, ",")
	}
	return fmt.Sprintf("%s --seed %d", line, seed)
}
