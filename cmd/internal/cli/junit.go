package cli

import (
	"io"
	"strings"

	"github.com/mqsim/mqsim/internal/base/junit"
	"github.com/mqsim/mqsim/report"
)

// renderer writes a command's report in one of its formats.
type renderer = func(w io.Writer, format string, look report.Options) error

// withJUnit adds the format junit to a command that has one verdict. Its only test case holds the table, and fails if the command does.
func withJUnit(command string, failure error, render renderer) renderer {
	return func(w io.Writer, format string, look report.Options) error {
		if format != "junit" {
			return render(w, format, look)
		}

		var table strings.Builder
		if err := render(&table, "table", report.Options{Lang: look.Lang}); err != nil {
			return err
		}
		c := junit.Case{Class: "mqsim", Name: command, Time: "0.000"}
		if failure == nil {
			c.Output = table.String()
		} else {
			c.Failure = &junit.Problem{Message: failure.Error(), Type: command, Text: table.String()}
		}
		all := junit.Suites{Name: "mqsim", Suites: []junit.Suite{{Name: "mqsim " + command, Time: "0.000", Cases: []junit.Case{c}}}}
		return all.Write(w)
	}
}
