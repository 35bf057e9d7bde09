package report

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file checks what holds for the outages in the block of any run. The cases and the random scenarios use that too.

var (
	outageLine = regexp.MustCompile(`^(writes|reads|writes and reads) are down`)
	periodFrom = regexp.MustCompile(`([\d.]+)(?:–[\d.]+)? s`)
	summedUp   = regexp.MustCompile(`(\d+) more (?:times|outages)`)
)

// A line has rounded times. One for both sides has those of the writes, and a fault stands before a wait that it has prolonged.
const timeTolerance = 2.5

// listBeginnings returns those of the periods in a text, in seconds.
func listBeginnings(text string) (times []float64) {
	for _, m := range periodFrom.FindAllStringSubmatch(text, -1) {
		at, _ := strconv.ParseFloat(m[1], 64) // the pattern admits only numbers
		times = append(times, at)
	}
	return times
}

// checkOutageLines requires that each outage of a run is told with a cause, or counted in a line that sums up several, in order of time.
func checkOutageLines(t *testing.T, r *result.Result) {
	t.Helper()
	lines, text := summary.ComposeAlone(r).Lines, tell(r)
	var counted int
	for _, m := range summedUp.FindAllStringSubmatch(text, -1) {
		n, _ := strconv.Atoi(m[1]) // the pattern admits only digits
		counted += n
	}

	for _, side := range sides {
		told := listToldOutages(t, lines, side)
		untold := slices.DeleteFunc(impact.ListOutages(r, side), func(o result.Outage) bool {
			return slices.ContainsFunc(told, func(at float64) bool { return math.Abs(at-float64(max(o.From, 0))/float64(second)) <= timeTolerance })
		})
		assert.LessOrEqual(t, len(untold), counted, "%s, seed %d: %v in: %s", r.System, r.Seed, untold, text)
	}

	var times []float64
	for _, line := range lines {
		if isTimed := !strings.HasPrefix(line.Figure.En, "up to"); isTimed {
			times = append(times, listBeginnings(released(line.Figure.En))...)
		}
		if len(times) > 0 && outageLine.MatchString(line.What.En) { // harms follow the last outage, by their size
			assert.LessOrEqual(t, slices.Max(times), times[len(times)-1]+timeTolerance, "%s, seed %d: %s", r.System, r.Seed, text)
		}
	}
}

// listToldOutages returns when those of a side begin that some lines name. It requires a cause in each of their lines.
func listToldOutages(t *testing.T, lines []result.BlockLine, side result.Side) (times []float64) {
	for _, line := range lines {
		if !strings.Contains(outageLine.FindString(line.What.En), string(side)) {
			continue
		}

		sentence := released(summary.WordSentence(line).En)
		assert.Regexp(t, `: \S|for the same reason`, sentence)
		assert.NotContains(t, sentence, "does not record the cause")
		_, again, _ := strings.Cut(sentence, "It happens again at")
		figure := regexp.MustCompile(`^up to.*`).ReplaceAllString(released(line.Figure.En), "0 s")
		times = append(times, listBeginnings(figure+" "+again)...)
	}
	return times
}

func TestEveryOutageHasALineWithACauseInOrderOfTime(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		var incidents []result.Incident
		for _, side := range sides {
			var at int64
			for range random.IntN(9) {
				at += 10 * random.Int64N(3) // without a gap, it continues the outage
				length := 10 * (1 + random.Int64N(3))
				incidents = append(incidents, outage(side, at, length, fmt.Sprint("cause ", random.IntN(1+int(seed%8))), "a", "b"))
				at += length
			}
		}
		random.Shuffle(len(incidents), func(i, k int) { incidents[i], incidents[k] = incidents[k], incidents[i] })

		r := draw{}.result(seed)
		setIncidents(r, incidents...)
		checkOutageLines(t, r)
	}
}
