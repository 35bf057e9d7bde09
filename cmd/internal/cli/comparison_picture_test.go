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
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// This file draws the picture that leads the READMEs. comparison_overview_test.go checks what it says.

// palettes have GitHub's colours for the page and its text, those of the cells, and the red that marks a failing row of a report.
var palettes = map[string]map[string]string{
	"light": {"page": "#ffffff", "ink": "#1f2328", "mute": "#59636e", "rule": "#d1d9e0", "cell": "#f4f6f8", "bar": "#b7cee5",
		"safe": "#dff3e4", "kept": "#116329", "long": "#f9d27c", "lost": "#5b2a9d", "mark": "#cf222e"},
	"dark": {"page": "#0d1117", "ink": "#e6edf3", "mute": "#9da7b3", "rule": "#3d444d", "cell": "#161b22", "bar": "#2b4a6b",
		"safe": "#12301c", "kept": "#56d364", "long": "#6e5212", "lost": "#c9a7ff", "mark": "#ff7b72"},
}

var pictureWords = map[string]i18n.Text{
	"headline":    {En: "%d of %d setups kept every message in these simulated failures", Zh: "模拟这些故障，%[2]d 种部署只有 %[1]d 种没有丢消息"},
	"alternative": {En: "%s: %s. The link leads to all figures as text.", Zh: "%s：%s。点击可查看文字版的全部数据。"},
	"separator":   {En: "; ", Zh: "；"},
	"loss":        {En: "Acknowledged messages", Zh: "已确认的消息"},
	"downtime":    {En: "Downtime (default timeouts)", Zh: "中断时长（默认超时）"},
	"rate":        {En: "Estimates for 1 KiB", Zh: "估算值（1 KiB 消息）"},
	"kept":        {En: "kept", Zh: "未丢"},
	"lost":        {En: "lost", Zh: "丢失"},
}

// The layout, in pixels. GitHub shows a README about 830 px wide on a laptop, and so the picture at nearly its own size.
const (
	pictureWidth = 892
	smallText    = 13
	labelText    = 14
	normalText   = 15
	largeText    = 16
	headHeight   = 102
	cellHeight   = 24
	noteHeight   = 15
	brokerHeight = 24
	cellGap      = 3
)

// block places the columns of one of the command's tables.
type block struct {
	show   result.Show
	left   int
	widths []int
}

