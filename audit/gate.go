package audit

import (
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// Gate is what makes an audit fail. A cluster that does not work without a failure, a failure that could not be
// simulated, an internal error, and anything that was left out because of a limit of mqsim fail every gate.
type Gate struct {
	Loss   bool          // acknowledged messages are lost, are skipped or expire
	Outage result.Number // the longest downtime that passes, in seconds; 0 if any does
	// Uncertain says that a probable fault fails, and so does configuration that was not read or rests on an assumption.
	Uncertain bool
}

// ParseGate reads "loss,outage=30s,uncertain".
func ParseGate(text string) (*Gate, error) {
	g := &Gate{}
	for _, word := range strings.Split(text, ",") {
		name, value, timed := strings.Cut(strings.TrimSpace(word), "=")
		switch {
		case name == "loss" && !timed:
			g.Loss = true
		case name == "uncertain" && !timed:
			g.Uncertain = true
		case name == "outage" && timed:
			d, err := time.ParseDuration(value)
			if err != nil || d <= 0 {
				return nil, i18n.Errorf("%s: expected a duration, such as outage=30s", word)
			}
			g.Outage = max(1, result.Seconds(d.Nanoseconds()))
		default:
			return nil, i18n.Errorf("%q: expected loss, outage=30s or uncertain, or several of them separated by commas", word)
		}
	}
	return g, nil
}

// rejects reports whether a finding fails the gate. Simulated outages are judged by their events instead.
func (g *Gate) rejects(f *Finding) bool {
	probable := len(f.Failures) == 0 && f.Outage.IsNever() // the files suggest that the cluster does not work
	return f.Healthy || (g.Loss && f.Loss) || (g.Outage > 0 && f.ID == diskLimit) || (g.Uncertain && probable)
}

// rejectsUnread reports whether something that was not read, or is uncertain, fails the gate.
func (g *Gate) rejectsUnread(item Item) bool { return g.Uncertain || item.OverLimit }

// excessOutage describes the downtime of an event if it fails the gate, and returns the zero Text otherwise.
func (g *Gate) excessOutage(e *Event) result.Text {
	switch longest := larger(e.Writes, e.Reads); {
	case g.Outage == 0 || e.Inherent || e.LossOnly || e.Unplayed != "" || longest.Cmp(g.Outage) <= 0:
		return result.Text{}
	case longest.IsNever():
		return i18n.T("down until the failure is repaired")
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
		for _, item := range c.inconclusive() {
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
