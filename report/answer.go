package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file words the answer with which a report opens: what became of the messages, and of the service.

// answer returns its paragraphs. The problems that count no messages follow the first.
func (t *table) answer() []string {
	y := t.s.systems[0]
	switch {
	case len(t.s.systems) > 1:
		return sliceutil.Without(append([]string{t.compareSystems()}, t.bySystem(t.remarkOnObjections)...), []string{""})
	case len(y.everySeed) == 0: // its alarm says that it proves nothing
		return nil
	}

	paragraphs := []string{t.wordSentence(y.summarize().Heading)}
	for _, text := range t.remarkOnObjections(y) {
		paragraphs = append(paragraphs, t.wordSentence(i18n.Raw(strings.TrimSuffix(text, t.say("%s.", "")))))
	}
	return paragraphs
}

// compareSystems is the answer for several systems.
func (t *table) compareSystems() string {
	var texts []result.Text
	var lossFree int
	harmed := map[result.Text][]string{}
	for _, y := range t.s.systems {
		switch {
		case len(y.everySeed) == 0: // its alarm says that it proves nothing
		case y.summarize().IsLossFree:
			lossFree++
		default:
			text := y.summarize().Messages
			texts, harmed[text] = sliceutil.AppendNew(texts, text), append(harmed[text], y.name)
		}
	}

	parts := sliceutil.Map(texts, func(text result.Text) string {
		who := t.list(sliceutil.Map(harmed[text], unbroken))
		if len(harmed[text]) > 1 {
			who = t.say("%s each", who)
		}
		return t.say("%s: %s.", who, t.keep(text))
	})
	switch {
	case lossFree == len(t.s.systems):
		parts = append(parts, t.say("No system lost a message."))
	case lossFree > 0:
		parts = append(parts, t.say("No other system lost a message."))
	}

	span := t.s.wordSpan(summary.GroupAvailability, "write_availability", "read_availability")
	if t.s.isBenchmark() && !t.s.hasPhases() {
		span = t.s.wordSpan(summary.GroupThroughput, summary.Throughput)
	}
	return t.join(sentences, append(parts, t.wordSentence(span))...)
}

// wordSentence gives a text a capital and a full stop; "" if it is zero.
func (t *table) wordSentence(text result.Text) string {
	if text.IsZero() {
		return ""
	}
	return t.keep(summary.WordSentence(result.BlockLine{What: text}))
}

// wordSpan is "availability ranged from 33% (a) to 100% (b)". Each system counts with the lowest of some columns. The text is zero
// unless several systems have one of them.
func (s *section) wordSpan(figure i18n.Msg, keys ...string) (text result.Text) {
	lowest := map[string]result.Number{}
	var names []string
	for _, y := range s.systems {
		if shownRun(y) == nil {
			continue
		}
		row := summary.ReadRun(shownRun(y))
		if values := sliceutil.Map(sliceutil.Filter(keys, row.Has), func(key string) result.Number { return row[key].Number }); len(values) > 0 {
			names, lowest[y.name] = append(names, y.name), slices.Min(values)
		}
	}
	if len(names) < 2 {
		return text
	}

	c := summary.FindColumn(keys[0])
	word := func(name string) string { return c.Format(lowest[name]) + c.Unit }
	slices.SortStableFunc(names, func(a, b string) int { return lowest[a].Cmp(lowest[b]) })
	low, high := word(names[0]), word(names[len(names)-1])
	if low == high {
		return i18n.Textf("%s was %s for each", figure.Text(), low)
	}

	wordEnd := func(value string) result.Text {
		alike := sliceutil.Filter(names, func(name string) bool { return word(name) == value })
		return i18n.Textf(brackets, value, summary.ListNames(sliceutil.Map(alike, unbroken)))
	}
	return i18n.Textf("%s ranged from %s to %s", figure.Text(), wordEnd(low), wordEnd(high))
}
