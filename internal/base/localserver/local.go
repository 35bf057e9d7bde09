// Package localserver serves a page to this machine alone: its address holds a token, without which nothing is answered.
package localserver

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

const (
	drainTime = 500 * time.Millisecond
	// TokenHeader is for programs; a browser has the cookie.
	TokenHeader = "X-Mqsim-Token"
)

// Site answers requests that come from this machine's own page. Another site that a browser has open, also one whose name was
// bound to this address, has neither the host's name nor the token.
type Site struct {
	Port, Token string
	inner       http.Handler
}

// Listen opens a loopback port; 0 takes a free one.
func Listen(port int) (net.Listener, error) {
	return net.Listen("tcp", net.JoinHostPort("127.0.0.1", fmt.Sprint(port)))
}

// New makes the site of a listener of Listen, behind which inner answers.
func New(l net.Listener, inner http.Handler) *Site {
	_, port, err := net.SplitHostPort(l.Addr().String())
	if err != nil {
		panic(err) // of a TCP listener
	}
	return &Site{Port: port, Token: rand.Text(), inner: inner}
}

// URL is the address to open. It holds the token.
func (s *Site) URL() string { return "http://127.0.0.1:" + s.Port + "/?token=" + s.Token }

// Serve answers until ctx ends, and then lets go within a moment.
func (s *Site) Serve(ctx context.Context, l net.Listener) error {
	server := &http.Server{Handler: s, ReadHeaderTimeout: 10 * time.Second, ReadTimeout: time.Minute, IdleTimeout: 2 * time.Minute,
		MaxHeaderBytes: 64 << 10, BaseContext: func(net.Listener) context.Context { return ctx }}
	defer context.AfterFunc(ctx, func() {
		soon, stop := context.WithTimeout(context.Background(), drainTime)
		defer stop()
		if server.Shutdown(soon) != nil {
			_ = server.Close()
		}
	})()
	if err := server.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// ServeHTTP lets the page's own requests through.
func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cache-Control", "no-store")
	if !s.own(r.Host) || (r.Header.Get("Origin") != "" && !s.own(strings.TrimPrefix(r.Header.Get("Origin"), "http://"))) {
		http.Error(w, "this server accepts requests only from its own page on this machine", http.StatusForbidden)
		return
	}
	if given := r.URL.Query().Get("token"); given != "" && r.URL.Path == "/" && r.Method == http.MethodGet && s.knows(given) {
		http.SetCookie(w, &http.Cookie{Name: s.cookie(), Value: s.Token, Path: "/", HttpOnly: true, SameSite: http.SameSiteStrictMode})
		q := r.URL.Query()
		q.Del("token")
		to := "/"
		if len(q) > 0 {
			to += "?" + q.Encode()
		}
		http.Redirect(w, r, to, http.StatusSeeOther)
		return
	}
	given := r.Header.Get(TokenHeader)
	if c, err := r.Cookie(s.cookie()); err == nil && given == "" {
		given = c.Value
	}
	if !s.knows(given) {
		http.Error(w, explainToken(r), http.StatusForbidden)
		return
	}
	s.inner.ServeHTTP(w, r)
}

// explainToken tells the visitor of an old bookmark what to do, in the browser's language.
func explainToken(r *http.Request) string {
	advice := i18n.T("This address is incomplete or out of date: mqsim makes a new one each time it starts. " +
		"Open the full address that it printed in the terminal, including the token.")
	if strings.HasPrefix(r.Header.Get("Accept-Language"), "zh") {
		return advice.In("zh")
	}
	return advice.En
}

// own says whether a host is this server.
func (s *Site) own(host string) bool {
	return host == "127.0.0.1:"+s.Port || host == "localhost:"+s.Port
}

func (s *Site) knows(token string) bool {
	return subtle.ConstantTimeCompare([]byte(token), []byte(s.Token)) == 1
}

// cookie is its name. Cookies are for all ports of a host, and several servers may run.
func (s *Site) cookie() string { return "mqsim-play-" + s.Port }

// Allow says whether a request has the method that its path takes, and answers if not: all but one path are read.
func Allow(w http.ResponseWriter, r *http.Request, post string) bool {
	method := http.MethodGet
	if r.URL.Path == post {
		method = http.MethodPost
	}
	if r.Method == method || (r.Method == http.MethodHead && method == http.MethodGet) {
		return true
	}
	w.Header().Set("Allow", method)
	http.Error(w, "the method must be "+method, http.StatusMethodNotAllowed)
	return false
}

// Read reads a request in JSON of at most so many bytes, and answers if it is none. A form of another site cannot send that.
func Read(w http.ResponseWriter, r *http.Request, most int64, request any) bool {
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") {
		http.Error(w, "the content type must be application/json", http.StatusUnsupportedMediaType)
		return false
	}
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, most))
	if err != nil {
		http.Error(w, fmt.Sprintf("the request body is limited to %d bytes", most), http.StatusRequestEntityTooLarge)
		return false
	}
	if err := json.Unmarshal(text, request); err != nil {
		http.Error(w, "invalid request: "+err.Error(), http.StatusBadRequest)
		return false
	}
	return true
}

// Reply writes JSON. An error means that nobody listens any more.
func Reply(w http.ResponseWriter, r *http.Request, v any) {
	text, err := json.Marshal(v)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	if r.Method != http.MethodHead {
		_, _ = w.Write(text)
	}
}
