package image

import (
	"cmp"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// ChangesFolder matches cd or pushd, and captures the folder.
var ChangesFolder = lazyregexp.New(`\b(?:cd|pushd) +["']?([^\s"';&|)]+)`)

// UnknownFolder matches the start of a path that depends on where the script runs.
var UnknownFolder = lazyregexp.New(`^.*[$)}][^/]*/`)

var argumentName = source.AnyOf(`[1-9@*]`)

var namedVariable = source.AnyOf(`[A-Za-z]\w*`)

// setOrTested matches the code that gives a variable a value or a default, or allows for its absence.
var setOrTested = lazyregexp.New(
	`(\$?\w+)(?:\[\w*\])?\+?=(?:"?\$\{?(\w+)\}?"? )?|\b(?:for|read|getopts|declare|local|mapfile)\s[^;\n$]*|\$\{\w+:?[-=+]|-[nz] +"?\$\{?\w+`)

var shellWord = lazyregexp.New(`\w+`)

// demandsValue matches a test that ends the script if a value is missing.
var demandsValue = lazyregexp.New(`-z +"?\$[^=]{1,200}?\b(exit|usage)\b`)

// ambientVariable matches the variables that any shell has.
var ambientVariable = lazyregexp.New(`(?i)^(HOME|(OLD)?PWD|PATH|E?[UG]ID|RANDOM|BASH\w*|OPT(ARG|IND)|OSTYPE|LINENO|SECONDS|REPLY|IFS|SHELL|TZ|SUDO|JAVA_HOME)$`)

// WorthNaming says that a variable which no file sets deserves a warning.
func WorthNaming(name string) bool {
	return !ambientVariable.MatchString(name) && !credential.IsName(name)
}

// scriptInputs returns the first use of each input of a script. others is the text of the scripts that it runs or sources.
func scriptInputs(f source.File, others []string) (inputs source.Items) {
	if !shell.Parsable(f.Text) {
		return nil
	}
	file, err := syntax.NewParser().Parse(strings.NewReader(f.Text), "")
	if err != nil {
		return nil // the evaluation reports it
	}
	settled := map[string]bool{"HOSTNAME": true}
	for _, found := range setOrTested.FindAllStringSubmatch(demandsValue.ReplaceAllString(f.Text+"\n"+strings.Join(others, "\n"), ""), -1) {
		if strings.HasPrefix(found[1], "$") { // a part of the name that eval sets
			continue
		}
		for _, name := range shellWord.FindAllString(cmp.Or(found[1], found[0]), -1) {
			settled[name] = settled[name] || name != found[2] // -e NAME=$NAME only passes it on
		}
	}
	var functionEnd uint
	text := source.DocumentOf(f.Text, f.At)
	syntax.Walk(file, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.FuncDecl:
			functionEnd = max(functionEnd, n.End().Offset())
		case *syntax.ParamExp:
			name := cmp.Or(n.Param, &syntax.Lit{}).Value
			if !settled[name] && !ambientVariable.MatchString(name) && len(inputs) < source.MaxServers &&
				(namedVariable.MatchString(name) || (argumentName.MatchString(name) && n.Pos().Offset() >= functionEnd)) {
				settled[name], inputs = true, append(inputs, source.Item{Name: name, At: text.Place(int(n.Pos().Line()), int(n.Pos().Col()))})
			}
		}
		return true
	})
	return inputs
}

// EvaluateScript evaluates a script that is run by hand. Its inputs have unknown values, unless that hides a container which it
// starts without them, as an unknown list of options does.
func (r *Reader) EvaluateScript(f source.File) *deployment.Container {
	bare := r.trial().RunScript(f, nil)
	inputs := scriptInputs(f, bare.Trace.Scripts)
	unknown := inputs
	if len(inputs) > 0 && namedImages(r.trial().RunScript(f, inputs)) < namedImages(bare) {
		unknown = nil
	}
	h := r.RunScript(f, unknown)
	h.Inputs = inputs
	return h
}

// RunScript evaluates a script that is run by hand, with unknown values for some of its inputs.
func (r *Reader) RunScript(f source.File, unknown source.Items) *deployment.Container {
	h := &deployment.Container{Name: filepath.Base(f.At.File), At: f.At, Beside: f.At, Inputs: unknown}
	r.TraceOf(h)
	count := 0
	for _, it := range unknown {
		if n, _ := strconv.Atoi(it.Name); argumentName.MatchString(it.Name) {
			count = max(count, n, 1)
		}
	}
	args := slices.Repeat([]shell.Word{{Text: source.Opaque, At: f.At}}, count+1) // with $0
	r.ShellOf(h, nil).Start(append(InShell(f.Scalar()), args...))
	return h
}

// namedImages counts the containers of docker run whose image is named after a broker.
func namedImages(h *deployment.Container) int {
	return len(slices.DeleteFunc(RunServices(h.Trace), func(s source.Key) bool { return !shell.ServerLike.MatchString(s.Value.Str("image")) }))
}

// accountForImageInputs names the variables that the scripts of a Dockerfile expect, if no file runs its image.
func (s *Server) accountForImageInputs() {
	if s.Built == nil || s.Network != nil || s.Pod {
		return
	}
	var names []string
	for _, script := range s.Trace.Scripts {
		for _, it := range scriptInputs(source.File{At: s.At, Text: script}, s.Trace.Scripts) {
			if namedVariable.MatchString(it.Name) && WorthNaming(it.Name) &&
				s.Trace.Variables[it.Name] && !s.Env.Has(it.Name) && !slices.Contains(names, it.Name) {
				names = append(names, it.Name)
			}
		}
	}
	if len(names) > 0 {
		s.r.Log.Assume(s.Machine.Model, s.At, "", "the image's scripts read %s, which no file sets; pass the file that runs the image", strings.Join(names, ", "))
	}
}
