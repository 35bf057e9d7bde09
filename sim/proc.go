package sim

// Program is one incarnation of a program: a state machine whose callbacks run one at a time at
// virtual instants. It must not keep anything that outlives the process except files.
type Program interface {
	// Boot begins service; state is built from the disk here.
	Boot(p *Proc)
	// Timer fires what After, At, Every or Work armed.
	Timer(kind uint16, arg uint32)
	// Accept announces a peer that connected to a port this process listens on.
	Accept(c *Conn)
	// Connected answers Dial. err is ErrRefused or ErrTimeout; then the connection is closed.
	Connected(c *Conn, err error)
	// Receive delivers one message.
	Receive(c *Conn, m any)
	// Closed says that the connection ended; never called after the program's own Close or Reset.
	Closed(c *Conn, why CloseReason)
	// Synced completes File.Sync.
	Synced(arg uint32, err error)
	// Stop asks for a graceful shutdown; the program calls Exit when it is done.
	Stop()
}

// Coster is implemented by programs whose messages cost CPU. lane -1 means any core; a lane >= 0
// is a thread or a lock of the process: one thing at a time, and blocking disk calls hold it. A message that
// passes through other threads first takes its turn no sooner than the time that Cost gives to Proc.Until.
type Coster interface {
	Cost(c *Conn, m any) (lane int, cost Time)
}

// Aside is the lane of messages such as heartbeats: they are handled when they come, and their CPU time is used as if
// it followed.
const Aside = -2

// App is the application above a client library in the same process: its timers die, freeze and
// resume with the process.
type App interface {
	AppTimer(kind uint16, arg uint32)
}

// Kinds at and above this value belong to the world; programs use those below.
const (
	kindApp  uint16 = 0xE000 // to 0xEFFF: application timers
	kindBoot uint16 = 0xF000 + iota
	kindStop
	kindEvery
	kindItem
)

// MaxKind is the largest timer kind that a program may use.
const MaxKind = kindApp - 1

// Proc is the environment of one incarnation of a program.
type Proc struct {
	Host    *Host
	W       *World
	Service *Service
	// ParkCost is the CPU time that a Thread spends on waking and parking again, after its work. A program sets it if its other
	// costs were measured at saturation, where threads hardly park; so it is not charged beside a backlog. An exact world has no such cost.
	ParkCost Time

	node     NodeID
	dead     bool
	paused   bool
	freeItem uint32 // the first unused item; 0: none
	prog     Program
	coster   Coster
	items    []item
	lanes    []lane
	carriers []carrier // see UseCarriers

	// of the callback that runs now
	lane  int
	debt  Time
	block int // index+1 into blocks

	app        App
	appThreads *Pool
	roleBefore string
	backlog    []Event
	conns      []*Conn
	byPeer     map[*Host][]*Conn // see connsWith
	every      []periodic
	grid       Time      // see firesAt; 0: not drawn yet
	rest       Time      // of the boot time, behind Program.Boot
	blocks     []blocked // calls on stalled disks
}

// item is work that waits in the process: a message, a sync's completion, the end of a connection.
type item struct {
	m    any // the message, or the error of a dial or a sync
	conn *Conn
	cost Time
	from Time // it begins no sooner
	lane int32
	next uint32 // of an unused one: the next such; else who made it, see lineage
	arg  uint32
	kind uint16
	what itemKind
	why  CloseReason
}

// err is what a dial or a sync answers.
func (it *item) err() error {
	err, _ := it.m.(error)
	return err
}

type itemKind uint8

const (
	itemReceive itemKind = iota
	itemAccept
	itemConnected
	itemClosed
	itemSynced
	itemWork
	itemSend
)

// lane is a thread or lock with the items that wait for it, in order.
type lane struct {
	free    Time // when the last item's blocking calls return
	active  bool // an item is scheduled
	blocked bool // by a call that does not return
	share   share
	queue   []uint32
	head    int

	booked Time // in all: running, waiting for a core, and in blocking calls
	done   Time // when the latest item has had its CPU time
	took   Time // and how long that was
}

// busy says that an item has to wait.
func (l *lane) busy() bool { return l.active || l.blocked }

// blocked is a synchronous disk call that has not returned, with what the callback sent after it.
type blocked struct {
	lane int
	held []*lateSend
	done bool
}

