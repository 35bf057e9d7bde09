package report

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// incidentLines tell each incident of a run with all of its reasons and their sources. A result without a ledger has only its gaps.
func (t *table) incidentLines(r *result.Result) (lines []string) {
	if r.Ledger == nil {
		return t.gapLines(r)
	}
	for i := range r.Incidents {
		in := &r.Incidents[i]
		if len(in.ByPartition) == 0 {
			lines = append(lines, t.join(colon, t.incidentTitle(in), t.reasonList(in.Reasons)))
		}
		for _, p := range in.ByPartition {
			part := *in
			part.Partitions = p.Partitions
			lines = append(lines, t.join(colon, t.incidentTitle(&part), t.reasonList(p.Reasons)))
		}
	}
	return lines
}

func (t *table) reasonList(reasons []result.Reason) string {
	var list []string
	for _, why := range reasons {
		text := between(t.st, why.From, why.To) + " " + t.in(why.Text)
		if !why.Until.IsZero() {
			text = t.join(comma, text, t.in(why.Until))
		}
		if why.Setting != "" && !why.Incidental {
			text = t.say(brackets, text, summary.NameSetting(why.Setting)+"="+why.Value)
		}
		list = append(list, text+prefixed(" ", bracketed(why.Source)))
	}
	return t.join(semicolon, list...)
}

// incidentTitle is "writes down 16.8 s, 11.9–28.6 s, t0-0".
func (t *table) incidentTitle(in *result.Incident) string {
	side, length := t.say(labelWrites), span(in.Length())
	if in.Side == result.ReadSide {
		side = t.say(brackets, labelReads, in.Subscriber)
	}
	if in.Open {
		length = t.st.atLeast + length
	}
	for _, k := range incidentKinds {
		if k.kind == in.Kind {
			side += " " + t.say(k.label, length)
		}
	}
	return t.join(comma, side, seconds(in.From)+t.st.dash+seconds(in.To)+glue+"s", strings.Join(in.Partitions, " "))
}

func bracketed(s string) string {
	if s == "" {
		return ""
	}
	return "[" + s + "]"
}

// budget is a gap between two successes as the sum of its parts, and how it ended.
func (t *table) budget(o result.Outage) string {
	text := t.say("no acknowledgement for %s", span(o.To-o.From))
	if o.Kind == "read" {
		text = t.say("no delivery for %s", span(o.To-o.From))
	}
	if o.Scope != "full" {
		text = t.say(brackets, text, o.Scope)
	}
	var parts []string
	for _, p := range o.Budget {
		part := span(p.To-p.From) + " " + t.in(p.Text)
		if p.Setting != "" {
			part += unbroken(" (" + summary.NameSetting(p.Setting) + "=" + p.Value + ")")
		}
		parts = append(parts, part)
	}
	return t.join(colon, t.join(comma, text, t.ending(o)), t.in(o.Waits)) + prefixed(" = ", strings.Join(parts, " + "))
}

// gapLines tell the gaps of all clients that lasted at least a second or, if there are none, those of single clients.
func (t *table) gapLines(r *result.Result) (lines []string) {
	for _, full := range []bool{true, false} {
		for _, o := range r.Outages {
			if (o.Scope == "full") == full && o.EndedHow != result.OthersRead && (o.Open || o.To-o.From >= second) {
				lines = append(lines, t.budget(o))
			}
		}
		if len(lines) > 0 {
			break
		}
	}
	return lines
}

// incidentKinds has the label of each kind of incident, the worst first.
var incidentKinds = []struct {
	kind  result.IncidentKind
	label i18n.Msg
}{{result.Down, labelDown}, {result.Degraded, labelDegraded}, {result.Lagging, labelLagging}}
