package stored_test

import (
	"encoding/csv"
	"encoding/json"
	"flag"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	_ "github.com/mqsim/mqsim/mqsimtest" // for its flags
)

// third is the folder of release 42acb646, relative to that of the first release.
const third = "../42acb646/"

// Code hosts keep the state of an alert, such as a dismissal, under the ID of its rule. Each line of the file has the
// arguments of an audit and the rules that it reported. A later release can find another fix for the same files; another
// input then has to emit the earlier IDs.
func TestSARIFKeepsItsRuleIDs(t *testing.T) {
	var released []string
	rules := map[string][]string{}                                        // of the latest release, by the arguments
	for _, release := range []string{third, fourth, sixth, "../plans/"} { // the last has the inputs since nothing builds on a migration
		for line := range strings.Lines(string(read(t, release+"sarif-rules.txt"))) {
			args, ids, _ := strings.Cut(line, ": ")
			rules[args] = strings.Fields(ids)
			released = append(released, rules[args]...)
		}
	}
	// With all failures, no known input gets this migration, because it brings a new loss. TestNoMigrationBringsANewLoss holds its ID.
	released = slices.DeleteFunc(released, func(id string) bool { return id == "rocketmq/dledger" })
	require.Subset(t, slices.Concat(slices.Collect(maps.Values(rules))...), released, "store an input that emits the ID")

	testflag.Long(t)
	for _, args := range slices.Sorted(maps.Keys(rules)) {
		out, code := mqsim(t, "audit --fail-on none -q -f sarif "+third+args)
		require.Zero(t, code, out)
		var log struct {
			Runs []struct{ Results []struct{ RuleID string } }
		}
		require.NoError(t, json.Unmarshal([]byte(out), &log))
		var reported []string
		for _, r := range log.Runs[0].Results {
			reported = append(reported, r.RuleID)
		}
		require.Subset(t, reported, rules[args], args)
	}
}

// Anki keeps the review history of a note under its GUID, and links into the handbook use a card's heading.
func TestExportsOfLearnKeepTheirIDs(t *testing.T) {
	for _, lang := range []string{"en", "zh"} {
		handbook, code := mqsim(t, "learn --export --lang "+lang)
		require.Zero(t, code, handbook)
		anki, code := mqsim(t, "learn --export=anki --lang "+lang)
		require.Zero(t, code, anki)
		notes, found := strings.CutPrefix(anki, string(read(t, third+"anki-header.txt")))
		require.True(t, found, "the header has changed")
		table := csv.NewReader(strings.NewReader(notes))
		table.Comma, table.FieldsPerRecord = '\t', 4
		rows, err := table.ReadAll()
		require.NoError(t, err)
		for id := range strings.FieldsSeq(string(read(t, third+"cards.txt"))) {
			require.True(t, strings.Contains(handbook, "\n## "+id+"\n"), "the handbook lacks %s", id)
			require.True(t, slices.ContainsFunc(rows, func(row []string) bool { return row[0] == "mqsim-"+lang+"-"+id }), "the deck lacks %s", id)
		}
	}
}

func TestFlagsOfGoTestStay(t *testing.T) {
	for _, name := range []string{"schedules", "seed", "faults", "realtime", "v"} {
		require.NotNil(t, flag.Lookup("mqsim."+name), name)
	}
}
