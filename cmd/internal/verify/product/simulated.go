package product

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// Roles has the hosts of each role, under the name that a selector gives it: primary(t0-0), controller.
type Roles map[string][]string

// Simulated is a system as the simulation sets it up. The real cluster copies its hosts and its placement of replicas.
type Simulated struct {
	Cluster models.Cluster
	// Hosts are the servers, the operator and the clients. Brokers are the servers that store messages.
	Hosts, Brokers []string
	// Partitions are the names of the partitions or queues of each stream.
	Partitions [][]string
	Roles      Roles
	// Memory is that of a server's host, in bytes.
	Memory int64
}

// Simulate runs the setup of a system, up to the moment at which clients would start.
func Simulate(sc *scenarios.Scenario, sys *scenarios.System, seed uint64) (*Simulated, error) {
	hardware, config, load := sc.HardwareOf(sys), sc.Config(sys), sc.Workload(sys)
	w := sim.NewWorld(seed, hardware.NetSpec())
	if hardware.SharedCPU {
		config.Host.CPU = sim.NewCPU(hardware.Cores, hardware.CPULimit)
	}
	cluster, err := Of(sys.Model).Model.Build(w, config)
	if err != nil {
		return nil, err
	}
	s := &Simulated{Cluster: cluster, Roles: Roles{}, Memory: hardware.Memory}
	for _, stream := range workload.NewDriver(w, cluster, config, &load).History().Streams {
		s.Partitions = append(s.Partitions, stream.Partitions)
	}
	cluster.Start()
	for ready, why := cluster.Ready(); !ready; ready, why = cluster.Ready() {
		if w.Now() > 5*sim.Minute {
			return nil, i18n.Errorf("the simulated cluster does not start: %s", why)
		}
		w.K.Run(w.Now() + sim.Second)
	}
	for _, h := range w.Hosts {
		s.Hosts = append(s.Hosts, h.Name)
		if h.Service(models.ServerService) != nil {
			s.Brokers = append(s.Brokers, h.Name)
		}
	}
	s.record("controller", "")
	for _, partition := range s.Named("") {
		s.record("primary", partition)
		s.record("replica", partition)
	}
	for _, group := range groupsOf(sys.Streams...) {
		s.record("group-coordinator", group)
	}
	return s, nil
}

// Role returns a key of Roles.
func Role(word, arg string) string {
	if arg == "" {
		return word
	}
	return word + "(" + arg + ")"
}

func (s *Simulated) record(word, arg string) {
	for _, h := range s.Cluster.Select(word, arg, word == "replica") {
		s.Roles[Role(word, arg)] = append(s.Roles[Role(word, arg)], h.Name)
	}
}

// Named returns the partition with a name, or the first one of a stream or broker group with it. "" names all partitions.
func (s *Simulated) Named(name string) []string {
	all := slices.Concat(s.Partitions...)
	if name == "" {
		return all
	}
	for _, partition := range all {
		if parts := append(strings.Split(partition, "/"), partition); slices.Contains(parts, name) || slices.Contains(parts, name+"-0") {
			return []string{partition}
		}
	}
	return nil
}

// Locate returns the numbers of a partition's stream and of the partition within it. The latter is -1 for an unknown name.
func (s *Simulated) Locate(name string) (stream int, partition int32) {
	for stream, names := range s.Partitions {
		if i := slices.Index(names, name); i >= 0 {
			return stream, int32(i)
		}
	}
	return 0, -1
}

// groupsOf returns the consumer groups that exist before the load.
func groupsOf(streams ...models.Stream) (groups []string) {
	for _, s := range streams {
		for _, g := range s.Consumers {
			if g.Group != "new" && !slices.Contains(groups, g.Group) {
				groups = append(groups, g.Group)
			}
		}
	}
	return groups
}
