package gate

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// This file compares two audits cluster by cluster; effects.go compares their failures, margins.go their redundancy, and
// coverage.go what they leave out.

// Problem is a loss, an outage or a fault of the configuration that only one of two audits has.
type Problem struct {
	// Scenario and System are the deployment and the broker, if the cluster is not a scenario's.
	Scenario string `json:"scenario"`
	System   string `json:"system"`
	// Class is Regression if the new audit has it, and Improvement if the baseline has.
	Class Class `json:"class"`
	// Failures are the IDs of the events that show it, the ID of a finding, or a measure of redundancy with its subjects.
	Failures []string `json:"failures"`
	// Topics are the affected topics or queues, unless all are.
	Topics []string    `json:"topics,omitempty"`
	Why    result.Text `json:"why"`
	// Accepted is set if the file of --accept lists the change.
	Accepted bool `json:"accepted,omitempty"`

	acceptance []string // the lines of Accepted that it lacks
	allKeys    []string // the lines of all keys that can concern it, which accept it as well
	isFinal    bool     // no line accepts it
	metric     string   // of the figures that show it in Failures, if any do
	at         string   // the file:line that causes it, if that is known
	// effect and cause are the parts of Why, if that names changed keys.
	effect, cause result.Text
}

func (p Problem) fails() bool { return p.Class == Regression && !p.Accepted }

func (p Problem) isGain() bool { return p.Class == Improvement }

// CompareAudits judges each cluster of the baseline, failure by failure. A problem that both audits have counts only if it has grown.
func CompareAudits(base, now *auditrecord.Report) *Comparison {
	was := result.File{Version: base.Version, Engine: base.Engine}
	is := result.File{Version: now.Version, Engine: now.Engine}
	if len(base.Clusters) == 0 { // no other build has written it
		was = is
	}

	c := match(&was, &is, true, keyOf)
	c.AddAudits(base, now)
	return c
}

// AddAudits adds the comparison of two audits to that of two results, so that one verdict covers both.
func (c *Comparison) AddAudits(base, now *auditrecord.Report) {
	c.formerLines, c.aliases = map[string]string{}, map[string][]string{}
	c.mixesAudits = hasEarlierMeasure(base) != hasEarlierMeasure(now)
	before, after := listClusters(base), listClusters(now)
	for _, cluster := range slices.Concat(after, before) {
		if r, path := cluster.run(), cluster.Source.Path; path != "" {
			subject := cmp.Or(r.path, r.Scenario)
			c.aliases[subject] = append(c.aliases[subject], path, r.Scenario)
		}
	}

	gone, added := c.judgePairs(before, after, auditrecord.Pair(base.Clusters, now.Clusters))
	for _, was := range gone {
		c.reportGone(was)
	}
	for _, is := range added {
		c.judgeNewCluster(is)
	}
	for _, item := range slices.Concat(base.Errors, now.Errors) {
		c.decline(Run{Scenario: item.Name.En}, notAudited, nil, item.Text, spellLine(joinWords(item.Name.En), "unread=error"))
	}
	if len(c.unread) > 0 {
		c.decline(Run{}, unchanged, nil, i18n.Textf("unchanged, and not read or uncertain: %s; mqsim audit says why", abridge(c.unread, ", ")))
	}
	c.conclude(c.regressed(), "regression")
}

// reportGone fails a cluster that only the baseline has, unless its runs are missing too.
func (c *Comparison) reportGone(was auditedCluster) {
	r := was.run()
	if slices.ContainsFunc(c.Missing, func(missing Run) bool { return missing.removal() == r.removal() }) {
		return
	}

	problem := Problem{Scenario: r.Scenario, System: r.System, Class: Regression, Failures: []string{},
		Why: i18n.T("the cluster has gone"), acceptance: []string{r.removal()}}
	if unread := was.Source.Changed; len(unread) > 0 {
		problem.Why, problem.at = i18n.Textf("the cluster can no longer be read: %s (%s)", unread[0].Why, unread[0].At), unread[0].At
	}
	c.Audited = append(c.Audited, problem)
}

