package report

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/result"
)

// This file divides a finding among the topics of a run that has several, so that no cause stands for a topic that it
// did not harm. A RabbitMQ stream of the scenario counts as a topic.

// maxTopics is how many topics a list names, and how many causes one harm gets.
const maxTopics = 3

// topicPart is the share of a finding that some topics have.
type topicPart struct {
	topics []string
	*finding
}

// partitionNumber ends the name of a partition or queue: payments-0, or in RocketMQ broker-a/payments-0.
var partitionNumber = regexp.MustCompile(`-\d+$`)

// topicsOf returns the topics of some partitions in order of appearance; none if the run has only one.
func topicsOf(r *result.Result, partitions []string) (topics []string) {
	if r.Load.Streams < 2 {
		return nil
	}
	for _, name := range partitions {
		if _, queue, ok := strings.Cut(name, "/"); ok && r.Model == "rocketmq" {
			name = queue
		}
		if topic := partitionNumber.ReplaceAllString(name, ""); !slices.Contains(topics, topic) {
			topics = append(topics, topic)
		}
	}
	return topics
}

// incidentParts has a part for each topic, with its longest incident of the side and kind of one. The longest come first.
func incidentParts(r *result.Result, worst *finding) (parts []topicPart) {
	for _, in := range listAlike(r, worst.incident) {
		first := len(parts)
		for _, topic := range topicsOf(r, in.Partitions) {
			if !slices.ContainsFunc(parts, func(p topicPart) bool { return p.topics[0] == topic }) {
				parts = append(parts, topicPart{[]string{topic}, topicFinding(r, in, topic)})
			}
		}
		slices.SortStableFunc(parts[first:], func(a, b topicPart) int { return b.size.Cmp(a.size) })
	}
	return parts
}

// topicFinding is an incident with the reasons of one topic. Its size is the time for which that topic waited.
func topicFinding(r *result.Result, in *result.Incident, topic string) *finding {
	own := *in
	own.ByPartition = slices.DeleteFunc(slices.Clone(in.ByPartition), func(p result.PartitionReasons) bool {
		return !slices.Contains(topicsOf(r, p.Partitions), topic)
	})
	for i := range own.ByPartition {
		p := &own.ByPartition[i]
		p.Partitions = slices.DeleteFunc(slices.Clone(p.Partitions), func(name string) bool { return topicsOf(r, []string{name})[0] != topic })
	}
	if len(in.ByPartition) > 0 {
		own.Reasons = nil // they may be those of another topic
	}
	f := incidentFinding(&own)
	f.incident = in
	if in.Uneven && len(own.ByPartition) > 0 {
		f.size = min(f.size, total(f.reasons))
	}
	return f
}

// harmParts has a part for each set of topics that a harm of a column has hit, the largest first.
func harmParts(r *result.Result, c *harmColumn) (parts []topicPart) {
	for i := range r.Harms {
		h := &r.Harms[i]
		topics := topicsOf(r, h.Partitions)
		if impact.KindOf(h) != c.Harm {
			continue
		}
		if len(topics) == 0 { // a list that lacked these messages would mislead
			return nil
		}
		k := slices.IndexFunc(parts, func(p topicPart) bool { return slices.Equal(p.topics, topics) })
		if k < 0 {
			k, parts = len(parts), append(parts, topicPart{topics, &finding{metric: c.Metric, column: c}})
		}
		parts[k].size, parts[k].reasons = parts[k].size+result.Int(h.Count), append(parts[k].reasons, harmPortions(h)...)
	}
	slices.SortStableFunc(parts, func(a, b topicPart) int { return b.size.Cmp(a.size) })
	return parts
}

// merged joins the parts that belong together, each into the first of them.
func merged(parts []topicPart, together func(a, b *finding) bool) (list []topicPart) {
	for _, p := range parts {
		i := slices.IndexFunc(list, func(o topicPart) bool { return together(o.finding, p.finding) })
		if i < 0 {
			i, list = len(list), append(list, topicPart{finding: p.finding})
		}
		for _, topic := range p.topics {
			if !slices.Contains(list[i].topics, topic) {
				list[i].topics = append(list[i].topics, topic)
			}
		}
	}
	return list
}

// topicsIn returns the topics of some parts.
func topicsIn(parts []topicPart) []string {
	if len(parts) == 0 {
		return nil
	}
	return merged(parts, func(_, _ *finding) bool { return true })[0].topics
}

// topicList is "a, b and c", or "a, b and 5 other topics".
func (t *table) topicList(topics []string) string {
	names := make([]string, len(topics))
	for i, topic := range topics {
		names[i] = unbroken(topic)
	}
	if n := len(names) - (maxTopics - 1); n > 1 {
		return t.say("%s and %d others", strings.Join(names[:maxTopics-1], ", "), n)
	}
	return t.list(names)
}

// byPartition divides a part among its partitions if they have different main causes. These then stand in place of its topics.
func (p topicPart) byPartition() []topicPart {
	var parts []topicPart
	for _, at := range p.places {
		own, named := *p.finding, topicsIn(parts)
		own.reasons = at.reasons
		names := slices.DeleteFunc(slices.Clone(at.partitions), func(name string) bool { return name == "" || slices.Contains(named, name) })
		if len(names) > 0 {
			parts = append(parts, topicPart{names, &own})
		}
	}
	parts = merged(parts, sameCause)
	if len(parts) < 2 {
		return []topicPart{p}
	}
	return parts
}

// splitByCause divides a finding among its topics or partitions if they have different main causes.
func (f *finding) splitByCause() []topicPart {
	var parts []topicPart
	for _, p := range f.parts {
		parts = append(parts, p.byPartition()...)
	}
	if len(parts) == 0 {
		parts = topicPart{finding: f}.byPartition()
	}
	groups := merged(parts, sameCause)
	if len(groups) < 2 {
		groups = []topicPart{{finding: f}}
	}
	return groups[:min(len(groups), maxTopics)]
}

// whys words each cause of a finding, after the names of its topics or partitions if there are several.
func (t *table) whys(f *finding) (lines []briefLine) {
	for _, g := range f.splitByCause() {
		if len(g.reasons) > 0 {
			line := t.why(g.finding)
			line.Text = t.join(colon, t.topicList(g.topics), line.Text)
			lines = append(lines, line)
		}
	}
	return lines
}
