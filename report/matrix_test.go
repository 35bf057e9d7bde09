package report

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

const casesOfTwo = `name: mine
title: "Two <queues>"
duration: 50s
streams: [{name: t, producers: [{count: 3, rate: 9}], consumers: [{count: 3}]}]
systems:
  classic: {model: rabbitmq, version: "4.2", nodes: 3}
  quorum: {like: classic, queue: {x-queue-type: quorum}}
cases:
  crash:
    title: the leader dies
    label: {en: <leader> killed, zh: 主节点宕机}
    faults: [{at: 3s..5s, duration: 30s, action: kill, selector: primary}]
    expect: {classic: [write_downtime < 5s]}
  isolated: {label: a partition of the whole network, faults: [{at: 3s..5s, duration: 30s, action: partition, selector: primary}]}
  replica: {faults: [{at: 3s, duration: 5s, action: kill, selector: replica, optional: true}]}
  destroyed:
    show: loss
    duration: 8s
    streams: [{name: t, producers: [{rate: 10}], consumers: [{start: drain}]}]
    faults: [{at: 4s, action: wipe, selector: primary, permanent: true}]
  rate: {show: rate, duration: 2s, streams: [{name: t, producers: [{rate: 1234}], consumers: [{count: 1}]}]}
`

func runCases(t *testing.T, text string, otherSeeds int) *result.File {
	base, problems := scenarios.Load("mine.yaml", []byte(text))
	require.Empty(t, problems)
	cases, problems := base.Cases(nil)
	require.Empty(t, problems)

	f, err := runner.Run(t.Context(), runner.Options{Scenarios: cases, OtherSeeds: otherSeeds, ShowWorst: true})
	require.NoError(t, err)
	return f
}

