package report

import "github.com/mqsim/mqsim/internal/base/layout"

// glue is a blank, and bond a hyphen, at which no line breaks: between a number and its unit, within a name.
const (
	glue = layout.Glue
	bond = layout.Bond
)

// unbroken makes s one piece of a line; released writes it for where lines do not break.
func unbroken(s string) string { return layout.Keep(s) }
func released(s string) string { return layout.Release(s) }
