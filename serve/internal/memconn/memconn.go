// Package memconn provides in-memory connections that behave like TCP sockets: they are buffered, have deadlines, and
// deliver buffered data after the peer has closed. Unlike sockets they block durably in a testing/synctest bubble.
package memconn

import (
	"bytes"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"time"
)

// Capacity is how many unread bytes each direction holds before a write blocks.
const Capacity = 1 << 20

// Pipe returns the two ends of a connection between the addresses a and b.
func Pipe(a, b net.Addr) (atA, atB net.Conn) {
	ab, ba := newStream(), newStream()
	return &conn{local: a, remote: b, in: ba, out: ab}, &conn{local: b, remote: a, in: ab, out: ba}
}

// stream is one direction of a connection.
type stream struct {
	mu             sync.Mutex
	changed        sync.Cond
	buffer         bytes.Buffer
	reader, writer end
	writing        bool // a Write is in progress: concurrent writes are not interleaved
}

// end is the state of the reading or the writing side of a stream.
type end struct {
	closed   bool
	deadline time.Time
}

func newStream() *stream {
	s := &stream{}
	s.changed.L = &s.mu
	return s
}

// update changes the stream under its lock and wakes blocked calls.
func (s *stream) update(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
	s.changed.Broadcast()
}

// await blocks until ready reports true, or e is closed or past its deadline. The caller holds the lock.
func (s *stream) await(e *end, ready func() bool) error {
	for {
		switch {
		case e.closed:
			return net.ErrClosed
		case !e.deadline.IsZero() && !time.Now().Before(e.deadline):
			return os.ErrDeadlineExceeded
		case ready():
			return nil
		case e.deadline.IsZero():
			s.changed.Wait()
		default:
			timer := time.AfterFunc(time.Until(e.deadline), func() { s.update(func() {}) })
			s.changed.Wait()
			timer.Stop()
		}
	}
}

func (s *stream) read(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.await(&s.reader, func() bool { return s.buffer.Len() > 0 || s.writer.closed || len(p) == 0 }); err != nil {
		return 0, err
	}
	s.changed.Broadcast()
	return s.buffer.Read(p)
}

func (s *stream) write(p []byte) (n int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.await(&s.writer, func() bool { return !s.writing }); err != nil {
		return 0, err
	}
	s.writing = true
	defer func() {
		s.writing = false
		s.changed.Broadcast()
	}()
	for n < len(p) {
		if err := s.await(&s.writer, func() bool { return s.buffer.Len() < Capacity || s.reader.closed }); err != nil {
			return n, err
		}
		if s.reader.closed {
			return n, os.NewSyscallError("write", syscall.EPIPE)
		}
		m, _ := s.buffer.Write(p[n:min(len(p), n+Capacity-s.buffer.Len())]) // a bytes.Buffer never fails
		n += m
		s.changed.Broadcast()
	}
	return n, nil
}

type conn struct {
	local, remote net.Addr
	in, out       *stream
}

// wrap gives an error the form that package net uses for sockets.
func (c *conn) wrap(op string, err error) error {
	if err == nil || err == io.EOF {
		return err
	}
	return &net.OpError{Op: op, Net: "tcp", Source: c.local, Addr: c.remote, Err: err}
}

func (c *conn) Read(p []byte) (int, error) {
	n, err := c.in.read(p)
	return n, c.wrap("read", err)
}

func (c *conn) Write(p []byte) (int, error) {
	n, err := c.out.write(p)
	return n, c.wrap("write", err)
}

func (c *conn) Close() (err error) {
	c.out.update(func() {
		if c.out.writer.closed {
			err = net.ErrClosed
		}
		c.out.writer.closed = true
	})
	c.in.update(func() { c.in.reader.closed = true })
	return c.wrap("close", err)
}

func (c *conn) LocalAddr() net.Addr  { return c.local }
func (c *conn) RemoteAddr() net.Addr { return c.remote }

func (c *conn) SetDeadline(t time.Time) error {
	c.in.update(func() { c.in.reader.deadline = t })
	return c.SetWriteDeadline(t)
}

func (c *conn) SetReadDeadline(t time.Time) error {
	c.in.update(func() { c.in.reader.deadline = t })
	return nil
}

func (c *conn) SetWriteDeadline(t time.Time) error {
	c.out.update(func() { c.out.writer.deadline = t })
	return nil
}
