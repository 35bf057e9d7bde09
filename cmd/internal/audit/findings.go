package audit

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

var severities = []auditrecord.Severity{auditrecord.Critical, auditrecord.High, auditrecord.Medium}

// findings returns what is broken now, and then the fixes in the order in which they were tested, which is the one in which
// to apply them. Findings with a plan or without a mitigation stand among them by their severity.
func (s *study) findings() []auditrecord.Finding {
	p := s.plans[0]
	out := slices.Concat(p.presentFaults(), p.missingSlave(s.before[0]), p.missingVolumes())
	for _, x := range s.fixes {
		out = append(out, s.fixFinding(x))
	}
	planned := sliceutil.Map(s.migrations, s.fixFinding)
	known, _ := s.knownDefects()
	for _, f := range slices.Concat(planned, s.unsolvedFindings(), known, p.latentFaults()) {
		out = insertBySeverity(out, f)
	}
	for i := range out {
		f := &out[i]
		f.Severity = severityOf(f)
		for k, setting := range f.Settings {
			f.Settings[k], f.Places = asWritten(setting), sliceutil.AppendNew(f.Places, setting.At)
		}
		isDefault := func(s auditrecord.Setting) bool { return s.From == importer.FromBroker && s.At != auditrecord.Place{} }
		if slices.ContainsFunc(p.Reading.Unread, func(o importer.Omission) bool { return !o.Assumed }) && slices.ContainsFunc(f.Settings, isDefault) {
			addNote(f, i18n.T("This finding depends on a default, which something that was not read may override."))
		}
		if f.NeedsMixedClient {
			addNote(f, i18n.T("At this rate it also needs a longer heartbeat timeout than the 10 s that amqp091-go requests by default."))
		}
		if f.Unnamed && p.ExplicitTopics && f.ID == defaultCopies {
			addNote(f, i18n.T("Topics are not created automatically here, so this concerns only those that are created without a replication factor."))
		}
		if f.Unnamed && !p.ExplicitTopics && len(p.Streams) > 0 {
			addNote(f, i18n.T("This finding concerns only topics that the files do not name. If clients need none, set auto.create.topics.enable=false instead."))
		}
		if len(f.Places) == 0 {
			f.Places = sliceutil.AppendNew(f.Places, placeOf(p.At))
		}
		for _, at := range f.Places {
			f.At = append(f.At, at.String())
		}
	}
	return append([]auditrecord.Finding{}, out...)
}

// insertBySeverity adds a finding before the less severe ones at the end of a list, unless its text refers to the fixes
// above it. What is broken without a failure is the most severe.
func insertBySeverity(list []auditrecord.Finding, f auditrecord.Finding) []auditrecord.Finding {
	at := len(list)
	for !f.Dependent && at > 0 && (f.Healthy || slices.Index(severities, severityOf(&list[at-1])) > slices.Index(severities, severityOf(&f))) {
		at--
	}
	return slices.Insert(list, at, f)
}

func addNote(f *auditrecord.Finding, note result.Text) {
	f.Note = sentences(f.Note, note)
}

