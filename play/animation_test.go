package play

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"image/png"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

var animation = flag.String("animation", "", "write the animation of the README to this `file`")

// TestAnimation records the requests of two lessons and a failover on the page as a GIF. `make animation` runs it.
func TestAnimation(t *testing.T) {
	if *animation == "" {
		t.Skip("runs only with -animation")
	}
	b := browser(t, serve(t).URL()+"&lang=en&theme=light")
	b.resize(1280, 740)
	var frames []image.Image
	var delays []int // in hundredths of a second
	show := func(js string, delay int) {
		b.Do(js)
		data, err := chromedp.Run(b.Ctx, chromedp.CaptureScreenshot())
		require.NoError(t, err)
		frame, err := png.Decode(bytes.NewReader(data))
		require.NoError(t, err)
		frames, delays = append(frames, frame), append(delays, delay)
	}
	for _, scene := range []struct {
		lesson      string
		stop, steps int
	}{{"lesson-1", 5, 4}, {"lesson-3", 1, 4}} {
		b.openLesson(scene.lesson)
		show(fmt.Sprintf(`mqsimPlay.seek(mqsimPlay.beats()[%d])`, scene.stop), 150)
		b.Do(fmt.Sprintf(`(s => { s.value -= %d; s.oninput(); })(document.querySelector('.step-controls input'))`, scene.steps))
		const flight = `document.querySelector('.flyer').getAnimations()[0]`
		for range scene.steps {
			b.Do(`(document.querySelector('.step-next').click(), ` + flight + `.pause())`)
			for at := 100; at < 650; at += 110 {
				show(fmt.Sprintf(`%s.currentTime = %d`, flight, at), 9)
			}
			b.Do(flight + `.finish()`)
			show(`document.getAnimations().forEach(a => a.finish())`, 45)
		}
		delays[len(delays)-1] = 250
	}
	b.Do(`mqsimPlay.open('primary-crash')`)
	for _, at := range []float64{11.8567, 27.9, 49.4} {
		show(fmt.Sprintf(`mqsimPlay.seek(%v)`, at), 220)
	}
	var out bytes.Buffer
	require.NoError(t, gif.EncodeAll(&out, &gif.GIF{Image: differences(frames, paletteOf(frames)), Delay: delays}))
	require.Less(t, out.Len(), 500_000, "the README has to load quickly")
	require.NoError(t, os.WriteFile(*animation, out.Bytes(), 0o644))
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
