package deployment

import (
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// imageScript matches the other scripts that the known images contain.
var imageScript = lazyregexp.New(`bitnami/|^/etc/(confluent|kafka)/docker/|zookeeper-|zkEnv`)

// ConfigFolder matches the folders that usually hold a server's settings.
var ConfigFolder = lazyregexp.New(`(?i)^/etc/(kafka|rabbitmq|rocketmq)$|(conf|config|configs|conf\.d|etc/rabbitmq|scripts?|initdb\.d|definitions)$`)

var editor = source.AnyOf(`sed perl cp mv envsubst`)

var consoleJar = lazyregexp.New(`-jar \S*rocketmq-(console|dashboard|exporter)`)

// Understood says that the effect of a call is known.
func Understood(c *shell.Call) bool {
	edits := editsConfig(c)
	check := (c.Name == "dub" || c.Name == "ub") && !strings.Contains(source.FirstOr(c.Operands(), ""), "template") // Confluent's helpers
	version := len(c.Args) == 1 && slices.Contains([]string{"-version", "--version"}, c.Args[0].Text)
	console := c.Name == "java" && consoleJar.MatchString(shell.Joined(c.Args))
	link := strings.Contains(c.Path, "://") // a note that lacks its #
	return check || version || console || link || c.ManagesContainers() || (!edits && shell.HarmlessProgram.MatchString(c.Name)) ||
		c.IsTool() || shell.Starts(c) || imageScript.MatchString(c.Path)
}

// editsConfig says that a general tool seems to change configuration files.
func editsConfig(c *shell.Call) bool {
	edits := (c.Name == "sed" || c.Name == "awk" || c.Name == "xargs" || c.Name == "curl" || c.Name == "wget") && c.NamesConfig()
	switch c.Name {
	case "find", "xargs":
		edits = edits || slices.ContainsFunc(c.Args, func(w shell.Word) bool { return editor.MatchString(w.Text) })
	case "tar", "unzip":
		edits = !c.Setup && slices.ContainsFunc(c.Args, func(w shell.Word) bool { return ConfigFolder.MatchString(path.Clean(w.Text)) })
	}
	return edits
}

// Trace is what the commands of a container do, apart from the files that they write, which become mounts.
type Trace struct {
	*shell.Trace
	Missing      []MountedFile   // mounted files that a command needs and that were not found
	UnknownFiles []shell.Word    // the files of unknown content that commands certainly read
	Files        map[string]bool // the paths of the files that commands read
	Scripts      []string        // the text of the scripts that commands run
}

// NewTrace returns a trace of some calls.
func NewTrace(calls ...*shell.Call) *Trace {
	return &Trace{Trace: shell.NewTrace(calls...), Files: map[string]bool{}}
}

// Find returns the last call of the container's own command whose path matches, or nil.
func (t *Trace) Find(pattern *lazyregexp.Regexp) *shell.Call {
	for _, c := range slices.Backward(t.Calls) {
		if !c.Setup && !c.Hook && pattern.MatchString(c.Path) {
			return c
		}
	}
	return nil
}

// Incomplete says that the commands may do something that was not read.
func (t *Trace) Incomplete() bool {
	return len(t.Problems)+len(t.Missing) > 0 || slices.ContainsFunc(t.Calls, func(c *shell.Call) bool { return !c.Setup && !Understood(c) })
}
