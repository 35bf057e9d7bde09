package faultkind

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
)

// AimsAtClients reports whether a fault of a scenario selects only producers and consumers. Its action does not tell:
// to a client, kill is the same as client-crash.
func AimsAtClients(f *faults.Spec) bool {
	mayBeServer := func(t faults.Term) bool {
		return t.Among != faults.ClientHost && !strings.HasPrefix(t.Word, "producer") && !strings.HasPrefix(t.Word, "consumer")
	}
	return !f.Selector.Empty() && !slices.ContainsFunc(f.Selector.Terms, mayBeServer)
}
