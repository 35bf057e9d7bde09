package gate

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file finds the effects of failures that only one of two audits has or that have grown, and tells them from chance.

const (
	healthyID = "start"
	rollingID = "rolling"

	// longestTimer is the period of the clients' slowest timers. Their phase alone can add that much to an outage.
	longestTimer = 30 * second
)

// hostOrZone matches the part of a failure's ID that tells alike failures of different servers or zones apart.
var hostOrZone = regexp.MustCompile(`-((broker-[a-z]|broker|controller|zk|namesrv)-|n)?\d+`)

func familyOf(failure string) string { return hostOrZone.ReplaceAllString(failure, "") }

// findCounterparts returns the events of a cluster that correspond to a failure of another one. If it has none, as when servers
// were added, the failures of a broker stand in: a cluster that does not survive those gets no worse by a further one.
func (c *auditedCluster) findCounterparts(e auditrecord.Effect) []auditrecord.Event {
	among := func(families ...string) []auditrecord.Event {
		return slices.DeleteFunc(slices.Clone(c.Events), func(event auditrecord.Event) bool { return !slices.Contains(families, familyOf(event.ID)) })
	}

	switch own := among(familyOf(e.Failure)); {
	case len(own) > 0 || e.Symptom.IsObjection(): // how one failure ends says nothing about how another would
		return own
	case e.Symptom.IsLoss():
		return among("loses-power", "disk-lost")
	case strings.HasPrefix(e.Failure, "coordinator-"):
		return among("dies", "coordinator-dies", "coordinator-then-broker")
	case strings.HasSuffix(e.Failure, "-dies"):
		return among("dies")
	}
	return among("dies", "freezes")
}

// covers reports whether an effect that is a finding includes another. Where nothing is written, no read can be late.
func covers(known, e auditrecord.Effect) bool {
	followsLoss := e.Symptom == auditrecord.Skipped || e.Symptom == auditrecord.Symptom(result.HarmDiscarded)
	return known.Symptom == e.Symptom || (known.Symptom.IsLoss() && followsLoss) ||
		(known.Symptom == auditrecord.Writes && known.Size.IsNever() && e.Symptom == auditrecord.Reads)
}

// weigh returns how sure it is that a kind of topics in the other cluster lacks an effect of its own cluster. Where servers
// differ, the effect is new if one of those that now have it was safe.
func (p *clusterPair) weigh(e auditrecord.Effect, own, other *auditedCluster, kind int) (most evidence) {
	events := other.findCounterparts(e)
	if e.Symptom.IsObjection() && (!other.Record.WithObjections || len(events) == 0) { // the other audit cannot say that it lacks it
		return absent
	}
	if slices.ContainsFunc(events, func(event auditrecord.Event) bool { return !event.Unplayed.IsZero() }) {
		return absent // see compareUnplayed
	}
	if !other.findEvent(healthyID).Unplayed.IsZero() && !p.unrecorded { // clients could not start, so no failure was played
		return absent
	}

	for _, event := range events {
		if sliceutil.Overlap(other.Record.Servers[event.ID], own.Record.Servers[e.Failure]) &&
			familyOf(event.ID) == familyOf(e.Failure) {
			most = max(most, p.weighAgainst(e, own, other, kind, event))
		}
	}
	return max(most, p.weighAgainst(e, own, other, kind, events...))
}

// weighAgainst returns how sure it is that some events of the other cluster do not explain an effect.
func (p *clusterPair) weighAgainst(e auditrecord.Effect, own, other *auditedCluster, kind int, events ...auditrecord.Event) evidence {
	var size result.Number
	seeds := 1
	for _, event := range events {
		seeds = max(seeds, event.Seeds)
		for _, known := range other.Record.Effects {
			if known.Failure != event.ID || (known.Kind != kind && known.Kind != auditrecord.AllKinds) {
				continue
			}
			if (known.Found > 0 || known.Rare || event.Inherent) && p.isExplained(e, known, own) {
				return absent
			}
			if covers(known, e) {
				size = max(size, known.Size)
			}
		}
	}

	if chanceOfAllNew(e.Found, seeds, e.Seeds) <= rarely || (2*e.Found > e.Seeds && p.isBeyondTiming(e, size)) {
		return strong
	}
	return weak
}

