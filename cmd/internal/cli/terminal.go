package cli

import (
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"github.com/mqsim/mqsim/cmd/internal/limits"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/report"
)

// streams are the outside of the program; tests give their own.
type streams struct {
	out, err io.Writer
	// in is where answers are typed, nil if nobody is there.
	in  io.Reader
	env func(string) string
	// outWidth is the width of the terminal that out is, 0 if it is none.
	outWidth int
	// errTerminal: progress may be drawn.
	errTerminal bool
	// errLog: if err is no terminal, it gets a line of progress now and then.
	errLog  bool
	machine limits.Machine
}

func processIO() streams {
	s := streams{out: os.Stdout, err: os.Stderr, env: os.Getenv, errTerminal: term.IsTerminal(int(os.Stderr.Fd())), errLog: true, machine: limits.Detect()}
	if fd := int(os.Stdout.Fd()); term.IsTerminal(fd) {
		if term.IsTerminal(int(os.Stdin.Fd())) {
			s.in = os.Stdin
		}
		s.outWidth = 80
		if width, _, err := term.GetSize(fd); err == nil && width > 0 {
			s.outWidth = width
		}
	}
	return s
}

// colour decides as https://no-color.org and https://bixense.com/clicolors say.
func (s streams) colour() bool {
	switch force := s.env("CLICOLOR_FORCE"); {
	case s.env("NO_COLOR") != "":
		return false
	case force != "" && force != "0":
		return true
	case s.env("CLICOLOR") == "0", s.env("TERM") == "dumb":
		return false
	}
	return s.outWidth > 0
}

// ascii says that the locale was set to one that is not UTF-8. No locale at all, as in most containers, is UTF-8.
func (s streams) ascii() bool {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		if value := strings.ToLower(s.env(name)); value != "" {
			return !strings.Contains(value, "utf-8") && !strings.Contains(value, "utf8")
		}
	}
	return false
}

// speaks is the language of whoever reads out: on a terminal that of the locale. Pipes stay English, for scripts.
func (s streams) speaks() string {
	if s.outWidth > 0 {
		return s.locale()
	}
	return "en"
}

// locale is the language that the environment asks for, if its letters can be shown.
func (s streams) locale() string {
	for _, name := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
		if value := s.env(name); value != "" {
			if strings.HasPrefix(value, "zh") && !s.ascii() {
				return "zh"
			}
			break
		}
	}
	return "en"
}

// look are the options of a report on out.
func (s streams) look(lang string) report.Options {
	return report.Options{Lang: lang, Width: s.outWidth, Color: s.colour(), ASCII: s.ascii()}
}

// columns is the width of a text in front of which a command writes "# ": most, or what the terminal has.
func (s streams) columns(most int) int {
	if s.outWidth > 0 {
		return max(40, min(most, s.outWidth-2))
	}
	return most
}

// prose prints a text behind an indent. On a terminal its lines break between words; a pipe gets them whole, for grep.
// Lines that are set in columns stay as they are.
func (s streams) prose(indent, text string) {
	for line := range strings.SplitSeq(strings.TrimRight(text, "\n"), "\n") {
		lines := []string{line}
		if s.outWidth > 0 && !strings.Contains(line, "  ") {
			lines = layout.Wrap(line, max(40, min(s.outWidth, 100)-len(indent)))
		}
		for _, l := range lines {
			fmt.Fprintln(s.out, strings.TrimRight(indent+l, " "))
		}
	}
}