func TestCasesArePrintedAsAMatrix(t *testing.T) {
	f := runCases(t, casesOfTwo, 2)
	text := render(t, "table", f, Options{})
	for _, want := range []string{
		`^1 of 2 setups kept and delivered every acknowledged message in these runs: quorum. Every setup had an outage in some case. `,
		`Availability \(share of writes or of reads done within 1 s, whichever is lower, on the worst seed\) .* killed .*network replica `,
		`classic [1-5]\d% \d\d% n/a quorum (99\.\d+|100)% \d\d% (99\.\d+|100)% `,                                         // it has no replica
		`% --case crash <leader> killed: the leader dies --case isolated a partition of the whole network Acknowledged `, // replica has only a name
		`lost or skipped \(on the worst seed\) destroyed classic all \d+ quorum 0 `,
		`Rate \(1 KiB\) .*1.2k/s `,
		`Worst of up to 3 simulations, at 9 to 10 messages/s. Servers have 4 cores, and disks of 400 MB/s that flush in 2.0 ms. Rates are estimates`,
		`✗ crash, classic: write_downtime < 5s, was`,
		`Causes: mqsim run mine.yaml --case crash --seed 1 --systems classic$`,
	} {
		require.Regexp(t, want, oneLine(text))
	}

	t.Run("each format has the answer, the cells and the definitions", func(t *testing.T) {
		m := Matrices(f, "en")[0]
		for _, format := range []string{"markdown", "html"} {
			for _, want := range []string{m.Answer, m.Tables[0].Hint, m.Tables[0].Entries[1][1].Text, "--case crash", "the leader dies"} {
				require.Contains(t, oneLine(render(t, format, f, Options{})), want, format)
			}
		}
	})

	t.Run("a stored result gives the same", func(t *testing.T) {
		stored, err := result.Read("mine.json", render(t, "json", f, Options{}))
		require.NoError(t, err)
		require.Equal(t, string(text), string(render(t, "table", stored, Options{})))
	})

	t.Run("a cell has the figure of its own report", func(t *testing.T) {
		m := Matrices(f, "en")[0]
		cell := m.Rows[1].Cells[1]
		own := &result.File{Scenarios: f.Scenarios, Results: f.Results[3:4]}
		seeds := own.Results[0].WithOtherSeeds()
		worst := min(collect(seeds, metricOf("write_availability")).min, collect(seeds, metricOf("read_availability")).min)
		require.Equal(t, worst, m.Tables[0].Entries[1][1].Value)
		row := readResults(t, "table", own, Options{})["quorum"]
		require.Contains(t, []string{row["availability write"], row["availability read"]}, m.Tables[0].Entries[1][1].Text)
		downtime := regexp.MustCompile(`write downtime [^;]*`).FindAllString(cell.Range, 1)[0]
		require.Contains(t, strings.ToLower(oneLine(render(t, "table", own, Options{}))), downtime)
		require.Contains(t, cell.Causes[0], "majority")
	})

	t.Run("HTML leads to each report", func(t *testing.T) {
		page := string(render(t, "html", f, Options{}))
		require.Contains(t, page, "mine: Two &lt;queues&gt;")
		require.Contains(t, page, "&lt;leader&gt; killed")
		require.Contains(t, page, `data-tone="long">`)
		for _, r := range f.Results {
			require.Contains(t, strings.ReplaceAll(page, "%2f", "/"), fmt.Sprintf(`href="#%s/%s"`, r.Scenario, r.System))
			require.Equal(t, 1, strings.Count(page, fmt.Sprintf(`id="%s/%s"`, r.Scenario, r.System)))
		}
	})

	t.Run("Markdown adds the reports of failed cases", func(t *testing.T) {
		page := string(render(t, "markdown", f, Options{}))
		require.Regexp(t, `^### ❌ mine: Two &lt;queues&gt;\n(?s:.*)\| +\d\d% \|(?s:.*)### ❌ mine.crash`, page)
		require.NotContains(t, page, "mine.isolated")
	})

	t.Run("it wraps in both languages", func(t *testing.T) {
		for _, lang := range []string{"en", "zh"} {
			narrow := string(render(t, "table", f, Options{Lang: lang, Width: 40}))
			require.Greater(t, strings.Count(narrow, "\nclassic  "), 3)
			for line := range strings.Lines(narrow) {
				require.True(t, layout.Columns(strings.TrimSuffix(line, "\n")) <= 40 || strings.Contains(line, "mqsim run"), line)
			}
		}
	})
}

// listEntries returns the texts of a table, with a line for each row.
func listEntries(part MatrixTable) (rows []string) {
	for _, entries := range part.Entries {
		var texts []string
		for _, e := range entries {
			texts = append(texts, e.Text)
		}
		rows = append(rows, strings.Join(texts, " | "))
	}
	return rows
}

func TestACellSaysThatARunDidNotRecover(t *testing.T) {
	m := Matrices(runCases(t, `name: stuck
duration: 50s
streams: [{name: t, partitions: 3, producers: [{count: 3, rate: 6}], consumers: [{count: 3}]}]
systems:
  kafka: {version: "4.4", topic: {replication.factor: 3}, producer: {route: each}}
  rocketmq: {version: "5.5", mode: classic, slaves: 1}
cases:
  brief: {duration: 40s, faults: [{at: 5s, duration: 8s, action: kill, selector: primary}]}
  never: {faults: [{at: 5s, permanent: true, action: kill, selector: primary}]}
  late: {faults: [{at: 45s, permanent: true, action: kill, selector: primary}]}
`, 0), "en")[0]

	rows := listEntries(m.Tables[0])
	require.Regexp(t, `^\d\d% \| \d\d% \| \d\d%$`, rows[0], "it fails over, whenever the fault ends")
	require.Regexp(t, `^\d\d% \| did not recover \| did not recover$`, rows[1], "a late failure leaves the availability high")
	require.Equal(t, []string{"Compare only within a column: the runs last from 40 to 50 s."}, m.Tables[0].Notes)
	require.Equal(t, "No acknowledged message was lost in these runs. Every setup had an outage in some case.", m.Answer)
	require.Equal(t, "3+3", m.Rows[0].Servers)
}

