package deployment

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Fact is something about the cluster as it is that wants a look.
type Fact struct {
	Kind string // isr, offline, no-volume, disk-limit, ignored-setting, or broken or probably-broken if the cluster cannot work as configured
	At   source.Place
	Text result.Text
	Fix  result.Text // if Text does not imply it
	// Topic and InSync, the copies that are there, are those of a partition that lacks one.
	Topic  string
	InSync int
	// Partition is its name, such as orders-3. Missing has the ids of the brokers that are out of sync, such as "2, 3".
	Partition, Missing string
	// Role is that of the servers without a volume: broker, controller or zookeeper.
	Role string
	// Check is the ID of the start-up check that found the cluster broken.
	Check string
}

// Missing is a file that a container needs and that was not found. A file on the command line can replace it.
type Missing struct {
	At      source.Place
	File    string
	Machine *Machine
}

// Fault is a Fact that keeps a server from working, while the files are read.
type Fault struct {
	Of  *Machine
	Why i18n.Msg
	Fact
}

// LacksFile says that a file of a server was not found.
func (d *Deployment) LacksFile(m *Machine) bool {
	return slices.ContainsFunc(d.Missing, func(f Missing) bool { return f.Machine == m })
}
