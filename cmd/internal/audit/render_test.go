package audit

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

func text(en, zh string) result.Text { return result.Text{En: en, Zh: zh} }

func name(s string) result.Text { return result.Text{En: s} }

// sample is a report of a cluster with two findings, and of one without any.
func sample() *Report {
	at := func(line int) auditrecord.Place {
		return auditrecord.Place{File: "deploy/my compose.yaml", Line: line, Column: 5}
	}
	factor := auditrecord.Setting{Key: "KAFKA_DEFAULT_REPLICATION_FACTOR", Value: "1", From: importer.FromImage, At: at(3)}
	zone := func(id string) result.Text { return text("zone "+id, "可用区 "+id) }
	bad := &auditrecord.Cluster{
		Name: "compose.yaml", Model: "kafka", Version: "3.9",
		Size: text("2 brokers, 1 controller (Kafka 3.9 assumed)", "2 个 broker、1 个 controller（假定为 Kafka 3.9）"),
		Reading: auditrecord.Reading{
			Files:    []string{"deploy/my compose.yaml"},
			Servers:  []auditrecord.Item{{Name: name("k1, k2"), Text: name("broker (apache/kafka)"), At: at(3)}},
			Settings: []auditrecord.Setting{factor, {Key: "KAFKA_MIN_INSYNC_REPLICAS", Value: "1", From: importer.FromFile, At: at(7)}},
			Skipped:  []auditrecord.Item{{Name: name("<ui>"), Text: text("it is no broker", "不是 broker"), At: at(20)}},
		},
		Hosts: []auditrecord.Host{
			{Name: "controller-1", Role: name("controller"), Coordinator: true, Zone: zone("a"), Machine: "controller-1"},
			{Name: "broker-1", Alias: "k1", Role: name("broker"), Zone: zone("a"), Machine: "broker-1", Failures: []string{"dies"}},
			{Name: "broker-2", Alias: "k2", Role: name("broker"), Zone: zone("b"), Machine: "broker-2"},
		},
		Findings: []auditrecord.Finding{
			{ID: "default-copies", Severity: auditrecord.Critical, Title: text("A broker crashes", "broker 崩溃"), Failures: []string{"dies"},
				Affects: name("orders[0]"), Cause: text("broker-1 is down, and it holds the only replica", "broker-1 宕机，且只有它有副本"),
				Effects:  []result.Text{text("writes are down until the failure is repaired", "写入中断，直到故障修复"), text("messages are lost", "消息丢失")},
				Settings: []auditrecord.Setting{factor}, Change: []result.Text{name("KAFKA_DEFAULT_REPLICATION_FACTOR=3")},
				After: text("these writes resume after 9 s", "这些写入在 9 秒后恢复"), Price: text("each replica uses disk space", "每个副本都占用磁盘空间"),
				Note: text("Reassign existing topics.", "已有 topic 需重新分配。"), Loss: true, Outage: result.Never,
				At: []string{at(3).String()}, Places: []auditrecord.Place{at(3)}},
			{ID: "no-volume", Title: text("Containers are recreated (from the file)", "容器被重建（来自文件）"),
				Effects: []result.Text{text("no volume holds the data of k1", "k1 的数据没有挂载卷")},
				Change:  []result.Text{text("a volume for each server", "为每台服务器挂载卷")}, Loss: true,
				At: []string{at(3).String(), at(9).String()}, Places: []auditrecord.Place{at(3), at(9)}},
		},
		Events: []auditrecord.Event{
			{ID: "start", Text: text("no failure at all", "没有任何故障"), Planned: true},
			{ID: "dies", Text: text("a broker crashes", "broker 崩溃"), Writes: result.Never, Reads: result.Never, Lost: true, Found: true, WritesAfter: result.Int(9)},
			{ID: "freezes", Text: text("a broker freezes", "broker 卡死"), Writes: result.Int(30), Reads: result.Int(12), WritesAfter: result.Int(30), ReadsAfter: result.Int(12)},
			{ID: "rack-1", Text: text("zone a loses power", "可用区 a 断电"), Writes: result.Never, WritesAfter: result.Never, Inherent: true},
		},
		Shorter: auditrecord.Advice{Change: name("request.timeout.ms=10000"), Why: text("cuts the write downtime from 30 s to 10 s", "写入中断从 30 秒缩短到 10 秒")},
		Also: []auditrecord.Advice{{Change: name("KAFKA_MIN_INSYNC_REPLICAS=2"), At: at(7),
			Why: text("acks=all succeeds with a single replica", "acks=all 只需一个副本即可成功")}},
		Design:  []result.Text{text("writes stop when two of three replicas are down", "三个副本中两个不可用时写入停止")},
		Assumed: []result.Text{text("acks=all (--acks)", "acks=all（--acks）"), text("5 msg/s per topic (--rate)", "每个 topic 每秒 5 条消息（--rate）")},
	}
	good := &auditrecord.Cluster{Name: "my-cluster", Model: "rabbitmq", Version: "3.13", Size: text("3 nodes (RabbitMQ 3.13)", "3 个节点（RabbitMQ 3.13）"),
		Findings: []auditrecord.Finding{},
		Events: []auditrecord.Event{{ID: "dies", Text: text("a node crashes", "节点崩溃"), Writes: result.Int(6), WritesAfter: result.Int(6)},
			{ID: "rolling", Text: text("rolling restart", "滚动重启"), Writes: result.Int(5), WritesAfter: result.Int(5), Planned: true}},
		Assumed: []result.Text{text("5 msg/s per queue (--rate)", "每个队列每秒 5 条消息（--rate）")}}
	for _, c := range []*auditrecord.Cluster{bad, good} {
		for i := range c.Events {
			e := &c.Events[i]
			e.Downtime = result.Downtime{Writes: e.Writes, Reads: larger(e.Writes, e.Reads)}
			e.LongestOutage = e.Downtime.Reads
			e.DowntimeAfter = result.Downtime{Writes: e.WritesAfter, Reads: larger(e.WritesAfter, e.ReadsAfter)}
		}
	}
	r := reportOf(bad, good)
	r.Version = "1.2.3"
	return r
}

