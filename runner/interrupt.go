package runner

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/result"
)

// grace is how long runs have to end when the context does. The kernels need some milliseconds; what scans disks or judges a
// long history may need more, and is left behind.
var grace = 700 * time.Millisecond

// errStopped says that a repetition was ended before its time.
var errStopped = errors.New("stopped")

// stopOf is a context in the form in which a world asks for its end.
func stopOf(ctx context.Context) func() bool { return func() bool { return ctx.Err() != nil } }

// unsettled are metrics that only the end of a run decides: until then every message that is under way would count.
var unsettled = []string{"lost", "stranded", "skipped", "violations", "problems", "rpo", "loss_window"}

// interrupted is what is known of a run that was ended before its time: what applications were told until then. To measure a
// long history takes a while; the little that is known without goes to first.
func (x *execution) interrupted(first func(*judged)) *judged {
	defer x.release()
	at := x.w.Now() - x.origin
	x.ended = max(x.ended, x.w.Now())
	why := i18n.T("interrupted before the load began")
	if begun := x.atStart.meters != nil; begun {
		h, sent := x.driver.History(), 0
		for p := range h.Producers {
			sent += len(h.Sends(p))
		}
		why = i18n.Textf("interrupted, so the results are incomplete: the load ran for %s s of %s s, and %d of %d sends received a response",
			result.Seconds(int64(min(at, x.load.Duration))).Fixed(1), result.Seconds(int64(x.load.Duration)), sent-h.Open(), sent)
	}
	little := &judged{res: x.result(), cut: true}
	little.res.Verdict = result.Invalid
	little.res.SetInvalid(why)
	little.res.Window = [2]result.Number{0, result.Seconds(int64(x.load.Duration))}
	first(little)

	x.driver.Finish()
	x.inject.Finish()
	if x.atEnd.meters == nil {
		x.atEnd = x.count()
	}
	in := x.input()
	in.Interrupted = true
	if at <= in.Warmup {
		in.Warmup = 0
	}
	in.Duration = min(in.Duration, max(at, checker.Step)) // rates are a share of what has passed
	in.Causes = make([]string, len(x.driver.History().Lost()))
	res := x.result()
	checker.Judge(in).Fill(res)
	for _, name := range res.Metrics.Names() {
		if whole, _, _ := strings.Cut(name, "."); slices.Contains(unsettled, whole) {
			delete(res.Metrics, name)
		}
	}
	res.Phases, res.Losses, res.Anomalies, res.Flow = nil, nil, nil, nil
	res.Ledger, res.Harms = nil, nil
	res.Verdict = result.Invalid
	res.SetInvalid(why)
	return &judged{res: res, cut: true}
}

// complete counts the runs that came to their end.
func (p *pool) complete() (n int) {
	for _, d := range p.done {
		if d != nil && !d.cut && !d.short {
			n++
		}
	}
	return n
}

// known is what there is of interrupted runs.
func (p *pool) known() *result.File {
	for _, j := range p.jobs {
		if g := j.group; g.open > 0 {
			check(p.jobs[g.from:g.to], p.done[g.from:g.to])
			g.open = 0
		}
	}
	for _, d := range p.done {
		if d != nil {
			d.forget()
		}
	}
	return collect(p.opt, p.jobs, p.done)
}
