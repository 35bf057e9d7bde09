package play

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/localserver"
)

// serve starts a server on a free port until the test ends.
func serve(t *testing.T) *Server {
	l, err := localserver.Listen(0)
	require.NoError(t, err)
	s := NewServer(New(), l)
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- s.Serve(ctx, l) }()
	t.Cleanup(func() {
		stop()
		select {
		case err := <-ended:
			require.NoError(t, err)
		case <-time.After(5 * time.Second):
			t.Error("the server does not end")
		}
	})
	return s
}

func get(t *testing.T, c *http.Client, r *http.Request) (int, string, http.Header) {
	t.Helper()
	answer, err := c.Do(r)
	require.NoError(t, err)
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(answer.Body)
	require.NoError(t, err)
	return answer.StatusCode, string(text), answer.Header
}

func request(t *testing.T, method, url, body string, header ...string) *http.Request {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	require.NoError(t, err)
	for i := 0; i+1 < len(header); i += 2 {
		if header[i] == "Host" {
			r.Host = header[i+1]
		} else {
			r.Header.Set(header[i], header[i+1])
		}
	}
	return r
}

// The printed address opens the page; without its token, from another site, or by another name of this address nothing is answered.
func TestServerIsForItsPageOnly(t *testing.T) {
	s := serve(t)
	base := "http://127.0.0.1:" + s.Port
	plain := &http.Client{}
	for why, r := range map[string]*http.Request{
		"no token":            request(t, "GET", base+"/", ""),
		"a wrong one":         request(t, "GET", base+"/?token=x", ""),
		"no token for a file": request(t, "GET", base+"/main.js", ""),
		"a name bound to it":  request(t, "GET", base+"/catalogue", "", "Host", "evil.example:"+s.Port, localserver.TokenHeader, s.Token),
		"another port":        request(t, "GET", base+"/catalogue", "", "Host", "127.0.0.1:1", localserver.TokenHeader, s.Token),
		"another site": request(t, "POST", base+"/play", "{}", "Origin", "http://evil.example",
			localserver.TokenHeader, s.Token, "Content-Type", "application/json"),
		"a sandboxed page":       request(t, "POST", base+"/play", "{}", "Origin", "null", localserver.TokenHeader, s.Token, "Content-Type", "application/json"),
		"the learner's state":    request(t, "GET", base+"/state", ""),
		"a change of it":         request(t, "POST", base+"/remember", "{}", "Content-Type", "application/json"),
		"the token elsewhere":    request(t, "GET", base+"/catalogue?token="+s.Token, ""),
		"the token and a method": request(t, "POST", base+"/?token="+s.Token, ""),
	} {
		code, text, h := get(t, plain, r)
		require.Equal(t, http.StatusForbidden, code, why)
		require.NotContains(t, text, "scenario", why)
		require.NotEmpty(t, h.Get("Content-Security-Policy"))
	}
	jar, err := cookiejar.New(nil)
	require.NoError(t, err)
	browser := &http.Client{Jar: jar}
	code, text, h := get(t, browser, request(t, "GET", s.URL(), ""))
	require.Equal(t, http.StatusOK, code)
	require.Contains(t, text, "main.js")
	require.Equal(t, "no-store", h.Get("Cache-Control"))
	for _, file := range []string{"main.js", "style.css"} {
		code, _, _ = get(t, browser, request(t, "GET", base+"/"+file, ""))
		require.Equal(t, http.StatusOK, code, file)
	}
	for path, want := range map[string]int{"/../server.go": http.StatusNotFound, "/etc/passwd": http.StatusNotFound, "/play": http.StatusMethodNotAllowed} {
		code, _, _ = get(t, browser, request(t, "GET", base+path, ""))
		require.Equal(t, want, code, path)
	}
}

func TestAnOldBookmarkIsToldWhatToDo(t *testing.T) {
	s := serve(t)
	for lang, want := range map[string]string{"en-GB": "each time it starts. Open the full address that it printed", "zh-CN,en": "终端"} {
		code, text, _ := get(t, &http.Client{}, request(t, "GET", "http://127.0.0.1:"+s.Port+"/?token=yesterday", "", "Accept-Language", lang))
		require.Equal(t, http.StatusForbidden, code)
		require.Contains(t, text, want)
		require.NotContains(t, text, s.Token)
	}
}

