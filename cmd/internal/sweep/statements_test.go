package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// falseStatements returns what a report says and cannot be true.
func falseStatements(r *result.Result) (list []string) {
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
