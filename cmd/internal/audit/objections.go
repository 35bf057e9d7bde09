package audit

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	objections "github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file measures and words the objections that are neither a loss nor an outage, such as a cluster that stays split.

// measuredAsOutages are the objections for which the audit has the symptoms writes and reads.
var measuredAsOutages = []result.ObjectionKind{
	objections.WritesUnrecovered, objections.ReadsUnrecovered, result.ObjectionKind(result.HarmWaiting), objections.FailedWithoutFault,
}

// otherGrounds are the kinds of objection that no other symptom measures. The symptom of each is firstObjection plus its index.
var otherGrounds = slices.DeleteFunc(slices.Clone(objections.Grounds), func(g objections.Ground) bool {
	return !auditrecord.Symptom(g.Kind).IsObjection() || slices.Contains(measuredAsOutages, g.Kind)
})

func (s symptom) isObjection() bool { return s >= firstObjection }

// ground returns the kind of objection that a symptom is; the zero Ground for a loss or an outage.
func (s symptom) ground() objections.Ground {
	if !s.isObjection() {
		return objections.Ground{}
	}
	return otherGrounds[s-firstObjection]
}

// concernsCluster reports whether a symptom is one of the servers, and not of some topics. The kind of its effect is 0.
func (s symptom) concernsCluster() bool { return s.isObjection() && s.ground().Figure.Harm == "" }

// measureObjections adds the objections of a run to its outcome, unless the user ignores them.
func (p *plan) measureObjections(o *outcome, f *failure, r *result.Result) {
	for i, g := range otherGrounds {
		reason, counts := explainObjection(r, g)
		if !counts || slices.Contains(p.opt.Ignore, string(g.Kind)) {
			continue
		}

		for _, kind := range p.findAffectedKinds(r, g) {
			o.add(effect{max(kind, 0), firstObjection + symptom(i)}, impact{size: result.Int(1), timing: f.timing, reasons: []result.Reason{reason}, run: r})
		}
	}
}

// findAffectedKinds returns the kinds of topics that have an objection in a run. One that counts no messages concerns all.
func (p *plan) findAffectedKinds(r *result.Result, g objections.Ground) (kinds []int) {
	if g.Figure.Harm == "" && slices.Contains(objections.ListKinds(r), g.Kind) {
		return []int{auditrecord.AllKinds}
	}

	for i := range r.Harms {
		if h := &r.Harms[i]; objections.KindOf(h) == g.Figure.Harm {
			kinds = slices.AppendSeq(kinds, maps.Keys(p.partitionsByKind(h.Partitions, "")))
		}
	}
	return kinds
}

// explainObjection returns why a run has a kind of objection, and false if it has none that can be a finding.
func explainObjection(r *result.Result, g objections.Ground) (result.Reason, bool) {
	found := objections.Filter(objections.Objections(r), g.Kind)
	if len(found) == 0 {
		return result.Reason{}, false
	}

	reason := result.Reason{Blocker: string(g.Kind), Text: found[0].Text}
	if g.Kind == objections.Exited {
		i := slices.IndexFunc(r.Exits, func(exit result.Exit) bool { return !isPartOfFault(exit, r.Faults) })
		if i >= 0 {
			reason.Text = r.Exits[i].Text
		}
		return reason, i >= 0
	}

	if i := slices.IndexFunc(r.Harms, func(h result.Harm) bool { return h.Kind == g.Figure.Harm && len(h.Reasons) > 0 }); i >= 0 {
		return r.Harms[i].Reasons[0], true
	}

	// A result lists no line after the one that is in force.
	if lines := slices.DeleteFunc(slices.Clone(r.Promises), func(line result.Promise) bool { return line.Cause != string(g.Kind) }); len(lines) > 0 {
		line := lines[len(lines)-1]
		reason.Text = line.WhyText()
		if name, _, isSetting := strings.Cut(line.By, "="); isSetting {
			reason.Setting = "broker." + name
		}
	}
	return reason, true
}

// isPartOfFault reports whether the server that exits has failed anyway. Every Kafka broker exits if its only disk is full, or if it
// restarts before its ZooKeeper session has expired. What clients suffer, and whether it returns, is judged as after a crash.
func isPartOfFault(exit result.Exit, faults []result.Fault) bool {
	return slices.ContainsFunc(faults, func(f result.Fault) bool {
		return f.Name != stallName && slices.Contains(f.Hosts, exit.Host) && f.From <= exit.At
	})
}

// followsLoss reports whether an effect is only the consumed part of a loss of the same topics.
func (o *outcome) followsLoss(e effect) bool {
	return e.symptom.ground().Figure.Harm == result.HarmDiscarded && slices.ContainsFunc(o.sorted(), func(other effect) bool {
		return other.kind == e.kind && other.symptom.isLoss()
	})
}

