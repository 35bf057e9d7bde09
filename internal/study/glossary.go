package study

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// Term is an entry of the glossary. The page reads it as JSON.
type Term struct {
	Name    result.Text `json:"name"`
	Meaning result.Text `json:"meaning"`
	// Forms are the ways to write it in both languages, without regular plurals.
	Forms []string `json:"forms"`
	// Everyday are the forms that texts often use in another sense, which nothing around them gives away. The page does not mark them.
	Everyday []string `json:"everyday,omitempty"`
	// Ambiguous are words with several meanings. They have this one in a sentence that matches If and not Unless. Both are regular
	// expressions that ignore case. They see the sentence with the word between < and >, followed by the broker that its text is about.
	Ambiguous []string `json:"ambiguous,omitempty"`
	If        string   `json:"if,omitempty"`
	Unless    string   `json:"unless,omitempty"`
	// Broker is the one whose term this is, or "". The page does not mark the term in a sentence about other brokers.
	Broker string `json:"broker,omitempty"`
	// section is a broker's name, "General" or "mqsim".
	section string
	// card is the ID of the question that says more, or "".
	card string
}

// Terms returns the entries of the glossary, by section.
func Terms() []*Term { return terms() }

var terms = sync.OnceValue(func() []*Term {
	var out []*Term
	section := ""
	for _, r := range records("glossary.txt") {
		if r.value("section") != "" {
			section = r.value("section")
			continue
		}

		t := &Term{
			Name: r.text("term"), Meaning: r.text("meaning"), section: section, card: r.value("question"),
			Everyday: splitForms(r.value("everyday")), Ambiguous: splitForms(r.value("ambiguous")), If: r.value("if"), Unless: r.value("unless"),
		}
		t.Forms = splitForms(t.Name.En + "|" + t.Name.Zh + "|" + r.value("also"))
		if r.value("everyday") == "yes" {
			t.Everyday = t.Forms
		}
		if broker := strings.ToLower(section); slices.Contains(Brokers, broker) {
			t.Broker = broker
		}
		out = append(out, t)
	}
	return out
})

func splitForms(list string) (forms []string) {
	separates := func(c rune) bool { return strings.ContainsRune(",()|\uff0c", c) } // the last is the Chinese comma
	for form := range strings.FieldsFuncSeq(list, separates) {
		forms = sliceutil.AppendNew(forms, strings.TrimSpace(form))
	}
	return forms
}

// Line returns the term with its meaning. The Chinese has the English name too, because settings and logs use that.
func (t *Term) Line() result.Text {
	line := i18n.Textf("%s: %s", t.Name, t.Meaning)
	if t.Name.Zh != t.Name.En {
		line.Zh = i18n.Sprintf("zh", "%s (%s): %s", t.Name, t.Name.En, t.Meaning)
	}
	return line
}

// Glossary returns docs/reference/glossary.md.
func Glossary() string {
	var b strings.Builder
	b.WriteString("# Glossary\n\nThe terms that mqsim uses, with their Chinese equivalents. `mqsim explain ID` gives the full answer. Metrics, faults\n" +
		"and settings are in the [reference](keys.md). This page is generated from `internal/study/data/glossary.txt`.\n")
	section := ""
	for _, t := range Terms() {
		if t.section != section {
			section = t.section
			fmt.Fprintf(&b, "\n## %s\n\n", section)
		}

		fmt.Fprintf(&b, "- **%s** (%s): %s", t.Name.En, t.Name.Zh, markdown(t.Meaning.En))
		if t.card != "" {
			fmt.Fprintf(&b, " See %s.", t.card)
		}
		b.WriteString("\n")
	}
	return b.String()
}