// judgePairs judges the clusters that both audits have, and returns the others.
func (c *Comparison) judgePairs(before, after []auditedCluster, pairs []int) (gone, added []auditedCluster) {
	for i, k := range pairs {
		if k == auditrecord.Unpaired {
			gone = append(gone, before[i])
		} else {
			c.judgeCluster(before[i], after[k])
		}
	}

	for k := range after {
		if !slices.Contains(pairs, k) {
			added = append(added, after[k])
		}
	}
	return gone, added
}

// judgeNewCluster fails the critical findings of a cluster that has no baseline, because it is new or its files had errors. A scenario's
// systems are often unsafe on purpose, so with compare --against only its expectations judge them.
func (c *Comparison) judgeNewCluster(now auditedCluster) {
	p := &clusterPair{Comparison: c, name: now.run(), now: &now}
	c.clusters = append(c.clusters, p)

	isLeftToExpectations := now.isOfScenario() && now.Source.Path != ""
	if !isLeftToExpectations {
		p.reportCriticalFindings()
	}
	if !isLeftToExpectations || now.Source.IsRepaired {
		p.declineNewCluster()
	}
}

func (p *clusterPair) reportCriticalFindings() {
	for _, f := range p.now.Findings {
		if f.Severity != auditrecord.Critical {
			continue
		}

		why := i18n.Textf("the new cluster has a critical finding: %s", f.Title)
		if p.now.Source.IsRepaired {
			why = i18n.Textf("the repaired cluster has a critical finding: %s", f.Title)
		}
		p.report(Problem{Class: Regression, Failures: []string{f.ID}, Why: locate(why, f.Places...), at: cmp.Or(f.Places...).Short()}, nil)
	}
}

// declineNewCluster says why a cluster was compared with nothing.
func (p *clusterPair) declineNewCluster() {
	source, n := p.now.Source, len(p.now.Findings)

	// Adding or repairing a cluster is an everyday change. A stored audit, though, may only lack its baseline by mistake.
	reason := notAudited
	isReadWhole := !slices.ContainsFunc(p.now.Reading.Unread, func(item auditrecord.Item) bool { return !item.Assumed })
	if isReadWhole && (source.Path != "" || source.IsRepaired) {
		reason = newCluster
	}

	why := i18n.Pluralf(n, "the cluster is new, and has %d finding", "the cluster is new, and has %d findings", n)
	switch {
	case source.BesideRepair != "":
		reason = notAudited
		why = i18n.Textf("its files had errors, so the change of %s cannot be judged; repair them in a change of their own", source.BesideRepair)
	case source.IsRepaired:
		why = i18n.Pluralf(n, "its files had errors, so there is nothing to compare with; the cluster now has %d finding",
			"its files had errors, so there is nothing to compare with; the cluster now has %d findings", n)
	}
	p.decline(p.name, reason, nil, why, p.name.exemption("new"))
}

// clusterPair is one cluster in both audits.
type clusterPair struct {
	*Comparison
	name      Run
	base, now *auditedCluster
	keys      []Difference
	// unrecorded says that an audit is of an earlier release, which does not tell topics apart.
	unrecorded        bool
	changesDurability bool // see differsInDurability
	hasSmallerVolume  bool // see compareSizes

	throughput *auditrecord.Throughput // nil unless AddThroughput has given it
	cost       auditrecord.Cost
}

// has reports whether a problem is about this cluster.
func (p *clusterPair) has(problem Problem) bool {
	return problem.Scenario == p.name.Scenario && problem.System == p.name.System
}

