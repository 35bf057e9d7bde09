package checker

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// canFail refuses checks whose answer does not depend on the run: `lost >= 0` would only look like a
// test.
func (e Expectation) canFail() error {
	if e.Right != nil {
		return e.canFailAgainst(*e.Right)
	}
	m := e.Left.Metric
	if m.OwnUnit {
		return nil // its range is the model's business
	}
	// A span that is null counts as endless: it passes lower bounds and fails upper ones.
	endless := m.Null && m.Unit == "s"
	top, bounded := m.Top, m.Top != result.Never
	below, above := e.Low < 0, bounded && e.Low > top
	always, never := false, false
	switch e.Op {
	case Equal:
		never = below || above
	case NotEqual:
		always = below || above
	case Less:
		always, never = above && !endless, e.Low <= 0
	case LessEqual:
		always, never = bounded && e.Low >= top && !endless, below
	case Greater:
		always, never = below, bounded && e.Low >= top && !endless
	case GreaterEqual:
		always, never = e.Low <= 0, above && !endless
	case In:
		always, never = e.Low <= 0 && bounded && e.High >= top && !endless, e.High < 0 || above
	}
	return e.vacuous(always, never)
}

// within are the metrics that count a part of what another one counts, by their definitions.
var within = map[string]string{"acked": "attempted", "rejected": "attempted", "unknown": "attempted", "lost": "acked", "skipped": "acked",
	"stranded": "lost", "late": "delivered", "replication_bytes": "network_bytes", "cross_zone_bytes": "network_bytes", "kept_throughput": "throughput"}

func isWithin(part, whole Ref) bool {
	for name := within[part.Metric.Name]; name != ""; name = within[name] {
		if name == whole.Metric.Name {
			return whole.Part == ""
		}
	}
	return false
}

// canFailAgainst looks for a metric compared with itself or with the whole of which it is a part.
func (e Expectation) canFailAgainst(r Ref) error {
	l := e.Left
	if r.System != "" || e.Factor != one || l.Scope != r.Scope {
		return nil
	}
	if l.Metric.Name != r.Metric.Name {
		below, above := isWithin(l, r), isWithin(r, l)
		return e.vacuous(below && e.Op == LessEqual || above && e.Op == GreaterEqual, below && e.Op == Greater || above && e.Op == Less)
	}
	same, part, whole := l.Part == r.Part, l.Part != "" && r.Part == "", l.Part == "" && r.Part != ""
	always := same && (e.Op == Equal || e.Op == LessEqual || e.Op == GreaterEqual) || part && e.Op == LessEqual || whole && e.Op == GreaterEqual
	never := same && (e.Op == NotEqual || e.Op == Less || e.Op == Greater) || part && e.Op == Greater || whole && e.Op == Less
	return e.vacuous(always, never)
}

func (e Expectation) vacuous(always, never bool) error {
	switch {
	case always:
		return i18n.Errorf("%q: this check can never fail", e.Check)
	case never:
		return i18n.Errorf("%q: this check can never pass", e.Check)
	}
	return nil
}

// lookupFunc finds the value of a metric in the phases of a check. The text says why there is none; it
// is empty for a metric that the model does not have.
type lookupFunc func(r Ref, during, after string) (v result.Number, ok bool, why i18n.Text)

// checkResult is the answer to one check.
type checkResult struct {
	pass    bool
	skipped bool      // stands under `all:` and the model has no such metric
	actual  i18n.Text // what was seen; only a sentence has a translation
}

// eval answers the check.
func (e Expectation) eval(lookup lookupFunc) checkResult {
	left, ok, why := lookup(e.Left, e.During, e.After)
	if !ok {
		return e.absent(e.Left, why)
	}
	unit := e.Left.Metric.Unit
	out := checkResult{actual: i18n.Raw(showValue(left, unit))}
	low := e.Low
	if e.Right != nil {
		right, ok, why := lookup(*e.Right, e.During, e.After)
		if !ok {
			return e.absent(*e.Right, why)
		}
		out.actual.En += ", " + e.Right.String() + " " + showValue(right, unit)
		if low = right; right != result.Never {
			low = product(e.Factor, right)
		}
	}
	out.pass = e.compare(left, low)
	return out
}

func (e Expectation) absent(r Ref, why i18n.Text) checkResult {
	if why.IsZero() {
		if e.All {
			return checkResult{pass: true, skipped: true}
		}
		why = i18n.Textf("this system has no metric %s", r.Name())
	}
	return checkResult{actual: why}
}

// compare treats null as endless where it is a span of time (an outage that did not end is longer
// than any that did) and as no value elsewhere: then no comparison holds.
func (e Expectation) compare(v, low result.Number) bool {
	if v == result.Never || low == result.Never {
		if e.Left.Metric.Unit != "s" && !e.Left.Metric.OwnUnit {
			return false
		}
		if v == result.Never { // null fails every upper bound
			return e.Op == Greater && low != result.Never || e.Op == GreaterEqual || e.Op == NotEqual && low != result.Never
		}
	}
	d := v.Cmp(low)
	switch e.Op {
	case Equal:
		return d == 0
	case NotEqual:
		return d != 0
	case Less:
		return d < 0
	case LessEqual:
		return d <= 0
	case Greater:
		return d > 0
	case GreaterEqual:
		return d >= 0
	}
	return d >= 0 && v.Cmp(e.High) <= 0
}
