package runner

import (
	"fmt"
	"os"
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
)

// BenchmarkScenario is the whole of a run, world to judgement, of each system of primary-crash and of all of them:
// ns/msg is one core's time per simulated message, events/msg what the world did for it.
//
// On a busy machine, count instead of timing. A quarter of the instructions, plus 5 for each first-level and 40 for each last-level
// cache miss, comes close to the cycles of a run:
//
//	go test -c -o runner/run.test ./runner && cd runner
//	GOGC=off GOMAXPROCS=1 valgrind --tool=cachegrind --cache-sim=yes --I1=32768,8,64 --D1=32768,8,64 --LL=524288,8,64 \
//		./run.test -test.run '^$' -test.bench 'Scenario/kafka$' -test.short -test.benchtime 1x
func BenchmarkScenario(b *testing.B) {
	collectAsCommand(b)
	e, _, _ := scenarios.Find("primary-crash")
	sc, problems := e.Load()
	if len(problems) > 0 {
		b.Fatal(problems)
	}
	measure := func(name string, systems ...*scenarios.System) {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			var events, messages uint64
			for b.Loop() {
				for _, sys := range systems {
					x, err := execute(sc, sys, 42, "", nil)
					if err != nil {
						b.Fatal(err)
					}
					if _, err := x.judge(); err != nil {
						b.Fatal(err)
					}
					events += x.w.K.Events()
					messages += uint64(x.driver.History().Messages())
					x.release()
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(messages), "ns/msg")
			b.ReportMetric(float64(events)/float64(messages), "events/msg")
			b.ReportMetric(float64(events)/b.Elapsed().Seconds(), "events/s")
		})
	}
	for _, sys := range sc.Systems {
		measure(sys.Name, sys)
	}
	measure("all", sc.Systems...)
}

// BenchmarkProduction is an explained run of each broker through a crash, at 5,000 messages/s. With -exhaustive it has the
// file's own rate, ten times that.
func BenchmarkProduction(b *testing.B) {
	benchmarkFile(b, "testdata/production.yaml", fmt.Sprintf("workload.producerRate=%d", testflag.Size(5000, 50_000)))
}

// BenchmarkManyClients is the same with 200 and with 2,000 topics, each with its own clients.
func BenchmarkManyClients(b *testing.B) {
	for _, topics := range []string{"topics=200", "topics=2000"} {
		b.Run(topics, func(b *testing.B) { benchmarkFile(b, "testdata/many-clients.yaml", "workload."+topics) })
	}
}

// benchmarkFile reports for each system the time and the memory that a message takes, beside their estimates.
func benchmarkFile(b *testing.B, file, set string) {
	collectAsCommand(b)
	data, err := os.ReadFile(file)
	require.NoError(b, err)
	sc, problems := scenarios.Load(file, data)
	require.Empty(b, problems.String())
	require.NoError(b, sc.SetAll([]string{set}))
	for _, sys := range sc.Systems {
		b.Run(sys.Name, func(b *testing.B) {
			var sum Estimate
			for b.Loop() {
				got := measureCost(b, sc, sys)
				sum.Messages, sum.Memory, sum.Time = sum.Messages+got.Messages, sum.Memory+got.Memory, sum.Time+got.Time
			}
			for prefix, e := range map[string]Estimate{"": sum, "estimated-": EstimateOf(sc, sys)} { //mqsim:unordered metrics are sorted by unit
				b.ReportMetric(float64(e.Memory)/float64(e.Messages), prefix+"B/msg")
				b.ReportMetric(float64(e.Time)/float64(e.Messages), prefix+"ns/msg")
			}
		})
	}
}

// collectAsCommand lets the collector work as often as the program does.
func collectAsCommand(b *testing.B) {
	before := debug.SetGCPercent(200)
	b.Cleanup(func() { debug.SetGCPercent(before) })
}
