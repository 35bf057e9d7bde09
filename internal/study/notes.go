package study

import (
	"fmt"
	"strings"

	"github.com/mqsim/mqsim/internal/study/course"
)

// Notes returns docs/reference/notes.md: each claim with its verdict and evidence, and the commands that show the basic concepts.
func Notes() string {
	var b strings.Builder
	b.WriteString("# Claims from study notes, checked\n\n" +
		"Study notes repeat these statements. Each has a verdict, and most name the built-in scenario and the expectation that\n" +
		"show it: `mqsim run NAME` runs the scenario. `mqsim learn N` or `mqsim play N` opens [lesson](../guides/learn.md) N.\n" +
		"`mqsim list --claims --markdown` generates this page.\n")
	for _, broker := range Brokers {
		fmt.Fprintf(&b, "\n## %s\n", brokerNames[broker])
		for _, c := range Claims() {
			if c.Model != broker {
				continue
			}
			fmt.Fprintf(&b, "\n**%s** %s\n\n- %s\n- %s\n",
				markdown(c.Text.En), markdown(c.Text.Zh), markdown(c.Line("en")), markdown(c.Line("zh")))
			if where := c.Where("en"); where != "" {
				fmt.Fprintf(&b, "- Evidence: `%s`\n", where)
			}
			if l := course.Find(c.Lesson); l != nil {
				fmt.Fprintf(&b, "- Lesson %d: %s (%s)\n", l.Number, l.Title.En, l.Title.Zh)
			}
		}
	}
	b.WriteString("\n## See the concepts in a run\n\n`mqsim explain ID` explains each concept.\n\n")
	for _, c := range Concepts() {
		fmt.Fprintf(&b, "- %s, %s (%s, %s): `mqsim %s`", brokerNames[c.Model], c.Name.En, c.Name.Zh, c.Question, c.Run)
		if l := course.ForCard(c.Question); l != nil {
			fmt.Fprintf(&b, "; lesson %d", l.Number)
		}
		b.WriteString("\n")
	}
	return b.String()
}
