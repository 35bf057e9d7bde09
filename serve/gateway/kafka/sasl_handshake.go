package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/xdg-go/scram"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// mechanisms are the SASL mechanisms. The index of a SCRAM mechanism is its number in the admin requests.
var mechanisms = []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"}

// login is the state of a connection's SASL exchange. Without users, a client need not begin one.
type login struct {
	mechanism    int  // 1 + its index in mechanisms; 0 before the handshake
	bare         bool // the next frame is a token without a request around it (SaslHandshake v0)
	conversation *scram.ServerConversation
	done         bool
}

// mayAsk reports whether a request is allowed in the connection's state of authentication.
func (c *conn) mayAsk(key kmsg.Key) bool {
	open := c.login.done || (c.login.mechanism == 0 && c.g.users == nil)
	return open || key == kmsg.ApiVersions || key == kmsg.SASLHandshake || key == kmsg.SASLAuthenticate
}

func (k *call) saslHandshake(q *kmsg.SASLHandshakeRequest) {
	r, l := &kmsg.SASLHandshakeResponse{SupportedMechanisms: mechanisms}, &k.c.login
	switch i := slices.Index(mechanisms, q.Mechanism); {
	case l.mechanism != 0:
		r.ErrorCode, r.SupportedMechanisms = int16(illegalSASLState), nil
	case i < 0:
		r.ErrorCode, k.last = int16(unsupportedSASLMechanism), true
		k.g.Logf("%s asked for the SASL mechanism %s; mqsim supports %s", k.c.Client.Name, q.Mechanism, i18n.Names(mechanisms))
	default:
		l.mechanism, l.bare = i+1, k.version == 0
	}
	k.answerAfterLook(r)
}
