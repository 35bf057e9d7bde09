package advice

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file decides which mitigations are tried first.

// PutDefaultsFirst adds, before each mitigation that lowers a setting from above its default to below it, one that only
// restores the default. That value is the one which the vendor tests.
func PutDefaultsFirst(list []models.Cure, set *models.Resolved) (out []models.Cure) {
	for _, m := range list {
		if change := findDefaultBetween(m, set); change != "" {
			main := m.Only(m.Set[:1])
			out = append(out, models.Cure{ID: main.ID, Set: []string{change}, Against: m.Against, Needs: m.Needs, TradeOff: main.TradeOff})
		}
		out = append(out, m)
	}
	return out
}

// findDefaultBetween returns the change to the default that the main change of a mitigation passes on its way down, or "".
func findDefaultBetween(m models.Cure, set *models.Resolved) string {
	if len(m.Set) == 0 {
		return ""
	}
	c := spelling.Parse(m.Set[0])
	setting := set.Table().Find(c.Section, c.Name)
	advised, err := strconv.Atoi(c.Value)
	if setting == nil || err != nil || !set.Has(c.Section, c.Name) {
		return ""
	}

	text, _ := set.Default(setting)
	usual, _ := strconv.Atoi(text)
	current, _ := strconv.Atoi(set.Str(c.Section, c.Name))
	if current <= usual || usual <= advised {
		return ""
	}
	return strings.TrimSuffix(m.Set[0], c.Value) + text
}

// CauseFirst moves the mitigations that address the main cause of a run's worst problem before the others. Both keep their
// order of preference. One that only raises a limit does not remove a cause.
func CauseFirst(list []models.Cure, r *result.Result) []models.Cure {
	worst := problems(r)
	if len(worst) == 0 {
		return list
	}
	cause := mainCause(r, worst[0])
	var first, rest []models.Cure
	for _, m := range list {
		if !m.RaisesLimit && slices.Contains(m.Against, worst[0].metric) && addresses(m, cause) {
			first = append(first, m)
		} else {
			rest = append(rest, m)
		}
	}
	return append(first, rest...)
}

// addresses reports whether a mitigation is meant for the defect, the rule or the setting of a reason, or changes that setting.
func addresses(m models.Cure, why result.Reason) bool {
	if len(m.Set) == 0 {
		return false
	}
	if why.Quirk != "" && slices.ContainsFunc(m.Set, func(change string) bool { return strings.HasPrefix(change, "version=") }) {
		return true
	}
	changed, _, _ := strings.Cut(m.Set[0], "=")
	words := append(strings.Fields(why.Because), why.Rule)
	topology := !strings.Contains(why.Setting, ".") // another mode keeps its place after the cheaper migrations
	if !why.Incidental && !why.Unexpired && !topology {
		words = append(words, why.Setting)
	}
	return slices.ContainsFunc(append([]string{changed, m.Removes}, m.Needs...), func(word string) bool { return word != "" && slices.Contains(words, word) })
}

// mainCause returns the main reason of the longest incident of a problem, or the one with the most messages; zero if it has none.
func mainCause(r *result.Result, problem outcome) (main result.Reason) {
	var longest result.Number
	for i := range r.Incidents {
		if in := &r.Incidents[i]; result.IncidentMetric(in.Side, in.Kind) == problem.metric && in.Length() > longest {
			main, longest = ledger.MainReason(in), in.Length()
		}
	}
	for _, h := range r.Harms {
		for _, why := range h.Reasons {
			if harmMetrics[h.Kind] == problem.metric && why.Count > main.Count {
				main = why
				main.Setting = "" // it only allows the harm, and the model knows the safest way to forbid that
			}
		}
	}
	return main
}

// harmMetrics has the outcome to which each kind of harm counts.
var harmMetrics = map[result.HarmKind]string{
	result.HarmLost: "lost", result.HarmSkipped: "skipped", result.HarmWaiting: "skipped", result.HarmFailed: "failed_sends",
	result.HarmUnknown: "failed_sends", result.HarmWeak: "weak_acks", result.HarmDuplicate: "duplicates", result.HarmReordered: "reordered",
}
