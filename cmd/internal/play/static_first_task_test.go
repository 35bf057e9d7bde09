package play

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"net/http"
	"os"
	"regexp"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study/practice"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

func TestFirstTaskIsStored(t *testing.T) {
	sent := nodeScript(t, "first-task.js")(t)
	if testflag.Update() {
		require.NoError(t, os.WriteFile("small/first-task.jsonl", []byte(sent), 0o644))
		return
	}
	stored := bytes.ReplaceAll(firstTaskRequests, []byte("\r\n"), []byte("\n")) // whatever the checkout has
	require.Equal(t, sent, string(stored), "the page sends other requests: pass -update")
}

// firstTaskSite returns the files that the static site needs to play its first task, and a stand-in for its engine.
func firstTaskSite(t *testing.T, engine []byte) map[string][]byte {
	e, files := New(), map[string][]byte{engineFile: engine}
	require.NoError(t, pageInto(files))
	healthy, err := e.stored(t.Context(), &Request{Scenario: "small-kafka-acks"})
	require.NoError(t, err)

	stored := map[string]any{"catalogue.json": e.Catalogue(), "small-kafka-acks.json": healthy, "cards.json": practice.Cards("")}
	require.NoError(t, e.storeFirstTask(t.Context(), stored))
	for name, v := range stored {
		files[name], err = json.Marshal(v)
		require.NoError(t, err)
	}
	return files
}

// The first picture should not wait long even on a slow link. The first loss is due within 10 s at 1.6 Mbit/s, also from a host that does not
// compress; 3 s of these are left for round trips and for the phone. make preview-time measures it.
func TestSizeOfTheFirstTask(t *testing.T) {
	const bytesPerSecond = 1_600_000 / 8
	files := firstTaskSite(t, nil)
	afterPicture := []string{"glossary.json", firstTaskFile, "first-task-0.json"}
	afterLoss := regexp.MustCompile(`^(comparison|cards|first-task-[1-9]\d*)\.json$`)

	var plain int
	var picture bytes.Buffer
	for name, text := range files {
		if afterLoss.MatchString(name) {
			continue
		}
		plain += len(text)
		if slices.Contains(afterPicture, name) {
			continue
		}
		w := gzip.NewWriter(&picture)
		_, err := w.Write(text)
		require.NoError(t, err)
		require.NoError(t, w.Close())
	}
	t.Logf("the first picture has %d bytes with gzip, and the first loss %d bytes without", picture.Len(), plain)
	require.Less(t, picture.Len(), 303_000)
	require.Less(t, plain, 7*bytesPerSecond)
}

// emptyModule returns a valid WebAssembly module that has only a custom section of some size.
func emptyModule(size int) []byte {
	const headerAndSectionID = "\x00asm\x01\x00\x00\x00" + "\x00"
	return append(binary.AppendUvarint([]byte(headerAndSectionID), uint64(size)), make([]byte, size)...)
}

// The host is slow to send the cards, which are the last file of the first task, and never sends more than a quarter of the engine.
func TestFirstTaskNeedsNoEngine(t *testing.T) {
	testflag.Long(t)
	engine := emptyModule(1 << 20)
	files := firstTaskSite(t, engine)
	var cardsSent atomic.Bool
	engineAsked := make(chan struct{}, 1)
	b := browser(t, hostWith(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "cards.json":
			time.Sleep(1500 * time.Millisecond) // longer than QUIET_TIME of engine-wasm.js
			cardsSent.Store(true)
		case engineFile:
			assert.True(t, cardsSent.Load(), "the engine competes with the files of the first task")
			engineAsked <- struct{}{}
			w.Header().Set("Content-Type", "application/wasm")
			_, _ = w.Write(engine[:len(engine)/4+len(engine)/200]) // the browser may have left
			assert.NoError(t, http.NewResponseController(w).Flush())
			<-r.Context().Done()
			return
		}
		sendFiles(files)(w, r)
	}))

	for _, step := range []struct{ button, head string }{
		{suggestion, "Acknowledged, but lost"}, {suggestion, "Nothing is lost"}, {"#switch-0-0", "lost: no consumer ever processes message B"},
	} {
		b.skipAhead()
		b.click(step.button)
		b.skipAhead()
		require.Contains(t, b.texts("#free-head"), step.head)
	}
	b.click("#undo")
	b.skipAhead()
	require.NotEmpty(t, b.texts("#free-answer"))

	select {
	case <-engineAsked:
	case <-b.Ctx.Done():
		t.Fatal("the engine is not downloaded before it is needed")
	}
	require.False(t, b.has("#download"), "nobody waits for the engine yet")

	b.Do(`document.querySelector('#repair-broker-1').click()`)
	b.await(`#download progress:not([value="0"])`)
	b.Do(`(async () => { while (document.querySelector('#download progress').position < 0.25) await new Promise(requestAnimationFrame); })()`)
	require.Equal(t, "Downloading the engine: 25%", b.texts("#download"))
	b.accessible()

	b.click("#undo")
	require.False(t, b.has("#download"), "the learner has gone on")
	require.Empty(t, b.Complaints)
}
