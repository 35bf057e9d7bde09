package sim

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// slowTurn makes the server's thread 0 take a second for "slow", and answer all that comes.
func slowTurn(t *testing.T) *netPair {
	x := newPair(t)
	x.srv.echo, x.srv.cost = true, Microsecond
	x.srv.onRecv = func(b *probe, c *Conn, m any) {
		b.lane = -1
		if m == "slow" {
			b.p.Charge(Second)
		}
	}
	return x
}

func TestAnswersOfOneOrderWaitForALongCall(t *testing.T) {
	x := slowTurn(t)
	x.c.Send("slow", 10)
	x.c.Send("quick", 10)
	x.w.K.Run(2 * Second)
	require.Equal(t, []string{"1.012001s got slow", "1.012001s got quick"}, x.cli.log)
}

func TestThreadsThatShareAConnectionDoNotWaitForEachOther(t *testing.T) {
	x := slowTurn(t)
	x.srv.conns[0].Sender = AnyOrder
	x.c.Send("slow", 10)
	x.c.Send("quick", 10)
	x.w.K.Run(2 * Second)
	require.Equal(t, []string{"12.002ms got quick", "1.012001s got slow"}, x.cli.log)
}

// One sender may write from several threads, as a timer does beside a mailbox.
func TestOnlyOtherSendersPass(t *testing.T) {
	x := slowTurn(t)
	x.srv.conns[0].Sender = func(m any) Sender { return Sender(m.(string)[0]) }
	for _, m := range []string{"slow", "second", "quick"} {
		x.c.Send(m, 10)
	}
	x.w.K.Run(2 * Second)
	x.c.Send("soon", 10)
	x.w.K.Run(3 * Second)
	require.Equal(t, []string{"12.003ms got quick", "1.012001s got slow", "1.012001s got second", "2.002001s got soon"}, x.cli.log)
	require.Empty(t, x.srv.conns[0].delayed)
}

func TestWhoDiesInALongCallHasSentNothing(t *testing.T) {
	x := slowTurn(t)
	x.c.Send("slow", 10)
	x.w.K.Run(100 * Millisecond)
	x.sb.Kill()
	x.w.K.Run(2 * Second)
	require.Equal(t, []string{"101ms closed FIN"}, x.cli.log)
}

func TestWhatWasAnsweredLateStillPrecedesTheEnd(t *testing.T) {
	x := slowTurn(t)
	x.srv.echo = false
	x.srv.onRecv = func(b *probe, c *Conn, m any) {
		b.p.Charge(Second)
		c.Send(m, 10)
		c.Close()
	}
	x.c.Send("m", 10)
	x.w.K.Run(2 * Second)
	require.Equal(t, []string{"1.012001s got m", "1.012001s closed FIN"}, x.cli.log)
}

// The host has one core. A thread that waits for a disk does not keep it.
func TestNobodyKeepsACoreForAThreadInALongCall(t *testing.T) {
	x := newPair(t)
	x.srv.onBoot = nil
	p := x.srv.p
	x.srv.onRecv = func(b *probe, _ *Conn, m any) { b.p.Charge(Second) }
	x.srv.lane, x.srv.cost = 0, Millisecond
	x.c.Send("one", 10)
	x.c.Send("two", 10)
	x.w.K.Run(100 * Millisecond)
	p.Work(1, Millisecond, 7, 0)
	x.w.K.Run(200 * Millisecond)
	require.Equal(t, []string{"12ms got one", "101ms timer 7 0"}, x.srv.log)
}

// A mapped file is read without a call; what a call reads meets the fault.
func TestSlowDiskDoesNotSlowWhatIsMapped(t *testing.T) {
	x := newPair(t)
	p := x.srv.p
	d := x.b.Disks[0]
	mapped, err := p.FS(0).Create("mapped")
	require.NoError(t, err)
	require.NoError(t, mapped.Allocate(1<<16))
	require.NoError(t, mapped.WriteAt(0, []byte("one")))
	plain, err := p.FS(0).Create("plain")
	require.NoError(t, err)
	require.NoError(t, plain.AppendBytes([]byte("two")))
	d.Until(d.Slow(OpAll, "", 1, 3*Second), x.w.K.Now()+4*Second)
	took := func(f *File) Time {
		before := p.debt
		_, err := f.ReadAt(make([]byte, 3), 0)
		require.NoError(t, err)
		return p.debt - before
	}
	require.Zero(t, took(mapped))
	require.Equal(t, 3*Second, took(plain))
	require.Equal(t, 3*Second, took(plain), "it begins a second before the disk is fast again")
	require.Zero(t, took(plain), "it begins later")
}