// unsolvedFindings describes the problems that no fix solved. Those with the same cause share a finding.
func (s *study) unsolvedFindings() (out []auditrecord.Finding) {
	rest := slices.Clone(s.unsolved)
	s.sortProblems(rest)
	for len(rest) > 0 {
		first := rest[0]
		same := func(p problem) bool { return s.sharesFinding(p, first) }
		group := slices.DeleteFunc(slices.Clone(rest), func(p problem) bool { return !same(p) })
		f := s.describe(group)
		rest = slices.DeleteFunc(rest, same)
		first = leading(group)
		p := s.plans[0]
		if c := parseChange(first.cause().Setting); p.applies(c.section, c.name) {
			switch k := &p.kinds[first.kind]; {
			case c.name == topicFactor:
				f.Settings = []auditrecord.Setting{p.factorOf(k)}
			case c.section != models.Topic && c.section != models.Queue && c.section != models.Policy:
				f.Settings = p.settings(c.section, c.name)
			case find(slices.Concat(k.settings, k.policy), c.name) != nil:
				f.Settings = []auditrecord.Setting{p.settingOf(k, c.section, c.name)}
			}
		}
		if strings.HasPrefix(s.failures[first.failure].id, "coordinator-") {
			f.Settings = p.settings(models.Topology, map[bool]string{true: "zookeepers", false: "controllers"}[p.count("zookeepers") > 0])
		}
		for _, zone := range p.zones() {
			if failure := s.failures[first.failure]; failure.zone && slices.Equal(zone.Hosts, failure.faults[0].targets) {
				f.Places = sliceutil.AppendNew(f.Places, placeOf(zone.At))
			}
		}
		if slices.ContainsFunc(s.fixes, func(x *fix) bool { return leading(x.problems()).failure == first.failure }) && first.symptom.isOutage() {
			f.Aspect = i18n.T("what the fixes leave")
		}
		f.Note = s.wordNoFix(group)
		if s.failures[first.failure].zone && len(p.zones()) < 3 {
			addNote(&f, i18n.T("A majority survives the failure of any zone only with three zones."))
		}
		cause := parseChange(first.cause().Setting)
		addNote(&f, p.versionNote(cause.section, cause.name, f.Settings))
		out = append(out, f)
	}
	return out
}

// sharesFinding reports whether a problem without a fix belongs to the finding about another.
func (s *study) sharesFinding(p, first problem) bool {
	if p.symptom.isObjection() || first.symptom.isObjection() {
		return p.symptom == first.symptom && p.cause().Text == first.cause().Text
	}

	a, b := s.failures[p.failure], s.failures[first.failure]
	alike := a == b || (a.zone && b.zone && slices.Equal(a.faults[0].targets, b.faults[0].targets))
	return (p.cause().Blocker == first.cause().Blocker && (!p.symptom.isLoss() || a.losesDisk() == b.losesDisk())) ||
		(alike && p.symptom.isLoss() == first.symptom.isLoss())
}

// leading returns the problem after which a finding is named: that of the most common failure, among those that lose
// messages or last until repair if there are any. An objection leads only among objections.
func leading(problems []problem) problem {
	rank := func(p problem) int {
		switch {
		case p.symptom.isObjection():
			return 2
		case p.failure == 0 || p.symptom.isLoss() || p.size.IsNever():
			return 0
		}
		return 1
	}
	return slices.MinFunc(problems, func(a, b problem) int {
		return cmp.Or(rank(a)-rank(b), a.failure-b.failure, cmp.Compare(a.symptom, b.symptom))
	})
}

// describe returns a finding about problems, without a fix.
func (s *study) describe(problems []problem) (f auditrecord.Finding) {
	objected := slices.DeleteFunc(slices.Clone(problems), func(p problem) bool { return !p.symptom.isObjection() })
	if len(objected) == len(problems) {
		f = s.describeObjections(objected)
	} else {
		f = s.describeSuffering(slices.DeleteFunc(slices.Clone(problems), func(p problem) bool { return p.symptom.isObjection() }))
	}

	s.addObjections(&f, objected)
	return f
}

