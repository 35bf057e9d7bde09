package sandbox

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// pollPause is the time between two looks at what the kernel is still doing.
const pollPause = 10 * time.Millisecond

// powerOff silences all the hosts before any process dies, so that no peer sees a connection close. The rest takes a while,
// and must not hold up the requests for other hosts.
func (s *supervisor) powerOff(losses []PowerLoss) error {
	for _, loss := range losses {
		if err := s.network[loss.Host].changeSilence(netlink.RuleAdd); err != nil {
			return err
		}
	}

	for _, loss := range losses {
		s.network[loss.Host].resetting.Go(func() {
			if err := s.reset(loss); err != nil {
				s.emit(Event{Failure: fmt.Sprintf("power-loss %s: %v", loss.Host, err)})
			}
		})
	}
	return nil
}

func (s *supervisor) powerOn(h *host) error {
	h.resetting.Wait()
	return h.changeSilence(netlink.RuleDel)
}

// reset takes from a host all that was in its memory: processes, page cache and sockets.
func (s *supervisor) reset(loss PowerLoss) error {
	h := s.network[loss.Host]
	if err := h.run(killNeighbours); err != nil {
		return err
	}
	if loss.DropUnflushed {
		if err := s.dropUnflushed(loss.Host); err != nil {
			return err
		}
	}
	return h.reconnect()
}

// killNeighbours kills the sandbox's processes in the network namespace of this thread, and waits until they are gone. A signal
// to their groups would miss daemons such as epmd.
func killNeighbours() error {
	own, err := os.Readlink("/proc/thread-self/ns/net")
	for found := true; found && err == nil; time.Sleep(pollPause) {
		var dirs []string
		dirs, err = filepath.Glob("/proc/[0-9]*")
		found = false
		for _, dir := range dirs {
			pid, _ := strconv.Atoi(filepath.Base(dir))
			if namespace, _ := os.Readlink(dir + "/ns/net"); namespace == own && pid > 1 {
				found = true
				_ = unix.Kill(pid, unix.SIGKILL) // it may have ended just now
			}
		}
	}
	return err
}

// dropUnflushed calls the mounter.
func (s *supervisor) dropUnflushed(host string) error {
	s.mounting.Lock()
	defer s.mounting.Unlock()

	if err := json.NewEncoder(s.mounter).Encode(host); err != nil {
		return err
	}
	var failure string
	if err := json.NewDecoder(s.mounter).Decode(&failure); err != nil || failure == "" {
		return err
	}
	return errors.New(failure)
}

// flush writes the page cache of all disks.
func (s *supervisor) flush() error {
	for _, dir := range s.Disks {
		root, err := os.Open(dir)
		if err != nil {
			return err
		}
		if err := errors.Join(unix.Syncfs(int(root.Fd())), root.Close()); err != nil {
			return err
		}
	}
	return nil
}