func newProc(s *Service) *Proc {
	p := &Proc{Host: s.Host, W: s.Host.W, Service: s, lane: -1}
	p.node = p.W.addNode(p, s.Host)
	return p
}

// Now is the virtual time.
func (p *Proc) Now() Time { return p.W.K.Now() }

// epochMillis is the wall clock at the beginning of a world that sets no other.
const epochMillis = 1_700_000_000_000

// Wall is the host's wall clock in milliseconds since 1970.
func (p *Proc) Wall() int64 { return p.W.Epoch + int64(p.Host.Wall()/Millisecond) }

// After arms a timer. Timers are not cancelled: the program ignores those it no longer wants.
func (p *Proc) After(d Time, kind uint16, arg uint32) { p.At(p.Now()+d, kind, arg) }

// At arms a timer at an instant. It can fire later: after a pause of the process, or by a few milliseconds (World.Vary).
func (p *Proc) At(t Time, kind uint16, arg uint32) { p.W.K.At(p.firesAt(t), p.node, kind, arg) }

// Work uses CPU for cost on a lane and then fires Timer(kind, arg).
func (p *Proc) Work(lane int, cost Time, kind uint16, arg uint32) {
	p.WorkFrom(0, lane, cost, kind, arg)
}

// WorkFrom is Work that begins no sooner than at a time. Later work on the lane waits behind it.
func (p *Proc) WorkFrom(from Time, lane int, cost Time, kind uint16, arg uint32) {
	i, it := p.newItem(itemWork, lane)
	it.kind, it.arg = kind, arg
	p.enqueue(i, lane, cost, from)
}

// Clock is how far the present callback has come: Now and what it was charged.
func (p *Proc) Clock() Time { return p.Now() + p.debt }

// Until is Charge up to a time, if the present callback has not come that far.
func (p *Proc) Until(t Time) { p.debt = max(p.debt, t-p.Now()) }

// Held is how long the present callback holds its lane: for its CPU time and for what it was charged.
func (p *Proc) Held() Time {
	if p.lane < 0 {
		return p.debt
	}
	return p.lanes[p.lane].took + p.debt
}

// Charge makes the present callback take d longer: its lane is held, what it sends later leaves later.
func (p *Proc) Charge(d Time) { p.debt += d }

// Compute is Charge for CPU work.
func (p *Proc) Compute(cost Time) {
	if cost > 0 {
		p.Until(p.work(p.lane, cost, p.Clock()))
	}
}

// Background books work that no callback waits for.
func (p *Proc) Background(cost Time) { p.book(-1, cost, 0) }

// Charged returns how much longer the present callback takes because of Charge and of calls to slow disks.
func (p *Proc) Charged() Time { return p.debt }

// Rand is the process's own random stream of that name.
func (p *Proc) Rand(label string) *Rand {
	return p.W.Rand(label + "/" + p.Host.Name + "/" + p.Service.Name)
}

// SetApp installs the application above a client.
func (p *Proc) SetApp(a App) { p.app = a }

// SetAppThreads gives the application the threads on which it calls its client library.
func (p *Proc) SetAppThreads(threads *Pool) { p.appThreads = threads }

// AppWork books a call of the client library on a thread of the application, and returns when the call ends.
func (p *Proc) AppWork(cost Time) Time {
	if p.appThreads == nil {
		return p.Clock()
	}
	return p.appThreads.Next().Do(p.Clock(), cost)
}

// AppAfter arms an application timer; kind < 0x1000.
func (p *Proc) AppAfter(d Time, kind uint16, arg uint32) {
	p.W.K.At(p.Now()+d, p.node, kindApp|kind, arg)
}

// Emit records a domain event of this host.
func (p *Proc) Emit(kind, part, text string) { p.W.Emit(p.Host, kind, part, text) }

// EmitDetail is Emit with a text that is translated for users.
func (p *Proc) EmitDetail(kind, part string, d Detail) { p.W.EmitDetail(p.Host, kind, part, d) }

// Role sets the host's role lane.
func (p *Proc) Role(role string) {
	if p.paused {
		p.roleBefore = role
		return
	}
	p.W.Trace.role(p.Host, role)
}

// Probe counts that a rare branch was reached.
func (p *Proc) Probe(name string) { p.W.Trace.probe(name) }

