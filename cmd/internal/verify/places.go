package verify

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// This file finds the settings and the hardware keys of a system, with the paths by which --set reaches them.

// place is where a system has settings.
type place struct {
	section models.Section
	paths   []string // by which --set may reach the mapping
}

// settingsOf returns all lists of settings of a system, its hosts, streams and clients.
func settingsOf(sys *scenarios.System) iter.Seq2[place, *models.Settings] {
	return func(yield func(place, *models.Settings) bool) {
		more := true
		visit := func(section models.Section, list *models.Settings, paths ...string) {
			more = more && yield(place{section, paths}, list)
		}
		common := func(section models.Section) string { return sys.Name + "." + section.String() }
		visit(models.Topology, &sys.Sections[models.Topology], sys.Name)
		for section := models.Broker; section < models.NumSections; section++ {
			visit(section, &sys.Sections[section], common(section))
		}
		for i, h := range sys.System.Hosts {
			visit(models.Broker, &sys.System.Hosts[i].Settings, sys.Name+".hosts."+h.Host)
		}
		for i := range sys.Streams {
			s := &sys.Streams[i]
			visit(models.Topic, &s.Topic, streamPaths(sys, i, "topic")...)
			visit(models.Queue, &s.Queue, streamPaths(sys, i, "queue")...)
			visit(models.Policy, &s.Policy, streamPaths(sys, i, "policy")...)
			for k := range s.Producers {
				visit(models.ProducerSection, &s.Producers[k].Settings, common(models.ProducerSection))
			}
			for k := range s.Consumers {
				visit(models.ConsumerSection, &s.Consumers[k].Settings, common(models.ConsumerSection))
			}
		}
	}
}

// streamPaths returns the paths of a stream, which the system has for itself or shares, each with a suffix.
func streamPaths(sys *scenarios.System, stream int, suffix string) []string {
	shared := fmt.Sprintf("streams[%d].%s", stream, suffix)
	return []string{sys.Name + "." + shared, shared}
}

// hardwareSections are the keys of a scenario, and of a system's entry, that override the hardware profile.
var hardwareSections = []string{"cpu", "disk", "network"}

// hardwareKey is an override of the hardware, such as kafka.cpu.cores. owner is "" at the top level, or else ends with a dot.
type hardwareKey struct{ owner, section, name string }

func (k hardwareKey) String() string { return k.section + "." + k.name }

// hardwareKeys returns the overrides that concern a system.
func hardwareKeys(sc *scenarios.Scenario, sys *scenarios.System) (keys []hardwareKey) {
	for _, path := range slices.Sorted(maps.Keys(sc.Keys())) {
		rest := strings.TrimPrefix(path, sys.Name+".")
		if section, name, _ := strings.Cut(rest, "."); slices.Contains(hardwareSections, section) {
			keys = append(keys, hardwareKey{strings.TrimSuffix(path, rest), section, name})
		}
	}
	return keys
}
