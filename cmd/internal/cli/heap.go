package cli

import (
	"cmp"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/limits"
)

// No fixed GOGC does as well as this pacing. 'run comparison' takes 20 to 25 CPU seconds and 0.85 GiB with it, the same time and
// 1.4 GiB with GOGC=200, and 31 seconds in the same memory with GOGC=50. Huge pages save a sixth of a short run's time.

const (
	// gcPercent is the most by which the heap grows between collections. It is high because a run keeps nearly everything that
	// it allocates until its end, so collecting often finds little. More saves no time: what is not marked costs page faults instead.
	gcPercent = 200
	// firstHeap is the size up to which the heap grows without a collection. Most commands never reach it.
	firstHeap = limits.FirstHeap
)

// withoutSimulation names the commands that end before huge pages repay the collection that asking for them takes.
var withoutSimulation = []string{
	"-h", "--help", "--version", "help", "version", "list", "show", "explain", "new", "validate", "schema", "import", "inspect", "fault",
	"report", "compare", "merge", cobra.ShellCompRequestCmd,
}

// tuneHeap prepares the heap for a command line, unless GOGC is set. Near the usable memory, if that is known, the collector
// works harder instead of letting the heap triple. That is below GOMEMLIMIT too, in which the runtime does not count the program's code.
func tuneHeap(args []string, usable int64) {
	if os.Getenv("GOGC") != "" {
		return
	}
	const hugePages = firstHeap + firstHeap/2
	if os.Getenv("GOMEMLIMIT") != "" || (usable > 0 && usable < hugePages) {
		paceHeap(cmp.Or(usable, debug.SetMemoryLimit(-1)))
		return
	}
	debug.SetGCPercent(-1)
	if len(args) > 0 && !slices.Contains(withoutSimulation, args[0]) {
		useHugePages(hugePages)
	}
	unlimited := debug.SetMemoryLimit(firstHeap)
	runtime.AddCleanup(new([16]*int), paceHeap, cmp.Or(usable, unlimited)) // after the first collection
}

// paceHeap sets the limit of the heap and its growth until the next collection, after which it is called again.
func paceHeap(limit int64) {
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/heap:bytes"}}
	metrics.Read(heap)
	debug.SetGCPercent(growthPercent(heap[0].Value.Uint64(), heap[1].Value.Uint64()))
	debug.SetMemoryLimit(limit)
	runtime.AddCleanup(new([16]*int), paceHeap, limit)
}

// growthPercent is the room to leave for garbage. A collection costs what it has to scan for pointers, and most of a large
// run has none, so the room follows that part and not the whole heap.
func growthPercent(live, scanned uint64) int {
	room := firstHeap + scanned*gcPercent/100 + live/10
	return int(min(gcPercent, 100*room/max(live, 1)))
}