// listObjections returns the kinds of otherGrounds that any run of a failure has, whether they are findings or not.
func (o *outcome) listObjections() (kinds []string) {
	for _, g := range otherGrounds {
		has := func(r *result.Result) bool { return slices.Contains(objections.ListKinds(r), g.Kind) }
		if o.unplayed.IsZero() && slices.ContainsFunc(slices.Concat(o.runs, o.repetitions), has) {
			kinds = append(kinds, string(g.Kind))
		}
	}
	return kinds
}

// wordExpected tells the objections that are no finding: the failure is inherent, or they are a part of its fault.
func (s *study) wordExpected() (texts []result.Text) {
	for i, g := range otherGrounds {
		var conditions []result.Text
		for k, f := range s.failures {
			o := &s.before[k]
			isTold := slices.ContainsFunc(o.sorted(), func(e effect) bool {
				return e.symptom == firstObjection+symptom(i) && (!f.inherent || o.followsLoss(e))
			})
			if !isTold && slices.Contains(o.listObjections(), string(g.Kind)) {
				conditions = append(conditions, f.condition())
			}
		}

		if len(conditions) > 0 && !slices.Contains(s.plans[0].opt.Ignore, string(g.Kind)) {
			texts = append(texts, i18n.Textf("%s (%s)", g.Label, abridgeConditions(conditions)))
		}
	}
	return texts
}

// abridgeConditions lists the conditions of failures. After the last one, a mere "and 2 others" would read as more servers or disks.
func abridgeConditions(list []result.Text) result.Text {
	if len(list) > 3 {
		return i18n.Textf("%s, and in %d other failures", i18n.Join(list[:2], ", "), len(list)-2)
	}
	return i18n.List(list)
}

// describeObjections returns a finding about problems that are all objections, without their effects.
// It is never Healthy, because clients can use such a cluster.
func (s *study) describeObjections(problems []problem) auditrecord.Finding {
	first, base := leading(problems), s.plans[0]
	g := first.symptom.ground()
	f := auditrecord.Finding{ID: string(g.Kind), Title: capital(s.failures[first.failure].text), Cause: s.wordCause(first), Aspect: g.Label.Text()}

	f.Affects = base.kindNames(func(k int) bool { return hasKind(problems, k) })
	if slices.ContainsFunc(problems, func(p problem) bool { return p.symptom.concernsCluster() }) {
		f.Affects = i18n.T("the whole cluster")
	}
	for _, p := range problems {
		f.Checks = sliceutil.AppendNew(f.Checks, string(p.symptom.ground().Kind))
	}
	return f
}

// addObjections adds an effect for each kind of objection among some problems, with the failures that have it.
func (s *study) addObjections(f *auditrecord.Finding, problems []problem) {
	for _, alike := range grouped(problems, func(p problem) symptom { return p.symptom }) {
		first := leading(alike)
		var others []result.Text
		for _, p := range alike {
			f.Dependent = f.Dependent || (p.fixes > 0 && !s.isOriginal(p))
			f.Failures = sliceutil.AppendNew(f.Failures, s.failures[p.failure].id)
			if p.failure != first.failure {
				others = sliceutil.AppendNew(others, s.failures[p.failure].condition())
			}
		}

		text, failure := first.sentence(s.plans[first.fixes]), s.failures[first.failure]
		if f.Loss && failure.loses(&s.before[first.failure]) { // the loss tells what has broken
			text = first.symptom.ground().Label.Text()
		}
		text = s.qualifyByChance(text, first)
		if capital(failure.text) != f.Title {
			text = i18n.Textf(clauses, failure.condition(), text)
		}
		if first.fixes > 0 && !s.isOriginal(first) {
			text = i18n.Textf(withFixes, text)
		}
		if len(others) > 0 {
			text = i18n.Textf("%s; likewise %s", text, abridgeConditions(others))
		}
		f.Effects, f.Severity = append(f.Effects, text), cmp.Or(f.Severity, auditrecord.High)
		f.HasObjection = true
	}
}

// wordObjection says what the objection of a problem is. Its label does not tell how a cluster is stuck, so the run's words follow.
func (p problem) wordObjection(of *plan) result.Text {
	g := p.symptom.ground()
	if g.Kind != objections.Stuck {
		return g.Label.Text()
	}
	return i18n.Textf("%s: %s", g.Label, of.withUsersNames(p.run.StuckText()))
}

// wordEndedObjections says which objections the runs with a mitigation no longer have.
func (x *fix) wordEndedObjections() (texts []result.Text) {
	for _, one := range x.solved {
		switch g := one.symptom.ground(); {
		case g.Kind == objections.Stuck:
			texts = sliceutil.AppendNew(texts, i18n.T("the cluster recovers by itself"))
		case g.Kind != "":
			texts = sliceutil.AppendNew(texts, i18n.Textf("these runs no longer show that %s", g.Label))
		}
	}
	return texts
}