func TestAnyFileCanShowThePrices(t *testing.T) {
	f := runCases(t, `name: prices
duration: 1s
drain: {quiet: 2s}
network: {bandwidth: 2400kB}
streams: [{name: t, producers: [{rate: 100}], consumers: [{count: 1}]}]
systems:
  one: {model: kafka, version: "4.4", topic: {replication.factor: 1}, producer: {linger.ms: 0}}
  three: {like: one, topic: {replication.factor: 3}}
cases:
  send: {show: latency}
  sent: {show: traffic}
  top: {show: rate, streams: [{name: t, producers: [{rate: max, maxInFlight: 100}], consumers: [{count: 1}]}]}
  idle: {show: traffic, streams: [{name: t, producers: [{rate: 0}], consumers: [{count: 1}]}]}
`, 1)

	m := Matrices(f, "en")[0]
	require.Len(t, m.Tables, 1)
	rows := listEntries(m.Tables[0])
	require.Regexp(t, `^\d\.\d ms \| 1\.\d× \| 2k/s \| (-|invalid run)$`, rows[0], "the link carries each message once")
	require.Regexp(t, `^\d\.\d ms \| [34]\.\d× \| [5-8]00/s \| `, rows[1], "and now three times")
	require.Contains(t, m.Rows[0].Cells[2].Causes, "hosts: 3 for brokers, 3 for coordinators")
	require.Regexp(t, ` 1\.\dx `, string(render(t, "table", f, Options{ASCII: true})))
}

func TestASecondRateOfOneSystemStandsBelowTheTable(t *testing.T) {
	f := runCases(t, `name: comparison
duration: 2s
workload: {producerRate: 100}
systems: {rabbitmq-classic: {model: rabbitmq}, rabbitmq-quorum: {like: rabbitmq-classic}}
cases:
  slow: {show: rate}
  fast: {show: rate, only: [rabbitmq-quorum], workload: {producerRate: 900}}
`, 0)
	const note = "rabbitmq-quorum reaches 900/s with fast (--case fast)."
	require.Contains(t, oneLine(render(t, "table", f, Options{})), " slow rabbitmq-classic 100/s rabbitmq-quorum 100/s "+note)
	for _, format := range []string{"markdown", "html"} {
		require.Contains(t, string(render(t, format, f, Options{})), note, format)
	}

	t.Run("only the unchanged built-in comparison has labels", func(t *testing.T) {
		f.Scenarios[0].Library = true
		require.Regexp(t, ` slow --systems RabbitMQ classic queue 100/s rabbitmq-classic RabbitMQ quorum queue `, oneLine(render(t, "table", f, Options{})))

		f.Set = []string{"rabbitmq-classic.queue.x-queue-type=quorum"}
		require.NotContains(t, string(render(t, "table", f, Options{})), "classic queue")
	})
}

func TestTheOnlyRateOfASystemKeepsItsColumn(t *testing.T) {
	f := runCases(t, `name: rates
duration: 2s
workload: {producerRate: 100}
systems: {a: {model: rabbitmq}, b: {like: a}, c: {like: a}}
cases:
  slow: {show: rate, only: [a, b]}
  fast: {show: rate, only: [c]}
`, 0)
	require.Contains(t, oneLine(render(t, "table", f, Options{})), " slow fast a 100/s ")
}

func TestAShortChineseLabelIsNotBroken(t *testing.T) {
	for label, want := range map[string]string{"延迟": "延迟", "吞吐量": "吞吐量", "全部断电": "全部\n断电"} {
		require.Equal(t, want, breakLabel(label))
	}
}

func TestATopRateHasOneDigitOrIs15(t *testing.T) {
	for rate, want := range map[int64]int64{7: 7, 124: 100, 131: 150, 179: 150, 180: 200, 245_000: 200_000, 96_000: 100_000} {
		require.Equal(t, result.Int(want), roundTopRate(result.Int(rate)), rate)
	}
}

