package cli

import (
	"runtime/debug"

	"golang.org/x/sys/unix"
)

// useHugePages asks for transparent huge pages in the next n bytes of the heap, which spares a short run a tenth of its
// time in page faults. The runtime has no setting for that, so the range is allocated, marked and freed untouched.
func useHugePages(n int) {
	_ = unix.Madvise(make([]byte, n), unix.MADV_HUGEPAGE) // only a hint
	debug.FreeOSMemory()
}
