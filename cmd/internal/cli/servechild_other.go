//go:build !unix

package cli

import "os/exec"

// ownProcessGroup does nothing where there are no process groups.
func ownProcessGroup(*exec.Cmd) (kill func()) { return func() {} }
