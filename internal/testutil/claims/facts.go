package claims

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// Fact is one statement of a result: the values that it has for each key.
type Fact map[string][]string

// View is the output whose facts count. The zero value stands for the whole result.
type View struct {
	// Report is a rendered report. Reasons, settings and events that it does not print are no facts.
	Report string
	// Timeline says that Report is a timeline. Incidents without an entry in it are then no facts either.
	Timeline bool
}

// Extract returns the facts of a result that a view shows. It looks for each by the text that the result has for it, so it
// does not depend on any wording.
func Extract(r *result.Result, view View) []Fact {
	x := extractor{system: r.System, report: joinLines(view.Report), isTimeline: view.Timeline}

	x.addRun(r)
	for i := range r.Incidents {
		entries := findEntries(r.Story, &r.Incidents[i])
		if !view.Timeline || len(entries) > 0 {
			x.addIncident(&r.Incidents[i], entries)
		}
	}
	for i := range r.Harms {
		x.addHarm(&r.Harms[i])
	}
	for i := range r.Outages {
		x.addOutage(&r.Outages[i])
	}
	x.addEvents(r.Story)
	x.addFixes(r.Advice)

	// A report also explains the harms that only another seed has.
	for _, other := range r.Spread.Explained() {
		for i := range other.Incidents {
			x.addIncident(&other.Incidents[i], nil)
		}
		for i := range other.Harms {
			x.addHarm(&other.Harms[i])
		}
		x.addFixes(other.Advice)
	}
	return x.facts
}

type extractor struct {
	isTimeline     bool
	system, report string
	facts          []Fact
}

// add records the union of some facts as one.
func (x *extractor) add(parts ...Fact) {
	f := Fact{"system": {x.system}}
	for _, p := range parts {
		maps.Copy(f, p)
	}
	x.facts = append(x.facts, f)
}

func (x *extractor) prints(text string) bool {
	text = joinLines(text)
	capitalised := strings.ToUpper(text[:min(1, len(text))]) + text[min(1, len(text)):] // as it begins a sentence
	return x.report == "" || strings.Contains(x.report, text) || strings.Contains(x.report, capitalised)
}

func (x *extractor) addRun(r *result.Result) {
	texts := []string{x.report}
	if x.report == "" {
		texts = slices.Clone(r.Invalid)
		for _, w := range r.Why {
			texts = append(texts, w.Text.En)
		}
		for _, g := range r.GivenUp {
			texts = append(texts, g.Why.En)
		}
	}
	x.add(Fact{"verdict": format(r.Verdict), "text": texts})

	for _, name := range slices.Sorted(maps.Keys(r.Metrics)) {
		x.add(Fact{"metric": {name}, "value": format(r.Metrics[name])})
	}
}

// findEntries returns the kinds of the timeline's main entries that tell an incident. An entry has no reference to its
// incident, but always gives its length.
func findEntries(story []result.Moment, in *result.Incident) (kinds []string) {
	for _, m := range story {
		fits := m.Kind == result.MomentImpaired
		if in.Kind == result.Down {
			fits = m.Kind == result.MomentStands || (m.Kind == result.MomentResumed && m.T == in.To)
		}

		if fits && !m.Minor && matches("names", timeline.Length(in.Length()).En, m.Text.En) {
			kinds = append(kinds, m.Kind)
		}
	}
	return kinds
}

func (x *extractor) addIncident(in *result.Incident, entries []string) {
	f := Fact{
		"side": format(in.Side), "kind": format(in.Kind), "from": format(in.From), "to": format(in.To), "length": format(in.Length()),
		"partition": in.Partitions, "partitions": format(len(in.Partitions)), "client": append([]string{in.Subscriber}, in.Clients...),
		"count": format(in.Messages), "failed": format(in.Failed),
		"open": format(in.Open), "uneven": format(in.Uneven), "quiet": format(in.Quiet > 0),
		"head-of-line": format(!in.HeadOfLine.IsZero()), "wait": format(in.LongestWait), "entry": entries,
		"unexplained": format(!isExplained(in.From, in.To, in.Reasons)),
	}
	f["needs"], f["remains"] = x.listNeeds(in.Needs)
	x.add(f)

	if len(in.ByPartition) == 0 {
		x.addReasons(f, in.Reasons)
	}
	for _, p := range in.ByPartition {
		f["partition"] = p.Partitions
		x.addReasons(f, p.Reasons)
	}
}

