package audit

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice"
	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// This file connects the audit with package advice.

// mitigation is a change that package advice has verified, and the plan that has it.
type mitigation struct {
	plan     *plan
	edits    []edit
	advice   result.Advice
	declared models.Cure // without its parts that the cluster has already
}

// scope says which mitigations a search tries.
type scope int

const (
	fixScope    scope = iota
	tuningScope       // only the settings of brokers and clients
	planScope
)

// admits reports whether some edits are within a scope. A fix never changes what an earlier one has set, never keeps
// the brokers from starting, and never exposes a known defect.
func (s *study) admits(within scope, m *mitigation) bool {
	if isPlan := len(migration.Select(listSources(m.edits))) > 0; isPlan || within == planScope {
		return isPlan == (within == planScope)
	}
	exposesDefect := len(m.plan.listDefects()) > len(s.latest().listDefects())
	return !exposesDefect && !changesAgain(m.edits, s.fixes) && len(m.plan.Recheck()) <= len(s.latest().Recheck())
}

// id returns the ID that the mitigation declares. Changing the brokers' default is another fix than changing single topics,
// and has its own ID.
func (m *mitigation) id() string {
	var names []string
	for _, e := range m.edits {
		names = append(names, e.name)
	}

	id := m.declared.ID
	if id == topicCopies && slices.Contains(names, defaultFactor) {
		return defaultCopies
	}
	if name, ok := inheritedFrom(m.plan.set.Table(), id); ok && slices.Contains(names, name) {
		return name
	}
	return id
}

// findMitigation returns the first of some candidates that helps against a problem with three seeds, or nil.
// It passes over those whose edits were tried, and adds to them.
func (s *study) findMitigation(ctx context.Context, p problem, candidates []models.Cure, within scope, tried map[string]bool) (*mitigation, error) {
	base, f := s.latest(), s.failures[p.failure]

	// Package advice pursues only the metrics that the mitigations claim to improve.
	narrowed := slices.Clone(candidates)
	for i := range narrowed {
		narrowed[i].Against = []string{p.symptom.metric()}
	}
	changed := map[string]*mitigation{"": {plan: base}}
	key := func(set []string) string { return strings.Join(set, "\n") }
	trialOf := func(set []string, seed uint64) trial {
		plan := changed[key(set)].plan
		return trial{plan, plan.like(f).timed(p.timing), seed}
	}
	var failed error
	found := advice.Find(advice.Subject{
		Result: p.project(p.run, p.impact), Mitigations: narrowed, OneProblem: true,
		Changes: func(set []string) bool {
			plan, edits := base.apply(set, p.kind)
			changed[key(set)] = &mitigation{plan: plan, edits: edits}
			text := i18n.Join(spelt(edits), ", ").En // mitigations may differ only in what is set already
			if plan == nil || tried[text] || !s.admits(within, changed[key(set)]) {
				return false
			}
			tried[text] = true
			return true
		},
		LosesInPause: func(set []string, length sim.Time, seed uint64) bool {
			plan := changed[key(set)].plan
			pause := plan.briefFreeze(length)
			outcomes, err := s.player.run(ctx, trial{plan, pause, seed})
			failed = cmp.Or(failed, err)
			return err == nil && pause.loses(&outcomes[0])
		},
		Run: func(t advice.Trial) *result.Result {
			trials := []trial{trialOf(t.Set, t.Seed)}
			if t.Seed == p.run.Seed+1 { // the first seed has passed, so the other runs are needed and can be parallel
				trials = append(trials, trialOf(nil, t.Seed), trialOf(t.Set, t.Seed+1), trialOf(nil, t.Seed+1))
			}
			outcomes, err := s.player.run(ctx, trials...)
			if _, refused := errors.AsType[scenarios.Problems](err); err != nil && !refused {
				failed = err
			}
			if err != nil || (!outcomes[0].unplayed.IsZero() && outcomes[0].effects[p.effect].run == nil) {
				return nil
			}
			if f.intolerable(p.symptom, outcomes[0].effects[p.effect]) && hasBolder(candidates, t.Set) {
				return nil
			}
			return p.project(outcomes[0].runs[0], outcomes[0].effects[p.effect])
		},
	}, false)
	if failed != nil || len(found) == 0 {
		return nil, failed
	}
	var set []string
	for _, change := range found[0].Set {
		set = append(set, strings.TrimPrefix(change, p.run.System+"."))
	}
	m := changed[key(set)]
	m.advice = found[0]
	for _, c := range candidates { // package advice adds a companion if a pause loses messages without it
		if c.Companion != nil {
			candidates = append(slices.Clip(candidates), c.Plus(*c.Companion))
		}
	}
	// Mitigations for different causes can make the same changes, each with its own note.
	alike := slices.DeleteFunc(slices.Clone(candidates), func(c models.Cure) bool { return !slices.Equal(c.Set, set) })
	tested := slices.IndexFunc(alike, func(c models.Cure) bool { return advice.ShowsCause(p.project(p.run, p.impact), c) })
	m.declared = alike[max(tested, 0)].Only(listSources(m.edits))
	// If a part of the mitigation was set already, the trade-off is that of the first one that makes the same edits.
	same := candidates[slices.IndexFunc(candidates, func(c models.Cure) bool {
		_, edits := base.apply(c.Set, p.kind)
		return slices.Equal(spelt(edits), spelt(m.edits))
	})]
	m.advice.TradeOff = same.Only(listSources(m.edits)).TradeOff
	return m, nil
}

