package conformance

import (
	"crypto/tls"
	"crypto/x509"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/xdg-go/scram"

	"github.com/mqsim/mqsim/serve"
)

// These tests have no transcript: they check logins and TLS with the client libraries of this module.

// secured starts a server with TLS and one user, and returns it with the configuration that trusts it.
func secured(t *testing.T, model string) (*serve.Server, *tls.Config) {
	certificate, err := serve.NewCertificate("")
	require.NoError(t, err)
	options := serve.Options{Model: model, Brokers: 1, IP: "localhost", TLS: certificate}
	if model != "rocketmq" { // it has no logins
		options.Users = map[string]string{"app": "secret"}
	}
	s, err := serve.Start(options)
	require.NoError(t, err)
	t.Cleanup(s.Discard)
	roots := x509.NewCertPool()
	require.True(t, roots.AppendCertsFromPEM(certificate.Authority))
	return s, &tls.Config{RootCAs: roots, ServerName: "localhost"}
}

func TestSASL(t *testing.T) {
	s, trust := secured(t, "kafka")
	login := func(mechanism string, hash scram.HashGeneratorFcn, password string) int16 {
		conn, err := tls.Dial("tcp", s.Bootstrap(), trust)
		require.NoError(t, err)
		defer func() { _ = conn.Close() }() // the server closes it after a failure
		k := &kafka{&probe{T: t}, conn, new([]kafkaResponse)}
		require.Zero(t, ask[*kmsg.SASLHandshakeResponse](k, &kmsg.SASLHandshakeRequest{Version: 1, Mechanism: mechanism}).ErrorCode)
		exchange := func(token string) *kmsg.SASLAuthenticateResponse {
			return ask[*kmsg.SASLAuthenticateResponse](k, &kmsg.SASLAuthenticateRequest{Version: 2, SASLAuthBytes: []byte(token)})
		}
		if hash == nil {
			return exchange("\x00app\x00" + password).ErrorCode
		}
		client, err := hash.NewClient("app", password, "")
		require.NoError(t, err)
		for talk, challenge := client.NewConversation(), ""; ; {
			token, err := talk.Step(challenge)
			require.NoError(t, err)
			if talk.Done() {
				return 0
			}
			r := exchange(token)
			challenge = string(r.SASLAuthBytes)
			if r.ErrorCode != 0 {
				return r.ErrorCode
			}
		}
	}
	for mechanism, hash := range map[string]scram.HashGeneratorFcn{"PLAIN": nil, "SCRAM-SHA-256": scram.SHA256, "SCRAM-SHA-512": scram.SHA512} {
		require.Zero(t, login(mechanism, hash, "secret"), mechanism)
		require.EqualValues(t, 58, login(mechanism, hash, "wrong"), mechanism)
	}
}

func TestAMQPS(t *testing.T) {
	s, trust := secured(t, "rabbitmq")
	conn, err := amqp.DialTLS("amqps://app:secret@"+s.Bootstrap(), trust)
	require.NoError(t, err)
	require.NoError(t, conn.Close())
	_, err = amqp.DialTLS("amqps://app:wrong@"+s.Bootstrap(), trust)
	require.ErrorContains(t, err, "ACCESS_REFUSED")
}
