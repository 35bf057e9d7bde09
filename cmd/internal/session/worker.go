package session

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/proctree"
	"github.com/mqsim/mqsim/serve"
)

const (
	restartDelay = time.Second            // a worker stays down for at least this long
	stopTimeout  = 30 * time.Second       // for a worker that a fault stops, as in Kubernetes
	exitTimeout  = 5 * time.Second        // for a worker at the end of the session
	pollInterval = 100 * time.Millisecond // between two questions to a cluster
)

// Worker is a process of the application that runs beside the command. Faults that name it kill, stop or pause it.
//
// kill, client-crash and power-loss send SIGKILL to all its processes. stop sends SIGTERM, and SIGKILL after stopTimeout;
// its connections work meanwhile. Network faults affect only its connections to the brokers. Package proctree says which
// processes a signal reaches on each system.
//
// Work of less than a few milliseconds may finish before a signal arrives. On an overloaded machine, a fault with hold can
// miss the worker's commit timer, and a lower --jobs helps.
type Worker struct {
	Name    string
	Command string // for the shell
}

// supervisor starts and restarts a worker. It implements serve.Process.
type supervisor struct {
	Worker
	env     []string
	servers []*serve.Server
	output  *sharedOutput
	lang    string

	mu      sync.Mutex
	current *incarnation // nil before the first start

	// Only supervise writes these.
	failures    int          // how often it has exited by itself with an error
	lastFailure *incarnation // the latest such exit
}

// incarnation is one execution of a worker's command.
type incarnation struct {
	*proctree.Tree
	ended    chan struct{}
	code     int    // set before ended is closed
	lastLine string // of its output; set before ended is closed
	faulted  bool   // a fault has killed or stopped it; guarded by the supervisor's mutex
}

// supervise runs the worker until ctx ends. It is restarted after a fault, and if it exits with another code than 0.
func (w *supervisor) supervise(ctx context.Context) error {
	for _, s := range w.servers {
		if err := s.Supervise(w.Name, w); err != nil {
			return err
		}
	}
	for first := true; w.awaitRelease(ctx); first = false {
		in, err := w.start()
		if err != nil {
			return exit.Errorf(exit.Usage, "cannot run the worker %s: %w", w.Name, err)
		}
		select {
		case <-ctx.Done():
			w.shutDown(in, exitTimeout)
			return nil
		case <-in.ended:
		}
		switch {
		case w.wasFaulted(in):
		case first && proctree.NotRunnable(in.code):
			return exit.Errorf(exit.Usage, "cannot run the worker %s: its shell exited with code %d; check the command %q", w.Name, in.code, w.Command)
		case in.code == 0:
			w.note(i18n.Textf("the worker %s exited with code 0 and is not restarted", w.Name))
			return nil
		default:
			w.failures, w.lastFailure = w.failures+1, in
			w.note(i18n.Textf("the worker %s exited with code %d and is restarted", w.Name, in.code))
		}
		sleep(ctx, restartDelay)
	}
	return nil
}

// failedStart describes a worker that has exited with errors and never connected. It is zero for any other. supervise
// must have returned.
func (w *supervisor) failedStart() i18n.Text {
	connected := func(s *serve.Server) bool {
		usage, err := s.Usage()
		_, ok := usage.Clients[w.Name]
		return ok || err != nil // a session that has failed cannot tell
	}
	if w.failures == 0 || slices.ContainsFunc(w.servers, connected) {
		return i18n.Text{}
	}
	text := i18n.Pluralf(w.failures, "the worker %s never connected and exited %d time, with code %d",
		"the worker %s never connected and exited %d times, last with code %d", w.Name, w.failures, w.lastFailure.code)
	if line := w.lastFailure.lastLine; line != "" {
		text = i18n.Textf("%s (its last output: %s)", text, fmt.Sprintf("%.300s", line))
	}
	return text
}

// awaitRelease waits until no fault holds the worker down. It reports false if ctx has ended.
func (w *supervisor) awaitRelease(ctx context.Context) bool {
	for w.heldDown() && sleep(ctx, pollInterval) {
	}
	return ctx.Err() == nil
}

func (w *supervisor) heldDown() bool {
	return slices.ContainsFunc(w.servers, func(s *serve.Server) bool { return s.HoldsDown(w.Name) })
}

func (w *supervisor) start() (*incarnation, error) {
	lines, output := io.Pipe()
	tree, err := proctree.Start(w.Command, w.env, output)
	if err != nil {
		return nil, err
	}
	in := &incarnation{Tree: tree, ended: make(chan struct{})}
	go func() {
		in.code = tree.Wait()
		_ = output.Close() // it cannot fail
	}()
	go func() {
		in.lastLine = w.output.copyLines(w.Name+" | ", lines)
		close(in.ended)
	}()
	w.mu.Lock()
	w.current = in
	w.mu.Unlock()
	if w.heldDown() { // a fault has begun meanwhile, and found no process
		w.Kill()
	}
	return in, nil
}

// latest returns the latest incarnation, or nil. faulted says that a fault is about to end it.
func (w *supervisor) latest(faulted bool) *incarnation {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.current != nil && faulted {
		w.current.faulted = true
	}
	return w.current
}

func (w *supervisor) wasFaulted(in *incarnation) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return in.faulted
}

// Kill ends the worker's processes at once.
func (w *supervisor) Kill() {
	if in := w.latest(true); in != nil {
		in.Kill()
	}
}

// Pause freezes or resumes them.
func (w *supervisor) Pause(frozen bool) {
	if in := w.latest(false); in != nil {
		in.Pause(frozen)
	}
}

// Stop asks them to shut down, and returns when they have ended.
func (w *supervisor) Stop() {
	if in := w.latest(true); in != nil {
		w.shutDown(in, stopTimeout)
	}
}

func (w *supervisor) shutDown(in *incarnation, timeout time.Duration) {
	in.Terminate()
	select {
	case <-in.ended:
	case <-time.After(timeout):
		w.note(i18n.Textf("the worker %s is killed, because it did not shut down within %s", w.Name, timeout))
		in.Kill()
		<-in.ended
	}
}

func (w *supervisor) note(text i18n.Text) {
	w.output.line(i18n.Sprintf(w.lang, "mqsim: note: %s", text))
}

// sleep waits for some time. It reports false if ctx ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}

// sharedOutput takes the output of all workers, line by line.
type sharedOutput struct {
	mu sync.Mutex
	to io.Writer
}

func (o *sharedOutput) line(text string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	_, _ = fmt.Fprintln(o.to, text) // a closed terminal must not end the session
}

// copyLines copies a stream with a prefix before each line. It breaks lines that are longer than 64 KiB, and returns
// the last one that is not blank.
func (o *sharedOutput) copyLines(prefix string, from io.Reader) (last string) {
	for r := bufio.NewReaderSize(from, 64<<10); ; {
		line, _, err := r.ReadLine()
		if err != nil {
			return last
		}
		o.line(prefix + string(line))
		last = cmp.Or(strings.TrimSpace(string(line)), last)
	}
}
