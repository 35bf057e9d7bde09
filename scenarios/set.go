package scenarios

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// Set changes one key, as --set PATH=VALUE does, and validates the scenario again. PATH is a key
// (seed), KEY.KEY (workload.producerRate, network.latency), SYSTEM.KEY (kafka.brokers),
// SYSTEM.SECTION.SETTING with all the rest as the setting's name (kafka.topic.min.insync.replicas),
// SYSTEM.hosts.HOST.SETTING, faults.NAME.KEY, or a key of a list's entry by its position
// (streams[0].consumers[0].count, operations[1].order); the position after the last one adds an entry.
// SYSTEM may be *: every system that knows the key.
// An entry that is like another one follows what is set there, as it would follow its file.
//
// A setting of a system also replaces the values that its streams and their clients have for it.
//
// The error is nil or Problems; after an error the scenario is as it was.
func (s *Scenario) Set(path, value string) error {
	return s.setAll("--set", [][2]string{{path, value}})
}

// SetAll is Set for several PATH=VALUE. Only the outcome has to be valid, so the order of changes that depend on each
// other does not matter.
func (s *Scenario) SetAll(sets []string) error {
	var changes [][2]string
	var problems Problems
	for _, set := range sets {
		path, value, ok := strings.Cut(set, "=")
		if !ok {
			problems = append(problems, place([]source{newSource("--set", []byte(set))}, models.Pos{}, "", "", i18n.T("expected PATH=VALUE")))
		}
		changes = append(changes, [2]string{path, value})
	}
	if len(problems) > 0 {
		return problems
	}
	return s.setAll("--set", changes)
}

// SetAndRemove is SetAll after the keys at some paths were removed. A key that the scenario does not write there is left alone.
func (s *Scenario) SetAndRemove(sets, removed []string) error {
	edited := *s
	for _, path := range removed {
		routes, _, _ := s.routes(path)
		for _, keys := range routes {
			edited.root = edited.root.remove(keys)
		}
	}

	// Setting the name again has the scenario checked even without any other change.
	if err := edited.SetAll(append(slices.Clone(sets), "name="+strconv.Quote(s.Name))); err != nil {
		return err
	}
	*s = edited
	return nil
}

// remove returns a copy of a tree without the value at some keys.
func (n *node) remove(keys []string) *node {
	if len(keys) == 1 {
		return n.without(keys[0])
	}

	below := n.get(keys[0])
	if i, found := position(keys[0], len(n.items)); found {
		below = n.items[i]
	}
	if below == nil {
		return n
	}
	out, _ := n.with(keys[:1], below.remove(keys[1:]), below.at) // the key exists
	return out
}

// setAll applies changes; problems name the flag as their file.
func (s *Scenario) setAll(flag string, changes [][2]string) error {
	if len(changes) == 0 {
		return nil
	}
	edited, valid := *s, s
	var refused, invalid Problems
	for _, c := range changes {
		if problems := edited.edit(flag, c[0], c[1]); len(problems) > 0 {
			refused = append(refused, problems...)
			continue
		}
		valid, invalid = edited.unread().check(nil, nil)
		if len(invalid) == 0 {
			edited = *valid // later paths may name what this change has added
		}
	}
	if problems := append(refused, invalid...); len(problems) > 0 {
		return problems
	}
	*s = *valid
	return nil
}

// overrideStreams removes from a system's streams and clients the settings that a later source, which is a --set, gave
// to the whole system.
func (sys *System) overrideStreams() {
	overridden := func(section models.Section, name string, at models.Pos) bool {
		return slices.ContainsFunc(sys.Sections[section], func(e models.Entry) bool {
			return e.Name == name && e.Pos.Src > at.Src
		})
	}
	strip := func(section models.Section, own *models.Settings) {
		*own = slices.DeleteFunc(slices.Clone(*own), func(e models.Entry) bool { return overridden(section, e.Name, e.Pos) })
	}
	sys.Streams = slices.Clone(sys.Streams)
	for i := range sys.Streams {
		s := &sys.Streams[i]
		strip(models.Topic, &s.Topic)
		strip(models.Queue, &s.Queue)
		strip(models.Policy, &s.Policy)
		s.Producers, s.Consumers = slices.Clone(s.Producers), slices.Clone(s.Consumers)
		for k := range s.Producers {
			strip(models.ProducerSection, &s.Producers[k].Settings)
		}
		for k := range s.Consumers {
			strip(models.ConsumerSection, &s.Consumers[k].Settings)
		}
	}
}

// override lets read see the keys of a system's producer: or consumer: section that a later source, which is a --set,
// gave after the clients of a stream were written. Their problems are reported where the section is read.
func (d *decoder) override(clients *object, section *node, read func(*object)) {
	if section == nil || section.kind != mapping {
		return
	}
	later := *section
	later.pairs = slices.DeleteFunc(slices.Clone(section.pairs), func(p pair) bool { return p.at.Src <= clients.n.at.Src })
	problems := len(d.problems)
	read(&object{d: d, n: &later, path: clients.path})
	d.problems = d.problems[:problems]
}

