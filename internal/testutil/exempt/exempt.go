// Package exempt lists the figures that are known to fail a check. An exemption replaces the check of one figure with
// bounds of its own, and is an error once the figure passes the check or no longer exists.
package exempt

import (
	"errors"
	"fmt"
	"maps"
	"slices"
)

// Bounds are the values that an exempt figure may have. They follow from the reason, not from what a run gave.
type Bounds struct {
	Min, Max float64
	Reason   string
}

// Within returns the bounds from low to high.
func Within(low, high float64, reason string) Bounds { return Bounds{low, high, reason} }

// Table holds exemptions by the name of their figure. It keeps no state, so subtests may be parallel or left out.
type Table map[string]Bounds

// Figure is the outcome of the ordinary check of one figure.
type Figure struct {
	Name   string
	Values []float64
	Passes bool
	// Sampled says that the values are not from the seeds that the table is for, so passing does not end an exemption.
	Sampled bool
}

// Check returns an error unless the figure either passes, or is exempt and within its bounds.
func (t Table) Check(f Figure) error {
	b, listed := t[f.Name]
	inside := func(v float64) bool { return b.Min <= v && v <= b.Max }

	switch {
	case !listed && f.Passes:
		return nil
	case !listed:
		return fmt.Errorf("%s fails its check with %v", f.Name, f.Values)
	case f.Passes && !f.Sampled:
		return fmt.Errorf("%s passes its check with %v: remove its exemption", f.Name, f.Values)
	case len(f.Values) == 0 || !inside(slices.Min(f.Values)) || !inside(slices.Max(f.Values)):
		return fmt.Errorf("%s is %v, but is exempt only within %g..%g: %s", f.Name, f.Values, b.Min, b.Max, b.Reason)
	}
	return nil
}

// Validate returns an error for each exemption that has no reason, or names none of the figures that a full run checks.
func (t Table) Validate(figures []string) error {
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(t)) {
		if !slices.Contains(figures, name) {
			errs = append(errs, fmt.Errorf("%s is exempt, but no such figure is checked", name))
		}
		if t[name].Reason == "" {
			errs = append(errs, fmt.Errorf("%s is exempt without a reason", name))
		}
	}
	return errors.Join(errs...)
}
