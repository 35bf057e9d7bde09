package serve

import (
	"cmp"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/runner"
)

// control is the HTTP endpoint that injects faults. Requests must carry its token.
type control struct {
	url, token string
	server     *http.Server
}

func (s *Server) openControl() (*control, error) {
	ln, url, err := s.listenControl()
	if err != nil {
		return nil, &runner.InputError{Err: err}
	}
	c := &control{url: url, token: cmp.Or(s.opt.Token, rand.Text())}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /fault", s.postFault)
	mux.HandleFunc("GET /state", s.getState)
	guarded := func(w http.ResponseWriter, r *http.Request) {
		if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+c.token)) != 1 {
			refuse(w, r, http.StatusForbidden, i18n.Errorf("the token is incorrect"))
			return
		}
		mux.ServeHTTP(w, r)
	}
	c.server = &http.Server{ReadHeaderTimeout: 5 * time.Second, Handler: http.HandlerFunc(guarded)}
	go func() {
		if err := c.server.Serve(ln); !errors.Is(err, http.ErrServerClosed) {
			s.logf("the control endpoint is no longer available: %v", err)
		}
	}()
	return c, nil
}

func (c *control) close() { _ = c.server.Close() }

func (s *Server) postFault(w http.ResponseWriter, r *http.Request) {
	var c Command
	body := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<16))
	body.DisallowUnknownFields()
	if err := body.Decode(&c); err != nil {
		refuse(w, r, http.StatusBadRequest, i18n.Errorf("expected a JSON object with the keys `do`, `hosts` and `with`: %w", err))
		return
	}
	err := s.Order(c)
	switch _, malformed := errors.AsType[*runner.InputError](err); {
	case malformed:
		refuse(w, r, http.StatusBadRequest, err)
	case err != nil:
		refuse(w, r, http.StatusConflict, err)
	default:
		s.getState(w, r)
	}
}

func (s *Server) getState(w http.ResponseWriter, r *http.Request) {
	state, err := s.State()
	if err != nil {
		refuse(w, r, http.StatusGone, err)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(state) // the client may be gone
}

// bilingual is the media type by which 'mqsim fault' asks for errors in both languages.
const bilingual = "application/vnd.mqsim.text+json"

// refuse responds with an error: as plain text in the language of the request, or in both languages.
func refuse(w http.ResponseWriter, r *http.Request, status int, err error) {
	text := i18n.ErrorText(err)
	switch {
	case r.Header.Get("Accept") == bilingual:
		w.Header().Set("Content-Type", bilingual)
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(text) // the client may be gone
	case strings.HasPrefix(r.Header.Get("Accept-Language"), "zh"):
		http.Error(w, text.In("zh"), status)
	default:
		http.Error(w, text.En, status)
	}
}

// refusal is the error that refuse has written.
func refusal(status int, body []byte) error {
	var text i18n.Text
	if json.Unmarshal(body, &text) != nil {
		text = i18n.Raw(strings.TrimSpace(string(body)))
	}
	if status == http.StatusBadRequest {
		return &runner.InputError{Err: textError{text}}
	}
	return textError{text}
}

// textError is an error whose message is already translated.
type textError struct{ text i18n.Text }

func (e textError) Error() string   { return e.text.En }
func (e textError) Text() i18n.Text { return e.text }
