package audit

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
)

// This file fits the assumed load and hardware to the settings, so that only the files can make the healthy run fail.

const (
	usualMessageSize = 1 << 10
	minMessageSize   = 64
	lowWatermark     = 100 // thousandths of the memory
	maxDisk          = 4 << 40
	spareDisk        = 100 << 30

	rebalanceDelay = "group.initial.rebalance.delay.ms"
)

// values returns a numeric setting of each host; none if the cluster does not have the setting.
func (p *plan) values(section models.Section, name string) (out []int64) {
	if p.applies(section, name) {
		for _, host := range p.hosts {
			out = append(out, p.set.ForHost(host).Int(section, name))
		}
	}
	return out
}

// messageSize returns a size that the brokers and the producers accept, with room for headers.
func (p *plan) messageSize() int64 {
	size := int64(usualMessageSize)
	for _, name := range []string{"message.max.bytes", "max.request.size", "maxMessageSize", "max_message_size"} {
		for _, limit := range slices.Concat(p.values(models.Broker, name), p.values(models.ProducerSection, name)) {
			size = min(size, limit/2)
		}
	}
	return max(size, minMessageSize)
}

// needsKeys reports whether topics are compacted by default, and so reject messages without a key.
func (p *plan) needsKeys() bool {
	return p.Model == kafka && slices.ContainsFunc(p.hosts, func(host string) bool {
		return strings.Contains(p.set.ForHost(host).Str(models.Broker, "log.cleanup.policy"), "compact")
	})
}

// delaysFirstRebalance reports whether a new group waits for longer than by default.
func (p *plan) delaysFirstRebalance() bool {
	return slices.ContainsFunc(p.values(models.Broker, rebalanceDelay), func(ms int64) bool { return ms > 3000 })
}

// hardware returns the lines of a scenario that keep RabbitMQ's hosts clear of its alarms. The importer reports a volume
// that is too small, and states an absolute watermark as a share of the memory in the files.
func (p *plan) hardware() (lines []string) {
	if p.Model != rabbitmq {
		return nil
	}
	if limit := slices.Max(p.values(models.Broker, "disk_free_limit")); limit > spareDisk/10 {
		lines = append(lines, fmt.Sprintf("disk: {capacity: %dGiB}", (min(limit, maxDisk-spareDisk)+spareDisk)>>30))
	}
	if p.Memory.Value != "" && slices.Min(p.values(models.Broker, "vm_memory_high_watermark")) < lowWatermark {
		lines = append(lines, "cpu: {memory: "+p.Memory.Value+"}")
	}
	return lines
}
