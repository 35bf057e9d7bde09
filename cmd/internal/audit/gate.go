package audit

import (
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Gate is what makes an audit fail. These fail every gate: a critical finding, a finding with an objection such as a cluster that
// does not recover, a failure that could not be simulated, an internal error, and anything that was left out because of a limit of mqsim.
type Gate struct {
	// Findings says that a finding of any severity fails, as it does in JUnit.
	Findings bool
	Outage   result.Number // the longest outage that passes, in seconds; 0 if any does
	// Uncertain says that a probable fault fails, and so does configuration that was not read or rests on an assumption.
	Uncertain bool
}

// DefaultGate is the gate of an audit whose user names none, and NoGate the only way to pass with a critical finding.
const (
	DefaultGate = "findings"
	NoGate      = "none"
)

// ParseGate reads "findings,loss,outage=30s,uncertain". It returns nil for NoGate.
func ParseGate(text string) (*Gate, error) {
	if text == NoGate {
		return nil, nil
	}

	g := &Gate{}
	for _, word := range strings.Split(text, ",") {
		name, value, timed := strings.Cut(strings.TrimSpace(word), "=")
		switch {
		case name == DefaultGate && !timed:
			g.Findings = true
		case name == "loss" && !timed: // a loss is critical, so it fails every gate
		case name == "uncertain" && !timed:
			g.Uncertain = true
		case name == "outage" && timed:
			d, err := time.ParseDuration(value)
			if err != nil || d <= 0 {
				return nil, i18n.Errorf("%s: expected a duration, such as outage=30s", word)
			}
			g.Outage = max(1, result.Seconds(d.Nanoseconds()))
		default:
			return nil, i18n.Errorf("%q: expected findings, loss, outage=30s or uncertain, several of them separated by commas, or only none", word)
		}
	}
	return g, nil
}

// rejects reports whether a finding fails the gate. A limit on simulated outages is judged by their events instead.
func (g *Gate) rejects(f *auditrecord.Finding) bool {
	if g.Findings || severityOf(f) == auditrecord.Critical || f.HasObjection {
		return true
	}

	probable := len(f.Failures) == 0 && f.Outage.IsNever() // the files suggest that the cluster does not work
	return (g.Outage > 0 && f.ID == diskLimit) || (g.Uncertain && probable)
}

// rejectsUnread reports whether something that was not read, or is uncertain, fails the gate.
func (g *Gate) rejectsUnread(item auditrecord.Item) bool { return g.Uncertain || item.OverLimit }

// excessOutage describes the longest outage of an event if it fails the gate, and returns the zero Text otherwise.
func (g *Gate) excessOutage(e *auditrecord.Event) result.Text {
	switch longest := e.LongestOutage; {
	case g.Outage == 0 || e.Inherent || e.LossOnly || !e.Unplayed.IsZero() || larger(longest, e.Writes).Cmp(g.Outage) <= 0:
		return result.Text{}
	case longest.IsNever():
		return i18n.T("down until the failure is repaired")
	case longest <= g.Outage: // sends that fail again and again are several outages, but fail the gate too
		return i18n.Textf("some writes fail %s", i18n.Textf("for %s", duration(e.Writes)))
	default:
		return i18n.Textf("down for %s s", longest.Fixed(1))
	}
}

// Failures returns one line for each reason why the report does not pass a gate.
func (r *Report) Failures(g *Gate, lang string) (lines []string) {
	t := translator(lang)
	for _, item := range r.Errors {
		lines = append(lines, t.say("%s: %s", item.Name, item.Text))
	}
	for _, c := range r.Clusters {
		add := func(subject, text result.Text) {
			lines = append(lines, i18n.Join([]result.Text{i18n.Raw(c.Name), subject, text}, ": ").In(lang))
		}
		for i := range c.Findings {
			if f := &c.Findings[i]; g.rejects(f) {
				add(f.Title, i18n.Join(raw(t.atMost(maxExamples, t.all(f.Effects))), "; "))
			}
		}
		for _, item := range c.Reading.Unread {
			if g.rejectsUnread(item) {
				add(item.Name, item.Text)
			}
		}
		for _, item := range listInconclusive(c) {
			add(item.Name, i18n.Textf("could not be simulated: %s", item.Text))
		}
		for i := range c.Events {
			if outage := g.excessOutage(&c.Events[i]); !outage.IsZero() {
				add(c.Events[i].Text, outage)
			}
		}
	}
	return lines
}
