package scenarios

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Hardware is what the hosts of a run are made of: a named profile with the overrides of network:,
// disk: and cpu:.
type Hardware struct {
	Profile      string
	Cores        int
	SharedCPU    bool     // all hosts share Cores
	Latency      sim.Time // one way between two hosts
	Jitter       sim.Time // uniform, plus or minus
	NIC          int64    // bytes per second, each direction
	Write        sim.Time // one call into the page cache
	Fsync        sim.Time // one sync, without its bytes
	Bandwidth    int64    // of a disk, bytes per second
	RandomAccess sim.Time // of a disk
	Capacity     int64    // of a disk, bytes
	Memory       int64    // of a host, bytes
	ClientNIC    int64    // of a client's host; 0: NIC
	CPUSpeed     int64    // in thousandths; 0: 1000
	CPULimit     int64    // in thousandths of a core, if cpu.cores has a fraction; Cores is then rounded up
	TLS          sim.TLS  // which connections are encrypted
}

// Disk and memory sizes are assumptions. The memory is also the size of the page cache.
const (
	defaultCapacity = 100_000_000_000
	defaultMemory   = 8 << 30
)

// profiles are the rows of the language's hardware table, with the sizes above.
var profiles = []Hardware{
	{Profile: "cloud-ssd", Cores: 4, Latency: 250 * sim.Microsecond, Jitter: 50 * sim.Microsecond, NIC: 10e9 / 8,
		Write: 20 * sim.Microsecond, Fsync: 2 * sim.Millisecond, Bandwidth: 400e6},
	{Profile: "nvme", Cores: 16, Latency: 50 * sim.Microsecond, Jitter: 10 * sim.Microsecond, NIC: 25e9 / 8,
		Write: 10 * sim.Microsecond, Fsync: 100 * sim.Microsecond, Bandwidth: 2e9},
	{Profile: "hdd", Cores: 4, Latency: 250 * sim.Microsecond, Jitter: 50 * sim.Microsecond, NIC: 1e9 / 8,
		Write: 20 * sim.Microsecond, Fsync: 12 * sim.Millisecond, Bandwidth: 150e6, RandomAccess: 8 * sim.Millisecond},
	{Profile: "cross-zone", Cores: 4, Latency: sim.Millisecond, Jitter: 200 * sim.Microsecond, NIC: 10e9 / 8,
		Write: 20 * sim.Microsecond, Fsync: 2 * sim.Millisecond, Bandwidth: 400e6},
	{Profile: "truth-vm", Cores: 2, SharedCPU: true, Latency: 30 * sim.Microsecond, Jitter: 10 * sim.Microsecond, NIC: 10e9 / 8,
		Write: 20 * sim.Microsecond, Fsync: 280 * sim.Microsecond, Bandwidth: 300e6},
}

// DiskSpec and NetSpec are the hardware in the world's words.
func (h Hardware) DiskSpec() sim.DiskSpec {
	return sim.DiskSpec{Write: h.Write, Fsync: h.Fsync, Bandwidth: h.Bandwidth, RandomAccess: h.RandomAccess, Capacity: h.Capacity}
}

// NetSpec is the network between the hosts.
func (h Hardware) NetSpec() sim.NetSpec {
	return sim.NetSpec{Latency: h.Latency, Jitter: h.Jitter, Bandwidth: h.NIC, TLS: h.TLS}
}

// HostSpec is a template of a server host. With SharedCPU the caller sets CPU.
func (h Hardware) HostSpec() sim.HostSpec {
	return sim.HostSpec{Cores: h.Cores, CPULimit: h.CPULimit, NIC: h.NIC, Disks: 1, Disk: h.DiskSpec(), Server: true, Memory: h.Memory, CPUSpeed: h.CPUSpeed}
}

// MilliCores is cpu.cores in thousandths.
func (h Hardware) MilliCores() int64 { return cmp.Or(h.CPULimit, 1000*int64(h.Cores)) }

func profileNames() []string {
	var out []string
	for _, p := range profiles {
		out = append(out, p.Profile)
	}
	return out
}

const maxBytes = int64(1) << 50

// HardwareOf returns the hardware on which a system runs.
func (s *Scenario) HardwareOf(sys *System) Hardware { return *cmp.Or(sys.hardware, &s.Hardware) }

