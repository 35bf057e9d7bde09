package session

import (
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/chaos"
)

// faults carries out --chaos and --faults for a single session.
type faults struct {
	o       *Options
	servers []*serve.Server

	// With --chaos, these have an entry for each server.
	generators []*chaos.Generator
	schedules  []chaos.Schedule
}

// apply gives each cluster its schedule.
func (f *faults) apply() error {
	if f.o.Chaos == 0 {
		if err := f.o.Faults.Check(f.servers[0]); err != nil {
			return exit.Errorf(exit.Usage, "--faults: %w", err)
		}
		return f.o.Faults.Apply(f.servers[0])
	}
	for _, s := range f.servers {
		if err := f.applyChaos(s); err != nil {
			return err
		}
	}
	flags := "--faults=" + shell.Word(f.schedules[0].String())
	if len(f.servers) > 1 { // --faults takes only one cluster
		flags = "--chaos=" + f.o.Chaos.String()
	}
	if f.o.RandomChaos {
		flags = fmt.Sprint("--seed=", f.o.Seed, " ", flags)
	}
	f.o.Printer.Chaos(i18n.Textf("to repeat these faults: %s", f.o.commandLine(flags)))
	return nil
}

func (f *faults) applyChaos(s *serve.Server) error {
	g, err := chaos.For(s)
	if err != nil {
		return err
	}
	g.From, g.To = f.o.Chaos/10, f.o.Chaos // clients get some time to start
	schedule := g.First()
	if f.o.RandomChaos {
		if schedule, err = g.Draw(f.o.Seed); err != nil {
			return err
		}
	}
	for _, line := range schedule.Lines() {
		f.o.Printer.Chaos(i18n.Raw(line))
	}
	f.generators, f.schedules = append(f.generators, g), append(f.schedules, schedule)
	return schedule.Apply(s)
}

// uncovered says what the schedules of --chaos have not tested. The sessions must not have ended.
func (f *faults) uncovered() (lines []i18n.Text) {
	var observed []chaos.Observation
	for i, schedule := range f.schedules {
		o, _ := schedule.Observe(f.servers[i]) // if the session has failed, stopping it says so
		observed = append(observed, o)
		for _, line := range f.generators[i].Aim(o.Usage).Uncovered(o) {
			if len(f.servers) > 1 {
				line = i18n.Textf("%s: %s", f.servers[i].Model(), line)
			}
			lines = append(lines, line)
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return append(lines, chaos.Crashes(f.o.workerNames(), observed)...)
}

// checkInjected returns an error if faults were asked for and the session's report has none.
func (f *faults) checkInjected(report *result.File) error {
	switch {
	case slices.ContainsFunc(report.Results, func(r *result.Result) bool { return len(r.Faults) > 0 }):
	case f.o.Chaos > 0 && f.o.RandomChaos:
		return exit.Errorf(exit.Invalid, "the command exited before any fault was injected; set --chaos=DURATION to the command's running time")
	case f.o.Chaos > 0:
		return exit.Errorf(exit.Invalid, "the command exited before any fault was injected: --chaos waits for its first message, and it sent none")
	case f.o.Faults != nil && len(report.Results[0].Operations) == 0:
		return exit.Errorf(exit.Invalid, "the command exited before any fault was injected")
	}
	return nil
}
