// Package realrun plays a scenario on real processes.
//
// It has no applications, fault schedule or checker of its own. A simulated world follows the wall clock, with the
// simulation's workload.Driver and faults.Injector in it. Each of its programs is a shadow of a real process: what the
// injector does to the shadow is done to the process, and what the process reports goes to the application. Both kinds of
// run therefore read a scenario in the same way, and leave the same kind of history.
//
// RocketMQ's clients start with the load, so every real run has the same phase of their 30 s timers, whereas the seeds vary it.
package realrun

import (
	"cmp"
	"errors"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

const (
	setupLimit  = 5 * sim.Minute // for each step
	settleLimit = sim.Minute
	// tick is the longest time between two looks at a condition.
	tick = 100 * sim.Millisecond
)

// run is one system on real processes. It is the models.Cluster of the driver and the injector.
type run struct {
	// The simulated cluster answers only for names and numbers of partitions, statuses and the delays that settings imply.
	models.Cluster
	models.Pacer

	scenario *scenarios.Scenario
	spec     *product.Cluster
	machine  Machine
	progress func(i18n.Text)

	world    *sim.World
	driver   *workload.Driver
	injector *faults.Injector
	servers  []*sim.Host
	operator operator
	final    finalRead

	finalSends *workload.FinalSends
	producers  []*client // all their incarnations

	consumers []*client                   // all their incarnations
	heard     map[reading]bool            // has had a delivery, since probe last cleared this
	access    map[reading]workload.Access // see watchReads
	watched   sim.Time
	preloaded map[string]*process // the JVMs of the consumers that start late, by host
	// subscribed is when all RocketMQ consumers have sent a second heartbeat. A broker that missed the first rejects their pulls until then.
	subscribed sim.Time

	processes []*process // by their number, less one
	cuts      map[sandbox.Link]bool
	off       map[*sim.Host]bool
	changed   bool     // the world has emitted an event since the last call of mirror
	origin    sim.Time // the start of the load; 0 before it
	ended     sim.Time // the end of the drain
	err       error    // ends the run
	out       Outcome
}

// Run plays a scenario on a cluster and checks the history. An error means that there is nothing to check.
func Run(sc *scenarios.Scenario, spec *product.Cluster, m Machine, progress func(i18n.Text)) (*Outcome, error) {
	sys := spec.System
	r := &run{Cluster: spec.Cluster, Pacer: spec.Cluster.(models.Pacer), scenario: sc, spec: spec, machine: m, progress: progress,
		world: sim.NewWorld(sc.Seed, sc.Hardware.NetSpec()), cuts: map[sandbox.Link]bool{}, off: map[*sim.Host]bool{},
		heard: map[reading]bool{}, access: map[reading]workload.Access{}, preloaded: map[string]*process{}}
	r.world.OnEmit(func(sim.DomainEvent) { r.changed = true })
	r.installServers()
	load := sc.Workload(sys)
	r.driver = workload.NewDriver(r.world, r, sc.Config(sys), &load)
	r.driver.History().KeepDetails()
	r.injector = faults.New(r.world, r, sys.System, sc.Faults, slices.Concat(sc.Setup, sc.Operations))
	r.injector.Rate, r.driver.HeldDown = r.driver.SetRate, r.injector.HoldsDown
	for _, phase := range []func(){r.startServers, r.createStreams, r.startClients, r.playLoad, r.drain, r.readAll} {
		phase()
		if r.err != nil {
			return nil, r.err
		}
	}
	r.finalSends.Record()
	r.check()
	return &r.out, nil
}

func (r *run) fail(err error) { r.err = cmp.Or(r.err, err) }

// await lets time pass until a condition holds, and reports whether it did within the limit.
func (r *run) await(limit sim.Time, done func() bool) bool {
	for end := r.world.Now() + limit; r.err == nil; {
		r.mirror()
		if done() {
			return true
		}
		if r.world.Now() >= end {
			break
		}
		deadline := min(end, r.world.Now()+tick)
		if next, ok := r.world.K.Next(); ok {
			deadline = min(deadline, next)
		}
		r.step(deadline)
		r.watchReads()
	}
	return false
}

// step advances the world to the next event of a process, or to the deadline.
func (r *run) step(deadline sim.Time) {
	e, err := r.machine.Next(deadline)
	if e.Failure != "" {
		err = errors.New(e.Failure)
	}
	if err != nil {
		r.fail(err)
		return
	}
	r.world.K.Run(e.At)
	if e.Process > 0 {
		r.processes[e.Process-1].handle(e.Event)
	}
}

func (r *run) sleep(d sim.Time) { r.await(d, func() bool { return false }) }

// require waits for a step of the setup, and ends the run if it is not completed.
func (r *run) require(status func() (bool, i18n.Text)) {
	var why i18n.Text
	if !r.await(setupLimit, func() (ok bool) { ok, why = status(); return ok }) {
		r.fail(i18n.Errorf("after %s of setup: %s", setupLimit, why))
	}
}

func (r *run) createStreams() {
	r.progress(i18n.T("creating topics and queues"))
	r.startOperator()
	for _, m := range r.spec.Setup {
		answered := false
		r.operator.call(m, func(failure string) {
			answered = true
			if failure != "" {
				r.fail(i18n.Errorf("the setup operation %s failed: %s", m.Verb, failure))
			}
		})
		r.require(func() (bool, i18n.Text) {
			return answered, i18n.Textf("the setup operation %s has not completed", m.Verb)
		})
	}
	r.operator.invalidate()
	r.require(func() (bool, i18n.Text) { return r.settled(), i18n.T("the replicas are not in sync") })
	r.machine.Do(sandbox.Request{Flush: true}) // a cluster and its topics are older than any page cache
}

func (r *run) startClients() {
	r.progress(i18n.T("starting the clients"))
	r.preloadConsumers()
	r.driver.StartBacklogs()
	r.require(r.driver.BacklogStatus)
	if r.driver.History().Resent {
		r.out.Doubts = append(r.out.Doubts, i18n.T("a part of the backlog had to be sent again, which can count as duplicates"))
	}
	setup := r.injector.Setup()
	setup.Start()
	r.require(setup.Status)
	r.driver.StartClients()
	r.require(r.driver.ClientStatus)
	r.awaitConsumers()
}

func (r *run) playLoad() {
	r.origin, r.out.Roles = r.world.Now(), r.operator.leaders()
	r.machine.Strain()
	r.injector.Schedule(r.origin, r.scenario.Duration)
	r.driver.StartLoad()
	for left := r.scenario.Duration; left > 0 && r.err == nil; left -= 10 * sim.Second {
		r.progress(i18n.Textf("playing the load, %s to go", left))
		r.sleep(min(left, 10*sim.Second))
	}
	r.out.Strain = r.machine.Strain()
	r.out.Doubts = append(r.out.Doubts, r.out.Strain.Overload()...)
	r.injector.Heal()
	r.driver.EndLoad()
}

// drain has the rules of a simulated run: it ends when everything has arrived, or after the quiet time. If a server is
// still booting, the quiet time must pass after its return in any case. It also outlasts a new RocketMQ consumer's heartbeat.
func (r *run) drain() {
	rules := r.scenario.Drain
	r.progress(i18n.Textf("waiting for the clients to finish, or to be idle for %s", rules.Quiet))
	late, back := r.booting(), sim.Time(0)
	r.await(rules.Limit, func() bool {
		if late && r.booting() {
			back = r.world.Now()
		}
		idle := r.world.Now() >= max(max(back, r.driver.LastAnswer())+rules.Quiet, r.subscribed)
		return idle || (!late && r.driver.Drained() && !r.driver.Processing())
	})
	r.ended = r.world.Now()
	r.operator.invalidate()
	r.await(setupLimit, func() bool {
		return !r.booting() && !slices.ContainsFunc(r.injector.Windows, func(w *faults.Window) bool { return w.Operation && !w.Answered })
	})
	r.await(settleLimit, r.settled) // if it does not settle, the final read shows whether that matters
	r.sendFinal()
	r.driver.Finish()
	r.injector.Finish()
}
