package shell

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// FileSystem is the files that a shell sees. A name can be relative to its working directory; a file is absolute, as far as that is known.
type FileSystem interface {
	// Find returns a copy of a file, or nil if it is not known.
	Find(name string) *source.Document
	// ReadFile is Find for a file that must exist. If it is not known, the result has only its name, as Base.
	ReadFile(name string) *source.Document
	// WriteFile replaces a file, or appends to it.
	WriteFile(name string, d *source.Document, appends bool)
	// MatchingFiles expands a pattern.
	MatchingFiles(pattern string) []string
	// Listed says that all files in the folder of a file are known.
	Listed(file string) bool
	// Shared says that another container can write a file.
	Shared(file string) bool
}

// System is the container or the host in which a shell runs.
type System interface {
	FileSystem
	// Variable returns a variable that no command has set.
	Variable(name string) (value string, ok bool)
	// OnPath says that a program is found without a folder.
	OnPath(name string) bool
	// Program evaluates a program in place of the shell, and reports whether it did.
	Program(c *Call) bool
	// FindScript returns the shell script that a call names, or nil.
	FindScript(c *Call) *source.Document
	// CheckScript notes why a script would not start. direct is the command if no shell starts it.
	CheckScript(c *Call, script *source.Document, direct Word)
}

// New returns a shell that records in a trace. bind gives the system as that shell, or one of its subshells, sees it.
func New(bind func(*Shell) System, trace *Trace, budget *source.Budget) *Shell {
	return &Shell{bind: bind, Trace: trace, budget: budget, out: &source.Document{}, vars: map[string]variable{},
		funcs: map[string]function{}, foreground: new(*Call)}
}

func (sh *Shell) system() System { return sh.bind(sh) }

// Spawn evaluates code that runs beside the other processes.
func (sh *Shell) Spawn(code *source.Document) {
	sub := sh.subshell()
	sub.foreground = new(*Call)
	sub.Script(code)
}

// Start evaluates the command of a container.
func (sh *Shell) Start(command []Word) {
	if len(command) == 0 {
		return
	}
	sh.At = command[0].At
	err := source.Safely(func() error {
		operator := func(w Word) bool { return w.Text == "&&" || w.Text == "&" || w.Text == ";" }
		if strings.ContainsAny(command[0].Text, " \n") || slices.ContainsFunc(command, operator) {
			sh.Script(source.DocumentOf(Joined(command), sh.At)) // it is meant for a shell
		} else {
			sh.run(command)
		}
		return nil
	})
	if err != nil {
		sh.NotRead("", "the script is not valid shell syntax, so it was not read to its end")
	}
}
