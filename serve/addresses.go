package serve

import (
	"cmp"
	"errors"
	"net"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/serve/gateway"
)

const (
	loopback = "127.0.0.1"
	maxPort  = 65535
	// minTokenLength keeps a token that the user chooses from being guessed.
	minTokenLength = 16
)

var (
	hostName  = lazyregexp.New(`^([a-zA-Z0-9_-]{1,63}\.)*[a-zA-Z0-9_-]*[a-zA-Z_][a-zA-Z0-9_-]*$`)
	tokenText = lazyregexp.New(`^[!-~]*$`)
)

// completeAddresses checks where the servers and the control endpoint listen and what they advertise, and fills in the
// defaults.
func (o *Options) completeAddresses() error {
	o.IP = cmp.Or(o.IP, loopback)
	o.ControlIP = cmp.Or(o.ControlIP, loopback)
	var problems []error
	for _, address := range []string{o.IP, o.ControlIP} {
		if parseIP(address) == nil {
			problems = append(problems, i18n.Errorf("cannot listen on %q: expected an IP address or localhost", address))
		}
	}
	switch host, ip := o.Host(), parseIP(o.Host()); {
	case ip.IsUnspecified():
		problems = append(problems, i18n.Errorf("%s is not an IP address that brokers can advertise to clients; name their host with --advertise", host))
	case o.Advertise != "" && ip == nil && (len(host) > 253 || !hostName.MatchString(host)):
		problems = append(problems, i18n.Errorf("cannot advertise %q: expected a host name or an IP address", host))
	}
	if o.AdvertisedPort != 0 && o.Port == 0 {
		problems = append(problems, i18n.Errorf("an advertised port needs a fixed --port to which it is forwarded"))
	}
	if o.Token != "" && (len(o.Token) < minTokenLength || !tokenText.MatchString(o.Token)) {
		problems = append(problems, i18n.Errorf("the token must have at least %d printable ASCII characters and no spaces", minTokenLength))
	}
	return errors.Join(problems...)
}

// Host returns the host by which clients reach the servers.
func (o *Options) Host() string { return cmp.Or(o.Advertise, o.IP, loopback) }

// parseIP reads an address to listen on. It returns nil if that is not valid.
func parseIP(address string) net.IP {
	if address == "localhost" {
		address = loopback
	}
	return net.ParseIP(address)
}

// advertised returns the address that clients are given for a listener.
func (l *listener) advertised() (gateway.Address, error) {
	opt, port := &l.s.opt, l.addr.Port
	if opt.AdvertisedPort != 0 {
		port = opt.AdvertisedPort + l.number
	}
	if port < 1 || port > maxPort {
		return gateway.Address{}, i18n.Errorf("cannot advertise port %s: expected 1 to 65535", strconv.Itoa(port))
	}
	return gateway.Address{Host: opt.Host(), Port: int32(port)}, nil
}

// listenControl opens the port of the control endpoint, and returns its URL for programs on this machine.
func (s *Server) listenControl() (ln net.Listener, url string, err error) {
	o := &s.opt
	ip := parseIP(o.ControlIP)
	if ln, err = net.Listen("tcp", net.JoinHostPort(ip.String(), strconv.Itoa(o.ControlPort))); err != nil {
		if i := slices.IndexFunc(s.listeners, func(l *listener) bool { return l.addr.Port == o.ControlPort }); i >= 0 {
			return nil, "", i18n.Errorf("--control: port %s is that of %s; the servers use consecutive ports from --port on",
				strconv.Itoa(o.ControlPort), s.stage.gate.Doors()[s.listeners[i].number].Host.Name)
		}
		return nil, "", i18n.Errorf("the control endpoint: %w", err)
	}
	if ip.IsUnspecified() {
		ip = parseIP(loopback)
	}
	return ln, "http://" + net.JoinHostPort(ip.String(), strconv.Itoa(ln.Addr().(*net.TCPAddr).Port)), nil
}
