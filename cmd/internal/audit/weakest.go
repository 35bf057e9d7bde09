package audit

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file chooses the kinds that are simulated. Each simulated partition is put on the broker that fails, so a finding can name another
// broker than the one that holds the real partition.

// maxKinds bounds the time of an audit.
const maxKinds = 12

// safety says how well a kind survives failures.
type safety struct {
	// family is equal for the kinds whose margins can be compared.
	family string
	// margins are higher for a safer kind. The first is the number of spare replicas after the worst failure.
	margins []int64
	// sound says that nothing about the kind itself calls for a finding or a recommendation.
	sound bool
}

// covers reports whether the other kind is at least as safe in every respect, so that it passes if this one does.
func (s safety) covers(other safety) bool {
	return s.family == other.family && slices.EqualFunc(s.margins, other.margins, func(own, others int64) bool { return own <= others })
}

// candidate is a kind that may be simulated.
type candidate struct {
	*kind
	safety
}

// weakest returns the kinds to simulate, those with the fewest replicas first, and the labels of what they do not cover.
// It first takes the kinds that no other covers, which decide whether the audit passes. The remaining room goes to those
// that may need a fix of their own.
func (p *plan) weakest(kinds []kind) (simulated []kind, leftOut []result.Text) {
	var chosen []candidate
	rest := p.weakestFirst(kinds)
	for _, onlySound := range []bool{false, true} {
		var deferred []candidate
		for _, c := range rest {
			if len(chosen) < maxKinds && coverOf(c, chosen, onlySound) == nil {
				chosen = append(chosen, c)
			} else {
				deferred = append(deferred, c)
			}
		}
		rest = deferred
	}
	for _, c := range rest {
		if cover := cmp.Or(coverOf(c, chosen, true), coverOf(c, chosen, false)); cover != nil {
			cover.safer = append(cover.safer, c.labels...)
		} else {
			leftOut = append(leftOut, c.labels...)
		}
	}
	for _, c := range chosen {
		simulated = append(simulated, *c.kind)
	}
	slices.SortStableFunc(simulated, func(a, b kind) int { return a.replicas - b.replicas })
	return simulated, leftOut
}

// coverOf returns the last of the chosen kinds that covers a candidate, or nil.
func coverOf(c candidate, chosen []candidate, onlySound bool) *kind {
	for _, cover := range slices.Backward(chosen) {
		if cover.covers(c.safety) && (cover.sound || !onlySound) {
			return cover.kind
		}
	}
	return nil
}

// weakestFirst orders kinds so that each precedes those that it covers.
func (p *plan) weakestFirst(kinds []kind) (list []candidate) {
	domains := p.failureDomains()
	for i := range kinds {
		c := candidate{kind: &kinds[i]}
		switch p.Model {
		case kafka:
			c.safety = p.topicSafety(c.kind, domains)
		case rabbitmq:
			c.safety = p.queueSafety(c.kind, domains)
		}
		c.safety = p.withLimits(c.safety, c.kind)
		list = append(list, c)
	}
	slices.SortStableFunc(list, func(a, b candidate) int { return slices.Compare(a.margins, b.margins) })
	return list
}

func (p *plan) topicSafety(k *kind, d *failureDomains) safety {
	set, n := p.resolved(k, models.Topic), p.replicasOf(k)
	replicas, required := int64(n), set.Int(models.Topic, minISR)
	afterMachine := int64(n - min(k.stacked, largest(d.machines)))
	afterZone := int64(n - max(k.crowded, d.evenShare(n)))
	if largest(d.zones) == len(d.machines) { // the failure of the only zone is no finding
		afterZone = afterMachine
	}
	spare, clean := min(afterMachine, afterZone)-required, !set.Bool(models.Topic, uncleanElection)
	s := safety{family: k.written + strconv.FormatBool(k.acksAll), sound: spare >= 0 && required > 1 && clean && k.written == ""}
	s.margins = []int64{spare, afterMachine - required, afterZone - required, replicas - required, required,
		margin(clean), -set.Int(models.Topic, "flush.messages"), -set.Int(models.Topic, "flush.ms")}
	if len(p.victims) > 1 { // the brokers differ, so an inherited value cannot be compared with a topic's own
		for _, v := range k.settings {
			s.family += " " + v.Name
		}
	}
	return s
}

func (p *plan) queueSafety(k *kind, d *failureDomains) safety {
	if k.queueType() == "classic" {
		mirrored := find(k.policy, "ha-mode") != nil
		return safety{family: flow(slices.DeleteFunc(slices.Clone(k.policy), p.isAboutLimits)), margins: []int64{margin(mirrored) - 1}}
	}
	members, failing := p.countMembers(k), int64(max(largest(d.zones), largest(d.machines)))
	spare := members - failing - (members/2 + 1)
	s := safety{family: k.queueType(), margins: []int64{spare, members}, sound: spare >= 0}
	if failing > 1 { // a further member can then give one zone or machine half of the votes
		s.family += strconv.FormatInt(members, 10)
	}
	return s
}

// countMembers returns the number of replicas of a quorum queue or a stream.
func (p *plan) countMembers(k *kind) int64 {
	size, nodes := quorumSize, int64(p.count("nodes"))
	if k.queueType() == "stream" {
		size = streamSize
	}
	return min(cmp.Or(p.resolved(k, models.Queue).Int(models.Queue, size), nodes), nodes)
}

// resolved returns the settings that are in effect for a kind whose own settings are in a section.
func (p *plan) resolved(k *kind, section models.Section) *models.Resolved {
	return p.set.With(section, toSettings(k.settings)).With(models.Policy, toSettings(k.policy))
}

func toSettings(values []importer.Value) (out models.Settings) {
	for _, v := range values {
		out = append(out, models.Entry{Name: v.Name, Value: v.Value})
	}
	return out
}

func margin(safer bool) int64 {
	if safer {
		return 1
	}
	return 0
}
