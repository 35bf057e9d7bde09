package cli

import (
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/result"
)

// This file draws the picture that leads the READMEs. comparison_overview_test.go decides what it says.

// palettes have GitHub's colours for the page and its text, those of the cells, and the red that marks a failing row of a report.
var palettes = map[string]map[string]string{
	"light": {"page": "#ffffff", "ink": "#1f2328", "mute": "#59636e", "rule": "#d1d9e0", "cell": "#f4f6f8", "bar": "#b7cee5",
		"safe": "#dff3e4", "kept": "#116329", "long": "#f9d27c", "lost": "#5b2a9d", "mark": "#cf222e"},
	"dark": {"page": "#0d1117", "ink": "#e6edf3", "mute": "#9da7b3", "rule": "#3d444d", "cell": "#161b22", "bar": "#2b4a6b",
		"safe": "#12301c", "kept": "#56d364", "long": "#6e5212", "lost": "#c9a7ff", "mark": "#ff7b72"},
}

var pictureWords = map[string]i18n.Text{
	"headline":    {En: "%d of %d setups kept every message in these failures", Zh: "这些故障下，%[2]d 种部署只有 %[1]d 种没有丢消息"},
	"alternative": {En: "%s: %s. The link leads to all figures as text.", Zh: "%s：%s。点击可查看文字版的全部数据。"},
	"separator":   {En: "; ", Zh: "；"},
	"losses":      {En: "Acknowledged messages", Zh: "已确认的消息"},
	"waits":       {En: "Longest wait", Zh: "最长等待"},
	"prices":      {En: "Estimated price", Zh: "代价（估算）"},
	"kept":        {En: "kept", Zh: "未丢"},
	"lost":        {En: "lost", Zh: "丢失"},
	"stuck":       {En: "no failover", Zh: "不会切换"},
	"seconds":     {En: "%s s", Zh: "%s 秒"},
	"notes": {
		En: "Simulated with default timeouts. A wait is that of the worst-hit client.\n" +
			"*A race of milliseconds, which real brokers did not hit.\n" +
			"Rates: 1 KiB messages, per RocketMQ master. Large batches raise several (Kafka + fsync: %s).",
		Zh: "模拟结果，超时取默认值。等待时间取受影响最久的客户端。\n" +
			"带 * 的丢失是毫秒级的竞态，在真实 broker 上未触发。\n" +
			"吞吐量按 1 KiB 消息、单个 RocketMQ master 计；大批量可提高多项（Kafka + fsync：%s）。",
	},
}

// The layout, in pixels. A phone shows the picture about 358 px wide, and so its smallest text with 8 px.
const (
	pictureWidth = 660
	smallText    = 15
	largeText    = 16
	headHeight   = 102
	rowHeight    = 27
	cellHeight   = 24
	brokerHeight = 24
	cellGap      = 3
)

// block is a group of columns under one heading.
type block struct {
	heading           string
	left, columnWidth int
	columns           []string
}

var (
	lossBlock  = block{"losses", 181, 71, []string{"destroyed", "isolated", "blackout"}}
	waitBlock  = block{"waits", 400, 62, []string{"crash", "dead"}}
	priceBlock = block{"prices", 530, 66, []string{"send", "top"}}
)

// locate returns the left edge and the width of some adjacent cells.
func (b block) locate(first, count int) (x, width int) {
	return b.left + first*b.columnWidth, count*b.columnWidth - cellGap
}

type picture struct {
	strings.Builder
	overview
	colours map[string]string
}

