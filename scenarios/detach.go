package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file rewrites a document so that it means the same, but a system shares nothing with the others.

// separate applies Changes.Detach and Changes.OwnStreams. A name that is no system is reported with the path that has it.
func (s *Scenario) separate(root *yaml.Node, c Changes) {
	for _, sys := range s.Systems {
		if slices.Contains(c.Detach, sys.Name) {
			s.detach(root, sys.Name)
		}
	}
	for _, sys := range s.Systems {
		if slices.Contains(c.OwnStreams, sys.Name) {
			s.ownStreams(root, sys)
		}
	}
	if len(c.OwnStreams) > 0 {
		s.dropUnusedLoad(root, c.OwnStreams)
	}
}

// detach makes the other entries of systems independent of one. Those that are like it are written out, and aliases of its
// anchors become copies.
func (s *Scenario) detach(root *yaml.Node, system string) {
	systems := member(root, "systems")
	unalias(root, member(systems, system))
	e := previewEntries(s.sources, s.root.get("systems"))
	for _, p := range e.root.pairs {
		if like := p.value.get("like"); like == nil || like.text != system {
			continue
		}
		if resolved := e.resolved(p.key); resolved != nil {
			entry := member(systems, p.key)
			unalias(root, entry)
			*entry = *resolved.without("like", "model").first("model", resolved.get("model")).document()
			entry.Style = 0 // a key on each line
		}
	}
}

// first returns a copy of a mapping that begins with a key.
func (n *node) first(key string, value *node) *node {
	out := *n
	out.pairs = append([]pair{{key: key, value: value}}, n.pairs...)
	return &out
}

// document returns the node as YAML in flow style.
func (n *node) document() *yaml.Node {
	out := &yaml.Node{Kind: yaml.ScalarNode, Value: n.text}
	switch {
	case n.null:
		out.Value = "null"
	case n.kind == list:
		out = &yaml.Node{Kind: yaml.SequenceNode, Style: yaml.FlowStyle}
		for _, item := range n.items {
			out.Content = append(out.Content, item.document())
		}
	case n.kind == mapping:
		out = &yaml.Node{Kind: yaml.MappingNode, Style: yaml.FlowStyle}
		for _, p := range n.pairs {
			out.Content = append(out.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: p.key}, p.value.document())
		}
	case !n.plain:
		out.Style = yaml.DoubleQuotedStyle
	}
	return out
}

// unalias replaces with copies the aliases below n that refer to a part of owner.
func unalias(n, owner *yaml.Node) {
	for i, c := range n.Content {
		if c.Kind == yaml.AliasNode && within(c.Alias, owner) {
			n.Content[i] = clone(c.Alias)
		}
		unalias(n.Content[i], owner)
	}
}

func within(n, owner *yaml.Node) bool {
	return n == owner || slices.ContainsFunc(owner.Content, func(c *yaml.Node) bool { return within(n, c) })
}

// ownStreams writes a system's load into its entry, unless it is there already.
func (s *Scenario) ownStreams(root *yaml.Node, sys *System) {
	entry := member(member(root, "systems"), sys.Name)
	if entry.Tag == "!!null" {
		*entry = yaml.Node{Kind: yaml.MappingNode}
	}
	if own := member(entry, "streams"); own != nil && own.Tag != "!!null" {
		return
	}
	var streams *yaml.Node
	switch inherited, shared := sys.node.get("streams"), s.root.get("streams"); {
	case inherited != nil:
		streams = inherited.document()
	case shared != nil:
		streams = s.streamsFor(shared, sys.Table).document()
	default:
		streams = valueOf(longForm(sys.Streams))
	}
	streams.Style = 0 // a stream on each line
	put(entry, []string{"streams"}, streams)
}

// streamsFor returns shared streams without the sections and client settings that are meant for other models.
func (s *Scenario) streamsFor(shared *node, t *models.Table) *node {
	out := &node{kind: list}
	for _, stream := range shared.items {
		for _, sec := range []models.Section{models.Topic, models.Queue, models.Policy} {
			if !hasSection(t, sec) {
				stream = stream.without(sec.String())
			}
		}
		for _, sec := range []models.Section{models.ProducerSection, models.ConsumerSection} {
			if groups := stream.get(sec.String() + "s"); groups != nil {
				stream = stream.put(sec.String()+"s", s.clientsFor(groups, sec, t))
			}
		}
		out.items = append(out.items, stream)
	}
	return out
}

func (s *Scenario) clientsFor(groups *node, sec models.Section, t *models.Table) *node {
	out := &node{kind: list}
	for _, group := range groups.items {
		o := &object{d: &decoder{sources: s.sources}, n: group}
		if sec == models.ProducerSection {
			o.producerDefaults(&models.ProducerGroup{})
		} else {
			o.consumerDefaults(&models.ConsumerGroup{})
		}
		for _, setting := range o.rest() {
			if !t.Knows(sec, setting.Name) && knownElsewhere(setting.Name, sec, s.entries) {
				group = group.without(setting.Name)
			}
		}
		out.items = append(out.items, group)
	}
	return out
}

// longForm returns as YAML the streams that the short form, workload, stands for.
func longForm(streams []models.Stream) string {
	var out []string
	for _, st := range streams {
		text := fmt.Sprintf("name: %s, partitions: %d", st.Name, st.Partitions)
		for _, p := range st.Producers {
			text += fmt.Sprintf(", producers: [{count: %d, rate: %s}]", p.Count, rateText(p.Rate))
		}
		for _, c := range st.Consumers {
			text += fmt.Sprintf(", consumers: [{count: %d}]", c.Count)
		}
		out = append(out, "{"+text+"}")
	}
	return "[" + strings.Join(out, ", ") + "]"
}

func rateText(steps []models.RateStep) string {
	rate := func(step models.RateStep) string {
		if step.Max {
			return "max"
		}
		return result.Number(step.Micros()).String()
	}
	if len(steps) == 1 {
		return rate(steps[0])
	}
	var out []string
	for _, step := range steps {
		out = append(out, fmt.Sprintf("{from: %s, rate: %s}", step.From, rate(step)))
	}
	return "[" + strings.Join(out, ", ") + "]"
}

// dropUnusedLoad removes the load at the top level, if every system has its own and takes no message size from there.
func (s *Scenario) dropUnusedLoad(root *yaml.Node, owners []string) {
	if s.root.get("workload").find("messageSize") != nil {
		return
	}
	for _, sys := range s.entries {
		if sys.node.find("streams") == nil && !slices.Contains(owners, sys.Name) {
			return
		}
	}
	if shared := member(root, "streams"); shared != nil {
		unalias(root, shared)
		drop(root, "streams")
	}
	drop(root, "workload")
}
