package serve

import (
	"bufio"
	"errors"
	"io"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

const (
	// maxConns limits the open connections, maxWaiting the bytes of requests that the world has not taken yet.
	maxConns   = 10_000
	maxWaiting = 1 << 30
	// maxUnread is how much a client may leave unread before its connection is closed.
	maxUnread = 128 << 20
)

// listener is the address of one server. It refuses connections while the simulated host would.
type listener struct {
	s       *Server
	number  int
	worker  string // whose port it is; "" if it is for all clients
	addr    *net.TCPAddr
	refuses atomic.Bool
	taken   bool         // another program has taken the port at some time
	hold    io.Closer    // reserves the port while the socket is closed
	socket  net.Listener // nil while it refuses, and for a virtual cluster
}

// listen opens the address of a server.
func (s *Server) listen(number int) (*listener, error) {
	l := &listener{s: s, number: number, addr: &net.TCPAddr{IP: parseIP(s.opt.IP)}}
	if s.opt.Port > 0 {
		l.addr.Port = s.opt.Port + number
	}
	if s.opt.Virtual {
		return l, nil
	}
	if n := len(s.stage.gate.Doors()); s.opt.Port+n-1 > maxPort {
		return l, i18n.Errorf("--port %s: the %d servers need consecutive ports, and the highest is 65535", strconv.Itoa(s.opt.Port), n)
	}
	err := l.open()
	if errors.Is(err, syscall.EADDRINUSE) {
		err = i18n.Errorf("%w; choose another --port, or --port 0 for free ports", err)
	}
	return l, err
}

// open binds the port for the first time.
func (l *listener) open() error {
	if err := l.bind(); err != nil {
		return err
	}
	l.addr.Port = l.socket.Addr().(*net.TCPAddr).Port
	return nil
}

func (l *listener) bind() (err error) {
	if l.socket, err = net.Listen("tcp", l.addr.String()); err == nil {
		go l.accept(l.socket)
	}
	return err
}

// set makes the listener accept or refuse connections.
func (l *listener) set(open bool) {
	l.refuses.Store(!open)
	switch {
	case l.s.opt.Virtual || open == (l.socket != nil):
	case open:
		l.release()
		if err := l.bind(); err != nil && !l.taken { // every step tries again
			l.taken = true
			l.s.enter(&input{kind: portLost, conn: uint32(l.number), data: []byte(err.Error())})
		}
	default:
		_ = l.socket.Close()                              // it stops listening even if this fails
		l.socket, l.hold = nil, holdPort(l.addr.String()) // only now, because a port on which a socket listens cannot be bound
	}
}

func (l *listener) close() {
	l.set(false)
	l.release()
}

func (l *listener) release() {
	if l.hold != nil {
		_ = l.hold.Close() // nothing was written to it
		l.hold = nil
	}
}

func (l *listener) accept(socket net.Listener) {
	for {
		c, err := socket.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil: // probably out of file descriptors, until others are closed
			time.Sleep(10 * time.Millisecond)
		default:
			l.serve(c, l.worker)
		}
	}
}

// serve passes a new connection to the world. client names its client if the protocol is not to decide that.
func (l *listener) serve(c net.Conn, client string) {
	s := l.s
	if s.open.Add(1) > maxConns {
		s.open.Add(-1)
		s.logf("more than %d connections are open, so new ones are closed", maxConns)
		_ = c.Close()
		return
	}
	if s.opt.TLS != nil {
		c = s.opt.TLS.server(c, s.logf)
	}
	p := &peer{s: s, c: c, in: bufio.NewReader(c), id: s.lastConn.Add(1)}
	p.more.L = &p.mu
	if !s.post(func() { // a health check connects too, so only a request begins the session
		s.peers.Store(p.id, p)
		s.addQuietly(input{kind: opened, conn: p.id, n: int64(l.number)})
		if client != "" {
			s.addQuietly(input{kind: named, conn: p.id, data: []byte(client)})
		}
	}) {
		_ = c.Close()
		return
	}
	go p.read()
	go p.write()
}

