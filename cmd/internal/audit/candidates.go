package audit

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice"
	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// This file lists the candidates against a problem.

// mitigation is a candidate, and the plan that has it.
type mitigation struct {
	plan     *plan
	edits    []edit
	declared models.Cure // without its parts that the cluster has already
	tradeOff result.Text
	// before and after are the outcomes of the problem's failure without and with it, one for each seed that has tested it.
	before, after []outcome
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

// newMitigation applies a candidate to the latest plan. It returns nil unless that is worth testing against a problem.
func (s *study) newMitigation(p problem, c models.Cure, candidates []models.Cure, within scope, tried map[string]bool) *mitigation {
	if !p.showsCause(c) {
		return nil
	}
	base, m := s.latest(), &mitigation{}
	m.plan, m.edits = base.apply(c.Set, p.kind)
	text := i18n.Join(spelt(m.edits), ", ").En // candidates may differ only in what is set already
	if m.plan == nil || tried[text] || !s.admits(within, m) {
		return nil
	}
	tried[text] = true
	m.declared = c.Only(listSources(m.edits))

	// If a part of the candidate was set already, the trade-off is that of the first one that makes the same edits.
	i := slices.IndexFunc(candidates, func(other models.Cure) bool {
		_, edits := base.apply(other.Set, p.kind)
		return slices.Equal(spelt(edits), spelt(m.edits))
	})
	m.tradeOff = m.declared.TradeOff
	if i >= 0 {
		m.tradeOff = candidates[i].Only(listSources(m.edits)).TradeOff
	}
	return m
}

// showsCause reports whether a candidate addresses a cause of the problem. The other incidents of its run do not count.
func (p problem) showsCause(c models.Cure) bool {
	own := &result.Result{Incidents: []result.Incident{{Reasons: p.reasons}}}
	if !p.symptom.isOutage() {
		own.Harms = p.run.Harms
	}
	return advice.ShowsCause(own, c)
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
