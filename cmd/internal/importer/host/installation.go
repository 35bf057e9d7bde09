package host

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Installation is a server with the machine on which it is installed.
type Installation struct {
	Host    *Host
	Machine *deployment.Machine
}

// setupWord matches the steps of an installation whose absence keeps a cluster from forming.
var setupWord = lazyregexp.New(`(?i)myid|cookie|kafka-storage|ln -s`)

// NoteSteps records the steps that a task or a script names, whether or not it could be evaluated.
func (h *Host) NoteSteps(text string) {
	for _, word := range setupWord.FindAllString(text, -1) {
		h.Steps[strings.ToLower(word)] = true
	}
}

// Lacks says that everything was read, and that nothing on the host names a step.
func (in Installation) Lacks(step string) bool {
	return !in.Host.Steps[step] && !in.Host.r.HasUnread(in.Machine.Model)
}

// Finish runs the checks when the servers of all hosts are known.
func (r *Reader) Finish() {
	for _, in := range r.Installations {
		for _, f := range in.Host.Written() {
			in.Host.NoteSteps(f.Target + " " + f.Written.Text())
		}
		in.Host.NoteSteps(strings.Join(in.Host.Trace.Scripts, " "))
		switch {
		case !slices.Contains(r.Out.Machines, in.Machine):

		case in.Machine.Model == "rabbitmq":
			in.Machine.Node.OwnCookie = in.Lacks("cookie") && in.Machine.Joins == deployment.JoinsSurely
		default:
			r.Work.Check(in)
		}
	}
}
