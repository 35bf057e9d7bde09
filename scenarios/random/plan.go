package random

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
)

// Pair is a key with its value as a scenario file writes it.
type Pair struct{ Key, Value string }

// Setting is one setting of the system; Section "" are keys of the entry itself.
type Setting struct{ Section, Name, Value string }

// Fault is one drawn fault; times are milliseconds.
type Fault struct {
	Action     string
	At, Length int64
	Keys       []Pair
	down       string // the group of servers of which it takes one away, "" if it takes none
}

// End is the time at which the fault ends.
func (f *Fault) End() int64 { return f.At + f.Length }

// Stream is one drawn topic or queue with its clients.
type Stream struct {
	Name string
	// Settings are the keys of the stream itself (Section "") and its topic, queue and policy settings.
	Settings []Setting
	// Producers and Consumers hold the keys of each group of clients.
	Producers, Consumers [][]Pair
}

// Operation is one drawn command of an operator. At is in milliseconds; a negative At runs it before the load.
type Operation struct {
	Do   string
	At   int64
	Keys []Pair
}

// Plan is a drawn scenario with one system, in a form that is easy to shrink. It is run by writing it as YAML and
// loading that, so the file reproduces the run.
type Plan struct {
	Model    string
	Seed     uint64
	Duration int64 // ms
	Hardware string
	Load     []Pair
	Settings []Setting
	Faults   []Fault
	// Keys are further top-level keys of the scenario. They, Streams and Operations are drawn only with Drawing.Wide.
	Keys       []Pair
	Streams    []Stream
	Operations []Operation

	// Drawing is what the plan was drawn from.
	Drawing Drawing
}

// Name returns the name of the scenario.
func (p *Plan) Name() string {
	if p.Drawing.Wide {
		return fmt.Sprintf("random-wide-%s-%d", p.Model, p.Seed)
	}
	return fmt.Sprintf("random-%s-%d", p.Model, p.Seed)
}

// sections are the sections of a system, in the order in which a file shows them.
var sections = []string{"broker", "topic", "queue", "policy", "producer", "consumer"}

// YAML returns the scenario file.
func (p *Plan) YAML() string {
	var b strings.Builder
	fmt.Fprintf(&b, "name: %s\nseed: %d\nduration: %s\n", p.Name(), p.Seed, ms(p.Duration))
	if p.Model == "kafka" && valueOf(p.Keys, "drain") == "" {
		// A consumer whose JoinGroup hangs on a silent coordinator retries only after max.poll.interval.ms plus 5 s
		// (AbstractCoordinator.joinGroupTimeoutMs), so the drain has to outlast that.
		b.WriteString("drain: {quiet: 320s}\n")
	}
	if p.Hardware != "" {
		fmt.Fprintf(&b, "hardware: %s\n", p.Hardware)
	}
	writeBlock(&b, "", p.Keys)
	if len(p.Load) > 0 {
		fmt.Fprintf(&b, "workload: {%s}\n", pairs(p.Load))
	}
	fmt.Fprintf(&b, "systems:\n  %s:\n", p.Model)
	writeBlock(&b, "    ", bySection(p.Settings))
	if len(p.Streams) > 0 {
		b.WriteString("streams:\n")
	}
	for _, s := range p.Streams {
		fmt.Fprintf(&b, "  - name: %s\n", s.Name)
		writeBlock(&b, "    ", bySection(s.Settings))
		writeList(&b, "    ", "producers", s.Producers)
		writeList(&b, "    ", "consumers", s.Consumers)
	}
	var setup, faults, operations [][]Pair
	for i, f := range p.Faults {
		faults = append(faults, f.entry(fmt.Sprintf("f%d", i+1)))
	}
	for _, o := range p.Operations {
		if entry := append([]Pair{{"do", o.Do}}, o.Keys...); o.At < 0 {
			setup = append(setup, entry)
		} else {
			operations = append(operations, append(startOf(o.At, o.Keys), entry...))
		}
	}
	writeList(&b, "", "setup", setup)
	writeList(&b, "", "faults", faults)
	writeList(&b, "", "operations", operations)
	return b.String()
}

// entry returns all keys of the fault as a scenario file has them.
func (f *Fault) entry(name string) []Pair {
	out := append([]Pair{{"name", name}}, startOf(f.At, f.Keys)...)
	if f.Length > 0 && valueOf(f.Keys, "permanent") == "" {
		out = append(out, Pair{"duration", ms(f.Length)})
	}
	return slices.Concat(out, []Pair{{"action", f.Action}}, f.Keys, []Pair{{"optional", "true"}})
}

// startOf returns the key at:, unless keys make the entry wait for an event.
func startOf(at int64, keys []Pair) []Pair {
	if valueOf(keys, "when") != "" {
		return nil
	}
	return []Pair{{"at", ms(at)}}
}

// bySection returns the settings without a section, followed by one mapping for each section.
func bySection(settings []Setting) []Pair {
	in := func(section string) (list []Pair) {
		for _, s := range settings {
			if s.Section == section {
				list = append(list, Pair{s.Name, s.Value})
			}
		}
		return list
	}
	out := in("")
	for _, section := range sections {
		if list := in(section); len(list) > 0 {
			out = append(out, Pair{section, "{" + pairs(list) + "}"})
		}
	}
	return out
}

func writeBlock(b *strings.Builder, indent string, list []Pair) {
	for _, p := range list {
		fmt.Fprintf(b, "%s%s: %s\n", indent, p.Key, p.Value)
	}
}

