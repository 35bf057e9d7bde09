package edits

import (
	"fmt"
	"slices"
	"strings"
)

// This file finds what has become of the things of one revision in another.

// Pair returns the counterpart of each earlier thing that has one. Each sign in turn pairs the remaining things for which it is the
// same, in their order. An empty sign pairs nothing.
func Pair[T comparable](before, after []T, signs ...func(T) string) map[T]T {
	pairs, taken := map[T]T{}, map[T]bool{}
	for _, sign := range signs {
		waiting := map[string][]T{}
		for _, thing := range after {
			if !taken[thing] {
				key := sign(thing)
				waiting[key] = append(waiting[key], thing)
			}
		}

		for _, old := range before {
			if _, isPaired := pairs[old]; isPaired {
				continue
			}
			if key := sign(old); key != "" && len(waiting[key]) > 0 {
				pairs[old], taken[waiting[key][0]] = waiting[key][0], true
				waiting[key] = waiting[key][1:]
			}
		}
	}
	return pairs
}

// element is a mapping in a list, or a nested block of Terraform. Its keys belong together, as the queue and the routing key of a binding do,
// although their paths are also those of its neighbours' keys.
type element struct {
	parent     *element
	depth      int
	file, path string
}

// numberElements gives each element a number, which it shares only with its counterpart on the other side.
func numberElements(before, after []*Entry) map[*element]int {
	numbers, contents := map[*element]int{}, map[*element][]string{}
	var levels [][2][]*element // by depth and side
	for side, entries := range [][]*Entry{before, after} {
		for _, e := range entries {
			for el := e.element; el != nil; el = el.parent {
				for len(levels) <= el.depth {
					levels = append(levels, [2][]*element{})
				}
				if contents[el] == nil {
					levels[el.depth][side] = append(levels[el.depth][side], el)
					numbers[el] = len(numbers) + 1
				}
				contents[el] = append(contents[el], joinPath(e.Path)+"="+e.Value)
			}
		}
	}

	list := func(el *element) string { return fmt.Sprintln(numbers[el.parent], el.path) }
	whole := func(el *element) string {
		return list(el) + strings.Join(slices.Sorted(slices.Values(contents[el])), "\n")
	}
	for _, level := range levels {
		for old, el := range Pair(level[0], level[1],
			func(el *element) string { return el.file + whole(el) },
			whole,
			func(el *element) string { return el.file + list(el) + contents[el][0] }, // the first key usually says what it is
			func(el *element) string { return el.file + list(el) },
			list) {
			numbers[el] = numbers[old]
		}
	}
	return numbers
}
