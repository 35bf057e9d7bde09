//go:build !js

package agent

import (
	"bufio"
	"encoding/binary"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The frames of a node. It proposes a heartbeat of 60 s.
const (
	start         = "\x01\x00\x00\x00\x00\x00\x1c" + "\x00\x0a\x00\x0a\x00\x09\x00\x00\x00\x00\x00\x00\x00\x05PLAIN\x00\x00\x00\x05en_US" + "\xce"
	tune          = "\x01\x00\x00\x00\x00\x00\x0c" + "\x00\x0a\x00\x1e\x07\xff\x00\x02\x00\x00\x00\x3c" + "\xce"
	openOk        = "\x01\x00\x00\x00\x00\x00\x05" + "\x00\x0a\x00\x29\x00" + "\xce"
	channelOpenOk = "\x01\x00\x01\x00\x00\x00\x08" + "\x00\x14\x00\x0b\x00\x00\x00\x00" + "\xce"
)

// node is the server's end of a connection.
type node struct {
	net.Conn
	t *testing.T
}

// accept starts a client, and returns its connection with the heartbeat that it has agreed to.
func accept(t *testing.T, client func(address string)) (node, uint16) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go client(listener.Addr().String())
	conn, err := listener.Accept()
	require.NoError(t, err)
	require.NoError(t, listener.Close())
	n := node{conn, t}
	n.read(len("AMQP0091"))
	n.write(start)
	n.method()
	n.write(tune)
	tuneOk := n.method()
	return n, binary.BigEndian.Uint16(tuneOk[len(tuneOk)-2:])
}

func (n node) read(size int) []byte {
	b := make([]byte, size)
	_, err := io.ReadFull(n, b)
	require.NoError(n.t, err)
	return b
}

func (n node) method() []byte {
	size := int(binary.BigEndian.Uint32(n.read(7)[3:]))
	return n.read(size + 1)[:size]
}

func (n node) write(frame string) {
	_, err := io.WriteString(n, frame)
	require.NoError(n.t, err)
}

// A simulated client without a heartbeat of its own takes the node's, so the real one must too.
func TestDialNegotiatesTheHeartbeat(t *testing.T) {
	for asked, want := range map[int64]uint16{0: 60, 5: 5} {
		n, agreed := accept(t, func(address string) { _, _, _ = dial(address, asked) }) // fails when the node hangs up
		require.Equal(t, want, agreed)
		require.NoError(t, n.Close())
	}
}

func TestABlockedPublishHoldsBackTheNextOnes(t *testing.T) {
	const size = 16 << 20 // more than the sockets take
	said, out, err := os.Pipe()
	require.NoError(t, err)
	require.NoError(t, said.SetDeadline(time.Now().Add(time.Minute)))
	stdout, lines := os.Stdout, bufio.NewScanner(said)
	os.Stdout = out
	defer func() { os.Stdout = stdout }()
	await := func(verb string) {
		for lines.Scan() && Parse(lines.Text()).Verb != verb {
			continue
		}
		require.NoError(t, lines.Err(), verb)
	}
	c := &client{Message: New("producer", "partitions", "q", "declare", "never", "mode", "oneway"), commands: make(chan Message, 20)}
	ended := make(chan error)
	n, _ := accept(t, func(address string) {
		conn, _, err := dial(address, 0)
		if err == nil {
			err = c.produce(conn)
		}
		ended <- err
	})
	for _, answer := range []string{openOk, channelOpenOk} {
		n.method()
		n.write(answer)
	}
	await("ready")

	c.commands <- New("send", "id", 0, "size", size)
	await("blocked")
	n.read(size)
	await("ready")

	for id := range cap(c.commands) {
		c.commands <- New("send", "id", 1+id, "size", size)
	}
	await("blocked")
	require.NoError(t, n.Close())
	require.Error(t, <-ended)
	require.Len(t, c.commands, cap(c.commands)-1, "these wait for the next connection")
	await("sent")
}
