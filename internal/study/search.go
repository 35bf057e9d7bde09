package study

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/study/search"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Found is an entry that may answer a question.
type Found struct {
	// ID is the ID of a card, "error NUMBER", "word NAME", or "term NAME", whose Title is its whole line of the glossary.
	ID    string
	Title result.Text
	// Also says that the entry answers a second subject of the question, or its other reading.
	Also bool
	// Likely says that the entry is worth reading although the search is not sure of it.
	Likely bool
}

var cardHeading = regexp.MustCompile(`^\[([A-Z]\d+|-)\]$`)

// phrasings returns the known ways to ask each question, by ID.
var phrasings = sync.OnceValue(func() map[string][]string {
	out, id := map[string][]string{}, ""
	for line := range strings.Lines(askedText) {
		line = strings.TrimSpace(line)
		switch {
		case line == "" || line[0] == '#':
		case line[0] == '[' && cardHeading.MatchString(line):
			id = strings.Trim(line, "[]")
		default:
			out[id] = append(out[id], line)
		}
	}
	return out
})

// nothing is the heading of the phrasings that no card answers.
const nothing = "-"

// index has an entry for each card, in their order, and a last one for what no card answers. The passages of a card are
// its own question and then its follow-ups.
var index = sync.OnceValue(func() *search.Index {
	passage := func(question, answer result.Text, asks []string) search.Passage {
		return search.Passage{Titles: []string{question.En, question.Zh}, Asks: asks, Text: answer.En + " 0 " + answer.Zh}
	}
	var entries []search.Entry
	for _, c := range Cards() {
		e := search.Entry{Passages: []search.Passage{passage(c.Text, c.searchable(), phrasings()[c.ID])}}
		if len(c.brokers) == 1 {
			e.Implied = c.brokers[0]
		}
		for _, f := range c.FollowUps("") {
			e.Passages = append(e.Passages, passage(f.Question, f.Answer, f.asks))
		}
		entries = append(entries, e)
	}
	return search.New(append(entries, search.Entry{Passages: []search.Passage{{Asks: phrasings()[nothing]}}}))
})

// Search returns the three terms, cards, error messages or settings that are nearest to an English or Chinese sentence. If sure
// is true, the first one answers it.
func Search(sentence string, tables []*models.Table) (near []Found, sure bool) {
	m := match(sentence)
	cards, sure := m.cards, m.sure()
	f, ok := pastedError(sentence)
	if !ok {
		f, ok = settingIn(sentence, tables)
		if ok && (sure || m.likely) && cards[0].mentions(strings.TrimPrefix(f.ID, "word ")) {
			ok = false // the card explains the setting in context
		}
	}
	if ok {
		near, sure = append(near, f), true
	}
	for i, c := range cards {
		near = append(near, Found{ID: c.ID, Title: c.Text, Also: sure && !ok && i > 0 && i < m.answers, Likely: !sure && m.likely})
	}
	if m.term != nil {
		if sure {
			near[0].Also = true
		}
		near, sure = slices.Insert(near, 0, Found{ID: "term " + m.term.Forms[0], Title: m.term.Line()}), true
	}
	return near[:min(3, len(near))], sure
}

// searchable returns the answer without the figures of the run.
func (c *Card) searchable() result.Text {
	texts := sliceutil.Map(append([]string{"answer", "practice"}, Brokers...), c.fields.text)
	return joinText(texts, " 0 ") // a number ends a phrase
}

func (c *Card) mentions(name string) bool {
	return strings.Contains(c.Text.En+c.Answer("").En+strings.Join(phrasings()[c.ID], " "), name) ||
		slices.ContainsFunc(c.FollowUps(""), func(f FollowUp) bool { return strings.Contains(f.Question.En+f.Answer.En, name) })
}

// settingName matches what no everyday word looks like: min.insync.replicas, queue_master_locator or flushDiskType.
// It includes the sign before a value, because a setting with a value is a circumstance and not the subject.
var settingName = regexp.MustCompile(
	`[A-Za-z][A-Za-z0-9]*(?:[._-][A-Za-z0-9]+)+(?:\s*[=:])?|[a-z][a-z0-9]*[A-Z][A-Za-z0-9]*(?:\s*[=:])?`)

// settingIn returns the setting with the longest name that a sentence asks about.
func settingIn(sentence string, tables []*models.Table) (found Found, ok bool) {
	longest, brokers := 0, BrokersIn(sentence)
	for _, name := range settingName.FindAllString(sentence, -1) {
		for _, t := range tables {
			i := slices.IndexFunc(t.Settings, func(s models.Setting) bool { return s.Name == name })
			if i >= 0 && len(name) > longest && (len(brokers) == 0 || slices.Contains(brokers, t.Model)) {
				s := &t.Settings[i]
				title := result.Text{En: name + ": " + s.Doc.In("en"), Zh: name + ": " + s.Doc.In("zh")}
				found, ok, longest = Found{ID: "word " + name, Title: title}, true, len(name)
			}
		}
	}
	return found, ok
}

// pastedError returns the longest known error message that a sentence quotes.
func pastedError(sentence string) (found Found, ok bool) {
	longest, brokers := 0, BrokersIn(sentence)
	for i, e := range errorTexts() {
		for _, text := range e.Texts {
			if len(text) > longest && (len(brokers) == 0 || slices.Contains(brokers, e.Model)) && search.Quotes(sentence, text) {
				found, ok, longest = Found{ID: fmt.Sprint("error ", i), Title: result.Text{En: e.Texts[0]}}, true, len(text)
			}
		}
	}
	return found, ok
}

// claimOverlap is the share of their words that a sentence and the claim that it restates have in common.
const claimOverlap = 0.75

// ClaimIn returns the claim of study notes that a sentence restates, as a statement or as a question.
func ClaimIn(sentence string) (claim Claim, ok bool) {
	most, brokers := claimOverlap, BrokersIn(sentence)
	for _, c := range Claims() {
		if len(brokers) > 0 && !slices.Contains(brokers, c.Model) {
			continue
		}
		for _, text := range []string{c.Text.En, c.Text.Zh} { // the broker's name is optional in both
			if overlap := search.Restates(c.Model+" "+sentence, c.Model+" "+text); overlap > most {
				claim, ok, most = c, true, overlap
			}
		}
	}
	return claim, ok
}

// Misspelt reports whether an English word occurs in no question and no phrasing.
func Misspelt(word string) bool { return !index().Knows(word) }

// AskedAs returns the first card for which the word alone is a known way to ask, or nil. It needs no index.
func AskedAs(word string) *Card {
	for _, c := range Cards() {
		if Asked(c.ID, word) {
			return c
		}
	}
	return nil
}

// Asked reports whether the word alone is a known way to ask the question.
func Asked(id, word string) bool { return slices.Contains(phrasings()[id], strings.ToLower(word)) }

// ErrorAt returns the error message with the number that a Found names.
func ErrorAt(number string) (ErrorText, bool) {
	all := errorTexts()
	if n, err := strconv.Atoi(number); err == nil && n >= 0 && n < len(all) {
		return all[n], true
	}
	return ErrorText{}, false
}

// Nearest returns up to n cards for keywords or a whole question in English or Chinese, best first, in the order of
// mqsim explain. If sure is true, the first one answers the question. The first call builds the index.
func Nearest(sentence string, n int) (cards []*Card, sure bool) {
	m := match(sentence)
	return m.cards[:min(n, len(m.cards))], m.sure()
}