func (x *extractor) addHarm(h *result.Harm) {
	f := Fact{
		"harm": format(h.Kind), "count": format(h.Count), "from": format(h.First), "to": format(h.Last),
		"partition": h.Partitions, "client": append([]string{h.Subscriber}, h.Clients...),
		"status": {h.Status}, "cause": {h.Cause}, "by": {h.By}, "expired": format(h.Expired()),
	}
	f["needs"], _ = x.listNeeds(h.Needs)
	x.add(f)
	x.addReasons(f, h.Reasons)
}

// addReasons adds one fact for each reason, which also has the keys of the incident or harm that it explains.
func (x *extractor) addReasons(explained Fact, reasons []result.Reason) {
	total := map[result.Text]result.Number{}
	for _, why := range reasons {
		total[why.Text] += why.To - why.From
	}

	for _, why := range reasons {
		if !x.prints(why.Text.En) {
			continue
		}

		f := Fact{
			"rule": strings.Fields(why.Rule + " " + why.Because), "blocker": {why.Blocker}, "host": strings.Fields(why.Host + " " + why.Hosts),
			"for": format(total[why.Text]), "unexpired": format(why.Unexpired), "text": {why.Text.En},
		}
		if !x.isTimeline || x.prints(why.Origin.En) { // an explanation leaves the fault behind its causes to the timeline
			f["fault"] = strings.Fields(why.Fault + " " + why.OtherFaults)
		}
		if x.prints(why.Until.En) {
			f["until"], f["text"] = []string{why.Until.En}, append(f["text"], why.Until.En)
		}
		if _, name, _ := strings.Cut(why.Setting, "."); !why.Incidental && x.prints(name+"="+why.Value) {
			f["setting"] = formatSetting(why.Setting, why.Value)
		}
		x.add(explained, f)
	}
}

func (x *extractor) listNeeds(needs []result.Condition) (names, remains []string) {
	for _, c := range needs {
		isOneOfTwo := c.Kind == result.ConditionFault && x.prints("this takes both faults")
		if x.prints(c.Text.En) || isOneOfTwo {
			names, remains = append(names, c.Name), append(remains, c.Remains.String())
		}
	}
	return names, remains
}

func (x *extractor) addOutage(o *result.Outage) {
	x.add(Fact{"outage": {o.Kind}, "scope": {o.Scope}, "open": format(o.Open), "from": format(o.From), "to": format(o.To), "length": format(o.To - o.From)})
}

// isExplained reports whether known reasons cover a period, apart from gaps that are shorter than the time between two samples.
func isExplained(from, to result.Number, reasons []result.Reason) bool {
	tolerance := result.Seconds(sample.Resolution)
	for _, why := range reasons {
		if why.Blocker != string(blocker.Unknown) && why.From <= from+tolerance {
			from = max(from, why.To)
		}
	}
	return to <= from+tolerance
}

func (x *extractor) addEvents(story []result.Moment) {
	for _, m := range story {
		if x.report == "" || (!m.Minor && x.prints(m.Text.En)) {
			x.add(Fact{"event": {m.Kind}, "host": {m.Host}, "at": format(m.T), "text": {strings.TrimSuffix(m.Sentence().En+"; "+m.Details.En, "; ")}})
		}
	}
}

// addFixes adds the best mitigation for each metric, which is the one that a report shows.
func (x *extractor) addFixes(advice []result.Advice) {
	for i, a := range advice {
		if slices.ContainsFunc(advice[:i], func(better result.Advice) bool { return better.For == a.For }) {
			continue
		}

		f := Fact{"fix": {a.For}, "after": format(a.After)}
		for _, change := range a.Set {
			key, value, _ := strings.Cut(strings.TrimPrefix(change, x.system+"."), "=")
			f["setting"] = append(f["setting"], formatSetting(key, value)...)
		}
		x.add(f)
	}
}

func format(value any) []string { return []string{fmt.Sprint(value)} }

// formatSetting lets a claim name a setting with or without its value.
func formatSetting(key, value string) []string {
	if key == "" {
		return nil
	}
	return []string{key, key + "=" + value}
}

func joinLines(text string) string { return strings.Join(strings.Fields(text), " ") }
