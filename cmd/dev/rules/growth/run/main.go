// Run does what mqsim run does with a scenario file, except for the other seeds, whose number depends on its size. The
// growth test builds it with statement counters, which takes a fraction of the time that the whole program would.
package main

import (
	"context"
	"errors"
	"log"
	"os"

	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: run FILE")
	}
	if err := run(os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

func run(file string) error {
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	sc, problems := scenarios.Load(file, data)
	if len(problems) > 0 {
		return errors.New(problems.String())
	}
	f, err := runner.Run(context.Background(), runner.Options{
		Scenarios: []*scenarios.Scenario{sc}, Jobs: 1, Advice: runner.SomeAdvice, Ablate: true, VetoOnly: true,
	})
	if err != nil {
		return err
	}
	if r := f.Results[0]; r.Verdict == result.Invalid || len(r.Incidents) == 0 {
		return errors.New("the run is invalid or has no incident to explain")
	}
	return report.WriteTable(os.Stdout, f, report.Options{})
}
