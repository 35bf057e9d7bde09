package cli

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// A quick or quiet command shows nothing. A slow one redraws a line on a terminal and takes it away, or adds lines to a log.
func TestProgress(t *testing.T) {
	shown := func(s streams, quiet bool, takes time.Duration) string {
		var b strings.Builder
		synctest.Test(t, func(*testing.T) {
			s.err = &b
			p := (&app{streams: s}).startProgress(quiet)
			p.update(2, 3, "rocketmq")
			p.update(1, 3, "kafka") // came late
			time.Sleep(takes)
			p.end()
			time.Sleep(time.Hour)
		})
		return b.String()
	}
	terminal, log := streams{errTerminal: true, errLog: true}, streams{errLog: true}
	require.Empty(t, shown(terminal, false, firstDraw/2))
	require.Empty(t, shown(terminal, true, time.Minute))
	require.Equal(t, "\r\x1b[K[2/3] rocketmq\r\x1b[K", shown(terminal, false, firstDraw+drawEvery/2))
	require.Empty(t, shown(log, false, firstLog/2))
	require.Empty(t, shown(log, true, time.Minute))
	require.Equal(t, strings.Repeat("mqsim: [2/3] rocketmq\n", 2), shown(log, false, time.Minute))
}

// While a run goes on, the line has its share and the time left.
func TestProgressOfARun(t *testing.T) {
	sc, problems := scenarios.Load("x.yaml", []byte(`{name: x, duration: 1h, workload: {producerRate: 1000}, systems: {kafka: {version: "4.2"}}}`))
	require.Empty(t, problems)
	p := (&app{}).startProgress(true)
	p.started = p.started.Add(-worthAnEstimate)
	p.update(0, 1, "simulating")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error)
	go func() {
		_, err := runner.Run(ctx, runner.Options{Scenarios: []*scenarios.Scenario{sc}, Meter: &p.meter})
		ended <- err
	}()
	require.Eventually(t, func() bool { return strings.Contains(p.line(), "left") }, time.Minute, time.Millisecond)
	require.Regexp(t, `^\[0/1\] simulating \(\d+%, about [\d.,]+ \w+ left\)$`, p.line())
	cancel()
	require.ErrorIs(t, <-ended, context.Canceled)
}

// A sweep shows its size before the first run has ended.
func TestProgressOfASweep(t *testing.T) {
	a := &app{}
	p := a.startProgress(true)
	var shown []string
	opt := sweep.Options{Jobs: 1, Run: func(context.Context, runner.Options) (*result.File, error) {
		shown = append(shown, p.line())
		return &result.File{}, nil
	}}
	opt.Begin, opt.Each = a.paced(p)
	_, err := sweep.Run(t.Context(), sweep.Scenarios([]*scenarios.Scenario{{Name: "x"}}, []uint64{1, 2, 3}, ""), opt)
	require.NoError(t, err)
	require.Equal(t, "[0/3] simulating", shown[0])
	require.Regexp(t, `^\[1/3\] .* left$`, shown[1])
}
