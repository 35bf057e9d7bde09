package sandbox

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

func check(err error) { must(0, err) }

// writer leaves a flushed and an unflushed word in a plain file and in a mapped one.
func writer() {
	plain, mapped := must(os.Create("data/plain")), must(os.Create("data/mapped"))
	check(mapped.Truncate(100))
	memory := must(unix.Mmap(int(mapped.Fd()), 0, 100, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED))

	must(plain.WriteString("fsync,"))
	check(plain.Sync())
	n := copy(memory, "msync,")
	check(unix.Msync(memory, unix.MS_SYNC))

	must(plain.WriteString("write,"))
	copy(memory[n:], "store,")
	fmt.Println("written")
	time.Sleep(time.Hour)
}

// listener accepts a connection and holds it.
func listener() {
	l := must(net.Listen("tcp4", ":7"))
	fmt.Println("listening")
	conn := must(l.Accept())
	fmt.Println("connected")
	must(conn.Read(make([]byte, 1)))
}

// caller connects to the first host. For each input, it sends that and prints how the connection fares.
func caller() {
	conn := must(net.Dial("tcp4", Address(0)+":7"))
	fmt.Println("connected")
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		must(conn.Write(in.Bytes()))
		check(conn.SetReadDeadline(time.Now().Add(time.Second / 2)))
		_, err := conn.Read(make([]byte, 1))
		fmt.Println(err)
	}
}

// diskOwner keeps a process writing to a disk that has been through a power loss.
func diskOwner(dir string) {
	s := openWithDisks(dir, "a")
	s.Do(Request{PowerOff: []PowerLoss{{"a", true}}})
	s.Do(Request{PowerOn: "a"})
	s.Do(Request{Process: 1, Start: standIn("writer", "a", filepath.Join(dir, "a"))})
	for e := range s.Events {
		fmt.Println(e.Line + e.Failure)
	}
}

func standIn(role, host, dir string) *Command {
	return &Command{Host: host, Dir: dir, Args: []string{Self}, Env: []string{"STAND_IN=" + role}, Log: os.DevNull}
}

func script(text, host, dir string) *Command {
	return &Command{Host: host, Dir: dir, Args: []string{"/bin/sh", "-c", text}, Env: os.Environ(), Log: os.DevNull}
}

// openWithDisks gives each host the disk HOST/data, with one file.
func openWithDisks(dir string, hosts ...string) *Sandbox {
	config := Config{Hosts: hosts, Scratch: []string{dir}, Disks: map[string]string{}}
	for _, host := range hosts {
		config.Disks[host] = filepath.Join(dir, host, "data")
		check(os.MkdirAll(config.Disks[host], 0o700))
		check(os.WriteFile(filepath.Join(config.Disks[host], "installed"), []byte("installed,"), 0o600))
	}

	s := must(Open(config))
	check(s.MountDisks())
	return s
}

// needDisks skips a test if the system's own tools cannot mount an image.
func needDisks(t *testing.T) {
	needNamespaces(t)
	cmd := exec.Command("unshare", "--mount", "sh", "-c", "mkdir dir && mkfs.ext4 -q image 4M && mount -o loop image dir")
	cmd.Dir = t.TempDir()
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Skipf("needs root, loop devices and mkfs.ext4: %v: %s", err, out)
	}
}

// countMentions returns how many of the files that match a pattern contain a text.
func countMentions(pattern, text string) (n int) {
	for _, file := range must(filepath.Glob(pattern)) {
		if content, _ := os.ReadFile(file); strings.Contains(string(content), text) {
			n++
		}
	}
	return n
}

const loopImages, allMounts = "/sys/block/loop*/loop/backing_file", "/proc/[0-9]*/mountinfo"

func requireNoDisks(t *testing.T, dir string) {
	require.Eventually(t, func() bool { return countMentions(loopImages, dir)+countMentions(allMounts, dir) == 0 }, time.Minute, pollPause)
	require.Eventually(t, func() bool { return unix.Access(dir, unix.F_OK) != nil }, time.Minute, pollPause)
}

