package serve

import (
	"slices"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve/internal/history"
	"github.com/mqsim/mqsim/verdict"
	"github.com/mqsim/mqsim/verdict/autopsy"
)

// applicationChoices are the outcomes that an external client can bring about by itself, so that they are no violation
// of a broker's guarantee. They apply where the model's own table has no explanation.
func applicationChoices() (lines []models.Promise) {
	by := models.Circumstance("the application's own requests")
	allow := func(why i18n.Msg, causes ...string) {
		for _, cause := range causes {
			line := models.Allow(by, "mqsim serve", why)
			line.Cause = cause
			lines = append(lines, line)
		}
	}
	allow("The queue was deleted when its consumer's connection broke, because it was exclusive or auto-delete.",
		autopsy.Retention)
	allow("The client decides which messages it reads, when and how often. The protocol does not show whether this behaviour was intended.",
		"skipped", "duplicate", "reordered", "offset-backwards")
	for _, cause := range append(slices.Clone(autopsy.Causes), verdict.Unexplained) {
		line := models.Allow(models.Circumstance("a cause that mqsim cannot tell"), "mqsim serve",
			"The message was routed to several queues and lost in one of them. mqsim traces a message, not each of its copies, so it cannot tell which setting allowed the loss.",
			history.SeveralQueues)
		line.Cause = cause
		lines = append(lines, line)
	}
	return lines
}

// Missing returns the harms of a session's report that fail a test: acknowledged messages that were lost, and records
// that a Kafka consumer group moved past in a session with faults. Without a fault, a group skips only what its
// application chooses to.
func Missing(r *result.Result) []result.Harm {
	faulted := len(r.Faults)+len(r.Operations) > 0
	return slices.DeleteFunc(slices.Clone(r.Harms), func(h result.Harm) bool {
		return h.Kind != result.HarmLost && (h.Kind != result.HarmSkipped || r.Model != "kafka" || !faulted)
	})
}
