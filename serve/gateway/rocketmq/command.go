package rocketmq

import (
	"encoding/binary"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/serve/gateway"
)

// maxFrame is com.rocketmq.remoting.frameMaxLength.
const maxFrame = 16 << 20

// Framing tells commands apart: four bytes say how long one is (NettyDecoder).
var Framing = gateway.Framing{Head: 4, Rest: func(head []byte) (rest, keep int, err error) {
	n := binary.BigEndian.Uint32(head)
	switch {
	case string(head) == "PRI ":
		return 0, 0, i18n.Errorf("it speaks gRPC, which needs RocketMQ's proxy; mqsim serves only the remoting protocol, so use a remoting client such as rocketmq-client")
	case head[0] == 0x16 && head[1] == 3:
		return 0, 0, i18n.Errorf("it began a TLS handshake: a remoting client with TLS needs --tls, and gRPC clients, which use TLS by default, are not served")
	case n > maxFrame:
		return 0, 0, i18n.Errorf("it declared a request size of %d bytes", n)
	}
	return int(n), 0, nil
}}

// command is a frame of the remoting protocol, without its length (RemotingCommand.java).
type command struct {
	code   int
	opaque int32 // an answer repeats it
	flag   int32
	remark string
	fields []field // extFields
	body   []byte

	version  int
	language json.RawMessage // of the client, if the header is in JSON
	binary   bool            // the header is in RocketMQSerializable's format, not in JSON; an answer has that of its request
}

type field struct{ name, value string }

// Bits of command.flag.
const (
	flagResponse = 1 << iota
	flagOneway
)

var errFrame = i18n.Errorf("the data is not a RocketMQ remoting command")

// header is that of a command in JSON. Clients name their language as they like.
type header struct {
	Code      int               `json:"code"`
	ExtFields map[string]scalar `json:"extFields,omitempty"`
	Flag      int32             `json:"flag"`
	Language  json.RawMessage   `json:"language,omitempty"`
	Opaque    int32             `json:"opaque"`
	Remark    string            `json:"remark,omitempty"`
	Serialize string            `json:"serializeTypeCurrentRPC,omitempty"`
	Version   int               `json:"version"`
}

// scalar is a string that the C++ client writes as a number or a boolean.
type scalar string

func (s *scalar) UnmarshalJSON(b []byte) error {
	if strings.IndexByte("-0123456789tf", b[0]) < 0 {
		return json.Unmarshal(b, (*string)(s))
	}
	*s = scalar(b)
	return nil
}

// decode reads a frame. The command's body is part of it.
func decode(b []byte) (*command, error) {
	if len(b) < 4 {
		return nil, errFrame
	}
	mark := binary.BigEndian.Uint32(b)
	size := int(mark & 0xFFFFFF)
	b = b[4:]
	if size > len(b) {
		return nil, errFrame
	}
	c := &command{body: b[size:]}
	switch mark >> 24 {
	case 0:
		return c, c.readJSON(b[:size])
	case 1:
		c.binary = true
		return c, c.readBinary(b[:size])
	}
	return nil, errFrame
}

func (c *command) readJSON(b []byte) error {
	var h header
	if err := json.Unmarshal(b, &h); err != nil {
		return i18n.Errorf("%w: %w", errFrame, err)
	}
	c.code, c.opaque, c.flag, c.remark, c.version, c.language = h.Code, h.Opaque, h.Flag, h.Remark, h.Version, h.Language
	for _, name := range slices.Sorted(maps.Keys(h.ExtFields)) {
		c.fields = append(c.fields, field{name, string(h.ExtFields[name])})
	}
	return nil
}

