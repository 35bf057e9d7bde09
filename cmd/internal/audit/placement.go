package audit

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// placement is what matters in a failure about the brokers that hold a Kafka partition.
type placement struct {
	// replicas is the replication factor; 0 for the brokers' default.
	replicas int
	// crowded is the number of replicas in one zone, if that is more than a rack-aware assignment has.
	crowded int
	// stacked is the highest number of replicas on one machine.
	stacked int
}

// failureDomains says which brokers or nodes fail together. Each domain lists their numbers, which start at 1.
type failureDomains struct {
	zones     [][]int
	machines  [][]int // that of each broker
	rackAware bool
}

func (p *plan) failureDomains() *failureDomains {
	d, leaders := &failureDomains{rackAware: p.rackAware()}, p.leaders()
	numbers := func(hosts []string) (ids []int) {
		for _, host := range hosts {
			ids = sliceutil.AppendNew(ids, slices.Index(leaders, host)+1)
		}
		return ids
	}
	for _, host := range leaders {
		d.machines = append(d.machines, numbers(p.machine(host)))
	}
	for _, zone := range p.zones() {
		if ids := numbers(zone.Hosts); len(ids) > 0 {
			d.zones = append(d.zones, ids)
		}
	}
	return d
}

// placementOf returns the placement of a partition on some brokers, among which 0 is an unknown one.
func (d *failureDomains) placementOf(ids []int) placement {
	if slices.Contains(ids, 0) {
		return d.worstPlacement(len(ids))
	}
	return placement{replicas: len(ids), crowded: d.crowding(mostIn(d.zones, ids), len(ids)), stacked: mostIn(d.machines, ids)}
}

// worstPlacement returns the worst placement that Kafka may choose. Brokers that lack broker.rack can put all replicas
// into one zone or onto one machine.
func (d *failureDomains) worstPlacement(replicas int) placement {
	if d.rackAware {
		return placement{replicas: replicas, stacked: 1}
	}
	return placement{replicas: replicas, crowded: d.crowding(min(largest(d.zones), replicas), replicas), stacked: replicas}
}

// crowding returns the number of replicas in one zone, or 0 if a rack-aware assignment would have as many.
func (d *failureDomains) crowding(inZone, replicas int) int {
	if inZone <= d.evenShare(replicas) {
		return 0
	}
	return inZone
}

// evenShare returns the highest number of replicas that a rack-aware assignment puts into one zone. A broker outside
// of all zones is a rack of its own.
func (d *failureDomains) evenShare(replicas int) int {
	for share := 1; share < replicas; share++ {
		room := len(d.machines)
		for _, zone := range d.zones {
			room -= max(0, len(zone)-share)
		}
		if room >= min(replicas, len(d.machines)) {
			return share
		}
	}
	return replicas
}

// mostIn returns the highest number of some brokers that are in one domain.
func mostIn(domains [][]int, ids []int) (most int) {
	for _, domain := range domains {
		n := 0
		for _, id := range ids {
			if slices.Contains(domain, id) {
				n++
			}
		}
		most = max(most, n)
	}
	return most
}

// largest returns the size of the largest domain, and at least 1.
func largest(domains [][]int) int {
	size := 1
	for _, domain := range domains {
		size = max(size, len(domain))
	}
	return size
}

func (p *plan) rackAware() bool { return p.Setting(models.Broker, "broker.rack").Value != "" }

// assignment returns the broker ids of a partition of a kind that the broker with an index leads. The leader's
// zone and machine are those with the most replicas, because they fail.
func (p *plan) assignment(leader int, k *kind) []int {
	n, want := p.count("brokers"), p.replicasOf(k)
	ids, used := []int{leader + 1}, []int{p.zoneOf(brokerName(leader + 1))}
	machine := p.machine(brokerName(leader + 1))
	take := func(limit int, suits func(zone int, sameMachine bool) bool) {
		for step := 1; step < n && len(ids) < limit; step++ {
			id := (leader+step)%n + 1
			if zone := p.zoneOf(brokerName(id)); !slices.Contains(ids, id) && suits(zone, slices.Contains(machine, brokerName(id))) {
				ids, used = append(ids, id), append(used, zone)
			}
		}
	}
	take(min(k.stacked, want), func(_ int, sameMachine bool) bool { return sameMachine })
	take(min(k.crowded, want), func(zone int, _ bool) bool { return zone == used[0] })
	take(p.failureDomains().evenShare(want), func(zone int, sameMachine bool) bool { return zone >= 0 && zone == used[0] && !sameMachine })
	take(want, func(zone int, sameMachine bool) bool {
		return (zone < 0 && !sameMachine) || !slices.Contains(used, zone)
	})
	take(want, func(zone int, _ bool) bool { return zone != used[0] })
	take(want, func(_ int, sameMachine bool) bool { return !sameMachine })
	take(want, func(int, bool) bool { return true })
	return ids
}
