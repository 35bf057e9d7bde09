package audit

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file words a fix or a plan: its place, its result, its cost and its preconditions.

// fixFinding describes a fix or a migration, and the problems that it solves.
func (s *study) fixFinding(x *fix) auditrecord.Finding {
	p, problems, first := s.plans[0], x.problems(), x.edits[0]
	f := s.describe(problems)
	goal := x.declared
	goal.Set = slices.Clone(goal.Set)
	for _, e := range x.edits {
		if i := slices.Index(goal.Set, e.source); i >= 0 && e.section == models.Topology { // see findAcceptedCount
			goal.Set[i] = e.name + "=" + e.value
		}
	}
	if x.plan.isVoter("broker-3") && !p.isVoter("broker-3") && !slices.Contains(goal.Set, "controllers=3") {
		goal = goal.And("controllers=3") // the added brokers are controllers too
	}
	f.ID, f.Plan = x.id(), p.describeMigration(goal)
	f.Change, f.After, f.Price = spelt(x.edits), s.afterwards(x), s.wordCost(x)
	for _, left := range x.attached {
		f.Failures = sliceutil.AppendNew(f.Failures, s.failures[left.failure].id)
	}
	if failure := s.failures[leading(problems).failure]; first.name == "machines" && failure.takesSeveral() {
		f.Cause = i18n.Textf("%s run on one machine, so they fail together", i18n.Names(failure.faults[0].targets))
	}

	for _, e := range x.edits {
		if f.Plan == nil || len(migration.Select([]string{e.source})) > 0 {
			f.Settings = append(f.Settings, e.current...)
		}
	}
	f.Settings = slices.DeleteFunc(f.Settings, func(s auditrecord.Setting) bool { return s.Key == "" })
	if len(f.Settings) > 1 { // the name of such topics tells their replication factor
		f.Settings = slices.DeleteFunc(f.Settings, func(s auditrecord.Setting) bool {
			return s.Key == topicFactor && s.From == importer.Assumed && s.Written == ""
		})
	}

	if f.Plan != nil {
		f.Change = append(f.Change, p.spellRestoredFactors(x.plan)...)
		f.Note = x.declared.Only(migration.Select(x.declared.Set)).Note // the notes of its settings are steps on a running cluster
		return f
	}
	f.Where, f.Note = s.withRestart(p.locate(x.edits)), x.declared.Note
	for _, e := range x.edits {
		addNote(&f, e.note)
	}
	addNote(&f, cmp.Or(s.oldClientsNote(x), p.versionNote(first.section, first.name, first.current)))
	return f
}

// withRestart adds to the place of the servers' settings how they take effect, and what that does to the present cluster.
func (s *study) withRestart(place result.Text) result.Text {
	if place.IsZero() {
		return place
	}

	p, how := s.plans[0], i18n.T("restart one server at a time")
	if p.count("slaves") > 0 {
		how = i18n.T("restart one server at a time, slaves first") // a synchronous master fails sends while its slave restarts
	}
	switch i := slices.IndexFunc(s.failures, func(f *failure) bool { return f.id == rollingID }); {
	case len(p.brokers()) == 1:
		how = i18n.T("the restart stops service")
	case i >= 0 && s.before[i].worst(lost, skipped) > 0:
		how = i18n.T("stop the producers first, because a rolling restart of this cluster loses messages")
	case i >= 0 && s.before[i].longest.Cmp(result.Int(1)) > 0:
		how = i18n.Textf("%s, which interrupts some clients (%s)", how, duration(s.before[i].longest))
	}

	parts := []result.Text{place, how}
	if len(p.missingVolumes()) > 0 {
		parts = append(parts, i18n.T("they need volumes first, because recreating a container deletes its messages"))
	}
	return i18n.Join(parts, "; ")
}

