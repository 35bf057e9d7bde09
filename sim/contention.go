package sim

// ServerContention is the Proc.Contention of a server, whose threads share locks and caches. Two cores are too few to
// measure it, so this constant is fitted: it is the multiple of 20 that comes closest to the rates of the published study
// `sizing` (cmd/dev/accuracy/rates). That study is left out of the scores.
const ServerContention = 80

// loadWindow is the time over which a CPU's load is averaged. It is far longer than any request takes.
const loadWindow = 100 * Millisecond

// recentLoad says whether a CPU had at least one core busy, on average, in the last window.
type recentLoad struct {
	since, busyThen Time // when the present window began, and the CPU's busy time then
	high            bool
}

// contention returns the serial fraction that applies to the process now.
//
// All stages of a request are booked at once, so on an idle server the request would contend with itself, and its measured
// cost would count twice. An exact world has no contention either, as the recordings of served clusters must replay.
func (p *Proc) contention() int64 {
	if p.Contention != 0 || !p.W.varies || !p.Host.Spec.Server {
		return p.Contention
	}

	load, busy, now := &p.Host.CPU.load, p.Host.CPU.busy, p.Now()
	if now-load.since >= loadWindow {
		*load = recentLoad{since: now, busyThen: busy, high: busy-load.busyThen >= now-load.since}
	}
	if !load.high {
		return 0
	}
	return ServerContention
}
