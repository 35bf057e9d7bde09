package study

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// termQuestion matches the ways to ask what a term means, and the term alone. One of its groups is the term.
var termQuestion = regexp.MustCompile(`(?i)^(?:what (?:does|do) (.+) (?:mean|stand for)` +
	`|(?:what(?:['’]?s| is| are)(?: meant by| the meaning of)?|define|explain|meaning of|definition of) (.+)` +
	`|(?:什么是|什么叫|啥是|解释一下|解释)(.+)` +
	`|(.+?)(?:是什么意思|什么意思|是啥意思|是什么|是啥|指什么|的含义|的意思| meaning)?)$`)

// termContext matches what a question puts around a term: where it is used, an article, quotes.
var termContext = regexp.MustCompile(`(?i)(?:^|\bin )(?:kafka|rocketmq|rabbitmq|mqsim)(?:['’]s|\s*[里中]?的|\s*[里中])?` +
	`|^(?:an?|the) |["“”「」?。]`)

// termIn returns the entry of the glossary whose meaning a sentence asks for, or nil. A question that says anything
// more than the term and its broker is left to the cards.
func termIn(sentence string) *Term {
	asked := strings.TrimRight(strings.Join(strings.Fields(width.Fold.String(sentence)), " "), " ?.!。")
	groups := termQuestion.FindStringSubmatch(strings.TrimSpace(termContext.ReplaceAllString(asked, "")))
	if groups == nil {
		return nil
	}

	name := strings.TrimSpace(strings.Join(groups[1:], ""))
	for range 2 { // "the Kafka controller" has an article and a broker
		name = strings.TrimSpace(termContext.ReplaceAllString(name, ""))
	}

	brokers := BrokersIn(sentence)
	for _, singular := range []string{name, strings.TrimSuffix(name, "s"), strings.TrimSuffix(name, "es")} {
		for _, t := range Terms() {
			applies := func(broker string) bool { return t.appliesTo(broker, singular) }
			if t.isWritten(singular) && (len(brokers) == 0 || slices.ContainsFunc(brokers, applies)) {
				return t
			}
		}
	}
	return nil
}

func (t *Term) isWritten(name string) bool { return hasForm(t.Forms, name) }

func hasForm(forms []string, name string) bool {
	return slices.ContainsFunc(forms, func(form string) bool { return strings.EqualFold(width.Fold.String(form), name) })
}

// appliesTo reports whether a form has the term's meaning for a broker.
func (t *Term) appliesTo(broker, form string) bool {
	if t.Unless != "" && hasForm(t.Ambiguous, form) && regexp.MustCompile("(?i)"+t.Unless).MatchString(broker) {
		return false
	}
	return t.Broker == "" || t.Broker == broker
}

// define returns the matches for a question about a term. An answer of the search stays only if the card is known to be about
// the term, because a rare word matches any card that mentions it in passing. Otherwise the term's own card is offered first,
// unless it is about another broker.
func (t *Term) define(sentence string, m matches) matches {
	if m.sure() && t.isSubjectOf(m.cards[0], sentence) {
		return m
	}

	own := Lookup(t.card)
	switch {
	case own == nil && t.section == "mqsim":
		return matches{}
	case own == nil || !own.Covers(OnlyBrokerIn(sentence)):
		return matches{cards: m.cards}
	}
	return matches{cards: sliceutil.AppendNew([]*Card{own}, m.cards...)}
}

func (t *Term) isSubjectOf(c *Card, sentence string) bool {
	title := strings.ToLower(c.Text.En + c.Text.Zh)
	inTitle := func(form string) bool { return strings.Contains(title, strings.ToLower(form)) }
	return c.ID == t.card || Asked(c.ID, sentence) || slices.ContainsFunc(t.Forms, inTitle)
}
