package search

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

//go:embed vocabulary.txt
var vocabularyText string

// lexicon is the parsed vocabulary.
type lexicon struct {
	// phrases holds each phrase and each beginning of one, with its words written together.
	phrases map[string]phrase
	weights map[string]float64
	// wider holds the term that a narrower one implies.
	wider map[string]string
	// words counts the English words of the phrases.
	words map[string]int
}

// phrase is a phrase of the vocabulary if it has a term, and the beginning of a longer one if it continues.
type phrase struct {
	term      string
	continues bool
}

// stopTerm is the term of the words that say nothing about a subject.
const stopTerm = "-"

// defaultWeight is the weight of a word that the vocabulary does not list.
const defaultWeight = 3

var vocabulary = sync.OnceValue(func() *lexicon {
	v := &lexicon{map[string]phrase{}, map[string]float64{}, map[string]string{}, map[string]int{}}
	weight := 0.0
	for line := range strings.Lines(vocabularyText) {
		if strings.HasPrefix(line, "[") {
			weight, _ = strconv.ParseFloat(strings.Trim(line, "[]\n"), 64) // a test checks the weights
		}
		term, phrases, ok := strings.Cut(strings.TrimSpace(line), ": ")
		if !ok || line[0] == '#' {
			continue
		}
		term, wider, _ := strings.Cut(term, " < ")
		v.weights[term], v.wider[term] = weight, wider
		for _, text := range append(strings.Split(phrases, ", "), term) {
			words := parts(text)
			for _, w := range words {
				v.words[w]++
			}
			key := strings.Join(words, "")
			if p := v.phrases[key]; p.term == "" {
				v.phrases[key] = phrase{term, p.continues}
			}
			for i := range key {
				v.phrases[key[:i]] = phrase{v.phrases[key[:i]].term, true}
			}
		}
	}
	return v
})

// longestPhrase returns the term of the longest phrase at the start of words, and how many words it has.
func (v *lexicon) longestPhrase(words []string) (term string, n int) {
	key := make([]byte, 0, 64)
	for i, w := range words {
		key = append(key, w...)
		p := v.phrases[string(key)]
		if p.term != "" {
			term, n = p.term, i+1
		}
		if !p.continues {
			break
		}
	}
	return term, n
}

// terms returns the different terms of a text's words. What the vocabulary does not list is kept by word in English,
// and by pairs of characters in Chinese. Numbers and single letters or characters are left out.
func terms(words []string) []string {
	var out []string
	add := func(term string) {
		if term != "" && term != stopTerm && !slices.Contains(out, term) {
			out = append(out, term)
		}
	}
	pending := "" // an unlisted Chinese character that has no pair yet
	for len(words) > 0 {
		term, n := vocabulary().longestPhrase(words)
		previous := pending
		pending = ""
		switch w := words[0]; {
		case n > 0:
			add(term)
			add(vocabulary().wider[term])
		case han(w) && previous == "":
			pending = w
		case han(w):
			add(previous + w)
		case len(w) > 1 && (w[0] < '0' || w[0] > '9'):
			add(w)
		}
		words = words[max(n, 1):]
	}
	return out
}

// allConcepts returns the terms of a text's words, with repetitions. Unlike terms, it keeps every pair of neighbouring
// unlisted Chinese characters, so that it finds a word wherever the word begins.
func allConcepts(words []string) []string {
	v, out := vocabulary(), make([]string, 0, len(words))
	previous := "" // an unlisted Chinese character
	for len(words) > 0 {
		term, n := v.longestPhrase(words)
		w, before := words[0], previous
		previous = ""
		switch {
		case term == stopTerm:
		case v.wider[term] != "":
			out = append(out, term, v.wider[term])
		case n > 0:
			out = append(out, term)
		case han(w):
			previous = w
			if before != "" {
				out = append(out, before+w)
			}
		case len(w) > 1 && (w[0] < '0' || w[0] > '9'):
			out = append(out, w)
		}
		words = words[max(n, 1):]
	}
	return out
}

// concepts returns the different terms of allConcepts and the extra ones, sorted.
func concepts(words []string, extra ...string) []string {
	out := append(allConcepts(words), extra...)
	slices.Sort(out)
	return slices.Compact(out)
}

