package runner

import (
	"reflect"
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
)

// This file finds the faults that took hold and yet changed nothing, so that a good result is not taken for proof that the cluster
// survives them. Counting what a fault has hit cannot tell: brokers read a wrong clock all the time, mostly without consequence.

// maxLatentReruns bounds the cost for a long schedule.
const maxLatentReruns = 4

// describeIdleFaults returns a note on each latent fault without which the clients have the same history.
func (x *execution) describeIdleFaults(r *result.Result) (notes []result.Text) {
	var suspects []string
	for _, w := range x.inject.Windows {
		tookHold := w.TookHold && w.Spec != nil && faults.KindOf(w.Action).Latent
		if tookHold && !isBlamed(r, w.Name) && !slices.Contains(suspects, w.Name) {
			suspects = append(suspects, w.Name)
		}
	}

	for _, name := range suspects[:min(len(suspects), maxLatentReruns)] {
		if x.isSameWithout(name) {
			notes = append(notes, i18n.Textf("the fault %s changed nothing for the clients: without it, every send and delivery is the same", name))
		}
	}
	return notes
}

// isBlamed reports whether a result traces an incident or a harm to a fault.
func isBlamed(r *result.Result, fault string) bool {
	blames := func(why result.Reason) bool { return why.Fault == fault }
	return slices.ContainsFunc(r.Incidents, func(in result.Incident) bool { return slices.ContainsFunc(in.Reasons, blames) }) ||
		slices.ContainsFunc(r.Harms, func(h result.Harm) bool { return slices.ContainsFunc(h.Reasons, blames) })
}

// isSameWithout reruns the scenario without a fault, and compares the histories.
func (x *execution) isSameWithout(fault string) bool {
	sc := *x.sc
	sc.Faults = slices.DeleteFunc(slices.Clone(sc.Faults), func(s faults.Spec) bool { return s.Name == fault })
	how := manner{rerun: true, random: true, plain: true, unexplained: true, stop: x.how.stop, shuffle: x.how.shuffle}
	y, err := executeAs(how, &sc, x.sys, x.seed, "", nil)
	if err != nil {
		return false
	}
	defer y.release()
	return !y.stopped() && isSameHistory(x.driver.History(), y.driver.History())
}

// isSameHistory compares the sends, the deliveries and the final reads of two runs.
func isSameHistory(a, b *workload.History) bool {
	sameSend := func(s, t workload.Send) bool { return s.Due == t.Due && s.Done == t.Done && s.Status == t.Status }
	for p := range a.Producers {
		if !slices.EqualFunc(a.Sends(p), b.Sends(p), sameSend) {
			return false
		}
	}
	return slices.Equal(a.Deliveries, b.Deliveries) && reflect.DeepEqual(a.Audit, b.Audit)
}
