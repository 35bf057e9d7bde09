package result

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// The kinds of a Moment.
const (
	MomentScene     = "scene"      // the system: product, version, replication and settings
	MomentFault     = "fault"      // a fault starts
	MomentOperation = "operation"  // an operator's command
	MomentFailure   = "failure"    // something fails that the scenario did not inject
	MomentNoticed   = "noticed"    // the cluster detects a failure
	MomentUndone    = "undone"     // a fault or an alarm ends
	MomentBack      = "back"       // a server is up again
	MomentTakesOver = "takes-over" // a new leader, master or controller
	MomentInSync    = "in-sync"    // a replica falls behind, is truncated or catches up
	MomentReads     = "reads"      // what a consumer reads, or where
	MomentResumed   = "resumed"    // downtime ends
	MomentPause     = "pause"      // a brief pause of writes ends; only in files from before 0.9.0
	MomentStands    = "stands"     // downtime starts that does not end
	MomentImpaired  = "impaired"   // degraded service or lag starts
	MomentLost      = "lost"       // acknowledged messages are lost
	MomentHarm      = "harm"       // any other outcome of messages than one timely delivery
)

// Sentence is the text of a moment followed by its cause, if it has one.
func (m Moment) Sentence() Text {
	if m.Because.IsZero() {
		return m.Text
	}
	return i18n.Textf("%s. Cause: %s", m.Text, m.Because)
}

// Worse reports whether an incident is of a worse kind than another, or of the same kind and longer.
func (i *Incident) Worse(other *Incident) bool {
	kinds := []IncidentKind{Lagging, Degraded, Down}
	if i.Kind != other.Kind {
		return slices.Index(kinds, i.Kind) > slices.Index(kinds, other.Kind)
	}
	return i.Length() > other.Length()
}
