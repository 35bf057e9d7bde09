// Package interval finds the items of a list by their time, such as faults or incidents, without a search of the whole list.
package interval

import (
	"cmp"
	"slices"
)

// Tree is an interval tree in a sorted slice: the middle of each range is the root of that range.
type Tree[T any, Time ~int64] struct {
	items []T
	nodes []period[Time]
}

type period[Time ~int64] struct {
	item     int
	from, to Time
	latest   Time // the last end in the subtree
}

// NewTree indexes a list in any order. The times of its items must not change afterwards.
func NewTree[T any, Time ~int64](items []T, times func(T) (from, to Time)) *Tree[T, Time] {
	nodes := make([]period[Time], len(items))
	for i := range items {
		from, to := times(items[i])
		nodes[i] = period[Time]{item: i, from: from, to: to, latest: to}
	}
	slices.SortFunc(nodes, func(a, b period[Time]) int { return cmp.Compare(a.from, b.from) })
	if len(nodes) > 0 {
		noteLatest(nodes)
	}
	return &Tree[T, Time]{items: items, nodes: nodes}
}

// noteLatest completes a tree that is not empty, and returns its last end.
func noteLatest[Time ~int64](tree []period[Time]) Time {
	middle := len(tree) / 2
	root := &tree[middle]
	for _, subtree := range [][]period[Time]{tree[:middle], tree[middle+1:]} {
		if len(subtree) > 0 {
			root.latest = max(root.latest, noteLatest(subtree))
		}
	}
	return root.latest
}

// Touching returns the items that begin no later than to and end no earlier than from, in the order of the list.
func (p *Tree[T, Time]) Touching(from, to Time) []T {
	found := appendTouching(nil, p.nodes, from, to)
	slices.Sort(found)
	items := make([]T, len(found))
	for i, item := range found {
		items[i] = p.items[item]
	}
	return items
}

func appendTouching[Time ~int64](found []int, tree []period[Time], from, to Time) []int {
	middle := len(tree) / 2
	if len(tree) == 0 || tree[middle].latest < from {
		return found
	}
	found = appendTouching(found, tree[:middle], from, to)
	root := &tree[middle]
	if root.from > to {
		return found
	}
	if root.to >= from {
		found = append(found, root.item)
	}
	return appendTouching(found, tree[middle+1:], from, to)
}
