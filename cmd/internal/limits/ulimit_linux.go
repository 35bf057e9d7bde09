package limits

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// ulimitRoom returns the bytes that ulimit -v and ulimit -d leave to this process, or 0 for no limit. They count what is
// reserved and not what is used, and the Go runtime has reserved more than a gibibyte of addresses before the program starts.
func ulimitRoom() (addresses, data uint64) {
	var allPages, dataPages, other uint64
	if statm, err := os.ReadFile("/proc/self/statm"); err == nil {
		_, _ = fmt.Sscan(string(statm), &allPages, &other, &other, &other, &other, &dataPages) // without them the whole limit counts
	}
	return roomUnder(unix.RLIMIT_AS, allPages), roomUnder(unix.RLIMIT_DATA, dataPages)
}

func roomUnder(resource int, takenPages uint64) uint64 {
	var limit unix.Rlimit
	if err := unix.Getrlimit(resource, &limit); err != nil || limit.Cur == unix.RLIM_INFINITY {
		return 0
	}
	taken := takenPages * uint64(os.Getpagesize())
	return max(limit.Cur, taken+1) - taken
}
