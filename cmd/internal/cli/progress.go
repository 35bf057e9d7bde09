package cli

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/limits"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// When progress is first shown, and how often after that. Most commands are done before, and show nothing.
const (
	firstDraw, drawEvery = 300 * time.Millisecond, 200 * time.Millisecond
	firstLog, logEvery   = 10 * time.Second, 30 * time.Second
	// worthAnEstimate is how long a command has to run before it says how much time is left.
	worthAnEstimate = 2 * time.Second
)

// progress shows how far a command has come. A terminal gets one line that is redrawn and taken away at the end, and a log
// gets a new line now and then.
type progress struct {
	w        io.Writer
	terminal bool
	lang     string
	started  time.Time
	meter    runner.Meter

	mu          sync.Mutex
	timer       *time.Timer // nil: nothing is shown, or not any more
	drawn       bool
	done, total int
	name        string
	timeLeft    func(percent int, left i18n.Text) i18n.Text // words a reading of the meter
}

// startProgress begins to show progress on standard error, unless the command is to be quiet.
func (a *app) startProgress(quiet bool) *progress {
	p := &progress{w: a.err, terminal: a.errTerminal, lang: a.errLang, started: time.Now(), timeLeft: timeToEnd}
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case quiet:
	case a.errTerminal:
		p.timer = time.AfterFunc(firstDraw, p.show)
	case a.errLog:
		p.timer = time.AfterFunc(firstLog, p.show)
	}
	return p
}

func timeToEnd(percent int, left i18n.Text) i18n.Text {
	return i18n.Textf("%d%%, about %s left", percent, left)
}

// timeOfTrials has no percentage: how many trials a search needs is known only at its end.
func timeOfTrials(_ int, left i18n.Text) i18n.Text { return i18n.Textf("at least %s left", left) }

// update may be called from several goroutines; an older count does not replace a newer one.
func (p *progress) update(done, total int, name string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if done >= p.done {
		p.done, p.total, p.name = done, total, name
	}
}

func (p *progress) show() {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.timer == nil:
	case p.terminal:
		const width = 79 // a line that wraps cannot be redrawn
		_, _ = fmt.Fprint(p.w, "\r\x1b[K", layout.Wrap(p.line(), width)[0])
		p.drawn = true
		p.timer.Reset(drawEvery)
	default:
		_, _ = fmt.Fprintln(p.w, "mqsim:", p.line())
		p.timer.Reset(logEvery)
	}
}

func (p *progress) line() string {
	parts := []string{"[...]"}
	if p.total > 0 {
		parts[0] = fmt.Sprintf("[%d/%d]", p.done, p.total)
	}
	if p.name != "" {
		parts = append(parts, result.Plain(p.name))
	}
	switch share, left, ok := p.meter.Read(); {
	case p.meter.Checking():
		parts = append(parts, "("+i18n.Sprintf(p.lang, "the load has ended; analysing the run")+")")
	case ok && time.Since(p.started) >= worthAnEstimate:
		parts = append(parts, "("+p.timeLeft(min(99, int(100*share)), limits.RoughTime(left)).In(p.lang)+")")
	}
	return strings.Join(parts, " ")
}

// restart clears the line, lets the caller write to the terminal, and begins a new count.
func (p *progress) restart(timeLeft func(int, i18n.Text) i18n.Text, write func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.clear()
	write()
	p.done, p.timeLeft = 0, timeLeft
}

// end clears the line.
func (p *progress) end() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.timer != nil {
		p.timer.Stop()
		p.timer = nil
	}
	p.clear()
}

func (p *progress) clear() {
	if p.drawn {
		_, _ = fmt.Fprint(p.w, "\r\x1b[K")
		p.drawn = false
	}
}
