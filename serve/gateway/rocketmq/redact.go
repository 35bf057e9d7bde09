package rocketmq

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/models/rocketmq/profile"
)

// signature is the field that a client with ACL credentials adds to each request, beside AccessKey and SecurityToken (AclClientRPCHook).
const signature = "Signature"

// Redact returns a command without its credentials, which no server checks, and without sensitive settings; see gateway.Redactor.
func (*Gateway) Redact(_ uint32, frame []byte) []byte {
	if len(frame) < 4 {
		return frame
	}
	header := frame[4:min(len(frame), 4+int(binary.BigEndian.Uint32(frame)&0xFFFFFF))]
	code := peekCode(header, frame[0] == 1)
	if isServed(code) && code != updateBrokerConfig && !bytes.Contains(header, []byte(signature)) {
		return frame
	}

	q, err := decode(frame)
	if err != nil {
		return []byte(credential.Redacted) // that is no command either
	}
	for i, f := range q.fields {
		if f.name == signature || credential.IsName(f.name) {
			q.fields[i].value = credential.Redacted
		}
	}
	switch {
	case q.flag&flagResponse != 0:
	case q.code == updateBrokerConfig:
		q.body = redactSettings(q.body)
	case !isServed(q.code): // the requests that manage users or configure other servers have passwords in their body
		q.body = nil
	}
	return q.encodeAs(q.language)[4:]
}

func isServed(code int) bool {
	return slices.ContainsFunc(handlers, func(h handler) bool { return h.code == code })
}

// peekCode returns the code of a command, or 0 if it is not where clients put it. To decode each header twice would slow down every send.
func peekCode(header []byte, isBinary bool) int {
	if isBinary && len(header) >= 2 {
		return int(binary.BigEndian.Uint16(header))
	}

	_, rest, _ := bytes.Cut(header, []byte(`"code":`))
	digits, _, _ := bytes.Cut(rest, []byte(","))
	code, _ := strconv.Atoi(string(digits))
	return code
}

// redactSettings returns properties without the values that are not known to be harmless. A broker refuses those settings with any value.
func redactSettings(properties []byte) (out []byte) {
	for line := range strings.Lines(string(properties)) {
		name, value, hasValue := strings.Cut(line, "=")
		name = strings.TrimSpace(name)
		switch {
		case name == "" || name[0] == '#':
		case !hasValue:
			out = append(out, credential.Redacted+"\n"...)
		case profile.Table().IsShowable(name, strings.TrimSpace(value)):
			out = append(out, line...)
		default:
			out = append(out, name+"="+credential.Redacted+"\n"...)
		}
	}
	return out
}