func drawPicture(s overview, theme string) string {
	p := &picture{overview: s, colours: palettes[theme]}
	p.drawText(0, 21, 22, "ink", bold, s.wordHeadline())
	for _, b := range []block{lossBlock, waitBlock, priceBlock} {
		p.drawHead(b)
	}

	y := headHeight - brokerHeight
	for i, row := range s.rows {
		if i == 0 || row.broker != s.rows[i-1].broker {
			y += brokerHeight
			p.drawText(0, y-7, largeText, "ink", bold, row.broker)
		}
		p.drawRow(row, y)
		y += rowHeight
	}

	for line := range strings.Lines(s.say("notes", s.batchedRate)) {
		y += 20
		p.drawText(0, y, smallText, "mute", "", strings.TrimSpace(line))
	}

	const fonts = `Helvetica,Arial,'PingFang SC','Microsoft YaHei','Noto Sans CJK SC',sans-serif`
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%[1]d" height="%d" role="img" font-family="%s">
<title>%s</title>
<rect width="100%%" height="100%%" fill="%s"/>
%s</svg>
`, pictureWidth, y+6, fonts, s.describe(), p.colours["page"], p.String())
}

const (
	centred = ` text-anchor="middle"`
	bold    = ` font-weight="700"`
)

func (p *picture) drawHead(b block) {
	x, width := b.locate(0, len(b.columns))
	p.drawText(x+width/2, 53, largeText, "ink", centred+bold, p.say(b.heading))
	p.drawBox(x, 60, width, 1, "rule", "")

	for j, name := range b.columns {
		x, width = b.locate(j, 1)
		for i, line := range breakInTwo(p.labels[name]) {
			p.drawText(x+width/2, 77+17*i, smallText, "mute", centred, line)
		}
	}
}

// breakInTwo breaks a label where that makes it narrowest. Chinese has no blanks, and breaks in the middle.
func breakInTwo(label string) []string {
	if characters := []rune(label); !strings.Contains(label, " ") {
		return []string{string(characters[:len(characters)/2]), string(characters[len(characters)/2:])}
	}

	for width := 1; ; width++ {
		if lines := layout.Wrap(label, width); len(lines) <= 2 && strings.Join(lines, " ") == label {
			return lines
		}
	}
}

func (p *picture) drawRow(row overviewRow, y int) {
	if row.isSafe() {
		x, width := lossBlock.locate(0, len(row.losses))
		p.drawBox(0, y, x+width, cellHeight, "safe", "")
	}
	p.drawText(6, y+17, largeText, "ink", "", row.label)

	for j, l := range row.losses {
		x, width := lossBlock.locate(j, 1)
		switch {
		case row.isSafe():
			p.drawCell(x, y, width, "safe", "kept", bold, p.say("kept"))
		case !l.simulated:
			p.drawCell(x, y, width, "cell", "mute", "", p.say("kept"))
		case l.measured:
			p.drawCell(x, y, width, "lost", "page", bold, p.say("lost"))
		default:
			p.drawBox(x+1, y+1, width-2, cellHeight-2, "page", fmt.Sprintf(` stroke="%s" stroke-width="1.5"`, p.colours["lost"]))
			p.drawText(x+width/2, y+17, largeText, "lost", centred, p.say("lost")+"*")
		}
	}

	if row.waits == nil {
		x, width := waitBlock.locate(0, len(waitBlock.columns))
		p.drawCell(x, y, width, "long", "ink", "", p.say("stuck"))
	}
	for j, wait := range row.waits {
		x, width := waitBlock.locate(j, 1)
		p.drawCell(x, y, width, "cell", "ink", "", p.say("seconds", wait.Fixed(0)))
	}

	p.drawPrices(row, y)
}

// drawPrices gives the top rate a bar, on the scale of the highest.
func (p *picture) drawPrices(row overviewRow, y int) {
	x, width := priceBlock.locate(0, 1)
	p.drawBox(x, y, width, cellHeight, "cell", "")
	p.drawText(x+width/2, y+17, smallText, "ink", centred, row.send.Text)

	highest := slices.MaxFunc(p.rows, func(a, b overviewRow) int { return a.top.Value.Cmp(b.top.Value) }).top.Value
	x, width = priceBlock.locate(1, 1)
	p.drawBox(x, y, width, cellHeight, "cell", "")
	p.drawBox(x, y, max(1, int(row.top.Value*result.Number(width)/highest)), cellHeight, "bar", "")
	p.drawText(x+width/2, y+17, smallText, "ink", centred, row.top.Text)
}

func (p *picture) drawCell(x, y, width int, fill, ink, attributes, text string) {
	p.drawBox(x, y, width, cellHeight, fill, "")
	p.drawText(x+width/2, y+17, largeText, ink, centred+attributes, text)
}

func (p *picture) drawBox(x, y, width, height int, colour, attributes string) {
	fmt.Fprintf(&p.Builder, `<rect x="%d" y="%d" width="%d" height="%d" rx="3" fill="%s"%s/>`+"\n", x, y, width, height, p.colours[colour], attributes)
}

func (p *picture) drawText(x, y, size int, colour, attributes, text string) {
	fmt.Fprintf(&p.Builder, `<text x="%d" y="%d" font-size="%d" fill="%s"%s>%s</text>`+"\n", x, y, size, p.colours[colour], attributes, html.EscapeString(text))
}

func TestThePageAndTheReportHaveThePicturesColours(t *testing.T) {
	for _, file := range []string{repo.Path("report/page/style.css"), repo.Path("report/html/style.css")} {
		for _, colours := range palettes {
			for _, tone := range []string{"long", "lost"} {
				require.Contains(t, read(file), "--cell-"+tone+":"+colours[tone], file)
			}
		}
	}
}