// afterwards says what is left of the leading failure's effects with a fix.
func (s *study) afterwards(x *fix) result.Text {
	first := leading(x.problems())
	left := map[symptom]result.Number{}
	for _, one := range x.solved {
		symptom := one.symptom
		if symptom == joins {
			symptom = reads
		}
		if one.failure == first.failure {
			left[symptom] = larger(left[symptom], one.after.effects[one.effect].size)
		}
	}
	var parts []result.Text
	if _, ok := left[unready]; ok {
		parts = append(parts, i18n.T("producers and consumers work"))
	}
	if n, ok := left[writes]; ok && n == 0 {
		parts = append(parts, i18n.T("these writes have no downtime"))
	} else if ok {
		parts = append(parts, i18n.Textf("these writes resume after %s", duration(n)))
	}
	if n, ok := left[reads]; ok && n == 0 {
		parts = append(parts, i18n.T("no message waits for these consumers"))
	} else if ok {
		parts = append(parts, i18n.Textf("messages wait for these consumers for %s", duration(n)))
	}
	if i := slices.IndexFunc(s.unsolved, func(u problem) bool {
		_, claimed := left[u.symptom]
		return u.failure == first.failure && u.symptom.isOutage() && (claimed || (u.symptom == joins && first.symptom == reads))
	}); i >= 0 {
		parts = append(parts, i18n.Textf("other clients still have downtime (%s)", duration(s.unsolved[i].size)))
	}
	parts = append(sliceutil.AppendNew(parts, x.wordSavedMessages()), x.wordEndedObjections()...)
	if len(x.attached) > 0 {
		parts = append(parts, i18n.T("some clients still wait in other failures, so audit the new cluster too"))
	}
	return i18n.Join(parts, "; ")
}

// wordSavedMessages says which loss a mitigation prevents; the zero Text if none. A setting against outages only changes
// the timing of a failure, so it can hide a loss but not prevent it.
func (x *fix) wordSavedMessages() result.Text {
	solves := func(s symptom) bool {
		return slices.ContainsFunc(x.solved, func(one solved) bool { return one.symptom == s })
	}
	meant := migration.IsPlan(x.declared) || slices.Contains(x.declared.Against, lost.metric()) || slices.Contains(x.declared.Against, skipped.metric())

	switch {
	case !meant && (solves(lost) || solves(skipped)):
		return i18n.T("no message is missing in these runs, but the cause of that loss remains")
	case solves(lost):
		return i18n.T("these messages are not lost")
	case solves(expired):
		return i18n.T("these messages do not expire")
	case solves(skipped):
		return i18n.T("none is skipped in these runs")
	}
	return result.Text{}
}

// sideEffects name the metrics whose rise the table of failures does not show.
var sideEffects = []struct {
	metric string
	text   i18n.Msg
}{
	{"failed_sends", "more sends fail during the failure"},
	{"weak_acks", "more sends get a status other than SEND_OK during the failure"},
	{"reordered", "the failure reorders more messages"},
	{"duplicates", "the failure causes more duplicates"},
	{"p50", "the median send takes longer in this failure"},
}

// raises reports whether a mitigation raises a metric by more than a fifth over the seeds that have tested it, and lowers it with none.
func (m *mitigation) raises(metric string) bool {
	var total, rise result.Number
	for i := range m.after {
		before, after := m.before[i].runs[0].Metrics[metric], m.after[i].runs[0].Metrics[metric]
		if !m.before[i].unplayed.IsZero() || before.IsNever() || after < before {
			return false
		}
		total += before
		rise += after - before
	}
	return rise > total/5
}

// wordCost returns the trade-off of a fix, and what it makes worse over the seeds.
func (s *study) wordCost(x *fix) result.Text {
	parts := sliceutil.AppendNew(nil, x.tradeOff)
	for _, side := range sideEffects {
		if x.raises(side.metric) {
			parts = append(parts, side.text.Text())
		}
	}

	for _, alike := range grouped(x.caused, func(p problem) symptom { return p.symptom.family() }) {
		p := leading(alike)
		parts = append(parts, i18n.Textf(clauses, s.failures[p.failure].condition(), p.sentence(x.plan)))
	}
	return i18n.Join(parts, "; ")
}

// warnOfSharedLines marks the fixes of lines that another cluster reads too, as through an anchor of YAML.
func warnOfSharedLines(clusters []*auditrecord.Cluster) {
	for _, c := range clusters {
		for i := range c.Findings {
			f := &c.Findings[i]
			isChanged := func(s auditrecord.Setting) bool { return s.From == importer.FromFile && slices.Contains(f.Settings, s) }
			k := slices.IndexFunc(clusters, func(other *auditrecord.Cluster) bool {
				return other != c && slices.ContainsFunc(other.Reading.Settings, isChanged)
			})
			if k >= 0 && len(f.Change) > 0 && f.Plan == nil {
				addNote(f, i18n.T("Another cluster reads the same line, so set the value for this one alone."))
			}
		}
	}
}