func TestOnlyFlushedBytesSurviveAPowerLoss(t *testing.T) {
	needDisks(t)
	dir, hosts := t.TempDir(), []string{"flushed", "first", "second", "spared"}
	s := openWithDisks(dir, hosts...)
	defer requireNoDisks(t, dir)
	defer s.Close()

	var losses []PowerLoss
	for i, host := range hosts {
		s.Do(Request{Process: 1 + i, Start: standIn("writer", host, filepath.Join(dir, host))})
		require.Equal(t, Event{Process: 1 + i, Line: "written"}, <-s.Events)
		if host == "flushed" {
			s.Do(Request{Flush: true})
		}
		losses = append(losses, PowerLoss{host, host != "spared"})
	}
	s.Do(Request{PowerOff: losses})
	for range hosts {
		require.Equal(t, "signal: killed", (<-s.Events).Exit)
	}

	const all, flushed = "installed,fsync,write,msync,store,", "installed,fsync,msync,"
	for i, want := range []string{all, flushed, flushed, all} {
		s.Do(Request{PowerOn: hosts[i]})
		s.Do(Request{Process: 10 + i, Start: script(`cat installed plain mapped | tr -d '\0'; echo; touch new`, hosts[i], s.disks[hosts[i]])})
		require.Equal(t, Event{Process: 10 + i, Line: want}, <-s.Events, hosts[i])
		require.Equal(t, Success, (<-s.Events).Exit)
	}
}

func TestAPowerLossClosesNoConnection(t *testing.T) {
	needNamespaces(t)
	s := must(Open(Config{Hosts: []string{"a", "b"}}))
	defer s.Close()
	s.Do(Request{Process: 1, Start: standIn("listener", "a", "")})
	require.Equal(t, "listening", (<-s.Events).Line)
	s.Do(Request{Process: 2, Start: standIn("caller", "b", "")})
	require.Equal(t, []string{"connected", "connected"}, []string{(<-s.Events).Line, (<-s.Events).Line})

	s.Do(Request{PowerOff: []PowerLoss{{Host: "a"}}})
	require.Equal(t, Event{Process: 1, Exit: "signal: killed"}, <-s.Events)
	s.Do(Request{PowerOn: "a"})
	s.Do(Request{Process: 2})
	require.Contains(t, (<-s.Events).Line, "i/o timeout", "no FIN, not even a retransmitted one")

	s.Do(Request{Process: 2, Input: "x"})
	require.Contains(t, (<-s.Events).Line, "connection reset")
}

func TestAPowerLossEndsDaemons(t *testing.T) {
	needNamespaces(t)
	s, dir := must(Open(Config{Hosts: []string{"a"}})), t.TempDir()
	defer s.Close()
	s.Do(Request{Process: 1, Start: script(`setsid flock lock sh -c 'echo locked; exec sleep 3600' & exec sleep 3600`, "a", dir)})
	require.Equal(t, "locked", (<-s.Events).Line)

	s.Do(Request{PowerOff: []PowerLoss{{Host: "a"}}})
	require.Equal(t, "signal: killed", (<-s.Events).Exit)
	s.Do(Request{PowerOn: "a"})
	s.Do(Request{Process: 2, Start: script("flock -w 10 lock true", "a", dir)})
	require.Equal(t, Success, (<-s.Events).Exit)
}

func TestNoDiskSurvivesAKilledOwner(t *testing.T) {
	needDisks(t)
	dir := t.TempDir()
	cmd := exec.CommandContext(t.Context(), must(os.Executable()), dir)
	cmd.Env = append(os.Environ(), "STAND_IN=disk-owner")
	out := bufio.NewReader(must(cmd.StdoutPipe()))
	require.NoError(t, cmd.Start())
	require.Equal(t, "written\n", must(out.ReadString('\n')))
	require.Equal(t, 1, countMentions(loopImages, dir))
	require.Positive(t, countMentions(allMounts, dir))
	require.Zero(t, countMentions("/proc/thread-self/mountinfo", dir), "the mount is private")

	require.NoError(t, cmd.Process.Kill())
	require.Error(t, cmd.Wait())
	requireNoDisks(t, dir)
}
