package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/models"
)

// This file writes what a scenario needs and no file says: the machines and the load.

// assumedKeys is the number of message keys for a compacted topic, which rejects a message without one.
const assumedKeys = "1000"

// writeAssumed marks the guesses in a form that other commands read, and writes the assumed hardware.
func (inv *Inventory) writeAssumed(p *Page, lang string) {
	words := "hardware, load"
	if slices.ContainsFunc(inv.Clusters, func(c *Cluster) bool { return !c.knowsPartitions() }) {
		words += ", partitions"
	}
	p.Add(0, "assumed: ["+words+"]", say(lang, "remove a word when you have corrected its lines"), Place{})
	p.Add(0, "hardware: cloud-ssd", say(lang, "assumed, except for what cpu, disk and network set"), Place{})
}

// knowsPartitions reports whether the scenario has exactly the partitions or queues that the files give.
func (c *Cluster) knowsPartitions() bool {
	if len(c.Streams) == 0 {
		return c.Partitions.Value != "" && !c.cutPartitions
	}
	return !c.abridged && !slices.ContainsFunc(c.Streams, func(s Stream) bool { return len(s.Names) != 1 }) &&
		!slices.ContainsFunc(c.Declared, func(s Stream) bool {
			return len(s.Names) == 1 && !isInternal(s.Names[0]) && (s.Partitions == 0 || s.Partitions > maxPartitions)
		})
}

// LoadedPartitions returns the real number of partitions of a declared topic or queue, or 0 if applications send nothing to it:
// it is temporary, belongs to a tool, or gets only dead letters.
func (c *Cluster) LoadedPartitions(s *Stream) int {
	isOfTool := c.Model == "kafka" && strings.HasPrefix(cmp.Or(cmp.Or(s.Names...), s.Name), "_")
	if s.Temporary() || isOfTool || c.getsDeadLetters(s) {
		return 0
	}
	fallback, _ := strconv.Atoi(c.Partitions.Value) // 0 if the files give none
	return cmp.Or(s.Partitions, fallback, 1)
}

func (c *Cluster) getsDeadLetters(s *Stream) bool {
	return len(s.Names) > 0 && c.deadLettered[s.address()] && !deployment.UnresolvedName(s.Names[0])
}

// writeWorkload writes the load of the clusters that have no streams of their own.
func (inv *Inventory) writeWorkload(p *Page, lang string) {
	if len(inv.Clusters) == 1 && len(inv.Clusters[0].Streams) > 0 {
		return
	}
	p.Add(0, "workload:", "", Place{})
	p.Add(1, "topics: 1", "", Place{})
	if c := inv.Clusters[0]; len(inv.Clusters) == 1 && c.Partitions.Value != "" {
		p.value(1, c.Partitions, lang)
	}
	p.Add(1, "messageSize: 1KiB", say(lang, "assumed"), Place{})
	p.Add(1, "producerRate: 100", say(lang, "assumed; messages/s"), Place{})
	p.Add(0, "", "", Place{})
}

// compactsByDefault reports whether a topic without a cleanup policy of its own is compacted on some broker.
func (c *Cluster) compactsByDefault() bool {
	compacts := func(settings []Value) bool {
		return strings.Contains(valueOf(settings, "log.cleanup.policy"), "compact")
	}
	return compacts(c.Settings[models.Broker]) || slices.ContainsFunc(c.Hosts, func(h Host) bool { return compacts(h.Settings) })
}
