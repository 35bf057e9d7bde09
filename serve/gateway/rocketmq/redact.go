package rocketmq

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/mqsim/mqsim/internal/base/credential"
)

// signature is the field that a client with ACL credentials adds to each request, beside AccessKey and SecurityToken (AclClientRPCHook).
const signature = "Signature"

// Redact returns a signed command without its credentials, which no server checks; see gateway.Redactor.
func (*Gateway) Redact(_ uint32, frame []byte) []byte {
	if len(frame) < 4 {
		return frame
	}
	header := frame[:min(len(frame), 4+int(binary.BigEndian.Uint32(frame)&0xFFFFFF))]
	if !bytes.Contains(header, []byte(signature)) {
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
	isServed := slices.ContainsFunc(handlers, func(h handler) bool { return h.code == q.code })
	if !isServed && q.flag&flagResponse == 0 { // the requests that manage users have a password in their body
		q.body = nil
	}
	return q.encodeAs(q.language)[4:]
}