// isExplained reports whether an effect of a cluster is no worse than a problem of the other cluster. An outage has to grow far
// to count, because timers add up differently with each seed. One that takes the place of a loss is the price of safety.
func (p *clusterPair) isExplained(e, known auditrecord.Effect, own *auditedCluster) bool {
	stopsWrites := func(o auditrecord.Effect) bool { return o.Symptom == auditrecord.Writes && o.Size.IsNever() }
	switch {
	case e.Symptom == auditrecord.Symptom(impact.Stuck) && stopsWrites(known) && len(own.Hosts) > len(p.base.Hosts):
		// A cluster that was too small to survive the failure could not split either.
		return !slices.ContainsFunc(own.Record.Effects, func(o auditrecord.Effect) bool { return o.Failure == e.Failure && stopsWrites(o) })
	case e.Symptom.IsLoss() || e.Symptom.IsObjection():
		return covers(known, e)
	case known.Symptom.IsLoss():
		return !slices.ContainsFunc(own.Record.Effects, func(o auditrecord.Effect) bool {
			return o.Failure == e.Failure && o.Kind == e.Kind && o.Symptom == known.Symptom
		})
	case e.Size.IsNever() && !p.changesDurability: // it may only have outlasted the run, by waiting for the same long timeout
		return covers(known, e)
	}
	return covers(known, e) && (known.Size.IsNever() || e.Size.Cmp(2*known.Size+longestTimer) <= 0)
}

// isBeyondTiming reports whether few seeds suffice to show that an effect is new. otherSize is its size in the other audit.
func (p *clusterPair) isBeyondTiming(e auditrecord.Effect, otherSize result.Number) bool {
	switch e.Symptom {
	case auditrecord.Expired:
		return true
	case auditrecord.Skipped: // it takes a consumer that reads a message within the millisecond before the failure
		return false
	case auditrecord.Writes, auditrecord.Reads:
		return e.Size.IsNever() || e.Size > otherSize+longestTimer
	}
	return p.changesDurability
}

// differsInDurability reports whether anything may differ that decides if a failure can lose messages.
func (p *clusterPair) differsInDurability() bool {
	was, is := p.base.Record, p.now.Record
	return (p.unrecorded && len(p.keys) > 0) || !p.base.hasTopicsOf(p.now) ||
		!slices.Equal(was.Guarantees, is.Guarantees) || !p.base.hasHostsOf(p.now) ||
		!maps.EqualFunc(was.Topics, is.Topics, slices.Equal) ||
		slices.ContainsFunc(p.keys, func(d Difference) bool { return d.changesRedundancy() || durabilityKeys.MatchString(d.Key) })
}

// durabilityKeys match the settings that decide where a message is when it is acknowledged, and which replica may lead.
var durabilityKeys = regexp.MustCompile(`(?i)sync|flush|unclean|acks$|rack$|role|version|confirms|durable|delivery_mode|\.ha-|partition_handling|StorePool`)

// capacityKeys match the settings that decide how much a broker carries and keeps, and not how it survives a failure.
var capacityKeys = regexp.MustCompile(`\.(num\.[a-z.]+|queued\.max\.requests|(log\.)?(retention|segment)\.[a-z.]+|[a-z.]+\.bytes)$`)

// change is a symptom that the same topics have in some failures, in only one of the audits.
type change struct {
	effects  []auditrecord.Effect
	topics   []string
	evidence evidence
}

