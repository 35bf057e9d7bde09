//go:build !((linux || darwin) && (amd64 || arm64))

package sim

// removesOpen: not every one of these systems can rename and remove an open file.
const removesOpen = false

// useMapping: without mappings, or with too few addresses for them, mapped files are read and written by system calls.
func (*dirBacking) useMapping(*inode, int64, func([]byte)) bool { return false }

func (*realFile) unmap() error { return nil }
