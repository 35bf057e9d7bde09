package cli

import (
	"encoding/json"
	"fmt"
	"html"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// This file checks that the picture says what the first command prints, and that nothing which both omit contradicts that.

// runFirstCommand returns an engine that has the results of `mqsim run comparison`: those of comparisonRun, without the cases on request.
func runFirstCommand(t *testing.T) *oneRun {
	runComparison(t)
	f := *comparisonRun.file
	onRequest := f.Scenarios[0].OnRequest
	f.Scenarios = slices.DeleteFunc(slices.Clone(f.Scenarios), func(s result.Scenario) bool { return slices.Contains(onRequest, s.Name) })
	f.Results = slices.DeleteFunc(slices.Clone(f.Results), func(r *result.Result) bool { return slices.Contains(onRequest, r.Scenario) })
	return &oneRun{file: &f}
}

// overview is the content of the picture, in one language.
type overview struct {
	*report.Matrix
	lang string
}

func summarizeComparison(t *testing.T, lang string) overview {
	return overview{report.Matrices(runFirstCommand(t).file, lang)[0], lang}
}

func (s overview) findTable(show result.Show) report.MatrixTable {
	return s.Tables[slices.IndexFunc(s.Tables, func(x report.MatrixTable) bool { return x.Show == show })]
}

// isSafe follows the command's answer, which also counts the losses that have no column.
func (s overview) isSafe(row int) bool {
	return regexp.MustCompile(regexp.QuoteMeta(s.Rows[row].Name()) + `[;.；。]`).MatchString(s.Answer) // one name can begin another
}

// nameBroker returns the broker of a row with the version of its first setup: "Kafka 4.4".
func (s overview) nameBroker(row int) string {
	first := slices.IndexFunc(s.Rows, func(r report.MatrixRow) bool { return r.Broker == s.Rows[row].Broker })
	version := comparisonRun.file.Results[first].Config.Set["version"]
	return s.Rows[row].Broker + " " + version[:strings.LastIndex(version, ".")]
}

func (s overview) say(key string, args ...any) string {
	return fmt.Sprintf(pictureWords[key].In(s.lang), args...)
}

func (s overview) listSafe() (names []string) {
	for i, row := range s.Rows {
		if s.isSafe(i) {
			names = append(names, s.nameBroker(i)+" "+row.Label)
		}
	}
	return names
}

func (s overview) wordHeadline() string { return s.say("headline", len(s.listSafe()), len(s.Rows)) }

// describe returns the text alternative of the picture.
func (s overview) describe() string {
	return html.EscapeString(s.say("alternative", s.wordHeadline(), strings.Join(s.listSafe(), s.say("separator"))))
}

// readTables returns the cells of each Markdown table of a page, beginning with the row of its titles.
func readTables(page string) (tables [][][]string) {
	for _, table := range regexp.MustCompile(`(?m)(^\|.*\n)+`).FindAllString(page, -1) {
		var rows [][]string
		for line := range strings.Lines(table) {
			rows = append(rows, regexp.MustCompile(` *\| *`).Split(strings.TrimSpace(line), -1)[1:])
		}
		tables = append(tables, slices.Delete(rows, 1, 2))
	}
	return tables
}

// The stored picture has every row that the command prints, with all its losses, its first availability and its throughput.
// It says "lost" for a number of messages.
func TestThePictureShowsWhatTheFirstCommandPrints(t *testing.T) {
	testflag.Long(t)
	for lang, suffix := range map[string]string{"en": "", "zh": ".zh-CN"} {
		tables := readTables(runFirstCommand(t).print(t, "run", "comparison", "-f", "markdown", "--lang", lang))
		require.Len(t, tables, 3)
		availabilities, losses := tables[0], tables[1]
		prices := tables[2]

		var drawn string
		for _, text := range regexp.MustCompile(`>([^<]*)</text>`).FindAllStringSubmatch(read(repo.Path("docs/images/comparison.light"+suffix+".svg")), -1) {
			drawn += html.UnescapeString(text[1])
		}
		plain := strings.NewReplacer(" ", "", "\n", "").Replace

		for _, titles := range []string{strings.Join(losses[0], ""), availabilities[0][1]} {
			require.Contains(t, plain(drawn), plain(titles))
		}
		for i := 1; i < len(losses); i++ {
			_, want, _ := strings.Cut(losses[i][0], " ") // the broker stands above its rows
			for _, count := range losses[i][1 : len(losses[i])-1] {
				word := "lost"
				switch {
				case count == "0":
					word = "kept"
				case strings.ContainsAny(count, ":："):
					word = "simulated"
				}
				want += pictureWords[word].In(lang)
			}
			require.Contains(t, plain(drawn), plain(want+availabilities[i][1]+prices[i][2]))
		}
	}
}

func TestASetupHasBothRatesIfLargeBatchesChangeItFivefold(t *testing.T) {
	testflag.Campaign(t)
	var batched oneRun
	batched.print(t, "run", "comparison.rate", "--set", "rocketmq-sync-2m2s.brokerGroups=1") // the column is for one master

	s := summarizeComparison(t, "en")
	table := s.findTable(result.ShowRate)
	for i, entries := range table.Entries {
		e, r := entries[len(entries)-1], batched.file.Results[i]
		rate := r.Metrics["sustainable_throughput"]
		hasBoth := strings.Contains(fmt.Sprint(table.Notes), s.Rows[i].Name()+" reaches")
		assert.Equal(t, rate > 5*e.Value || e.Value > 5*rate, hasBoth, "%s: %s against %s", r.System, rate, e.Value)
	}
}

// lostOnRealBrokers reads the runs behind the comparison's score, and that of a similar scenario.
func lostOnRealBrokers(t *testing.T, name, system string) bool {
	return countRealLosses(t, "comparison/"+name+"."+system+".*.json")+countSimilarLosses(t, name, system) > 0
}

// countSimilarLosses reads a run of a cell with other times or loads, as docs/broker-defects.md tells of them.
func countSimilarLosses(t *testing.T, name, system string) int64 {
	return countRealLosses(t, "comparison-"+name+"-"+system+".json")
}

func countRealLosses(t *testing.T, pattern string) (n int64) {
	files, err := filepath.Glob("../verify/testdata/real/" + pattern)
	require.NoError(t, err)

	for _, file := range files {
		var run verify.Report
		require.NoError(t, json.Unmarshal([]byte(read(file)), &run))
		if s := run.Systems[0]; s.Verdict != verify.Inconclusive {
			n += (s.Real.Metrics["lost"] + s.Real.Metrics["skipped"]).Whole()
		}
	}
	return n
}

func TestThePictureCallsNoLosingSetupSafe(t *testing.T) {
	testflag.Long(t)
	s := summarizeComparison(t, "en")
	var onRequest oneRun
	onRequest.print(t, "run", "comparison.freeze", "comparison.replica", "--seeds", "1..5", "--advice", "off")

	for i, row := range s.Rows {
		if !s.isSafe(i) {
			continue
		}

		for _, m := range []*report.Matrix{composeComparison(t, "en"), report.Matrices(onRequest.file, "en")[0]} {
			assert.Regexp(t, `^No acknowledged message was lost|`+regexp.QuoteMeta(row.Name())+`[;.]`, m.Answer)
		}

		for _, name := range shownFailures {
			assert.False(t, lostOnRealBrokers(t, name, row.System), "%s/%s", name, row.System)

			isRareSkip := name == "dead" && row.System == "rocketmq-sync-2m2s" // docs/comparison.md states it
			further := fmt.Sprint(readWorse(t)["comparison."+name+"/"+row.System])
			assert.Equal(t, isRareSkip, strings.Contains(further, "lost or skipped"), "%s/%s: %s", name, row.System, further)
		}
	}
}

func TestThePictureAgreesWithRealBrokers(t *testing.T) {
	testflag.Long(t)
	var marked []string
	for cell, e := range indexEntries(runFirstCommand(t).file, "en", result.ShowLoss) {
		name, system, _ := strings.Cut(strings.TrimPrefix(cell, "comparison."), "/")
		isRare := system == "kafka-acks-1" && (name == "crash" || name == "rolling") // docs/comparison.md states it, and neither has a column
		assert.False(t, lostOnRealBrokers(t, name, system) && e.Value == 0 && !isRare, "%s says kept", cell)
		if e.Note != "" {
			marked = append(marked, name+"/"+system)
		}
	}
	require.ElementsMatch(t, []string{"blackout/rocketmq-dledger", "blackout/rocketmq-failover"}, marked, "docs/comparison.md names them")
}
