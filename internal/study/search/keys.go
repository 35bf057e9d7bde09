package search

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Key recognizes a subject by the terms of a question.
type Key struct {
	// needs holds sets of terms, of each of which one must occur. No term of forbids may occur.
	needs   [][]string
	forbids []string
	// alone says that the question may have no other term but fillers.
	alone bool
	bonus float64
}

// ParseKey reads a key in the format that internal/study/data/subjects.txt describes.
func ParseKey(text string) (Key, error) {
	var k Key
	for condition := range strings.FieldsSeq(text) {
		switch condition {
		case ".":
			k.alone = true
			continue
		case "+":
			k.bonus++
			continue
		}
		words, forbidden := strings.CutPrefix(condition, "!")
		var set []string
		for word := range strings.SplitSeq(words, "|") {
			if _, listed := vocabulary().weights[word]; listed {
				set = append(set, word)
			} else if t := Terms(word); len(t) == 1 {
				set = append(set, t[0])
			} else {
				return Key{}, fmt.Errorf("%q in the key %q is not one term", word, text)
			}
		}
		if forbidden {
			k.forbids = append(k.forbids, set...)
		} else {
			k.needs = append(k.needs, set)
		}
	}
	return k, nil
}

// Terms returns the terms that the key looks for.
func (k Key) Terms() []string { return slices.Concat(k.needs...) }

// Term is a term of a question.
type Term struct {
	Name string
	// Weight is how much the term says about the subject.
	Weight float64
	// Listed reports whether the vocabulary has the term.
	Listed bool
	// Unknown reports whether the term is an English word that neither the vocabulary nor the index has.
	Unknown bool
}

// Question is the terms of a question, in their order.
type Question []Term

var (
	aside       = regexp.MustCompile(`[(\x{ff08}][^)\x{ff09}]*[)\x{ff09}]`)
	comma       = regexp.MustCompile(`[,;\x{ff0c}\x{3001}\x{ff1b}]`)
	sentenceEnd = regexp.MustCompile(`[?!\x{ff1f}\x{3002}]|\. `)
)

// Terms in later sentences and in parentheses usually elaborate on the subject, and so count less.
const (
	// LaterShare is the share of its weight that a term has after the first sentence.
	LaterShare = 0.8
	asideShare = 0.6
)

// Parse returns the terms of a question, with misspelt words corrected. The extra terms are implied by it.
func (x *Index) Parse(text string, extra ...string) Question {
	var q Question
	add := func(names []string, share float64) {
		for _, name := range names {
			weight, listed := vocabulary().weights[name]
			if !listed {
				weight = defaultWeight
			}
			if !q.Has(name) {
				q = append(q, Term{name, share * weight, listed, !listed && x.unknown(name)})
			}
		}
	}
	text = comma.ReplaceAllString(text, " 0 ") // a number ends a phrase and is no term
	share := 1.0
	for _, sentence := range sentenceEnd.Split(aside.ReplaceAllString(text, " "), -1) {
		add(terms(x.spelled(parts(sentence))), share)
		if q.Weight() >= defaultWeight {
			share = LaterShare
		}
	}
	add(terms(x.spelled(parts(strings.Join(aside.FindAllString(text, -1), " ")))), asideShare)
	add(extra, 1)
	return q
}

// Has reports whether the question has one of the terms.
func (q Question) Has(names ...string) bool {
	return slices.ContainsFunc(q, func(t Term) bool { return slices.Contains(names, t.Name) })
}

// Weight returns the sum of the terms' weights.
func (q Question) Weight() float64 {
	sum := 0.0
	for _, t := range q {
		sum += t.Weight
	}
	return sum
}

// UnknownWeight returns the sum of the unknown terms' weights.
func (q Question) UnknownWeight() float64 {
	return slices.DeleteFunc(slices.Clone(q), func(t Term) bool { return !t.Unknown }).Weight()
}

// Without returns the question without the named terms.
func (q Question) Without(names []string) Question {
	return slices.DeleteFunc(slices.Clone(q), func(t Term) bool { return slices.Contains(names, t.Name) })
}

// fillers are the terms that a question may have besides a key that must stand alone.
var fillers = strings.Fields("message how implement common role process distributed")

// Match reports whether the key fits the question. It returns the key's weight there, and the other terms.
func (k Key) Match(q Question) (weight float64, rest Question, ok bool) {
	if slices.ContainsFunc(k.needs, func(set []string) bool { return !q.Has(set...) }) || q.Has(k.forbids...) {
		return 0, nil, false
	}
	rest = slices.Clone(q)
	for _, set := range k.needs {
		best := -1
		for i, t := range rest {
			if slices.Contains(set, t.Name) && (best < 0 || t.Weight > rest[best].Weight) {
				best = i
			}
		}
		if best < 0 {
			return 0, nil, false
		}
		weight += rest[best].Weight
		rest = slices.Delete(rest, best, best+1)
	}
	return weight + k.bonus, rest, !k.alone || rest.Without(fillers).Weight() == 0
}