// findChanges returns what only the second of two clusters suffers.
func (p *clusterPair) findChanges(without, with *auditedCluster) (list []*change) {
	for _, e := range with.Record.Effects {
		follows := func(o auditrecord.Effect) bool {
			return o.Failure == e.Failure && o.Kind == e.Kind && o.Found > 0 && o.Symptom != e.Symptom && covers(o, e)
		}
		isComparable := !p.mixesAudits || !e.Symptom.IsOutage()
		if e.Found == 0 || !isComparable || slices.ContainsFunc(with.Record.Effects, follows) || !with.findEvent(e.Failure).Unplayed.IsZero() {
			continue
		}
		next := p.findAffected(e, without, with)
		i := slices.IndexFunc(list, func(c *change) bool {
			return c.effects[0].Symptom == e.Symptom && c.evidence == next.evidence && slices.Equal(c.topics, next.topics)
		})
		if i >= 0 {
			list[i].effects = append(list[i].effects, e)
		} else if next.evidence != absent {
			list = append(list, next)
		}
	}
	return list
}

// findAffected returns the topics for which an effect is new. A topic that the other audit lacks is compared with those that
// only that one has or assumes, since it may have been renamed or undeclared, and otherwise with the safest topic there.
func (p *clusterPair) findAffected(e auditrecord.Effect, without, with *auditedCluster) *change {
	byKind, ofSafest, ofRenamed := map[int]evidence{}, absent, strong
	weighTopic := func(kinds []int) evidence {
		least := strong
		if len(kinds) == 0 { // a temporary queue survives nothing
			least = absent
		}
		for _, kind := range kinds {
			if _, known := byKind[kind]; !known {
				byKind[kind] = p.weigh(e, with, without, kind)
			}
			least = min(least, byKind[kind])
		}
		return least
	}
	for name, kinds := range without.Record.Topics {
		ofSafest = max(ofSafest, weighTopic(kinds))
		if with.Record.Topics[name] == nil || !without.Unseen.IsZero() {
			ofRenamed = min(ofRenamed, weighTopic(kinds))
		}
	}

	c := &change{effects: []auditrecord.Effect{e}}
	if e.Kind == auditrecord.AllKinds {
		c.evidence = ofSafest
		return c
	}
	for name, kinds := range with.Record.Topics {
		own := min(ofSafest, ofRenamed)
		switch same := without.findKinds(name); {
		case slices.ContainsFunc(same, without.isDown) && !p.unrecorded: // without a record, the kind includes the topics that worked
			own = absent // it had no messages to lose, which excuses no other topic
		case same != nil:
			own = weighTopic(same)
		}
		if own != absent && slices.Contains(kinds, e.Kind) {
			c.topics, c.evidence = append(c.topics, name), max(c.evidence, own)
		}
	}

	slices.Sort(c.topics)
	if len(c.topics) == len(with.Record.Topics) {
		c.topics = nil
	}
	return c
}

// findKinds returns the simulated kinds that stand for a topic; nil if the cluster lacks it.
func (c *auditedCluster) findKinds(topic string) []int {
	kinds, replicas := c.Record.Topics[topic], c.Record.Margins[auditrecord.Replicas]
	if kinds == nil && topic == auditrecord.AutomaticTopics {
		for name, margin := range replicas {
			if margin <= replicas["default.replication.factor"] {
				kinds = append(kinds, c.Record.Topics[name]...)
			}
		}
	}
	return kinds
}