// hasBolder reports whether the last candidate with the main setting of some changes gives it another value. A setting is
// advised once, so the milder value has to suffice.
func hasBolder(candidates []models.Cure, set []string) bool {
	key, _, _ := strings.Cut(cmp.Or(set...), "=")
	for _, m := range slices.Backward(candidates) {
		if strings.HasPrefix(cmp.Or(m.Set...), key+"=") {
			return m.Set[0] != set[0]
		}
	}
	return false
}

// modelMitigations returns what the model offers for the plan with only the kinds that an effect concerns.
func (p *plan) modelMitigations(e effect) ([]models.Cure, error) {
	narrow := *p
	if !e.symptom.concernsCluster() {
		narrow.kinds = p.kinds[e.kind : e.kind+1]
	}
	healthy := &p.failures()[0]
	sc, problems := narrow.scenario(healthy, healthy.seconds).Load(p.Name)
	if len(problems) > 0 {
		return nil, problems
	}

	if e.symptom == expired { // a model raises no limit for a queue that only the drain reads, but here the drain stands for a late consumer
		for _, s := range sc.Systems[0].Streams {
			for i := range s.Consumers {
				s.Consumers[i].Drain = false
			}
		}
	}
	return runner.Mitigations(sc, sc.Systems[0])
}

// mitigations returns the candidates against a problem, and against a loss also the model's safest settings.
func (p *plan) mitigations(against problem, f *failure, within scope) (list, safest []models.Cure, err error) {
	all, err := p.modelMitigations(against.effect)
	if err != nil {
		return nil, nil, err
	}
	all = p.withMoreCoordinators(all)
	if f.zone && p.kinds[against.kind].crowded > 0 {
		all = slices.Insert(all, 0, models.Mitigation(models.AgainstFailure,
			"replication crosses zones, which adds latency and may be billed", spreadReplicas).Named("rack-awareness"))
	}
	all = append(p.defaultTimeout(against.cause().Setting), advice.PutDefaultsFirst(all, p.set)...)
	all = append(all, advice.UpgradesPast(against.run, p.set.Table(), models.AgainstDowntime, against.cause().Quirk)...)
	for _, m := range slices.Concat(all, advice.Upgrades(against.run, p.set.Table())) {
		// The zone of a further server is unknown, so a zone failure cannot show whether that server helps.
		if !against.symptom.isTargetOf(m) || (f.zone && changesSection(m, models.Topology)) ||
			(within == tuningScope && changesSection(m, models.Topic, models.Queue, models.Policy)) {
			continue
		}

		if !m.LastResort {
			list = append(list, p.raiseBeyondReach(m))
		} else if against.symptom == lost || against.symptom == skipped {
			safest = append(safest, m)
		}
	}

	if f.lagging { // its candidates have all of the safest settings that replicate a message
		return againstLagging(list), nil, nil
	}
	return p.withSeparateMachines(list, p.like(f)), safest, nil
}

