package sandbox

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// diskSize keeps a broker far from its limits of disk usage. The image is sparse.
	diskSize = 64 << 30

	// ext4Shutdown is EXT4_IOC_SHUTDOWN, _IOR('X', 125, __u32). It borrows the bits for reading, which differ between architectures.
	ext4Shutdown = unix.FS_IOC_GETFLAGS&0xe0000000 | 4<<16 | 'X'<<8 | 125
	// noLogFlush is EXT4_GOING_FLAGS_NOLOGFLUSH: neither data nor the journal is written.
	noLogFlush = 2

	// unmountLimit is how long killed processes may take to release their files.
	unmountLimit = 30 * time.Second
)

// disk is an ext4 file system on a loop device. Its image has no name, and its device detaches itself when it is neither open
// nor mounted, so the kernel frees both however this process ends.
type disk struct {
	dir    string
	device *os.File
}

// newDisk returns a disk with a copy of a directory, over which it is to be mounted.
func newDisk(dir string) (*disk, error) {
	image, err := os.CreateTemp(filepath.Dir(dir), "disk-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = image.Close() }() // nothing is written through it

	if err := errors.Join(os.Remove(image.Name()), image.Truncate(diskSize)); err != nil {
		return nil, err
	}
	mkfs := exec.Command("mkfs.ext4", "-q", "-F", "-d", dir, "-J", "size=64", "-O", "^resize_inode",
		"-E", "nodiscard,lazy_itable_init=1,lazy_journal_init=1", "/proc/self/fd/3")
	mkfs.ExtraFiles = []*os.File{image}
	EndWithParent(mkfs)
	if out, err := mkfs.CombinedOutput(); err != nil {
		return nil, errors.New(strings.TrimSpace(fmt.Sprintf("%v %s", err, out)))
	}

	device, err := attach(image)
	if err != nil {
		return nil, err
	}
	return &disk{dir: dir, device: device}, nil
}

// attach opens a free loop device for an image.
func attach(image *os.File) (*os.File, error) {
	control, err := os.Open("/dev/loop-control")
	if err != nil {
		return nil, err
	}
	defer func() { _ = control.Close() }()

	const attempts = 20 // another program can take the device first
	config := unix.LoopConfig{Fd: uint32(image.Fd()), Info: unix.LoopInfo64{Flags: unix.LO_FLAGS_AUTOCLEAR}}
	for attempt := 1; ; attempt++ {
		number, err := unix.IoctlRetInt(int(control.Fd()), unix.LOOP_CTL_GET_FREE)
		if err != nil {
			return nil, os.NewSyscallError("LOOP_CTL_GET_FREE", err)
		}
		device, err := os.OpenFile(fmt.Sprint("/dev/loop", number), os.O_RDWR, 0)
		if err != nil {
			return nil, err
		}
		if err = unix.IoctlLoopConfigure(int(device.Fd()), &config); err == nil {
			return device, nil
		}

		_ = device.Close()
		if !errors.Is(err, unix.EBUSY) || attempt == attempts {
			return nil, os.NewSyscallError("LOOP_CONFIGURE", err)
		}
		time.Sleep(pollPause)
	}
}

func (d *disk) mount() error {
	return os.NewSyscallError("mount", unix.Mount(d.device.Name(), d.dir, "ext4", unix.MS_NOSUID|unix.MS_NODEV, "noinit_itable,errors=remount-ro"))
}

// dropUnflushed discards the page cache and the open transaction of the journal, and recovers the file system as a boot does.
func (d *disk) dropUnflushed() error {
	if err := d.shutDown(); err != nil {
		return err
	}

	err := unix.Unmount(d.dir, unix.UMOUNT_NOFOLLOW)
	for end := time.Now().Add(unmountLimit); errors.Is(err, unix.EBUSY) && time.Now().Before(end); {
		time.Sleep(pollPause)
		err = unix.Unmount(d.dir, unix.UMOUNT_NOFOLLOW)
	}
	if err != nil {
		return os.NewSyscallError("umount", err)
	}
	return d.mount()
}

// shutDown ends all writes to the device.
func (d *disk) shutDown() error {
	root, err := os.Open(d.dir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()

	// Without the mount, the call would stop a file system of this machine.
	var mounted, own unix.Stat_t
	if err := errors.Join(unix.Fstat(int(root.Fd()), &mounted), unix.Fstat(int(d.device.Fd()), &own)); err != nil {
		return err
	}
	if mounted.Dev != own.Rdev {
		return fmt.Errorf("%s: %w", d.dir, unix.EXDEV)
	}
	return os.NewSyscallError("EXT4_IOC_SHUTDOWN", unix.IoctlSetPointerInt(int(root.Fd()), ext4Shutdown, noLogFlush))
}
