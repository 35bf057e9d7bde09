package cpucost

import (
	"slices"
	"strings"
)

func count(name string) quantity { return func(w Window) float64 { return float64(w.Counts[name]) } }

// Units of work.
var (
	messages, delivered = count("messages"), count("delivered")
	requests, batches   = count("requests"), count("batches")
	fetches, frames     = count("fetches"), count("frames")

	kib, deliveredKiB = times(messages, sizeKiB), times(delivered, sizeKiB)
)

func sizeKiB(w Window) float64 { return float64(w.Size) / 1024 }

// threads is the CPU time of the threads of a role whose names have one of some prefixes.
func threads(role string, prefixes ...string) quantity {
	return func(w Window) (nanos float64) {
		var micros int64
		for name, time := range w.CPU[role] {
			if slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(name, prefix) }) {
				micros += time
			}
		}
		return 1000 * float64(micros)
	}
}

// processes is the CPU time of the Erlang processes of some modules.
func processes(role string, modules ...string) quantity {
	return func(w Window) (nanos float64) {
		for _, module := range modules {
			nanos += 1000 * float64(w.Processes[role][module])
		}
		return nanos
	}
}

func plus(a, b quantity) quantity  { return func(w Window) float64 { return a(w) + b(w) } }
func minus(a, b quantity) quantity { return func(w Window) float64 { return a(w) - b(w) } }
func times(a, b quantity) quantity { return func(w Window) float64 { return a(w) * b(w) } }

// only is q in the windows that meet a condition, and 0 in the others.
func only(condition func(Window) bool, q quantity) quantity {
	return func(w Window) float64 {
		if condition(w) {
			return q(w)
		}
		return 0
	}
}

func encrypted(w Window) bool  { return w.TLS }
func plain(w Window) bool      { return !w.TLS }
func read(w Window) bool       { return w.Read }
func replicated(w Window) bool { return w.Replicated }
func waits(w Window) bool      { return w.Wait }
func local(w Window) bool      { return !w.Remote }

func all(conditions ...func(Window) bool) func(Window) bool {
	return func(w Window) bool {
		return !slices.ContainsFunc(conditions, func(holds func(Window) bool) bool { return !holds(w) })
	}
}
