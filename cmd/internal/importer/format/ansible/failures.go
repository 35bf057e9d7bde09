package ansible

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file finds the fail and assert tasks at which a play stops.

// checkFailure warns if a fail or assert task certainly fails with the variables in the files. Extra variables can
// prevent that, so the evaluation continues.
func (t *task) checkFailure() {
	if t.assumed || t.doubtful || t.mayContinue {
		return
	}
	if t.is("fail") || slices.ContainsFunc(t.module.Value.Peek("that").Scalars(), func(c *source.Tree) bool {
		return !t.needsRun(c) && t.outcomeOf(c) == source.Fails
	}) {
		t.r.Log.Assume("", t.module.At, t.module.Name,
			"with the variables in the files, the play stops here and deploys nothing further; the later tasks were read as if it continued")
	}
}

// excusesFailure says that a failure in a task, a block or a role may not stop the play: it is handled, or only a run
// shows whether it is reached.
func (s scope) excusesFailure(t *source.Tree) bool {
	return t.Has("rescue") || t.Has("ignore_errors") || t.Has("failed_when") || slices.ContainsFunc(t.Peek("when").Scalars(), s.needsRun)
}