func TestARefusedRequestChangesNoProgress(t *testing.T) {
	s := serve(t)
	const change = `{"finished": ["lesson-1"], "item": "M11"`
	for _, path := range []string{"/remember", "/practice"} {
		for body, want := range map[string]int{
			change: http.StatusBadRequest,
			change + `, "preferences": 1, "known": 1}`:     http.StatusBadRequest,
			change + strings.Repeat(" ", maxRequest) + "}": http.StatusRequestEntityTooLarge,
		} {
			r := request(t, "POST", "http://127.0.0.1:"+s.Port+path, body, localserver.TokenHeader, s.Token, "Content-Type", "application/json")
			code, _, _ := get(t, &http.Client{}, r)
			require.Equal(t, want, code, path)
		}
	}
	state, _ := s.Learner.Update()
	require.Zero(t, state)
}

func TestServerAndStaticSiteHaveTheGlossary(t *testing.T) {
	s := serve(t)
	code, text, _ := get(t, &http.Client{}, request(t, "GET", "http://127.0.0.1:"+s.Port+"/glossary.json", "", localserver.TokenHeader, s.Token))
	require.Equal(t, http.StatusOK, code)
	require.Contains(t, text, `"ISR"`)

	files := map[string][]byte{}
	require.NoError(t, pageInto(files))
	require.Equal(t, text, string(files["glossary.json"]))
}

func TestServerPlays(t *testing.T) {
	s := serve(t)
	base := "http://127.0.0.1:" + s.Port
	c := &http.Client{}
	code, text, _ := get(t, c, request(t, "GET", base+"/catalogue", "", localserver.TokenHeader, s.Token))
	require.Equal(t, http.StatusOK, code)
	var list Catalogue
	require.NoError(t, json.Unmarshal([]byte(text), &list))
	require.Greater(t, len(list.Scenarios), 50)

	post := func(body, kind string) (int, string) {
		code, text, _ := get(t, c, request(t, "POST", base+"/play", body, localserver.TokenHeader, s.Token, "Content-Type", kind))
		return code, text
	}
	code, text = post(`{"v": 1, "scenario": "free-rabbitmq", "preview": true}`, "application/json")
	require.Equal(t, http.StatusOK, code)
	require.Contains(t, text, `"picture"`)
	for body, want := range map[string]int{"{": http.StatusBadRequest, `{"scenario": 5}`: http.StatusBadRequest, strings.Repeat(" ", maxRequest+1): http.StatusRequestEntityTooLarge, "{}": http.StatusOK} {
		code, _ = post(body, "application/json")
		require.Equal(t, want, code)
	}
	code, _ = post("{}", "text/plain")
	require.Equal(t, http.StatusUnsupportedMediaType, code, "a form of another site can send that")
}

// A page's newest request ends its older ones, and no other page's.
func TestNewerRequestEndsOlder(t *testing.T) {
	s := serve(t)
	long := `{"v": 1, "scenario": "free-kafka", "edits": [{"set": {"key": "duration", "value": "30m"}}, {"set": {"key": "workload.producerRate", "value": 1000}}, {"set": {"key": "workload.messageSize", "value": "100B"}}]}`
	ask := func(page, body string) (int, string) {
		code, text, _ := get(t, &http.Client{}, request(t, "POST", "http://127.0.0.1:"+s.Port+"/play", body,
			localserver.TokenHeader, s.Token, "Content-Type", "application/json", pageHeader, page))
		return code, text
	}
	older := make(chan int)
	go func() {
		code, _ := ask("one", long)
		older <- code
	}()
	require.Eventually(t, func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.pages["one/play"] != nil
	}, 5*time.Second, time.Millisecond)
	code, _ := ask("two", `{"v": 1, "scenario": "free-rabbitmq", "preview": true}`)
	require.Equal(t, http.StatusOK, code)
	select {
	case <-older:
		t.Fatal("another page's request ended it, or it was too short for this test")
	default:
	}
	code, _ = ask("one", `{"v": 1, "scenario": "free-rabbitmq", "preview": true}`)
	require.Equal(t, http.StatusOK, code)
	require.Equal(t, http.StatusConflict, <-older)
	require.Empty(t, s.pages)
}
