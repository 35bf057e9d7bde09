// Package samefault holds mqsim's own models of clients against the real ones: both go through the same fault.
package samefault

import (
	"bufio"
	"context"
	"io"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Predict runs a scenario with the model's client and so many seeds, which draw when the fault comes.
func Predict(t *testing.T, text string, seeds int) []*result.Result {
	t.Helper()
	sc, problems := scenarios.Load("same-fault.yaml", []byte(text))
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	opt := runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true}
	for i := range seeds {
		opt.Seeds = append(opt.Seeds, uint64(i)+1)
	}
	f, err := runner.Run(t.Context(), opt)
	if err != nil {
		t.Fatal(err)
	}
	return f.Results
}

// Metric is a number of a result: seconds or messages.
func Metric(t *testing.T, r *result.Result, name string) float64 {
	t.Helper()
	return number(t, r.Metrics[name])
}

func number(t *testing.T, n result.Number) float64 {
	t.Helper()
	v, err := strconv.ParseFloat(n.Fixed(3), 64)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// NoWrites is for how many seconds nobody could write because of the fault. What was over when it came belongs to the start of the
// clients, which takes a busy machine long.
func NoWrites(t *testing.T, r *result.Result) (longest float64) {
	t.Helper()
	blow := number(t, r.Faults[0].From)
	for _, o := range r.Outages {
		if to := number(t, o.To); o.Kind == "write" && o.Scope == "full" && to > blow {
			longest = max(longest, number(t, o.Stopped.Length))
		}
	}
	return longest
}

// NoReads is for how many seconds nothing was delivered after the fault. A read outage is another thing: whether there is one
// can hang on a single message that was stored, and not read yet, when its leader died.
func NoReads(t *testing.T, r *result.Result) float64 {
	t.Helper()
	step, silent, longest := number(t, r.Series.Step), 0, 0
	for i, n := range r.Series.Delivered {
		switch {
		case n > 0:
			longest, silent = max(longest, silent), 0
		case float64(i+1)*step > number(t, r.Faults[0].From):
			silent++
		}
	}
	return float64(longest) * step
}

// ReadsResume is how many seconds after the fault the last partition was read again. The first one is a matter of chance: a
// partition that is between two requests when its broker dies does not wait for a timeout, as the others do.
func ReadsResume(t *testing.T, r *result.Result) (last float64) {
	t.Helper()
	for _, i := range r.Incidents {
		if i.Side != "read" || i.Kind != "down" {
			continue
		}
		if i.Open {
			t.Errorf("reads from %v did not resume", i.Partitions)
		}
		last = max(last, number(t, i.To)-number(t, r.Faults[0].From))
	}
	return last
}

// Compare wants what the real client saw within the range of the model's runs, and slack on both sides.
func Compare(t *testing.T, what string, real float64, model []float64, slack float64) {
	t.Helper()
	least, most := slices.Min(model), slices.Max(model)
	t.Logf("%s: %.3g with the real client, %.3g to %.3g with the model", what, real, least, most)
	if real < least-slack || real > most+slack {
		t.Errorf("%s: they differ", what)
	}
}

// Compile builds the Maven project in dir and returns its class path.
func Compile(t *testing.T, dir string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "mvn", "-q", "-B", "-f", dir, "compile", "exec:exec",
		"-Dexec.executable=echo", "-Dexec.args=%classpath").Output()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return regexp.MustCompile(`/[^\s\x1b]*target/classes[^\s\x1b]*`).FindString(string(out)) // Maven may colour it
}

// Application is a program that prints "warm" once it works as it will go on, ends when it is sent a line, and then says what
// it has seen.
type Application struct {
	t     *testing.T
	cmd   *exec.Cmd
	input io.Writer
	lines *bufio.Scanner
}

// Start starts an application and returns when it is warm. An application that hangs is killed after five minutes.
func Start(t *testing.T, name string, args ...string) *Application {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	t.Cleanup(cancel)
	a := &Application{t: t, cmd: exec.CommandContext(ctx, name, args...)}
	a.cmd.Stderr = t.Output()
	var err error
	if a.input, err = a.cmd.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	output, err := a.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := a.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if a.cmd.ProcessState == nil { // the test failed before End
			t.Logf("the application ended: %v", a.cmd.Wait())
		}
	})
	a.lines = bufio.NewScanner(output)
	for a.lines.Scan() {
		if strings.HasSuffix(a.lines.Text(), "warm") { // Maven may put a colour code before it
			return a
		}
		t.Log(a.lines.Text())
	}
	t.Fatalf("the application ended: %v", a.cmd.Wait())
	return nil
}

// End ends the application and returns its last lines.
func (a *Application) End() (last []string) {
	a.t.Helper()
	if _, err := io.WriteString(a.input, "\n"); err != nil {
		a.t.Fatal(err)
	}
	for a.lines.Scan() {
		last = append(last, a.lines.Text())
	}
	if err := a.cmd.Wait(); err != nil {
		a.t.Fatal(err)
	}
	return last
}
