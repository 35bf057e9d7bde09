package cli

import (
	"encoding/json"
	"fmt"
	"html"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// This file reduces the comparison to what its picture says, and checks that nothing which it omits contradicts that.

// setupLabels are the plain names of the setups in the picture, the manual and the page.
var setupLabels = map[string]i18n.Text{
	"kafka-acks-1":       {En: "acks=1"},
	"kafka-acks-all":     {En: "acks=all"},
	"kafka-fsync":        {En: "acks=all + fsync"},
	"rocketmq-async":     {En: "async master + slave", Zh: "一主一从，异步"},
	"rocketmq-sync-2m2s": {En: "2 masters, sync + fsync", Zh: "双主，同步复制 + 刷盘"},
	"rocketmq-dledger":   {En: "DLedger"},
	"rocketmq-failover":  {En: "controller + fsync", Zh: "Controller + 同步刷盘"},
	"rabbitmq-classic":   {En: "classic queue", Zh: "经典队列"},
	"rabbitmq-mirrored":  {En: "mirrored queue (3.13)", Zh: "镜像队列（3.13）"},
	"rabbitmq-quorum":    {En: "quorum queue", Zh: "仲裁队列"},
}

var brokerNames = map[string]string{"kafka": "Kafka", "rocketmq": "RocketMQ", "rabbitmq": "RabbitMQ"}

// overview is the content of the picture, in one language.
type overview struct {
	lang string
	// labels are those of the cases, by name.
	labels map[string]string
	rows   []overviewRow
	// batchedRate is that of kafka-fsync in large batches, without which a reader takes its top rate for a limit of Kafka.
	batchedRate string
}

type overviewRow struct {
	system, broker, label string
	losses                []loss
	// waits is nil for a setup that waits for its server.
	waits     []result.Number
	send, top report.MatrixEntry
}

// loss says whether acknowledged messages failed to arrive on any seed, and in any real run.
type loss struct{ simulated, measured bool }

func (r overviewRow) isSafe() bool {
	return !slices.ContainsFunc(r.losses, func(l loss) bool { return l.simulated })
}

func summarizeComparison(t *testing.T, lang string) overview {
	m := composeComparison(t, lang)
	s := overview{lang: lang, labels: map[string]string{}}
	for _, c := range m.Columns {
		s.labels[c.Name] = c.Label
	}

	var batched oneRun
	batched.print(t, "run", "comparison.rate", "comparison.send", "--systems", "kafka-fsync") // a matrix needs two cases
	s.batchedRate = report.Matrices(batched.file, lang)[0].Tables[0].Entries[0][0].Text

	var safe []overviewRow // they come last among the rows of their broker
	for i := range m.Rows {
		row, r := summarizeRow(t, m, i), comparisonRun.file.Results[i]
		row.broker, row.label = nameBroker(r.Model), setupLabels[row.system].In(lang)
		if row.isSafe() {
			safe = append(safe, row)
		} else {
			s.rows = append(s.rows, row)
		}

		if i+1 == len(m.Rows) || comparisonRun.file.Results[i+1].Model != r.Model {
			s.rows, safe = append(s.rows, safe...), nil
		}
	}
	return s
}

// nameBroker returns its name and the version of its first setup: "Kafka 4.4".
func nameBroker(model string) string {
	results := comparisonRun.file.Results
	version := results[slices.IndexFunc(results, func(r *result.Result) bool { return r.Model == model })].Config.Set["version"]
	return brokerNames[model] + " " + version[:strings.LastIndex(version, ".")]
}

func summarizeRow(t *testing.T, m *report.Matrix, i int) overviewRow {
	find := func(show result.Show, name string) report.MatrixEntry {
		table := m.Tables[slices.IndexFunc(m.Tables, func(x report.MatrixTable) bool { return x.Show == show })]
		return table.Entries[i][slices.IndexFunc(table.Columns, func(k int) bool { return m.Columns[k].Name == name })]
	}
	row := overviewRow{system: m.Rows[i].System, send: find(result.ShowRate, "send"), top: find(result.ShowRate, "top")}

	for _, column := range lossBlock.columns {
		cases := []string{column}
		if column == "isolated" { // what a setup loses depends on when the partition ends
			cases = append(cases, "split")
		}

		var l loss
		for _, name := range cases {
			l.simulated = l.simulated || find(result.ShowLoss, name).Value > 0
			l.measured = l.measured || lostOnRealBrokers(t, name, row.system)
		}
		row.losses = append(row.losses, l)
	}

	for _, name := range waitBlock.columns {
		if e := find(result.ShowDowntime, name); e.Tone != "stuck" {
			row.waits = append(row.waits, e.Value)
		}
	}
	require.Contains(t, []int{0, len(waitBlock.columns)}, len(row.waits), "%s: one cell says that it has no failover", row.system)
	return row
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

func (s overview) say(key string, args ...any) string {
	return fmt.Sprintf(pictureWords[key].In(s.lang), args...)
}

func (s overview) listSafe() (names []string) {
	for _, row := range s.rows {
		if row.isSafe() {
			names = append(names, row.broker+" "+row.label)
		}
	}
	return names
}

func (s overview) wordHeadline() string { return s.say("headline", len(s.listSafe()), len(s.rows)) }

// describe returns the text alternative of the picture.
func (s overview) describe() string {
	return html.EscapeString(s.say("alternative", s.wordHeadline(), strings.Join(s.listSafe(), s.say("separator"))))
}

func TestThePictureCallsNoLosingSetupSafe(t *testing.T) {
	testflag.Long(t)
	s := summarizeComparison(t, "en")
	var onRequest oneRun
	onRequest.print(t, "run", "comparison.freeze", "comparison.replica", "--seeds", "1..5", "--advice", "off")

	for _, row := range slices.DeleteFunc(s.rows, func(r overviewRow) bool { return !r.isSafe() }) {
		for _, m := range []*report.Matrix{composeComparison(t, "en"), report.Matrices(onRequest.file, "en")[0]} {
			assert.Regexp(t, `^Lost nothing in these runs: .*\b`+row.system+`(,|$)`, m.Findings[0])
		}

		for _, name := range shownFailures {
			assert.False(t, lostOnRealBrokers(t, name, row.system), "%s/%s", name, row.system)

			isRareSkip := name == "dead" && row.system == "rocketmq-sync-2m2s" // docs/comparison.md states it
			further := fmt.Sprint(readWorse(t)["comparison."+name+"/"+row.system])
			assert.Equal(t, isRareSkip, strings.Contains(further, "lost or skipped"), "%s/%s: %s", name, row.system, further)
		}
	}
}

func TestThePictureAgreesWithRealBrokers(t *testing.T) {
	testflag.Long(t)
	var outlined []string
	for _, row := range summarizeComparison(t, "en").rows {
		for j, l := range row.losses {
			cell := lossBlock.columns[j] + "/" + row.system
			assert.False(t, l.measured && !l.simulated, "%s says kept", cell)
			if l.simulated && !l.measured {
				outlined = append(outlined, cell)
			}
		}
	}
	require.Equal(t, []string{"blackout/rocketmq-dledger", "blackout/rocketmq-failover"}, outlined, "docs/comparison.md names them")
}
