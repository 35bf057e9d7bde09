package playback

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file words the last step of a sequence. It takes the outcomes from the ledger, as the report does.

// Verdict is what the checker has found in a run.
type Verdict struct {
	Lost    []sim.MsgID
	Traces  []autopsy.Finding // of the lost messages
	Harms   []result.Harm
	Victims [][]ledger.Victim // of each harm
	// ReasonsOf returns the reasons of each harm for some messages alone.
	ReasonsOf func([]sim.MsgID) [][]result.Reason
	// Outages are the incidents in which service was down.
	Outages []result.Incident
}

func (v *Verdict) awaitsRepair(id sim.MsgID) bool {
	return slices.ContainsFunc(v.Traces, func(f autopsy.Finding) bool { return f.ID == id && f.AwaitsRepair() })
}

// findLateDelivery returns the index of the delivery in which a message came out of order, or -1.
func (v *Verdict) findLateDelivery(id sim.MsgID) int {
	for i, victims := range v.Victims {
		k := slices.IndexFunc(victims, func(x ledger.Victim) bool { return x.ID == id })
		if k >= 0 && v.Harms[i].Kind == result.HarmReordered {
			return int(victims[k].Delivery)
		}
	}
	return -1
}

// outcome is the kind of an effect in the last step, and its sentence about some messages.
type outcome struct {
	kind     string
	sentence i18n.Msg
}

var (
	outcomeExpired  = outcome{result.EffectExpired, "Expired or deleted: no consumer ever processes %s."}
	outcomeUnread   = outcome{result.EffectUnread, "When the run ends, the cluster still has %s, which no consumer has processed."}
	outcomeStranded = outcome{result.EffectStranded, "Stranded: a disk still has %s, but no consumer can read from there."}
	outcomeSent     = outcome{result.EffectLost, "Sent, but lost: no consumer ever processes %s."}
	outcomeStored   = outcome{result.EffectUnknown, "Outcome unknown: the producer never learns that the cluster has stored %s."}
	outcomeDropped  = outcome{result.EffectUnknown, "Neither acknowledged nor delivered: no consumer processes %s."}

	outcomeOfHarm = map[result.HarmKind]outcome{
		impact.Expired:       outcomeExpired,
		result.HarmLost:      {result.EffectLost, "Acknowledged, but lost: no consumer ever processes %s."},
		result.HarmSkipped:   {result.EffectSkipped, "Skipped: the consumers never process %s."},
		result.HarmPhantom:   {result.EffectPhantom, "Rejected, but delivered: the consumers process %s."},
		result.HarmDiscarded: {result.EffectErased, "Lost after delivery: the cluster no longer has %s, which no consumer can read again."},
		result.HarmFailed:    {result.EffectRejected, "Send failed: the producer gets no acknowledgement for %s."},
		result.HarmWeak:      {result.EffectWeak, "Weakly acknowledged: the broker's response withholds a guarantee for %s."},
		result.HarmDuplicate: {result.EffectRepeated, "Duplicated: the consumers process %s more than once."},
		result.HarmReordered: {result.EffectReordered, "Out of order: the consumers process %s after a later message of the same producer."},
	}
)

// findOutcomes words the outcomes of the messages. A sequence of a fixed length tells only losses, because it may end long
// before the others come about.
func (p *Plan) findOutcomes(h *workload.History, v Verdict) {
	for i := range v.Harms {
		harm := &v.Harms[i]
		hit := func(id sim.MsgID) bool {
			return slices.ContainsFunc(v.Victims[i], func(x ledger.Victim) bool { return x.ID == id })
		}
		if p.isComplete() || harm.Kind == result.HarmLost {
			p.addHarm(h, &v, i, p.numbers(hit))
		}
	}
	lost := p.withOutcome(result.EffectLost)
	for _, n := range lost {
		p.messages[n-1].Lost = true
	}
	told := slices.Concat(lost, p.withOutcome(result.EffectStranded), p.withOutcome(result.EffectExpired), p.withOutcome(result.EffectSkipped))
	untold := func(id sim.MsgID) bool { return !slices.Contains(told, slices.Index(p.ids, id)+1) }
	p.addOutcome(outcomeExpired, p.numbers(func(id sim.MsgID) bool { // compaction does no harm
		return untold(id) && slices.Contains(v.Lost, id)
	}))
	if p.isComplete() && len(h.Consumers) > 0 {
		p.addOutcome(outcomeUnread, p.numbers(func(id sim.MsgID) bool { return untold(id) && h.Send(id).Served() && !h.ReceivedByAny(id) }))
	}
	if p.selection.First != "" && len(p.outcomes) == 0 {
		p.addDelay(v.Outages)
	}
}