var (
	lossBlock  = block{result.ShowLoss, 170, []int{64, 56, 48, 54}}
	waitBlock  = block{result.ShowDowntime, 398, []int{56, 66, 124, 52}}
	priceBlock = block{result.ShowRate, 702, []int{61, 132}}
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
	p.drawText(0, 21, 22, "ink", bold, s.wordHeadline())
	for _, b := range []block{lossBlock, waitBlock, priceBlock} {
		p.drawHead(b)
	}

	for i, row := range s.Rows {
		if i == 0 || row.Broker != s.Rows[i-1].Broker {
			p.y += brokerHeight
			p.drawText(0, p.y-7, largeText, "ink", bold, s.nameBroker(i))
		}

		p.height = cellHeight
		if slices.ContainsFunc(s.findTable(result.ShowRate).Entries[i], func(e report.MatrixEntry) bool { return e.Note != "" }) {
			p.height += noteHeight
		}
		p.drawLosses(i)
		p.drawWaits(i)
		p.drawPrices(i)
		p.y += p.height + cellGap
	}

	const fonts = `Helvetica,Arial,'PingFang SC','Microsoft YaHei','Noto Sans CJK SC',sans-serif`
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%[1]d" height="%d" role="img" font-family="%s">
<title>%s</title>
<rect width="100%%" height="100%%" fill="%s"/>
%s</svg>
`, pictureWidth, p.y, fonts, s.describe(), p.colours["page"], p.String())
}

const (
	centred = ` text-anchor="middle"`
	bold    = ` font-weight="700"`
)

func (p *picture) drawHead(b block) {
	x, width := b.locate(0, len(b.widths))
	p.drawText(x+width/2, 53, largeText, "ink", centred+bold, p.say(string(b.show)))
	p.drawBox(x, 60, width, 1, "rule")

	for j, k := range p.findTable(b.show).Columns {
		x, width = b.locate(j, 1)
		lines := breakInTwo(p.Columns[k].Label)
		for i, line := range lines {
			p.drawText(x+width/2, headHeight-8-17*(len(lines)-1-i), labelText, "mute", centred, line)
		}
	}
}

// breakInTwo breaks a label where that makes it narrowest. Chinese has no blanks, and four of its characters break in the middle.
func breakInTwo(label string) []string {
	if characters := []rune(label); len(characters) == 4 && len(label) > 4 {
		return []string{string(characters[:2]), string(characters[2:])}
	}

	for width := 1; ; width++ {
		if lines := layout.Wrap(label, width); len(lines) <= 2 && strings.Join(lines, " ") == label {
			return lines
		}
	}
}

// drawLosses also draws the name of the row, which shares the green of a safe one.
func (p *picture) drawLosses(row int) {
	entries := p.findTable(result.ShowLoss).Entries[row]
	if p.isSafe(row) {
		x, width := lossBlock.locate(0, len(entries))
		p.drawBox(0, p.y, x+width, p.height, "safe")
	}
	p.drawText(6, p.y+p.height/2+5, normalText, "ink", "", p.Rows[row].Label)

	for j, e := range entries {
		x, width := lossBlock.locate(j, 1)
		switch {
		case p.isSafe(row):
			p.drawCell(x, width, largeText, "safe", "kept", bold, p.say("kept"))
		case e.Value > 0:
			p.drawCell(x, width, largeText, "lost", "page", bold, p.say("lost"))
		default:
			p.drawCell(x, width, largeText, "cell", "mute", "", p.say("kept"))
		}
	}
}

// drawWaits draws the downtime of the last client. Adjacent cells with the same words are joined, which gives the words room.
func (p *picture) drawWaits(row int) {
	entries := p.findTable(result.ShowDowntime).Entries[row]
	var texts []string
	for _, e := range entries {
		parts := strings.Split(e.Text, " / ")
		texts = append(texts, parts[len(parts)-1])
	}

	for j := 0; j < len(entries); {
		fill, size := "cell", largeText
		count := 1
		if entries[j].Tone == "stuck" {
			fill, size = "long", smallText
			for j+count < len(texts) && texts[j+count] == texts[j] {
				count++
			}
		}

		x, width := waitBlock.locate(j, count)
		p.drawCell(x, width, size, fill, "ink", "", texts[j])
		j += count
	}
}

// drawPrices gives the throughput a bar, on the scale of the highest.
func (p *picture) drawPrices(row int) {
	all := p.findTable(result.ShowRate).Entries
	latency, throughput := all[row][0], all[row][1]
	x, width := priceBlock.locate(0, 1)
	p.drawCell(x, width, normalText, "cell", "ink", "", latency.Text)

	highest := slices.MaxFunc(all, func(a, b []report.MatrixEntry) int { return a[1].Value.Cmp(b[1].Value) })[1].Value
	x, width = priceBlock.locate(1, 1)
	p.drawBox(x, p.y, width, p.height, "cell")
	p.drawBox(x, p.y, max(1, int(throughput.Value*result.Number(width)/highest)), cellHeight, "bar")
	p.drawText(x+width/2, p.y+17, normalText, "ink", centred, throughput.Text)
	if throughput.Note != "" {
		p.drawText(x+width/2, p.y+18+noteHeight, smallText, "ink", centred, throughput.Note)
	}
}

func (p *picture) drawCell(x, width, size int, fill, ink, attributes, text string) {
	p.drawBox(x, p.y, width, p.height, fill)
	p.drawText(x+width/2, p.y+p.height/2+5, size, ink, centred+attributes, text)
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
			for _, tone := range []string{"long", "lost"} {
				require.Contains(t, read(file), "--cell-"+tone+":"+colours[tone], file)
			}
		}
	}
}
