package search

import (
	"slices"

	"github.com/hbollon/go-edlib"
)

// speller corrects English words by those that it has seen.
type speller struct {
	// known counts the occurrences of each word.
	known map[string]int
}

// learn counts the words and returns them.
func (s speller) learn(words []string) []string {
	for _, w := range words {
		if w[0] < 0x80 {
			s.known[w]++
		}
	}
	return words
}

func (s speller) unknown(word string) bool { return word[0] < 0x80 && s.known[word] == 0 }

// Knows reports whether every English word of a text occurs in the index.
func (s speller) Knows(text string) bool { return !slices.ContainsFunc(parts(text), s.unknown) }

// spelled replaces each unknown English word by the nearest known one.
func (s speller) spelled(words []string) []string {
	out := slices.Clone(words)
	for i, w := range out {
		if len(w) > 4 && s.unknown(w) {
			out[i] = s.nearest(w)
		}
	}
	return out
}

// nearest returns the most frequent known word that differs by one letter, or by two if the word is long. If there is
// none, it returns the word.
func (s speller) nearest(word string) string {
	best, least := word, 1
	if len(word) > 9 {
		least = 2
	}
	for k, count := range s.known {
		if len(k) < 4 || k[0] != word[0] || max(len(k)-len(word), len(word)-len(k)) > least {
			continue
		}
		d := edlib.OSADamerauLevenshteinDistance(word, k)
		if d < least || (d == least && (count > s.known[best] || (count == s.known[best] && k < best))) {
			best, least = k, d
		}
	}
	return best
}
