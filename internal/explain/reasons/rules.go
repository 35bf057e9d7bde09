package reasons

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/explain/criticalpath"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// AddRules adds to r.Why the broker's rules behind the result's costs, losses and anomalies.
func AddRules(r *result.Result, c models.Cluster) {
	for _, rule := range c.Rules() {
		if r.Metrics[rule.Metric] != 0 {
			addRule(r, rule, "")
		}
	}
	for _, l := range slices.Concat(r.Losses, r.Anomalies) {
		if l.Class != result.Violation && l.Why.En != "" {
			addRule(r, models.Rule{Text: l.Why, Source: l.Source}, "")
		}
	}
}

// addRules adds the broker's rules behind an outage: those of what it waited for, and of how it ended.
func (s *Explainer) addRules(o *result.Outage, why *criticalpath.Explanation, endings []models.Rule) {
	ended := false
	for i, w := range why.Waits {
		part := &why.Parts[i]
		if !w.Rule.Text.IsZero() && (w.Setting == "" || part.Value != "") {
			addRule(s.r, w.Rule, part.Value)
			ended = ended || w.Rule.Ended != ""
		}
	}
	for _, rule := range endings {
		if rule.Metric == o.Kind+"_outage" && rule.Ended == o.EndedHow && !ended {
			addRule(s.r, rule, "")
		}
	}
}

// addRule adds a rule once, with the value of its setting in place of %s.
//
//mqsim:typography it fills in the placeholder
func addRule(r *result.Result, rule models.Rule, value string) {
	text := result.Text{En: strings.Replace(rule.Text.En, "%s", value, 1), Zh: strings.Replace(rule.Text.Zh, "%s", value, 1)}
	if why := (result.Why{Text: text, Source: rule.Source}); !slices.Contains(r.Why, why) {
		r.Why = append(r.Why, why)
	}
}
