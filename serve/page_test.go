package serve

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/localserver"
	"github.com/mqsim/mqsim/internal/testutil/chromium"
)

func openPage(t *testing.T, s *Server) *Page {
	t.Helper()
	p, err := OpenPage(s)
	require.NoError(t, err)
	t.Cleanup(p.Close)
	return p
}

// ask sends a request as the page does, and gives status and answer.
func ask(t *testing.T, p *Page, method, path, body string) (int, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, "http://127.0.0.1:"+p.site.Port+path, strings.NewReader(body))
	require.NoError(t, err)
	r.Header.Set(localserver.TokenHeader, p.site.Token)
	r.Header.Set("Content-Type", "application/json")
	answer, err := http.DefaultClient.Do(r)
	require.NoError(t, err)
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(answer.Body)
	require.NoError(t, err)
	return answer.StatusCode, string(text)
}

// TestThePageKnowsWhatClientsDo looks at a client that writes and reads, and refuses what is no order.
func TestThePageKnowsWhatClientsDo(t *testing.T) {
	s := start(t, Options{})
	defer s.Discard()
	p := openPage(t, s)
	look := func() (v View) {
		code, text := ask(t, p, "GET", "/view", "")
		require.Equal(t, http.StatusOK, code, text)
		require.NoError(t, json.Unmarshal([]byte(text), &v))
		return v
	}
	before := look()
	require.Zero(t, before.Clusters[0].Now, "looking does not begin the session")
	require.Equal(t, s.Bootstrap(), before.Clusters[0].Bootstrap)

	c := dial(t, s.Addresses()[0])
	lead := dial(t, s.Addresses()[topic(c, "orders")])
	look()
	lead.ask(produce("orders", records(-1, 0, "a", "b", "c")))
	lead.ask(fetch("orders", 1))
	r := look().Results.Results[0]
	require.Equal(t, "3", r.Metrics["attempted"].Fixed(0))
	require.Equal(t, "orders-0", r.Picture.Streams[0].Name)
	require.Len(t, r.Picture.Replicas, 3)
	require.Len(t, r.Picture.Clients, 2, "who writes and reads is on both sides")
	require.Equal(t, "connected", r.Picture.Clients[0].Spans[0].State)
	read := r.Picture.Reads[0].Points
	require.Equal(t, "1", read[len(read)-1][1].Fixed(0))

	for body, want := range map[string]int{
		`{"system": "kafka", "do": "explode", "hosts": ["broker-1"]}`: http.StatusConflict,
		`{"system": "kafka", "do": "kill", "hosts": ["nobody"]}`:      http.StatusConflict,
		`{"system": "pulsar", "do": "kill", "hosts": ["broker-1"]}`:   http.StatusNotFound,
		`{`: http.StatusBadRequest,
	} {
		code, text := ask(t, p, "POST", "/order", body)
		require.Equal(t, want, code, text)
	}
	code, _ := ask(t, p, "GET", "/order", "")
	require.Equal(t, http.StatusMethodNotAllowed, code)
}

// TestAClickBreaksAndHeals goes through the page in a browser.
func TestAClickBreaksAndHeals(t *testing.T) {
	s := start(t, Options{})
	defer s.Discard()
	b := chromium.Open(t, openPage(t, s).URL(), 5*time.Minute)
	b.Do(`mqsimPlay.ready`)
	require.Contains(t, b.Do(`mqsimPlay.text()`), "Waiting for the first client")
	c := dial(t, s.Addresses()[0])
	topic(c, "orders")

	role := func(want string) {
		t.Helper()
		b.Do(`(async () => { while (!document.querySelector('[data-host="broker-2"]').getAttribute('aria-label').includes('` + want + `')) await new Promise(r => setTimeout(r, 50)); })()`)
	}
	b.Do(`document.querySelector('[data-host="broker-2"]').click()`)
	b.Do(`document.querySelector('#menu [data-action="kill"]').click()`)
	role("down")
	state, err := s.State()
	require.NoError(t, err)
	require.Equal(t, "kill broker-2", state.Faults[0].Name)
	b.Do(`(async () => { while (!mqsimPlay.text().includes('broker-2')) await new Promise(r => setTimeout(r, 50)); })()`)
	for _, width := range []int64{390, 1366, 1920} {
		b.Size(width, 800)
		require.Equal(t, "", b.Do(`(async () => { await new Promise(r => setTimeout(r, 300)); return mqsimPlay.overlaps().join('; '); })()`), width)
	}
	b.Do(`document.querySelector('#changes .back').click()`)
	role("follower")
	require.Equal(t, "", b.Do(`mqsimPlay.errors().join('; ')`))
	require.Empty(t, b.Foreign)
	require.Empty(t, b.Complaints)
}
