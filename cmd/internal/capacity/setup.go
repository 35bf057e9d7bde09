package capacity

import (
	"cmp"
	"math"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// Setup is what the rates of a system were measured on. Bandwidths are in bytes per second.
type Setup struct {
	Brokers       int           `json:"brokers"`
	Profile       string        `json:"hardware"`
	Cores         int           `json:"cores"`
	CPUSpeed      float64       `json:"cpu_speed"`
	CPULimit      float64       `json:"cpu_limit,omitempty"` // cpu.cores, if that has a fraction
	Disks         int           `json:"disks"`
	DiskBandwidth int64         `json:"disk_bandwidth"`
	Fsync         result.Number `json:"fsync"`
	LinkBandwidth int64         `json:"link_bandwidth"`
	TLS           string        `json:"tls"` // none, clients, servers or all
	Partitions    int           `json:"partitions"`
	Producers     int           `json:"producers"`
	Consumers     int           `json:"consumers"`
	// StatedProducers and StatedConsumers say that the user has given that number, although the load is assumed.
	StatedProducers bool `json:"stated_producers,omitempty"`
	StatedConsumers bool `json:"stated_consumers,omitempty"`
	// CompressionRatio is the ratio that was applied; Uncompressed says that compression is set and was not counted.
	CompressionRatio float64 `json:"compression_ratio,omitempty"`
	Uncompressed     bool    `json:"uncompressed,omitempty"`
	// Assumed has those of cpu.cores, disk.bandwidth, disk.fsync, network.bandwidth, partitions and load that are guesses.
	Assumed []string `json:"assumed,omitempty"`

	stated Load // the parts of an assumed load that compare was given
}

const (
	assumedCores      = "cpu.cores"
	assumedDisk       = "disk.bandwidth"
	assumedFsync      = "disk.fsync"
	assumedLink       = "network.bandwidth"
	assumedPartitions = "partitions"
	assumedLoad       = auditrecord.AssumedLoad
)

func (c *cluster) setup(healthy *runner.Measurement) *Setup {
	h := c.sc.HardwareOf(c.sys)
	s := &Setup{
		Brokers: len(healthy.Brokers), Profile: h.Profile, Cores: h.Cores, CPUSpeed: float64(cmp.Or(h.CPUSpeed, 1000)) / 1000,
		CPULimit: float64(h.CPULimit) / 1000,
		Disks:    max(1, c.sc.Config(c.sys).Host.Disks), DiskBandwidth: h.Bandwidth, Fsync: result.Seconds(int64(h.Fsync)), LinkBandwidth: h.NIC,
		TLS: h.TLS.String(), Partitions: len(healthy.Partitions), Producers: c.load.Producers, Consumers: c.load.Consumers, Uncompressed: c.uncompressed(),
	}
	if c.compresses() {
		s.CompressionRatio = c.ratio
	}
	for _, key := range []string{assumedCores, assumedDisk, assumedFsync, assumedLink} {
		if c.sc.AssumesHardware(c.written(), key) {
			s.Assumed = append(s.Assumed, key)
		}
	}
	if c.sc.Assumed.Partitions {
		s.Assumed = append(s.Assumed, assumedPartitions)
	}
	if c.sc.Assumed.Load {
		s.Assumed = append(s.Assumed, assumedLoad)
		producers, consumers := c.findAssumedClients()
		s.stated = c.stated
		s.StatedProducers, s.StatedConsumers = !producers, !consumers
	}
	return s
}

// assumes takes the nil Setup of an earlier release's report.
func (s *Setup) assumes(what string) bool { return s != nil && slices.Contains(s.Assumed, what) }

func (s *Setup) marked(what string, text i18n.Text) i18n.Text {
	if s.assumes(what) {
		return i18n.Textf("%s (assumed)", text)
	}
	return text
}

// items describe the hardware and the load.
func (s *Setup) items(model string, messageSize float64) []i18n.Text {
	if s == nil {
		return nil
	}
	hardware := []i18n.Text{
		s.marked(assumedCores, i18n.Pluralf(s.Cores, "%d core", "%d cores", s.Cores)),
		s.marked(assumedDisk, i18n.Pluralf(s.Disks, "%d disk of %s MB/s", "%d disks of %s MB/s", s.Disks, megabytes(float64(s.DiskBandwidth)))),
		s.marked(assumedFsync, i18n.Textf("fsync in %s", span(float(s.Fsync)))),
		s.marked(assumedLink, i18n.Textf("a link of %s MB/s", megabytes(float64(s.LinkBandwidth)))),
	}
	if s.CPULimit > 0 {
		hardware[0] = i18n.Textf("a CPU limit of %s", figure(s.CPULimit))
	}
	if s.CPUSpeed != 1 {
		hardware = append(hardware, i18n.Raw("cpu.speed="+figure(s.CPUSpeed)))
	}
	if s.TLS != "none" {
		hardware = append(hardware, i18n.Raw("network.tls="+s.TLS))
	}
	guess := func(isStated bool, text i18n.Text) i18n.Text {
		if isStated {
			return text
		}
		return s.marked(assumedLoad, text)
	}
	load := []i18n.Text{
		s.marked(assumedPartitions, partitions(model, s.Partitions)),
		guess(s.StatedProducers, i18n.Pluralf(s.Producers, "%d producer", "%d producers", s.Producers)),
		guess(s.StatedConsumers, i18n.Pluralf(s.Consumers, "%d consumer", "%d consumers", s.Consumers)),
	}
	if s.assumes(assumedLoad) {
		load = append(load, guess(s.stated.MessageSize > 0, i18n.Textf("messages of %s B", figure(math.Round(messageSize)))))
	}
	if rate := s.stated.Rate.rate(messageSize); rate > 0 {
		load = append(load, i18n.Textf("%s messages/s", figure(rate)))
	}
	if s.CompressionRatio > 0 {
		load = append(load, i18n.Textf("compression ratio %s", figure(s.CompressionRatio)))
	}
	if s.Uncompressed {
		load = append(load, i18n.T("counted as uncompressed"))
	}
	return []i18n.Text{
		i18n.Pluralf(s.Brokers, "hardware: %d broker with %s", "hardware: %d brokers, each with %s", s.Brokers, i18n.Join(hardware, ", ")),
		i18n.Textf("load: %s", i18n.Join(load, ", ")),
	}
}

func partitions(model string, n int) i18n.Text {
	if model == "kafka" {
		return i18n.Pluralf(n, "%d partition", "%d partitions", n)
	}
	return i18n.Pluralf(n, "%d queue", "%d queues", n)
}
