package audit

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// checklist collects the fixes for well-known mistakes that no single failure shows.
type checklist struct {
	*plan
	advice []auditrecord.Advice
}

// recommendations checks a plan that has all fixes, so it repeats none of them.
func (p *plan) recommendations() []auditrecord.Advice {
	c := &checklist{plan: p, advice: []auditrecord.Advice{}}
	switch p.Model {
	case kafka:
		c.checkKafka()
		c.checkTransactions()
	case rocketmq:
		c.checkRocketMQ()
	case rabbitmq:
		c.checkRabbitMQ()
	}
	return c.advice
}

// recommend adds a change in the notation of a mitigation for the kind with an index, unless it changes nothing.
func (c *checklist) recommend(set string, kind int, why i18n.Msg) {
	_, edits := c.apply([]string{set}, kind)
	for _, e := range edits {
		c.advice = sliceutil.AppendNew(c.advice, auditrecord.Advice{Change: e.text, Why: why.Text(), At: e.current[0].At})
	}
}

func (c *checklist) checkKafka() {
	full := min(3, c.count("brokers"))
	for i := range c.kinds {
		k := &c.kinds[i]
		if least := c.settingOf(k, models.Topic, minISR); c.replicasOf(k) > 2 && least.Value == "1" {
			c.recommend("topic."+minISR+"=2", i, "acks=all succeeds with a single replica while the others are out of sync")
		}
		if c.settingOf(k, models.Topic, uncleanElection).Value == "true" && c.replicasOf(k) > 1 {
			c.recommend("topic.unclean.leader.election.enable=false", i, "an out-of-sync replica can become leader, which loses messages")
		}
	}
	if least := c.number(minISR); least > 1 && c.usesELR() && c.count("controllers") > 0 && find(c.Controllers, minISR) == nil {
		c.advice = append(c.advice, auditrecord.Advice{Change: verbatim(clusterMinISR(strconv.Itoa(least))), At: c.settings(models.Broker, minISR)[0].At,
			Why: i18n.T("with eligible leader replicas the cluster takes this value from the controllers and not from the brokers, and no file sets it for the controllers")})
	}
	if len(c.Reading.Servers) > 0 && c.number(defaultFactor) < full {
		c.recommend("broker."+defaultFactor+"="+strconv.Itoa(full), 0, "topics with the default replication factor have too few replicas")
	}
	if full > 1 {
		c.recommend("producer.acks=all", 0, "without it, acknowledged messages can be lost when the leader crashes")
	}
}

// checkTransactions checks the settings with which __transaction_state is created.
func (c *checklist) checkTransactions() {
	if !c.applies(models.Broker, transactionsFactor) {
		return
	}
	const why i18n.Msg = "transactions stop when a broker with a replica of their log fails"
	replicas := max(c.number(transactionsFactor), min(3, c.count("brokers")))
	if c.number(transactionsFactor) < replicas {
		c.recommend("broker."+transactionsFactor+"="+strconv.Itoa(replicas), 0, why)
	}
	if replicas > 2 && c.number(transactionsMinISR) >= replicas {
		c.recommend("broker."+transactionsMinISR+"="+strconv.Itoa(replicas-1), 0, why)
	}
}

func (c *checklist) checkRocketMQ() {
	if c.topology("mode") == "controller" && c.count("slaves") > 1 && c.number("minInSyncReplicas") < 2 {
		c.recommend("broker.minInSyncReplicas=2", 0,
			"while no slave is in sync, the master acknowledges alone and those messages are lost if it fails")
	}
}

func (c *checklist) checkRabbitMQ() {
	if c.count("nodes") > 2 && !c.set.Bool(models.Broker, "khepri_db") && c.set.Str(models.Broker, "cluster_partition_handling") == "ignore" {
		c.recommend("broker.cluster_partition_handling=pause_minority", 0,
			"both sides of a network partition keep accepting writes, and one side's messages are lost when it heals")
	}
	for i := range c.kinds {
		if find(c.kinds[i].policy, "ha-mode") != nil {
			c.recommend("policy.ha-sync-mode=automatic", i,
				"a mirror that joins later never receives the earlier messages, and can be promoted without them")
		}
	}
}

// limits returns what no setting changes.
func (p *plan) limits() []result.Text {
	list := []result.Text{}
	add := func(text i18n.Msg) { list = append(list, text.Text()) }
	switch {
	case p.Model == kafka:
		if slices.ContainsFunc(p.kinds, func(k kind) bool {
			if own := find(k.settings, minISR); own != nil {
				return p.replicasOf(&k) == 3 && own.Value == "2"
			}
			return p.replicasOf(&k) == 3 && p.number(minISR) == 2
		}) {
			add("with min.insync.replicas=2, writes stop when two of three replicas are down")
		}
		add("unflushed messages are lost if all replicas lose power at once")
	case p.Model == rabbitmq:
		add("a disk or memory alarm on one node blocks all publishers of the cluster")
	case p.promotes():
		add("a broker group accepts no writes while its master's disk is full or no master can be elected")
	default:
		add("no slave is promoted when a master fails; an operator must do that")
	}
	return list
}