// rendered returns a report in a format, which may end in -v.
func rendered(t *testing.T, r *Report, format, lang string) string {
	t.Helper()
	var b strings.Builder
	format, verbose := strings.CutSuffix(format, "-v")
	require.NoError(t, r.Write(&b, format, report.Options{Lang: lang, Verbose: verbose}))
	return b.String()
}

func TestFormats(t *testing.T) {
	for _, format := range slices.Concat(Formats, []string{"table-v", "markdown-v", "table.zh", "markdown.zh"}) {
		name, lang, _ := strings.Cut(format, ".")
		got, file := rendered(t, sample(), name, lang), filepath.Join("testdata", "page."+format)
		if testflag.Update() {
			require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
		}
		want, err := os.ReadFile(file)
		require.NoError(t, err)
		require.Equal(t, string(want), got, format)
		for line := range strings.SplitSeq(got, "\n") {
			if strings.HasPrefix(name, "table") {
				require.LessOrEqual(t, layout.Columns(line), 80, line)
			}
		}
	}
}

func TestSARIFPointsAtTheLine(t *testing.T) {
	var log sarifLog
	require.NoError(t, json.Unmarshal([]byte(rendered(t, sample(), "sarif", "en")), &log))
	run := log.Runs[0]
	var levels []string
	for _, r := range run.Results {
		require.Equal(t, r.RuleID, run.Tool.Driver.Rules[r.RuleIndex].ID)
		require.Len(t, r.Locations, 1, r.RuleID)
		require.Equal(t, "deploy/my%20compose.yaml", r.Locations[0].Physical.Artifact.URI)
		levels = append(levels, r.Level)
	}
	require.Equal(t, []string{"error", "error", "note", "note"}, levels)
	require.Equal(t, 7, run.Results[3].Locations[0].Physical.Region.StartLine)
	require.Contains(t, run.Results[0].Message.Text, `orders\[0\]`)
}

func TestSARIFHasWhatGitHubRequires(t *testing.T) {
	r := sample()
	rules := r.sarif("en").Runs[0].Tool.Driver.Rules
	r.anchor, r.open = "values.yaml", fstest.MapFS{"a.conf": {Data: []byte("#\r\n名=1\r\n")}, "values.yaml": {Data: []byte("a: 1")}}.ReadFile
	findings := r.Clusters[0].Findings
	findings[0].Title, findings[0].Places = name("Another title"), nil
	findings[1].Places = []auditrecord.Place{{File: "standard input", Line: 40, Column: 3}}
	for i := range 2000 {
		findings[0].Places = append(findings[0].Places, auditrecord.Place{File: "a.conf", Line: 2 + i, Column: 1})
	}
	run := r.sarif("en").Runs[0]
	require.Equal(t, rules, run.Tool.Driver.Rules, "rules do not vary between runs")
	for _, rule := range rules {
		require.NotContains(t, []sarifMessage{rule.ShortDescription, rule.FullDescription, rule.Help}, sarifMessage{})
	}
	require.Less(t, len(run.Results[0].Related), maxListed)
	require.Equal(t, "{{a.conf} {2 1 2 4}}", fmt.Sprint(run.Results[0].Locations[0].Physical))
	require.Equal(t, "{{values.yaml} {1 1 1 5}}", fmt.Sprint(run.Results[1].Locations[0].Physical))
}

