package runner

import (
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// Live is a run whose clients are outside of its world: package serve lets them in. It has the servers, the topics and the
// faults of a scenario, but none of its producers and consumers. Whoever owns it lets time go on.
type Live struct {
	x    *execution
	opt  LiveOptions
	seen sim.Time // until when the series is kept
}

// LiveOptions say what is served, and how it is judged in the end.
type LiveOptions struct {
	Scenario *scenarios.Scenario
	System   string
	Seed     uint64
	Set      []string // as typed; the scenario was loaded with them
	// Bare leaves out the scenario's topics: clients make their own.
	Bare bool
	// Epoch is the wall clock of the world's hosts at its beginning, in milliseconds since 1970; 0: that of any run.
	Epoch int64
	// Again does to a world what the clients did to the first one, until Enough says yes: so the report learns why
	// something happened.
	Again func(*Live) error
	// Prepare, if set, is called with the cluster before it starts. Its error is one of the input.
	Prepare func(models.Cluster) error
	// Promises explain outcomes that external clients cause themselves. They follow those of the model.
	Promises []models.Promise
}

// Admitter is a Cluster that outside clients can use.
type Admitter interface {
	models.Cluster
	// Admit says, before Start, that they will come.
	Admit()
}

// openFor is for how long repeated faults of a scenario go on: a session has no length of its own.
const openFor = sim.Hour

// OpenLive makes the world and brings it to t = 0.
func OpenLive(opt LiveOptions) (*Live, error) {
	sys := opt.Scenario.System(opt.System)
	if sys == nil {
		return nil, &InputError{i18n.Errorf("%s has no system %s", opt.Scenario.Name, opt.System)}
	}
	sc, own := *opt.Scenario, *sys
	own.Streams, own.Expect, own.Served = slices.Clone(sys.Streams), nil, true
	for i := range own.Streams {
		own.Streams[i].Producers, own.Streams[i].Consumers, own.Streams[i].Backlog = nil, nil, 0
	}
	if opt.Bare {
		own.Streams = nil
	}
	sc.Systems, sc.Warmup = []*scenarios.System{&own}, 0
	opt.Scenario = &sc
	return openLive(opt, nil)
}

func openLive(opt LiveOptions, watch []sim.MsgID) (*Live, error) {
	sc, own := *opt.Scenario, *opt.Scenario.Systems[0]
	own.Streams = slices.Clone(own.Streams) // a cluster notes in them what clients it has had
	sc.Systems = []*scenarios.System{&own}
	x, err := prepare(manner{random: true, served: true}, &sc, &own, opt.Seed, "", watch)
	if err != nil {
		return nil, err
	}
	c, ok := x.cluster.(Admitter)
	if !ok {
		return nil, &InputError{i18n.Errorf("external clients cannot use %s yet", x.sys.Model)}
	}
	c.Admit()
	if opt.Prepare != nil {
		if err := opt.Prepare(c); err != nil {
			return nil, &InputError{err}
		}
	}
	if opt.Epoch > 0 {
		x.w.Epoch = opt.Epoch
	}
	l := &Live{x: x, opt: opt}
	x.live = l
	ready := x.setup()
	x.digests = append(x.digests, x.w.K.Digest())
	if !ready {
		return nil, i18n.Errorf("the cluster is not ready: %s", x.notReady)
	}
	x.origin = x.w.Now()
	x.recordPlacement()
	x.atStart = x.count()
	if m, ok := x.cluster.(models.Marker); ok {
		m.Mark()
	}
	x.inject.Schedule(x.origin, openFor)
	x.driver.StartClock() // no phases are drawn: recordings of earlier releases depend on the timers
	return l, nil
}

// World, Cluster and Faults are what the run consists of.
func (l *Live) World() *sim.World        { return l.x.w }
func (l *Live) Cluster() models.Cluster  { return l.x.cluster }
func (l *Live) Model() string            { return l.x.sys.Model }
func (l *Live) Faults() *faults.Injector { return l.x.inject }

// promises returns the additional lines of the guarantee table; none if l is nil, as in an ordinary run.
func (l *Live) promises() []models.Promise {
	if l == nil {
		return nil
	}
	return l.opt.Promises
}

// System returns the served system.
func (l *Live) System() *scenarios.System { return l.x.sys }

// Now is the time since t = 0.
func (l *Live) Now() sim.Time { return l.x.w.Now() - l.x.origin }

// Tick is the grid of a live run: clients reach its world at multiples of it, and time goes on in such steps, however often
// Run is called. Other steps would give the same events and another trace hash.
const Tick = 250 * sim.Microsecond

// Run lets the world go on until a multiple of Tick after t = 0.
func (l *Live) Run(until sim.Time) {
	for now := l.Now(); now < until; {
		next := l.Next()
		step := now + Tick
		if quiet := (next - 1) / Tick * Tick; quiet > now {
			step = min(quiet, until, l.seen+checker.Step)
		}
		l.x.w.K.Run(l.x.origin + step)
		now = step
		if now == l.seen+checker.Step {
			l.look()
		}
	}
}

// look keeps what the series show.
func (l *Live) look() {
	x := l.x
	l.seen += checker.Step
	x.digests = append(x.digests, x.w.K.Digest())
	x.sampler.Sample()
	if c, ok := x.cluster.(models.Replicated); ok {
		x.behind = append(x.behind, c.Behind())
	}
}

// Next is when something happens next, if nobody does anything.
func (l *Live) Next() sim.Time {
	at, ok := l.x.w.K.Next()
	if !ok {
		return workload.Never
	}
	return at - l.x.origin
}

// Enough says that a run that repeats another has shown what was asked of it.
func (l *Live) Enough() bool { return l.x.complete() }

// TraceHash identifies all that has happened.
func (l *Live) TraceHash() string { return l.x.hash() }

// Account is what the clients' side says in the end.
type Account interface {
	// History is what applications sent, were told and received.
	History() *workload.History
	// Audit enters what a fresh reader would be given.
	Audit(h *workload.History)
	// Fate is the message whose biography a message shares.
	Fate(id sim.MsgID) sim.MsgID
}

// Judge ends the run: the cluster is healed, and what happened to the clients until the instant span is judged as in any run.
// A client that never returned after a fault is down until now, so in that case the span lasts until now.
func (l *Live) Judge(a Account, span sim.Time) (*result.File, error) {
	x := l.x
	x.load.Duration = max(span, sim.Millisecond)
	x.atEnd = x.count()
	x.ended = x.w.Now()
	x.heal()
	x.fate = a.Fate
	h := a.History()
	if len(h.Consumers) > 1<<16 { // workload.Delivery.Consumer has 16 bits
		return nil, &InputError{i18n.Errorf("the session has %d combinations of client, group and topic; a report can have at most 65,536", len(h.Consumers))}
	}
	if h.HasAbsentClient() {
		x.load.Duration = x.ended - x.origin
	}
	x.driver.Replace(h)
	x.driver.Finish()
	x.inject.Finish()
	x.meet()
	a.Audit(h)
	x.lost = h.Lost()
	j := job{sc: x.sc, sys: x.sys, seed: x.seed, group: &group{to: 1}}
	out, err := x.judge()
	if err != nil {
		return nil, err
	}
	done := []*judged{out}
	check([]job{j}, done)
	out.forget()
	return collect(Options{Scenarios: []*scenarios.Scenario{x.sc}, Systems: []string{x.sys.Name}, Set: l.opt.Set}, []job{j}, done), nil
}

// repeat is execution.again for a run with outside clients.
func (l *Live) repeat(lost []sim.MsgID, until sim.Time) (y *execution, same bool, err error) {
	again, err := openLive(l.opt, lost)
	if err != nil {
		return nil, false, err
	}
	y = again.x
	y.repeats, y.until, y.open = true, until, lost
	y.driver.Replace(l.x.driver.History())
	y.observer = y.newObserver()
	if err := l.opt.Again(again); err != nil {
		return nil, false, err
	}
	if !y.complete() { // what became of some message shows only after the session
		y.heal()
	}
	n := len(y.digests)
	return y, n <= len(l.x.digests) && y.digests[n-1] == l.x.digests[n-1], nil
}

// meet adds the partitions that clients have created to the placement. Events tell who led them.
func (x *execution) meet() {
	for _, p := range x.driver.History().Parts() {
		x.place(p.Name, func() *sim.Host { return nil })
	}
}

// heal ends all faults and gives the cluster time to converge.
func (x *execution) heal() {
	x.inject.Heal()
	x.driver.EndLoad()
	x.settle()
	x.digests = append(x.digests, x.w.K.Digest())
}
