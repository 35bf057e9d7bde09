package summary

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// This file compares and words causes.

// portion is the part of a harm that a reason accounts for.
type portion struct {
	result.Reason
	size result.Number
	// elsewhere says that it includes like reasons on other hosts than the one that it names.
	elsewhere bool
}

// ruleKey identifies a cause, whichever host has it.
type ruleKey struct{ id, setting, value string }

func ruleOf(why *result.Reason) ruleKey {
	key := ruleKey{cmp.Or(why.Rule, why.Blocker), why.Setting, why.Value}
	if rule := blocker.Lookup(why.Rule); rule != nil && rule.Traits&blocker.Connective != 0 {
		key.id = why.Blocker
	}
	return key
}

// sharesCause reports whether two reasons have one rule or one timer. Producers and consumers wait for a timer under different rules.
func sharesCause(a, b *result.Reason) bool {
	return (ruleOf(a) == ruleOf(b) && a.Because == b.Because) || (a.Setting != "" && a.Blocker == b.Blocker && NameSetting(a.Setting) == NameSetting(b.Setting))
}

// isElsewhere reports whether a reason lies on other hosts than the main one of its rule. A combined reason names them itself.
func isElsewhere(why, main *result.Reason) bool {
	return !main.Combined && (why.Host != main.Host || (why.Because == main.Because && why.Hosts != main.Hosts))
}

// NameSetting returns a setting without its section: the name that the broker's manual uses.
func NameSetting(setting string) string {
	if _, name, ok := strings.Cut(setting, "."); ok {
		return name
	}
	return setting
}

// wordCause is the text of a reason, followed by the setting that decides it and by notes. The fault that led to it
// comes first, unless an earlier line has named it, or it is the only one and the reason cannot arise without it.
func (c *composer) wordCause(r *result.Result, p portion, notes ...result.Text) result.Text {
	alone := len(r.Operations) == 0 && len(r.Faults) > 0 && !slices.ContainsFunc(r.Faults, func(f result.Fault) bool { return f.Name != r.Faults[0].Name })
	if slices.Contains(c.origins, p.Origin) || (alone && blocker.StageOf(&p.Reason) != blocker.Circumstance) {
		p.Origin = result.Text{}
	}
	c.origins = append(c.origins, p.Origin)

	var setting, elsewhere result.Text
	if p.Setting != "" && !p.Incidental && !p.Unexpired {
		setting = i18n.Raw(NameSetting(p.Setting) + "=" + p.Value)
	}
	if p.elsewhere {
		elsewhere = i18n.T("likewise on other hosts")
	}
	return i18n.Chain(brackets, p.Chain(), i18n.Chain(semicolon, append([]result.Text{setting, elsewhere}, notes...)...))
}

// noRecordedCause is for a result that has only figures, such as another seed in a file of an earlier release.
const noRecordedCause i18n.Msg = "the result does not record the cause"
