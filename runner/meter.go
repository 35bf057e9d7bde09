package runner

import (
	"sync"
	"time"
)

// A Meter measures how far the current stage of a Run has come: the runs, their other seeds, or the trials of fixes. It
// follows the load of each run. What comes after that, the drain, the checker and the explanations with their replays, takes
// from no time to longer than the load, and is not predicted. The zero value is ready, and it may be read from any goroutine.
type Meter struct {
	mu       sync.Mutex
	waiting  float64 // work of the tasks that have not begun
	running  map[*task]bool
	finished float64       // work
	took     time.Duration // by the finished tasks
	tasks    int
	hasBound bool // the work of some task is only an upper bound, so it cannot be weighed against the others
}

// task is one run. Work is counted in seconds of estimated CPU time, of which only the proportions matter.
type task struct {
	meter         *Meter
	began, moved  time.Time // moved: when it last advanced
	pass          float64   // the work of simulating the load once
	planned, done float64
	checking      bool // a pass is over, and no other has begun
}

// briefCheck is how long a check may take before Checking reports it, so that many short runs give a steady reading.
const briefCheck = time.Second

// stage begins a new count, without tasks.
func (m *Meter) stage() {
	if m != nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.waiting, m.running, m.finished, m.took = 0, map[*task]bool{}, 0, 0
		m.tasks, m.hasBound = 0, false
	}
}

// plan announces a run with its estimate, for some passes through its load. A nil meter gives a nil task, which
// measures nothing.
func (m *Meter) plan(e Estimate, passes float64) *task {
	if m == nil {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	work := e.Time.Seconds()
	m.waiting += work
	m.tasks++
	m.hasBound = m.hasBound || e.isBound
	return &task{meter: m, pass: work / passes, planned: work}
}

// change calls do under the lock of the meter, if there is one.
func (t *task) change(do func(m *Meter)) {
	if t != nil {
		t.meter.mu.Lock()
		defer t.meter.mu.Unlock()
		do(t.meter)
	}
}

func (t *task) begin() {
	t.change(func(m *Meter) { m.waiting, m.running[t], t.began = m.waiting-t.planned, true, time.Now() })
}

// advance notes that a share of the load was simulated.
func (t *task) advance(share float64) {
	t.change(func(*Meter) { t.done, t.moved, t.checking = t.done+share*t.pass, time.Now(), false })
}

func (t *task) endLoad() { t.change(func(*Meter) { t.checking = true }) }

func (t *task) end() {
	t.change(func(m *Meter) {
		delete(m.running, t)
		m.finished, m.took = m.finished+t.done, m.took+time.Since(t.began)
	})
}

// Checking reports whether all runs that are going on have been past their load for a while. The time left is then unknown.
func (m *Meter) Checking() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	for t := range m.running { //mqsim:unordered any one decides
		if !t.checking || time.Since(t.moved) < briefCheck {
			return false
		}
	}
	return len(m.running) > 0
}

// Read returns the share of the stage's known work that is done, and the time that the rest takes at the speed so far.
// ok is false while there is no speed to go by, and if the tasks cannot be weighed. The trials of fixes become known only one after the other.
func (m *Meter) Read() (share float64, left time.Duration, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	done, took := m.finished, m.took.Seconds()
	unpaced := m.waiting // work without a speed of its own
	var open, sum, longest float64
	for t := range m.running { //mqsim:unordered they are added up
		if t.done == 0 {
			unpaced += t.planned
			continue
		}
		spent, rest := t.moved.Sub(t.began).Seconds(), max(0, t.planned-t.done)
		done, took, open = done+t.done, took+spent, open+rest
		sum, longest = sum+rest*spent/t.done, max(longest, rest*spent/t.done)
	}
	cannotWeigh := m.hasBound && m.tasks > 1
	if done == 0 || len(m.running) == 0 || cannotWeigh {
		return 0, 0, false
	}
	seconds := max(longest, (sum+unpaced*took/done)/float64(len(m.running))) // one run uses one core
	return done / (done + open + unpaced), time.Duration(seconds * float64(time.Second)), true
}
