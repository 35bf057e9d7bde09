package sandbox

import "runtime"

// thread is a thread of the operating system that runs nothing else, so it can have namespaces of its own. Closing it ends it.
type thread chan func()

func newThread() thread {
	t := make(thread)
	go func() {
		runtime.LockOSThread()
		for call := range t {
			call()
		}
	}()
	return t
}

// run calls f in the thread's namespaces.
func (t thread) run(f func() error) error {
	done := make(chan error)
	t <- func() { done <- f() }
	return <-done
}
