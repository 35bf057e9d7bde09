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
	"strings"

	"github.com/mqsim/mqsim/play"
)

// maxAnimationBytes keeps the README quick to load.
const maxAnimationBytes = 500_000

// recording is the frames of an animation.
type recording struct {
	*tab
	frames []image.Image
	delays []int // in hundredths of a second
}

// writeAnimation records the first lesson from its question on, a stop of the third, and a failover as a GIF. A file with
// "zh" in its name is recorded in Chinese, which needs a font for it.
func writeAnimation(b *tab, file string) error {
	listener, err := play.Listen(0)
	if err != nil {
		return err
	}
	server := play.NewServer(play.New(), listener)
	go func() { _ = server.Serve(b.ctx, listener) }() // if it fails, the page does too
	lang := "en"
	if strings.Contains(filepath.Base(file), "zh") {
		lang = "zh"
	}
	b.open(server.URL()+"&theme=light&lang="+lang, 1280, 740)

	r := &recording{tab: b}
	r.frame(`mqsimPlay.go('#lesson-1')`, 300)
	r.stop(2, 1)
	r.stop(4, 1)
	r.stop(5, 2)
	b.do(`mqsimPlay.go('#lesson-3')`)
	r.stop(1, 3)
	b.do(`mqsimPlay.open('primary-crash')`)
	for _, at := range []float64{11.8567, 27.9, 49.4} {
		r.frame(fmt.Sprintf(`mqsimPlay.seek(%v)`, at), 220)
	}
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

// stop records the last requests before a stop of the open lesson.
func (r *recording) stop(index, requests int) {
	const flight = `document.querySelector('.flyer').getAnimations()[0]`
	r.do(fmt.Sprintf(`mqsimPlay.seek(mqsimPlay.beats()[%d])`, index))
	r.do(fmt.Sprintf(`(s => { s.value -= %d; s.oninput(); })(document.querySelector('.step-controls input'))`, requests))
	for range requests {
		r.do(`(document.querySelector('.step-next').click(), ` + flight + `.pause())`)
		for at := 100; at < 650; at += 110 {
			r.frame(fmt.Sprintf(`%s.currentTime = %d`, flight, at), 9)
		}
		r.do(flight + `.finish()`)
		r.frame(`document.getAnimations().forEach(a => a.finish())`, 45)
	}
	r.delays[len(r.delays)-1] = 250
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
		if len(palette) < 128 && (i < 16 || distance >= 16) {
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
