package cpuspeed

import (
	"errors"
	"hash/crc32"
	"io"
	"net"
	"runtime"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

// Together calls f on several threads at once, and joins the results.
func Together(threads int, f func() ([]int64, error)) ([]int64, error) {
	results, errs, done := make([][]int64, threads), make([]error, threads), make(chan struct{})
	for i := range threads {
		go func() {
			runtime.LockOSThread()
			results[i], errs[i] = f()
			done <- struct{}{}
		}()
	}
	for range threads {
		<-done
	}
	return slices.Concat(results...), errors.Join(errs...)
}

// Median sorts some values and returns the middle one, or 0 if there are none.
func Median(values []int64) int64 {
	if len(values) == 0 {
		return 0
	}
	slices.Sort(values)
	return values[len(values)/2]
}

// Repeat calls step for some time, and returns the time that a clock gives each call, averaged over some calls.
func Repeat(length time.Duration, clock int32, calls int, step func() error) (times []int64, err error) {
	for end := time.Now().Add(length); time.Now().Before(end) && err == nil; {
		var from, to unix.Timespec
		err = unix.ClockGettime(clock, &from)
		for i := 0; i < calls && err == nil; i++ {
			err = step()
		}
		err = errors.Join(err, unix.ClockGettime(clock, &to))
		times = append(times, (to.Nano()-from.Nano())/int64(calls))
	}
	return times, err
}

// Measure runs the workload that defines cpu.speed. It does to a message of 1 KiB what any broker does. Changing it voids the data.
func Measure(threads int, length time.Duration) (Reference, error) {
	user, errUser := Together(threads, func() ([]int64, error) { return store(length) })
	kernel, errKernel := Together(threads, func() ([]int64, error) { return transfer(length) })
	return Reference{User: Median(user), Kernel: Median(kernel)}, errors.Join(errUser, errKernel)
}

// store reads a header byte by byte, checks the message, copies it into a log that is larger than a core's cache, and indexes it.
func store(length time.Duration) ([]int64, error) {
	const size, header, slots = 1024, 256, 1 << 16
	message, log, index, table := make([]byte, size), make([]byte, slots*size), map[uint32]int{}, crc32.MakeTable(crc32.Castagnoli)
	next := 0
	return Repeat(length, unix.CLOCK_THREAD_CPUTIME_ID, 1000, func() error {
		key := uint32(next)
		for i, b := range message[:header] {
			key = key*31 + uint32(b)
			message[i] = byte(key >> 8)
		}
		index[crc32.Update(key, table, message)%slots] = next
		copy(log[next*size:], message)
		next = (next + 1) % slots
		return nil
	})
}

// transfer writes a message to a TCP connection, and reads it from the other end.
func transfer(length time.Duration) (times []int64, err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, listener.Close()) }()
	out, err := net.Dial("tcp", listener.Addr().String())
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, out.Close()) }()
	in, err := listener.Accept()
	if err != nil {
		return nil, err
	}
	message := make([]byte, 1024)
	times, err = Repeat(length, unix.CLOCK_THREAD_CPUTIME_ID, 100, func() error {
		if _, err := out.Write(message); err != nil {
			return err
		}
		_, err := io.ReadFull(in, message)
		return err
	})
	return times, errors.Join(err, in.Close())
}