// readBinary is RocketMQSerializable.rocketMQProtocolDecode.
func (c *command) readBinary(b []byte) error {
	bad := false
	take := func(n int) []byte {
		bad = bad || n < 0 || n > len(b)
		if bad {
			return make([]byte, 4)
		}
		out := b[:n]
		b = b[n:]
		return out
	}
	be := binary.BigEndian
	long := func() string { return string(take(int(int32(be.Uint32(take(4)))))) }
	c.code = int(int16(be.Uint16(take(2))))
	take(1) // language
	c.version = int(int16(be.Uint16(take(2))))
	c.opaque, c.flag = int32(be.Uint32(take(4))), int32(be.Uint32(take(4)))
	c.remark = long()
	b = take(int(int32(be.Uint32(take(4)))))
	for len(b) > 0 && !bad {
		name := string(take(int(int16(be.Uint16(take(2))))))
		c.fields = append(c.fields, field{name, long()})
	}
	if bad {
		return errFrame
	}
	return nil
}

// encode makes a frame, with its length.
func (c *command) encode() []byte { return c.encodeAs(json.RawMessage(`"JAVA"`)) }

// encodeAs is encode for a sender of any language.
func (c *command) encodeAs(language json.RawMessage) []byte {
	out, kind := make([]byte, 8, 8+256+len(c.body)), uint32(0)
	if c.binary {
		out, kind = c.binaryHeader(out), 1
	} else {
		out = c.jsonHeader(out, language)
	}
	be := binary.BigEndian
	be.PutUint32(out[4:], kind<<24|uint32(len(out)-8))
	out = append(out, c.body...)
	be.PutUint32(out, uint32(len(out)-4))
	return out
}

func (c *command) jsonHeader(out []byte, language json.RawMessage) []byte {
	h := header{Code: c.code, Flag: c.flag, Language: language, Opaque: c.opaque, Remark: c.remark, Serialize: "JSON", Version: c.version}
	if len(c.fields) > 0 {
		h.ExtFields = map[string]scalar{}
		for _, f := range c.fields {
			h.ExtFields[f.name] = scalar(f.value)
		}
	}
	text, err := json.Marshal(h)
	if err != nil {
		panic(err) // it consists of numbers and strings
	}
	return append(out, text...)
}

// binaryHeader is RocketMQSerializable.rocketMQProtocolEncode.
func (c *command) binaryHeader(out []byte) []byte {
	be := binary.BigEndian
	long := func(s string) {
		out = be.AppendUint32(out, uint32(len(s)))
		out = append(out, s...)
	}
	out = be.AppendUint16(out, uint16(c.code))
	out = append(out, 0) // LanguageCode.JAVA
	out = be.AppendUint16(out, uint16(c.version))
	out = be.AppendUint32(out, uint32(c.opaque))
	out = be.AppendUint32(out, uint32(c.flag))
	long(c.remark)
	at := len(out)
	out = be.AppendUint32(out, 0)
	for _, f := range c.fields {
		out = be.AppendUint16(out, uint16(len(f.name)))
		out = append(out, f.name...)
		long(f.value)
	}
	be.PutUint32(out[at:], uint32(len(out)-at-4))
	return out
}

func (c *command) oneway() bool { return c.flag&flagOneway != 0 }

// text is a field of the header, "" if it is not there.
func (c *command) text(name string) string {
	if i := slices.IndexFunc(c.fields, func(f field) bool { return f.name == name }); i >= 0 {
		return c.fields[i].value
	}
	return ""
}

func (c *command) has(name string) bool {
	return slices.ContainsFunc(c.fields, func(f field) bool { return f.name == name })
}

// number is a field of the header, or what stands for a missing one. Brokers answer one that cannot be read as they do one
// that is missing.
func (c *command) number(name string, missing int64) int64 {
	if n, err := strconv.ParseInt(c.text(name), 10, 64); err == nil {
		return n
	}
	return missing
}

// small is number for a field of 32 bits.
func (c *command) small(name string, missing int32) int32 {
	if n := c.number(name, int64(missing)); n == int64(int32(n)) {
		return int32(n)
	}
	return missing
}

func (c *command) on(name string) bool { return strings.EqualFold(c.text(name), "true") }

func (c *command) set(name, value string) { c.fields = append(c.fields, field{name, value}) }

func (c *command) setNumber(name string, v int64) { c.set(name, strconv.FormatInt(v, 10)) }
