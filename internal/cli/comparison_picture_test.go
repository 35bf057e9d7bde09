package cli

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// This file draws the picture of the comparison that leads the READMEs.

// palettes have GitHub's colours for the page and its text, and one for each tone.
var palettes = map[string]map[string]string{
	"light": {"page": "#ffffff", "ink": "#1f2328", "mute": "#59636e", "rule": "#d1d9e0", "bar": "#7f9db9", "mark": "#cf222e",
		"": "#f4f6f8", "short": "#fdf0cf", "long": "#f9d27c", "stuck": "#9a4f00", "lost": "#5b2a9d"},
	"dark": {"page": "#0d1117", "ink": "#e6edf3", "mute": "#9da7b3", "rule": "#3d444d", "bar": "#6e8ba8", "mark": "#ff7b72",
		"": "#161b22", "short": "#3a2f14", "long": "#6e5212", "stuck": "#f0a830", "lost": "#c9a7ff"},
}

// pictureWords are what the picture has beyond the matrix: plain names for the rows, and explanations for which a terminal has no room.
var pictureWords = map[string]i18n.Text{
	"kafka":              {En: "Kafka"},
	"rocketmq":           {En: "RocketMQ"},
	"rabbitmq":           {En: "RabbitMQ"},
	"kafka-acks-1":       {En: "acks=1"},
	"kafka-acks-all":     {En: "acks=all"},
	"kafka-fsync":        {En: "acks=all + fsync"},
	"rocketmq-async":     {En: "async master + slave", Zh: "一主一从，异步"},
	"rocketmq-sync-2m2s": {En: "2 masters, sync + fsync", Zh: "双主，同步复制+刷盘"},
	"rocketmq-dledger":   {En: "DLedger"},
	"rocketmq-failover":  {En: "controller mode + fsync", Zh: "Controller+同步刷盘"},
	"rabbitmq-classic":   {En: "classic, unreplicated", Zh: "经典队列（无副本）"},
	"rabbitmq-mirrored":  {En: "mirrored (3.13)", Zh: "镜像队列（3.13）"},
	"rabbitmq-quorum":    {En: "quorum queues", Zh: "仲裁队列"},

	"headline": {En: "%d of %d setups lost no message in these simulated failures", Zh: "在这些模拟故障中，%[2]d 种部署里有 %[1]d 种没有丢消息"},
	"real":     {En: "on real brokers: ", Zh: "真实 broker 实测："},
	"marked":   {En: "Real brokers contradict the cells with a red frame.", Zh: "带红框的格子与真实 broker 的结果不符。"},
	"caveats": {
		En: "Seconds are those of the worst-hit client; all: for how long all producers or all consumers were down. A single failure hits a leader, " +
			"for 45 s (killed) or 170 s.\n" +
			"The disk is lost with replicas 2 s behind. Kafka: fsync is unusual; it normally relies on replicas with separate power. " +
			"Real acks=1 lost up to 3 messages in a rolling restart.\n" +
			"RocketMQ: when cut off, the async master serves for 120 s, and controller mode loses through a defect of 5.4 and 5.5; " +
			"masters restart without being drained; with 2 masters, a dead machine made consumers skip messages in 1 of 200 runs.\n" +
			"RabbitMQ: clients take the server's 60 s heartbeat (some default to 10 s); " +
			"mirrored queues flush messages below 4 KiB, and lost 8 KiB ones; streams are not tested.",
		Zh: "秒数是中断最久的客户端的时长；“全部”是所有生产者或所有消费者中断的时长。单点故障发生在主节点，持续 45 秒（进程崩溃）或 170 秒。\n" +
			"磁盘损毁时副本落后 2 秒。Kafka：很少开启 fsync，通常依靠不共用电源的副本。实测中 acks=1 在滚动重启时丢了至多 3 条。\n" +
			"RocketMQ：网络隔离时，异步 master 仍可服务 120 秒，Controller 模式丢消息是 5.4 和 5.5 的缺陷；重启前未禁写；" +
			"双主在整机宕机的 200 次运行中有 1 次漏消费。\n" +
			"RabbitMQ：客户端沿用服务端的 60 秒心跳（有些默认 10 秒）；镜像队列断电时只丢 4 KiB 及以上的消息（此处为 8 KiB）；未测试 stream。",
	},
	"tables": {En: "%s. %s. The link leads to all figures as text.", Zh: "%s。%s。点击可查看文字版的全部数据。"},
}

