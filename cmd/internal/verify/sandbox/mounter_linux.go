package sandbox

import (
	"encoding/json"
	"os"
	"os/exec"

	"golang.org/x/sys/unix"
)

// mounterFD is the supervisor's socket to the mounter. It sends the name of a host whose disk is to drop what was not flushed,
// and receives the text of an error, or "".
const mounterFD = 3

// mounter does for a supervisor what its user namespace forbids: mounting ext4. It is a thread of the owner with a mount
// namespace of its own, from which mounts propagate only into the sandbox.
type mounter struct {
	thread
	disks  map[string]*disk // by host
	served chan struct{}
}

// startWithMounter starts a supervisor as the child of a new mounter.
func startWithMounter(supervisor *exec.Cmd) (*mounter, error) {
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	near, far := os.NewFile(uintptr(pair[0]), "supervisor"), os.NewFile(uintptr(pair[1]), "mounter")
	supervisor.ExtraFiles = []*os.File{far}

	m := &mounter{thread: newThread(), disks: map[string]*disk{}, served: make(chan struct{})}
	go m.serve(near)
	if err = m.run(isolateMounts); err == nil {
		err = m.run(supervisor.Start)
	}
	_ = far.Close() // so that serve ends with the supervisor
	if err != nil {
		m.close()
		return nil, err
	}
	return m, nil
}

// isolateMounts separates the mounts of this thread from the machine's, and then shares them with the namespaces of its children.
func isolateMounts() error {
	if err := unix.Unshare(unix.CLONE_NEWNS); err != nil {
		return os.NewSyscallError("unshare", err)
	}
	for _, propagation := range []uintptr{unix.MS_PRIVATE, unix.MS_SHARED} {
		if err := unix.Mount("", "/", "", unix.MS_REC|propagation, ""); err != nil {
			return os.NewSyscallError("mount", err)
		}
	}
	return nil
}

// add puts a directory of a host on a new disk.
func (m *mounter) add(host, dir string) error {
	return m.run(func() error {
		d, err := newDisk(dir)
		if err != nil {
			return err
		}
		m.disks[host] = d
		return d.mount()
	})
}

func (m *mounter) serve(socket *os.File) {
	defer close(m.served)
	defer func() { _ = socket.Close() }()

	var host string
	for in := json.NewDecoder(socket); in.Decode(&host) == nil; {
		failure := ""
		if err := m.run(func() error { return m.dropUnflushed(host) }); err != nil {
			failure = err.Error()
		}
		_ = json.NewEncoder(socket).Encode(failure) // if the supervisor has ended, so does the loop
	}
}

func (m *mounter) dropUnflushed(host string) error {
	if m.disks[host] == nil {
		return unix.ENODEV
	}
	return m.disks[host].dropUnflushed()
}

// close waits for the end of the supervisor, and frees the disks.
func (m *mounter) close() {
	<-m.served
	_ = m.run(func() error {
		for _, d := range m.disks {
			_ = unix.Unmount(d.dir, unix.MNT_DETACH|unix.UMOUNT_NOFOLLOW) // the mount is gone if its directory was removed
			_ = d.device.Close()
		}
		return nil
	})
	close(m.thread)
}
