package study

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/study/search"
)

// subject is what a card is recognized by.
type subject struct {
	keys []search.Key
	// about holds the terms of the keys and the question.
	about []string
}

var subjects = sync.OnceValue(func() map[string]*subject {
	out := map[string]*subject{}
	for line := range strings.Lines(read("subjects.txt")) {
		id, keys, _ := strings.Cut(strings.TrimSpace(line), " ")
		if id == "" || id == "#" || strings.Contains(id, "/") {
			continue
		}
		c := Lookup(id)
		s := &subject{about: search.Terms(c.Text.En + " 0 " + c.Text.Zh)}
		for _, key := range parseKeys(keys) {
			s.keys, s.about = append(s.keys, key), append(s.about, key.Terms()...)
		}
		out[id] = s
	}
	return out
})

func parseKeys(list string) []search.Key {
	var keys []search.Key
	for text := range strings.SplitSeq(list, ", ") {
		key, err := search.ParseKey(text)
		if err != nil {
			panic(err) // the file is embedded
		}
		keys = append(keys, key)
	}
	return keys
}

// ambiguity holds the keys of wordings that can mean either of two cards.
type ambiguity struct {
	cards [2]*Card
	keys  []search.Key
}

var ambiguities = sync.OnceValue(func() []ambiguity {
	var out []ambiguity
	for line := range strings.Lines(read("subjects.txt")) {
		ids, keys, _ := strings.Cut(strings.TrimSpace(line), " ")
		if a, b, ok := strings.Cut(ids, "/"); ok {
			out = append(out, ambiguity{[2]*Card{Lookup(a), Lookup(b)}, parseKeys(keys)})
		}
	}
	return out
})

var brokerPatterns = map[string]*regexp.Regexp{
	"kafka":    regexp.MustCompile(`(?i)kafka|kafak|kakfa|\bkafa\b|卡夫卡`),
	"rocketmq": regexp.MustCompile(`(?i)ro[ck]{2}e[tr] ?mq`),
	"rabbitmq": regexp.MustCompile(`(?i)rabbit|ra?bb?it?mq`),
}

// BrokersIn returns the brokers that a sentence names.
func BrokersIn(sentence string) []string {
	return slices.DeleteFunc(slices.Clone(Brokers), func(b string) bool { return !brokerPatterns[b].MatchString(sentence) })
}

// impliedTerms are names that splitting into words would lose: "acks" is Kafka's setting, not just a plural.
var impliedTerms = []struct {
	name *regexp.Regexp
	term string
}{
	{regexp.MustCompile(`(?i)\backs\b`), "kafka"},
	{regexp.MustCompile(`consumer_offsets`), "offsetstopic"},
}
