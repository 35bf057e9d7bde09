package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/result"
)

// falseStatements checks what a report says against the history, and returns what is not true.
func falseStatements(r *result.Result, f *figures) (list []string) {
	for i := range r.Incidents {
		in := &r.Incidents[i]
		if in.Kind != result.Down {
			continue
		}
		untold, total := successesDuring(in, f)
		if untold > in.Trickle {
			list = append(list, fmt.Sprintf("%s downtime from %s to %s has %d successes, of which %d are told",
				in.Side, in.From, in.To, untold, in.Trickle))
		}
		if total > in.Messages {
			list = append(list, fmt.Sprintf("%s downtime from %s to %s lets %d messages through and holds up only %d",
				in.Side, in.From, in.To, total, in.Messages))
		}
	}
	for _, h := range r.Harms {
		var attributed int64
		for _, reason := range h.Reasons {
			attributed += reason.Count
		}
		ofSends := h.Kind == result.HarmFailed || h.Kind == result.HarmUnknown || h.Kind == result.HarmWeak
		if attributed != h.Count && (attributed > 0 || ofSends) {
			list = append(list, fmt.Sprintf("the causes of %d %s messages account for %d", h.Count, h.Kind, attributed))
		}
	}
	for _, m := range r.Story {
		if text := m.Sentence(); strings.Contains(text.En+text.Zh, "%!") {
			list = append(list, "malformed: "+text.En+" "+text.Zh)
		}
		incident := m.Kind == result.MomentResumed || m.Kind == result.MomentStands || m.Kind == result.MomentImpaired
		if m.Because.IsZero() && (incident || m.Kind == result.MomentLost) {
			list = append(list, "without a cause: "+m.Text.En)
		}
	}
	return list
}

// premises are words in a cause, each with the words of which the scenario must have one for that cause to be possible.
var premises = []struct{ cause, scenario *regexp.Regexp }{
	{regexp.MustCompile(`(lost|lose|loses|no) power|power (failure|loss)`), regexp.MustCompile(`action: (power-loss|wipe)`)},
	{regexp.MustCompile(`lost its disk|empty disk|lose their disks|node's disk`), regexp.MustCompile(`wipe|forget-node|reset-node`)},
	{regexp.MustCompile(`network partition`), regexp.MustCompile(`action: (partition|reset|loss|pause)`)},
	{regexp.MustCompile(`(is|was) paused`), regexp.MustCompile(`action: pause|pause-client`)},
	{regexp.MustCompile(`corrupt|invalid checksum`), regexp.MustCompile(`action: (disk-corrupt|power-loss)`)},
	{regexp.MustCompile(`crash`), regexp.MustCompile(`action: (kill|power-loss|wipe|client-crash|disk-error|disk-full)|capacity: [0-9]+MB`)},
	{regexp.MustCompile(`fails? to process|poison`), regexp.MustCompile(`fail:|poison:`)},
	{regexp.MustCompile(`application (resends|resent)`), regexp.MustCompile(`resend:`)},
	{regexp.MustCompile(`transaction`), regexp.MustCompile(`transactional.id|sendMessageInTransaction|tx: true`)},
	{regexp.MustCompile(`an operator closed`), regexp.MustCompile(`close-connections`)},
	{regexp.MustCompile(`clock`), regexp.MustCompile(`action: clock`)},
}

// impossibleCauses returns the causes in a report that presuppose something which its scenario does not have.
func impossibleCauses(r *result.Result, scenario string) (list []string) {
	var causes []string
	add := func(reasons []result.Reason) {
		for _, x := range reasons {
			causes = append(causes, x.Text.En)
		}
	}
	for i := range r.Incidents {
		add(r.Incidents[i].Reasons)
		for _, p := range r.Incidents[i].ByPartition {
			add(p.Reasons)
		}
	}
	for i := range r.Harms {
		add(r.Harms[i].Reasons)
	}
	for i := range r.Outages {
		add(r.Outages[i].Reasons)
	}
	for _, m := range r.Story {
		causes = append(causes, m.Because.En)
	}
	for _, p := range premises {
		if i := slices.IndexFunc(causes, p.cause.MatchString); i >= 0 && !p.scenario.MatchString(scenario) {
			list = append(list, "impossible cause: "+causes[i])
		}
	}
	return list
}

// successesDuring counts what an incident's clients achieved on its partitions, away from the ends of the incident.
// The report has to mention those of each partition's least successful client, or, if it says that they did not all fail
// together, those of the least successful partition. The first and the last fifth of the incident are not checked.
func successesDuring(in *result.Incident, f *figures) (mentioned, total int64) {
	traffic, owners := &f.writes, in.Clients
	if in.Side == result.ReadSide {
		traffic, owners = &f.reads, []string{in.Subscriber}
	}
	margin := max(time.Second, duration(in.Length())/5)
	var counts []int64
	for _, partition := range in.Partitions {
		var byOwner []int64
		for _, owner := range owners {
			var n int64
			for _, w := range traffic.waits[lane{owner, partition}] {
				if w.served && !w.routed && w.to > duration(in.From)+margin && max(w.to, w.unproven) < duration(in.To)-margin {
					n++
					if in.FirstResumed == 0 || w.to < duration(in.FirstResumed) { // it says when a part had resumed
						total++
					}
				}
			}
			byOwner = append(byOwner, n)
		}
		if len(byOwner) > 0 {
			counts = append(counts, slices.Min(byOwner))
			mentioned += slices.Min(byOwner)
		}
	}
	if len(counts) > 0 && (in.Uneven || in.Repeats > 0) {
		return slices.Min(counts), total
	}
	return mentioned, total
}
