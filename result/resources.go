package result

import "github.com/mqsim/mqsim/internal/base/i18n"

// ResourceKind is a part of a host that can limit throughput.
type ResourceKind string

// The kinds of resources.
const (
	NetworkIn  ResourceKind = "network-in"
	NetworkOut ResourceKind = "network-out"
	Disk       ResourceKind = "disk"
	CPU        ResourceKind = "cpu"    // all cores together
	Thread     ResourceKind = "thread" // one thread, pool of threads, lock or Erlang process
)

// Resource is the use of one part of a host.
type Resource struct {
	Host   string       `json:"host"`
	Client bool         `json:"client,omitempty"`
	Kind   ResourceKind `json:"kind"`
	// Name is the name of a thread.
	Name string `json:"name,omitempty"`
	// Threads is the size of a pool of threads, and Setting the broker's setting that decides it. If each connection stays with one
	// thread of the pool, the utilization is that of the busiest thread, and otherwise the mean.
	Threads int    `json:"threads,omitempty"`
	Setting string `json:"setting,omitempty"`
	// Utilization is the share of the time in which it was busy, from 0 to 100.
	Utilization Number `json:"utilization"`
	// Demand and Capacity are the bytes per second of a link or a disk. The demand on a disk is what programs wrote plus
	// what was read from the device, so it exceeds the capacity while the page cache fills. It includes what lagging replicas
	// have yet to write, if the disk has no room for that.
	Demand   int64 `json:"demand,omitempty"`
	Capacity int64 `json:"capacity,omitempty"`
}

// Load is the percentage of the resource's capacity that was asked for. For a disk only bytes count, because group
// commits keep it busy at any rate.
func (r Resource) Load() Number {
	if r.Kind == Disk && r.Capacity > 0 {
		return Percent(r.Demand, r.Capacity)
	}
	return r.Utilization
}

// saturation is the load from which a resource counts as full. Request-response protocols leave gaps, so few reach 100 %.
const saturation = 80 * million

// Saturated reports whether the resource is full. A disk that is always busy is full if bytes take most of its time.
func (r Resource) Saturated() bool {
	return r.Load() >= saturation || (r.Busy() && 2*r.Load() > r.Utilization)
}

// Busy reports whether the resource was hardly ever idle.
func (r Resource) Busy() bool { return r.Utilization >= saturation }

// Label names the resource and its host.
func (r Resource) Label() Text {
	switch r.Kind {
	case NetworkIn:
		return i18n.Textf("inbound link of %s", r.Host)
	case NetworkOut:
		return i18n.Textf("outbound link of %s", r.Host)
	case Disk:
		return i18n.Textf("disk of %s", r.Host)
	case Thread:
		if r.Threads > 1 {
			return i18n.Textf("%s threads of %s", r.Name, r.Host)
		}
		return i18n.Textf("%s thread of %s", r.Name, r.Host)
	}
	return i18n.Textf("CPU of %s", r.Host)
}

// Limit is the saturated resource of a run.
type Limit struct {
	Resource `json:"resource"`
	// Phase is steady, fault or recovery if the resource was saturated in that phase, but not over the whole window.
	Phase string `json:"phase,omitempty"`
	// PageCacheOnly says that the throughput lasts only until the page cache is full.
	PageCacheOnly bool `json:"page_cache_only,omitempty"`
}

// Resources has, of each kind, the busiest resource of each server and the busiest of all clients. Idle ones are left out.
type Resources []Resource

// Limit returns the resource that limits throughput. If none is saturated, it returns the one with the highest load and
// false. Saturated hardware comes before a saturated thread, which may only be waiting for it.
func (rs Resources) Limit() (limit Resource, saturated bool) {
	rank := func(r Resource) int {
		switch {
		case !r.Saturated():
			return 0
		case r.Kind == Thread:
			return 1
		}
		return 2
	}
	for _, r := range rs {
		if rank(r) > rank(limit) || (rank(r) == rank(limit) && r.Load() > limit.Load()) {
			limit = r
		}
	}
	return limit, limit.Saturated()
}

// PageCacheOnly reports whether a disk was given more bytes than it can write, so that the rate lasts only until the page
// cache is full. It returns the disk with the highest load.
func (rs Resources) PageCacheOnly() (disk Resource, only bool) {
	for _, r := range rs {
		if r.Kind == Disk && r.Load() > disk.Load() {
			disk = r
		}
	}
	return disk, disk.Load() > Int(105) // throttled writers hover around 100 %
}
