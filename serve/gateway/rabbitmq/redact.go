package rabbitmq

import (
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/serve/gateway"
)

// Redact returns a frame without the secret of connection.start-ok, secure-ok or update-secret; see gateway.Redactor.
func (g *Gateway) Redact(_ uint32, b []byte) []byte {
	f, ok := readFrame(b)
	if !ok || f.kind != frameMethod || f.channel != 0 {
		return b
	}

	r := reader{b: f.payload}
	by := newID(r.short(), r.short())
	if by != connectionStartOk && by != connectionSecureOk && by != connectionUpdateSecret {
		return b
	}

	kept, response := f.payload[:len(f.payload)-len(r.b)], ""
	if by == connectionStartOk {
		r.table()
		mechanism := r.text()
		upToResponse := f.payload[:len(f.payload)-len(r.b)]
		if sent := r.take(int(r.long())); !r.bad {
			kept, response = upToResponse, g.redactResponse(mechanism, sent)
		}
	}
	return appendFrame(nil, frameMethod, 0, func(to []byte) []byte { return appendLong(append(to, kept...), response) })
}

// redactResponse returns a response to a SASL mechanism that has the same outcome in a replay.
func (g *Gateway) redactResponse(mechanism string, response []byte) string {
	user, password := login(mechanism, response)
	outcome := gateway.Refused
	if g.accepts(user, password) {
		outcome = credential.Redacted
	}

	switch mechanism {
	case "PLAIN":
		return "\x00" + user + "\x00" + outcome
	case "AMQPLAIN":
		return string(wire.Table{wire.Text("LOGIN", user), wire.Text("PASSWORD", outcome)}.Bytes()[4:]) // without the table's length
	}
	return ""
}
