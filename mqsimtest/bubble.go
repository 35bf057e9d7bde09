package mqsimtest

import (
	"fmt"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// The watchdog looks at a bubble's clock every watchdogTick of wall time. It gives up on a clock that has not advanced
// for blockedTicks while no goroutine could run, or for busyTicks in any case.
const (
	watchdogTick = 250 * time.Millisecond
	blockedTicks = 8
	busyTicks    = 120
)

// checkMutexWaits is nil without the build tag mqsim_mutex. With it, it reports whether the tag has its effect.
var checkMutexWaits func() error

// oneBubble keeps parallel tests from running at once under that tag: a bubble's clock would race ahead while it waits
// for a global mutex that another one holds.
var oneBubble sync.Mutex

// inBubble runs main in a synctest bubble, apart from other bubbles. first says that code outside a bubble may have run
// since the last one. The results are those of watchBubble.
func inBubble(outer testing.TB, first bool, main func()) (leaked string, err error) {
	if checkMutexWaits != nil {
		if err := checkMutexWaits(); err != nil {
			return "", err
		}
		oneBubble.Lock()
		defer oneBubble.Unlock()
	}
	if first {
		emptyPools()
	}
	defer emptyPools()
	return watchBubble(outer, main)
}

// emptyPools drops the contents of every sync.Pool, which takes two collections. To use a pooled channel or timer
// outside the bubble that made it is a fatal error.
func emptyPools() {
	runtime.GC()
	runtime.GC()
}

// watchBubble runs main in a synctest bubble. leaked is the bubble's number if goroutines remained when main had
// returned. If the bubble's clock stops, watchBubble abandons the bubble and returns a stoppedClock.
func watchBubble(outer testing.TB, main func()) (leaked string, err error) {
	t, ok := outer.(*testing.T)
	if !ok {
		t = new(testing.T) // for benchmarks: synctest needs a T, to which nothing is reported
	}
	var id atomic.Pointer[string]
	var beats atomic.Int64
	done := make(chan any, 1)
	go func() {
		defer func() { done <- recover() }()
		synctest.Test(t, func(*testing.T) {
			id.Store(&parseStacks(debug.Stack())[0].bubble)
			var beat *time.Timer
			beat = time.AfterFunc(watchdogTick, func() {
				beats.Add(1)
				beat.Reset(watchdogTick)
			})
			main()
			beat.Stop()
			time.Sleep(5 * time.Minute) // the clock stops when this function returns, and libraries' timers may be left
		})
	}()
	ticker := time.NewTicker(watchdogTick)
	defer ticker.Stop()
	for last, still, blocked := int64(0), 0, 0; ; {
		select {
		case r := <-done:
			return bubbleEnded(r, id.Load())
		case <-ticker.C:
		}
		if now := beats.Load(); now != last || id.Load() == nil {
			last, still, blocked = now, 0, 0
			continue
		}
		still++
		if still < blockedTicks/2 {
			continue
		}
		awake := slices.DeleteFunc(allGoroutines(), func(g goroutine) bool { return g.bubble != *id.Load() || g.durable() })
		blocked++
		if len(awake) == 0 || slices.ContainsFunc(awake, goroutine.active) {
			blocked = 0
		}
		if blocked >= blockedTicks/2 || still >= busyTicks {
			return "", stoppedClock(awake)
		}
	}
}

// bubbleEnded returns the results of watchBubble, given what synctest.Test has panicked with.
func bubbleEnded(panicked any, id *string) (leaked string, err error) {
	switch {
	case panicked == nil:
		return "", nil
	case strings.HasPrefix(fmt.Sprint(panicked), "deadlock: main bubble goroutine has exited"):
		return *id, nil
	}
	return "", fmt.Errorf("%v", panicked)
}

// stoppedClock is the error of a bubble whose clock these goroutines keep from advancing.
type stoppedClock []goroutine

func (awake stoppedClock) Error() string {
	var b strings.Builder
	b.WriteString("virtual time has stopped. It advances only while every goroutine waits for a timer, a channel, " +
		"a sync.Cond, a sync.WaitGroup or a connection of the cluster, and these do not:\n")
	var remedies []string
	for i, g := range awake {
		if i < 3 {
			b.WriteString("\n" + g.String())
		}
		if remedy := g.remedy(); !slices.Contains(remedies, remedy) {
			remedies = append(remedies, remedy)
		}
	}
	return b.String() + "\n" + strings.Join(remedies, "\n")
}

// goroutine is an entry of a stack dump.
type goroutine struct {
	id, state, bubble string
	frames            []frame
	creator           frame // its go statement
}

type frame struct{ function, position string }

var stackHeader = regexp.MustCompile(`^goroutine (\d+) .*?\[([^,\]]+)(?:.*?synctest bubble (\d+))?`)

func parseStacks(dump []byte) (all []goroutine) {
	for text := range strings.SplitSeq(string(dump), "\n\n") {
		lines := strings.Split(text, "\n")
		m := stackHeader.FindStringSubmatch(lines[0])
		if m == nil {
			continue
		}
		g := goroutine{id: m[1], state: m[2], bubble: m[3]}
		for i := 2; i < len(lines); i++ {
			position, _, _ := strings.Cut(strings.TrimSpace(lines[i]), " +0x")
			if creator, ok := strings.CutPrefix(lines[i-1], "created by "); ok {
				function, _, _ := strings.Cut(creator, " ")
				g.creator = frame{function, position}
			} else if call := strings.LastIndexByte(lines[i-1], '('); call > 0 && strings.HasPrefix(lines[i], "\t") {
				g.frames = append(g.frames, frame{lines[i-1][:call], position})
			}
		}
		all = append(all, g)
	}
	return all
}

func allGoroutines() []goroutine {
	for size := 1 << 20; ; size *= 4 {
		buf := make([]byte, size)
		if n := runtime.Stack(buf, true); n < size {
			return parseStacks(buf[:n])
		}
	}
}

func goroutineID() string { return parseStacks(debug.Stack())[0].id }

// stackOf returns the stack of a goroutine, or "" if it has ended.
func stackOf(id string) string {
	for _, g := range allGoroutines() {
		if g.id == id {
			return g.String()
		}
	}
	return ""
}

// durable reports whether the goroutine lets its bubble's clock advance.
func (g goroutine) durable() bool { return strings.Contains(g.state, "(durable)") }

// active reports whether the goroutine is computing rather than blocked.
func (g goroutine) active() bool {
	return !strings.HasPrefix(g.state, "sync.") && !strings.HasPrefix(g.state, "chan ") &&
		!strings.HasPrefix(g.state, "select") && g.state != "IO wait"
}

func (g goroutine) waitsForMutex() bool { return strings.Contains(g.state, "Mutex") }

func (g goroutine) calls(prefix string) bool {
	return slices.ContainsFunc(g.frames, func(f frame) bool { return strings.HasPrefix(f.function, prefix) })
}

// remedy says what to do about a goroutine that stops the clock.
func (g goroutine) remedy() string {
	const realTime = "run the test with Config.RealTime"
	switch {
	case g.waitsForMutex():
		return "The holder of the mutex is waiting for time to pass. The build tag mqsim_mutex allows that."
	case g.calls("github.com/rcrowley/go-metrics."):
		return "go-metrics, which sarama uses, has a global ticker. Set metrics.UseNilMetrics = true in an init function of the test."
	case g.state == "IO wait":
		return "A real socket is in use. Connect through Cluster.DialContext and replace other services with fakes, or " + realTime + "."
	case g.active():
		return "A loop never blocks. Make it wait between attempts."
	}
	return "The channel or WaitGroup was created outside the test function. Create clients and shared state inside it."
}

// String returns the goroutine's state and its innermost calls outside the runtime and mqsim.
func (g goroutine) String() string {
	s, shown := fmt.Sprintf("goroutine %s [%s]:\n", g.id, g.state), 0
	for _, f := range g.frames {
		if !isInfrastructure(f.function) && shown < 6 {
			s += fmt.Sprintf("    %s\n        %s\n", f.function, f.position)
			shown++
		}
	}
	return s
}