// BootRest is how much of the boot time lies behind Program.Boot; 0 unless the service has a Head.
func (p *Proc) BootRest() Time { return p.rest }

// Ready says that the program serves.
func (p *Proc) Ready() {
	if !p.Service.Ready {
		p.Service.Ready = true
		p.Emit("process-ready", "", p.Service.Name)
	}
}

// Alive says whether the process still runs.
func (p *Proc) Alive() bool { return !p.dead }

// FS is the file system of one of the host's disks as this process sees it.
func (p *Proc) FS(disk int) *FS { return p.Host.Disks[disk].open(p) }

// Exit ends the process after a graceful shutdown.
func (p *Proc) Exit() {
	p.Service.goneAt = p.Now() + p.Service.draw("exit", p.Service.Exit)
	p.die(Rewordf("stopped", "shut down gracefully"), true)
}

// Crash ends the process by itself: a halt, a fatal signal.
func (p *Proc) Crash(reason string) { p.die(Verbatim(reason), true) }

// CrashWith is Crash with a reason that is translated for users.
func (p *Proc) CrashWith(reason Detail) { p.die(reason, true) }

// die ends the process; the kernel closes its sockets.
func (p *Proc) die(reason Detail, itself bool) {
	if p.dead {
		return
	}
	p.vanish()
	for _, c := range p.conns {
		c.p = nil
		p.W.Net.abandon(c)
	}
	p.conns = nil
	p.W.Trace.role(p.Host, "down")
	p.EmitDetail("process-died", "", Detailf("%s: %s", p.Service.Name, reason))
	s := p.Service
	if itself && s.Respawn > 0 {
		s.respawning = true
		p.Host.After(s.Respawn, func() {
			s.respawning = false
			s.Start()
		})
	}
}

// vanish removes the process without telling anybody.
func (p *Proc) vanish() {
	for lane := range p.lanes {
		p.Service.lanes[lane] = p.laneUse(lane)
		p.Host.CPU.abandon(p.Now(), &p.lanes[lane].share)
	}
	for i := range p.carriers {
		p.Host.CPU.abandon(p.Now(), &p.carriers[i].share)
	}
	for _, pool := range p.Service.pools {
		pool.abandon(p.Now())
	}
	p.dead = true
	p.W.K.Replace(p.node, nil)
	p.Service.proc = nil
	p.Service.Ready = false
	if !p.Host.Up {
		for _, c := range p.conns {
			c.state = connDead
			c.p = nil
		}
		p.conns = nil
	}
	p.backlog, p.items, p.freeItem = nil, nil, 0
}

// resume fires everything that queued up while the process was frozen.
func (p *Proc) resume() {
	p.paused = false
	p.W.Trace.role(p.Host, p.roleBefore)
	p.Emit("process-resumed", "", p.Service.Name)
	p.raceOnResume()
	now := p.Now()
	for _, e := range p.backlog {
		if e.Kind == kindItem {
			p.items[e.Arg].next = p.W.K.queue.by // it goes on because the process does
		}
		p.W.K.At(now, e.Node, e.Kind, e.Arg)
	}
	p.backlog = p.backlog[:0]
}

// Handle runs one event of the process.
func (p *Proc) Handle(e Event) {
	if p.paused {
		if e.Kind == kindEvery {
			p.every[e.Arg].miss(p.Now())
		}
		p.backlog = append(p.backlog, e)
		return
	}
	if e.Kind == kindItem {
		if lane := p.run(e.Arg); lane >= 0 {
			p.leave(lane)
		}
		return
	}
	p.lane, p.debt, p.block = -1, 0, 0
	switch {
	case e.Kind < kindApp:
		p.prog.Timer(e.Kind, e.Arg)
	case e.Kind < kindApp+0x1000:
		p.app.AppTimer(e.Kind&^kindApp, e.Arg)
	case e.Kind == kindBoot:
		p.boot()
	case e.Kind == kindStop:
		p.prog.Stop()
	case e.Kind == kindEvery:
		p.tick(e.Arg)
	}
}

func (p *Proc) boot() {
	p.prog = p.Service.make()
	p.coster, _ = p.prog.(Coster)
	p.prog.Boot(p)
	if !p.dead && p.Service.OnBoot != nil {
		p.Service.OnBoot(p)
	}
}

