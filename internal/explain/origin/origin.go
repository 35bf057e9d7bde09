// Package origin follows a reason back to the fault or operation that led to it. A reason says what held while clients
// waited, such as a request that has to time out. Unless it names a failure itself, that is only the end of the answer.
//
// The precedence is that of all causes. [Propose] finds the faults that the run itself points to, package ablation adds
// and withdraws faults by reruns, and [Tell] words what remains. The package takes plain data and knows no broker.
package origin

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Propose names a fault in the reasons that only a failure can bring about, if the run leaves no doubt which one it was.
// The times of the windows are those of the result.
func Propose(r *result.Result, windows []faults.Window) {
	schedule := newSchedule(windows)
	eachWait(r, func(in *result.Incident, why *result.Reason) {
		felt := schedule.inForce(timeOf(in.From-in.Idle), timeOf(why.From))
		if names := faultsOnHosts(why, felt); len(names) > 1 && slices.Contains(shortages, blocker.Kind(why.Blocker)) {
			why.Fault, why.OtherFaults = names[0], strings.Join(names[1:], " ")
		} else if blocker.StageOf(why) == blocker.Aftermath {
			why.Fault = suspect(in, why, felt)
		}
	})
}

// shortages are the blockers that say that too few servers are left. Each server that they name is necessary for that.
var shortages = []blocker.Kind{blocker.NoMajority, blocker.TooFewInSync}

// faultsOnHosts names the first fault that has hit each host of a reason.
func faultsOnHosts(why *result.Reason, windows []faults.Window) (names []string) {
	for _, host := range strings.Fields(why.Hosts) {
		i := slices.IndexFunc(windows, func(w faults.Window) bool { return slices.Contains(hostsOf(w), host) })
		if i >= 0 && !slices.Contains(names, windows[i].Name) {
			names = append(names, windows[i].Name)
		}
	}
	return names
}

// suspect returns the one fault that has hit the hosts of a reason, or else the one with which its incident began.
func suspect(in *result.Incident, why *result.Reason, windows []faults.Window) string {
	named := strings.Fields(why.Hosts)
	hit := sliceutil.Filter(windows, func(w faults.Window) bool {
		return sliceutil.Overlap(hostsOf(w), named)
	})
	if len(hit) > 0 {
		windows = hit
		if isOneFault(hit) {
			return hit[0].Name
		}
	}
	recent := sliceutil.Filter(windows, func(w faults.Window) bool { return w.From >= timeOf(in.From-in.Idle)-sample.Reaction })
	if len(recent) > 0 && isOneFault(recent) && recent[0].From <= timeOf(in.From)+sample.Resolution {
		return recent[0].Name
	}
	return ""
}

// Tell words the faults that the reasons of a result name. describe says how some occurrences of one fault began;
// it gets the first for each set of hosts.
func Tell(r *result.Result, windows []faults.Window, describe func([]faults.Window) i18n.Text) {
	schedule := newSchedule(windows)
	tell := func(why *result.Reason, from, to result.Number) {
		var texts []i18n.Text
		for _, name := range append([]string{why.Fault}, strings.Fields(why.OtherFaults)...) {
			if name == "" {
				continue
			}
			own := sliceutil.Filter(schedule.inForce(timeOf(from), timeOf(to)), func(w faults.Window) bool { return w.Name == name })
			if len(own) == 0 {
				own = sliceutil.Filter(windows, func(w faults.Window) bool { return w.Name == name && w.From <= timeOf(to)+sample.Resolution })
			}
			if len(own) > 0 {
				texts = append(texts, describe(own))
			}
		}
		for i, text := range texts {
			if i > 0 {
				text = i18n.Textf("%[1]s, and %[2]s", why.Origin, text)
			}
			why.Origin = text
		}
	}
	eachWait(r, func(in *result.Incident, why *result.Reason) { tell(why, in.From-in.Idle, why.To) })
	for i := range r.Harms {
		for k := range r.Harms[i].Reasons {
			why := &r.Harms[i].Reasons[k]
			if wait := sameWait(r, why); wait != nil {
				why.Fault, why.OtherFaults, why.Origin = wait.Fault, wait.OtherFaults, wait.Origin
			} else {
				tell(why, why.From, r.Ended) // a loss has the time of its acknowledgement, and its cause comes later
			}
		}
	}
}

// sameWait returns the reason of an incident that has an origin and has also harmed messages, or nil.
func sameWait(r *result.Result, harm *result.Reason) (found *result.Reason) {
	eachWait(r, func(_ *result.Incident, why *result.Reason) {
		during := timeOf(why.From) <= timeOf(harm.To) && timeOf(harm.From) <= timeOf(why.To)+sample.Reaction
		same := why.Rule == harm.Rule && why.Because == harm.Because && why.Hosts == harm.Hosts
		if found == nil && during && same && why.Fault != "" {
			found = why
		}
	})
	return found
}

// eachWait visits the reasons of all incidents.
func eachWait(r *result.Result, visit func(*result.Incident, *result.Reason)) {
	for i := range r.Incidents {
		in := &r.Incidents[i]
		lists := [][]result.Reason{in.Reasons}
		for _, p := range in.ByPartition {
			lists = append(lists, p.Reasons)
		}
		for _, list := range lists {
			for k := range list {
				visit(in, &list[k])
			}
		}
	}
}

func isOneFault(windows []faults.Window) bool {
	return !slices.ContainsFunc(windows, func(w faults.Window) bool { return w.Name != windows[0].Name })
}

func hostsOf(w faults.Window) []string {
	if w.Op != nil {
		return slices.Concat(w.Hosts, w.Op.Order)
	}
	return w.Hosts
}

func timeOf(n result.Number) sim.Time { return sim.Time(n.Nanoseconds()) }
