package study

import (
	"cmp"
	"slices"
)

const (
	// roundSize is the number of different items in a round.
	roundSize = 10
	// maxReviews is how many of them may be earlier misses, as long as there are new items.
	maxReviews = 5
)

// Progress is what a learner has answered, by the ID of the item. Days are written as 2006-01-02, so they compare as strings.
type Progress struct {
	// Known says whether an item was known the last time that it was asked.
	Known map[string]bool `json:"known"`
	// Missed has the day of an item's last miss, until the item is known on a later day.
	Missed map[string]string `json:"missed,omitempty"`
}

// Record notes an answer. Knowing an item on the day on which its answer was read proves little, so the miss is kept.
func (p *Progress) Record(id string, known bool, today string) {
	if p.Known == nil {
		p.Known = map[string]bool{}
	}
	if p.Missed == nil {
		p.Missed = map[string]string{}
	}

	p.Known[id] = known
	if !known {
		p.Missed[id] = today
	} else if p.Missed[id] < today {
		delete(p.Missed, id)
	}
}

// Mastered counts the items that are known and will not be asked again.
func (p *Progress) Mastered(items []Item) (n int) {
	for _, item := range items {
		if p.Known[item.ID] && p.Missed[item.ID] == "" {
			n++
		}
	}
	return n
}

// Round is a short sequence of items to practise.
type Round struct {
	// Items are the IDs in the order in which they are asked. One that is missed is added once more.
	Items []string `json:"items"`
	// Done is how many of them have been answered.
	Done int `json:"done"`
}

// NextRound returns the first items that were never asked, and then the misses that are due, the oldest first.
// The round is empty if nothing is left for today.
func (p *Progress) NextRound(items []Item, today string) Round {
	var fresh, due []string
	for _, item := range items {
		known, asked := p.Known[item.ID]
		missed := p.Missed[item.ID]
		switch {
		case !asked:
			fresh = append(fresh, item.ID)
		case !known || (missed != "" && missed < today):
			due = append(due, item.ID)
		}
	}
	slices.SortStableFunc(due, func(a, b string) int { return cmp.Compare(p.Missed[a], p.Missed[b]) })

	fresh = fresh[:min(len(fresh), roundSize-min(len(due), maxReviews))]
	due = due[:min(len(due), roundSize-len(fresh))]
	return Round{Items: slices.Concat(fresh, due)}
}

// Valid reports whether the round can have come from NextRound and Answer, judging by its length.
func (r *Round) Valid() bool { return len(r.Items) > 0 && len(r.Items) <= 2*roundSize && r.Done >= 0 }

// Over reports whether every item has been answered.
func (r *Round) Over() bool { return r.Done >= len(r.Items) }

// Current returns the ID of the item to ask. The round must not be over.
func (r *Round) Current() string { return r.Items[r.Done] }

// Answer takes an answer to an item that is still to be asked, also out of turn, and reports whether the round had one.
// An item that is missed at the first attempt returns at the end of the round.
func (r *Round) Answer(id string, known bool) bool {
	if r.Over() || !slices.Contains(r.Items[r.Done:], id) {
		return false
	}

	at := r.Done + slices.Index(r.Items[r.Done:], id)
	r.Items = slices.Insert(slices.Delete(r.Items, at, at+1), r.Done, id)
	if !known && slices.Index(r.Items, id) == r.Done {
		r.Items = append(r.Items, id)
	}
	r.Done++
	return true
}

// Misses returns the IDs that were missed at the first attempt.
func (r *Round) Misses() (ids []string) {
	for i, id := range r.Items {
		if slices.Index(r.Items, id) < i {
			ids = append(ids, id)
		}
	}
	return ids
}
