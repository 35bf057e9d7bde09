// Package sliceutil has the functions on slices that several packages need and that the standard library lacks.
package sliceutil

import "slices"

// Filter returns a new slice with the elements that keep accepts, or nil if it accepts none.
func Filter[T any](list []T, keep func(T) bool) (kept []T) {
	for _, v := range list {
		if keep(v) {
			kept = append(kept, v)
		}
	}
	return kept
}

// AppendNew appends each value that is not yet in the list. It leaves out the zero value, which stands for none.
func AppendNew[T comparable](list []T, values ...T) []T {
	var zero T
	for _, v := range values {
		if v != zero && !slices.Contains(list, v) {
			list = append(list, v)
		}
	}
	return list
}

// Set returns the elements of a list as a set.
func Set[T comparable](list []T) map[T]bool {
	set := make(map[T]bool, len(list))
	for _, v := range list {
		set[v] = true
	}
	return set
}