// describeSuffering returns a finding about losses and outages.
func (s *study) describeSuffering(problems []problem) auditrecord.Finding {
	first, base := leading(problems), s.plans[0]
	failure := s.failures[first.failure]
	f := auditrecord.Finding{ID: failure.id, Title: capital(failure.text), Healthy: first.failure == 0}
	f.Effects = s.effects(problems)
	cause, _ := s.originalCause(first)
	f.Cause = s.withOtherCause(s.wordCause(first), first, problems)
	if f.Healthy && first.symptom == expired && !slices.ContainsFunc(problems, func(p problem) bool { return p.failure == 0 && !p.symptom.isLoss() }) {
		f.Title, f.Healthy = i18n.T("Consumers fall behind"), false // the load has consumers that read only at its end
	} else if f.Healthy {
		f.Title = i18n.T("The cluster does not work even without a failure")
	}
	f.Affects = base.kindNames(func(k int) bool {
		return first.symptom == unready || hasKind(problems, k)
	})
	f.Unnamed = base.Model == kafka && !slices.ContainsFunc(problems, func(p problem) bool { return !base.kinds[p.kind].isUnnamed() })
	if cause.Blocker == string(blocker.NoCoordinator) {
		f.Affects, f.Unnamed = i18n.T("consumer groups, whichever topic they read"), false
	}
	f.NeedsMixedClient = cause.Rule == stuckByDefaults
	if failure.lagging {
		f.Checks = []string{laggingID}
	}
	if first.symptom == expired && len(base.listReachable(&base.kinds[first.kind])) > 0 {
		f.Checks = append(f.Checks, ownLimits)
	}
	f.Aspect = [...]i18n.Msg{"start of clients", "loss", "expired", "skipped messages", "writes", "reads", "new consumers"}[first.symptom].Text()
	for _, p := range problems {
		f.Dependent = f.Dependent || (p.fixes > 0 && !s.isOriginal(p))
		f.Failures = sliceutil.AppendNew(f.Failures, s.failures[p.failure].id)
		switch {
		case p.symptom.isLoss():
			f.Severity, f.Loss = auditrecord.Critical, f.Loss || s.isOriginal(p)
			if first.symptom == joins {
				f.Aspect = i18n.T("loss")
			}
		case p.failure == first.failure:
			f.Outage = larger(f.Outage, p.size)
		}
	}
	return f
}

// wordCause says why the cluster has a problem.
func (s *study) wordCause(p problem) result.Text {
	cause, original := s.originalCause(p)
	text := s.plans[0].withUsersNames(cmp.Or(cause.Text, i18n.T("mqsim cannot tell")))
	if !original {
		return i18n.Textf(withFixes, text)
	}
	return text
}

// withOtherCause completes the cause of the leading problem, if its failure causes both downtime and loss.
func (s *study) withOtherCause(cause result.Text, first problem, problems []problem) result.Text {
	others := slices.DeleteFunc(slices.Clone(problems), func(p problem) bool {
		return p.failure != first.failure || p.symptom.isLoss() == first.symptom.isLoss()
	})
	if len(others) == 0 {
		return cause
	}
	other := s.wordCause(leading(others))
	if first.symptom.isLoss() {
		cause, other = other, cause
	}
	return i18n.Textf("for the downtime: %s. For the loss: %s", cause, other)
}

// isOriginal reports whether the cluster has a problem without any fix, as far as that could be simulated.
func (s *study) isOriginal(p problem) bool {
	o := s.before[p.failure]
	if p.symptom.isLoss() {
		return !o.unplayed.IsZero() || o.worst(lost, skipped, expired) > 0
	}
	return o.unplayed.IsZero() && duration(o.effects[p.effect].size) == duration(p.size)
}

// existsNow reports whether the failure of a problem is intolerable in the same way without any fix, or could not be simulated.
func (s *study) existsNow(p problem) bool {
	o := s.before[p.failure]
	return !o.unplayed.IsZero() || slices.ContainsFunc(o.sorted(), func(e effect) bool {
		return e.symptom.family() == p.symptom.family() && s.failures[p.failure].intolerable(e.symptom, o.effects[e])
	})
}

// originalCause returns the cause of a problem, in the words of the run without any fix if that has it too.
func (s *study) originalCause(p problem) (cause result.Reason, original bool) {
	if p.fixes == 0 {
		return p.cause(), true
	}
	o := s.before[p.failure]
	for _, e := range append([]effect{p.effect}, o.sorted()...) {
		if cause := o.effects[e].cause(); cause.Blocker == p.cause().Blocker && cause.Setting == p.cause().Setting {
			return cause, true
		}
	}
	return p.cause(), false
}

