package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/chaos"
)

// sessionFaults carries out --chaos and --faults for a single session.
type sessionFaults struct {
	a       *app
	o       *serveOptions
	servers []*serve.Server

	// With --chaos, these have an entry for each server.
	generators []*chaos.Generator
	schedules  []chaos.Schedule
}

// apply gives each cluster its schedule.
func (f *sessionFaults) apply() error {
	if f.o.chaos == 0 {
		if err := f.o.schedule.Check(f.servers[0]); err != nil {
			return usage("--faults: %w", err)
		}
		return f.o.schedule.Apply(f.servers[0])
	}
	for _, s := range f.servers {
		if err := f.applyChaos(s); err != nil {
			return err
		}
	}
	faults := "--faults=" + shell.Word(f.schedules[0].String())
	if len(f.servers) > 1 { // --faults takes only one cluster
		faults = "--chaos=" + f.o.chaos.String()
	}
	if f.o.seeded {
		faults = fmt.Sprint("--seed=", f.o.seed, " ", faults)
	}
	f.tell(i18n.Textf("to repeat these faults: %s", f.o.commandLine(faults)))
	return nil
}

func (f *sessionFaults) applyChaos(s *serve.Server) error {
	g, err := chaos.For(s)
	if err != nil {
		return err
	}
	g.From, g.To = f.o.chaos/10, f.o.chaos // clients get some time to start
	schedule := g.First()
	if f.o.seeded {
		if schedule, err = g.Draw(f.o.seed); err != nil {
			return err
		}
	}
	for _, line := range schedule.Lines() {
		f.tell(i18n.Raw(line))
	}
	f.generators, f.schedules = append(f.generators, g), append(f.schedules, schedule)
	return schedule.Apply(s)
}

func (f *sessionFaults) tell(lines ...i18n.Text) {
	for _, line := range lines {
		if !f.o.quiet {
			_, _ = fmt.Fprintf(f.a.err, "chaos: %s\n", line.In(f.a.errLang))
		}
	}
}

// uncovered says what the schedules of --chaos have not tested. The sessions must not have ended.
func (f *sessionFaults) uncovered() (lines []i18n.Text) {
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
func (f *sessionFaults) checkInjected(report *result.File) error {
	switch {
	case slices.ContainsFunc(report.Results, func(r *result.Result) bool { return len(r.Faults) > 0 }):
	case f.o.chaos > 0 && f.o.seeded:
		return exit.Errorf(exit.Invalid, "the command exited before any fault was injected; set --chaos=DURATION to the command's running time")
	case f.o.chaos > 0:
		return exit.Errorf(exit.Invalid, "the command exited before any fault was injected: --chaos waits for its first message, and it sent none")
	case f.o.schedule != nil && len(report.Results[0].Operations) == 0:
		return exit.Errorf(exit.Invalid, "the command exited before any fault was injected")
	}
	return nil
}

// commandLine returns the line that serves the same clusters to the same command, with flags that are quoted already.
func (o *serveOptions) commandLine(flags ...string) string {
	words := slices.Concat([]string{"mqsim", "serve"}, o.clusterWords, flags)
	if len(o.command) > 0 {
		words = append(words, "--")
	}
	for _, word := range o.command {
		words = append(words, shell.Word(word))
	}
	return strings.Join(words, " ")
}
