package bench

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
)

var sends = experiment{
	id:     "send",
	title:  "From file to socket: read+write, mmap+write and sendfile",
	lesson: "read+write copies every byte into user space and back. mmap+write saves one of these copies and sendfile (zero-copy) saves both, which reduces the sender's CPU time.\nZero-copy is not always faster: with small chunks the system calls cost more than the copies, on loopback the receiver still copies, and TLS or format conversion needs the data in user space anyway.",
	run:    runSends,
}

// sink is where bytes are sent: its other end reads and forgets them.
type sink struct {
	name string
	w    io.Writer
	// file sends part of a file without a copy through the program.
	file  func(f *os.File, at int64, n int) error
	close func()
}

// loopback is a TCP connection. Its writer hands files to sendfile by itself (net.TCPConn.ReadFrom).
func loopback() (*sink, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	defer l.Close()
	c, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		return nil, err
	}
	// Closing the listener resets a connection that it has not accepted yet.
	peer, err := l.Accept()
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	drained := make(chan struct{})
	go func() {
		defer close(drained)
		drain(peer)
		_ = peer.Close() // it was only read
	}()
	return &sink{
		name: "loopback", w: c, close: func() { c.Close(); <-drained },
		file: func(f *os.File, at int64, n int) error {
			if _, err := f.Seek(at, io.SeekStart); err != nil {
				return err
			}
			_, err := io.CopyN(c, f, int64(n))
			return err
		},
	}, nil
}

func piped() (*sink, error) {
	r, w, err := pipe()
	if err != nil {
		return nil, err
	}
	drained := make(chan struct{})
	go func() { defer close(drained); drain(r); r.Close() }()
	return &sink{name: "pipe", w: w, close: func() { w.Close(); <-drained },
		file: func(f *os.File, at int64, n int) error { return sendToPipe(w, f, at, n) }}, nil
}

func drain(r io.Reader) {
	buf := make([]byte, 256<<10)
	for {
		if _, err := r.Read(buf); err != nil {
			return
		}
	}
}

func runSends(b *bench) error {
	size := min(b.opt.Size, 32<<20)
	f, err := segment(filepath.Join(b.dir, "kafka"), size)
	if err != nil {
		return err
	}
	defer f.Close()
	for _, open := range []func() (*sink, error){loopback, piped} {
		s, err := open()
		if err != nil {
			return err
		}
		for _, chunk := range []int{1 << 10, 16 << 10, 64 << 10, 1 << 20} {
			if err = b.send(s, f, size, chunk); err != nil {
				break
			}
		}
		s.close()
		if err != nil {
			return err
		}
	}
	b.note("The CPU column is the CPU time of the sending thread (of the whole process on macOS); the file is a Kafka log segment in the page cache; the receiver discards the data")
	return nil
}

// send moves the file round and round in chunks, in each of the ways.
func (b *bench) send(s *sink, f *os.File, size int64, chunk int) error {
	buf := make([]byte, chunk)
	place := func(i int64) int64 { return i * int64(chunk) % size }
	name := func(way string) string { return fmt.Sprintf("%s/%d-KiB/%s", s.name, chunk>>10, way) }
	err := b.measure(plan{name: name("read+write"), bytes: int64(chunk), step: func(i int64) error {
		if _, err := f.ReadAt(buf, place(i)); err != nil {
			return err
		}
		_, err := s.w.Write(buf)
		return err
	}})
	if err != nil {
		return err
	}
	mem, err := mapFile(f, size)
	if err == nil {
		err = b.measure(plan{name: name("mmap+write"), bytes: int64(chunk), step: func(i int64) error {
			at := place(i)
			_, err := s.w.Write(mem[at : at+int64(chunk)])
			return err
		}})
		unmap(mem)
	}
	if err != nil && !errors.Is(err, ErrUnavailable) {
		return err
	}
	if errors.Is(s.file(f, 0, chunk), ErrUnavailable) {
		b.note("%s: %s", name("sendfile"), ErrUnavailable)
		return nil
	}
	return b.measure(plan{name: name("sendfile"), bytes: int64(chunk), step: func(i int64) error {
		return s.file(f, place(i), chunk)
	}})
}