// effects says what clients suffer in the leading failure, and which other failure costs messages.
func (s *study) effects(problems []problem) (out []result.Text) {
	first := leading(problems)
	worst := map[symptom]problem{}
	for _, p := range problems {
		known, seen := worst[p.symptom]
		if (p.symptom.isLoss() && (!seen || p.failure < known.failure)) ||
			(!p.symptom.isLoss() && p.failure == first.failure && p.size.Cmp(known.size) > 0) {
			worst[p.symptom] = p
		}
	}
	if _, ok := worst[lost]; ok {
		delete(worst, skipped)
	}
	if r, ok := worst[reads]; ok && r.size.Cmp(worst[joins].size) >= 0 {
		delete(worst, joins)
	}
	for _, symptom := range []symptom{unready, writes, reads, joins, lost, expired, skipped} {
		p, ok := worst[symptom]
		if !ok {
			continue
		}
		text := p.sentence(s.plans[p.fixes])
		if own := s.sufferers(p, problems); own != s.plans[p.fixes].kindNames(func(k int) bool { return hasKind(problems, k) }) {
			text = i18n.Textf("for %s: %s", own, text)
		}
		text = s.qualifyByChance(text, p)
		if p.failure != first.failure {
			text = i18n.Textf(clauses, s.failures[p.failure].condition(), text)
		}
		if p.fixes > 0 && !s.isOriginal(p) {
			text = i18n.Textf(withFixes, text)
		}
		out = append(out, text)
	}
	return out
}

// qualifyByChance adds to the sentence of a problem the timing that it needs, and how many seeds have its loss,
// or an objection that the first seed lacks.
func (s *study) qualifyByChance(text result.Text, p problem) result.Text {
	if p.timing != usual {
		text = i18n.Textf(timingClauses[p.timing], text)
	}
	isCounted := p.symptom.isLoss() || (p.symptom.isObjection() && p.run.Seed > 1)
	if o := s.before[p.failure]; isCounted && o.countSeeds(p.effect) > 0 && len(o.bySeed) > 1 {
		text = i18n.Textf("%s, on %d of %d seeds", text, o.countSeeds(p.effect), len(o.bySeed))
	}
	return text
}

func hasKind(problems []problem, kind int) bool {
	return slices.ContainsFunc(problems, func(p problem) bool { return p.kind == kind })
}

// sufferers names the topics or queues that have the effect of a problem, among those of some problems.
func (s *study) sufferers(p problem, problems []problem) result.Text {
	alike := slices.DeleteFunc(slices.Clone(problems), func(o problem) bool {
		if p.symptom.isLoss() || p.symptom == unready || p.symptom == joins { // a coordinator serves the groups of all topics
			return p.symptom.isLoss() && !o.symptom.isLoss()
		}
		return o.symptom != p.symptom || o.size.IsNever() != p.size.IsNever()
	})
	return s.plans[p.fixes].kindNames(func(k int) bool { return hasKind(alike, k) })
}

const (
	clauses   i18n.Msg = "%s, %s"
	withFixes i18n.Msg = "%s (with the fixes above)"
)

// sentence says how clients suffer from a problem of a plan.
func (p problem) sentence(of *plan) result.Text {
	span := i18n.Textf("for %s", duration(p.size))
	switch {
	case p.size.IsNever() && p.failure == 0:
		span = i18n.T("all the time")
	case p.size.IsNever():
		span = i18n.T("until the failure is repaired")
	}
	switch {
	case p.symptom.isObjection():
		return p.wordObjection(of)
	case p.symptom == unready && p.cause().Blocker == string(blocker.NoCoordinator):
		return i18n.T("consumer groups never work: they can neither join nor commit offsets")
	case p.symptom == unready:
		return i18n.T("clients cannot start")
	case p.symptom == lost:
		return of.lossSentence()
	case p.symptom == expired:
		return i18n.T("acknowledged messages expire before they are consumed")
	case p.symptom == skipped:
		return i18n.T("consumer groups skip acknowledged messages")
	case p.symptom == writes && (p.partial || p.intermittent):
		return i18n.Textf("some writes fail %s", span)
	case p.symptom == writes:
		return i18n.Textf("writes are down %s", span)
	case p.symptom == reads && p.size.IsNever():
		return i18n.Textf("reads are down %s", span)
	case p.symptom == reads: // the downtime of reads also has the time in which nothing is written
		return i18n.Textf("messages wait for their consumers %s", span)
	case p.partial:
		return i18n.Textf("consumers that start during the failure cannot read some queues %s", span)
	}
	return i18n.Textf("consumers that start during the failure receive nothing %s", span)
}

