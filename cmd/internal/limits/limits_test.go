package limits

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func loadAt(t *testing.T, rate, duration string) []*scenarios.Scenario {
	sc, problems := scenarios.Load("x.yaml", []byte(`{name: x, duration: `+duration+`, hardware: nvme, systems: {kafka: {version: "4.2"}},
  workload: {partitionsPerTopic: 12, producerRate: `+rate+`}}`))
	require.Empty(t, problems.String())
	return []*scenarios.Scenario{sc}
}

// The warning comes once for a system, and the rate that it names gets none.
func TestARunThatWillNotFitNamesTheRateThatWould(t *testing.T) {
	warning := func(rate string, jobs int, seeds ...uint64) string {
		m := Machine{memory: memory{512 << 20, "the %s of this container"}}
		warnings, note := m.Warnings((&runner.Options{Scenarios: loadAt(t, rate, "10m"), Seeds: seeds}).Estimates(), jobs)
		return i18n.Join(warnings, "; ").En + note.En
	}
	text := warning("50000", 0, 1, 2)
	found := regexp.MustCompile(`^x, kafka needs about [\d.]+ GiB of memory and may not fit into the 512 MiB of this container; ` +
		`lower the rate to ([\d,]+) messages/s or shorten the run$`).FindStringSubmatch(text)
	require.NotNil(t, found, text)
	fits := strings.ReplaceAll(found[1], ",", "")
	require.Empty(t, warning(fits, 0))
	rate, err := strconv.Atoi(fits)
	require.NoError(t, err)
	require.Empty(t, warning(strconv.Itoa(rate*14/10), 0), "the estimate may be too low")
	require.Empty(t, warning(fits, 1, 1, 2))
	require.Contains(t, warning(fits, 2, 1, 2), "fewer run at once")
}

// The estimate of this run is 136 MiB. Its process was measured at 333 MiB, and takes twice the CPU time within 190 MiB.
func TestTheWarningCountsTheProgramAndItsGarbage(t *testing.T) {
	sc, problems := scenarios.Load("x.yaml", []byte(`{name: x, duration: 60s, hardware: nvme,
  workload: {partitionsPerTopic: 12, producersPerTopic: 6, consumersPerTopic: 6, messageSize: 1KiB, producerRate: 3000},
  systems: {rabbitmq: {version: "4.3", queue: {x-queue-type: quorum}}}, faults: [{at: 15s, duration: 20s, action: kill, selector: primary}]}`))
	require.Empty(t, problems)
	runs := (&runner.Options{Scenarios: []*scenarios.Scenario{sc}}).Estimates()
	require.InEpsilon(t, 333<<20, peakOf(runs[0].Memory), 0.2)
	for mebibytes, warns := range map[int64]bool{190: true, 400: false} {
		warnings, _ := Machine{memory: memory{mebibytes << 20, "the %s of this container"}}.Warnings(runs, 0)
		require.Equal(t, warns, len(warnings) > 0, warnings)
	}
}

func TestWhatRunsMayHoldFillsTheUsableMemory(t *testing.T) {
	for _, mebibytes := range []int64{100, 250, 300, 16 << 10} {
		m := memory{bytes: mebibytes << 20}
		require.InEpsilon(t, programBytes+m.usable(), peakOf(m.forRuns()), 0.001, mebibytes)
	}
}

func TestALargeMachineMayUseItsMemory(t *testing.T) {
	list := loadAt(t, "100000", "1h")
	needed := runner.EstimateOf(list[0], list[0].Systems[0]).Memory
	require.Greater(t, needed, int64(mostMemory))
	on := func(bytes int64) error {
		return Machine{memory: memory{bytes: bytes}}.Check(list[0], list[0].Systems[0])
	}
	require.ErrorContains(t, on(16<<30), "--no-limit")
	require.NoError(t, on(2*needed))
}

func TestTheLowestLimitCounts(t *testing.T) {
	var m memory
	m.lower(16<<30, "machine")
	m.lower(2<<30, "container")
	m.lower(0, "unknown")
	m.lower(1<<63-1, "none")
	require.Equal(t, memory{2 << 30, "container"}, m)
	require.LessOrEqual(t, memory{bytes: 200 << 20}.usable()+programBytes, int64(200<<20))
	require.Positive(t, memory{bytes: 10 << 20}.usable())
	require.Positive(t, detectMemory().bytes)
}
