//go:build mqsim_mutex

package mqsimtest

// A synctest bubble's clock stands still while a goroutine waits for a mutex, so a library that holds one across a
// network call cannot run in it. This file marks those waits as idle in a private table of the runtime. The linker
// allows that only with a flag:
//
//	go test -tags mqsim_mutex -ldflags=-checklinkname=0

import (
	"fmt"
	"runtime"
	"sync"
	"time"
	_ "unsafe" // for go:linkname
)

// These are the first entries of two tables that have 47 in Go 1.27. The waits are found by name and the effect is
// tested before use, so a new release of Go needs no change here as long as the tables keep their names and element types.

//go:linkname idleWaitReasons runtime.isIdleInSynctest
var idleWaitReasons [40]bool

//go:linkname waitReasonNames runtime.waitReasonStrings
var waitReasonNames [40]string

// The table must not change while a goroutine of a bubble waits, so it is changed before any test runs.
func init() {
	for i, name := range &waitReasonNames {
		if name == "sync.Mutex.Lock" || name == "sync.RWMutex.RLock" || name == "sync.RWMutex.Lock" {
			idleWaitReasons[i] = true
		}
	}
	checkMutexWaits = sync.OnceValue(func() error {
		if _, err := watchBubble(nil, waitForMutexes); err != nil {
			return fmt.Errorf("the build tag mqsim_mutex has no effect with %s; remove it and set Config.RealTime", runtime.Version())
		}
		return nil
	})
}

// waitForMutexes returns only if time passes during each kind of wait.
func waitForMutexes() {
	var mu sync.Mutex
	var written, read sync.RWMutex
	for _, c := range []struct{ held, wanted sync.Locker }{{&mu, &mu}, {&written, written.RLocker()}, {read.RLocker(), &read}} {
		c.held.Lock()
		time.AfterFunc(time.Second, c.held.Unlock)
		c.wanted.Lock()
	}
}
