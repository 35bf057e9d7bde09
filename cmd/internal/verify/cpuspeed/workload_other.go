//go:build !linux

package cpuspeed

import (
	"errors"
	"time"
)

// Measure needs Linux's clock of a thread's CPU time.
func Measure(int, time.Duration) (Reference, error) { return Reference{}, errors.ErrUnsupported }
