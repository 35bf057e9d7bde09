package audit

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file has the failure that min.insync.replicas and clean leader elections guard against.

// laggingID is the ID of the failure in which the followers fall behind and then the leader loses power.
const laggingID = "followers-behind"

// writebackSeconds is longer than Linux keeps a dirty page: vm.dirty_expire_centisecs plus vm.dirty_writeback_centisecs.
const writebackSeconds = 40

// laggingFollowers returns the failure of a Kafka leader whose followers have left the ISR, one before the others.
//
// With min.insync.replicas=1, the leader has acknowledged messages that are only in its page cache. An unclean election
// chooses the follower that fell behind first, which lacks acknowledged messages whatever the minimum. A safe topic
// rejects writes instead, for long enough that all acknowledged messages are on disk, so only loss counts.
func (p *plan) laggingFollowers(leader string, who result.Text, suffix string) []failure {
	if p.Model != kafka || p.count("brokers") == 1 || slices.Contains(p.opt.Ignore, laggingID) {
		return nil
	}
	session := "broker.session.timeout.ms"
	if p.count("zookeepers") > 0 {
		session = "zookeeper.session.timeout.ms"
	}
	// A leader checks its followers twice per replica.lag.time.max.ms (ReplicaManager.startup).
	shrinks := p.timeoutOf(leader, "replica.lag.time.max.ms")*3/2 + 5
	dies := powerLoss(leader)
	dies.delay = shrinks + max(shrinks, writebackSeconds)
	f := p.newFailure(laggingID+suffix, i18n.Textf("%s loses power after its followers fall behind", who), dies)
	f.lossOnly, f.lagging, f.seconds = true, true, failsAt+dies.delay+p.timeoutOf(leader, session)+10
	for i, followers := range p.followersInTurn(leader) {
		if len(followers) > 0 {
			f.faults = append(f.faults, fault{action: "partition", targets: []string{leader}, peers: followers,
				options: ", port: replication", delay: i * shrinks, lasts: dies.delay - i*shrinks + 1})
		}
	}
	return []failure{f}
}

// timeoutOf returns a timeout of a broker in seconds, up to the longest for which the audit waits.
func (p *plan) timeoutOf(broker, name string) int {
	return int(min(p.set.ForHost(broker).Int(models.Broker, name)/1000, longLoad))
}

// followersInTurn returns the follower that an unclean election would choose, and then all other brokers.
func (p *plan) followersInTurn(leader string) [2][]string {
	brokers := p.brokers()
	home := slices.Index(brokers, leader)
	first := brokers[(home+1)%len(brokers)]
	for i := range p.kinds {
		if k := &p.kinds[i]; p.replicasOf(k) > 2 && p.settingOf(k, models.Topic, uncleanElection).Value == "true" {
			first = brokerName(p.assignment(home, k)[1])
			break
		}
	}
	return [2][]string{{first}, slices.DeleteFunc(slices.Clone(brokers), func(b string) bool { return b == leader || b == first })}
}

// againstLagging keeps the mitigations that replicate a message before it is acknowledged, and adds clean elections to
// each, because a topic can lack both. An fsync would pass the simulation and still leave the message on a single disk.
func againstLagging(list []models.Cure) (out []models.Cure) {
	changes := func(m models.Cure, name string) bool {
		return slices.ContainsFunc(m.Set, func(set string) bool { return parseChange(set).name == name })
	}
	clean := slices.IndexFunc(list, func(m models.Cure) bool { return changes(m, uncleanElection) })
	for i, m := range list {
		if changes(m, "flush.messages") {
			continue
		}
		out = append(out, m)
		if clean >= 0 && i != clean && changes(m, minISR) {
			out = append(out, m.Plus(list[clean]))
		}
	}
	return out
}
