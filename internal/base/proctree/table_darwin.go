package proctree

import (
	"os"

	"golang.org/x/sys/unix"
)

func executable() (string, error) { return os.Executable() }

// adoptOrphans is not possible here: a process escapes if it has left the group and its parent has exited.
func adoptOrphans() {}

func processes() (all []process) {
	table, _ := unix.SysctlKinfoProcSlice("kern.proc.all") // without it, only the process group is reached
	for i := range table {
		all = append(all, process{int(table[i].Proc.P_pid), int(table[i].Eproc.Ppid), int(table[i].Eproc.Pgid)})
	}
	return all
}
