package sim

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// ticksAroundAPause returns the ticks of a timer with a period of 1 s, whose process is paused from 1.5 s to 4.5 s.
func ticksAroundAPause(t *testing.T, arm func(p *Proc, first, period Time, kind uint16, arg uint32)) []string {
	x := newPair(t)
	arm(x.srv.p, Second-x.w.Now(), Second, 1, 0)
	x.w.K.Run(1500 * Millisecond)
	x.sb.Pause()
	x.w.K.Run(4500 * Millisecond)
	x.sb.Resume()
	x.w.K.Run(5900 * Millisecond)
	return x.srv.log
}

// java.util.concurrent.ScheduledThreadPoolExecutor.scheduleAtFixedRate adds the period to the time at which a task was due.
func TestAFixedRateMakesUpMissedTicksAndKeepsItsPhase(t *testing.T) {
	require.Equal(t, []string{"1s timer 1 0", "4.5s timer 1 0", "4.505s timer 1 0", "4.51s timer 1 0", "5s timer 1 0"},
		ticksAroundAPause(t, (*Proc).EveryFrom))
}

// RocketMQ's ServiceThread.waitForRunning and Erlang's send_after count from the end of the last turn.
func TestALoopTicksOnceAfterAPause(t *testing.T) {
	require.Equal(t, []string{"1s timer 1 0", "4.5s timer 1 0", "5.5s timer 1 0"}, ticksAroundAPause(t, (*Proc).Repeat))
}
