//go:build unix && !linux && !darwin

package proctree

import "os"

// Here a guard reaches only the command's process group.

func executable() (string, error) { return os.Executable() }
func adoptOrphans()               {}
func processes() []process        { return nil }
