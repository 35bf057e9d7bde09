// Command pagetool drives the page of mqsim play in Chromium:
//
//	pagetool animation FILE  records the animation of the README
//	pagetool previews DIR    measures how quickly the static site in DIR previews a change
//	pagetool front DIR       measures how quickly the front page moves and responds: served locally, and from DIR
//	pagetool slow DIR        measures how soon the first task of the static site in DIR shows its loss on a slow link
package main

import (
	"bytes"
	"context"
	"image"
	"image/png"
	"log"
	"os"

	"github.com/chromedp/chromedp"

	"github.com/mqsim/mqsim/cmd/internal/play"
	"github.com/mqsim/mqsim/internal/base/localserver"
	"github.com/mqsim/mqsim/internal/testutil/chromium"
)

func main() {
	log.SetFlags(0)
	commands := map[string]func(*tab, string) error{"animation": writeAnimation, "previews": timePreviews, "front": timeFrontPage, "slow": timeSlowLink}
	if len(os.Args) != 3 || commands[os.Args[1]] == nil {
		log.Fatal("usage: pagetool animation FILE | previews DIR | front DIR | slow DIR")
	}
	ctx, stop, err := chromium.Launch()
	if err != nil {
		log.Fatal(err)
	}
	err = commands[os.Args[1]](&tab{ctx: ctx}, os.Args[2])
	stop()
	if err != nil {
		log.Fatal(err)
	}
}

// serveLocally starts the server of mqsim play, and returns the address of its page.
func serveLocally(ctx context.Context) (string, error) {
	listener, err := localserver.Listen(0)
	if err != nil {
		return "", err
	}
	server := play.NewServer(play.New(), listener)
	go func() { _ = server.Serve(ctx, listener) }() // if it fails, the page does too
	return server.URL(), nil
}

// tab is the page in the browser. It keeps its first error, after which its methods do nothing.
type tab struct {
	ctx context.Context
	err error
}

// open shows the page in a window of some size. It must be called first.
func (b *tab) open(url string, width, height int64) {
	b.err = chromedp.Do(b.ctx, chromedp.EmulateViewport(width, height), chromedp.Navigate(url))
	b.do(`mqsimPlay.ready`)
}

// do returns the value of an expression.
func (b *tab) do(js string) (value string) {
	if b.err == nil {
		value, b.err = chromium.Evaluate(b.ctx, js)
	}
	return value
}

func (b *tab) screenshot() (picture image.Image) {
	var data []byte
	if b.err == nil {
		data, b.err = chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
	}
	if b.err == nil {
		picture, b.err = png.Decode(bytes.NewReader(data))
	}
	return picture
}
