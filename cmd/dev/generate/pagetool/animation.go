package main

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// maxAnimationBytes keeps the README quick to load.
const maxAnimationBytes = 500_000

// recording is the frames of an animation.
type recording struct {
	*tab
	frames []image.Image
	delays []int // in hundredths of a second
}

// writeAnimation records the front page as a GIF: acks=1 loses a message, and acks=all keeps it. A file with "zh" in its name
// is recorded in Chinese, which needs a font for it.
func writeAnimation(b *tab, file string) error {
	url, err := serveLocally(b.ctx)
	if err != nil {
		return err
	}
	lang := "en"
	if strings.Contains(filepath.Base(file), "zh") {
		lang = "zh"
	}
	b.open(url+"&theme=light&lang="+lang, 1280, 740)

	r := &recording{tab: b}
	r.playTo(`view.cue`, 6)
	r.click(`[data-host="broker-1"]`)
	r.click(`#menu [data-action="kill"]`)
	r.showSteps("fault", "wait", "role", "lost")

	r.click("#switch-0-all")
	r.playTo(stepWith("fault"), 3)
	r.showSteps("rest")
	if b.err != nil {
		return b.err
	}
	var out bytes.Buffer
	if err := gif.EncodeAll(&out, &gif.GIF{Image: differences(r.frames, paletteOf(r.frames)), Delay: r.delays}); err != nil {
		return err
	}
	if out.Len() > maxAnimationBytes {
		return fmt.Errorf("the animation has %d bytes, more than %d", out.Len(), maxAnimationBytes)
	}
	return os.WriteFile(file, out.Bytes(), 0o644)
}

// stepWith returns an expression for the index of the first step that has an effect.
func stepWith(effect string) string {
	return fmt.Sprintf(`view.sequence.steps.findIndex(s => s.effects?.some(e => e.kind === %q))`, effect)
}

// inView returns an expression in which view is the view of the front page.
func inView(js string) string { return `(view => ` + js + `)(mqsimPlay.view())` }

// playTo records some steps up to the given one, with the flights of the requests that carry messages.
func (r *recording) playTo(last string, steps int) {
	const flight = `document.querySelector('.flyer').getAnimations()[0]`
	end, _ := strconv.Atoi(r.do(inView(last))) // a failure is in r.err
	for i := end - steps + 1; i <= end; i++ {
		if r.do(inView(fmt.Sprintf(`!!view.sequence.steps[%d].request?.carries`, i))) == "true" {
			r.do(inView(fmt.Sprintf(`(view.play(%d, %[1]d), %s.pause())`, i, flight)))
			for at := 160; at < 600; at += 110 {
				r.frame(fmt.Sprintf(`%s.currentTime = %d`, flight, at), 9)
			}
		}
		r.frame(inView(fmt.Sprintf(`view.go(%d)`, i)), 50)
	}
	r.delays[len(r.delays)-1] = 250
}

// showSteps records the first step with each effect. The last one stays longest.
func (r *recording) showSteps(effects ...string) {
	for _, effect := range effects {
		r.frame(inView(`view.go(`+stepWith(effect)+`)`), 170)
	}
	r.delays[len(r.delays)-1] = 400
}

// click records a button with an outline, because a screenshot has no pointer, and then clicks it.
func (r *recording) click(selector string) {
	button := fmt.Sprintf(`document.querySelector(%q)`, selector)
	r.frame(button+`.style.outline = '3px solid var(--bad)'`, 90)
	r.do(`(b => (b.style.outline = '', b.click(), mqsimPlay.idle()))(` + button + `)`)
}

// frame evaluates an expression, and records what the page then shows.
func (r *recording) frame(js string, delay int) {
	r.do(js)
	r.frames = append(r.frames, r.screenshot())
	r.delays = append(r.delays, delay)
}

// paletteOf returns transparency followed by the most frequent colours that differ visibly from each other.
func paletteOf(frames []image.Image) color.Palette {
	counts := map[color.RGBA]int{}
	for _, frame := range frames {
		for y := range frame.Bounds().Dy() {
			for x := range frame.Bounds().Dx() {
				counts[color.RGBAModel.Convert(frame.At(x, y)).(color.RGBA)]++
			}
		}
	}
	frequent := slices.SortedFunc(maps.Keys(counts), func(a, b color.RGBA) int {
		return cmp.Or(counts[b]-counts[a], bytes.Compare([]byte{a.R, a.G, a.B}, []byte{b.R, b.G, b.B}))
	})
	palette := color.Palette{color.RGBA{}}
	for i, c := range frequent {
		near := color.RGBAModel.Convert(palette.Convert(c)).(color.RGBA)
		gap := func(a, b uint8) uint8 { return max(a, b) - min(a, b) }
		distance := max(gap(c.R, near.R), gap(c.G, near.G), gap(c.B, near.B))
		if len(palette) < 128 && (i < 16 || distance >= 20) {
			palette = append(palette, c)
		}
	}
	return palette
}

// differences converts frames to a palette. A pixel that has not changed since the previous frame is transparent.
func differences(frames []image.Image, palette color.Palette) (out []*image.Paletted) {
	indexes := map[color.Color]uint8{}
	bounds := frames[0].Bounds()
	shown := image.NewPaletted(bounds, palette)
	for _, frame := range frames {
		next := image.NewPaletted(bounds, palette)
		for y := range bounds.Dy() {
			for x := range bounds.Dx() {
				c := frame.At(x, y)
				index, known := indexes[c]
				if !known {
					index = uint8(1 + palette[1:].Index(c))
					indexes[c] = index
				}
				if shown.ColorIndexAt(x, y) != index {
					shown.SetColorIndex(x, y, index)
					next.SetColorIndex(x, y, index)
				}
			}
		}
		out = append(out, next)
	}
	return out
}
