package cli

import (
	"cmp"
	"os"
	"runtime"
	"runtime/debug"
	"slices"

	"github.com/spf13/cobra"
)

const (
	// gcPercent is high because a run keeps nearly everything that it allocates until its end, so collecting often finds
	// little. More saves no time: what is not marked costs page faults instead.
	gcPercent = 200
	// firstHeap is the size up to which the heap grows without a collection. Most commands never reach it.
	firstHeap = 96 << 20
)

// withoutSimulation names the commands that end before huge pages repay the collection that asking for them takes.
var withoutSimulation = []string{
	"-h", "--help", "--version", "help", "version", "list", "show", "explain", "new", "validate", "schema", "import", "inspect", "fault",
	"report", "compare", "merge", cobra.ShellCompRequestCmd,
}

// tuneHeap prepares the heap for a command line, unless the environment configures the garbage collector. Near
// the usable memory, if that is known, the collector works harder instead of letting the heap triple.
func tuneHeap(args []string, usable int64) {
	if os.Getenv("GOGC") != "" {
		return
	}
	if os.Getenv("GOMEMLIMIT") != "" {
		debug.SetGCPercent(gcPercent)
		return
	}
	debug.SetGCPercent(-1)
	if len(args) > 0 && !slices.Contains(withoutSimulation, args[0]) {
		useHugePages(firstHeap + firstHeap/2)
	}
	unlimited := debug.SetMemoryLimit(firstHeap)
	runtime.AddCleanup(new([16]*int), func(limit int64) { // after the first collection
		debug.SetGCPercent(gcPercent)
		debug.SetMemoryLimit(limit)
	}, cmp.Or(usable, unlimited))
}
