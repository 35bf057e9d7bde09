package sim

import "slices"

// A lane runs callbacks, so each piece of its work is an event. A Thread only keeps account: work is booked on it and the
// caller learns when that ends. A message can thus pass through several threads for the price of one event.

// Speedup is how many times faster a core with cpu.speed 1 is than one of the machine on which the models' costs were measured.
// cmd/dev/accuracy/cpucost/README.md has the reference workload that defines it.
const Speedup = 2

// WakeUp is the measured time from handing work to a parked thread until that thread runs.
const WakeUp = 10_700 * Nanosecond / Speedup

// PerKiB is the time for some bytes, of which each 1,024 take cost.
func PerKiB(cost Time, bytes int) Time { return cost * Time(bytes) / 1024 }

// Thread does one piece of work at a time, in the order in which the work is booked.
type Thread struct {
	pool  *Pool
	share share
	free  Time // when it is through with what is booked
	busy  Time // in all: running, waiting for a core, and held
}

// Do books work that reaches the thread at a time, and returns when it is done. The thread does not idle for work that
// reaches it later than now, as others may use it meanwhile.
func (t *Thread) Do(from, cost Time) Time {
	p := t.pool.proc
	now := p.Now()
	cost = p.Host.cpuTime(cost)
	wakes := t.free < now && from >= now
	shared := p.Host.CPU.book(now, &t.share, cost, wakes)
	if wakes && p.ParkCost > 0 && p.W.varies && !p.Host.CPU.hasBacklog() {
		p.Host.CPU.book(now, &t.share, p.Host.atSpeed(p.ParkCost), false)
	}
	start := max(t.free, now)
	ahead := from > now
	if t.free < from {
		from += WakeUp
	}
	if !ahead {
		start = max(t.free, from)
	}
	t.free = max(start+cost, shared)
	t.busy += t.free - start
	return max(t.free, from+cost)
}

// Interleave is Do for an event loop, which takes this work in its next round, ahead of the backlog of other connections.
// That backlog ends the later. A round is assumed to last for a time slice.
func (t *Thread) Interleave(from, cost Time) Time {
	return min(t.Do(from, cost), from+timeSlice+t.pool.proc.Host.CoreTime(cost))
}

// Hold keeps the thread from other work for a time in which it needs no core of its own.
func (t *Thread) Hold(d Time) {
	t.free = max(t.free, t.pool.proc.Now()) + d
	t.busy += d
}

// HoldUntil keeps the thread from other work until a time, and counts busy of its wait as use.
func (t *Thread) HoldUntil(end, busy Time) {
	t.free = max(t.free, end)
	t.busy += busy
}

// Free is when the thread is through with the work that is booked.
func (t *Thread) Free() Time { return t.free }

// used is the time for which the thread has been busy until now.
func (t *Thread) used(now Time) Time { return t.busy - max(0, t.free-now) }

// PoolSpec describes a pool of threads.
type PoolSpec struct {
	// Name completes "the ... threads", and identifies the pool in its service.
	Name string
	// Setting is the setting that decides the number of threads, if there is one.
	Setting string
	// Bound says that each connection stays with one thread, so that one thread can be saturated while others idle.
	Bound bool
}

// Pool is a number of threads that do the same kind of work.
type Pool struct {
	PoolSpec
	proc    *Proc
	size    int
	threads []*Thread // the first size of them take work
}

// maxThreads bounds a pool. No host has the cores to keep more of them busy.
const maxThreads = 1024

// Pool starts a pool of n threads. Its use adds to that of the pool of the same name in earlier incarnations.
func (p *Proc) Pool(spec PoolSpec, n int) *Pool {
	s := p.Service
	i := slices.IndexFunc(s.pools, func(x *Pool) bool { return x.Name == spec.Name })
	if i < 0 {
		i, s.pools = len(s.pools), append(s.pools, &Pool{PoolSpec: spec})
	}
	pool := s.pools[i]
	pool.proc = p
	pool.Resize(n)
	return pool
}

// Thread starts a single thread.
func (p *Proc) Thread(name string) *Thread { return p.Pool(PoolSpec{Name: name}, 1).At(0) }

// Resize changes the number of threads.
func (p *Pool) Resize(n int) {
	for p.size = min(max(n, 1), maxThreads); len(p.threads) < p.size; {
		p.threads = append(p.threads, &Thread{pool: p})
	}
}

// Size is the number of threads.
func (p *Pool) Size() int { return p.size }

// At returns the i-th thread, counting round and round.
func (p *Pool) At(i int) *Thread {
	if i >= p.size {
		i %= p.size
	}
	return p.threads[i]
}

// Next returns an idle thread, or else the one that is free first.
func (p *Pool) Next() *Thread {
	now, first := p.proc.Now(), p.threads[0]
	for _, t := range p.threads[:p.size] {
		if t.free <= now {
			return t
		}
		if t.free < first.free {
			first = t
		}
	}
	return first
}

// abandon drops the work that is booked, because the process has ended.
func (p *Pool) abandon(now Time) {
	for _, t := range p.threads {
		t.busy, t.free = t.used(now), min(t.free, now)
		p.proc.Host.CPU.abandon(now, &t.share)
	}
}

// PoolUse is the time for which the threads of a pool have been busy, over all incarnations of their service.
type PoolUse struct {
	*Pool
	// Busy has an entry for each thread that the pool has ever had.
	Busy []Time
}

// Pools lists the pools of the host.
func (h *Host) Pools() (out []PoolUse) {
	for _, s := range h.services {
		for _, pool := range s.pools {
			use := PoolUse{Pool: pool, Busy: make([]Time, len(pool.threads))}
			for i, t := range pool.threads {
				use.Busy[i] = t.used(h.W.Now())
			}
			out = append(out, use)
		}
	}
	return out
}
