package sandbox

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

func TestMain(m *testing.M) {
	Main()
	switch os.Getenv("STAND_IN") {
	case "peer":
		peer()
	case "owner":
		owner(os.Args[1])
	case "disk-owner":
		diskOwner(os.Args[1])
	case "writer":
		writer()
	case "listener":
		listener()
	case "caller":
		caller()
	default:
		m.Run()
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// peer prints what it sees of the machine, then the datagrams that it receives. It sends each input "ADDRESS TEXT" as one.
func peer() {
	conn := must(net.ListenUDP("udp4", &net.UDPAddr{Port: 7}))
	seen := []string{must(os.Hostname()), fmt.Sprint(os.Getppid())}
	for _, address := range must(net.InterfaceAddrs()) {
		if ip := address.(*net.IPNet).IP.To4(); ip != nil {
			seen = append(seen, ip.String())
		}
	}
	fmt.Println(strings.Join(seen, " "))
	go func() {
		for b := make([]byte, 100); ; {
			fmt.Println(string(b[:must(conn.Read(b))]))
		}
	}()
	for in := bufio.NewScanner(os.Stdin); in.Scan(); fmt.Println("sent") {
		to, text, _ := strings.Cut(in.Text(), " ")
		must(conn.WriteToUDP([]byte(text), &net.UDPAddr{IP: net.ParseIP(to), Port: 7}))
	}
}

// owner starts a daemon that has left its process group and holds a named pipe open.
func owner(dir string) {
	s := must(Open(Config{Hosts: []string{"a"}, Scratch: []string{filepath.Join(dir, "scratch")}}))
	s.Do(Request{Process: 1, Start: &Command{Host: "a", Dir: dir, Log: os.DevNull, Env: os.Environ(),
		Args: []string{"/bin/sh", "-c", `setsid sh -c 'echo alive; exec sleep 3600' >pipe & wait`}}})
	for range s.Events {
	}
}

// needNamespaces skips a test on a machine that forbids namespaces. Probe alone cannot tell, because a bug in the sandbox fails it too.
func needNamespaces(t *testing.T) {
	probeErr := Probe()
	if probeErr == nil {
		return
	}

	out, err := exec.Command("unshare", "--map-root-user", "--net", "--pid", "--fork", "--mount-proc", "true").CombinedOutput()
	if err != nil {
		t.Skipf("unshare cannot create the namespaces either: %v: %s", err, out)
	}
	t.Fatal(probeErr)
}

func TestCutDropsOneDirectionUntilHealed(t *testing.T) {
	needNamespaces(t)
	hosts := []string{"a", "b"}
	s := must(Open(Config{Hosts: hosts}))
	defer s.Close()
	for i, host := range hosts {
		s.Do(Request{Process: i + 1, Start: &Command{Host: host, Args: []string{Self}, Env: []string{"STAND_IN=peer"}, Log: os.DevNull}})
		require.Equal(t, Event{Process: i + 1, Line: host + " 1 127.0.0.1 " + Address(i)}, <-s.Events)
	}
	passes := func(from, to int, text string) {
		s.Do(Request{Process: from, Input: Address(to-1) + " " + text})
		require.ElementsMatch(t, []Event{{Process: from, Line: "sent"}, {Process: to, Line: text}}, []Event{<-s.Events, <-s.Events})
	}
	passes(1, 2, "before")
	s.Do(Request{Cut: &Link{"a", "b"}})
	s.Do(Request{Process: 1, Input: Address(1) + " dropped"})
	require.Equal(t, Event{Process: 1, Line: "sent"}, <-s.Events)
	passes(2, 1, "the other direction")
	s.Do(Request{Heal: &Link{"a", "b"}})
	passes(1, 2, "after") // the dropped datagram would have come first

	s.Do(Request{Process: 1, Signal: Pause})
	s.Do(Request{Process: 1, Signal: Kill})
	require.Equal(t, Event{Process: 1, Exit: "signal: killed"}, <-s.Events)
	s.Do(Request{Process: 3, Start: &Command{Host: "a", Args: []string{"/no/such/broker"}, Log: os.DevNull}})
	require.Contains(t, (<-s.Events).Failure, "/no/such/broker")
}

func TestNothingSurvivesAKilledOwner(t *testing.T) {
	needNamespaces(t)
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "scratch"), 0o700))
	require.NoError(t, unix.Mkfifo(filepath.Join(dir, "pipe"), 0o600))
	cmd := exec.CommandContext(t.Context(), must(os.Executable()), dir)
	cmd.Env = append(os.Environ(), "STAND_IN=owner")
	require.NoError(t, cmd.Start())
	pipe := bufio.NewReader(must(os.Open(filepath.Join(dir, "pipe"))))
	require.Equal(t, "alive\n", must(pipe.ReadString('\n')))

	require.NoError(t, cmd.Process.Kill())
	require.Error(t, cmd.Wait())
	_, err := pipe.ReadByte()
	require.ErrorIs(t, err, io.EOF, "the pipe closes when the daemon is gone")
	require.NoDirExists(t, filepath.Join(dir, "scratch"))
}