// edit changes one key in the tree, without validating the scenario.
func (s *Scenario) edit(flag, path, value string) Problems {
	_, value, _ = strings.Cut(credential.RedactArgument(path+"="+value), "=")
	src := len(s.sources)
	sources := append(slices.Clone(s.sources), newSource(flag, []byte(path+"="+value)))
	at := models.Pos{Src: src, Line: 1, Col: 1}
	var found Problems
	fail := func(at models.Pos, _ string, text i18n.Text) {
		found = append(found, place(sources, at, path, "", text))
	}
	if strings.TrimSpace(value) == "" {
		fail(at, "", i18n.T("has no value; write PATH=VALUE"))
		return found
	}
	tree := parseYAML(src, []byte(value), fail)
	if tree == nil {
		return sorted(found)
	}
	tree.shift(len([]rune(path)) + 1)
	routes, hint, text := s.routes(path)
	if !text.IsZero() {
		return Problems{place(sources, at, path, hint, text)}
	}
	root := s.root
	for _, keys := range routes {
		var bad i18n.Msg
		root, bad = root.with(keys, tree, at)
		if bad != "" {
			return Problems{place(sources, at, path, "", i18n.T(bad))}
		}
	}
	s.root, s.sources = root, sources
	return nil
}

// shift moves the first line of a value behind PATH=.
func (n *node) shift(by int) {
	move := func(at *models.Pos) {
		if at.Line == 1 {
			at.Col += by
		}
	}
	move(&n.at)
	for _, c := range n.items {
		c.shift(by)
	}
	for i := range n.pairs {
		move(&n.pairs[i].at)
		n.pairs[i].value.shift(by)
	}
}

// routes turns a path into keys of the tree; several where * stands for systems.
func (s *Scenario) routes(path string) (routes [][]string, hint string, problem i18n.Text) {
	head, rest, deeper := strings.Cut(path, ".")
	if m := listEntry.FindStringSubmatch(head); m != nil && slices.Contains(topKeys, m[1]) {
		return [][]string{entryKeys(path)}, "", i18n.Text{}
	}
	if head == "systems" && deeper {
		path = rest
		head, rest, deeper = strings.Cut(path, ".")
	} else if slices.Contains(withFormerThreshold(topKeys), head) {
		switch {
		case deeper && (head == "faults" || head == "operations" || head == "setup"):
			return s.entryRoute(head, rest)
		case head == "network" && strings.HasPrefix(rest, "betweenZones."):
			return [][]string{strings.SplitN(path, ".", 3)}, "", i18n.Text{}
		case deeper:
			return [][]string{{head, rest}}, "", i18n.Text{}
		}
		return [][]string{{head}}, "", i18n.Text{}
	}
	if head == "*" && deeper {
		return s.everySystem(rest)
	}
	for _, name := range s.names { // names may contain dots: the longest that fits
		if after, ok := strings.CutPrefix(path, name+"."); ok && len(name) > len(head) {
			head, rest, deeper = name, after, true
		}
	}
	if !slices.Contains(s.names, head) {
		for _, sys := range s.entries {
			if in := sys.Table.SectionsOf(path); len(in) > 0 {
				return nil, joinSetting(sys.Name, in[len(in)-1], path), i18n.Textf("%s is a setting; prefix it with its system and section", quoted(path))
			}
		}
		return nil, models.Nearest(head, slices.Concat(topKeys, s.names)), i18n.Textf("%s is neither a system nor a key of the scenario", quoted(head))
	}
	if !deeper {
		return nil, "", i18n.T("refers to a whole system; write SYSTEM.KEY or SYSTEM.SECTION.SETTING")
	}
	return [][]string{append([]string{"systems", head}, entryKeys(rest)...)}, "", i18n.Text{}
}

// joinSetting is the path of a setting in --set. Of several sections the last is the narrowest.
func joinSetting(system string, in models.Section, name string) string {
	if in == models.Topology {
		return system + "." + name
	}
	return system + "." + in.String() + "." + name
}

// listEntry matches a key with the position of an entry: streams[0].
var listEntry = regexp.MustCompile(`^(\w+)(\[\d+\])$`)

// position returns the number in a key such as [0], if a list of n entries has that position.
func position(key string, n int) (int, bool) {
	var i int
	_, err := fmt.Sscanf(key, "[%d]", &i)
	return i, err == nil && i >= 0 && i < n
}