// compareEffects reports the regressions and the gains. Beside a regression, what may be chance would only distract.
// An effect is not solved if it has only gone with its topics, or with the redundancy or the working of a weakened cluster.
func (p *clusterPair) compareEffects(isWeakened bool) {
	// A change that solves a problem may cost what the baseline's audit found with its own fixes. The repair of one topic
	// does not pay for what the others suffer.
	worked := func(e auditrecord.Effect) bool { return !p.base.isDown(e.Kind) }
	gains, allowed, record := p.findChanges(p.now, p.base), *p.base, *p.base.Record
	solves := slices.ContainsFunc(gains, func(c *change) bool { return slices.ContainsFunc(c.effects, worked) })
	if solves {
		record.Effects, allowed.Record = slices.Concat(record.Effects, record.Fixed), &record
	}

	worse := p.findChanges(&allowed, p.now)
	if solves && len(worse) > 0 && p.base.Source.IsUnfixed {
		p.decline(p.name, auditrecord.NeedsFixes, nil, i18n.Text{})
		return
	}

	worse = p.excuseSplits(worse)
	fails := slices.ContainsFunc(worse, func(c *change) bool { return c.evidence == strong })
	for _, c := range worse {
		problem := c.describe(p.now, Regression)
		if c.effects[0].Symptom == auditrecord.Expired {
			problem.Why = p.noteEarlierBaseline(problem.Why)
		}

		switch {
		case c.evidence == strong && len(p.keys) == 1 && p.keys[0].names("version") && !p.now.Unseen.IsZero(): // an assumption fails no gate
			p.decline(p.name, notAudited, p.keys, i18n.Textf("%s. No file lists the topics or queues, so that may not concern yours", problem.Why))
		case c.evidence == strong:
			p.reportCauses(problem, p.selectKeys(c.topics), func(d Difference) bool {
				return c.effects[0].Symptom == auditrecord.Expired || !capacityKeys.MatchString(d.Key)
			})
		case !fails:
			p.decline(p.name, Unsteady, nil, i18n.Textf("%s. Chance could explain that; audits with more seeds (--seeds 20) can decide it", problem.Why))
		}
	}

	for _, c := range gains {
		c.topics = slices.DeleteFunc(c.topics, func(name string) bool { return p.now.Record.Topics[name] == nil })
		if c.evidence == strong && !isWeakened && (c.topics == nil || len(c.topics) > 0) {
			p.report(c.describe(p.base, Improvement), nil)
		}
	}
}

func (c *auditedCluster) findEvent(id string) auditrecord.Event {
	if i := slices.IndexFunc(c.Events, func(e auditrecord.Event) bool { return e.ID == id }); i >= 0 {
		return c.Events[i]
	}
	return auditrecord.Event{}
}

// describe words a change of a cluster by its first failure, which is the most common one.
func (c *change) describe(of *auditedCluster, class Class) Problem {
	problem, first := Problem{Class: class, Topics: c.topics}, c.effects[0]
	for _, e := range c.effects {
		problem.Failures = append(problem.Failures, e.Failure)
	}
	problem.Failures, problem.metric = slices.Compact(problem.Failures), first.Symptom.Metric()

	condition := i18n.Textf("if %s", of.findEvent(first.Failure).Text)
	switch first.Failure {
	case healthyID:
		condition = i18n.T("even without a failure")
	case rollingID:
		condition = i18n.T("in a rolling restart")
	}
	problem.Why = i18n.Textf(comma, condition, wordEffect(first))
	if first.Joining {
		problem.Why = i18n.Textf("%s for consumers that start then", problem.Why)
	}

	problem.Why = qualify(problem.Why, c.topics)
	if n := len(problem.Failures) - 1; n > 0 {
		problem.Why = i18n.Pluralf(n, "%s; likewise in %d other failure", "%s; likewise in %d other failures", problem.Why, n)
	}
	return problem
}

func wordEffect(e auditrecord.Effect) i18n.Text {
	switch {
	case e.Symptom.IsObjection():
		return i18n.T(impact.FindGround(result.ObjectionKind(e.Symptom)).Label)
	case e.Symptom == auditrecord.Expired:
		return i18n.T("acknowledged messages expire before they are consumed")
	case e.Symptom == auditrecord.Skipped:
		return i18n.T("consumer groups skip acknowledged messages")
	case e.Symptom.IsLoss():
		return i18n.T("messages are lost")
	case e.Size.IsNever() && e.Symptom == auditrecord.Writes:
		return i18n.T("writes are down until repair")
	case e.Size.IsNever():
		return i18n.T("reads are down until repair")
	case e.Symptom == auditrecord.Writes:
		return i18n.Textf("writes are down for %s s", e.Size.Fixed(0))
	}
	return i18n.Textf("messages wait for their consumers for %s s", e.Size.Fixed(0))
}
