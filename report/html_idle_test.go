package report

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

var downBar = lazyregexp.New(`class="gap(?: part)? down" style="left:([\d.]+)%;width:([\d.]+)%"`)

// The red part of the bar of reads is as long as the read downtime of the table, also where no message waited for a consumer.
func TestTheBarOfReadsAgreesWithTheTable(t *testing.T) {
	for name, keys := range map[string]string{
		"writes are down": "systems: {kafka: {version: '4.4'}}\n" +
			"faults: [{at: 5s, duration: 20s, action: kill, selector: primary}]",
		"messages are lost": "systems: {kafka: {version: '4.4', producer: {acks: 1}}}\n" +
			"faults: [{at: 5s, duration: 20s, action: partition, selector: primary}]",
		"a follower fails unseen": "systems: {rabbitmq: {version: '4.3', nodes: 3, queue: {x-queue-type: quorum}}}\n" +
			"faults: [{at: 5s, duration: 20s, action: kill, selector: replica}]",
		"consumers have their work": "systems: {kafka: {version: '4.4', consumer: {process: 200ms, max.poll.records: 1}}}\n" +
			"faults: [{at: 15s, duration: 20s, action: kill, selector: primary}]",
	} {
		t.Run(name, func(t *testing.T) {
			sc, problems := scenarios.Load("bars.yaml", []byte("name: bars\nduration: 40s\nworkload: {partitionsPerTopic: 1, producerRate: 10}\n"+keys))
			require.Empty(t, problems)
			f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}})
			require.NoError(t, err)
			format, err := Lookup("html")
			require.NoError(t, err)
			var page strings.Builder
			require.NoError(t, format.Render(&page, f, Options{}))

			_, bar, found := strings.Cut(page.String(), `aria-label="reads: `)
			require.True(t, found)
			bar, _, _ = strings.Cut(bar, `<figure`)
			from, to := 100.0, 0.0
			for _, m := range downBar.FindAllStringSubmatch(bar, -1) {
				left, _ := strconv.ParseFloat(m[1], 64)
				width, _ := strconv.ParseFloat(m[2], 64)
				from, to = min(from, left), max(to, left+width)
			}

			inSeconds := func(n result.Number) float64 { return float64(n) / float64(second) }
			drawn := max(0, to-from) / 100 * inSeconds(axisEnd(sections(f)[0]))
			assert.InDelta(t, inSeconds(impact.MeasureSides(f.Results[0]).Reads), drawn, 1)
		})
	}
}
