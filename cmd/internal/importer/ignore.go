package importer

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/startup"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Check is a condition for a deployment to start and form its cluster.
type Check struct {
	ID     string
	Doc    result.Text // what holds if the check finds nothing
	Source string      // the code or the specification that sets the condition
}

// Checks lists the start-up checks.
func Checks() []Check {
	var out []Check
	for _, c := range startup.All {
		out = append(out, Check{ID: c.ID, Doc: c.Doc.Text(), Source: c.Source})
	}
	return out
}

// unreadPrefix begins the ID of something that was not read. Its name follows.
const unreadPrefix = "unread:"

// formerVarFiles is the ID that 0.6.0 gave to all files of Terraform's variables.
const formerVarFiles = unreadPrefix + "-var-file"

// Ignorable reports whether an ID has a meaning in Options.Ignore.
func Ignorable(id string) bool {
	if name, ok := strings.CutPrefix(id, unreadPrefix); ok {
		return name != ""
	}
	return slices.ContainsFunc(startup.All, func(c startup.Check) bool { return c.ID == id })
}

// Ignored is a fault, a warning or an omission that Options.Ignore has suppressed.
type Ignored struct {
	ID   string
	Text result.Text
	At   Place
}

// nameOmissions gives an ID to all that was not read and that no check has reported. What mqsim itself leaves out gets
// none, so that it cannot be ignored.
func (r *reader) nameOmissions() {
	for i, o := range r.Log.Omissions {
		if o.Unread && o.ID == "" && !o.OverLimit {
			r.Log.Omissions[i].ID = unreadPrefix + result.Plain(o.Name)
		}
		if o.Parts != nil && strings.HasSuffix(o.Name, ".tfvars") && r.ignores(formerVarFiles) {
			r.Log.Omissions[i].ID = formerVarFiles
		}
	}
}

func (r *reader) ignores(id string) bool { return id != "" && slices.Contains(r.ignore, id) }

// suppress moves what the options ignore to Reading.Ignored. It runs last, so ignoring changes no other result.
func (r *reader) suppress(c *Cluster) {
	drops := func(i Ignored) bool {
		if r.ignores(i.ID) && !slices.Contains(c.Reading.Ignored, i) {
			c.Reading.Ignored = append(c.Reading.Ignored, i)
		}
		return r.ignores(i.ID)
	}
	c.Facts = slices.DeleteFunc(c.Facts, func(f Fact) bool { return drops(Ignored{f.Check, f.Text, f.At}) })
	c.Reading.Unread = slices.DeleteFunc(c.Reading.Unread, func(o Omission) bool { return drops(Ignored{o.ID, o.Why, o.At}) })
	c.Reading.Warnings = slices.DeleteFunc(c.Reading.Warnings, func(p scenarios.Problem) bool {
		return drops(Ignored{r.checks.WarnedBy[p.Error()], result.Text{En: result.Plain(p.Text.En), Zh: result.Plain(p.Text.Zh)},
			Place{File: p.File, Line: p.Line, Col: p.Col}})
	})
}

// keptWarnings returns the warnings that the options do not ignore.
func (r *reader) keptWarnings() scenarios.Problems {
	ignored := map[warningKey]bool{}
	for _, o := range r.Log.Omissions {
		if r.ignores(o.ID) {
			ignored[keyOfOmission(o.Omission)] = true
		}
	}
	return slices.DeleteFunc(r.Log.Warnings, func(p scenarios.Problem) bool {
		return r.ignores(r.checks.WarnedBy[p.Error()]) || ignored[warningKey{p.File, p.Line, p.Text.En}]
	})
}
