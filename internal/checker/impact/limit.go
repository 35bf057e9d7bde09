package impact

import (
	"slices"

	"github.com/mqsim/mqsim/result"
)

// LimitKind is what limits a rate. Each kind is predicted with an error of its own.
type LimitKind string

// The kinds of limits.
const (
	LimitBandwidth LimitKind = "bandwidth" // of a link or a disk
	LimitCPU       LimitKind = "cpu"       // all cores of a host, or one of its threads
	LimitWaiting   LimitKind = "waiting"   // for round trips and flushes, or with few messages in flight
)

// ClassifyLimit returns the kind of a limit among some resources. A thread whose disk is always busy waits for its flushes.
// Waiting senders are a kind of their own even if they fill the cores, because their messages share no wake-ups or system calls.
func ClassifyLimit(limit result.Resource, all result.Resources, hasWaitingSenders bool) LimitKind {
	isItsBusyDisk := func(d result.Resource) bool { return d.Kind == result.Disk && d.Host == limit.Host && d.Busy() }
	switch {
	case limit.Capacity > 0:
		return LimitBandwidth
	case hasWaitingSenders:
		return LimitWaiting
	case limit.Kind == result.CPU, limit.Kind == result.Thread && !slices.ContainsFunc(all, isItsBusyDisk):
		return LimitCPU
	}
	return LimitWaiting
}

// Range returns the percentages of a simulated rate between which four of five real ones lie. A test of cmd/dev/accuracy/rates ties
// them to its measurements.
func (k LimitKind) Range() (lowPercent, highPercent int) {
	switch k {
	case LimitBandwidth:
		return 70, 125
	case LimitWaiting:
		return 30, 145
	}
	return result.RateError()
}