func (c *Comparison) judgeCluster(base, now auditedCluster) {
	p := &clusterPair{Comparison: c, name: now.run(), base: &base, now: &now, unrecorded: base.Record == nil || now.Record == nil}
	if p.unrecorded {
		base.Record, now.Record = base.deriveRecord(), now.deriveRecord()
	}
	if len(base.Hosts) > 0 && len(now.Hosts) > 0 { // the first format does not describe the cluster
		p.keys = p.findChangedKeys()
		p.locateKeys()
		p.changesDurability = p.differsInDurability()
	}
	c.Clusters++
	if p.reportLostFiles() {
		return
	}
	if p.repairsFile() {
		now.Source.IsRepaired = true
		c.judgeNewCluster(now)
		return
	}
	c.clusters = append(c.clusters, p)

	if c.mixesAudits {
		c.declineMeasure()
	}

	known := len(c.Audited)
	p.reportGuesses()
	p.compareFacts(&base, &now, Regression)
	breaks := !base.hasDefect() && now.hasDefect()
	if !breaks {
		p.compareFacts(&now, &base, Improvement)
	}
	p.compareUnread()
	p.compareUnplayed()
	beforeStorage := len(c.Audited)
	p.compareManaged()
	p.compareStorage()
	losesStorage := len(c.Audited) > beforeStorage
	shrinks := p.compareMargins()
	p.compareEffects(breaks || shrinks)

	// Runs of the same system have judged its keys already.
	if len(p.keys) > 0 && !slices.ContainsFunc(c.Samples, func(s Sample) bool { return s.Scenario == p.name.Scenario && s.System == p.name.System }) {
		c.Differences = append(c.Differences, p.keys...)
		c.changes = append(c.changes, changedScenario{scenario: p.name.Scenario, keys: p.keys, known: true})

		set := map[string]string{}
		for key, s := range now.Record.Settings {
			set[key] = s.Value
		}
		edited := slices.DeleteFunc(slices.Clone(p.keys), func(d Difference) bool { return d.ofWholeEntry || p.isRepair(d) })
		c.declineRisks(p.name, edited, base.Record.Guarantees, now.Record.Guarantees, set)
	}
	p.declineEdits(losesStorage) // after the simulated keys, because a long list is cut off

	// The audit has exercised what the scenario's own faults did not.
	c.NotJudged = slices.DeleteFunc(c.NotJudged, func(n NotJudged) bool {
		return len(c.Audited) > known && n.Reason == NotExercised && n.Scenario == p.name.Scenario && slices.Equal(n.Systems, []string{p.name.System})
	})
}

// isRepair reports whether a changed key only gives up a demand for replicas that the baseline never met.
func (p *clusterPair) isRepair(d Difference) bool {
	const minISR = "min.insync.replicas"
	if !d.names(minISR) {
		return false
	}

	for name, kinds := range p.base.Record.Topics {
		inherits := d.topic == "" && p.now.Record.Settings["streams."+name+"."+minISR].Value == ""
		if (inherits || d.topic == name) && !slices.ContainsFunc(kinds, p.base.isDown) {
			return false
		}
	}
	return true
}

// findChangedKeys returns the settings that differ. A side that omits one has what it inherits, or else the default.
func (p *clusterPair) findChangedKeys() (keys []Difference) {
	was, is := p.base.Record, p.now.Record
	all := map[string]auditrecord.SimulatedSetting{}
	maps.Copy(all, was.Settings)
	maps.Copy(all, is.Settings)
	for _, s := range all {
		delete(all, s.Shared) // its hosts are compared instead
	}

	for _, key := range slices.Sorted(maps.Keys(all)) {
		shared := all[key].Shared
		before, after := cmp.Or(was.Settings[key], was.Settings[shared]), cmp.Or(is.Settings[key], is.Settings[shared])
		d := Difference{Scenario: p.name.Scenario, Key: p.name.System + "." + key, at: after.At, path: p.name.path,
			Base: cmp.Or(before.Value, after.Default), New: cmp.Or(after.Value, before.Default)}
		if topic := cmp.Or(after.Topic, before.Topic); topic != "" {
			d.Key, d.topic = key, topic
			if (was.Topics[topic] == nil) != (is.Topics[topic] == nil) {
				d.Base, d.New, d.ofWholeEntry = before.Value, after.Value, true
			} else if before.Value == "" || after.Value == "" {
				d = p.inherit(d, before, after)
			}
		}
		if p.countsOtherCoordinators(key) {
			d.Base, d.New = before.Value, cmp.Or(after.Value, before.Value)
		}
		if d.Base != d.New && (shared == "" || (p.base.hasHostOf(key) && p.now.hasHostOf(key))) {
			keys = append(keys, d)
		}
	}
	return keys
}

