package rabbitmq

import (
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// TestClients plays what real libraries have sent. Behind ---- is what they are told: channel, class and method with the fields
// behind them; -- marks content.
func TestClients(t *testing.T) {
	datadriven.Walk(t, "testdata/clients", func(t *testing.T, path string) {
		s := start(t)
		s.g.Open(1, 0)
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			for line := range strings.Lines(d.Input) {
				frame, err := strconv.Unquote(strings.TrimSpace(line))
				require.NoError(t, err)
				s.g.Frame(1, []byte(frame))
			}
			s.live.Run(s.live.Now() + sim.Second)
			var out strings.Builder
			for _, f := range s.got[1] {
				if f.kind == frameMethod {
					by := binary.BigEndian.Uint32(f.payload)
					fmt.Fprintf(&out, "%d %d.%d %q\n", f.channel, by>>16, by&0xffff, f.payload[4:])
				} else {
					fmt.Fprintf(&out, "%d -- %q\n", f.channel, f.payload)
				}
			}
			s.got[1] = nil
			if s.gone[1] {
				out.WriteString("hung up\n")
			}
			return out.String()
		})
	})
}

// FuzzRequest: whatever a client calls a method ends without harm, and properties are written as they were read.
func FuzzRequest(f *testing.F) {
	flag := wire.Field{Kind: 't', Value: []byte{1}}
	headers := wire.Table{wire.Number("n", 1), wire.Nested("in", nil), wire.Array("list", flag)}.Bytes()
	p := properties{0: appendShort(nil, "text/plain"), propHeaders: headers, propMode: {2}, 9: make([]byte, 8), 13: appendShort(nil, "c")}
	f.Add(p.append(nil))
	f.Add(append([]byte{0, 50, 0, 10, 0, 0, 1, 'q', 2}, headers...))
	f.Add([]byte{0, 60, 0, 40, 0, 0, 0, 1, 'q', 1})
	f.Fuzz(func(t *testing.T, b []byte) {
		if q, ok := readRequest(1, b); ok && q.m != nil {
			require.Positive(t, q.m.Size())
		}
		r := reader{b: b}
		if p := readProperties(&r); !r.bad {
			require.Equal(t, b[:len(b)-len(r.b)], p.append(nil))
			if p[propHeaders] != nil {
				again, ok := wire.ReadTable(p[propHeaders][4:])
				require.True(t, ok)
				require.Equal(t, p[propHeaders], again.Bytes())
			}
		}
	})
}

// FuzzFrame: a frame that can be read has the length that it announces.
func FuzzFrame(f *testing.F) {
	f.Add(appendFrame(nil, frameHeartbeat, 0, func(b []byte) []byte { return b }))
	f.Add(greeting)
	f.Add([]byte("GET / HTTP/1.1\r\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if len(b) < frameHead {
			return
		}
		rest, keep, err := Framing.Rest(b[:frameHead])
		require.NoError(t, err)
		require.Equal(t, frameHead, keep)
		require.LessOrEqual(t, rest, frameMax+1) // with the byte that ends a frame
		if f, ok := readFrame(b); ok {
			require.Equal(t, b, appendFrame(nil, f.kind, f.channel, func(b []byte) []byte { return append(b, f.payload...) }))
		}
	})
}

// rabbit_reader accepts FRAME_SIZE_FUDGE more bytes than frame_max, which rabbitpy's body frames need.
func TestAPayloadOfFrameMaxIsAccepted(t *testing.T) {
	p := start(t).connect(1, 0, "rabbitpy")
	p.declare("orders", 2)

	payload := strings.Repeat("x", frameMax)
	rest, _, err := Framing.Rest(appendFrame(nil, frameBody, 1, func(b []byte) []byte { return append(b, payload...) })[:frameHead])
	require.NoError(t, err)
	require.Equal(t, frameMax+1, rest)

	p.publish("orders", properties{}, payload)
	p.declare("orders", 2)
	require.Equal(t, 1, p.depth("orders"))

	p.publish("orders", properties{}, payload+"x")
	r := p.expect(connectionClose)
	require.EqualValues(t, frameError, r.short())
}

// TestNonsenseCostsItsConnection: and nobody else's.
func TestNonsenseCostsItsConnection(t *testing.T) {
	s := start(t)
	well := s.connect(1, 0, "well")
	for i, bad := range []struct {
		frames []string
		code   uint16 // of connection.close
	}{
		{[]string{"\x01\x00\x01\x00\x00\x00\x04\x00\x32\x00\x0a\x00"}, frameError},                                                                // another end
		{[]string{"\x01\x00\x01\x7f\xff\xff\xff"}, frameError},                                                                                    // too large
		{[]string{"\x01\x00\x01\x00\x00\x00\x04\x00\x32\x00\x0a\xce"}, syntaxError},                                                               // queue.declare without fields
		{[]string{"\x01\x00\x01\x00\x00\x00\x04\x00\x63\x00\x0a\xce"}, syntaxError},                                                               // class 99
		{[]string{"\x01\x00\x07\x00\x00\x00\x04\x00\x5a\x00\x0a\xce"}, 504},                                                                       // channel 7 is not open
		{[]string{"\x03\x00\x01\x00\x00\x00\x01x\xce"}, unexpectedFrame},                                                                          // a body without a method
		{[]string{"\x01\x00\x01\x00\x00\x00\x0a\x00\x3c\x00\x28\x00\x00\x00\x01q\x00\xce", "\x03\x00\x01\x00\x00\x00\x01x\xce"}, unexpectedFrame}, // without a header
		{[]string{"\x01\x00\x00\x00\x00\x00\x04\x00\x32\x00\x0a\xce"}, 503},                                                                       // a queue on channel 0
	} {
		p := s.connect(uint32(i+2), 0, "ill")
		for _, f := range bad.frames {
			s.g.Frame(p.id, []byte(f))
		}
		r := p.expect(connectionClose)
		require.Equal(t, bad.code, r.short(), "%d: %s", i, r.text())
	}
	s.g.Open(99, 0)
	s.g.Frame(99, []byte("GET / HT"))
	require.True(t, s.gone[99])
	well.ask(1, queueDeclare, 50<<16|11, uint16(0), "orders", byte(2), wire.Table{})
}