// take gives a message its turn: the last thing that happens in the event of its arrival.
func (p *Proc) take(c *Conn, m any, lane int, cost, from Time) {
	if p.paused || lane >= 0 && p.laneAt(lane).busy() {
		p.enqueue(p.message(c, m, lane), lane, cost, from)
		return
	}
	if lane >= 0 || cost > 0 || from > p.Now() {
		if at := p.book(lane, cost, from); !p.W.K.AtOnce(at) {
			p.W.K.At(at, p.node, kindItem, p.message(c, m, lane))
			return
		}
	}
	p.lane, p.debt, p.block = lane, 0, 0
	p.receive(c, m)
	if lane >= 0 {
		p.leave(lane)
	}
}

// message is the item of a message that has to wait.
func (p *Proc) message(c *Conn, m any, lane int) uint32 {
	i, it := p.newItem(itemReceive, lane)
	it.conn, it.m = c, m
	return i
}

// enqueue gives an item its turn: at once, after its CPU time, or when its lane is free.
func (p *Proc) enqueue(i uint32, lane int, cost, from Time) {
	if lane >= 0 {
		if l := p.laneAt(lane); l.busy() {
			p.items[i].cost, p.items[i].from = cost, from
			l.queue = append(l.queue, i)
			return
		}
	}
	p.W.K.At(p.book(lane, cost, from), p.node, kindItem, i)
}

// book is when an item is through that begins at from, or as soon as its lane is free, and holds the lane.
func (p *Proc) book(lane int, cost, from Time) Time {
	at := max(p.Now(), from)
	if lane >= 0 {
		l := &p.lanes[lane]
		l.active, l.took = true, 0
		at = max(at, l.free)
	}
	if cost <= 0 {
		return at
	}
	end := p.work(lane, cost, at)
	if lane >= 0 {
		l := &p.lanes[lane]
		l.booked, l.done, l.took = l.booked+end-at, end, end-at
	}
	return end
}

// leave is the end of an item: its lane goes on with the next.
func (p *Proc) leave(lane int) {
	for !p.dead {
		l := &p.lanes[lane]
		l.free = p.Now() + p.debt
		l.booked += p.debt
		if l.active = l.head < len(l.queue) && !l.blocked; !l.active {
			return
		}
		i, at := p.next(lane)
		if p.paused || !p.W.K.AtOnce(at) {
			p.W.K.At(at, p.node, kindItem, i)
			return
		}
		p.run(i)
	}
}

// next is the first item that waits for a lane, and when it is through. CPU time is booked when the lane is
// free for it.
func (p *Proc) next(lane int) (uint32, Time) {
	l := &p.lanes[lane]
	i := l.queue[l.head]
	if l.head++; l.head == len(l.queue) {
		l.queue, l.head = l.queue[:0], 0
	}
	return i, p.book(lane, p.items[i].cost, p.items[i].from)
}

// newItem is an item in which an earlier one has left its fields. Its maker fills in where it lies what its
// kind uses: to copy it there would cost more than all the rest.
func (p *Proc) newItem(what itemKind, lane int) (uint32, *item) {
	if p.freeItem == 0 {
		p.addItem()
	}
	i := p.freeItem
	it := &p.items[i]
	p.freeItem = it.next
	it.what, it.lane, it.next = what, int32(lane), p.W.K.queue.by
	return i, it
}

// addItem adds an unused item. Index 0 means none.
func (p *Proc) addItem() {
	p.freeItem = uint32(max(1, len(p.items)))
	p.items = append(p.items, make([]item, int(p.freeItem)+1-len(p.items))...)
}

func (p *Proc) laneAt(n int) *lane {
	if n >= len(p.lanes) {
		p.addLanes(n + 1)
	}
	return &p.lanes[n]
}

func (p *Proc) addLanes(total int) {
	p.lanes = append(p.lanes, make([]lane, total-len(p.lanes))...)
	for s := p.Service; len(s.lanes) < total; {
		s.lanes = append(s.lanes, LaneUse{Service: s, Lane: len(s.lanes), Name: s.Name})
	}
}

// LaneBusy reports whether new work on a lane would have to wait for earlier work.
func (p *Proc) LaneBusy(lane int) bool { return p.laneAt(lane).busy() }