// countsOtherCoordinators reports whether a key counts a kind of coordinators that only one side has. The other side has none, and not
// the default number. That they are gone follows from the changed coordination.
func (p *clusterPair) countsOtherCoordinators(key string) bool {
	const coordination = "coordination"
	return (key == "zookeepers" || key == "controllers") && p.base.Record.Settings[coordination].Value != p.now.Record.Settings[coordination].Value
}

// inherit gives a topic the brokers' value on the side that omits its setting. If the other side only repeats the brokers'
// value, their key tells the whole change.
func (p *clusterPair) inherit(d Difference, before, after auditrecord.SimulatedSetting) Difference {
	name, former := strings.TrimPrefix(d.Key, "streams."+d.topic+"."), d.acceptance()
	was := cmp.Or(p.base.Record.Inherited[name], before.Default, after.Default)
	is := cmp.Or(p.now.Record.Inherited[name], before.Default, after.Default)

	d.Base, d.New = cmp.Or(before.Value, was), cmp.Or(after.Value, is)
	if d.Base == was && d.New == is {
		d.Base = d.New
	}
	p.formerLines[d.acceptance()] = former
	return d
}

// selectKeys returns the changed keys that can concern some topics, which are sorted; nil stands for all.
func (p *clusterPair) selectKeys(topics []string) []Difference {
	return slices.DeleteFunc(slices.Clone(p.keys), func(d Difference) bool {
		_, affected := slices.BinarySearch(topics, d.topic)
		return d.topic != "" && topics != nil && !affected
	})
}

// reportCauses reports a problem with only those of some keys that decide it.
func (p *clusterPair) reportCauses(problem Problem, keys []Difference, decides func(Difference) bool) {
	for _, d := range keys {
		problem.allKeys = append(problem.allKeys, d.acceptance())
	}
	p.report(problem, slices.DeleteFunc(keys, func(d Difference) bool { return !decides(d) }))
}

// report adds a problem. The changed keys that decide it explain it, and accept it.
func (p *clusterPair) report(problem Problem, keys []Difference) {
	problem.Scenario, problem.System = p.name.Scenario, p.name.System
	var causes []i18n.Text
	for _, d := range keys {
		problem.acceptance, problem.at = append(problem.acceptance, d.acceptance()), cmp.Or(problem.at, d.at)
		d.Key = strings.TrimPrefix(d.Key, p.name.System+".")
		cause := keyTexts([]Difference{d})[0]
		if d.at != "" {
			cause = i18n.Textf(comma, cause, d.at)
		}
		causes = append(causes, cause)
	}

	if len(keys) == 0 {
		problem.acceptance = []string{p.name.exemption(problem.Failures[0])}
	} else if problem.Class == Regression {
		problem.effect, problem.cause = problem.Why, abridge(slices.Compact(causes), "; ")
		problem.Why = i18n.Textf("%s (%s)", problem.effect, problem.cause)
	}
	p.Audited = append(p.Audited, problem)
}

// compareFacts reports the findings from the files that only the second of two clusters has, or has for further topics.
func (p *clusterPair) compareFacts(without, with *auditedCluster, class Class) {
	for _, f := range with.Findings {
		isKnown := func(o auditrecord.Finding) bool {
			return o.ID == f.ID && (p.unrecorded || sliceutil.ContainsAll(o.Checks, f.Checks))
		}
		// The first format has no hosts, and does not say which findings were simulated.
		if len(f.Failures) > 0 || (len(with.Hosts) == 0 && f.ID != "no-volume") {
			continue
		}

		if f.ID == auditrecord.KnownDefect {
			p.compareDefects(without, f, class)
			continue
		}

		known := without.Record.Subjects[f.ID] // nil in audits before 0.6.0
		further := sliceutil.Without(with.Record.Subjects[f.ID], known)
		if !slices.ContainsFunc(without.Findings, isKnown) {
			why := locate(cmp.Or(abridge(f.Effects, "; "), f.Title), f.Places...)
			p.report(Problem{Class: class, Failures: []string{f.ID}, Why: why, at: cmp.Or(f.Places...).Short()}, nil)
		} else if known != nil && len(further) > 0 {
			p.report(Problem{Class: class, Failures: []string{f.ID}, Why: qualify(f.Title, further)}, nil)
		}
	}
}

