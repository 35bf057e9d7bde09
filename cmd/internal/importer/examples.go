package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file chooses the topics and queues that a scenario has.

// These limits do not apply to Cluster.Declared.
const (
	maxExamples   = 12  // streams of one cluster, without dead-letter queues; it keeps a scenario short enough to edit
	maxPartitions = 800 // of a topic, so that all examples together stay within the 10,000 that a system can have
)

// examplesOf returns one stream for all topics or queues that have the same settings.
func (c *Cluster) examplesOf(declared []Stream) (examples []Stream) {
	index := map[string]int{}
	for _, s := range declared {
		key := s.signature()
		i, known := index[key]
		if !known {
			index[key] = len(examples)
			e := s.example()
			e.standsFor, e.isExample = c.LoadedPartitions(&s), true
			examples = append(examples, e)
			continue
		}
		e := &examples[i]
		e.Names = append(e.Names, s.Names...)
		e.standsFor += c.LoadedPartitions(&s)
		if s.Partitions > 0 && min(s.Partitions, maxPartitions) != e.Partitions && e.Why.IsZero() {
			e.Why = i18n.T("of this topic; the others differ in their number of partitions")
		}
	}
	return examples
}

// signature is equal for the topics or queues for which one example stands.
func (s *Stream) signature() string {
	text := fmt.Sprint(s.fewestReplicas(), s.hasDeadRoute)
	for _, v := range slices.Concat(s.Settings, s.Policy) {
		if v.Name != "x-dead-letter-routing-key" && v.Name != "bindings" {
			text += "\n" + v.Name + "=" + v.Value
		}
	}
	return text
}

// example returns a copy of a declared topic or queue that a scenario can have.
func (s Stream) example() Stream {
	s.Names, s.Settings, s.Policy = slices.Clone(s.Names), slices.Clone(s.Settings), slices.Clone(s.Policy)
	if s.Partitions > maxPartitions {
		s.Why = i18n.Textf("the first of %d", s.Partitions)
	}
	s.Partitions = max(1, min(s.Partitions, maxPartitions))
	s.Assignment = s.Assignment[:min(s.Partitions, len(s.Assignment))]
	unknown := func(replicas []int) bool { return len(replicas) == 0 || slices.Contains(replicas, 0) }
	if len(s.Assignment) < s.Partitions || slices.ContainsFunc(s.Assignment, unknown) {
		s.Assignment = nil
	}
	return s
}

// fewestReplicas returns the size of the smallest partition, or 0 if that is left to the broker's default.
func (s *Stream) fewestReplicas() int {
	written := cmp.Or(valueOf(s.Settings, "replication.factor"), valueOf(s.Settings, product.GroupSize), valueOf(s.Settings, product.StreamSize))
	fewest, _ := strconv.Atoi(written)
	for _, replicas := range s.Assignment {
		if n := len(replicas); n > 0 {
			fewest = min(cmp.Or(fewest, n), n)
		}
	}
	classic := s.Section == models.Queue && cmp.Or(valueOf(s.Settings, "x-queue-type"), "classic") == "classic"
	if classic && valueOf(s.Policy, "ha-mode") == "" {
		return 1
	}
	return fewest
}

// setExamples fills Streams. If there are too many examples, it takes those with the fewest replicas.
func (c *Cluster) setExamples(examples []Stream) {
	if len(examples) > maxExamples {
		const usual = 3
		slices.SortStableFunc(examples, func(a, b Stream) int { return cmp.Or(a.fewestReplicas(), usual) - cmp.Or(b.fewestReplicas(), usual) })
		c.abridged, examples = true, examples[:maxExamples]
	}
	for _, s := range examples {
		c.addExample(s)
	}
}

// addExample adds a stream under a name that no other has, and returns that name.
func (c *Cluster) addExample(s Stream) string {
	taken := func(other Stream) bool { return other.Name == s.Name }
	for n := len(c.Streams) + 1; s.Name == "" || slices.ContainsFunc(c.Streams, taken); n++ {
		s.Name = s.Section.String() + "-" + strconv.Itoa(n)
	}
	c.Streams = append(c.Streams, s)
	return s.Name
}

// Abridgement says that Streams lacks some kinds of topics or queues. It is the zero Text if none is missing.
func (c *Cluster) Abridgement() result.Text {
	if !c.abridged {
		return result.Text{}
	}
	return i18n.Textf("the scenario has only the %d kinds of topics or queues with the fewest replicas; to judge all, audit the original files", maxExamples)
}

// AllStreams returns the topics or queues that an audit judges: Declared, or Streams if the caller has set or edited them.
func (c *Cluster) AllStreams() []Stream {
	if fmt.Sprint(c.Streams) != c.streamsAsRead {
		return c.Streams
	}
	return c.Declared
}
