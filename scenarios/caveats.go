package scenarios

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

var (
	// plainValue matches the values that a report repeats. Others may be long.
	plainValue  = regexp.MustCompile(`^[\w.+-]{1,24}$`)
	settingName = regexp.MustCompile(`^[\w.*-]{1,120}$`)
)

// Caveats returns what the scenario says about a system and a run does not simulate: a version without a profile, and
// settings that can change the outcome on a real cluster.
func (s *Scenario) Caveats(sys *System) (caveats []result.Text) {
	if release, err := sys.Table.FindRelease(sys.Version); err == nil && !release.Caveat.IsZero() {
		caveats = append(caveats, release.Caveat)
	}
	var behaviour, access []string
	add := func(name, value string) {
		list := &behaviour
		if family := sys.Table.AccessFamily(name); family != "" {
			list, name = &access, family
		} else if plainValue.MatchString(value) && sys.Table.IsShowable(name, value) {
			name += "=" + value
		}
		if !slices.Contains(*list, name) {
			*list = append(*list, name)
		}
	}
	s.visitSettings(sys, func(section models.Section, e models.Entry) {
		if sys.ignores(section, e) {
			add(e.Name, strings.TrimSpace(e.Value))
		}
	})
	for _, name := range sys.NotSimulated {
		add(name, "")
	}
	if len(behaviour) > 0 {
		caveats = append(caveats, i18n.Pluralf(len(behaviour), "%s is not simulated, but can change the outcome on a real cluster",
			"%s are not simulated, but can change the outcome on a real cluster", rawList(behaviour)))
	}
	if len(access) > 0 {
		caveats = append(caveats, i18n.Pluralf(len(access),
			"%s is not simulated. The run assumes that the value is correct; on a real cluster, a wrong one keeps clients or servers from connecting",
			"%s are not simulated. The run assumes that the values are correct; on a real cluster, a wrong one keeps clients or servers from connecting",
			rawList(access)))
	}
	return caveats
}

// UnsimulatedSettings returns the sorted names of the settings that are written for a system and have no effect on its
// runs, although they can change the outcome on a real cluster.
func (s *Scenario) UnsimulatedSettings(sys *System) []string {
	names := slices.Clone(sys.NotSimulated)
	s.visitSettings(sys, func(section models.Section, e models.Entry) {
		if sys.ignores(section, e) {
			names = append(names, e.Name)
		}
	})
	slices.Sort(names)
	return slices.Compact(names)
}

// ignores reports whether a setting has no effect on the system's runs, although it can change the outcome on a real cluster.
func (sys *System) ignores(section models.Section, e models.Entry) bool {
	if set := sys.Table.Find(section, e.Name); set != nil && set.Served && sys.Served {
		return false
	}
	return sys.Table.Unsimulated(section, e.Name, e.Value)
}

func rawList(words []string) i18n.Text {
	return i18n.List(sliceutil.Map(words, i18n.Raw))
}

// notSimulated reads the names of the settings that the real cluster has and the scenario leaves out.
func (d *decoder) notSimulated(o *object) []string {
	names, nodes := o.words("notSimulated")
	for i, name := range names {
		if !settingName.MatchString(name) {
			d.fail(nodes[i].at, index(join(o.path, "notSimulated"), i), "must be the name of a setting, without its value")
		}
	}
	return names
}

// visitSettings visits every setting that is written for a system, its hosts, streams and clients, or in an operation.
func (s *Scenario) visitSettings(sys *System, visit func(models.Section, models.Entry)) {
	each := func(section models.Section, settings models.Settings) {
		for _, e := range settings {
			visit(section, e)
		}
	}
	for section, settings := range sys.Sections {
		each(models.Section(section), settings)
	}
	for _, h := range sys.System.Hosts {
		each(models.Broker, h.Settings)
	}
	for i := range sys.Streams {
		stream := &sys.Streams[i]
		each(models.Topic, stream.Topic)
		each(models.Queue, stream.Queue)
		each(models.Policy, stream.Policy)
		for _, g := range stream.Producers {
			each(models.ProducerSection, g.Settings)
		}
		for _, g := range stream.Consumers {
			each(models.ConsumerSection, g.Settings)
		}
	}
	for _, o := range slices.Concat(s.SetupOf(sys.Name), s.OperationsOf(sys.Name)) {
		each(models.Broker, o.Settings)
		switch {
		case o.Do == "set-policy":
			each(models.Policy, o.Definition)
		case o.Target != "":
			each(models.Topic, o.Definition)
		default:
			each(models.Broker, o.Definition)
		}
	}
}
