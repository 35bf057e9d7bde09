package sim

import "slices"

// This file has the one rule by which work gets CPU time: a thread competes for the cores while it has work, and all such
// threads progress at the same pace. That is generalised processor sharing, which Linux's scheduler approximates.
//
// Work is booked without an event, so its end has to be known at once. It is computed from the work that is booked then.
// Later work cannot move that end any more. The thread stays runnable instead, and its next work waits for the rest, so
// the threads together never get more time than the cores have.

// CPU is a set of cores. Hosts can share one.
type CPU struct {
	cores    int
	capacity Time // the CPU time that all threads together can get in a unit of time, in thousandths
	busy     Time // booked in all

	at       Time    // until when progress is counted
	progress share   // the CPU time that a thread would have had by then, had it always been runnable
	runnable []share // of the threads that have work, the highest first
}

// share is the value of CPU.progress at which a thread has done its work. The zero value has none.
type share Time

// quotaPeriod is the period in which Linux enforces a container's CPU limit (Documentation/scheduler/sched-bwc.rst).
const quotaPeriod = 100 * Millisecond

// timeSlice is how long a thread keeps its core before one that has woken gets it (sched_base_slice_ns in kernel/sched/fair.c).
// Meanwhile more work gathers for the waiting thread, which is why a message costs less under load.
const timeSlice = 750 * Microsecond

// NewCPU returns a CPU with some cores. A limit above 0 caps the threads' total time, in thousandths of a core.
func NewCPU(cores int, limit int64) *CPU {
	c := &CPU{cores: max(cores, 1)}
	c.capacity = Time(c.cores) * 1000
	if limit > 0 {
		c.capacity = min(c.capacity, Time(limit))
	}
	return c
}

// Cores is the number of cores.
func (c *CPU) Cores() int { return c.cores }

// Busy is the core time that has been booked, over all cores. Some of it may lie in the future.
func (c *CPU) Busy() Time { return c.busy }

// book adds work to a thread, which has slept if it wakes. It returns when the work ends, or 0 if the thread has a core to itself.
func (c *CPU) book(now Time, thread *share, cost Time, wakes bool) (end Time) {
	c.advance(now)
	if wakes && *thread <= c.progress {
		end = min(c.predictFreeCore(), now+timeSlice) + cost
	}

	c.remove(*thread)
	*thread = max(*thread, c.progress) + share(cost)
	c.busy += cost

	i := len(c.runnable)
	c.runnable = append(c.runnable, 0)
	for ; i > 0 && c.runnable[i-1] < *thread; i-- {
		c.runnable[i] = c.runnable[i-1]
	}
	c.runnable[i] = *thread

	if !c.isCrowded(len(c.runnable)) {
		return 0
	}
	end = max(end, c.predict(*thread))
	if c.capacity < 1000 { // one core works at full speed until the quota of the period is used
		burst := quotaPeriod - quotaPeriod*c.capacity/1000
		end = max(end-burst, now+(end-now)*c.capacity/1000)
	}
	return end
}

// abandon drops the work of a thread whose process has ended.
func (c *CPU) abandon(now Time, thread *share) {
	c.advance(now)
	c.remove(*thread)
	c.busy -= max(0, Time(*thread-c.progress))
	*thread = 0
}

// remove takes a thread out of the runnable ones, if it is among them. Those with the same share are interchangeable.
func (c *CPU) remove(thread share) {
	if thread <= c.progress {
		return
	}
	i := len(c.runnable) - 1
	for c.runnable[i] != thread {
		i--
	}
	c.runnable = slices.Delete(c.runnable, i, i+1)
}

func (c *CPU) isCrowded(threads int) bool { return Time(threads)*1000 > c.capacity }

// hasBacklog reports whether a thread has work for a whole time slice. Others then get their work in batches.
func (c *CPU) hasBacklog() bool {
	return len(c.runnable) > 0 && Time(c.runnable[0]-c.progress) >= timeSlice
}

// stretch returns how long it takes until each of some threads has had a CPU time.
func (c *CPU) stretch(each share, threads int) Time {
	if !c.isCrowded(threads) {
		return Time(each)
	}
	return Time(each) * Time(threads) * 1000 / c.capacity
}

// advance lets the runnable threads work until now.
func (c *CPU) advance(now Time) {
	for n := len(c.runnable); n > 0; n-- {
		next := c.runnable[n-1]
		if end := c.at + c.stretch(next-c.progress, n); end <= now {
			c.at, c.progress = end, next
			c.runnable = c.runnable[:n-1]
			continue
		}

		each := share(now - c.at)
		if c.isCrowded(n) {
			each = min(each*share(c.capacity)/share(1000*n), next-c.progress-1)
		}
		c.at, c.progress = c.at+c.stretch(each, n), c.progress+each // what the division has left over stays for the next call
		return
	}
	c.at = now
}

// predict returns when progress reaches a value, unless more work comes.
func (c *CPU) predict(goal share) Time {
	at, n := c.progress, len(c.runnable)
	var crowded Time // the CPU time of all threads while they are too many
	for ; at < goal && c.isCrowded(n); n-- {
		next := min(c.runnable[n-1], goal)
		crowded += Time(next-at) * Time(n)
		at = next
	}
	return c.at + crowded*1000/c.capacity + Time(goal-at)
}

// predictFreeCore returns when fewer threads than cores will have work, unless more comes.
func (c *CPU) predictFreeCore() Time {
	usable := int((c.capacity + 999) / 1000)
	if len(c.runnable) < usable {
		return c.at
	}
	return c.predict(c.runnable[usable-1])
}

// observe returns the state at a time. The CPU stays as it is, because the rounding of advance depends on its steps.
func (c *CPU) observe(now Time) CPU {
	seen := *c
	seen.advance(now)
	return seen
}

// CPUBusy is the time for which the average core of the host has worked until now. Under a limit, it is full when that is reached.
func (h *Host) CPUBusy() Time {
	c := h.CPU.observe(h.W.Now())
	for _, thread := range c.runnable {
		c.busy -= Time(thread - c.progress)
	}
	return c.busy/c.capacity*1000 + c.busy%c.capacity*1000/c.capacity
}

// backlog returns for how long all cores will be busy with the work that is booked, and whether any thread has work.
func (c *CPU) backlog(now Time) (full Time, isWorking bool) {
	seen := c.observe(now)
	return max(0, seen.predictFreeCore()-now), len(seen.runnable) > 0
}
