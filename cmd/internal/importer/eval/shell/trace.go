package shell

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Trace is what the commands of a shell and of its subshells do.
type Trace struct {
	endless        bool // a script calls itself without end
	Calls          []*Call
	Problems       []Problem
	Failures       []Problem         // commands that fail as they are written
	testedFiles    []string          // the files that conditions look for and that were not found
	Variables      map[string]bool   // the names of the variables that commands read
	Renamed        map[string]string // the original paths of the image's start scripts, by those of their copies
	Removed        map[string]bool   // the paths at which appending begins a new file, after rm or mv
	Unfinished     string            // the last file to which a command printed a line without its end
	exitCode       string            // the operand of the last command, if that was return or exit
	ListsVariables bool              // a command goes through all variables
	steps          int
	unsureExits    int // how often break, return or exit was under a condition that could not be evaluated
}

// NewTrace returns a trace that begins with some calls.
func NewTrace(calls ...*Call) *Trace {
	return &Trace{Calls: calls, Variables: map[string]bool{}, Renamed: map[string]string{}, Removed: map[string]bool{}}
}

// Problem is a command that could not be evaluated.
type Problem struct {
	At   source.Place
	Name string
	Why  i18n.Msg
}

// Call is the start of a program.
type Call struct {
	Name        string // without its directory and .sh
	Path        string
	File        string // see programFile; "" if that is not known
	Folder      string // see location
	Args        []Word
	At          source.Place
	Env         source.Items // the exported variables
	Input       *source.Document
	Setup       bool     // it builds the image or runs in an init container
	Serverless  bool     // it builds the image, and nothing before it in its RUN instruction can start a server
	Remote      bool     // it runs in another container
	Hook        bool     // it runs beside the container's command
	Background  bool     // the shell does not wait for it
	Conditional bool     // it runs under a condition that could not be evaluated
	Selected    bool     // a test of a variable chose this start
	Interpreted bool     // it is the script of sh SCRIPT, so its line with #! has no effect
	Awaited     bool     // a loop repeats it as its condition
	Into        []string // if it is remote, the words that precede it, among which is the name of the container
	Behind      *Call    // a server that stays in the foreground, so that this call is never reached
}

// Word is an argument of a command.
type Word struct {
	Text string
	At   source.Place
}

// TextsOf returns the texts of words.
func TextsOf(words []Word) []string {
	out := make([]string, len(words))
	for i, w := range words {
		out[i] = w.Text
	}
	return out
}

// Joined returns words with blanks between them.
func Joined(words []Word) string { return strings.Join(TextsOf(words), " ") }

// Options returns the values of an option, which has one of the names and is written as NAME VALUE or NAME=VALUE.
func (c *Call) Options(names ...string) []Word {
	var out []Word
	for i, arg := range c.Args {
		switch name, value, attached := strings.Cut(arg.Text, "="); {
		case !slices.Contains(names, name):
		case attached:
			out = append(out, Word{value, arg.At})
		case i+1 < len(c.Args):
			out = append(out, c.Args[i+1])
		}
	}
	return out
}

// Option returns the last value of an option, or "".
func (c *Call) Option(names ...string) string {
	if values := c.Options(names...); len(values) > 0 {
		return values[len(values)-1].Text
	}
	return ""
}

// flags returns the letters of all options.
func (c *Call) flags() (letters string) {
	for _, arg := range c.Args {
		if option, ok := strings.CutPrefix(arg.Text, "-"); ok {
			letters += option
		}
	}
	return letters
}

// Has says that a call has an argument.
func (c *Call) Has(flag string) bool { return slices.Contains(TextsOf(c.Args), flag) }

// Operands returns the arguments that are not options. valued are the options that take a value.
func (c *Call) Operands(valued ...string) []string {
	var out []string
	for i := 0; i < len(c.Args); i++ {
		if text := c.Args[i].Text; slices.Contains(valued, text) {
			i++
		} else if !strings.HasPrefix(text, "-") || text == "-" {
			out = append(out, text)
		}
	}
	return out
}

// OverLimit says that the command was not evaluated because of a limit of mqsim.
func (p Problem) OverLimit() bool {
	return slices.Contains([]i18n.Msg{source.TooLong, source.ValueTooLong, source.FileTooLong, tooManyRounds}, p.Why)
}

// NotRead notes that the current command could not be evaluated.
func (sh *Shell) NotRead(name string, why i18n.Msg) {
	if p := (Problem{sh.At, name, why}); !slices.Contains(sh.Trace.Problems, p) {
		sh.Trace.Problems = append(sh.Trace.Problems, p)
	}
}

// Failing notes that the current command fails in the container.
func (sh *Shell) Failing(name string, why i18n.Msg) {
	if sh.Doubt == 0 && !sh.Setup && !sh.Remote {
		sh.Trace.Failures = append(sh.Trace.Failures, Problem{sh.At, name, why})
	}
}

// unsupported notes an option or an operator that is not understood, and returns the status of its command.
func (sh *Shell) unsupported(name string) source.Status {
	sh.NotRead(name, "this form of the command was not read, so its result is not known; pass the file that the script writes")
	return source.Unsure
}

// tooLarge notes a value that exceeds a limit, and returns what stands for it.
func (sh *Shell) tooLarge() string {
	sh.NotRead("", source.ValueTooLong)
	return source.Opaque
}
