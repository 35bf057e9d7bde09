//go:build linux

package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
)

// This file gives the brokers the links and the flushes of a scenario, and counts their use.

// flushFile holds the length of a broker's flush in nanoseconds, and then their number. src/flush.c shares it.
const flushFile = "flushes"

// headerBytes are those of Ethernet, IP and TCP with timestamps. The simulated network has no packets, so they are left out.
const headerBytes = 14 + 20 + 32

// replaceFlushes has every broker load src/flush.c.
func (c *cluster) replaceFlushes(ctx context.Context) error {
	library := filepath.Join(c.Dir, "flush.so")
	for _, host := range c.Brokers {
		s := c.Servers[host]
		s.Env = append(slices.Clone(s.Env), "LD_PRELOAD="+library, "FLUSH_FILE="+filepath.Join(c.Dir, host, flushFile))
		c.Files[host+"/"+flushFile] = string(make([]byte, 16))
	}

	if err := os.WriteFile(filepath.Join(c.Dir, "flush.c"), []byte(c.Files[c.copy("flush.c")]), 0o644); err != nil {
		return err
	}
	return install.Exec(ctx, c.Dir, "cc", "-O2", "-shared", "-fPIC", "-o", library, "flush.c")
}

// limit sets the brokers' links, in bytes per second or 0 for no limit, and the length of their flushes.
func (c *cluster) limit(link int64, flush time.Duration) {
	for _, host := range c.Brokers {
		c.machine.Do(sandbox.Request{Limit: &sandbox.Limit{Host: host, Bandwidth: link}})

		f, err := os.OpenFile(filepath.Join(c.Dir, host, flushFile), os.O_WRONLY, 0)
		if err == nil {
			err = errors.Join(binary.Write(f, binary.NativeEndian, flush), f.Close())
		}
		c.fail(err)
	}
}

// readDevices returns the idle time of the cores, the brokers' flushes and the bytes that they have sent, and under each one's name those
// that it has received.
func (c *cluster) readDevices() map[string]int64 {
	counts := map[string]int64{"nanos": time.Now().UnixNano()}
	idle, err := readIdle()
	c.fail(err)
	counts["idle"] = idle

	for _, host := range c.Brokers {
		processes := processesIn(filepath.Join(c.Dir, host))
		shared, err := os.ReadFile(filepath.Join(c.Dir, host, flushFile))
		if err != nil || len(processes) == 0 {
			c.fail(errors.Join(err, fmt.Errorf("%s does not run", host)))
			break
		}

		received, sent, err := readLink(processes[0])
		c.fail(err)
		counts[host] = received
		counts["sent"] += sent
		counts["flushes"] += int64(binary.NativeEndian.Uint64(shared[8:]))
	}
	return counts
}

// readLink returns the payload that has passed the interface of a process's host.
func readLink(process string) (received, sent int64, err error) {
	table, err := os.ReadFile(process + "/net/dev")
	if err != nil {
		return 0, 0, err
	}

	// Each direction has eight columns, which begin with its bytes and packets.
	var n [10]int64
	_, row, _ := strings.Cut(string(table), "eth0:")
	_, err = fmt.Sscan(row, &n[0], &n[1], &n[2], &n[3], &n[4], &n[5], &n[6], &n[7], &n[8], &n[9])
	return n[0] - n[1]*headerBytes, n[8] - n[9]*headerBytes, err
}

// fail keeps the first error.
func (c *cluster) fail(err error) {
	if c.err == nil {
		c.err = err
	}
}
