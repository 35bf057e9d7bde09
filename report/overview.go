package report

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// verdict is the worst of a scenario's runs.
func (s *section) verdict() result.Verdict {
	worst := result.Pass
	for _, y := range s.systems {
		for _, r := range y.runs {
			worst = worst.Worse(r.Worst())
		}
	}
	return worst
}

// troubled names the systems of a scenario that did not pass.
func (s *section) troubled() (names []string) {
	for _, y := range s.systems {
		for _, r := range y.runs {
			if r.Worst() != result.Pass {
				names = append(names, y.name)
				break
			}
		}
	}
	return names
}

// overview counts the scenarios of a report by verdict: "3 scenarios: 1 passed, 1 FAILED, 1 INVALID".
func (l language) overview(all []*section) string {
	counts := map[result.Verdict]int{}
	for _, s := range all {
		counts[s.verdict()]++
	}
	var parts []string
	for _, v := range []struct {
		verdict result.Verdict
		format  i18n.Msg
	}{{result.Pass, "%d passed"}, {result.Fail, "%d FAILED"}, {result.Invalid, "%d INVALID"}} {
		if n := counts[v.verdict]; n > 0 {
			parts = append(parts, l.say(v.format, n))
		}
	}
	return l.say("%d scenarios: %s", len(all), l.join(comma, parts...))
}

// signOf marks a verdict in Markdown.
var signOf = map[result.Verdict]string{result.Pass: "✅", result.Fail: "❌", result.Invalid: "⚠️"}

// printOverview ends a report of several scenarios: what to look at, without scrolling back.
func (t *table) printOverview(all []*section) {
	if len(all) < 2 {
		return
	}
	t.line()
	t.line(t.st.paint(strong, t.overview(all)))
	for _, t.s = range all {
		switch s := t.s; s.verdict() {
		case result.Fail:
			t.paragraph(cell{"  " + t.st.cross + " ", bad}, cell{text: t.say(colon, s.Name, strings.Join(s.troubled(), ", "))}, 4)
		case result.Invalid:
			t.paragraph(cell{"  " + t.st.alarm + " ", bad}, cell{text: t.say(colon, s.Name, strings.Join(s.troubled(), ", "))}, 4)
		}
		if text := t.seedSummary(); text != "" {
			t.paragraph(cell{"  ! ", bad}, cell{text: t.say(comma, t.s.Name, text)}, 4)
		}
	}
}
