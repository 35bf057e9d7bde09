package conformance

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
)

// This file is a client of RocketMQ's remoting protocol. It shares no code with the gateway.

// fields are the extFields of a command, or the properties of a message.
type fields map[string]any

// with returns a copy with other values. A nil value removes a field.
func (f fields) with(over fields) fields {
	out := maps.Clone(f)
	maps.Copy(out, over)
	maps.DeleteFunc(out, func(_ string, v any) bool { return v == nil })
	return out
}

func (f fields) properties() (out string) {
	for _, name := range slices.Sorted(maps.Keys(f)) {
		out += fmt.Sprintf("%s\x01%v\x02", name, f[name])
	}
	return out
}

type command struct {
	Code     int    `json:"code"`
	Fields   fields `json:"extFields"`
	Flag     int    `json:"flag"`
	Language string `json:"language"`
	Opaque   int    `json:"opaque"`
	Remark   string `json:"remark,omitempty"`
	Version  int    `json:"version"`
	body     []byte
}

const response, oneway = 1, 2 // bits of Flag

// show returns the code, and those of the named fields that the command has.
func (c *command) show(names ...string) string {
	out := fmt.Sprint(c.Code)
	for _, name := range names {
		if v, ok := c.Fields[name]; ok {
			out += fmt.Sprintf(" %s=%v", name, v)
		}
	}
	return out
}

// remoting is a connection to a name server or a broker.
type remoting struct {
	*probe
	conn   net.Conn
	used   map[int]bool // the codes of all requests
	last   int
	unread []*command
	bare   bool // numbers are sent without quotes, as the C++ client sends them
}

func (r *remoting) write(c *command) {
	c.Language, c.Version = "JAVA", 479
	c.Fields = fields{}.with(c.Fields)
	for name, v := range c.Fields {
		if !r.bare {
			c.Fields[name] = fmt.Sprint(v)
		}
	}
	header, err := json.Marshal(c)
	require.NoError(r, err)
	frame := binary.BigEndian.AppendUint32(nil, uint32(4+len(header)+len(c.body)))
	_, err = r.conn.Write(slices.Concat(binary.BigEndian.AppendUint32(frame, uint32(len(header))), header, c.body))
	require.NoError(r, err)
}

// await returns the first command that matches.
func (r *remoting) await(match func(*command) bool) *command {
	for {
		if i := slices.IndexFunc(r.unread, match); i >= 0 {
			c := r.unread[i]
			r.unread = slices.Delete(r.unread, i, i+1)
			return c
		}
		require.NoError(r, r.conn.SetReadDeadline(time.Now().Add(time.Minute)))
		var size, head uint32
		require.NoError(r, binary.Read(r.conn, binary.BigEndian, &size), r.name)
		require.NoError(r, binary.Read(r.conn, binary.BigEndian, &head))
		frame := make([]byte, size-4)
		_, err := io.ReadFull(r.conn, frame)
		require.NoError(r, err)
		c := &command{body: frame[head:]}
		require.NoError(r, json.Unmarshal(frame[:head], c))
		r.unread = append(r.unread, c)
	}
}

// start sends a request, and returns the function that waits for its response. A body that is not a string is JSON.
func (r *remoting) start(code int, f fields, body ...any) func() *command {
	r.last++
	c := &command{Code: code, Fields: f, Opaque: r.last}
	for _, b := range body {
		text, ok := b.(string)
		c.body = []byte(text)
		if !ok {
			var err error
			c.body, err = json.Marshal(b)
			require.NoError(r, err)
		}
	}
	r.used[code] = true
	r.write(c)
	return func() *command {
		return r.await(func(x *command) bool { return x.Flag&response != 0 && x.Opaque == c.Opaque })
	}
}

func (r *remoting) call(code int, f fields, body ...any) *command { return r.start(code, f, body...)() }

// must is call for a request that has to succeed.
func (r *remoting) must(code int, f fields, body ...any) *command {
	c := r.call(code, f, body...)
	require.Zero(r, c.Code, "%s, request %d: %s", r.name, code, c.Remark)
	return c
}

// request waits for a request of the broker.
func (r *remoting) request(code int) *command {
	return r.await(func(x *command) bool { return x.Flag&response == 0 && x.Code == code })
}

// numericKey matches the keys that the broker's JSON library writes without quotes.
var numericKey = regexp.MustCompile(`([{,])(\d+):`)

// member returns a part of a JSON body, by its path.
func (c *command) member(path ...any) (v any) {
	if json.Unmarshal(numericKey.ReplaceAll(c.body, []byte(`$1"$2":`)), &v) != nil {
		return nil
	}
	for _, step := range path {
		switch x := v.(type) {
		case map[string]any:
			v = x[fmt.Sprint(step)]
		case []any:
			v = nil
			if step.(int) < len(x) {
				v = x[step.(int)]
			}
		}
	}
	return v
}

// stored is a message as a consumer receives it.
type stored struct {
	topic, body      string
	queue, reconsume int32
	offset, physical int64
	properties       fields
}

func (m stored) String() string {
	return fmt.Sprintf("%s-%d@%d:%s*%d", m.topic, m.queue, m.offset, m.body, m.reconsume)
}

// names returns the names of the properties.
func (m stored) names() []string { return slices.Sorted(maps.Keys(m.properties)) }

// messages decodes a body of CommitLog records.
func (c *command) messages() (out []stored) {
	be := binary.BigEndian
	for b := c.body; len(b) > 0; b = b[be.Uint32(b):] {
		m := stored{queue: int32(be.Uint32(b[12:])), offset: int64(be.Uint64(b[20:])), physical: int64(be.Uint64(b[28:])),
			reconsume: int32(be.Uint32(b[72:])), properties: fields{}}
		end := 88 + be.Uint32(b[84:])
		rest := b[end:be.Uint32(b)]
		m.body, m.topic = string(b[88:end]), string(rest[1:1+rest[0]])
		for item := range strings.SplitSeq(string(rest[3+rest[0]:]), "\x02") {
			if name, value, ok := strings.Cut(item, "\x01"); ok {
				m.properties[name] = value
			}
		}
		out = append(out, m)
	}
	return out
}

func (c *command) bodies() (out []string) {
	for _, m := range c.messages() {
		out = append(out, m.body)
	}
	return out
}

// messageBatch encodes the messages of SEND_BATCH_MESSAGE.
func messageBatch(bodies ...string) string {
	var out []byte
	be := binary.BigEndian
	for _, body := range bodies {
		properties := fields{"KEYS": body}.properties()
		out = append(be.AppendUint32(out, uint32(22+len(body)+len(properties))), make([]byte, 12)...)
		out = append(be.AppendUint32(out, uint32(len(body))), body...)
		out = append(be.AppendUint16(out, uint16(len(properties))), properties...)
	}
	return string(out)
}
