// Package growth checks that the work of mqsim run grows no faster than its scenario. It counts executed statements with
// Go's coverage counters. These are the same on every machine, and see a search that neither allocates nor fires events.
package growth

import (
	"bufio"
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

var everything = flag.Bool("everything", false, "also count the world, the engines and package slices, which rebuilds nearly all packages")

const (
	// factor is how much larger the large scenario of a pair is, and mostWork how much more work it may take.
	factor, mostWork = 10, 15
	// A block of statements is quadratic if its count grows by more than steep, which lies between factor and its square.
	// Such blocks may account for one in negligible statements of the large run.
	steep, negligible = 35, 33
)

const module = "github.com/mqsim/mqsim/"

// counted returns the packages that get counters. By default these are the few that run after the simulation or beside it.
func counted() string {
	if *everything {
		return module + "...,slices"
	}
	return module + strings.Join([]string{
		"cmd/dev/rules/growth/run", "runner/...", "internal/explain/...", "internal/advice/...", "internal/checker/ledger",
		"models/workload", "internal/base/interval", "internal/base/sliceutil", "internal/checker", "report",
	}, ","+module)
}

var systems = map[string]string{
	"kafka":    `{version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}`,
	"rocketmq": `{version: "5.3"}`,
	"rabbitmq": `{version: "3.12"}`,
}

const oneKill = "faults: [{at: 3s, duration: 4s, action: kill, selector: primary}]\n"

// dimensions return a scenario without its system, at a scale of 1 or of factor. From two minutes on the runner looks
// at a run in another way, so both durations of a pair are on the same side of that.
var dimensions = map[string]func(scale int) string{
	"clients": func(scale int) string {
		return fmt.Sprintf("duration: 15s\nworkload: {messageSize: 100B, partitionsPerTopic: 4, producersPerTopic: %d, producerRate: %d}\n%s",
			10*scale, 10*scale, oneKill)
	},
	"topics": func(scale int) string {
		return fmt.Sprintf("duration: 15s\nworkload: {messageSize: 100B, topics: %d, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: %d}\n%s",
			10*scale, 10*scale, oneKill)
	},
	"groups": func(scale int) string {
		text := "duration: 15s\n" + oneKill + "streams:\n"
		for i := range 10 * scale {
			text += fmt.Sprintf("  - {messageSize: 100B, partitions: 1, producers: [{rate: 1}], consumers: [{group: g%d}]}\n", i)
		}
		return text
	},
	"faults": func(scale int) string {
		// Each finding costs reruns, so both runs need the same findings. RocketMQ's consumer first stays with a slave after the fifth kill.
		return fmt.Sprintf("duration: %ds\nworkload: {messageSize: 100B, producerRate: 5}\n"+
			"faults: [{at: 3s, every: 40s, duration: 4s, action: kill, selector: primary}]\n", 240*scale)
	},
	"stalls": func(scale int) string { // too short for a failover, and so close that they are one incident with a reason for each
		return fmt.Sprintf("duration: %ds\nstreams: [{messageSize: 100B, producers: [{rate: 10, send: sync}], consumers: [{}]}]\n"+
			"faults: [{at: 2s, every: 4s, duration: 2s, action: pause, selector: primary}]\n", 200*scale)
	},
	"duration": func(scale int) string {
		// The fault comes late in both runs, so that their deliveries grow with the duration, however long a restart takes.
		return fmt.Sprintf("duration: %ds\nworkload: {messageSize: 100B, producerRate: 50}\n"+
			"faults: [{at: %ds, duration: 4s, action: kill, selector: primary}]\n", 11*scale, 6*scale)
	},
}

func TestWorkGrowsWithTheScenario(t *testing.T) {
	testflag.Campaign(t)
	program := filepath.Join(t.TempDir(), "run")
	execute(t, exec.Command("go", "build", "-cover", "-covermode=count", "-coverpkg="+counted(), "-o", program, "./run"))
	for _, model := range slices.Sorted(maps.Keys(systems)) {
		for _, name := range slices.Sorted(maps.Keys(dimensions)) {
			t.Run(model+"/"+name, func(t *testing.T) {
				if *everything && model == "rocketmq" && name == "topics" {
					t.Skip("one group that reads many topics is quadratic work for the real broker; see docs/reference/resources.md")
				}
				t.Parallel()
				head := fmt.Sprintf("name: growth\nsystems: {%s: %s}\n", model, systems[model])
				small, large := measure(t, program, head+dimensions[name](1)), measure(t, program, head+dimensions[name](factor))
				quadratic := large.steeperThan(small)
				t.Logf("%d and %d statements, %.1f times as many; %d in quadratic blocks%s",
					small.total(), large.total(), float64(large.total())/float64(small.total()), quadratic.total(), quadratic.heaviest(small))
				require.LessOrEqual(t, large.total(), mostWork*small.total(), "all statements")
				if !*everything { // a restarted broker rereads its log, as the real one does
					require.LessOrEqual(t, quadratic.total(), large.total()/negligible, "statements in quadratic blocks")
				}
			})
		}
	}
}

// work is the number of executed statements of each block, by its place in the source.
type work map[string]int64

// measure runs a scenario.
func measure(t *testing.T, program, scenario string) work {
	dir := t.TempDir()
	file, profile := filepath.Join(dir, "growth.yaml"), filepath.Join(dir, "profile")
	require.NoError(t, os.WriteFile(file, []byte(scenario), 0o600))
	run := exec.Command(program, file)
	run.Env = append(os.Environ(), "GOCOVERDIR="+dir, "GOMAXPROCS=1", "GOGC=400") // the counters are not atomic
	execute(t, run)
	execute(t, exec.Command("go", "tool", "covdata", "textfmt", "-i", dir, "-o", profile))
	text, err := os.ReadFile(profile)
	require.NoError(t, err)
	w, lines := work{}, bufio.NewScanner(strings.NewReader(string(text)))
	for lines.Scan(); lines.Scan(); { // the first line names the mode
		if strings.HasSuffix(lines.Text(), " 0") {
			continue
		}
		var place string
		var statements, count int64
		_, err := fmt.Sscan(lines.Text(), &place, &statements, &count)
		require.NoError(t, err)
		w[strings.TrimPrefix(place, module)] += max(statements, 1) * count
	}
	require.NotEmpty(t, w)
	return w
}

func execute(t *testing.T, c *exec.Cmd) {
	t.Helper()
	out, err := c.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

func (w work) total() (sum int64) {
	for _, n := range w {
		sum += n
	}
	return sum
}

// steeperThan returns the quadratic blocks. One that the small run does not reach has no rate of growth.
func (w work) steeperThan(small work) work {
	quadratic := maps.Clone(w)
	maps.DeleteFunc(quadratic, func(place string, n int64) bool { return small[place] == 0 || n <= steep*small[place] })
	return quadratic
}

// heaviest lists the blocks with the most statements, and what they were in the small run.
func (w work) heaviest(small work) (list string) {
	places := slices.SortedFunc(maps.Keys(w), func(a, b string) int { return cmp.Or(cmp.Compare(w[b], w[a]), cmp.Compare(a, b)) })
	for _, place := range places[:min(len(places), 8)] {
		list += fmt.Sprintf("\n%12d from %9d  %s", w[place], small[place], place)
	}
	return list
}
