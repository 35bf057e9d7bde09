package serve

import (
	"context"
	"net"
	"os"
	"regexp"
	"slices"
	"syscall"
	"time"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/serve/internal/memconn"
	"github.com/mqsim/mqsim/sim"
)

// refusalDelay is how long a refused connection attempt takes. It lets virtual time advance under a client that
// retries without a pause.
const refusalDelay = time.Millisecond

// DialContext opens an in-memory connection to one of the cluster's addresses. Like a socket it is refused while the
// broker's process is down, and silent while the broker is paused, powered off or partitioned from the client.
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
	l, err := s.listeners[i], ctx.Err()
	if err == nil && l.refuses.Load() {
		time.Sleep(refusalDelay)
		err = os.NewSyscallError("connect", syscall.ECONNREFUSED)
	}
	if err != nil {
		return nil, &net.OpError{Op: "dial", Net: network, Addr: l.addr, Err: err}
	}
	near, far := memconn.Pipe(&net.TCPAddr{IP: l.addr.IP, Port: 32768 + int(s.lastConn.Load()%28000)}, l.addr)
	l.serve(far, client)
	return near, nil
}

var clientName = regexp.MustCompile(`^[a-zA-Z][a-zA-Z0-9._-]{0,59}$`)

// AddClient gives a client a host in the world before it connects, so that faults can name it. killed, if not nil, is
// called each time that a fault kills the client; it runs in the world's goroutine and must not block.
func (s *Server) AddClient(name string, killed func()) (err error) {
	if !clientName.MatchString(name) {
		return i18n.Errorf("%q is not a valid client name: use a letter followed by at most 59 letters, digits, '.', '_' and '-'", name)
	}
	between := s.Between(func(live *runner.Live) {
		if s.stage.reserved(name) {
			err = i18n.Errorf("%s is already the name of a server or a role", name)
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
