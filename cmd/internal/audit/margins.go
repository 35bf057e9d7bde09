package audit

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/models"
)

// This file counts the failures that the replicas and the volumes of a cluster tolerate, for mqsim compare.

func (p *plan) recordMargins() auditrecord.Margins {
	m, domains := auditrecord.Margins{}, p.failureDomains()
	for _, s := range p.AllStreams() {
		measure, failures := p.countTolerated(new(p.newKind(&s, domains)))
		for _, name := range listNames(&s) {
			if !s.Temporary() {
				m.Set(measure, name, failures)
			}
		}
	}

	if k := &p.kinds[len(p.kinds)-1]; p.Model != kafka && k.isUnnamed() {
		measure, failures := p.countTolerated(k)
		m.Set(measure, k.text.En, failures)
	}
	for _, name := range []string{defaultFactor, offsetsFactor, transactionsFactor} {
		if p.applies(models.Broker, name) && p.number(name) <= p.count("brokers") { // or else Kafka cannot create the topic
			m.Set(auditrecord.Replicas, name, p.number(name)-1)
		}
	}

	// The first server without a volume makes a new finding, so only the extent of an existing one is needed.
	if missing := p.missingVolumes(); missing != nil && !slices.Contains(p.opt.Ignore, missing[0].ID) {
		for _, s := range p.Reading.Servers {
			m.Set(auditrecord.Volume+":"+cmp.Or(s.Roles...), s.Name, int(margin(!s.Ephemeral)))
		}
	}
	return m
}

// countTolerated returns how many replicas of a kind can fail. Replicas that need a majority have a measure of their own, because
// a migration to them tolerates fewer failures and is safer all the same.
func (p *plan) countTolerated(k *kind) (measure string, failures int) {
	switch {
	case p.Model == kafka:
		return auditrecord.Replicas, p.replicasOf(k) - 1
	case p.usesDLedger():
		return auditrecord.Majority, p.count("slaves") / 2
	case p.Model == rocketmq:
		return auditrecord.Replicas, p.count("slaves")
	case k.queueType() != "classic":
		return auditrecord.Majority, int(p.countMembers(k)-1) / 2
	}

	params := p.settingOf(k, models.Policy, "ha-params").Value
	exactly, _ := strconv.Atoi(params)
	mirrors := map[string]int{"all": p.count("nodes"), "exactly": exactly - 1, "nodes": strings.Count(params, ",")}
	if mode := find(k.policy, "ha-mode"); mode != nil {
		failures = min(mirrors[mode.Value], p.count("nodes")-1)
	}
	return auditrecord.Replicas, failures
}
