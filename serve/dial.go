package serve

import (
	"context"
	"net"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/serve/internal/memconn"
	"github.com/mqsim/mqsim/sim"
)

// refusalDelay is how long a refused connection attempt takes. It lets virtual time advance under a client that
// retries without a pause.
const refusalDelay = time.Millisecond

// DialContext opens an in-memory connection to one of the cluster's addresses. Like a socket it is refused while the
// broker's process is down, times out while its machine has no power or is partitioned from new clients, and is silent
// while the broker is paused.
func (s *Server) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	return s.DialAs(ctx, "", network, address)
}

// DialAs is DialContext for a client that was added with AddClient. The connection belongs to that client, whatever
// name it gives in the protocol.
func (s *Server) DialAs(ctx context.Context, client, network, address string) (net.Conn, error) {
	i := slices.IndexFunc(s.listeners, func(l *listener) bool { return l.addr.String() == address || s.head.address(l.number) == address })
	if i < 0 {
		return nil, &net.OpError{Op: "dial", Net: network, Err: &net.AddrError{Addr: address,
			Err: "not an address of the simulated cluster at " + s.Bootstrap()}}
	}
	l := s.listeners[i]
	if err := l.handshake(ctx, client); err != nil {
		return nil, &net.OpError{Op: "dial", Net: network, Addr: l.addr, Err: err}
	}
	near, far := memconn.Pipe(&net.TCPAddr{IP: l.addr.IP, Port: 32768 + int(s.lastConn.Load()%28000)}, l.addr)
	l.serve(far, client)
	return near, nil
}

// synRetries is Linux's tcp_syn_retries. The pauses double from one second, so a connection attempt fails after 127 s.
const synRetries = 6

// handshake waits until the machine accepts or refuses a connection.
func (l *listener) handshake(ctx context.Context, client string) error {
	for try := 0; ctx.Err() == nil && l.unreachable(client); try++ {
		select {
		case <-ctx.Done():
		case <-time.After(time.Second << try):
			if try == synRetries {
				return os.NewSyscallError("connect", syscall.ETIMEDOUT)
			}
		}
	}
	if ctx.Err() == nil && l.refuses.Load() {
		time.Sleep(refusalDelay)
		return os.NewSyscallError("connect", syscall.ECONNREFUSED)
	}
	return ctx.Err()
}

// unreachable reports whether a client's attempt to connect gets no response now. A client without a name is not known
// before its first request, so it counts as a new one.
func (l *listener) unreachable(client string) (dropped bool) {
	_ = l.s.Between(func(live *runner.Live) { // after the session, every attempt is refused
		w, door := live.World(), l.s.stage.gate.Doors()[l.number]
		server, class := door.Host, door.Port.Class
		if from := w.HostNamed(client); from != nil {
			dropped = !server.Up || w.Net.WouldDrop(from, server, class) || w.Net.WouldDrop(server, from, class)
		} else {
			dropped = !server.Up || live.Faults().CutsNewClients(server, class)
		}
	})
	return dropped
}

var clientName = lazyregexp.New(`^[a-zA-Z][a-zA-Z0-9._-]{0,59}$`)

// checkClientName returns an error unless faults could select a client by this name.
func (s *stage) checkClientName(name string) error {
	switch {
	case !clientName.MatchString(name):
		return i18n.Errorf("%q is not a valid client name: use a letter followed by at most 59 letters, digits, '.', '_' and '-'", name)
	case s.reserved(name):
		return i18n.Errorf("%s is already the name of a server or a role", name)
	}
	return nil
}

// AddClient gives a client a host in the world before it connects, so that faults can name it. killed, if not nil, is
// called each time that a fault kills the client; it runs in the world's goroutine and must not block.
func (s *Server) AddClient(name string, killed func()) (err error) {
	between := s.Between(func(live *runner.Live) {
		if err = s.stage.checkClientName(name); err != nil {
			return
		}
		s.putQuietly(input{kind: named, data: []byte(name)})
		live.World().OnEmit(func(e sim.DomainEvent) {
			if killed != nil && e.Kind == "process-died" && e.Host != nil && e.Host.Name == name {
				killed()
			}
		})
	})
	if between != nil {
		return between
	}
	return err
}

// OnStop lets a client of AddClient shut down gracefully. When a fault stops the client, shutDown is called in a
// goroutine of its own, and the client keeps its connections until that returns.
func (s *Server) OnStop(client string, shutDown func()) {
	s.putQuietly(input{kind: supervised, data: []byte(client), stop: func() {
		go func() {
			shutDown()
			s.put(input{kind: exited, data: []byte(client)})
		}()
	}})
}
