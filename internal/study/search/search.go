// Package search matches questions in English, Chinese or both.
//
// A vocabulary (vocabulary.txt) maps synonyms to weighted terms, so that 重平衡, 再均衡 and "rebalancing" are the same.
// A Key recognizes a subject by these terms. An Index measures how well a question matches the known phrasings and the
// text of each entry. The caller combines these measures into a ranking.
package search

import (
	"maps"
	"slices"
	"strconv"
)

// Entry is a subject that can be found.
type Entry struct {
	// Implied is a term that every phrasing is taken to contain, or "".
	Implied  string
	Passages []Passage
}

// Passage is a question with its answer.
type Passage struct {
	// Titles are the question in each language, and Asks are other ways to ask it.
	Titles, Asks []string
	Text         string
}

// Hit says how well a question matches an entry.
type Hit struct {
	// Typical says how much more typical the question is of the entry's phrasings than of the average entry's.
	Typical  float64
	Passages []Match
}

// Match says how well a question matches a passage. All measures but Relevance are between 0 and 1.
type Match struct {
	// Wording is the similarity to the nearest phrasing by words and word pairs, and Meaning that by terms.
	Wording, Meaning float64
	// Title is the similarity to the nearest title, by terms.
	Title float64
	// InText is the share of the question's terms that occur in the titles or the text. InAny includes the phrasings.
	InText, InAny float64
	// Relevance is the BM25 score of the titles and the text.
	Relevance float64
}

// Index holds what can be found.
type Index struct {
	// passages holds the number of passages of each entry, and asks the origin of each phrasing.
	passages []int
	asks     []ask
	// wording and meaning compare a question with the phrasings.
	wording *space[uint64]
	meaning *space[string]
	typical *bayes
	// texts and all hold the terms of each passage.
	texts, all *postings
	speller
}

type ask struct {
	passage int
	title   bool
}

// New makes an index.
func New(entries []Entry) *Index {
	x := &Index{
		wording: newSpace[uint64](), meaning: newSpace[string](),
		texts: newPostings(), all: newPostings(),
		speller: speller{known: maps.Clone(vocabulary().words)},
	}
	var owners []int
	for i, e := range entries {
		x.passages = append(x.passages, len(e.Passages))
		implied := Terms(e.Implied)
		for _, p := range e.Passages {
			var inTitles, inAsks []string
			for j, text := range slices.Concat(p.Titles, p.Asks) {
				words, title := x.learn(parts(text)), j < len(p.Titles)
				terms := concepts(words, implied...)
				x.wording.add(wording(words, terms))
				x.meaning.add(terms)
				x.asks, owners = append(x.asks, ask{x.all.len(), title}), append(owners, i)
				inAsks = append(inAsks, terms...)
				if title {
					inTitles = append(inTitles, terms...)
				}
			}
			inText := append(allConcepts(x.learn(parts(p.Text))), inTitles...)
			x.texts.add(inText)
			x.all.add(append(inText, inAsks...))
		}
	}
	x.wording.finish(func(_ uint64, rarity float64) float64 { return rarity })
	x.meaning.finish(termWeight)
	x.typical = newBayes(x.wording, owners, len(entries))
	return x
}

// termWeight returns how much a term says about the subject. An unlisted word counts by its rarity.
func termWeight(term string, rarity float64) float64 {
	if weight, listed := vocabulary().weights[term]; listed {
		return max(weight, 0.5) + rarity/8
	}
	if han(term) { // pairs of characters overlap, and many are no words
		return rarity / 6
	}
	return rarity / 3.5
}

// wording returns hashes of the words of a text, of its pairs of neighbouring words, and of its terms.
func wording(words, terms []string) []uint64 {
	v, out := vocabulary(), make([]uint64, 0, 2*len(words)+len(terms))
	previous := ""
	for _, w := range words {
		if n, err := strconv.Atoi(w); err == nil && n > 1 { // "4 partitions" is worded like "6 partitions"; 0 and 1 are values of acks
			w = "2"
		}
		if v.phrases[w].term != stopTerm { // "what" and 怎么 only count beside their neighbours
			out = append(out, hash("", w))
		}
		if previous != "" {
			out = append(out, hash(previous, w))
		}
		previous = w
	}
	for _, term := range terms {
		out = append(out, hash("=", term))
	}
	return out
}

// hash returns the FNV-1a hash of a pair of words, without allocating.
func hash(a, b string) uint64 {
	h := uint64(14695981039346656037)
	for _, s := range [...]string{a, " ", b} {
		for i := range len(s) {
			h = (h ^ uint64(s[i])) * 1099511628211
		}
	}
	return h
}

// Find returns a hit for each entry, in the order of the entries. The extra terms are implied by the question.
func (x *Index) Find(question string, extra ...string) []Hit {
	words := x.spelled(parts(question))
	terms := concepts(words, extra...)
	byWording, byMeaning := x.wording.vector(wording(words, terms)), x.meaning.vector(terms)

	matches := make([]Match, x.all.len())
	meanings := x.meaning.cosines(byMeaning)
	for i, cosine := range x.wording.cosines(byWording) {
		m := &matches[x.asks[i].passage]
		m.Wording, m.Meaning = max(m.Wording, cosine), max(m.Meaning, meanings[i])
		if x.asks[i].title {
			m.Title = max(m.Title, meanings[i])
		}
	}
	total := 0.0
	for _, f := range byMeaning {
		total += f.weight
	}
	for i, term := range terms {
		share := byMeaning[i].weight / total
		for _, p := range x.texts.of[term] {
			matches[p.document].InText += share
			matches[p.document].Relevance += x.texts.bm25(term, p)
		}
		for _, p := range x.all.of[term] {
			matches[p.document].InAny += share
		}
	}

	hits := make([]Hit, len(x.passages))
	for i, typical := range x.typical.scores(byWording) {
		hits[i], matches = Hit{typical, matches[:x.passages[i]]}, matches[x.passages[i]:]
	}
	return hits
}
