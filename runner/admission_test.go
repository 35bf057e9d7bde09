package runner

import (
	"context"
	"io"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

// Requests are served in order as memory becomes free, and one above the limit is served alone.
func TestAdmission(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAdmission()
		a.limit.Store(100)
		ask := func(ctx context.Context, bytes int64) chan func() {
			granted := make(chan func(), 1)
			go func() {
				release, _ := a.reserve(ctx, bytes)
				granted <- release
			}()
			synctest.Wait()
			return granted
		}
		first, second := <-ask(t.Context(), 60), <-ask(t.Context(), 40)
		huge, small := ask(t.Context(), 500), ask(t.Context(), 1)
		first()
		synctest.Wait()
		require.Empty(t, huge)
		require.Empty(t, small, "it fits, but must not overtake")
		second()
		release := <-huge
		synctest.Wait()
		require.Empty(t, small)

		ctx, cancel := context.WithCancel(t.Context())
		interrupted := ask(ctx, 1)
		cancel()
		require.Nil(t, <-interrupted)
		release()
		(<-small)()
		require.Zero(t, a.used)
	})
}

// With room for nothing, the runs, their other seeds and the trials of fixes go on one at a time, and give the same bytes.
func TestParallelRunsWithinMemory(t *testing.T) {
	const scenario = `{name: x, duration: 20s, workload: {producerRate: 5}, systems: {a: {model: rabbitmq}, b: {like: a, nodes: 3}},
  faults: [{at: 5s, duration: 8s, action: kill, selector: primary}]}`
	opt := Options{Scenarios: inline(t, scenario), Jobs: 4, OtherSeeds: 2, Advice: SomeAdvice}
	free := run(t, opt)
	require.NotEmpty(t, free.Results[1].Advice)
	LimitMemory(1)
	defer LimitMemory(0)
	opt.Meter = new(Meter)
	atOnce := make(chan int, 100)
	opt.SeedProgress = func(int, int, string) {
		opt.Meter.mu.Lock()
		defer opt.Meter.mu.Unlock()
		atOnce <- len(opt.Meter.running)
	}
	require.Equal(t, encode(t, free), encode(t, run(t, opt)))
	require.Len(t, atOnce, 5)
	for range 5 {
		require.Zero(t, <-atOnce, "another run has begun before this one gave its memory back")
	}
}

func TestEstimatesCountWhatIsHeldTogether(t *testing.T) {
	const scenario = `{name: x, duration: 60s, workload: {producerRate: 9000}, systems: {a: {model: kafka, version: "4.2"}, b: {like: a}},
  faults: [{at: 5s, duration: 5s, action: kill, selector: primary}], expect: {a: [lost == 0]}}`
	with := func(old, changed string) []*scenarios.Scenario {
		return inline(t, strings.Replace(scenario, old, changed, 1))
	}
	plain := inline(t, scenario)
	alone := EstimateOf(plain[0], plain[0].Systems[0])
	for name, c := range map[string]struct { //mqsim:unordered each is checked for itself
		Options
		want int64
	}{
		"one kill":     {Options{Scenarios: plain, Ablate: true}, alone.Memory},
		"reruns":       {Options{Scenarios: with("kill", "pause"), Ablate: true}, 2 * alone.Memory},
		"check":        {Options{Scenarios: plain, Check: true}, 2 * alone.Memory},
		"history":      {Options{Scenarios: plain, Seeds: []uint64{1, 2}, History: io.Discard}, 4 * alone.Memory},
		"a comparison": {Options{Scenarios: with("== 0", "== b.lost")}, alone.Memory + alone.Messages*historyBytes},
	} {
		require.Equal(t, c.want, c.Estimates()[0].Memory, name)
	}
}
