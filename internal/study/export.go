package study

import (
	"encoding/csv"
	"fmt"
	"html"
	"io"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// markdown escapes what Markdown would otherwise format, such as __consumer_offsets or a wildcard. Links stay as they are.
func markdown(text string) string {
	if strings.Contains(text, "https://") {
		return text
	}
	return strings.NewReplacer("__", `\_\_`, "*", `\*`, "<", `\<`, "|", `\|`).Replace(text)
}

// WriteHandbook writes the cards about one broker, or all cards, as Markdown in the order of the learning path.
func WriteHandbook(w io.Writer, broker, lang string) error {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n\n", i18n.Sprintf(lang, "Message queue interview questions"))
	cards := Path(broker)
	for _, c := range cards {
		fmt.Fprintf(&b, "- [%s](#%s) %s\n", c.ID, strings.ToLower(c.ID), markdown(c.Text.In(lang)))
	}
	for _, c := range cards {
		fmt.Fprintf(&b, "\n## %s\n\n**%s**\n\n", c.ID, markdown(c.Text.In(lang)))
		for _, p := range c.Paragraphs(broker) {
			fmt.Fprintf(&b, "%s\n\n", markdown(p.In(lang)))
		}
		for _, f := range c.FollowUps(broker) {
			fmt.Fprintf(&b, "*%s* %s\n\n", markdown(f.Question.In(lang)), markdown(f.Answer.In(lang)))
		}
		for _, note := range c.Notes(broker) {
			fmt.Fprintf(&b, "- %s\n", markdown(note.In(lang)))
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// WriteAnki writes the cards as a text file for Anki's importer. Each note has a stable GUID, so importing a newer
// export updates the notes and keeps their review history.
func WriteAnki(w io.Writer, broker, lang string) error {
	const header = "#separator:tab\n#html:true\n#deck:mqsim\n#guid column:1\n#tags column:4\n"
	if _, err := io.WriteString(w, header); err != nil {
		return err
	}
	var rows [][]string
	for _, c := range Path(broker) {
		back := strings.ReplaceAll(html.EscapeString(c.Explanation(broker).In(lang)), "\n", "<br>")
		rows = append(rows, []string{"mqsim-" + lang + "-" + c.ID, html.EscapeString(c.Text.In(lang)), back, strings.Join(c.brokers, " ")})
	}
	out := csv.NewWriter(w)
	out.Comma = '\t'
	return out.WriteAll(rows)
}
