//go:build linux

package main

import (
	"errors"
	"os"
	"regexp"
	"runtime"
	"time"

	"golang.org/x/sys/unix"

	"github.com/mqsim/mqsim/cmd/dev/accuracy/cpucost"
	"github.com/mqsim/mqsim/cmd/internal/verify/cpuspeed"
)

// measureMachine takes the measurements that need no broker. It syncs files in dir.
func measureMachine(dir string, window time.Duration) (m cpucost.Machine, err error) {
	info, err := os.ReadFile("/proc/cpuinfo")
	if name := regexp.MustCompile(`model name\s*: (.*)`).FindSubmatch(info); name != nil {
		m.CPU = string(name[1])
	}
	errs := make([]error, 3)
	m.Reference, errs[0] = cpuspeed.Measure(1, window)
	m.Crowded, errs[1] = cpuspeed.Measure(runtime.NumCPU(), window)
	m.Wake, errs[2] = wake(window / 2)
	for _, writers := range []int{1, 2, 4, 8, 16} {
		times, err := cpuspeed.Together(writers, func() ([]int64, error) { return syncs(dir, window) })
		m.Fsyncs = append(m.Fsyncs, cpucost.Fsync{Writers: writers, PerSecond: int64(float64(len(times)) / window.Seconds()), Median: cpuspeed.Median(times)})
		errs = append(errs, err)
	}
	return m, errors.Join(err, errors.Join(errs...))
}

// wake returns the median time in which one thread wakes another.
func wake(length time.Duration) (int64, error) {
	var there, back [2]int
	if err := errors.Join(unix.Pipe(there[:]), unix.Pipe(back[:])); err != nil {
		return 0, err
	}
	go func() {
		for token := []byte{0}; ; {
			if n, _ := unix.Read(there[0], token); n != 1 { // the other thread is done
				break
			}
			_, _ = unix.Write(back[1], token) // its reader would notice
		}
		_, _ = unix.Close(there[0]), unix.Close(back[1])
	}()
	token := []byte{0}
	times, err := cpuspeed.Repeat(length, unix.CLOCK_MONOTONIC, 1, func() error {
		_, errWrite := unix.Write(there[1], token)
		_, errRead := unix.Read(back[0], token)
		return errors.Join(errWrite, errRead)
	})
	return cpuspeed.Median(times) / 2, errors.Join(err, unix.Close(there[1]), unix.Close(back[0]))
}

func syncs(dir string, length time.Duration) ([]int64, error) {
	f, err := os.CreateTemp(dir, "fsync")
	if err != nil {
		return nil, err
	}
	page := make([]byte, 4096)
	times, err := cpuspeed.Repeat(length, unix.CLOCK_MONOTONIC, 1, func() error {
		_, err := f.Write(page)
		return errors.Join(err, unix.Fdatasync(int(f.Fd())))
	})
	return times, errors.Join(err, f.Close(), os.Remove(f.Name()))
}
