package ha

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has only helpers, which are mqsim's own.

// bench drives a rig from Go. Its log ends at 1000.
type bench struct {
	*rig
	t      *testing.T
	disk   *switchLog
	set    *SyncSet
	frames []wire.HAFrame
}

func newBench(t *testing.T) *bench {
	r := &rig{pool: &wire.Pool{}, log: &fakeLog{end: 1000, file: 1 << 20}, cfg: DefaultConfig(), conns: map[string]*sim.Conn{}}
	b := &bench{rig: r, t: t}
	r.master = NewMaster(&r.cfg, benchMaster{(*masterRig)(r), b}, r.log, r.pool)
	r.slave = NewSlave(&r.cfg, (*slaveRig)(r), r.log, r.pool)
	return b
}

// benchMaster also keeps the frames, and tells what a slave never gets.
type benchMaster struct {
	*masterRig
	b *bench
}

func (m benchMaster) Send(c *sim.Conn, f *wire.HAFrame) {
	m.b.frames = append(m.b.frames, *f)
	m.masterRig.Send(c, f)
}

func (m benchMaster) LeftOut(from, to int64) { m.say("left out %d to %d", from, to) }

// switchLog is a fakeLog in controller mode.
type switchLog struct {
	*fakeLog
	confirmed int64
	all       bool
	half      int64 // where a half record begins, -1 without one
	torn      bool  // no offset is a border of records
}

func (l *switchLog) SetConfirmed(off int64) { l.confirmed = off }
func (l *switchLog) ConfirmAll(on bool)     { l.all = on }
func (l *switchLog) TruncateHalf() int64    { return l.half }

func (l *switchLog) Confirmed() int64 {
	if l.all {
		return l.end
	}
	return l.confirmed
}

func (l *switchLog) TruncateTo(off int64) bool {
	if !l.torn {
		l.end = off
	}
	return !l.torn
}

// epochs makes entries from pairs of an epoch and its start.
func epochs(pairs ...int64) (list []wire.Epoch) {
	for i := 0; i < len(pairs); i += 2 {
		list = append(list, wire.Epoch{Epoch: int32(pairs[i]), Start: pairs[i+1]})
	}
	return list
}

// controlled is broker 1 in controller mode with allAckInSyncStateSet.
func controlled(t *testing.T, pairs ...int64) *bench {
	b := newBench(t)
	b.cfg.InSync = 1
	b.disk = &switchLog{fakeLog: b.log, half: -1}
	b.set = &SyncSet{Epochs: NewEpochs(epochs(pairs...), nil), Self: 1, AllAck: true, CatchUp: 15 * sim.Second}
	b.set.Bind(b.disk, b.master, func(set []int64) { b.say("set %v", set) })
	return b
}

func (b *bench) accept(names ...string) {
	for _, name := range names {
		b.conns[name] = &sim.Conn{Peer: &sim.Host{Name: name}}
		b.master.Accept(b.conns[name])
	}
}

func (b *bench) report(name string, offset int64) {
	b.master.Report(b.conns[name], &wire.HAReport{Offset: offset})
	b.pass(0)
}

// send appends 100 bytes and waits for that many replicas.
func (b *bench) send(name string, copies int) {
	b.log.end += 100
	b.names = append(b.names, name)
	b.master.Wait(b.log.end, copies, uint32(len(b.names)-1))
	b.pass(0)
}

func (b *bench) pass(d sim.Time) { b.run(b.now + d) }

// said requires the lines with a word that were said since the last look.
func (b *bench) said(word string, want ...string) {
	b.t.Helper()
	var got []string
	for line := range strings.Lines(b.out.String()) {
		if _, text, _ := strings.Cut(strings.TrimSpace(line), "  "); strings.Contains(text, word) {
			got = append(got, text)
		}
	}
	b.out.Reset()
	require.Equal(b.t, want, got)
}
