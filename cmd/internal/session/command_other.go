//go:build !unix

package session

import "os/exec"

// ownProcessGroup does nothing where there are no process groups.
func ownProcessGroup(*exec.Cmd) (kill func()) { return func() {} }
