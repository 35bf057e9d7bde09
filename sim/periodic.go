package sim

// periodic is a timer that repeats.
type periodic struct {
	period Time
	kind   uint16
	arg    uint32
	// fixedRate says that it makes up the ticks that it misses, as Java's scheduleAtFixedRate does.
	fixedRate bool
	// overdue is when its pending tick was due, if a pause of the process has delayed that; else 0.
	overdue Time
}

// makeUpGap is the time between ticks that are made up. It stands for the task, which a real executor waits for.
const makeUpGap = 5 * Millisecond

// Every arms a timer with a fixed rate, whose first tick is drawn uniformly over the period.
func (p *Proc) Every(period Time, kind uint16, arg uint32) {
	p.EveryFrom(p.Rand("phase").Range(1, period), period, kind, arg)
}

// EveryFrom arms a timer with a fixed rate and a given first delay. After a pause of the process it makes up the ticks that
// it has missed, one after the other. See Periodic for its phase when the load begins.
func (p *Proc) EveryFrom(first, period Time, kind uint16, arg uint32) {
	p.arm(first, periodic{period: period, kind: kind, arg: arg, fixedRate: true})
}

// Repeat is EveryFrom for a loop that sleeps between its turns: after a pause it ticks once, and counts its period from then.
func (p *Proc) Repeat(first, period Time, kind uint16, arg uint32) {
	p.arm(first, periodic{period: period, kind: kind, arg: arg})
}

func (p *Proc) arm(first Time, t periodic) {
	p.every = append(p.every, t)
	p.W.K.At(p.Now()+first, p.node, kindEvery, uint32(len(p.every)-1))
}

// miss notes that a tick falls into a pause.
func (t *periodic) miss(now Time) {
	if t.fixedRate && t.overdue == 0 {
		t.overdue = now
	}
}

// next returns when the tick after the present one fires.
func (t *periodic) next(now Time) Time {
	if t.overdue == 0 {
		return now + t.period
	}
	due := t.overdue + t.period
	if due > now {
		t.overdue = 0
		return due
	}
	t.overdue = due
	return now + min(makeUpGap, t.period/2)
}

// tick fires the periodic timer with an index.
func (p *Proc) tick(index uint32) {
	t := &p.every[index]
	if p.W.K.lineage != nil {
		p.W.K.isFor(p.node, t.kind)
	}
	p.W.K.At(t.next(p.Now()), p.node, kindEvery, index)
	p.prog.Timer(t.kind, t.arg)
}
