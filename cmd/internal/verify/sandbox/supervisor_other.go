//go:build !linux

package sandbox

import (
	"errors"
	"os/exec"
)

// Main does nothing: only Linux has a supervisor.
func Main() {}

// EndWithParent does nothing: only Linux can do that.
func EndWithParent(*exec.Cmd) {}

func supervisorCommand() *exec.Cmd { return nil }

type mounter struct{}

func startWithMounter(*exec.Cmd) (*mounter, error) { return nil, errors.ErrUnsupported }

func (*mounter) add(_, _ string) error { return errors.ErrUnsupported }

func (*mounter) close() {}
