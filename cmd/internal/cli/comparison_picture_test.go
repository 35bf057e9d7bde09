package cli

import (
	"cmp"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// This file draws the picture that leads the READMEs. comparison_overview_test.go checks what it says.

// palettes have GitHub's colours for the page and its text, those of the cells, and the red that marks a failing row of a report.
var palettes = map[string]map[string]string{
	"light": {"page": "#ffffff", "ink": "#1f2328", "mute": "#59636e", "rule": "#d1d9e0", "cell": "#f4f6f8", "short": "#fdf0cf",
		"safe": "#dff3e4", "kept": "#116329", "long": "#f9d27c", "lost": "#5b2a9d", "mark": "#cf222e"},
	"dark": {"page": "#0d1117", "ink": "#e6edf3", "mute": "#9da7b3", "rule": "#3d444d", "cell": "#161b22", "short": "#3a2f14",
		"safe": "#12301c", "kept": "#56d364", "long": "#6e5212", "lost": "#c9a7ff", "mark": "#ff7b72"},
}

var pictureWords = map[string]i18n.Text{
	"headline":     {En: "%d of %d setups lost nothing in these failures", Zh: "模拟这些故障，%[2]d 种部署只有 %[1]d 种没有丢消息"},
	"alternative":  {En: "%s: %s. The link leads to all figures as text.", Zh: "%s：%s。点击可查看文字版的全部数据。"},
	"separator":    {En: "; ", Zh: "；"},
	"loss":         {En: "Acknowledged messages", Zh: "已确认的消息"},
	"downtime":     {En: "Availability", Zh: "可用率"},
	"rate":         {En: "Throughput", Zh: "吞吐量"},
	"messages":     {En: "1 KiB\nmessages", Zh: "1 KiB\n消息"},
	"kept":         {En: "kept", Zh: "未丢"},
	"lost":         {En: "lost", Zh: "丢失"},
	"simulated":    {En: "lost only in\nsimulation", Zh: "仅模拟中\n丢失"},
	"availability": {En: "Availability: messages written and read within 1 s, in a run of %s s.", Zh: "可用率：%s 秒的运行中，1 秒内完成写入和消费的消息比例。"},
	"estimates":    {En: "Throughput is estimated. With large batches, Kafka with fsync reaches %s.", Zh: "吞吐量为估算值。加大批量后，开启 fsync 的 Kafka 可达 %s。"},
}

// The layout, in pixels. A phone shows a README about 360 px wide, and so the smallest text at over 9 px. A laptop has room to enlarge it.
const (
	pictureWidth = 498
	laptopWidth  = 570
	smallText    = 13
	normalText   = 14
	largeText    = 15
	headHeight   = 90
	cellHeight   = 22
	lineHeight   = 14
	brokerHeight = 22
	cellGap      = 3
)

// block places those columns of one of the command's tables that the picture has.
type block struct {
	show   result.Show
	left   int
	widths []int
}

var (
	lossBlock         = block{result.ShowLoss, 160, []int{64, 44, 74}}
	availabilityBlock = block{result.ShowDowntime, 345, []int{75}}
	rateBlock         = block{result.ShowRate, 423, []int{78}}
)

// locate returns the left edge and the width of some adjacent cells.
func (b block) locate(first, count int) (x, width int) {
	x, width = b.left, -cellGap
	for j, w := range b.widths[:first+count] {
		if j < first {
			x += w
		} else {
			width += w
		}
	}
	return x, width
}

type picture struct {
	strings.Builder
	overview
	colours map[string]string
	// y and height are those of the row that is being drawn.
	y, height int
}

func drawPicture(s overview, theme string) string {
	p := &picture{overview: s, colours: palettes[theme], y: headHeight - brokerHeight}
	p.drawText(0, 19, 21, "ink", bold, s.wordHeadline())
	p.drawHead(lossBlock, p.listLabels(result.ShowLoss))
	p.drawHead(availabilityBlock, p.listLabels(result.ShowDowntime)[:1])
	p.drawHead(rateBlock, [][]string{strings.Split(p.say("messages"), "\n")})

	for i, row := range s.Rows {
		if i == 0 || row.Broker != s.Rows[i-1].Broker {
			p.y += brokerHeight
			p.drawText(0, p.y-6, largeText, "ink", bold, s.nameBroker(i))
		}
		p.drawRow(i)
	}
	p.drawNotes()

	const fonts = `Helvetica,Arial,'PingFang SC','Microsoft YaHei','Noto Sans CJK SC',sans-serif`
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%d" height="%d" role="img" font-family="%s">
<title>%s</title>
<rect width="100%%" height="100%%" fill="%s"/>
%s</svg>
`, pictureWidth, p.y, laptopWidth, p.y*laptopWidth/pictureWidth, fonts, s.describe(), p.colours["page"], p.String())
}

const (
	centred = ` text-anchor="middle"`
	bold    = ` font-weight="700"`
)

// listLabels returns the lines of each label of a table.
func (p *picture) listLabels(show result.Show) (labels [][]string) {
	for _, k := range p.findTable(show).Columns {
		labels = append(labels, breakInTwo(p.Columns[k].Label))
	}
	return labels
}

func (p *picture) drawHead(b block, labels [][]string) {
	x, width := b.locate(0, len(b.widths))
	p.drawText(x+width/2, 45, smallText, "ink", centred+bold, p.say(string(b.show)))
	p.drawBox(x, 51, width, 1, "rule")

	for j, lines := range labels {
		x, width = b.locate(j, 1)
		for i, line := range lines {
			p.drawText(x+width/2, headHeight-7-16*(len(lines)-1-i), smallText, "mute", centred, line)
		}
	}
}

// breakInTwo breaks a label where that makes it narrowest. Chinese has no blanks, and breaks in the middle.
func breakInTwo(label string) []string {
	if characters := []rune(label); len(characters) < len(label) {
		middle := (len(characters) + 1) / 2
		return []string{string(characters[:middle]), string(characters[middle:])}
	}

	for width := 1; ; width++ {
		if lines := layout.Wrap(label, width); len(lines) <= 2 && strings.Join(lines, " ") == label {
			return lines
		}
	}
}

// drawRow has the first availability, and the last of the prices, which is the throughput.
func (p *picture) drawRow(row int) {
	losses := p.findTable(result.ShowLoss).Entries[row]
	p.height = cellHeight
	if slices.ContainsFunc(losses, func(e report.MatrixEntry) bool { return e.Note != "" }) {
		p.height = 2*lineHeight + 4
	}
	p.drawLosses(row, losses)

	availability := p.findTable(result.ShowDowntime).Entries[row][0]
	p.drawCell(availabilityBlock, 0, cmp.Or(availability.Tone, "cell"), "ink", "", availability.Text)
	prices := p.findTable(result.ShowRate).Entries[row]
	p.drawCell(rateBlock, 0, "cell", "ink", "", prices[len(prices)-1].Text)
	p.y += p.height + cellGap
}

// drawLosses also draws the name of the row, which shares the green of a safe one.
func (p *picture) drawLosses(row int, entries []report.MatrixEntry) {
	if p.isSafe(row) {
		x, width := lossBlock.locate(0, len(entries))
		p.drawBox(0, p.y, x+width, p.height, "safe")
	}
	p.drawText(4, p.y+p.height/2+5, normalText, "ink", "", p.Rows[row].Label)

	for j, e := range entries {
		switch {
		case p.isSafe(row):
			p.drawCell(lossBlock, j, "safe", "kept", bold, p.say("kept"))
		case e.Note != "":
			p.drawCell(lossBlock, j, "lost", "page", "", p.say("simulated"))
		case e.Value > 0:
			p.drawCell(lossBlock, j, "lost", "page", bold, p.say("lost"))
		default:
			p.drawCell(lossBlock, j, "cell", "mute", "", p.say("kept"))
		}
	}
}

// drawNotes says what a reader needs so as not to take the last two columns for a ranking.
func (p *picture) drawNotes() {
	length := comparisonRun.file.Results[0].Window[1]
	batched := regexp.MustCompile(`\d+(k/s|万/秒)`).FindString(p.findTable(result.ShowRate).Notes[0])

	p.y += cellGap
	for _, note := range []string{p.say("availability", length), p.say("estimates", batched)} {
		p.y += lineHeight + cellGap
		p.drawText(0, p.y-cellGap, smallText, "mute", "", note)
	}
	p.y += cellGap
}

// drawCell draws a text of two lines smaller.
func (p *picture) drawCell(b block, column int, fill, ink, attributes, text string) {
	x, width := b.locate(column, 1)
	p.drawBox(x, p.y, width, p.height, fill)

	lines, size := strings.Split(text, "\n"), largeText
	if len(lines) > 1 {
		size = smallText
	}
	top := p.y + (p.height-len(lines)*lineHeight)/2
	for i, line := range lines {
		p.drawText(x+width/2, top+(i+1)*lineHeight-2, size, ink, centred+attributes, line)
	}
}

func (p *picture) drawBox(x, y, width, height int, colour string) {
	fmt.Fprintf(&p.Builder, `<rect x="%d" y="%d" width="%d" height="%d" rx="3" fill="%s"/>`+"\n", x, y, width, height, p.colours[colour])
}

func (p *picture) drawText(x, y, size int, colour, attributes, text string) {
	fmt.Fprintf(&p.Builder, `<text x="%d" y="%d" font-size="%d" fill="%s"%s>%s</text>`+"\n", x, y, size, p.colours[colour], attributes, html.EscapeString(text))
}

func TestThePageAndTheReportHaveThePicturesColours(t *testing.T) {
	for _, file := range []string{repo.Path("report/page/style.css"), repo.Path("report/html/style.css")} {
		for _, colours := range palettes {
			for _, tone := range []string{"short", "long", "lost"} {
				require.Contains(t, read(file), "--cell-"+tone+":"+colours[tone], file)
			}
		}
	}
}
