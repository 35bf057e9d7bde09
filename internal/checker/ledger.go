package checker

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// harmOf is the harm that an anomaly does to a client. Anomalies of offsets show only in the others.
var harmOf = [anomalies]result.HarmKind{
	duplicate: result.HarmDuplicate, reordered: result.HarmReordered, phantom: result.HarmPhantom,
	corrupted: result.HarmCorrupted, skipped: result.HarmSkipped,
}

// label identifies the group of losses or anomalies that a guarantee, or the lack of one, puts a message in.
func label(cause string, p *models.Promise) ledger.Label {
	if p == nil {
		return ledger.Label{Cause: cause, Class: result.Violation}
	}
	return ledger.Label{
		Cause: cause, Class: result.Class(p.Class.String()), By: p.By, Why: p.Why, Source: p.Source,
	}
}

func (out *findings) labelLoss(id sim.MsgID, cause string, p *models.Promise) {
	out.labelled = append(out.labelled, ledger.Finding{Kind: result.HarmLost, ID: id, Delivery: -1, Label: label(cause, p)})
}

// label hands an occurrence to the ledger, if it does harm. p is its line of the guarantee table, or nil.
func (out *findings) label(harm result.HarmKind, o *occurrence, l ledger.Label, p *models.Promise) {
	if harm == "" {
		return
	}
	out.labelled = append(out.labelled, ledger.Finding{
		Kind: harm, ID: o.id, Delivery: int(o.delivery), Group: o.group, Offset: o.offset, Label: l,
		Passed: (p != nil && p.Passes) || slices.Contains(o.seen, models.Removed) ||
			slices.Contains(o.seen, models.PassedOver) || slices.Contains(o.seen, models.OffsetReused),
		Filtered: p != nil && slices.Contains(p.Needs, models.Unsubscribed),
	})
}

// measureOutcomes adds the ledger's counts, which exist for a whole run only.
func measureOutcomes(m result.Metrics, l *result.Ledger) {
	m["failed_sends"] = result.Int(l.Writes.Failed + l.Writes.Unknown)
	m["weak_acks"], m["late_acks"] = result.Int(l.Writes.Weak), result.Int(l.Writes.Late)
	var late, waiting int64
	for _, r := range l.Reads {
		late, waiting = late+r.Late, waiting+r.Waiting
	}
	m["late_deliveries"], m["waiting"] = result.Int(late), result.Int(waiting)
}
