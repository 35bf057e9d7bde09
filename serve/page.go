package serve

import (
	"context"
	"net"
	"net/http"
	"sync"

	"github.com/mqsim/mqsim/internal/base/localserver"
	"github.com/mqsim/mqsim/internal/explain/playback"
	"github.com/mqsim/mqsim/report/page"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/serve/gateway"
)

// Page shows served clusters in a browser of this machine, side by side and live, and lets clicks break and heal them. As long
// as nobody has it open, nobody looks at the clusters.
type Page struct {
	site    *localserver.Site
	servers []*Server
	films   []*runner.Film
	mu      sync.Mutex // one look at a time
	stop    context.CancelFunc
	over    chan struct{}
}

// OpenPage opens the page at a free port of the loopback address.
func OpenPage(servers ...*Server) (*Page, error) {
	l, err := localserver.Listen(0)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(context.Background())
	p := &Page{servers: servers, films: make([]*runner.Film, len(servers)), stop: stop, over: make(chan struct{})}
	p.site = localserver.New(l, http.HandlerFunc(p.route))
	go p.serve(ctx, l)
	return p, nil
}

func (p *Page) serve(ctx context.Context, l net.Listener) {
	defer close(p.over)
	if err := p.site.Serve(ctx, l); err != nil {
		p.servers[0].logf("the web UI is no longer available: %v", err)
	}
}

// URL is the address to open. It holds a token.
func (p *Page) URL() string { return p.site.URL() }

// Close ends the page.
func (p *Page) Close() {
	p.stop()
	<-p.over
}

// View is what the page shows.
type View struct {
	Clusters []Scene `json:"clusters"`
	// Results is a result file with one result and its picture for each cluster. Its window is the time that the page shows.
	Results *result.File `json:"results"`
}

// Scene is a cluster beside its picture.
type Scene struct {
	System    string `json:"system"`
	Bootstrap string `json:"bootstrap"`
	State
}

// Click is an order from the page.
type Click struct {
	System string `json:"system"`
	Command
}

func (p *Page) route(w http.ResponseWriter, r *http.Request) {
	if !localserver.Allow(w, r, "/order") {
		return
	}
	switch r.URL.Path {
	case "/":
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write([]byte(page.Live())) // who asked may have gone
	case "/orders":
		localserver.Reply(w, r, Orders())
	case "/view":
		v, err := p.look()
		if err != nil {
			refuse(w, r, http.StatusGone, err)
			return
		}
		localserver.Reply(w, r, v)
	case "/order":
		p.order(w, r)
	default:
		http.FileServerFS(page.Files()).ServeHTTP(w, r)
	}
}

func (p *Page) order(w http.ResponseWriter, r *http.Request) {
	var c Click
	if !localserver.Read(w, r, 1<<16, &c) {
		return
	}
	for _, s := range p.servers {
		if s.head.System == c.System {
			if err := s.Order(c.Command); err != nil {
				refuse(w, r, http.StatusConflict, err)
				return
			}
			localserver.Reply(w, r, struct{}{})
			return
		}
	}
	refuse(w, r, http.StatusNotFound, notServed(c.System))
}

// look takes one more look at all clusters.
func (p *Page) look() (*View, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	v := &View{Results: &result.File{Schema: result.Schema, Version: result.Version, Session: "-"}}
	for i, s := range p.servers {
		scene := Scene{System: s.head.System, Bootstrap: s.Bootstrap()}
		err := s.Between(func(live *runner.Live) {
			scene.State = s.stage.state()
			if p.films[i] == nil {
				p.films[i] = live.Film()
			}
			if p.films[i] != nil {
				v.Results.Results = append(v.Results.Results, p.films[i].Look(audience{s.stage.gate}))
			}
		})
		if err != nil {
			return nil, err
		}
		v.Clusters = append(v.Clusters, scene)
	}
	return v, nil
}

// audience is what a gateway knows of its clients, as a film asks for it.
type audience struct{ gateway.Gateway }

func (a audience) Counts(tenth int64) (due, acked, rejected, unknown int64) {
	if g, ok := a.Gateway.(gateway.Watched); ok {
		c := g.Counts(tenth)
		return c.Due, c.Acked, c.Rejected, c.Unknown
	}
	return 0, 0, 0, 0
}

func (a audience) Clients(visit func(playback.ExternalClient)) {
	if g, ok := a.Gateway.(gateway.Watched); ok {
		g.Work(func(w gateway.Work) {
			visit(playback.ExternalClient{Host: w.Client.Host, Writes: w.Writes, Here: w.Client.Here(), Stream: w.Stream, Group: w.Group, Waits: w.Waits})
		})
	}
}

func (a audience) Reads(visit func(group string, stream int, partition int32, next int64)) {
	if g, ok := a.Gateway.(gateway.Watched); ok {
		g.Positions(func(p gateway.Position) { visit(p.Group, p.Stream, p.Partition, p.Next) })
	}
}
