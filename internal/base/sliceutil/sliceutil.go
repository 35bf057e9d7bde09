// Package sliceutil has the functions on slices that several packages need and that the standard library lacks.
package sliceutil

import (
	"cmp"
	"slices"
)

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

// Map returns the result of f for each element, or nil if there are none.
func Map[T, U any](list []T, f func(T) U) []U {
	out := slices.Grow([]U(nil), len(list))
	for _, v := range list {
		out = append(out, f(v))
	}
	return out
}

// Without returns a copy of a list that lacks the elements of another.
func Without[T comparable](list, other []T) []T {
	return slices.DeleteFunc(slices.Clone(list), func(v T) bool { return slices.Contains(other, v) })
}

// Overlap reports whether two lists have an element in common.
func Overlap[T comparable](a, b []T) bool {
	return slices.ContainsFunc(a, func(v T) bool { return slices.Contains(b, v) })
}

// ContainsAll reports whether a list has each of the values.
func ContainsAll[T comparable](list, values []T) bool {
	return !slices.ContainsFunc(values, func(v T) bool { return !slices.Contains(list, v) })
}

// SortedSet returns the elements of a list in ascending order, each once.
func SortedSet[T cmp.Ordered](list []T) []T {
	return slices.Compact(slices.Sorted(slices.Values(list)))
}
