package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file finds what the files say about the brokers' hardware, and writes it.

// The most that a scenario can have.
const (
	maxDisk  = 1 << 50 // bytes
	maxCores = 256
)

// sizesOf notes the CPU, the memory and the disk of the brokers. A scenario has one size for all, so each is the smallest that a broker has.
func (c *Cluster) sizesOf(brokers []*deployment.Machine) {
	c.hardware = listHardware(brokers)
	if m, why := findSmallest(brokers, func(m *deployment.Machine) int64 { return m.MilliCPU }); m != nil && c.cpu.Value == "" {
		c.cpu = cpuOf(m, cmp.Or(why, originOfResources(m)))
	}
	if m, why := findSmallest(brokers, func(m *deployment.Machine) int64 { return m.Memory }); m != nil && c.Memory.Value == "" {
		c.Memory = Value{Name: "memory", Value: source.SizeText(m.Memory), At: m.At, Why: cmp.Or(why, originOfResources(m))}
	}
	if m, why := findSmallest(brokers, func(m *deployment.Machine) int64 { return m.Space }); m != nil && c.Disk.Value == "" {
		c.Disk = Value{Name: "capacity", Value: source.SizeText(min(m.Space, maxDisk)), At: m.At, Why: why}
		if m.Space > maxDisk {
			c.Disk.Why = i18n.Textf("the files say %s, more than a run can fill", source.SizeText(m.Space))
		}
	}
}

// findSmallest returns the first broker with the smallest known size, or nil. why names it if the brokers differ.
func findSmallest(brokers []*deployment.Machine, size func(*deployment.Machine) int64) (smallest *deployment.Machine, why result.Text) {
	for _, m := range brokers {
		if size(m) > 0 && (smallest == nil || size(m) < size(smallest)) {
			smallest = m
		}
	}
	if smallest != nil && slices.ContainsFunc(brokers, func(m *deployment.Machine) bool { return size(m) != size(smallest) }) {
		why = i18n.Textf("that of %s; the other servers differ", smallest.Label())
	}
	return smallest, why
}

func originOfResources(m *deployment.Machine) result.Text {
	if m.Chart != "" {
		return i18n.Textf("the default of %s", m.Chart)
	}
	return i18n.Raw(m.Instance)
}

// Hardware returns what the files say about the brokers' machines, also what a scenario cannot express: cpu, memory, requests,
// instance, disk.size and disk.class. Where brokers differ, a value lists the alternatives.
func (c *Cluster) Hardware() []Value { return c.hardware }

func listHardware(brokers []*deployment.Machine) (list []Value) {
	add := func(name string, describe func(*deployment.Machine) (text string, isKnown bool)) {
		var texts []string
		var at Place
		for _, m := range brokers {
			if text, isKnown := describe(m); isKnown {
				texts, at = append(texts, source.Starred(text)), source.OrPlace(at, m.At)
			}
		}

		slices.Sort(texts)
		if len(texts) > 0 {
			list = append(list, Value{Name: name, Value: strings.Join(slices.Compact(texts), ","), At: at})
		}
	}

	add("cpu", func(m *deployment.Machine) (string, bool) {
		return result.Ratio(m.MilliCPU, 1000).String(), m.MilliCPU > 0
	})
	add("memory", func(m *deployment.Machine) (string, bool) { return source.SizeText(m.Memory), m.Memory > 0 })
	add("requests", func(m *deployment.Machine) (string, bool) { return m.Requests, m.Requests != "" })
	add("instance", func(m *deployment.Machine) (string, bool) { return m.Instance, m.Instance != "" })
	add("disk.size", func(m *deployment.Machine) (string, bool) { return source.SizeText(m.Space), m.Space > 0 })
	add("disk.class", func(m *deployment.Machine) (string, bool) { return m.DiskClass, m.DiskClass != "" })
	return list
}

// cpuOf returns the key under cpu for a server.
func cpuOf(m *deployment.Machine, why result.Text) Value {
	if strings.Contains(m.Instance, ".t3.") {
		why = i18n.Textf("%s, which sustains only a fraction of this without CPU credits", m.Instance)
	}
	return Value{Name: "cores", Value: result.Ratio(min(m.MilliCPU, maxCores*1000), 1000).String(), At: m.At, Why: why}
}

// writeHardware writes what the files say about the hardware.
func (c *Cluster) writeHardware(p *Page, indent int, lang string) {
	for _, device := range []struct {
		name string
		keys []Value
	}{{"cpu", []Value{c.cpu, c.Memory}}, {"disk", []Value{c.Disk}}, {"network", []Value{c.tls}}} {
		keys := slices.DeleteFunc(device.keys, func(v Value) bool { return v.Value == "" })
		if len(keys) > 0 {
			p.Add(indent, device.name+":", "", Place{})
		}
		for _, v := range keys {
			p.value(indent+1, v, lang)
		}
	}
}
