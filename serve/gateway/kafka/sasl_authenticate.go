package kafka

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/xdg-go/scram"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/serve/gateway"
)

func (k *call) saslAuthenticate(q *kmsg.SASLAuthenticateRequest) {
	r := kmsg.NewPtrSASLAuthenticateResponse()
	if l := &k.c.login; l.mechanism == 0 || l.done {
		r.ErrorCode, r.ErrorMessage = int16(illegalSASLState), new("SaslAuthenticate request received outside of an authentication")
	} else if token, ok := k.c.authenticate(q.SASLAuthBytes); ok {
		r.SASLAuthBytes = token
		if l.done && l.conversation != nil { // the server's signature follows from the password, so no checksum of it is recorded
			k.c.look(func() { k.answerWith(r, gateway.Any) })
			return
		}
	} else {
		r.ErrorCode, r.ErrorMessage, k.last = int16(saslAuthenticationFailed), new("Authentication failed: Invalid username or password"), true
	}
	k.answerAfterLook(r)
}

// bareToken serves a token of a client from before SaslAuthenticate (KIP-152). A failure has no response.
func (c *conn) bareToken(frame []byte) {
	k := &call{c: c, g: c.g}
	c.calls = append(c.calls, k)
	token, ok := c.authenticate(frame)
	c.login.bare, k.last = !c.login.done, !ok
	if ok {
		k.out = append(binary.BigEndian.AppendUint32(nil, uint32(len(token))), token...)
	}
	c.look(func() { k.end(0) })
}

// authenticate takes the client's next token and returns the server's.
func (c *conn) authenticate(token []byte) (reply []byte, ok bool) {
	l := &c.login
	switch {
	case l.mechanism == 1:
		_, ok = c.g.checkPlain(token)
		l.done = ok
	case c.g.redacted && l.conversation != nil:
		ok = string(token) == credential.Redacted
		l.done = ok
	default:
		if l.conversation == nil {
			l.conversation = c.scramServer(l.mechanism - 1).NewConversation()
		}
		text, err := l.conversation.Step(string(token))
		reply, ok, l.done = []byte(text), err == nil, l.conversation.Valid()
	}
	switch {
	case !ok && c.g.users == nil && l.mechanism > 1:
		c.g.Logf("the SCRAM login of %s failed: without --user, the password must equal the user name", c.Client.Name)
	case !ok:
		c.g.Logf("the login of %s failed: wrong user name or password", c.Client.Name)
	}
	return reply, ok
}

// checkPlain checks a token of the mechanism PLAIN (RFC 4616).
func (g *Gateway) checkPlain(token []byte) (user string, ok bool) {
	parts := strings.Split(string(token), "\x00") // authorization id, user, password
	if len(parts) != 3 {
		return "", false
	}

	user, password := parts[1], parts[2]
	isWellFormed := user != "" && password != "" && (parts[0] == "" || parts[0] == user)
	return user, isWellFormed && (g.users == nil || g.users[user] == password)
}

// hashes are those of the SCRAM mechanisms, by their index.
var hashes = []scram.HashGeneratorFcn{1: scram.SHA256, 2: scram.SHA512}

// minIterations is the least that Kafka accepts for SCRAM credentials.
const minIterations = 4096

// scramUser names the SCRAM credential of a user for one mechanism.
type scramUser struct {
	user      string
	mechanism int
}

// scramServer returns a server whose nonces follow from the session, so that its recording can be replayed.
func (c *conn) scramServer(mechanism int) *scram.Server {
	g := c.g
	server, _ := hashes[mechanism].NewServer(func(user string) (scram.StoredCredentials, error) { // it has no errors
		if stored, ok := g.credentials[scramUser{user, mechanism}]; ok {
			return stored, nil
		}
		if g.users != nil {
			return scram.StoredCredentials{}, errors.New("unknown user")
		}
		return derive(mechanism, user, user), nil
	})
	return server.WithNonceGenerator(func() string { return fmt.Sprintf("mqsim%x%x", g.W.Epoch, c.ID) })
}

// derive computes the credential of a password.
func derive(mechanism int, user, password string) scram.StoredCredentials {
	client, _ := hashes[mechanism].NewClientUnprepped(user, password, "") // it has no errors

	// This fails only in Go's strict FIPS mode, and no proof matches the empty credential that it then returns.
	stored, _ := client.GetStoredCredentialsWithError(scram.KeyFactors{Salt: "mqsim" + user, Iters: minIterations})
	return stored
}
