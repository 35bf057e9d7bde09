package serve

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/result"
)

func TestAdvertisedAddresses(t *testing.T) {
	opt := Options{Brokers: 2, Virtual: true, IP: "0.0.0.0", Advertise: "2001:db8::1", AdvertisedPort: 65534}
	s, err := Start(opt)
	require.NoError(t, err)
	defer s.Discard()
	require.Equal(t, "[2001:db8::1]:65534,[2001:db8::1]:65535", s.Bootstrap())

	opt.Brokers = 3
	_, err = Start(opt)
	require.ErrorContains(t, err, "cannot advertise port 65536")
}

func TestOnlyControlExposesFaults(t *testing.T) {
	opt := Options{IP: "192.0.2.1"}
	require.NoError(t, opt.completeAddresses())
	require.Equal(t, loopback, opt.ControlIP)
}

func TestAProbeDoesNotStartTheClock(t *testing.T) {
	virtual(t, Options{}, func(s *Server, connect func() *client) {
		require.NoError(t, connect().c.Close())
		c := connect()
		time.Sleep(time.Minute)
		state, err := s.State()
		require.NoError(t, err)
		require.Zero(t, state.Now)
		require.False(t, s.Connected())

		c.write(1)
		state, err = s.State()
		require.NoError(t, err)
		require.Len(t, state.Clients, 1)
		require.True(t, s.Connected())
	})
}

func TestCertificateNamesTheAdvertisedHost(t *testing.T) {
	certificate, err := NewCertificate("broker.test")
	require.NoError(t, err)
	s, err := Start(Options{Brokers: 1, Advertise: "broker.test", TLS: certificate})
	require.NoError(t, err)
	defer s.Discard()
	_, port, err := net.SplitHostPort(s.Bootstrap())
	require.NoError(t, err)
	roots := x509.NewCertPool()
	require.True(t, roots.AppendCertsFromPEM(certificate.Authority))
	conn, err := tls.Dial("tcp", "127.0.0.1:"+port, &tls.Config{RootCAs: roots, ServerName: "broker.test"})
	require.NoError(t, err)
	require.NoError(t, conn.Close())
}

// Otherwise a cluster that starts meanwhile could get the port, and with it this one's clients.
func TestAKilledBrokerKeepsItsPort(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the rules for binding a port differ")
	}
	s, err := Start(Options{Brokers: 1})
	require.NoError(t, err)
	defer s.Discard()
	require.NoError(t, s.Order(Command{Do: "kill", Hosts: []string{"broker-1"}}))
	address, err := net.ResolveTCPAddr("tcp", s.Bootstrap())
	require.NoError(t, err)
	_, err = net.DialTCP("tcp", address, address)
	require.ErrorContains(t, err, "bind: address already in use")
}

func TestALostPortIsNotedOnceAndMakesTheReportInvalid(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the rules for binding a port differ")
	}
	record, err := os.Create(filepath.Join(t.TempDir(), "session"))
	require.NoError(t, err)
	notes := make(chan string, 1000)
	s, err := Start(Options{Brokers: 3, Set: quick, Record: record, Log: func(line string) { notes <- line }})
	require.NoError(t, err)
	defer s.Discard()
	require.NoError(t, s.Order(Command{Do: "kill", Hosts: []string{"broker-1"}}))
	other, err := net.Listen("tcp", s.Addresses()[0])
	require.NoError(t, err)
	require.NoError(t, s.Order(Command{Do: "heal"}))
	require.Eventually(t, func() bool { return len(notes) > 0 }, 30*time.Second, 10*time.Millisecond)
	require.Contains(t, <-notes, "clients could not reach broker-1")
	require.NoError(t, s.Order(Command{Do: "heal"})) // another step
	f, err := s.Stop()
	require.NoError(t, errors.Join(err, other.Close(), record.Close()))
	require.Empty(t, notes)
	require.Equal(t, result.Invalid, f.Results[0].Verdict)
	replay, err := Play(record.Name(), nil, nil, mqsim.Engine(), func(string) {})
	require.NoError(t, err)
	require.Equal(t, f.Results[0].Invalid, replay.Report.Results[0].Invalid)
}

func TestPortsThatCannotBeUsed(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the rules for binding a port differ")
	}
	other, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	port := other.Addr().(*net.TCPAddr).Port
	_, err = Start(Options{Brokers: 1, Port: port})
	require.ErrorContains(t, err, "--port 0")
	require.NoError(t, other.Close())
	_, err = Start(Options{Brokers: 1, Port: port, ControlPort: port})
	require.ErrorContains(t, err, "is that of broker-1")
}
