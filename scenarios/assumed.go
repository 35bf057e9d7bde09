package scenarios

import (
	"slices"
	"strings"
)

// Assumed says which parts of a scenario its author had to guess. It changes no run.
type Assumed struct {
	Hardware   bool // the named profile
	Load       bool // rates, message sizes and numbers of clients
	Partitions bool // the number of partitions or queues
}

var assumedWords = []string{"hardware", "load", "partitions"}

const (
	// assumedPartitions is what the topic of a workload stands for if its number of partitions is a guess and is not written.
	assumedPartitions = 12
	// MaxStandsFor is the most partitions or queues for which a stream can stand.
	MaxStandsFor = 1_000_000
	// MaxSystemPartitions is the most partitions or queues that a system can have.
	MaxSystemPartitions = 5 * maxPartitions
)

// assumed reads the key assumed. A part is no longer a guess if a later source, such as --set, has stated it.
func (d *decoder) assumed(root *object) Assumed {
	var words []string
	for i, item := range root.items("assumed") {
		words = append(words, d.wordOf(item, index("assumed", i), "", assumedWords))
	}
	guessed := func(word string, keys ...string) bool {
		return slices.Contains(words, word) && !root.n.hasAfter(root.at("assumed").Src, keys)
	}
	return Assumed{
		Hardware:   guessed("hardware", "hardware"),
		Load:       guessed("load", "producerRate", "rate"),
		Partitions: guessed("partitions", "partitionsPerTopic", "partitions"),
	}
}

// assumedVersion reads the key assumed of a system's entry.
func (d *decoder) assumedVersion(entry *object) bool {
	marked := false
	for i, item := range entry.items("assumed") {
		marked = d.wordOf(item, index(join(entry.path, "assumed"), i), "", []string{"version"}) != "" || marked
	}
	return !entry.has("version") || (marked && entry.at("version").Src <= entry.at("assumed").Src)
}

// standsFor reads that key of a stream. It no longer holds if a later source has stated the stream's partitions.
func (d *decoder) standsFor(stream *object, sys *System, name string) {
	n := int(stream.count("standsFor", 0, 0, MaxStandsFor))
	if !stream.has("standsFor") || stream.n.hasAfter(stream.at("standsFor").Src, []string{"partitions"}) {
		return
	}
	if sys.standsFor == nil {
		sys.standsFor = map[string]int{}
	}
	sys.standsFor[name] = n
}

// StandsFor returns, for each stream of a system, how many of the real cluster's partitions or queues that carry messages it stands for.
func (s *Scenario) StandsFor(sys *System) []int {
	isWritten := sys.node.find("streams") != nil || s.root.find("streams") != nil || s.root.get("workload").get("partitionsPerTopic") != nil
	counts := make([]int, len(sys.Streams))
	for i, stream := range sys.Streams {
		n, isExample := sys.standsFor[stream.Name]
		switch {
		case isExample:
			counts[i] = n
		case s.Assumed.Partitions && !isWritten && len(sys.Assignment) == 0:
			counts[i] = assumedPartitions
		default:
			counts[i] = stream.Partitions
		}
	}
	return counts
}

// AssumesClients reports whether the load is a guess, and no later source has stated the number of its producers, or of its consumers.
func (s *Scenario) AssumesClients() (producers, consumers bool) {
	src := keyPos(s.root, "assumed").Src
	assumes := func(clients string) bool {
		return s.Assumed.Load && !s.root.any(func(p pair) bool {
			return (p.key == clients+"PerTopic" && p.at.Src > src) || (p.key == clients && p.value.hasAfter(src, []string{"count"}))
		})
	}
	return assumes("producers"), assumes("consumers")
}

// hasAfter reports whether a source after src has written one of the keys anywhere below n.
func (n *node) hasAfter(src int, keys []string) bool {
	return n.any(func(p pair) bool { return p.at.Src > src && slices.Contains(keys, p.key) })
}

// any reports whether a condition holds for a key anywhere below n.
func (n *node) any(holds func(pair) bool) bool {
	return slices.ContainsFunc(n.items, func(item *node) bool { return item.any(holds) }) ||
		slices.ContainsFunc(n.pairs, func(p pair) bool { return holds(p) || p.value.any(holds) })
}

// AssumesHardware reports whether a value of a system's hardware, such as disk.bandwidth, is a guess: it is not written,
// and comes from the default profile or from one that is marked as assumed.
func (s *Scenario) AssumesHardware(sys *System, path string) bool {
	if s.StatesHardware(sys, path) {
		return false
	}
	return s.Assumed.Hardware || (sys.node.get("hardware") == nil && s.root.get("hardware") == nil)
}

// StatesHardware reports whether the file itself has a value of a system's hardware, such as disk.capacity.
func (s *Scenario) StatesHardware(sys *System, path string) bool {
	device, key, _ := strings.Cut(path, ".")
	return sys.node.get(device).get(key) != nil || s.root.get(device).get(key) != nil
}