// lossSentence says which messages are lost. Only those for which a producer waits are acknowledged.
func (p *plan) lossSentence() result.Text {
	switch {
	case !p.unconfirmed():
		return i18n.T("acknowledged messages are lost")
	case p.Model == kafka:
		return i18n.T("messages that were sent with acks=0 are lost")
	}
	return i18n.T("messages that were sent without confirms are lost")
}

// clientNames matches the name of a simulated client, or an enumeration of producers or of consumers in either language.
var clientNames = regexp.MustCompile(`producer-\d+((, | and |、| 和 )producer-\d+)*|consumer-\d+((, | and |、| 和 )consumer-\d+)*`)

// withUsersNames replaces the names of the simulated streams, groups and clients in a text.
func (p *plan) withUsersNames(t result.Text) result.Text {
	replace := func(s, lang string) string {
		s = clientNames.ReplaceAllStringFunc(s, func(names string) string {
			if strings.Count(names, "-") > 1 {
				return map[byte]i18n.Msg{'p': "several producers", 'c': "several consumers"}[names[0]].In(lang)
			}
			return map[byte]i18n.Msg{'p': "a producer", 'c': "a consumer"}[names[0]].In(lang)
		})
		return streamName.ReplaceAllStringFunc(s, func(name string) string {
			m := streamName.FindStringSubmatch(name)
			index, err := strconv.Atoi(m[1])
			if err != nil || index >= len(p.kinds) { // a name from the files that looks like a stream's
				return name
			}
			switch example := p.kinds[index].example(p.Model); {
			case m[3] == "-reads" || strings.HasPrefix(m[3], joining):
				return "my-group"
			case p.Model == rabbitmq:
				return example
			case p.Model == kafka && m[3] != "":
				return example + "-" + strconv.Itoa(p.kinds[index].partition)
			default:
				return example + m[3]
			}
		})
	}
	return result.Text{En: replace(t.En, "en"), Zh: replace(t.Zh, "zh")}
}

// events lists the failures with their figures.
func (s *study) events() (out []auditrecord.Event) {
	for i, f := range s.failures {
		before := s.before[i]
		after, unplayed := s.after[i], s.plans[0].withUsersNames(before.unplayed)
		e := auditrecord.Event{
			ID: f.id, Text: f.text, Inherent: f.inherent, LossOnly: f.lossOnly, Planned: f.planned, Seeds: len(before.bySeed),
			Writes: before.worst(writes), Reads: before.worst(reads, joins, unready), Lost: before.worst(lost, skipped, expired) > 0,
			WritesAfter: after.worst(writes), ReadsAfter: after.worst(reads, joins, unready), LostAfter: after.worst(lost, skipped, expired) > 0,
			Downtime: before.downtime, DowntimeAfter: after.downtime, LongestOutage: before.longest,
			Expired: before.onlyExpired(), ExpiredAfter: after.onlyExpired(),
			Unplayed: unplayed, Objections: strings.Join(before.listObjections(), " "),
			Found: slices.ContainsFunc(before.sorted(), func(e effect) bool { return f.intolerable(e.symptom, before.effects[e]) }),
		}
		if len(s.fixes) > 0 {
			e.UnplayedAfter = s.plans[0].withUsersNames(after.unplayed)
		}
		out = append(out, e)
	}
	return out
}

// duration formats seconds.
func duration(n result.Number) result.Text {
	if n.IsNever() {
		return i18n.T("until repair")
	}
	return i18n.Textf("%s s", n.Fixed(0))
}

// capital starts the English text with a capital letter, unless it starts with the name of a host.
//
//mqsim:typography it changes only the case of a letter
func capital(t result.Text) result.Text {
	word, _, _ := strings.Cut(t.En, " ")
	if word != "" && word[0] < utf8.RuneSelf && !strings.ContainsAny(word, "0123456789") {
		t.En = strings.ToUpper(t.En[:1]) + t.En[1:]
	}
	return t
}
