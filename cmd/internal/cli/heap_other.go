//go:build !linux

package cli

// useHugePages does nothing: only Linux has transparent huge pages that a process has to ask for.
func useHugePages(int) {}
