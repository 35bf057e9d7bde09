package search

import (
	"math"
	"slices"
)

// feature is a word, a pair of words or a term, with its weight in a text. An unknown one has the number -1.
type feature struct {
	number int32
	weight float64
}

// posting says how much a feature weighs in a document.
type posting struct {
	document int32
	weight   float32
}

// space compares short texts by the cosine of their weighted features.
type space[F comparable] struct {
	numbers   map[F]int32
	postings  [][]posting // by feature
	documents int
	weigh     func(name F, rarity float64) float64
}

func newSpace[F comparable]() *space[F] { return &space[F]{numbers: map[F]int32{}} }

// add appends a document with the named features.
func (s *space[F]) add(names []F) {
	document := int32(s.documents)
	s.documents++
	for _, name := range names {
		n, ok := s.numbers[name]
		if !ok {
			n = int32(len(s.postings))
			s.numbers[name], s.postings = n, append(s.postings, nil)
		}
		if list := s.postings[n]; len(list) == 0 || list[len(list)-1].document != document {
			s.postings[n] = append(list, posting{document: document})
		}
	}
}

// rarity returns the inverse document frequency of a feature that n documents have.
func (s *space[F]) rarity(n int) float64 { return 1 + math.Log(float64(1+s.documents)/float64(1+n)) }

// finish weighs the features, and scales each document to the length 1.
func (s *space[F]) finish(weigh func(name F, rarity float64) float64) {
	s.weigh = weigh
	weights, squares := make([]float64, len(s.postings)), make([]float64, s.documents)
	for name, n := range s.numbers {
		weights[n] = weigh(name, s.rarity(len(s.postings[n])))
	}
	for n, list := range s.postings {
		for _, p := range list {
			squares[p.document] += weights[n] * weights[n]
		}
	}
	for n, list := range s.postings {
		for i, p := range list {
			list[i].weight = float32(weights[n] / math.Sqrt(squares[p.document]))
		}
	}
}

// vector returns the different features of a question, in their order and scaled to the length 1.
func (s *space[F]) vector(names []F) []feature {
	var out []feature
	square := 0.0
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			continue
		}
		f := feature{-1, s.weigh(name, s.rarity(0))}
		if n, ok := s.numbers[name]; ok {
			f = feature{n, s.weigh(name, s.rarity(len(s.postings[n])))}
		}
		out, square = append(out, f), square+f.weight*f.weight
	}
	for i := range out {
		out[i].weight /= math.Sqrt(square)
	}
	return out
}

// cosines returns the similarity of a vector to each document.
func (s *space[F]) cosines(vector []feature) []float64 {
	out := make([]float64, s.documents)
	for _, f := range vector {
		if f.number >= 0 {
			for _, p := range s.postings[f.number] {
				out[p.document] += f.weight * float64(p.weight)
			}
		}
	}
	return out
}

// bayes is a naive Bayes classifier of the documents of a space.
type bayes struct {
	// absent holds, by class, the log likelihood of a feature that the class lacks. present holds, by feature, how much
	// higher it is in the classes that have the feature.
	absent  []float64
	present [][]posting
}

// smoothing is how often each class is taken to have seen every feature.
const smoothing = 0.05

// newBayes learns from documents whose classes are in ascending order.
func newBayes(s *space[uint64], classOf []int, classes int) *bayes {
	b := &bayes{absent: make([]float64, classes), present: make([][]posting, len(s.postings))}
	totals := make([]float64, classes)
	for n, list := range s.postings {
		var sums []posting
		for _, p := range list {
			class := int32(classOf[p.document])
			if len(sums) == 0 || sums[len(sums)-1].document != class {
				sums = append(sums, posting{document: class})
			}
			sums[len(sums)-1].weight += p.weight
			totals[class] += float64(p.weight)
		}
		for i, sum := range sums {
			sums[i].weight = float32(math.Log1p(float64(sum.weight) / smoothing))
		}
		b.present[n] = sums
	}
	for class, total := range totals {
		b.absent[class] = -math.Log(total/smoothing + float64(len(s.postings)))
	}
	return b
}

// scores returns the log likelihood of a vector in each class, less the mean of all classes.
func (b *bayes) scores(vector []feature) []float64 {
	out, known := make([]float64, len(b.absent)), 0.0
	for _, f := range vector {
		if f.number >= 0 {
			known += f.weight
			for _, p := range b.present[f.number] {
				out[p.document] += f.weight * float64(p.weight)
			}
		}
	}
	mean := 0.0
	for class, absent := range b.absent {
		out[class] += known * absent
		mean += out[class] / float64(len(out))
	}
	for class := range out {
		out[class] -= mean
	}
	return out
}

// postings is an inverted index that counts the terms of each document.
type postings struct {
	of      map[string][]posting
	lengths []int
	total   int
}

func newPostings() *postings { return &postings{of: map[string][]posting{}} }

func (x *postings) len() int { return len(x.lengths) }

// add appends a document with the terms.
func (x *postings) add(terms []string) {
	document := int32(x.len())
	x.lengths, x.total = append(x.lengths, len(terms)), x.total+len(terms)
	for _, term := range terms {
		if list := x.of[term]; len(list) > 0 && list[len(list)-1].document == document {
			list[len(list)-1].weight++
		} else {
			x.of[term] = append(list, posting{document, 1})
		}
	}
}

// bm25 returns the Okapi BM25 score of a term in a document.
func (x *postings) bm25(term string, p posting) float64 {
	const k1, b = 2, 0.4
	all, having, count := float64(x.len()), float64(len(x.of[term])), float64(p.weight)
	length := float64(x.lengths[p.document]) * all / float64(x.total)
	return math.Log1p((all-having+0.5)/(having+0.5)) * count * (k1 + 1) / (count + k1*(1-b+b*length))
}
