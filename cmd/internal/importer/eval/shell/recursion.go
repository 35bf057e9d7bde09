package shell

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// CallsItself is the failure of a script that recurses without end.
const CallsItself i18n.Msg = "the script calls itself here without end, so the server does not start; it is simulated as running"

// invocation is a call of a script with the state that decides what the script does.
type invocation struct {
	at      source.Place
	command string
	vars    map[string]variable
}

func (sh *Shell) invocation(c *Call) invocation {
	return invocation{sh.At, c.Path + " " + Joined(c.Args), maps.Clone(sh.vars)}
}

// repeats says that the same command is already being evaluated with the same arguments and variables. That happens
// to a script that is mounted over the entrypoint that it calls.
func (sh *Shell) repeats(c *Call) bool {
	now := sh.invocation(c)
	found := slices.ContainsFunc(sh.callers, func(old invocation) bool {
		return old.at == now.at && old.command == now.command &&
			maps.EqualFunc(old.vars, now.vars, func(a, b variable) bool { return a.Str == b.Str && slices.Equal(a.List, b.List) })
	})
	if found && !sh.mayHaveLeft && !sh.background && !c.Hook && !slices.ContainsFunc(sh.Trace.Calls, Starts) {
		sh.Failing(c.Name, CallsItself)
		sh.Trace.endless = true
	}
	return found
}
