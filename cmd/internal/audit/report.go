package audit

import (
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
)

// Report is the result of an audit, with the options that its formats need.
type Report struct {
	auditrecord.Report

	gate   *Gate                             // Options.Gate
	open   func(name string) ([]byte, error) // Options.Open
	anchor string                            // Options.Anchor
}

func placeOf(at importer.Place) auditrecord.Place {
	if at.IsZero() {
		return auditrecord.Place{}
	}
	return auditrecord.Place{File: at.File, Line: max(at.Line, 1), Column: max(at.Col, 1)}
}

// severityOf derives the severity of a finding that has not been given one.
func severityOf(f *auditrecord.Finding) auditrecord.Severity {
	switch {
	case f.Severity != "":
		return f.Severity
	case f.Loss || f.Healthy:
		return auditrecord.Critical
	case f.Outage.IsNever():
		return auditrecord.High
	}
	return auditrecord.Medium
}
