package audit

import (
	"io"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/junit"
)

// junit writes one suite for each cluster: a failure for each finding, an error for each failure that could not be
// simulated, a skipped case for what was not read, and a passing case for each other failure. What was understood is
// in the suite's properties.
func (r *Report) junit(w io.Writer) error {
	const t translator = "en"
	all := junit.Suites{Name: "mqsim"}
	for _, c := range r.Clusters {
		v := c.view(t)
		suite := junit.Suite{Name: c.Name, Properties: &junit.Properties{List: v.properties(t)}}
		for i := range v.Findings {
			f := &c.Findings[i]
			one := junit.Case{Class: c.Name, Name: f.Title.En, Failure: &junit.Problem{
				Message: strings.Join(t.atMost(maxListed, t.all(f.Effects)), "; "), Type: string(f.severity()), Text: v.Findings[i].text(t)}}
			if len(f.Places) > 0 {
				one.File, one.Line = f.Places[0].File, strconv.Itoa(f.Places[0].Line)
			}
			for _, earlier := range suite.Cases { // CI systems merge cases that have the same name
				if earlier.Name == one.Name {
					one.Name += " (" + f.ID + ")"
				}
			}
			suite.Cases = append(suite.Cases, one)
		}
		for i := range c.Events {
			switch e := &c.Events[i]; {
			case e.Found || e.Introduced:
			case e.Unplayed != "":
				suite.Cases = append(suite.Cases, junit.Case{Class: c.Name, Name: capital(e.Text).En,
					Error: &junit.Problem{Message: t.say("could not be simulated: %s", e.Unplayed)}})
			case e.LossOnly:
				suite.Cases = append(suite.Cases, junit.Case{Class: c.Name, Name: capital(e.Text).En})
			case !e.Inherent:
				name := t.say("%s (write downtime: %s, read downtime: %s)", capital(e.Text), t.downtime(e.Writes), t.downtime(e.Reads))
				suite.Cases = append(suite.Cases, junit.Case{Class: c.Name, Name: name})
			}
		}
		for _, item := range c.Reading.Unread {
			one := junit.Case{Class: c.Name, Name: item.Name.En, Skipped: &junit.Problem{Message: unreadMessage(item, t)}}
			if item.OverLimit {
				one.Error, one.Skipped = one.Skipped, nil
			}
			suite.Cases = append(suite.Cases, one)
		}
		all.Suites = append(all.Suites, suite)
	}
	return all.Write(w)
}

func unreadMessage(item Item, t translator) string {
	if item.Assumed {
		return t.say("%s is uncertain, so the result is conditional: %s", item.Name, item.Text)
	}
	return t.say("%s was not read, so the result is conditional: %s", item.Name, item.Text)
}

// properties lists the verdict and what was understood.
func (v *view) properties(t translator) []junit.Property {
	list := []junit.Property{{Name: "cluster", Value: v.Size}, {Name: "verdict", Value: v.Verdict}}
	for _, s := range v.Reading {
		for _, r := range s.Rows {
			list = append(list, junit.Property{Name: s.Label, Value: t.line(r)})
		}
	}
	for _, s := range v.Assumed {
		list = append(list, junit.Property{Name: s.Label, Value: s.Text})
	}
	return list
}