// entryKeys splits what follows a system's name: after a section, or an entry of clients, all the rest is one setting.
func entryKeys(rest string) []string {
	head, tail, deeper := strings.Cut(rest, ".")
	if m := listEntry.FindStringSubmatch(head); m != nil {
		switch {
		case !deeper:
			return m[1:]
		case m[1] == "producers" || m[1] == "consumers":
			return append(m[1:], tail)
		}
		return append(m[1:], entryKeys(tail)...)
	}
	if !deeper {
		return []string{head}
	}
	if head == "hosts" {
		if host, setting, ok := strings.Cut(tail, "."); ok {
			return []string{head, host, setting}
		}
	}
	return []string{head, tail}
}

// everySystem sets a key in every system that knows it.
func (s *Scenario) everySystem(rest string) (routes [][]string, hint string, problem i18n.Text) {
	keys := entryKeys(rest)
	for _, sys := range s.entries {
		sec, isSection := models.SectionNamed(keys[0])
		known := true
		switch {
		case len(keys) == 2 && isSection:
			known = sys.Table.Find(sec, keys[1]) != nil || len(s.entries) == 1
		case len(keys) == 1:
			known = sys.Table.Find(models.Topology, keys[0]) != nil ||
				slices.Contains([]string{"version", "boot", "home", "controller", "quirks", "zones", "hardware"}, keys[0])
		}
		if known {
			routes = append(routes, append([]string{"systems", sys.Name}, keys...))
		}
	}
	if len(routes) == 0 {
		var words []string
		for _, sys := range s.entries {
			for sec := models.Topology; sec < models.NumSections; sec++ {
				words = append(words, sys.Table.NamesIn(sec)...)
			}
		}
		name := keys[len(keys)-1]
		return nil, cmp.Or(models.Nearest(name, words), models.Abbreviated(name, words)), i18n.Textf("no system has %s", quoted(rest))
	}
	return routes, "", i18n.Text{}
}

// entryRoute finds a fault or an operation by its name.
func (s *Scenario) entryRoute(list, rest string) (routes [][]string, hint string, problem i18n.Text) {
	var names []string
	if n := s.root.get(list); n != nil {
		for _, item := range n.items {
			name := item.get("name")
			if name == nil {
				continue
			}
			names = append(names, name.text)
			if key, ok := strings.CutPrefix(rest, name.text+"."); ok {
				return [][]string{{list, name.text, key}}, "", i18n.Text{}
			}
		}
	}
	head, _, _ := strings.Cut(rest, ".")
	return nil, models.Nearest(head, names), i18n.Textf("no entry is named %s; write %s.NAME.KEY", quoted(head), list)
}

// with is a copy of the tree with one value replaced; the old tree stays as it is.
func (n *node) with(keys []string, value *node, at models.Pos) (*node, i18n.Msg) {
	if len(keys) == 0 {
		return value, ""
	}
	if n.null {
		n = &node{kind: mapping, at: n.at}
	}
	out := *n
	if n.kind == list && len(keys) == 1 && keys[0] == fmt.Sprintf("[%d]", len(n.items)) {
		out.items = append(slices.Clip(n.items), value)
		return &out, ""
	}
	place, found := position(keys[0], len(n.items))
	if !found && strings.HasPrefix(keys[0], "[") {
		return nil, "the list has no entry at this position; the first is [0]"
	}
	switch n.kind {
	case list:
		out.items = slices.Clone(n.items)
		for i, item := range out.items {
			if name := item.get("name"); (found && i == place) || (name != nil && name.text == keys[0]) {
				changed, bad := item.with(keys[1:], value, at)
				out.items[i] = changed
				return &out, bad
			}
		}
		return nil, "is inside a list; give the position of the entry, as in streams[0].partitions"
	case scalar:
		return nil, "cannot be set, because its parent is a single value"
	}
	out.pairs = slices.Clone(n.pairs)
	for i, p := range out.pairs {
		if p.key == keys[0] {
			changed, bad := p.value.with(keys[1:], value, at)
			out.pairs[i].value = changed
			if len(keys) == 1 {
				out.pairs[i].at = at
			}
			return &out, bad
		}
	}
	below := &node{kind: mapping, at: at}
	changed, bad := below.with(keys[1:], value, at)
	out.pairs = append(out.pairs, pair{key: keys[0], at: at, value: changed})
	return &out, bad
}

// SizePaths returns the paths with which Set changes the number of consumers in one entry of a system's stream, and the
// number of that stream's partitions.
func (s *Scenario) SizePaths(sys *System, stream, entry int) (consumers, partitions string) {
	path := fmt.Sprintf("streams[%d]", stream)
	if sys.node.find("streams") != nil {
		path = sys.Name + "." + path
	} else if s.root.find("streams") == nil {
		return "workload.consumersPerTopic", "workload.partitionsPerTopic"
	}
	return fmt.Sprintf("%s.consumers[%d].count", path, entry), path + ".partitions"
}
