package audit

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/junit"
	objections "github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// junitLanguage is the only language of JUnit, because CI systems keep the history of a case by its name.
const junitLanguage translator = "en"

// junit writes one suite for each cluster, and one with an error for each deployment that could not be audited.
func (r *Report) junit(w io.Writer, strict bool) error {
	all := junit.Suites{Name: "mqsim", Strict: strict}
	for _, item := range r.Errors {
		one := junit.Case{Class: item.Name.En, Name: "The deployment is audited", Error: &junit.Problem{Message: item.Text.En, Type: "internal"}}
		all.Suites = append(all.Suites, junit.Suite{Name: item.Name.En, Cases: []junit.Case{located(one, item.At)}})
	}
	for _, c := range r.Clusters {
		suite := junitSuite{c, viewOf(c, junitLanguage), cmp.Or(r.gate, &Gate{})}.build()
		if strict { // it has no properties, and must still say what was understood and ignored
			suite.Output = propertyLines(suite.Properties.List)
		}
		all.Suites = append(all.Suites, suite)
	}
	return all.Write(w)
}

// junitSuite makes the cases of a cluster. A simulated failure is one case with the same name, whether it passes or not.
// Whatever fails the gate also fails a case.
type junitSuite struct {
	*auditrecord.Cluster
	shown *view
	gate  *Gate
}

func (s junitSuite) build() junit.Suite {
	suite := junit.Suite{Name: s.Name, Properties: &junit.Properties{List: s.shown.properties(junitLanguage)}}
	for i := range s.Findings {
		if !slices.ContainsFunc(s.Events, func(e auditrecord.Event) bool { return showsIn(&s.Findings[i], e) }) {
			suite.Cases = append(suite.Cases, s.findingCase(i))
		}
	}
	for i := range s.Events {
		if e := &s.Events[i]; e.Found || !e.Unplayed.IsZero() || !e.Inherent {
			suite.Cases = append(suite.Cases, s.eventCase(e))
		}
	}
	for _, item := range s.Reading.Unread {
		suite.Cases = append(suite.Cases, s.unreadCase(item))
	}
	return suite
}

// showsIn reports whether a finding is about an event that is intolerable in the cluster as it is.
func showsIn(f *auditrecord.Finding, e auditrecord.Event) bool {
	return e.Found && slices.Contains(f.Failures, e.ID)
}

// findingCase returns the case of a finding that no event shows: it follows from the files, or arises only with the fixes.
func (s junitSuite) findingCase(i int) junit.Case {
	const t = junitLanguage
	f := &s.Findings[i]
	one := junit.Case{Class: s.Name, Name: f.Title.En, Failure: &junit.Problem{
		Message: strings.Join(t.atMost(maxListed, t.all(f.Effects)), "; "), Type: string(severityOf(f)), Text: s.shown.Findings[i].text(t)}}
	if len(f.Failures) > 0 { // its title is the name of an event's case
		one.Name += " (" + f.ID + ")"
	}
	return located(one, cmp.Or(f.Places...))
}

func (s junitSuite) eventCase(e *auditrecord.Event) junit.Case {
	const t = junitLanguage
	one := junit.Case{Class: s.Name, Name: capital(e.Text).En}
	switch outage := s.gate.excessOutage(e); {
	case e.Found:
		return s.withFindings(one, e)
	case !e.Unplayed.IsZero():
		one.Error = &junit.Problem{Message: t.say("could not be simulated: %s", e.Unplayed)}
	case !outage.IsZero():
		one.Failure = &junit.Problem{Message: outage.En, Type: "outage", Text: wordFigures(e)}
	default:
		one.Output = wordFigures(e)
	}
	return one
}

// withFindings makes the case of an event fail, with the findings that are about it.
func (s junitSuite) withFindings(one junit.Case, e *auditrecord.Event) junit.Case {
	var texts []string
	one.Failure = &junit.Problem{Message: wordFigures(e)}
	if e.ID == healthyID || !e.Unplayed.IsZero() { // the figures do not tell what is wrong
		one.Failure.Message = s.shown.Verdict
	}
	for i := range s.Findings {
		f := &s.Findings[i]
		if about := showsIn(f, *e) || (f.Healthy && e.ID == healthyID); !about {
			continue
		}
		if len(texts) == 0 {
			one.Failure.Type = string(severityOf(f))
			one = located(one, cmp.Or(f.Places...))
		}
		texts = append(texts, s.shown.Findings[i].Title+"\n"+s.shown.Findings[i].text(junitLanguage))
	}
	one.Failure.Text = strings.Join(texts, "\n")
	return one
}

// wordFigures says what clients suffer in an event.
func wordFigures(e *auditrecord.Event) string {
	const t = junitLanguage
	var parts []string
	if !e.LossOnly {
		parts = append(parts, t.say("write downtime: %s, read downtime: %s", t.downtime(e.Downtime.Writes), t.downtime(e.Downtime.Reads)))
	}
	if e.Lost {
		parts = append(parts, t.say("messages are lost, are skipped or expire"))
	}
	for _, kind := range strings.Fields(e.Objections) {
		parts = append(parts, t.say(objections.FindGround(result.ObjectionKind(kind)).Label))
	}
	return strings.Join(parts, "; ")
}

func (s junitSuite) unreadCase(item auditrecord.Item) junit.Case {
	one, problem := junit.Case{Class: s.Name, Name: item.Name.En}, &junit.Problem{Message: unreadMessage(item, junitLanguage)}
	switch {
	case item.OverLimit:
		one.Error = problem
	case s.gate.rejectsUnread(item):
		one.Failure, problem.Type = problem, "uncertain"
	default:
		one.Skipped = problem
	}
	return located(one, item.At)
}

func located(one junit.Case, at auditrecord.Place) junit.Case {
	if at != (auditrecord.Place{}) {
		one.File, one.Line = at.File, strconv.Itoa(at.Line)
	}
	return one
}

func unreadMessage(item auditrecord.Item, t translator) string {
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
	for _, s := range v.Essential {
		list = append(list, junit.Property{Name: s.Label, Value: s.Text})
	}
	return list
}

func propertyLines(list []junit.Property) string {
	var lines []string
	for _, p := range list {
		lines = append(lines, p.Name+": "+p.Value)
	}
	return strings.Join(lines, "\n")
}