// run performs an item whose turn has come and answers its lane.
func (p *Proc) run(i uint32) int {
	it := &p.items[i]
	lane := int(it.lane)
	p.lane, p.debt, p.block = lane, 0, 0
	if p.W.K.lineage != nil {
		p.takes(it)
	}
	it.next, p.freeItem = p.freeItem, i
	switch it.what {
	case itemReceive:
		p.receive(it.conn, it.m)
	case itemWork:
		p.prog.Timer(it.kind, it.arg)
	default:
		p.perform(*it)
	}
	return lane
}

// receive delivers a message, and behind the last one the end of the connection.
func (p *Proc) receive(c *Conn, m any) {
	c.unread--
	if c.state != connOpen || c.p != p {
		return
	}
	if p.W.tap != nil {
		p.W.tap.Received(c, m)
	}
	if p.W.K.lineage != nil {
		p.W.K.isFor(p.node, StepMessage)
	}
	if p.W.watch == nil {
		p.prog.Receive(c, m)
	} else {
		p.W.speaker = c.Peer
		p.prog.Receive(c, m)
		p.W.speaker = nil
	}
	if c.ending && c.unread == 0 && c.p == p && !p.dead {
		p.closed(c, CloseFIN)
	}
}

// perform is the turn of an item that is neither a message nor work.
func (p *Proc) perform(it item) {
	switch it.what {
	case itemSynced:
		p.prog.Synced(it.arg, it.err())
	case itemAccept:
		if it.conn.state == connOpen {
			p.prog.Accept(it.conn)
		}
	case itemConnected:
		if it.conn.p == p && it.conn.state != connClosed {
			err := it.err()
			if err != nil {
				it.conn.drop()
			} else {
				it.conn.state = connOpen
			}
			p.prog.Connected(it.conn, err)
		}
	case itemSend:
		it.m.(*lateSend).leave()
	case itemClosed:
		c := it.conn
		if c.p != p || c.state == connClosed {
			return
		}
		if it.why == CloseFIN && c.unread > 0 {
			c.ending = true
			return
		}
		p.closed(c, it.why)
	}
}

func (p *Proc) closed(c *Conn, why CloseReason) {
	c.drop()
	p.prog.Closed(c, why)
}

// syncedNow completes a sync in an event of the disk; a frozen process hears of it when it resumes.
func (p *Proc) syncedNow(arg uint32, err error) {
	if p.paused || p.dead {
		p.synced(p.Now(), arg, err)
		return
	}
	p.lane, p.debt, p.block = -1, 0, 0
	if p.W.K.lineage != nil {
		p.W.K.isFor(p.node, StepSynced)
	}
	p.prog.Synced(arg, err)
}

// connected gives the answer to a dial its turn.
func (p *Proc) connected(c *Conn, answer any) {
	i, it := p.newItem(itemConnected, -1)
	it.conn, it.m = c, answer
	p.enqueue(i, -1, 0, 0)
}

// synced completes a sync at a later instant.
func (p *Proc) synced(at Time, arg uint32, err error) {
	if p.dead {
		return
	}
	i, it := p.newItem(itemSynced, -1)
	it.arg, it.m = arg, err
	p.W.K.At(max(at, p.Now()), p.node, kindItem, i)
}

// holdLane marks the present callback as stuck in a disk call that does not return; what it sends
// from now on leaves when releaseLane is called with the returned number.
func (p *Proc) holdLane() int {
	if p.block == 0 {
		p.blocks = append(p.blocks, blocked{lane: p.lane})
		p.block = len(p.blocks)
		if p.lane >= 0 {
			p.laneAt(p.lane).blocked = true
		}
	}
	return p.block
}

// releaseLane returns from a stuck disk call.
func (p *Proc) releaseLane(n int) {
	if p.dead {
		return
	}
	b := &p.blocks[n-1]
	if b.done {
		return
	}
	b.done = true
	for _, s := range b.held {
		s.release()
	}
	b.held = nil
	if b.lane >= 0 {
		l := p.laneAt(b.lane)
		l.blocked = false
		for _, i := range l.queue[l.head:] {
			p.items[i].next = p.W.K.queue.by // they go on because the disk does
		}
		if !l.active && l.head < len(l.queue) {
			i, at := p.next(b.lane)
			p.W.K.At(at, p.node, kindItem, i)
		}
	}
}