// exposingKeys match the settings that decide, with the version, which known defects a cluster has.
var exposingKeys = regexp.MustCompile(`\.(coordination|mode|slaveReadEnable|x-queue-type)$`)

// compareDefects reports each known defect of a finding that another cluster lacks. Each is a problem of its own, so that to accept
// one accepts no other. An audit that does not record defects is taken to have them only if nothing that decides them has changed.
func (p *clusterPair) compareDefects(without *auditedCluster, f auditrecord.Finding, class Class) {
	mayDiffer := p.base.Version != p.now.Version || slices.ContainsFunc(p.keys, func(d Difference) bool { return exposingKeys.MatchString(d.Key) })
	if without.Record.PredatesDefects() && !mayDiffer {
		return
	}

	for i, id := range f.Checks {
		if slices.Contains(without.Record.Subjects[f.ID], id) {
			continue
		}
		why := f.Title
		if i < len(f.Effects) {
			why = f.Effects[i]
		}
		p.report(Problem{Class: class, Failures: []string{id}, Why: p.noteEarlierBaseline(locate(why, f.Places...)), at: cmp.Or(f.Places...).Short()}, nil)
	}
}

// noteEarlierBaseline completes the text of a defect or a limit, which may only look new.
func (p *clusterPair) noteEarlierBaseline(why i18n.Text) i18n.Text {
	if !p.base.Record.PredatesDefects() {
		return why
	}
	return i18n.Textf("%s; the baseline is from a release that did not check this, so renew it from the files before your change", why)
}

// compareManaged reports the topics and durable queues whose resources were removed, because their operator then deletes them.
func (p *clusterPair) compareManaged() {
	was, is := p.base.Record, p.now.Record
	before, after := groupStorage(was, is), groupStorage(is, was)
	problem := Problem{Scenario: p.name.Scenario, System: p.name.System, Class: Regression}
	for _, name := range slices.Sorted(maps.Keys(was.Declared)) {
		isManaged, isNamed := is.Declared[name]
		resource := owner{auditrecord.Resource, name}
		isOnlyNamed := !isManaged && before[resource].servers > 0 && after[resource].servers == 0 // such as by a script or an application

		if was.Declared[name] && (!isNamed || isOnlyNamed) && is.WithObjections { // an audit before 0.6.0 records neither
			stream := Run{Scenario: p.name.Scenario, System: "streams." + name, path: p.name.path}
			problem.Topics, problem.Failures = append(problem.Topics, name), append(problem.Failures, "deleted:"+name)
			problem.acceptance = append(problem.acceptance, stream.removal())
		}
	}

	if problem.Topics != nil {
		problem.Why = qualify(i18n.T("the resource was removed, so the operator or Terraform deletes the messages"), problem.Topics)
		p.Audited = append(p.Audited, problem)
	}
}

// qualify says for which topics, queues or servers a text holds, unless it holds for the whole cluster.
func qualify(text i18n.Text, names []string) i18n.Text {
	if cmp.Or(names...) == "" {
		return text
	}

	var list []i18n.Text
	for _, name := range names {
		list = append(list, cmp.Or(nameTopicsOf(name), i18n.Raw(name)))
	}
	return i18n.Textf("for %s: %s", abridge(list, ", "), text)
}

// abridge joins up to three texts, and counts the others.
func abridge(list []i18n.Text, separator i18n.Msg) i18n.Text {
	if len(list) > 3 {
		return i18n.Textf("%s and %d more", i18n.Join(list[:2], separator), len(list)-2)
	}
	return i18n.Join(list, separator)
}
