package memconn

import (
	"bytes"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func pipe() (net.Conn, net.Conn) { return Pipe(&net.TCPAddr{Port: 1}, &net.TCPAddr{Port: 2}) }

func TestWritesAreBufferedUpToTheCapacity(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := pipe()
		require.NoError(t, a.SetWriteDeadline(time.Now().Add(time.Second)))
		n, err := a.Write(make([]byte, Capacity+1))
		require.Equal(t, Capacity, n)
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)

		require.NoError(t, a.Close())
		data, err := io.ReadAll(b)
		require.NoError(t, err, "buffered data is delivered after the peer has closed")
		require.Len(t, data, Capacity)
		_, err = b.Write([]byte("x"))
		require.ErrorIs(t, err, syscall.EPIPE)
		_, err = a.Read(make([]byte, 1))
		require.ErrorIs(t, err, net.ErrClosed)
		require.ErrorIs(t, a.Close(), net.ErrClosed)
	})
}

func TestDeadlineAppliesToABlockedRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := pipe()
		start := time.Now()
		require.NoError(t, a.SetDeadline(start.Add(time.Hour)))
		time.AfterFunc(time.Second, func() { _ = a.SetReadDeadline(start.Add(3 * time.Second)) })
		_, err := a.Read(make([]byte, 1))
		var timeout net.Error
		require.ErrorAs(t, err, &timeout)
		require.True(t, timeout.Timeout())
		require.Equal(t, 3*time.Second, time.Since(start))

		require.NoError(t, a.SetReadDeadline(time.Time{}))
		time.AfterFunc(2*time.Hour, func() { _, _ = b.Write([]byte("x")) })
		_, err = a.Read(make([]byte, 1))
		require.NoError(t, err, "the connection is usable after a timeout")
	})
}

func TestConcurrentWritesAreNotInterleaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := pipe()
		const size = 2 * Capacity
		for _, c := range []string{"a", "b"} {
			go func() { _, _ = a.Write(bytes.Repeat([]byte(c), size)) }()
		}
		for range 2 {
			data := make([]byte, size)
			_, err := io.ReadFull(b, data)
			require.NoError(t, err)
			require.Equal(t, size, bytes.Count(data, data[:1]))
		}
	})
}