// The layout, in pixels.
const (
	pictureWidth = 900
	namesWidth   = 150
	tableGap     = 10
	rowHeight    = 34
	brokerHeight = 22
	headHeight   = 112
)

// tableWidths are those of downtime, losses and prices.
var tableWidths = []int{360, 192, 177}

type picture struct {
	strings.Builder
	m        *report.Matrix
	measured realCells
	lang     string
	colours  map[string]string
	marks    int
}

func drawPicture(m *report.Matrix, f *result.File, measured realCells, lang, theme string) string {
	p := &picture{m: m, measured: measured, lang: lang, colours: palettes[theme]}
	p.drawText(4, 22, 19, "ink", `font-weight="700"`, wordHeadline(m, lang))
	tops := p.drawNames(f)

	x := namesWidth
	for n, table := range m.Tables {
		p.drawTable(table, x, tableWidths[n], tops)
		x += tableWidths[n] + tableGap
	}

	y := p.drawNotes(tops[len(tops)-1] + rowHeight + 4)
	const fonts = `Helvetica,Arial,'PingFang SC','Microsoft YaHei','Noto Sans CJK SC',sans-serif`
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%[1]d" height="%d" role="img" font-family="%s">
<title>%s</title>
<rect width="100%%" height="100%%" fill="%s"/>
%s</svg>
`, pictureWidth, y+8, fonts, describePicture(m, lang), p.colours["page"], p.String())
}

// drawNotes writes below the tables, with the picture's names for the rows, and returns where it ended.
func (p *picture) drawNotes(y int) int {
	var names []string
	for _, row := range p.m.Rows {
		names = append(names, row.System, "“"+pictureWords[row.System].In(p.lang)+"”")
	}

	for _, line := range report.Wrap(p.measured.Score.In(p.lang), map[string]int{"en": 160, "zh": 142}[p.lang]) {
		y += 16
		p.drawText(4, y, 12, "ink", "", line)
	}
	if p.marks > 0 {
		y += 16
		p.drawText(4, y, 12, "mark", "", pictureWords["marked"].In(p.lang))
	}

	y += 4
	notes := slices.Concat(strings.Split(pictureWords["caveats"].In(p.lang), "\n"), p.m.Findings[1:], []string{p.m.Setting[0] + " " + p.m.Lesson})
	for _, note := range notes {
		for _, line := range report.Wrap(strings.NewReplacer(names...).Replace(note), map[string]int{"en": 175, "zh": 155}[p.lang]) {
			y += 15
			p.drawText(4, y, 11, "mute", "", line)
		}
	}
	return y
}

func wordHeadline(m *report.Matrix, lang string) string {
	safe := 0
	for _, entries := range m.Tables[1].Entries {
		if !slices.ContainsFunc(entries, func(e report.MatrixEntry) bool { return e.Value > 0 }) {
			safe++
		}
	}
	return fmt.Sprintf(pictureWords["headline"].In(lang), safe, len(m.Rows))
}

// describePicture returns the text alternative.
func describePicture(m *report.Matrix, lang string) string {
	return html.EscapeString(fmt.Sprintf(pictureWords["tables"].In(lang), wordHeadline(m, lang), m.Findings[0]))
}

// drawNames groups the rows by broker, and returns the top of each.
func (p *picture) drawNames(f *result.File) (tops []int) {
	y := headHeight - brokerHeight
	for i, row := range p.m.Rows {
		if r := f.Results[i]; i == 0 || r.Model != f.Results[i-1].Model {
			y += brokerHeight
			version := r.Config.Set["version"]
			p.drawText(4, y-3, 14, "ink", `font-weight="700"`, pictureWords[r.Model].En+" "+version[:strings.LastIndex(version, ".")])
		}

		p.drawText(10, y+21, 13, "ink", "", cmp.Or(pictureWords[row.System].In(p.lang), row.System))
		tops, y = append(tops, y), y+rowHeight
	}
	return tops
}

const centred = `text-anchor="middle"`

func (p *picture) drawTable(table report.MatrixTable, left, width int, tops []int) {
	for i, line := range report.Wrap(table.Question, width/7) {
		p.drawText(left, 52+16*i, 14, "ink", `font-weight="700"`, line)
	}
	p.drawText(left, 68, 12, "mute", "", table.Hint)
	p.drawBox(left, 75, width-2, 1, "rule")

	width /= len(table.Columns)
	for j, k := range table.Columns {
		x := left + j*width
		most := slices.MaxFunc(table.Entries, func(a, b []report.MatrixEntry) int { return a[j].Value.Cmp(b[j].Value) })[j].Value
		for i, line := range report.Wrap(p.m.Columns[k].Label, map[string]int{"en": 8, "zh": 4}[p.lang]) {
			p.drawText(x+width/2-1, headHeight-20+14*i, 12, "ink", centred, line)
		}

		for i, y := range tops {
			e := table.Entries[i][j]
			p.drawEntry(e, x, y, width-2)
			if p.isContradicted(table, k, i) {
				p.marks++
				p.drawFrame(x, y, width-2, rowHeight-2, "page") // sets the red off against a dark cell
				p.drawFrame(x-1, y-1, width, rowHeight, "mark") // fills the gap between the cells, and so covers no text
			}
			if table.Show == result.ShowRate {
				p.drawBox(x, y+rowHeight-6, max(1, int(e.Value*result.Number(width-2)/most)), 4, "bar")
			}
		}
	}
}

// isContradicted reports whether a table marks a cell. A loss in a case that the table of losses leaves out is marked at its downtime.
func (p *picture) isContradicted(table report.MatrixTable, column, row int) bool {
	contradicted := p.measured.Cells[p.m.Columns[column].Name+"/"+p.m.Rows[row].System].Contradicted
	return slices.Contains(contradicted, table.Show) || (len(contradicted) > 0 && !slices.Contains(p.m.Tables[1].Columns, column))
}

func (p *picture) drawEntry(e report.MatrixEntry, x, y, width int) {
	ink, size := "ink", 13
	if e.Tone == "stuck" || e.Tone == "lost" {
		ink = "page"
	}
	if report.Columns(e.Text)*7 > width {
		size = 11
	}

	p.drawBox(x, y, width, rowHeight-2, e.Tone)
	if e.Detail != "" {
		p.drawText(x+width/2, y+28, 11, ink, centred, e.Detail)
		y -= 7
	}
	p.drawText(x+width/2, y+21, size, ink, centred, e.Text)
}

func (p *picture) drawBox(x, y, width, height int, colour string) {
	p.addLine(`<rect x="%d" y="%d" width="%d" height="%d" rx="2" fill="%s"/>`, x, y, width, height, p.colours[colour])
}

func (p *picture) drawFrame(x, y, width, height int, colour string) {
	p.addLine(`<rect x="%d" y="%d" width="%d" height="%d" rx="2" fill="none" stroke="%s" stroke-width="2"/>`, x, y, width, height, p.colours[colour])
}

func (p *picture) drawText(x, y, size int, colour, attribute, text string) {
	p.addLine(`<text x="%d" y="%d" font-size="%d" fill="%s" %s>%s</text>`, x, y, size, p.colours[colour], attribute, html.EscapeString(text))
}

func (p *picture) addLine(format string, args ...any) { fmt.Fprintf(&p.Builder, format+"\n", args...) }

func TestThePictureMarksOnlyContradictedEntries(t *testing.T) {
	downtime, losses := report.MatrixTable{Show: result.ShowDowntime, Columns: []int{0, 1}}, report.MatrixTable{Show: result.ShowLoss, Columns: []int{1}}
	lossDiffers := realCell{Contradicted: []result.Show{result.ShowLoss}}
	p := picture{
		m: &report.Matrix{Columns: []report.MatrixColumn{{Name: "crash"}, {Name: "dead"}}, Rows: []report.MatrixRow{{System: "a"}, {System: "b"}},
			Tables: []report.MatrixTable{downtime, losses}},
		measured: realCells{Cells: map[string]realCell{"crash/a": lossDiffers, "dead/a": lossDiffers, "crash/b": {}}},
	}

	require.True(t, p.isContradicted(losses, 1, 0))
	require.False(t, p.isContradicted(downtime, 1, 0), "its downtime agrees")
	require.True(t, p.isContradicted(downtime, 0, 0), "it has no other entry")
	require.False(t, p.isContradicted(downtime, 0, 1), "it agrees")
	require.False(t, p.isContradicted(losses, 1, 1), "it has not run")
}

func TestThePageAndTheReportHaveThePicturesColours(t *testing.T) {
	for _, file := range []string{"../../play/page/style.css", "../../report/html/style.css"} {
		for _, colours := range palettes {
			for _, tone := range []string{"short", "long", "stuck", "lost"} {
				require.True(t, strings.Contains(read(file), "--cell-"+tone+":"+colours[tone]), "%s: %s", file, tone)
			}
		}
	}
}
