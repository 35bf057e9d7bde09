package study

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// Verdict says whether a claim is true.
type Verdict string

// The verdicts, as claims.txt writes them.
const (
	Holds    Verdict = "holds"
	OnlyIf   Verdict = "holds only if"
	Outdated Verdict = "outdated since"
	Wrong    Verdict = "wrong"
	NotShown Verdict = "true, not shown by a run"
)

// verdicts are the verdicts as the catalogue knows them.
var verdicts = map[Verdict]i18n.Msg{
	Holds: "holds", OnlyIf: "holds only if", Outdated: "outdated since", Wrong: "wrong",
	NotShown: "true, but not demonstrated by a simulation",
}

// In returns the verdict in "en" or "zh".
func (v Verdict) In(lang string) string { return verdicts[v].In(lang) }

// Claim is a sentence that study notes repeat, with its verdict.
type Claim struct {
	Model   string
	Text    result.Text
	Verdict Verdict
	Note    result.Text // the condition, the version, or what is true instead; it completes Line
	Shown   Evidence
	Lesson  string // the number of the lesson on its subject; "" if the course has none
	// correction is a true sentence on the same fact and with the same evidence, and reason its note. Most claims of study notes
	// are false, so practice asks some of them in this form.
	correction, reason result.Text
}

// Evidence names an expectation of the library, which holds for every seed that is tried; or, in Refused, a
// setting (PATH=VALUE) that the loader refuses in that scenario.
type Evidence struct {
	Scenario, System, Check string
	Refused                 string
}

// Claims are all of them, by model.
func Claims() []Claim {
	var out []Claim
	for _, r := range records("claims.txt") {
		out = append(out, Claim{
			Model: r.value("broker"), Text: r.text("claim"), Verdict: Verdict(r.value("verdict")), Note: r.text("note"),
			Shown:  Evidence{r.value("scenario"), r.value("system"), r.value("check"), r.value("refused")},
			Lesson: r.value("lesson"), correction: r.text("correction"), reason: r.text("reason"),
		})
	}
	return out
}

// Systems returns the systems whose run shows the verdict: that of the expectation, and any with which it compares.
func (c *Claim) Systems() []string {
	if c.Shown.System == "" { // the evidence is a rejected setting, or no run shows the claim
		return nil
	}
	compared := slices.DeleteFunc(systemsOf(c.Shown.Scenario, []string{c.Model}), func(name string) bool {
		return !strings.Contains(c.Shown.Check, " "+name+".")
	})
	return sliceutil.AppendNew([]string{c.Shown.System}, compared...)
}

// Line returns the verdict with its condition, version or correction, in whole sentences.
func (c *Claim) Line(lang string) string {
	switch c.Verdict {
	case Holds:
		return i18n.Sprintf(lang, "The claim holds. %s", c.Note)
	case OnlyIf:
		return i18n.Sprintf(lang, "The claim holds only if %s", c.Note)
	case Outdated:
		return i18n.Sprintf(lang, "The claim has been outdated since %s", c.Note)
	case NotShown:
		return i18n.Sprintf(lang, "The claim is true, but not demonstrated by a simulation. %s", c.Note)
	}
	return i18n.Sprintf(lang, "The claim is wrong. %s", c.Note)
}

// Where names the expectation that shows the verdict, the setting that is rejected, or else the lesson. It is "" if no run shows it.
func (c *Claim) Where(lang string) string {
	switch e := c.Shown; {
	case e.Refused != "":
		return i18n.Sprintf(lang, "%s --set %s is rejected", e.Scenario, e.Refused)
	case e.Scenario != "":
		return e.Scenario + ", " + e.System + ": " + e.Check
	case c.Verdict != NotShown:
		return "mqsim learn " + c.Lesson
	}
	return ""
}