func writeList(b *strings.Builder, indent, key string, entries [][]Pair) {
	if len(entries) > 0 {
		fmt.Fprintf(b, "%s%s:\n", indent, key)
	}
	for _, e := range entries {
		fmt.Fprintf(b, "%s  - {%s}\n", indent, pairs(e))
	}
}

// valueOf returns the value of key in list, or "".
func valueOf(list []Pair, key string) string {
	if i := slices.IndexFunc(list, func(p Pair) bool { return p.Key == key }); i >= 0 {
		return list[i].Value
	}
	return ""
}

// withPair returns list with key set to value.
func withPair(list []Pair, key, value string) []Pair {
	if i := slices.IndexFunc(list, func(p Pair) bool { return p.Key == key }); i >= 0 {
		list[i].Value = value
		return list
	}
	return append(list, Pair{key, value})
}

// withSetting returns list with s in place of the setting of the same name, or appended.
func withSetting(list []Setting, s Setting) []Setting {
	if i := slices.IndexFunc(list, func(o Setting) bool { return o.Section == s.Section && o.Name == s.Name }); i >= 0 {
		list[i] = s
		return list
	}
	return append(list, s)
}

func pairs(list []Pair) string {
	var out []string
	for _, p := range list {
		out = append(out, p.Key+": "+p.Value)
	}
	return strings.Join(out, ", ")
}

func ms(n int64) string {
	if n%1000 == 0 {
		return fmt.Sprintf("%ds", n/1000)
	}
	return fmt.Sprintf("%dms", n)
}

// Scenario loads the plan.
func (p *Plan) Scenario() (*scenarios.Scenario, error) {
	sc, problems := scenarios.Load(p.Name()+".yaml", []byte(p.YAML()))
	if len(problems) > 0 {
		return nil, problems
	}
	return sc, nil
}

// Clone is a copy that shares nothing that shrinking changes.
func (p *Plan) Clone() *Plan {
	q := *p
	q.Load, q.Settings, q.Faults = slices.Clone(p.Load), slices.Clone(p.Settings), slices.Clone(p.Faults)
	for i := range q.Faults {
		q.Faults[i].Keys = slices.Clone(q.Faults[i].Keys)
	}
	q.Keys, q.Streams, q.Operations = slices.Clone(p.Keys), slices.Clone(p.Streams), slices.Clone(p.Operations)
	for i := range q.Operations {
		q.Operations[i].Keys = slices.Clone(q.Operations[i].Keys)
	}
	for i := range q.Streams {
		s := &q.Streams[i]
		s.Settings, s.Producers, s.Consumers = slices.Clone(s.Settings), cloneAll(s.Producers), cloneAll(s.Consumers)
	}
	return &q
}

func cloneAll(groups [][]Pair) (out [][]Pair) {
	for _, g := range groups {
		out = append(out, slices.Clone(g))
	}
	return out
}

// Value returns the value of a setting of the system, or "".
func (p *Plan) Value(section, name string) string {
	for _, s := range p.Settings {
		if s.Section == section && s.Name == name {
			return s.Value
		}
	}
	return ""
}

func (p *Plan) put(section, name, value string) {
	p.Settings = withSetting(p.Settings, Setting{section, name, value})
}

// setAll applies --set arguments.
func (p *Plan) setAll(sets []string) error {
	for _, set := range sets {
		path, value, ok := strings.Cut(set, "=")
		if !ok {
			return i18n.Errorf("--set %s: expected PATH=VALUE", set)
		}
		if err := p.set(path, value); err != nil {
			return err
		}
	}
	return nil
}

// dropOverrides removes a setting from all streams and clients, so that the system's value applies everywhere.
func (p *Plan) dropOverrides(section, name string) {
	for i := range p.Streams {
		s := &p.Streams[i]
		s.Settings = slices.DeleteFunc(s.Settings, func(o Setting) bool { return o.Section == section && o.Name == name })
		groups := map[string][][]Pair{"producer": s.Producers, "consumer": s.Consumers}[section]
		for g := range groups {
			groups[g] = slices.DeleteFunc(groups[g], func(o Pair) bool { return o.Key == name })
		}
	}
}

// set applies one --set argument: MODEL.KEY, MODEL.SECTION.SETTING (MODEL may be *), workload.KEY, hardware or duration.
func (p *Plan) set(path, value string) error {
	head, rest, deeper := strings.Cut(path, ".")
	switch {
	case head == "workload" && deeper:
		p.Load = withPair(p.Load, rest, value)
	case (head == p.Model || head == "*") && deeper:
		section, name, ok := strings.Cut(rest, ".")
		if !ok {
			section, name = "", rest
		} else if !slices.Contains(sections, section) {
			return i18n.Errorf("--set %s: a random scenario has only the sections %s", path, strings.Join(sections, ", "))
		}
		if section == "" && name == "version" {
			value = quote(strings.Trim(value, `"'`)) // 0.10 is no number
		}
		if name == "ha-mode" && value == "all" { // takes no parameter
			p.Settings = slices.DeleteFunc(p.Settings, func(s Setting) bool { return s.Name == "ha-params" })
		}
		p.put(section, name, value)
		p.dropOverrides(section, name)
	case path == "hardware":
		p.Hardware = value
	default:
		return i18n.Errorf("--set %s: with --random the path must be %s.KEY, %s.SECTION.SETTING, workload.KEY or hardware", path, p.Model, p.Model)
	}
	return nil
}
