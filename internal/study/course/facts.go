package course

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// fact is a number of a run that a lesson can quote in braces, or compare in a condition. The names are
//
//	SYSTEM.METRIC, SYSTEM.PHASE.METRIC   a metric of the run, or of a phase such as steady
//	SYSTEM.saturated.HOST.KIND           the utilization of the resource that limits throughput
//	VIEW.NUMBER.*, SYSTEM.message.*      of a followed message; see addViews
//	SYSTEM.log.*, SYSTEM.lookup.*        of the lesson's files; see addFiles
//	SYSTEM.overtaken and others          of its first view; see addTallies
//	since-fault                          in a stop, the time since its system's latest fault
type fact struct {
	value result.Number
	unit  result.Unit
}

// text returns the fact rounded, and with its unit.
func (f fact) text() i18n.Text {
	whole := i18n.Number(int64((f.value + result.Int(1)/2) / result.Int(1)))
	switch f.unit {
	case result.UnitSeconds:
		if f.value > 0 && f.value < result.Int(1) {
			return i18n.Textf("%s ms", (f.value * 1000).Fixed(0))
		}
		return i18n.Textf("%s s", strings.TrimSuffix(f.value.Fixed(1), ".0"))
	case result.UnitRate:
		return i18n.Textf("%s messages/s", whole)
	case result.UnitPercent:
		return i18n.Raw(whole + "%")
	}
	return i18n.Raw(whole)
}

func (r *resolver) addMetrics(res *result.Result) {
	add := func(prefix string, metrics result.Metrics) {
		for _, name := range metrics.Names() {
			m, _ := result.LookupMetric(name)
			r.facts[prefix+"."+name] = fact{metrics[name], m.Unit}
		}
	}
	add(res.System, res.Metrics)
	for _, phase := range res.Phases.Names() {
		add(res.System+"."+phase, res.Phases[phase])
	}
	if l := res.Limit; l != nil {
		r.facts[res.System+".saturated."+l.Host+"."+string(l.Kind)] = fact{l.Utilization, result.UnitPercent}
	}
}

func (r *resolver) addFiles(res *result.Result) error {
	if r.lesson.Files == "" {
		return nil
	}
	p, err := readPartition(res)
	if err != nil {
		return err
	}
	count := func(name string, n int64) { r.facts[res.System+"."+name] = fact{value: result.Int(n)} }
	count("log.start", p.segments[0].Base)
	count("log.segments", int64(len(p.segments)))
	if r.lesson.script.Offset == 0 {
		s := p.storage()
		r.storage = append(r.storage, s)
		count("log.batches", s.Batches)
		count("log.per-batch", s.Messages/s.Batches)
		return nil
	}
	l, err := p.lookUp(r.lesson.script.Offset)
	if err != nil {
		return err
	}
	r.lookup = l
	count("lookup.offset", l.Offset)
	count("lookup.base", l.Segments[l.Segment].Base)
	count("lookup.messages", l.Messages)
	count("lookup.entries", int64(l.Entries))
	count("lookup.entry-offset", l.Index[l.Entry].Offset)
	count("lookup.entry-position", l.Index[l.Entry].Position)
	count("lookup.scanned", int64(len(l.Scan)))
	return nil
}

func (r *resolver) setSinceFault(res *result.Result, now result.Number) {
	since := result.Never
	for _, f := range res.Faults {
		if f.From <= now {
			since = now - f.From
		}
	}
	r.facts["since-fault"] = fact{since, result.UnitSeconds}
}

func (r *resolver) fact(name string) fact {
	f, ok := r.facts[name]
	if !ok || f.value.IsNever() {
		r.failf("the run has no figure %q", name)
		return fact{value: result.Never}
	}
	return f
}

// fill replaces the names in braces by their facts.
func (r *resolver) fill(text i18n.Text) i18n.Text {
	return i18n.Text{En: r.fillIn("en", text.En), Zh: r.fillIn("zh", text.Zh)}
}

func (r *resolver) fillIn(lang, template string) string {
	before, rest, found := strings.Cut(template, "{")
	if !found {
		return template
	}
	name, after, _ := strings.Cut(rest, "}")
	return before + r.fact(name).text().In(lang) + r.fillIn(lang, after)
}

func (r *resolver) require(conditions []string) {
	for _, c := range conditions {
		if !r.holds(c) {
			r.failf("%q does not hold", c)
		}
	}
}

// holds evaluates a condition: comparisons such as "a.lost == 0" or "1 < a.p50 < 2 * b.p50", joined by "and".
func (r *resolver) holds(condition string) bool {
	all := true
	for comparison := range strings.SplitSeq(condition, " and ") {
		words := strings.Fields(strings.ReplaceAll(comparison, " * ", "*"))
		if len(words) < 3 || len(words)%2 == 0 {
			r.failf("%q is not a comparison", comparison)
		}
		for ; len(words) >= 3; words = words[2:] {
			all = r.compare(r.operand(words[0]), words[1], r.operand(words[2])) && all
		}
	}
	return all
}

func (r *resolver) compare(a result.Number, operator string, b result.Number) bool {
	switch operator {
	case "<":
		return a < b
	case ">":
		return a > b
	case "==":
		return a == b
	}
	r.failf("unknown operator %q", operator)
	return false
}

// operand evaluates a number, a fact, or a product of them. Times are in seconds.
func (r *resolver) operand(word string) result.Number {
	if factor, rest, ok := strings.Cut(word, "*"); ok {
		return r.operand(rest).Share(100 * r.operand(factor))
	}
	if n, err := result.ParseNumber(word); err == nil {
		return n
	}
	return r.fact(word).value
}
