package audit

import (
	"cmp"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// This file records the present cluster for mqsim compare.

var recordedSymptoms = [...]auditrecord.Symptom{
	unready: auditrecord.Reads, lost: auditrecord.Lost, expired: auditrecord.Expired, skipped: auditrecord.Skipped,
	writes: auditrecord.Writes, reads: auditrecord.Reads, joins: auditrecord.Reads,
}

func (s *study) record(findings []auditrecord.Finding) *auditrecord.Record {
	p := s.plans[0]
	r := &auditrecord.Record{Scenario: p.Scenario, Settings: p.recordSettings(), Topics: p.recordTopics(), Effects: s.recordEffects(s.before),
		Servers: map[string][]string{}, Margins: p.recordMargins(), Inherited: p.recordInherited(), WithObjections: true,
		Subjects: map[string][]string{auditrecord.KnownDefect: idsOf(p.listDefects())}, Declared: p.recordDeclared(), Storage: p.Reading.Storage}
	if len(s.fixes) > 0 {
		r.Fixed = s.recordEffects(s.after)
	}

	for i := range findings {
		if f := &findings[i]; f.Subjects != nil {
			r.Subjects[f.ID] = f.Subjects
		}
	}

	for _, line := range s.findHealthyRun().Promises {
		if line.AllowsLoss() || line.AllowsDuplicates() {
			r.Guarantees = sliceutil.AppendNew(r.Guarantees, result.Promise{Cause: line.Cause, Class: line.Class, By: line.By})
		}
	}

	for _, f := range s.failures {
		if len(f.faults) > 0 && !f.zone && slices.Contains(p.victims, f.faults[0].targets[0]) {
			key := p.identify(f.faults[0].targets[0])
			r.Servers[f.id] = slices.DeleteFunc(p.leaders(), func(host string) bool { return p.identify(host) != key })
		}
	}
	return r
}

func (s *study) recordEffects(outcomes []outcome) (list []auditrecord.Effect) {
	for i, o := range outcomes {
		id := s.failures[i].id
		for _, e := range slices.DeleteFunc(o.sorted(), func(e effect) bool { return e.symptom.isObjection() }) {
			x := o.effects[e]
			one := auditrecord.Effect{Failure: id, Kind: e.kind, Symptom: recordedSymptoms[e.symptom], Joining: e.symptom == joins,
				Size: x.size, Found: o.countSeeds(e), Seeds: len(o.bySeed)}
			if x.cause().Blocker == string(blocker.NoCoordinator) { // which group has the failed coordinator depends on its name
				one.Kind = auditrecord.AllKinds
			}
			list = append(list, one)
		}

		if s.failures[i].intolerable(writes, impact{size: o.failing}) {
			list = append(list, auditrecord.Effect{Failure: id, Kind: auditrecord.AllKinds, Symptom: auditrecord.Writes, Rare: true, Size: o.failing})
		}
		list = append(list, s.plans[0].recordObjections(s.failures[i], &o)...)
	}
	return list
}

// recordObjections returns an effect for each of otherGrounds that a failure has. The gate judges whether one is new, so this
// includes those that are expected or ignored.
func (p *plan) recordObjections(f *failure, o *outcome) (list []auditrecord.Effect) {
	for _, g := range otherGrounds {
		seeds := map[int][]uint64{}
		for _, r := range slices.Concat(o.runs, o.repetitions) {
			for _, kind := range p.findAffectedKinds(r, g) {
				seeds[kind] = sliceutil.AppendNew(seeds[kind], r.Seed)
			}
		}

		for _, kind := range slices.Sorted(maps.Keys(seeds)) {
			e := auditrecord.Effect{Failure: f.id, Kind: kind, Symptom: auditrecord.Symptom(g.Kind), Seeds: len(o.bySeed)}
			if !f.inherent {
				e.Found = len(seeds[kind])
			}
			list = append(list, e)
		}
	}
	return list
}

func (p *plan) recordSettings() map[string]auditrecord.SimulatedSetting {
	all := map[string]auditrecord.SimulatedSetting{}
	add := func(prefix, topic string, section models.Section, values []importer.Value) {
		for _, v := range values {
			one := p.recordValue(section, v)
			one.Topic = topic
			all[prefix+v.Name] = one
		}
	}

	add("", "", models.Topology, append([]importer.Value{p.Version}, p.Topology...))
	for section := models.Broker; section < models.NumSections; section++ {
		add(section.String()+".", "", section, p.Settings[section])
	}
	if p.KeepsUnnamed() {
		add("queue.", "", models.Queue, p.Undeclared.Settings)
		add("policy.", "", models.Policy, p.Undeclared.Policy)
	}
	p.recordHosts(all)

	inherited := slices.Concat(p.Settings[models.Topic], p.Settings[models.Queue], p.Settings[models.Policy])
	for _, s := range p.AllStreams() {
		own := slices.DeleteFunc(slices.Concat(s.Settings, s.Policy), func(v importer.Value) bool { return is(inherited, v.Name, v.Value) })
		for _, name := range listNames(&s) {
			add("streams."+name+".", name, models.Topic, own)
		}
	}
	return all
}

func (p *plan) recordInherited() map[string]string {
	values := map[string]string{}
	for _, name := range p.set.Table().NamesIn(models.Topic) {
		if usual := p.recordValue(models.Topic, importer.Value{Name: name}).Default; usual != "" && p.set.Str(models.Topic, name) != usual {
			values[name] = p.set.Str(models.Topic, name)
		}
	}
	return values
}

// recordHosts adds each broker's value of the settings in which brokers differ. Which value counts as the shared one is arbitrary.
func (p *plan) recordHosts(all map[string]auditrecord.SimulatedSetting) {
	var names []string
	for _, h := range p.Hosts {
		for _, v := range h.Settings {
			names = sliceutil.AppendNew(names, v.Name)
		}
	}

	for _, h := range p.Hosts {
		for _, name := range names {
			isSlavesRole := name == "brokerRole" && !slices.Contains(p.leaders(), h.Name)
			if v := find(slices.Concat(h.Settings, h.Shared, p.Settings[models.Broker]), name); storesMessages(h.Name) && !isSlavesRole {
				one := p.recordValue(models.Broker, *cmp.Or(v, &importer.Value{Name: name}))
				one.Value, one.Shared = cmp.Or(one.Value, one.Default), "broker."+name
				all["hosts."+h.Name+"."+name] = one
			}
		}
	}
}

func (p *plan) recordValue(section models.Section, v importer.Value) auditrecord.SimulatedSetting {
	one := auditrecord.SimulatedSetting{Value: cmp.Or(v.Written, v.Value), At: placeOf(v.At).Short()}
	if p.applies(section, v.Name) {
		one.Default, _ = p.set.Default(p.set.Table().Find(section, v.Name))
	}
	return one
}

func (p *plan) recordDeclared() map[string]bool {
	declared := map[string]bool{}
	for _, s := range p.Declared {
		for _, name := range s.Names {
			name = auditrecord.NameDeclared(s.Vhost, name)
			declared[name] = declared[name] || (s.Managed && !s.Temporary())
		}
	}
	return declared
}

// listNames returns the names of the topics or queues for which a stream stands, or else its own.
func listNames(s *importer.Stream) []string {
	if len(s.Names) == 0 {
		return []string{s.Name}
	}
	return s.Names
}

// recordTopics finds the simulated kinds by their labels. A kind that no file names goes by its description.
func (p *plan) recordTopics() map[string][]int {
	topics, byLabel := map[string][]int{}, map[result.Text]int{}
	for i, k := range p.kinds {
		for _, label := range slices.Concat(k.labels, k.safer) {
			byLabel[label] = i
		}
		if len(k.labels) == 0 {
			topics[k.text.En] = []int{i}
		}
	}

	for _, name := range p.temporary {
		topics[name] = []int{}
	}

	domains := p.failureDomains()
	for _, s := range p.AllStreams() {
		for _, k := range p.kindsOf(&s, domains) {
			i, simulated := byLabel[k.labels[0]]
			for _, name := range listNames(&s) {
				if simulated && !slices.Contains(topics[name], i) {
					topics[name] = append(topics[name], i)
				}
			}
		}
	}
	return topics
}
