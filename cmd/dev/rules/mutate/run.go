package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A test is a test function of the package, as it runs without any mutant.
type test struct {
	name    string
	cost    time.Duration // CPU time
	reaches map[int]bool  // the numbers of the mutants that would change a value in it
}

// command runs one test. Its limit is CPU time, so a busy or suspended machine catches no mutant.
func (s *subject) command(name string, limit time.Duration, env string) *exec.Cmd {
	script := fmt.Sprintf(`ulimit -t %d && exec "$@"`, int(limit.Seconds()))
	cmd := exec.Command("sh", "-c", script, "sh", s.binary, "-test.run=^"+name+"$", "-test.skip="+s.Skip, "-test.failfast")
	cmd.Dir = s.dir
	cmd.Env = append(os.Environ(), env, "GOMAXPROCS=1", "TMPDIR="+s.work, "MQSIM_LONG=1", "MQSIM_EXHAUSTIVE=", "MQSIM_UPDATE=",
		"RAPID_SEED=1", "RAPID_NOFAILFILE=true", "RAPID_SHRINKTIME=1ns")
	return cmd
}

// testNames lists the tests that count.
func (s *subject) testNames() ([]string, error) {
	cmd := exec.Command(s.binary, "-test.list="+cmp.Or(s.Tests, "^(Test|Fuzz)"))
	cmd.Dir = s.dir
	out, err := cmd.Output()
	if err != nil {
		return nil, err
	}
	skipped, err := regexp.Compile(cmp.Or(s.Skip, "^$"))
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(strings.Fields(string(out)), skipped.MatchString), nil
}

// measure runs tests without a mutant, and returns them cheapest first.
func (s *subject) measure(names []string) ([]*test, error) {
	var tests []*test
	var failures []error
	log := filepath.Join(s.work, "reached")
	for _, name := range names {
		if err := os.WriteFile(log, nil, 0o644); err != nil {
			return nil, err
		}
		cmd := s.command(name, time.Minute, "MUTANT_LOG="+log)
		if out, err := cmd.CombinedOutput(); err != nil {
			failures = append(failures, fmt.Errorf("%s fails without a mutant: %w\n%s", name, err, out))
		}
		reached, err := os.ReadFile(log)
		if err != nil {
			return nil, err
		}
		t := &test{name: name, cost: cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), reaches: map[int]bool{}}
		for _, field := range strings.Fields(string(reached)) {
			number, err := strconv.Atoi(field)
			if err != nil {
				return nil, err
			}
			t.reaches[number] = true
		}
		tests = append(tests, t)
	}
	slices.SortStableFunc(tests, func(a, b *test) int { return cmp.Compare(a.cost, b.cost) })
	return tests, errors.Join(failures...)
}

// try returns the first of the tests that fails with a mutant, or "" if the mutant survives. A test that takes five times
// its usual CPU time, and at least a second, counts as failed.
func (s *subject) try(number int, tests []*test) (string, error) {
	for _, t := range tests {
		if !t.reaches[number] {
			continue
		}
		err := s.command(t.name, time.Second+5*t.cost, "MUTANT="+strconv.Itoa(number)).Run()
		if exit := new(exec.ExitError); errors.As(err, &exit) && !interrupted(exit) {
			return t.name, nil
		}
		if err != nil {
			return "", err
		}
	}
	return "", nil
}

// interrupted reports whether Ctrl-C or a request to terminate ended a test, which says nothing about the mutant.
func interrupted(exit *exec.ExitError) bool {
	return exit.String() == "signal: interrupt" || exit.String() == "signal: terminated"
}