func TestGate(t *testing.T) {
	const usage = "expected findings, loss, outage=30s or uncertain"
	for text, want := range map[string]string{
		"loss": "", "outage=30s": "", "loss, outage=1m30s": "",
		"": usage, "outage": usage, "loss=1": usage, "loss,": usage, "outage=30": "expected a duration", "outage=-1s": "expected a duration",
	} {
		_, err := ParseGate(text)
		if want == "" {
			require.NoError(t, err, text)
		} else {
			require.ErrorContains(t, err, want, text)
		}
	}
	for text, want := range map[string]int{"loss": 2, "outage=31s": 3, "outage=20s": 4, "loss,outage=10m": 3, "outage=1us": 6} {
		g, err := ParseGate(text)
		require.NoError(t, err)
		require.Len(t, sample().Failures(g, "en"), want, text)
	}
}

func cleanSample() *Report {
	r := sample()
	r.Clusters = r.Clusters[1:]
	return r
}

// A failure that could not be simulated rules out the all-clear in every format, and fails every gate.
func TestUnplayedEventIsNoAllClear(t *testing.T) {
	r := cleanSample()
	require.Contains(t, rendered(t, r, "table", "en"), "Nothing found")
	require.Empty(t, r.Failures(&Gate{}, "en"))

	r.Clusters[0].Events[0].Unplayed = i18n.Raw("the run was invalid")
	for _, format := range Formats {
		page := rendered(t, r, format, "en")
		require.Contains(t, page, "the run was invalid", format)
		require.NotContains(t, page, "Nothing found", format)
	}
	for _, format := range []string{"table", "markdown", "html"} {
		require.Contains(t, rendered(t, r, format, "en"), "Inconclusive: these failures could not be simulated", format)
	}
	require.Contains(t, rendered(t, r, "junit", "en"), `errors="1"`)
	for _, text := range []string{"loss", "outage=10m"} {
		g, err := ParseGate(text)
		require.NoError(t, err)
		require.Equal(t, []string{"my-cluster: a node crashes: could not be simulated: the run was invalid"}, r.Failures(g, "en"), text)
	}
}

func TestUnreadConfigurationMakesACleanResultConditional(t *testing.T) {
	r := cleanSample()
	c := r.Clusters[0]
	c.Conditional = true
	c.Reading.Unread = []auditrecord.Item{{Name: name("./conf"), Text: name("the folder was not found"),
		At: auditrecord.Place{File: "compose.yaml", Line: 8, Column: 7}}}
	for _, format := range Formats {
		page := rendered(t, r, format, "en")
		require.Contains(t, page, "conditional", format)
		require.Contains(t, page, "the folder was not found", format)
	}
}

func TestEqualFindingsArePrintedOnce(t *testing.T) {
	r := sample()
	r.Clusters[1] = sample().Clusters[0]
	r.Clusters[1].Findings[0].At = []string{"other.yaml:1:1"}
	for _, format := range []string{"table", "markdown"} {
		var out strings.Builder
		require.NoError(t, r.Write(&out, format, report.Options{}))
		require.Equal(t, 1, strings.Count(out.String(), "Reassign existing topics."))
		require.Contains(t, out.String(), "The findings and the downtime")
	}
}

func TestSimulatedClientsAreNotNamed(t *testing.T) {
	text := i18n.Textf("%s: %s", "consumer-3", i18n.Names([]string{"producer-0", "producer-1", "producer-12"}))
	got := new(plan).withUsersNames(text)
	require.Equal(t, "a consumer: several producers", got.En)
	require.NotContains(t, got.Zh, "、")
}

func reportOf(clusters ...*auditrecord.Cluster) *Report {
	return &Report{Report: auditrecord.Report{Schema: auditrecord.Schema, Clusters: clusters}}
}