func TestACellHasTheWorseSide(t *testing.T) {
	f := runCases(t, `name: alone
duration: 45s
workload: {producerRate: 3}
systems:
  kafka: {version: "4.4", topic: {replication.factor: 3}, producer: {acks: 1}}
cases:
  healthy: {duration: 5s}
  long: {faults: [{at: 3s, duration: 35s, action: partition, selector: primary}]}
`, 0)
	require.Equal(t, result.Int(100), f.Results[1].Metrics["write_availability"], "the old leader acknowledges alone")
	require.Regexp(t, `^100% \| [12]?\d%$`, listEntries(Matrices(f, "en")[0].Tables[0])[0])
}

// arrangeCases makes a case of each result.
func arrangeCases(results ...*result.Result) *result.File {
	f := &result.File{Results: results}
	for i, r := range f.Results {
		r.Scenario = fmt.Sprint("s.c", i)
		f.Scenarios = append(f.Scenarios, result.Scenario{Name: r.Scenario, Case: &result.Case{Of: "s", Name: fmt.Sprint("c", i), Show: result.ShowDowntime}})
	}
	return f
}

func TestAMatrixTellsWhatAnySeedHas(t *testing.T) {
	late := withSeeds(draw{writes: 9}, draw{writes: 20, lost: 1})
	stuck, invalid := withSeeds(draw{}, draw{}), withSeeds(draw{}, draw{})
	late.Metrics["write_availability"] = result.Int(90)
	late.Spread.Runs[0].Metrics["read_availability"] = result.Int(78)
	stuck.Spread.Runs[0].Stuck = result.Text{En: "split"}
	invalid.Spread.Runs[0].Verdict = result.Invalid
	broken := draw{}.result(1)
	broken.Verdict = result.Invalid

	m := Matrices(arrangeCases(late, stuck, invalid, broken), "en")[0]
	require.Equal(t, []string{"78% | - | - | invalid run"}, listEntries(m.Tables[0]), "a run that measures no availability has no 100%")
	require.Equal(t, uint64(2), m.Tables[0].Entries[0][0].Seed)
	require.Equal(t, []string{"1"}, listEntries(m.Tables[1]), "only the case that loses gets a column of losses")
	require.Equal(t, "No setup kept and delivered every acknowledged message. Every setup had an outage in some case.", m.Answer)
	require.Equal(t, []string{"The cluster does not fully recover: rocketmq (c1)"}, m.Findings)
	require.Contains(t, m.Troubles[0], "c2, ")

	m = Matrices(arrangeCases(withSeeds(draw{}, draw{}), invalid), "en")[0]
	require.Equal(t, "An invalid run leaves open whether messages are lost: rocketmq.", m.Answer)
}

func TestCasesThatShowLossesHaveTheirTableToThemselves(t *testing.T) {
	f := arrangeCases(withSeeds(draw{}, draw{lost: 3}), withSeeds(draw{}, draw{}))
	f.Scenarios[1].Case.Show = result.ShowLoss

	m := Matrices(f, "en")[0]
	require.Equal(t, []int{1}, m.Tables[1].Columns)
	require.Equal(t, []string{"Lost or skipped in the other cases: 3 in rocketmq (c0)"}, m.Findings)
	require.Contains(t, m.Answer, "No setup kept")
}

func TestTheCommandOfAMatrixRunsTheVeryCell(t *testing.T) {
	f := arrangeCases(withSeeds(draw{writes: 9}, draw{}), withSeeds(draw{}, draw{lost: 1}))
	f.Set, f.Vary = []string{"duration=9s"}, &result.Variation{Path: "rocketmq.slaves", Values: []string{"2", "1"}}
	f.Results[0].System, f.Results[1].System = "rocketmq@2", "rocketmq@1"
	require.Equal(t, "mqsim run s --case c1 --seed 2 --systems rocketmq --set duration=9s --set rocketmq.slaves=1", Matrices(f, "en")[0].Command)
}
