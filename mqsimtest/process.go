package mqsimtest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/serve"
)

// restartDelay is how long a process stays down at least.
const restartDelay = time.Second

// stopTimeout is how long a process may take to shut down, as in Kubernetes.
const stopTimeout = 30 * time.Second

// errStopped is the cause of a process's context after a graceful stop.
var errStopped = errors.New("mqsim: the process was asked to shut down")

// errKilled is the cause of a process's context, and the error of its dialer, after a fault has killed it.
var errKilled = errors.New("mqsim: the process was killed")

// Go runs main in the background as a process of the application, under a supervisor that restarts it one second after
// it returns an error. It is not restarted after returning nil. ctx is canceled when the test ends, and the test waits
// for main to return.
//
// The connections of dialer belong to the host name, so faults can select the process, and [Explore] does.
// When it is killed, its connections break, dialer stops working and ctx is canceled; it is restarted when the fault
// ends. A goroutine cannot be killed, so main must have no further effect once ctx is canceled. A graceful stop
// only cancels ctx: the connections work until main returns, for at most 30 seconds.
func (c *Cluster) Go(name string, main func(ctx context.Context, dialer Dialer) error) {
	c.t.Helper()
	c.mu.Lock()
	taken := slices.Contains(c.processes, name)
	c.processes = append(c.processes, name)
	c.mu.Unlock()
	if taken {
		c.t.Fatalf("mqsim: a process named %s is already running", name)
	}
	p := &process{c: c, name: name, main: main}
	if err := c.server.AddClient(name, p.kill); err != nil {
		c.t.Fatal("mqsim:", err)
	}
	c.server.OnStop(name, p.stop)
	p.running.Go(p.supervise)
	c.t.Cleanup(p.await)
}

// process is a supervised part of the application.
type process struct {
	c       *Cluster
	name    string
	main    func(context.Context, Dialer) error
	running sync.WaitGroup

	mu           sync.Mutex
	incarnations []*incarnation
}

// supervise runs the process until the test ends. It does not wait for a killed incarnation to return.
func (p *process) supervise() {
	test := p.c.t.Context()
	for test.Err() == nil {
		ctx, cancel := context.WithCancelCause(test)
		in := &incarnation{process: p, cancel: cancel, killed: make(chan struct{})}
		p.mu.Lock()
		p.incarnations = append(p.incarnations, in)
		p.mu.Unlock()
		exited := make(chan error, 1)
		p.running.Go(func() { in.run(ctx, exited) })
		select {
		case <-test.Done():
			return // it shuts down gracefully, with its connections
		case <-in.killed:
		case err := <-exited:
			byItself := ctx.Err() == nil
			in.kill()
			if byItself && err == nil {
				return
			}
			if byItself {
				p.c.t.Logf("mqsim: %s exited and is restarted: %v", p.name, err)
			}
		}
		for down := true; down && test.Err() == nil; down = p.heldDown() {
			select {
			case <-time.After(restartDelay):
			case <-test.Done():
			}
		}
	}
}

// await waits for every incarnation to return after the test, and names those that do not.
func (p *process) await() {
	done := make(chan struct{})
	go func() {
		p.running.Wait()
		close(done)
	}()
	select {
	case <-done:
		return
	case <-time.After(grace):
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, in := range p.incarnations {
		const afterKill = "mqsim: the process %s was killed, but its function never returned\n%s"
		switch {
		case in.goroutine == "":
		case !in.dead:
			p.c.t.Errorf("mqsim: the process %s did not return within %s after its context was canceled\n%s", p.name, grace, stackOf(in.goroutine))
		case len(p.c.schedule) > 0: // a real process would be gone, so this is no finding
			p.c.zombie = fmt.Sprintf(afterKill, p.name, stackOf(in.goroutine))
		default:
			p.c.t.Errorf(afterKill, p.name, stackOf(in.goroutine))
		}
	}
}

// heldDown reports whether a fault that has killed the process is still active.
func (p *process) heldDown() bool {
	state, _ := p.c.server.State() // after the session there are no faults
	return slices.ContainsFunc(state.Faults, func(f serve.Fault) bool {
		return slices.Contains(f.Hosts, p.name) && faults.KindOf(f.Action).EndsProcess
	})
}

// current returns the latest incarnation, or nil.
func (p *process) current() *incarnation {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.incarnations) == 0 {
		return nil
	}
	return p.incarnations[len(p.incarnations)-1]
}

func (p *process) kill() {
	if in := p.current(); in != nil {
		in.kill()
	}
}

// stop asks the process to shut down, and returns when it has, or has been killed for taking too long.
func (p *process) stop() {
	in := p.current()
	if in == nil {
		return
	}
	in.cancel(errStopped)
	select {
	case <-in.killed:
	case <-time.After(stopTimeout):
		if p.c.t.Context().Err() == nil {
			p.c.t.Logf("mqsim: %s is killed, because it did not shut down within %s", p.name, stopTimeout)
			in.kill()
		}
	}
}

// incarnation is one execution of a process, and its dialer.
type incarnation struct {
	*process
	cancel context.CancelCauseFunc
	killed chan struct{} // closed when it becomes dead

	// These are guarded by the process's mutex.
	conns     []net.Conn
	dead      bool
	goroutine string // that runs main; "" once it has returned
}

func (in *incarnation) run(ctx context.Context, exited chan<- error) {
	in.runsIn(goroutineID())
	defer in.runsIn("")
	var err error
	defer func() {
		if r := recover(); r != nil {
			in.c.t.Errorf("mqsim: %s panicked: %v\n%s", in.name, r, debug.Stack())
		}
		exited <- err
	}()
	err = in.main(ctx, in)
}

func (in *incarnation) runsIn(goroutine string) {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.goroutine = goroutine
}

// kill closes the connections before it cancels the context, so that no shutdown code reaches the cluster.
func (in *incarnation) kill() {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.dead {
		return
	}
	defer close(in.killed)
	for _, c := range in.conns {
		_ = c.Close() // the application may have closed it
	}
	in.conns, in.dead = nil, true
	in.cancel(errKilled)
}

func (in *incarnation) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	in.mu.Lock()
	dead := in.dead
	in.mu.Unlock()
	if dead {
		time.Sleep(time.Millisecond) // virtual time advances under a client that retries without a pause
		return nil, &net.OpError{Op: "dial", Net: network, Err: errKilled}
	}
	c, err := in.c.server.DialAs(ctx, in.name, network, address)
	if err != nil {
		return nil, err
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	in.conns = append(in.conns, c)
	if in.dead {
		_ = c.Close() // the process was killed meanwhile
	}
	return c, nil
}

func (in *incarnation) Dial(network, address string) (net.Conn, error) {
	return in.DialContext(context.Background(), network, address)
}
