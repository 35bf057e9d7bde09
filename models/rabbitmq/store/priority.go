package store

import "slices"

// levels are the messages of a queue with priorities that wait, by priority and in order of their numbers. The highest leave
// first (rabbit_priority_queue.erl, which has a backing queue with files of its own for each level; here they share one).
type levels struct {
	waiting [][]uint64
	heads   []int // of waiting: how many are gone
}

// SetPriorities gives the queue levels 0 to most; a message with a higher priority is of the highest level.
func (q *Queue) SetPriorities(most uint8) {
	if q.levels != nil {
		return
	}
	q.levels = &levels{waiting: make([][]uint64, int(most)+1), heads: make([]int, int(most)+1)}
	for seq := q.firstSeq(); seq < q.next; seq++ { // what was recovered
		if e := q.at(seq); e != nil && e.state == ready {
			q.load(seq, e) // properties are with the body
			q.prioritise(seq)
		}
	}
}

// prioritise puts a message into its level: at its end, or back to its place.
func (q *Queue) prioritise(seq uint64) {
	l := q.levels
	p := min(int(q.v.routes.list[q.at(seq).route].Priority), len(l.waiting)-1)
	list := l.waiting[p][l.heads[p]:]
	if len(list) == 0 {
		l.waiting[p], l.heads[p] = append(l.waiting[p][:0], seq), 0
		return
	}
	if list[len(list)-1] < seq {
		l.waiting[p] = append(l.waiting[p], seq)
		return
	}
	at, _ := slices.BinarySearch(list, seq)
	l.waiting[p] = slices.Insert(l.waiting[p], l.heads[p]+at, seq)
}

// top is the highest level in which a message waits. There is one.
func (l *levels) top() int {
	for p := len(l.waiting) - 1; ; p-- {
		if l.heads[p] < len(l.waiting[p]) {
			return p
		}
	}
}

func (l *levels) first() uint64 {
	p := l.top()
	return l.waiting[p][l.heads[p]]
}

func (l *levels) drop() {
	p := l.top()
	l.heads[p]++
	if l.heads[p] > 1024 && 2*l.heads[p] > len(l.waiting[p]) {
		l.waiting[p], l.heads[p] = slices.Clone(l.waiting[p][l.heads[p]:]), 0
	}
}
