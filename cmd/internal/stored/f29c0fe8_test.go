package stored_test

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/scenarios"
)

// fourth is the folder of release f29c0fe8, relative to that of the first release.
const fourth = "../f29c0fe8/"

// requireKeysStay checks that the output of a command has every documented key of the stored files.
func requireKeysStay(t *testing.T, commands string, files ...string) {
	t.Helper()
	was, now := shapes{}, shapes{}
	for _, file := range files {
		was.add(decode(t, read(t, file)), "")
	}
	for command := range strings.SplitSeq(commands, "\n") {
		out, code := mqsim(t, command)
		require.Less(t, code, 2, out) // a scenario that shows the keys of a problem fails on it
		now.add(decode(t, []byte(out)), "")
	}

	// Since 0.8.0, the fix for a problem of another seed is in the run's own advice.
	for place, shape := range maps.Clone(was) {
		delete(was, place)
		was[adviceOfOtherSeed.ReplaceAllString(place, "advice")] = shape
	}
	requireDocumentedKeys(t, now, was)
}

var adviceOfOtherSeed = regexp.MustCompile(`spread\.(loss|others\[\])\.advice`)

func requireDocumentedKeys(t *testing.T, now, was shapes) {
	t.Helper()
	require.Empty(t, slices.DeleteFunc(was.documented(t), func(place string) bool { return now[place] }), "these keys are missing")
}

func TestCapacityKeepsItsKeys(t *testing.T) {
	files := storedSince(fourth, "capacity.json")
	for _, file := range files {
		requireReadWhole(t, file, new(capacity.Report))
		out, code := mqsim(t, "compare "+file+" "+file)
		require.Zero(t, code, out)
	}
	requireKeysStay(t, "capacity "+fourth+"cluster.yaml --target 50 -q -f json", files...)
}

// Only real brokers can produce a whole report, so its keys are checked by reading and writing it.
func TestVerifyKeepsItsKeys(t *testing.T) {
	for _, file := range storedSince(fourth, "verify.json") {
		requireReadWhole(t, file, new(verify.Report))
	}
	requireKeysStay(t, "verify failover --dry-run -q -f json", storedSince(fourth, "verify-plan.json")...)
}

// Links and learners' progress name a lesson by its number. Each line of the file has a number and its scenario.
func TestLessonsKeepTheirNumbers(t *testing.T) {
	for line := range strings.Lines(string(read(t, fourth+"lessons.txt")) + string(read(t, fifth+"lessons.txt"))) {
		number, scenario, _ := strings.Cut(strings.TrimSpace(line), " ")
		lesson := course.Find(number)
		require.NotNil(t, lesson, number)
		require.Equal(t, "lesson-"+number, lesson.ID)
		require.Equal(t, scenario, lesson.Scenario)
	}
}

// A link runs the scenario that this release ran for it. Its settings also reach the systems that are like the changed one.
func TestShareLinksGiveTheSameScenario(t *testing.T) {
	requireLinksStay(t, read(t, fourth+"links.json"))
}

// requireLinksStay checks that each link of a file runs the scenario that is stored beside it.
func requireLinksStay(t *testing.T, file []byte) {
	var links []struct{ Link, YAML string }
	require.NoError(t, json.Unmarshal(file, &links))
	require.NotEmpty(t, links)
	for _, l := range links {
		then, problems := scenarios.Load("then.yaml", []byte(l.YAML))
		require.Empty(t, problems)
		now, problems := scenarios.Load("now.yaml", []byte(playLink(t, l.Link).YAML))
		require.Empty(t, problems)
		for _, system := range then.Names() {
			require.Equal(t, then.Canonical(system), now.Canonical(system), "%s: %s", then.Name, system)
		}
	}
}
