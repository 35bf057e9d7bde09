package kafka

import (
	"bytes"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/serve/gateway"
)

// Redact returns a frame without its SASL token or salted passwords; see gateway.Redactor.
func (g *Gateway) Redact(id uint32, frame []byte) []byte {
	var l login
	if c, isOpen := g.SpeakerOf(id).(*conn); isOpen {
		l = c.login
	}
	h, err := readHeader(frame)
	if l.bare || err != nil {
		return g.redactToken(l, frame)
	}
	if key := kmsg.Key(h.key); key != kmsg.SASLAuthenticate && key != kmsg.AlterUserSCRAMCredentials {
		return frame
	}

	r, body := kmsg.RequestForKey(h.key), h.body
	r.SetVersion(h.version)
	if r.IsFlexible() {
		body, err = skipTags(body)
	}
	if err != nil || len(body) > maxPlain || readRequest(r, h.client, body) != nil {
		return frame[:len(frame)-len(h.body)] // it cannot be parsed without its body either
	}

	switch q := r.(type) {
	case *kmsg.SASLAuthenticateRequest:
		q.SASLAuthBytes = g.redactToken(l, q.SASLAuthBytes)
	case *kmsg.AlterUserSCRAMCredentialsRequest:
		for i := range q.Upsertions {
			q.Upsertions[i].SaltedPassword = []byte(credential.Redacted)
		}
	}
	return r.AppendTo(slices.Clone(frame[:len(frame)-len(body)]))
}

// redactToken returns a token that has the same outcome in a replay.
func (g *Gateway) redactToken(l login, token []byte) []byte {
	if l.conversation != nil {
		trial := *l.conversation // the token has yet to reach the conversation itself
		if _, err := trial.Step(string(token)); err == nil {
			return []byte(credential.Redacted)
		}
		return []byte(gateway.Refused)
	}

	if user, ok := g.checkPlain(token); ok {
		return []byte("\x00" + user + "\x00" + credential.Redacted)
	}
	if isFirstSCRAMMessage(token) {
		return token
	}
	return []byte(gateway.Refused)
}

// isFirstSCRAMMessage reports whether a token has only a user's name and a nonce, and no proof (RFC 5802, section 7).
func isFirstSCRAMMessage(token []byte) bool {
	fields := strings.Split(string(token), ",")
	return len(fields) > 3 && strings.HasPrefix(fields[2], "n=") && strings.HasPrefix(fields[3], "r=") && !bytes.ContainsRune(token, 0)
}