// addDelay adds the outage that the first message stands for, if any, with the cause that held longest.
func (p *Plan) addDelay(outages []result.Incident) {
	i := slices.IndexFunc(outages, func(in result.Incident) bool { return in.Example == p.messages[0].ID })
	if i < 0 {
		return
	}

	outage, first := &outages[i], []int{1}
	text := i18n.Textf("Delayed: %s waits while writes are down for %s s.", messagesText(first), outage.Length().Fixed(1))
	if outage.Side == result.ReadSide {
		text = i18n.Textf("Delayed: %s waits while reads are down for %s s.", messagesText(first), outage.Length().Fixed(1))
	}
	p.outcomes = append(p.outcomes, result.SequenceEffect{Kind: result.EffectDelayed, Messages: first, Text: text})

	deciding := slices.DeleteFunc(slices.Clone(outage.Reasons), func(r result.Reason) bool { return r.Outlasted })
	if len(deciding) > 0 {
		longest := slices.MaxFunc(deciding, func(a, b result.Reason) int { return (a.To - a.From).Cmp(b.To - b.From) })
		p.outcomes = append(p.outcomes, result.SequenceEffect{Kind: result.EffectCause, Text: i18n.Textf("Cause: %s.", longest.Text)})
	}
}

// addHarm adds the outcomes of some victims of a harm, followed by their own causes.
func (p *Plan) addHarm(h *workload.History, v *Verdict, index int, victims []int) {
	harm := &v.Harms[index]
	var order []outcome
	messages := map[outcome][]int{}
	for _, n := range victims {
		o := outcomeOf(h, harm, p.ids[n-1])
		if p.selection.Whole && v.awaitsRepair(p.ids[n-1]) { // on the front page, a repair may yet bring it back
			o = outcomeStranded
		}
		if messages[o] == nil {
			order = append(order, o)
		}
		messages[o] = append(messages[o], n)
	}
	for _, o := range order {
		p.addOutcome(o, messages[o])
	}
	if len(victims) == 0 || len(harm.Reasons) == 0 {
		return
	}
	harm = v.narrow(index, p.ids)
	if harm.Kind == result.HarmLost || harm.Kind == result.HarmDiscarded {
		p.lossCauses = append(p.lossCauses, harm.Reasons...)
	}

	cause := i18n.Textf("Cause: %s.", timeline.HarmCause(harm))
	if harm.Subscriber != "" && len(h.Groups) > 1 {
		cause = i18n.Textf("This concerns %s. %s", harm.Subscriber, cause)
	}
	p.outcomes = append(p.outcomes, result.SequenceEffect{Kind: result.EffectCause, Text: cause})
}

// narrow returns a harm as far as it concerns some messages.
func (v *Verdict) narrow(index int, ids []sim.MsgID) *result.Harm {
	own := v.Harms[index]
	if len(own.Reasons) == 1 && !own.Reasons[0].Combined { // all its messages have that cause
		return &own
	}

	own.Reasons, own.Count = v.ReasonsOf(ids)[index], 0
	for _, r := range own.Reasons {
		own.Count += r.Count
	}
	return &own
}

// outcomeOf returns the outcome of a victim of a harm. The run knows what became of a send whose producer does not.
func outcomeOf(h *workload.History, harm *result.Harm, id sim.MsgID) outcome {
	send, kind := h.Send(id), impact.KindOf(harm)
	switch {
	case kind == result.HarmLost && h.Producers[id.Producer()].Unconfirmed:
		return outcomeSent
	case harm.Kind != result.HarmUnknown:
		return outcomeOfHarm[kind]
	case send.Served() || send.OnDisk() || h.ReceivedByAny(id):
		return outcomeStored
	}
	return outcomeDropped
}

// addOutcome adds an outcome of some messages, if there are any.
func (p *Plan) addOutcome(o outcome, messages []int) {
	if len(messages) > 0 {
		p.outcomes = append(p.outcomes, result.SequenceEffect{Kind: o.kind, Messages: messages, Text: i18n.Textf(o.sentence, messagesText(messages))})
	}
}

// numbers returns the numbers of the messages that meet a condition.
func (p *Plan) numbers(meets func(sim.MsgID) bool) (numbers []int) {
	for i, id := range p.ids {
		if meets(id) {
			numbers = append(numbers, i+1)
		}
	}
	return numbers
}

// withOutcome returns the numbers of the messages that have an outcome.
func (p *Plan) withOutcome(kind string) (numbers []int) {
	for _, e := range p.outcomes {
		if e.Kind == kind {
			numbers = append(numbers, e.Messages...)
		}
	}
	return numbers
}