// isTargetOf reports whether a mitigation is meant for a symptom. Few name an objection, but most objections come from replicas
// that lack data or have diverged, as a loss does.
func (s symptom) isTargetOf(m models.Cure) bool {
	if s.isObjection() {
		return slices.Contains(m.Needs, string(s.ground().Kind)) || lost.isTargetOf(m)
	}
	return slices.Contains(m.Against, s.metric())
}

// withSeparateMachines adds the mitigations that separate the servers which a failure takes down together: alone, and
// with each of the others. They come first if no broker is left, because then hardly any setting helps.
func (p *plan) withSeparateMachines(list []models.Cure, f *failure) []models.Cure {
	if !f.takesSeveral() {
		return list
	}
	separate := models.Mitigation(models.AgainstFailure, "it requires more machines", migration.SeparateMachines).Named("separate-machines")
	more := []models.Cure{separate}
	for _, m := range list {
		both := separate.Plus(m)
		both.Against = m.Against
		more = append(more, both)
	}
	if p.allBrokersIn(f.faults[0].targets) {
		return slices.Concat(more, list)
	}
	return slices.Concat(list, more)
}

// defaultTimeout returns the mitigation that resets a timeout of the brokers, if that is what a cause names. Timeouts
// with the same first two words depend on each other, so they are reset too.
func (p *plan) defaultTimeout(setting string) []models.Cure {
	named := parseChange(setting)
	family := func(name string) string {
		if words := strings.Split(name, "."); len(words) > 3 {
			return words[0] + words[1]
		}
		return name
	}
	names := []string{named.name}
	for _, v := range p.Settings[models.Broker] {
		names = sliceutil.AppendNew(names, v.Name)
	}
	slices.Sort(names[1:]) // the order of a file's lines must not decide the ID

	var resets []models.Cure
	for _, name := range names {
		if named.section != models.Broker || family(name) != family(named.name) || !isTimeout(name) || !p.applies(models.Broker, name) {
			continue
		}
		if value, ok := p.set.Default(p.set.Table().Find(models.Broker, name)); ok {
			resets = append(resets, models.Mitigation(models.AgainstFailure, "a pause longer than the timeout then causes a failover", "broker."+name+"="+value))
		}
	}
	if len(resets) == 0 {
		return nil
	}
	return []models.Cure{resets[0].Plus(resets[1:]...)}
}

func isTimeout(setting string) bool { return strings.Contains(strings.ToLower(setting), "timeout") }

func changesSection(m models.Cure, sections ...models.Section) bool {
	return slices.ContainsFunc(m.Set, func(set string) bool { return slices.Contains(sections, parseChange(set).section) })
}

// project returns a run in which the problem's metric measures only the problem's effect, whose impact in that run is
// given. The other metrics still cover the whole run, so package advice sees what a mitigation makes worse.
func (p problem) project(run *result.Result, x impact) *result.Result {
	r := *run
	r.Verdict, r.Metrics, r.Incidents, r.Harms = result.Pass, result.Metrics{}, nil, nil
	maps.Copy(r.Metrics, run.Metrics)
	// The metric also counts the messages that a short drain leaves unread. The next round finds real skips.
	delete(r.Metrics, skipped.metric())
	delete(r.Metrics, "write_outage_partial") // the gaps may belong to another effect
	delete(r.Metrics, "read_outage_partial")
	if seconds := run.Window[1].Whole(); seconds > 0 { // a run that was repeated with a longer load sent more
		r.Metrics["acked"] = run.Metrics["acked"] / result.Number(seconds) * longLoad
	}
	size := x.size
	switch {
	case !p.symptom.isOutage():
		size = min(size, result.Int(1)) // losing fewer messages is no fix
		r.Harms = run.Harms
	case size.IsNever():
		size = result.Int(2 * longLoad)
	}
	if p.symptom == unready && x.run != nil {
		r.Metrics[writes.metric()], r.Metrics["write_served"] = size, 0 // the run has measured neither
	}
	r.Metrics[p.symptom.metric()] = size
	side := result.ReadSide
	if p.symptom == writes {
		side = result.WriteSide
	}
	r.Incidents = []result.Incident{{Side: side, Kind: result.Down, Open: x.size.IsNever(), Reasons: x.reasons}}
	return &r
}