// Quotes reports whether a question contains a text word for word. Numbers may differ.
func Quotes(question, text string) bool {
	wordy := func(s string) string {
		words := slices.DeleteFunc(parts(s), func(p string) bool { return strings.Trim(p, "0123456789") == "" })
		return " " + strings.Join(words, " ") + " "
	}
	return strings.Contains(wordy(question), wordy(text))
}

// Restates returns the share of their words that a question and a statement have in common (the Dice coefficient), or 0
// if the question lacks a listed term of the statement.
func Restates(question, statement string) float64 {
	a, b := parts(question), parts(statement)
	asked := terms(a)
	for _, term := range terms(b) {
		if vocabulary().weights[term] > 0 && !slices.Contains(asked, term) {
			return 0
		}
	}
	different := func(words []string) float64 { return float64(len(sliceutil.SortedSet(words))) }
	sum := different(a) + different(b)
	return 2 * (sum - different(slices.Concat(a, b))) / max(sum, 1)
}

// Chinese reports whether a text has Chinese characters.
func Chinese(text string) bool { return strings.ContainsFunc(text, isHan) }

// Terms returns the different terms of a text.
func Terms(text string) []string { return terms(parts(text)) }

func han(part string) bool {
	r, _ := utf8.DecodeRuneInString(part)
	return isHan(r)
}

func isHan(r rune) bool { return r >= 0x4e00 && r <= 0x9fff } // the CJK Unified Ideographs

// parts splits a text into English words without their endings, numbers, and single Chinese characters. Names such as
// min.insync.replicas, NOT_ENOUGH_REPLICAS and NotEnoughReplicas come out as the words that they are made of.
func parts(text string) []string {
	text = strings.Map(plain, text)
	out, start := make([]string, 0, len(text)/3), 0
	cut := func(end, next int) {
		if end > start {
			out = append(out, stem(strings.ToLower(text[start:end])))
		}
		start = next
	}
	lower := func(i int) bool { return i < len(text) && text[i] >= 'a' && text[i] <= 'z' }
	for i, r := range text {
		switch next := i + max(utf8.RuneLen(r), 1); {
		case r >= 'a' && r <= 'z':
		case isHan(r):
			cut(i, next)
			out = append(out, text[i:next])
		case !unicode.IsLetter(r) && !unicode.IsDigit(r):
			cut(i, next)
		case i-start > 1 && unicode.IsUpper(r) && lower(i-1) && lower(next):
			cut(i, i) // slaveReadEnable, but neither RocketMQ nor OK
		}
	}
	cut(len(text), 0)
	return out
}

// plain maps the wide forms of ASCII to ASCII, drops apostrophes, and turns into spaces the Chinese particles that say
// nothing and occur within phrases.
func plain(r rune) rune {
	switch r {
	case '\'', '’':
		return -1
	case '了', '的', '吗', '呢':
		return ' '
	}
	if r >= '！' && r <= '～' {
		return r - ('！' - '!')
	}
	return r
}

// stem cuts off what English adds to a word, so roughly that it need not be one afterwards.
func stem(w string) string {
	if len(w) < 4 || w[0] < 'a' || w[0] > 'z' {
		return w
	}
	w = strings.Replace(w, "iz", "is", 1)
	switch {
	case strings.HasSuffix(w, "ies"):
		w = w[:len(w)-3] + "y"
	case strings.HasSuffix(w, "ss"), strings.HasSuffix(w, "us"), strings.HasSuffix(w, "is"):
	case strings.HasSuffix(w, "s"):
		w = w[:len(w)-1]
	}
	for _, end := range []string{"ing", "ed"} {
		if cut, ok := strings.CutSuffix(w, end); ok && len(cut) > 2 && strings.ContainsAny(cut, "aeiouy") {
			if n := len(cut); cut[n-1] == cut[n-2] && cut[n-1] != 's' && cut[n-1] != 'l' {
				cut = cut[:n-1] // stopped
			}
			w = cut
			break
		}
	}
	if len(w) > 3 {
		w = strings.TrimSuffix(w, "e")
	}
	return w
}
