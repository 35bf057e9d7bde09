package serve

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"io"
	"net"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Certificate is a server certificate with the authority that clients have to trust. Its keys exist only in memory.
type Certificate struct {
	// Authority is the certificate of the authority in PEM format.
	Authority []byte
	config    *tls.Config
}

// NewCertificate generates a certificate for localhost, the loopback addresses and host, a name or an IP address.
func NewCertificate(host string) (*Certificate, error) {
	now := time.Now()
	authority := &x509.Certificate{Subject: pkix.Name{CommonName: "mqsim session CA"}, IsCA: true, BasicConstraintsValid: true,
		KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageCRLSign, NotBefore: now.Add(-time.Hour), NotAfter: now.AddDate(0, 1, 0)}
	root, err := issue(authority, nil)
	if err != nil {
		return nil, err
	}
	server := &x509.Certificate{Subject: pkix.Name{CommonName: "localhost"}, DNSNames: []string{"localhost"},
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback}, NotBefore: authority.NotBefore, NotAfter: authority.NotAfter,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}}
	if own := net.ParseIP(host); own != nil {
		server.IPAddresses = append(server.IPAddresses, own)
	} else if host != "localhost" && hostName.MatchString(host) {
		server.DNSNames = append(server.DNSNames, host)
	}
	leaf, err := issue(server, root)
	if err != nil {
		return nil, err
	}
	return &Certificate{Authority: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate[0]}),
		config: &tls.Config{Certificates: []tls.Certificate{*leaf}, MinVersion: tls.VersionTLS12}}, nil
}

// issue makes a key and its certificate, which signs itself if by is nil.
func issue(template *x509.Certificate, by *tls.Certificate) (*tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	if by == nil {
		by = &tls.Certificate{Leaf: template, PrivateKey: key}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, by.Leaf, &key.PublicKey, by.PrivateKey)
	if err != nil {
		return nil, err
	}
	leaf, err := x509.ParseCertificate(der)
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key, Leaf: leaf}, err
}

// server wraps the server side of a connection. The handshake is not simulated: it succeeds while the server is paused.
func (c *Certificate) server(raw net.Conn, logf func(i18n.Msg, ...any)) net.Conn {
	return &encrypted{Conn: tls.Server(raw, c.config), logf: logf}
}

// encrypted is a TLS connection that logs why its handshake failed.
type encrypted struct {
	*tls.Conn
	logf func(i18n.Msg, ...any)
}

func (c *encrypted) Read(b []byte) (int, error) {
	if err := c.Handshake(); err != nil {
		if !errors.Is(err, io.EOF) && !errors.Is(err, net.ErrClosed) {
			c.logf("the TLS handshake with a client failed: %v", err)
		}
		return 0, err
	}
	return c.Conn.Read(b)
}
