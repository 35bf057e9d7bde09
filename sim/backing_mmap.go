//go:build (linux || darwin) && (amd64 || arm64)

package sim

import (
	"math"
	"os"
	"runtime/debug"
	"syscall"
)

// removesOpen: an open file can be renamed and removed.
const removesOpen = true

// useMapping calls access with the mapping of an open file, which reaches at least to end. It returns false if the caller has to
// use a system call instead: the file has no mapping, or the access has faulted.
//
// A mapping has no way to return an error. If the disk has no room for a page, the kernel sends SIGBUS, on tmpfs even for a read.
// Allocating in advance would not prevent that on a copy-on-write file system. The system call that follows tells the reason.
func (b *dirBacking) useMapping(in *inode, end int64, access func(mem []byte)) (done bool) {
	if !in.presized || b.d.w.PlainReads || !canMap {
		return false
	}
	if int64(len(in.real.mem)) < end {
		b.check(in.real.unmap())
		b.check(in.real.f.Truncate(in.size))
		in.real.mem = mapFile(in.real.f, in.size)
	}
	if in.real.mem == nil {
		return false
	}

	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		r := recover()
		if _, isFault := r.(interface{ Addr() uintptr }); r != nil && !isFault {
			panic(r)
		}
	}()
	access(in.real.mem)
	return true
}

// mapFile maps the first size bytes of f for reading and writing, nil if the system refuses.
func mapFile(f *os.File, size int64) []byte {
	b, err := syscall.Mmap(int(f.Fd()), 0, int(size), syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	if err != nil {
		return nil
	}
	return b
}

// canMap is false under ulimit -v, where files of a gibibyte would take the addresses that the heap needs.
var canMap = func() bool {
	var limit syscall.Rlimit
	return syscall.Getrlimit(syscall.RLIMIT_AS, &limit) == nil && limit.Cur >= math.MaxInt64
}()

func (r *realFile) unmap() error {
	mem := r.mem
	if mem == nil {
		return nil
	}
	r.mem = nil
	return syscall.Munmap(mem)
}
