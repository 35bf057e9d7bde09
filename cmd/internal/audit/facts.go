package audit

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file has the findings that follow from the files without a simulation.

// presentFaults returns what does not work now.
func (p *plan) presentFaults() []auditrecord.Finding {
	offline := auditrecord.Finding{ID: offlineID, Title: i18n.T("A partition is offline now (from the file)"), Healthy: true, Outage: result.Never}
	broken := auditrecord.Finding{ID: "broken", Title: i18n.T("The cluster cannot work as configured (from the file)"), Healthy: true, Outage: result.Never,
		Note: i18n.T("The failures were simulated as if this were fixed.")}
	probable := auditrecord.Finding{ID: probablyBroken, Title: i18n.T("The cluster probably cannot work as configured (from the file)"), Outage: result.Never,
		Note: i18n.T("Something that is not in the files, or was not read, may prevent this. The failures were simulated as if it did.")}
	short := auditrecord.Finding{ID: belowMinISR, Title: i18n.T("An ISR is below min.insync.replicas now (from the file)"), Healthy: true, Outage: result.Never}
	return slices.Concat(p.fromFacts(broken), p.fromFacts(probable), p.fromPartitions(offline), p.fromPartitions(short), p.tooFewBrokers())
}

// probablyBroken is the ID of the finding that servers do not start or join unless something outside the files helps.
const probablyBroken = "probably-broken"

// diskLimit is the ID of the finding that a volume is below disk_free_limit. It is not certain, because some storage does not enforce sizes.
const diskLimit = "disk-limit"

// ignoredSetting is the ID of the finding that a server does not see a setting which its file seems to have.
const ignoredSetting = "ignored-setting"

// missingVolumes returns the finding that precedes all fixes, because those recreate the containers.
func (p *plan) missingVolumes() []auditrecord.Finding {
	return p.fromFacts(auditrecord.Finding{
		ID: "no-volume", Title: i18n.T("Containers are recreated (from the file)"), Loss: true,
		Change: []result.Text{i18n.T("a volume for the data directory of each server")},
		Plan:   p.describeMigration(models.Cure{Set: []string{migration.Volumes}}),
		After:  i18n.T("a recreated container keeps its messages, as the other findings assume"),
		Price:  i18n.T("a new volume starts empty"),
	})
}

// latentFaults returns what makes a later failure worse, and what may not work now.
func (p *plan) latentFaults() []auditrecord.Finding {
	isr := auditrecord.Finding{ID: outOfSyncID, Title: i18n.T("A replica is out of sync now (from the file)")}
	disk := auditrecord.Finding{ID: diskLimit, Title: i18n.T("The volume is smaller than disk_free_limit (from the file)"), Outage: result.Never}
	ignored := auditrecord.Finding{ID: ignoredSetting, Title: i18n.T("A server ignores a setting (from the file)")}
	return slices.Concat(p.fromFacts(disk), p.fromFacts(ignored), p.fromPartitions(isr))
}

// fromFacts completes a finding with the facts of its ID; it returns none if there is no such fact.
func (p *plan) fromFacts(f auditrecord.Finding) []auditrecord.Finding {
	for _, fact := range p.Facts {
		if fact.Kind == f.ID {
			f.Effects, f.Places = sliceutil.AppendNew(f.Effects, fact.Text), sliceutil.AppendNew(f.Places, placeOf(fact.At))
			f.Change, f.Checks = sliceutil.AppendNew(f.Change, fact.Fix), sliceutil.AppendNew(f.Checks, fact.Check)
		}
	}
	if len(f.Effects) == 0 {
		return nil
	}
	return []auditrecord.Finding{f}
}

// tooFewBrokers finds the replication factors that exceed the number of brokers. Kafka refuses to create such topics,
// whereas the simulation creates them with fewer replicas.
func (p *plan) tooFewBrokers() []auditrecord.Finding {
	brokers := p.count("brokers")
	if p.Model != kafka || len(p.Reading.Servers) == 0 || brokersAreAssumed(p.Topology) {
		return nil
	}
	f := auditrecord.Finding{ID: "too-few-brokers", Healthy: true, Outage: result.Never,
		Title: i18n.T("A replication factor exceeds the number of brokers (from the file)"),
		Cause: i18n.Textf("Kafka rejects a new topic with INVALID_REPLICATION_FACTOR if it has more replicas than the %s",
			counted("brokers", strconv.Itoa(brokers))),
		After: i18n.T("these topics can be created"), Price: i18n.T("they have fewer replicas than intended"),
		Note: i18n.T("The failures were simulated with these replication factors. More brokers would do too; " +
			"if the cluster has more than the files show, pass --nodes.")}
	add := func(s auditrecord.Setting, effect, change result.Text, subjects ...result.Text) {
		if n, _ := strconv.Atoi(asWritten(s).Value); n > brokers {
			f.Settings = append(f.Settings, s)
			f.Effects = sliceutil.AppendNew(f.Effects, effect)
			f.Change = append(f.Change, change)
			for _, subject := range subjects {
				f.Subjects = append(f.Subjects, subject.En)
			}
		}
	}
	addBrokers := func(name string, effect i18n.Msg) {
		s := p.settings(models.Broker, name)[0]
		add(s, effect.Text(), p.spell(change{models.Broker, name, strconv.Itoa(brokers)}, s), i18n.Raw(name))
	}
	if p.set.AtLeast("0.11") { // KIP-115
		addBrokers(offsetsFactor, "consumer groups never work, because __consumer_offsets cannot be created")
	}
	addBrokers(defaultFactor, "topics with the default replication factor cannot be created")
	for i := range p.kinds {
		if k := &p.kinds[i]; k.replicas > 0 {
			add(p.factorOf(k), i18n.Textf("%s cannot be created", k.text), i18n.Textf("replication factor %d for %s", brokers, k.text),
				slices.Concat(k.labels, k.safer)...)
		}
	}
	if len(f.Effects) == 0 {
		return nil
	}

	if !p.set.AtLeast("3.7") { // since then, Kafka requires no more in-sync replicas than a partition has
		const rejected i18n.Msg = "with fewer replicas than min.insync.replicas, writes with acks=all are rejected"
		addBrokers(minISR, rejected)
		for i := range p.kinds {
			if k := &p.kinds[i]; find(k.settings, minISR) != nil {
				add(p.settingOf(k, models.Topic, minISR), rejected.Text(), i18n.Textf("%s=%s for %s", minISR, strconv.Itoa(brokers), k.text))
			}
		}
	}

	if slices.ContainsFunc(p.Reading.Servers, func(s importer.Server) bool { return s.UnknownImage }) &&
		!slices.ContainsFunc(f.Settings, func(s auditrecord.Setting) bool { return s.From != importer.FromBroker }) {
		f.Healthy, f.Severity = false, auditrecord.Medium
		f.Title = i18n.T("The files do not show whether the image lowers a replication factor")
		f.Effects[0] = i18n.Textf("if the image keeps Kafka's default, %s", f.Effects[0])
	}
	return []auditrecord.Finding{f}
}

// brokersAreAssumed reports whether the files leave the number of brokers open.
func brokersAreAssumed(topology []importer.Value) bool {
	v := find(topology, "brokers")
	return v == nil || v.From == importer.Assumed
}
