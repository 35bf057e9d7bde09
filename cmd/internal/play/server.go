//go:build !js

package play

import (
	"context"
	"net"
	"net/http"
	"slices"
	"sync"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/localserver"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/learnstate"
	"github.com/mqsim/mqsim/internal/study/practice"
	"github.com/mqsim/mqsim/report/page"
)

const (
	maxRequest  = 2 << 20        // bytes; a scenario has at most 1 MiB
	maxTogether = 2              // plays at the same time
	pageHeader  = "X-Mqsim-Page" // which page asks: its newest request ends its older ones
)

// Server serves the page and its engine to this machine alone.
type Server struct {
	*localserver.Site
	// Learner keeps the progress and the preferences; in memory, unless the caller replaces it before Serve.
	Learner *learnstate.Store

	engine *Engine
	slots  chan struct{}

	mu    sync.Mutex
	pages map[string]*asking // what is being played, by page
}

// asking is a request that is being played.
type asking struct{ cancel context.CancelFunc }

// NewServer makes a server for a listener of localserver.Listen.
func NewServer(e *Engine, l net.Listener) *Server {
	s := &Server{Learner: new(learnstate.Store), engine: e, slots: make(chan struct{}, maxTogether), pages: map[string]*asking{}}
	go libraryPlayables() // the first picture waits for the catalogue, so read it while the browser starts
	s.Site = localserver.New(l, http.HandlerFunc(s.route))
	return s
}

func (s *Server) route(w http.ResponseWriter, r *http.Request) {
	post := "/play"
	if slices.Contains([]string{"/seeds", "/practice", "/remember"}, r.URL.Path) {
		post = r.URL.Path
	}
	if !localserver.Allow(w, r, post) {
		return
	}
	switch r.URL.Path {
	case "/catalogue":
		localserver.Reply(w, r, s.engine.Catalogue())
	case "/revision":
		_, revision := s.engine.own.current()
		localserver.Reply(w, r, revision)
	case "/cards":
		localserver.Reply(w, r, practice.Cards(r.URL.Query().Get("broker")))
	case "/explain":
		localserver.Reply(w, r, practice.Explain(r.URL.Query().Get("q"), r.URL.Query().Get("broker")))
	case "/practice":
		var request practice.Request
		if localserver.Read(w, r, maxRequest, &request) {
			state, problem := s.Learner.Update(request.Apply)
			localserver.Reply(w, r, learnerReply{practice.NewStep(state), problem})
		}
	case "/remember":
		var change practice.Change
		if localserver.Read(w, r, maxRequest, &change) {
			s.replyState(w, r, change.Apply)
		}
	case "/state":
		s.replyState(w, r)
	case "/questions":
		localserver.Reply(w, r, Questions())
	case "/glossary.json":
		localserver.Reply(w, r, study.Terms())
	case "/search":
		localserver.Reply(w, r, Search(r.URL.Query().Get("q")))
	case "/play":
		s.run(w, r, func(ctx context.Context, request *Request) (any, error) { return s.engine.Play(ctx, request) })
	case "/seeds":
		s.run(w, r, func(ctx context.Context, request *Request) (any, error) { return s.engine.Seeds(ctx, request) })
	default:
		http.FileServerFS(page.Files()).ServeHTTP(w, r)
	}
}

// learnerReply has the learner's state, and says why it is not saved, if so. Only practice fills in the rest of the step.
type learnerReply struct {
	practice.Step
	Unsaved i18n.Text `json:"unsaved,omitzero"`
}

// replyState applies changes to the learner's state, and responds with it.
func (s *Server) replyState(w http.ResponseWriter, r *http.Request, changes ...func(*practice.State)) {
	state, problem := s.Learner.Update(changes...)
	localserver.Reply(w, r, learnerReply{practice.Step{State: state}, problem})
}

// run answers a request that has to be simulated.
func (s *Server) run(w http.ResponseWriter, r *http.Request, simulate func(context.Context, *Request) (any, error)) {
	var request Request
	if !localserver.Read(w, r, maxRequest, &request) {
		return
	}
	who := r.Header.Get(pageHeader)
	if who != "" {
		who += r.URL.Path // a page asks for a fix and for other seeds at the same time
	}
	if who != "" && request.Follow != nil {
		who += "/follow"
	}
	if who != "" && request.Judge {
		who += "/judge"
	}
	ctx, done := s.instead(r.Context(), who)
	defer done()
	select {
	case s.slots <- struct{}{}:
		defer func() { <-s.slots }()
	case <-ctx.Done():
	}
	answer, err := simulate(ctx, &request)
	switch {
	case ctx.Err() != nil:
		http.Error(w, "superseded by a newer request", http.StatusConflict)
	case err != nil:
		http.Error(w, err.Error(), http.StatusInternalServerError)
	default:
		localserver.Reply(w, r, answer)
	}
}

// instead ends what the same page asked before; done forgets the request.
func (s *Server) instead(parent context.Context, who string) (ctx context.Context, done func()) {
	ctx, cancel := context.WithCancel(parent)
	if who == "" {
		return ctx, cancel
	}
	mine := &asking{cancel}
	s.mu.Lock()
	defer s.mu.Unlock()
	if old := s.pages[who]; old != nil {
		old.cancel()
	}
	s.pages[who] = mine
	return ctx, func() {
		cancel()
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.pages[who] == mine {
			delete(s.pages, who)
		}
	}
}