// hardware reads the last profile that one of the mappings names, and then the overrides of each in turn.
func (d *decoder) hardware(layers ...*object) Hardware {
	h := profiles[0]
	for _, o := range layers {
		h = profiles[slices.Index(profileNames(), o.word("hardware", h.Profile, profileNames()...))]
	}
	h.Capacity, h.Memory = defaultCapacity, defaultMemory
	for _, o := range layers {
		if net := o.d.object(o.field("network"), join(o.path, "network")); net != nil {
			h.readNetwork(net)
		}
		if disk := o.d.object(o.field("disk"), join(o.path, "disk")); disk != nil {
			h.readDisk(disk)
		}
		if cpu := o.d.object(o.field("cpu"), join(o.path, "cpu")); cpu != nil {
			h.readCPU(cpu)
		}
	}
	return h
}

// ownHardware reads the hardware keys of a system's entry over those of the scenario. It returns nil if there are none.
func (d *decoder) ownHardware(entry *object) *Hardware {
	keys := []string{"hardware", "network", "disk", "cpu"}
	if d.root == nil || !slices.ContainsFunc(keys, entry.has) {
		entry.known = append(entry.known, keys...)
		return nil
	}
	h := d.hardware(d.silent().object(d.root, ""), entry)
	return &h
}

func (h *Hardware) readNetwork(net *object) {
	h.Latency = net.span("latency", h.Latency)
	h.Jitter = net.span("jitter", min(h.Jitter, h.Latency))
	h.NIC = net.deviceBandwidth("bandwidth", h.NIC)
	h.ClientNIC = net.deviceBandwidth("clientBandwidth", h.ClientNIC)
	h.TLS = sim.TLS(slices.Index(sim.TLSNames(), net.word("tls", h.TLS.String(), sim.TLSNames()...)))
	if h.Jitter > h.Latency {
		net.fail("jitter", "must not exceed latency (%s)", h.Latency)
	}
	zoneKeys := []string{"betweenZones", "links"}
	if net.path == "network" {
		net.known = append(net.known, zoneKeys...) // read with the zones
	}
	net.other = func(key string) i18n.Text {
		if slices.Contains(zoneKeys, key) {
			return i18n.Textf("%s belongs at the top level", "network."+key)
		}
		return i18n.Text{}
	}
	net.done()
}

func (h *Hardware) readDisk(disk *object) {
	h.Write = disk.span("write", h.Write)
	h.Fsync = disk.span("fsync", h.Fsync)
	h.Bandwidth = disk.deviceBandwidth("bandwidth", h.Bandwidth)
	h.RandomAccess = disk.span("randomAccess", h.RandomAccess)
	h.Capacity = disk.deviceSize("capacity", h.Capacity)
	disk.done()
}

func (h *Hardware) readCPU(cpu *object) {
	milli := unit(cpu, "cores", "a number of cores (4, 1.5)", h.MilliCores(), parseCores)
	h.Cores, h.CPULimit = int((milli+999)/1000), 0
	if milli%1000 != 0 {
		h.CPULimit = milli
	}
	h.SharedCPU = cpu.boolean("shared", h.SharedCPU)
	h.Memory = cpu.deviceSize("memory", h.Memory)
	h.CPUSpeed = unit(cpu, "speed", "a factor (0.5, 2)", h.CPUSpeed, parseSpeed)
	cpu.done()
}

func parseCores(text string) (int64, error) {
	milli, ok := models.ParseMilli(text)
	if !ok || milli < 1 || milli > 256_000 {
		return 0, i18n.Errorf("%q is not a number of cores between 0.001 and 256", text)
	}
	return milli, nil
}

func parseSpeed(text string) (int64, error) {
	milli, ok := models.ParseMilli(text)
	switch {
	case !ok || milli < 1 || milli > 100_000:
		return 0, i18n.Errorf("%q is not a factor between 0.001 and 100", text)
	case milli == 1000:
		return 0, nil // the default, and so the same digest
	}
	return milli, nil
}

func (o *object) deviceBandwidth(key string, def int64) int64 {
	const unread = -1
	switch v := o.bandwidth(key, unread); {
	case v >= 1000:
		return v
	case v != unread:
		o.fail(key, "must be at least 1kB")
	}
	return def
}

func (o *object) deviceSize(key string, def int64) int64 {
	v := o.size(key, def)
	if v < 1<<20 || v > maxBytes {
		o.fail(key, "must be between 1MiB and 1024TiB")
		return def
	}
	return v
}

// OnOneMachine returns a copy of a system whose hosts share one machine, as those of mqsim verify do. It has the profile truth-vm,
// with so many cores of a speed in thousandths, and the system's sizes of memory and disks.
func (s *Scenario) OnOneMachine(sys *System, cores int, speed int64) *System {
	own, shared := s.HardwareOf(sys), profiles[slices.Index(profileNames(), "truth-vm")]
	shared.Cores, shared.CPUSpeed = cores, speed
	shared.Capacity, shared.Memory = own.Capacity, own.Memory
	moved := *sys
	moved.hardware = &shared
	return &moved
}
