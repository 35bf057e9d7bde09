package runner

import (
	"context"
	"sync"
	"sync/atomic"
)

// This file lets only as many runs go on at the same time as fit into memory.

// LimitMemory sets how many bytes the runs of this process may take together, by their estimates; 0 is no limit. A run
// waits until it fits, and one that never would goes on alone. Results do not depend on the limit.
func LimitMemory(bytes int64) { admitted.limit.Store(bytes) }

// admitted is shared by all callers, because a sweep or a server calls Run from many goroutines.
var admitted = newAdmission()

// admission hands out memory in the order of the requests.
type admission struct {
	limit atomic.Int64
	turn  chan struct{} // full while a request is being served
	freed chan struct{} // wakes that request

	mu   sync.Mutex
	used int64
}

func newAdmission() *admission {
	return &admission{turn: make(chan struct{}, 1), freed: make(chan struct{}, 1)}
}

// reserve waits for memory. It returns false if the context ends first.
func (a *admission) reserve(ctx context.Context, bytes int64) (release func(), ok bool) {
	if a.limit.Load() <= 0 {
		return func() {}, true
	}
	select {
	case a.turn <- struct{}{}:
		defer func() { <-a.turn }()
	case <-ctx.Done():
		return nil, false
	}
	for !a.take(bytes) {
		select {
		case <-a.freed:
		case <-ctx.Done():
			return nil, false
		}
	}
	return func() { a.give(bytes) }, true
}

func (a *admission) take(bytes int64) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.used > 0 && a.used+bytes > a.limit.Load() {
		return false
	}
	a.used += bytes
	return true
}

func (a *admission) give(bytes int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.used -= bytes
	select {
	case a.freed <- struct{}{}:
	default:
	}
}
