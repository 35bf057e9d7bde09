//go:build !linux && !darwin

package bench

import (
	"os"
	"time"
)

// On other systems the figures that need their own system calls are left out, with a note.

func cpuTime() time.Duration { return 0 }

func memory() int64 { return 0 }

func dataSync(f *os.File) error { return f.Sync() }

func forget(*os.File, int64) (float64, error) { return 1, ErrUnavailable }

func noReadAhead(*os.File, bool) error { return ErrUnavailable }

func diskSpace(string) (free, total int64, err error) { return 0, 0, ErrUnavailable }

func mapFile(*os.File, int64) ([]byte, error) { return nil, ErrUnavailable }

func mapForWriting(*os.File, int64) ([]byte, error) { return nil, ErrUnavailable }

func unmap([]byte) {}

func pipe() (r, w *os.File, err error) { return os.Pipe() }

func sendToPipe(*os.File, *os.File, int64, int) error { return ErrUnavailable }