// peer is the server side of a client connection.
type peer struct {
	s  *Server
	c  net.Conn
	in *bufio.Reader
	id uint32

	mu     sync.Mutex
	more   sync.Cond
	queue  [][]byte
	unread int
	held   bool // nothing is read from the client
	over   bool
}

// read hands frames to the world until the connection ends.
func (p *peer) read() {
	defer p.gone()
	framing := &p.s.stage.proto.framing
	head := make([]byte, framing.Head)
	for {
		p.wait()
		if _, err := io.ReadFull(p.in, head); err != nil {
			return
		}
		rest, keep, err := framing.Rest(head)
		if err != nil {
			p.s.logf("a client connection was closed: %v", err)
			return
		}
		b, ok := p.frame(head[len(head)-keep:], rest)
		if !ok {
			return
		}
		p.s.requested.Store(true)
		p.s.put(input{kind: frame, conn: p.id, data: b})
	}
}

// frame reads the rest of a frame that begins with head. Memory follows what has come, so that an announcement costs nothing.
func (p *peer) frame(head []byte, rest int) ([]byte, bool) {
	n := len(head) + rest
	b := append(make([]byte, 0, min(n, 64<<10)), head...)
	p.s.waiting.Add(int64(len(head)))
	for len(b) < n {
		from := len(b)
		if from == cap(b) {
			b = append(make([]byte, 0, min(n, 2*cap(b))), b...)
		}
		b = b[:min(n, cap(b))]
		m, err := io.ReadAtLeast(p.in, b[from:], 1)
		b = b[:from+m]
		if waiting := p.s.waiting.Add(int64(m)); err != nil || waiting > maxWaiting {
			if err == nil {
				p.s.logf("a client connection was closed: %d MiB of requests are already queued", waiting>>20)
			}
			p.s.waiting.Add(int64(-len(b)))
			return nil, false
		}
	}
	return b, true
}

// gone is the end of a connection, whoever ended it.
func (p *peer) gone() {
	if _, here := p.s.peers.LoadAndDelete(p.id); here {
		p.s.open.Add(-1)
		p.end()
		p.s.putClosed(p.id)
	}
}

// end closes the socket once everything is written.
func (p *peer) end() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.over = true
	p.more.Broadcast()
}

// abort is end for a session that is over: a client that does not read is not waited for.
func (p *peer) abort() {
	_ = p.c.SetWriteDeadline(time.Now().Add(time.Second)) // it fails only if the connection is closed
	p.end()
}

// hold leaves in the socket what the client sends from now on.
func (p *peer) hold(on bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.held = on
	p.more.Broadcast()
}

// wait returns when the client may be read.
func (p *peer) wait() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for p.held && !p.over {
		p.more.Wait()
	}
}

// send queues an answer. It never blocks: a client that does not read is hung up on.
func (p *peer) send(b []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.over {
		return
	}
	p.unread += len(b)
	if p.unread > maxUnread {
		p.s.logf("a client connection was closed: it left %d MiB of responses unread", maxUnread>>20)
		p.queue, p.over = nil, true
		_ = p.c.Close()
	} else {
		p.queue = append(p.queue, b)
	}
	p.more.Broadcast()
}

func (p *peer) write() {
	defer p.c.Close() //nolint:errcheck // nothing is left to say to the client
	for {
		p.mu.Lock()
		for len(p.queue) == 0 && !p.over {
			p.more.Wait()
		}
		next := net.Buffers(p.queue)
		p.queue = nil
		p.mu.Unlock()
		if len(next) == 0 {
			return
		}
		n, err := next.WriteTo(p.c)
		if err != nil {
			return
		}
		p.mu.Lock()
		p.unread -= int(n)
		p.mu.Unlock()
	}
}

// counters of sockets.
type counters struct {
	open      atomic.Int64
	waiting   atomic.Int64
	lastConn  atomic.Uint32
	requested atomic.Bool
}
