//go:build !linux

package limits

// ulimitRoom knows no limits: only Linux says how much of them a process has taken.
func ulimitRoom() (addresses, data uint64) { return 0, 0 }
