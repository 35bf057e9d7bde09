package deployment

import "slices"

// Address identifies a queue or an exchange, whose name is unique only in its virtual host.
type Address struct{ Vhost, Name string }

// Index finds values by an address. A virtual host that the files leave out can be any. The zero Index is empty.
type Index[T any] struct {
	exact map[Address][]T
	named map[string][]T
}

// Add stores a value under an address.
func (x *Index[T]) Add(a Address, value T) {
	if x.exact == nil {
		x.exact, x.named = map[Address][]T{}, map[string][]T{}
	}
	x.exact[a] = append(x.exact[a], value)
	x.named[a.Name] = append(x.named[a.Name], value)
}

// Find returns the values that an address can mean. The caller must not change the list.
func (x *Index[T]) Find(a Address) []T {
	if a.Vhost == "" {
		return x.named[a.Name]
	}
	return append(slices.Clip(x.exact[a]), x.exact[Address{Name: a.Name}]...)
}
