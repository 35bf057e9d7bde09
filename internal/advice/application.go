package advice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// maxConsumers is the most consumers to which a group is advised to grow.
const maxConsumers = 32

// ListCandidates returns a model's mitigations together with upgrades, and those that change the application or an operator's
// procedure, in order of preference. None of them changes a fault. defects are the quirks behind the incidents of the run.
func ListCandidates(model []models.Cure, sc *scenarios.Scenario, sys *scenarios.System, r *result.Result, defects []string) []models.Cure {
	loss := []string{"lost", "skipped"}
	scaleOut, overloaded := moreConsumers(sc, sys)
	expired := overloaded && !slices.ContainsFunc(r.Losses, func(l result.Loss) bool { return l.Cause != "retention" }) &&
		!slices.ContainsFunc(sc.FaultsOf(sys.Name), func(f faults.Spec) bool { return faults.KindOf(f.Action).ShiftsClock })
	against := func(m models.Cure, metrics ...string) models.Cure {
		m.Against = append([]string{"peak_lag", "read_availability"}, metrics...)
		return m
	}
	parked := deadLetterQueue(sc, sys)
	list := slices.Concat(UpgradesPast(r, sys.Table, models.AgainstDowntime, defects...), []models.Cure{
		models.Mitigation(loss, "processing has to be idempotent, because messages can be redelivered",
			"consumer.ack=after").Given("ack: auto", "ack: before"),
		models.Mitigation(loss, "a sending thread waits for each response", "producer.send=sync").Given("send: oneway"),
		against(scaleOut, loss...).Given("retention", "topic.retention.ms", "topic.retention.bytes").If(expired),
		sameSubscription(sc, sys),
		groupPerTopic(sc, sys),
		startOrder(sc, sys, r),
		restartAfterCatchUp(sc, sys),
		rejectOverflow(sc, sys, model),
		parked.Given("x-delivery-limit"),
	}, withDeadLetters(model, parked), []models.Cure{
		fasterLinks(sc, sys),
		against(scaleOut).Given("slow-consumer").Last(),
		against(withPrefetch(scaleOut, model)).Given("slow-consumer").Last(),
		models.Mitigation([]string{"write_availability"}, "the application learns of a failure only after it has sent later messages",
			"producer.send=async").Given(slowWrites...).If(sendsOneByOne(sys)),
		moreThreads(sc, sys).Given(slowWrites...).If(r.Metrics["write_outage"] <= result.Int(1)), // more sends would be caught in it
	}, Upgrades(r, sys.Table))
	return PutDefaultsFirst(list, sys.Set)
}

// fasterLinks returns the mitigation for a load that links of up to 1 Gbit/s cannot carry.
func fasterLinks(sc *scenarios.Scenario, sys *scenarios.System) models.Cure {
	const bytesPerMbit = 125_000
	have := sc.HardwareOf(sys).NIC
	change := fmt.Sprintf("/systems.%s.network.bandwidth=%dMbit", sys.Name, 10*have/bytesPerMbit)
	m := models.Mitigation(models.AgainstWrites, "it requires a faster network", change)
	m.Action = i18n.Textf("using links of %s instead of %s", blocker.Bits(10*have), blocker.Bits(have))
	return m.Given("common.busy-links", "common.interface-saturated").Last().If(have >= bytesPerMbit && have <= 1000*bytesPerMbit)
}

// slowWrites are the blockers under which each send takes long, but many can be under way at once.
var slowWrites = []string{"slow-network", "slow-replica", "disk-slow"}

// moreThreads returns the mitigation for applications that send synchronously from a few threads.
func moreThreads(sc *scenarios.Scenario, sys *scenarios.System) models.Cure {
	const threads = 64
	m := models.Mitigation([]string{"write_availability"}, "the application needs that many threads, and each send is still slow").Whole()
	m.Action = i18n.Textf("sending from %d threads per producer", threads)
	for i, s := range sys.Streams {
		_, partitions := sc.SizePaths(sys, i, 0)
		stream, listed := strings.CutSuffix(partitions, ".partitions")
		for k, g := range s.Producers {
			if listed && g.Send == models.Sync && g.MaxInFlight > 1 && g.MaxInFlight <= threads/4 {
				m.Set = append(m.Set, fmt.Sprintf("/%s.producers[%d].maxInFlight=%d", stream, k, threads))
			}
		}
	}
	return m
}

// listed combines those mitigations of a list that consist of one of some changes.
func listed(list []models.Cure, changes ...string) (all models.Cure) {
	for _, m := range list {
		switch {
		case len(m.Set) != 1 || !slices.Contains(changes, m.Set[0]):
		case len(all.Set) == 0:
			all = m
		default:
			all = all.Plus(m)
		}
	}
	return all
}

// settingsOf returns the settings of an entry of a stream's consumers.
func settingsOf(sys *scenarios.System, stream, entry int) *models.Resolved {
	s := &sys.Streams[stream]
	return sys.Set.ForStream(s).With(models.ConsumerSection, s.Consumers[entry].Settings)
}

// sharesWork reports whether the consumers of an entry divide the messages among them. Otherwise each receives all.
func sharesWork(sys *scenarios.System, stream, entry int) bool {
	switch set := settingsOf(sys, stream, entry); sys.Model {
	case "rabbitmq":
		return set.Str(models.Queue, "x-queue-type") != "stream"
	case "rocketmq":
		return set.Str(models.ConsumerSection, "messageModel") != "BROADCASTING"
	}
	return true
}

func sendsOneByOne(sys *scenarios.System) bool {
	return slices.ContainsFunc(sys.Streams, func(s models.Stream) bool {
		return slices.ContainsFunc(s.Producers, func(g models.ProducerGroup) bool { return g.Send == models.Sync && g.MaxInFlight <= 1 })
	})
}

// busiest returns the consumers that have the most work each, and how many consumers the highest rate of their stream
// keeps busy, in millionths. stream is -1 if no consumer takes time to process a message.
func busiest(sys *scenarios.System) (stream, entry int, work int64) {
	stream, count := -1, int64(1)
	for i, s := range sys.Streams {
		var peak int64
		for _, g := range s.Producers {
			var highest int64
			for _, step := range g.Rate {
				highest = max(highest, step.Micros())
			}
			peak += highest
		}
		for k, g := range s.Consumers {
			own := peak / 1000 * int64(min(g.Process, 600*sim.Second)/sim.Microsecond) / 1000
			own /= int64(models.Threads(settingsOf(sys, i, k)))
			if sys.Model == "rabbitmq" && g.FailPPM <= 900_000 && settingsOf(sys, i, k).Bool(models.ConsumerSection, "requeue") {
				own = own * 1000 / (1000 - g.FailPPM/1000) // each failure is another delivery
			}
			if g.Process > 0 && !g.Drain && sharesWork(sys, i, k) && (stream < 0 || own/int64(g.Count) > work/count) {
				stream, entry, work, count = i, k, own, int64(g.Count)
			}
		}
	}
	return stream, entry, work
}

// countConsumers returns the size to which a group should grow, given how many consumers the highest rate keeps busy, in
// millionths. Where each partition has one consumer, the one with the most partitions decides; partitions is 0 otherwise.
func countConsumers(have, partitions int, work int64) int {
	want := max(2*have, int((work/4*5+999_999)/1_000_000)) // with a quarter to spare
	if have >= partitions || work >= int64(partitions)*1_000_000 {
		return want // the partitions set no limit, or there have to be more of them
	}

	each := max(1, partitions/want)
	return (partitions + each - 1) / each
}

// countAssigned returns among how many partitions the consumers of a stream divide their work; 0 if they share each one.
func countAssigned(sys *scenarios.System, s *models.Stream) int {
	switch {
	case sys.Model == "kafka":
		return s.Partitions
	case sys.Model == "rocketmq" && (!sys.Set.AtLeast("5.0") || sys.Set.Str(models.Broker, "defaultMessageRequestMode") != "POP"):
		return s.Partitions * int(sys.Set.Int(models.Topology, "brokerGroups"))
	}
	return 0
}

// moreConsumers returns the mitigation that grows the busiest group. overloaded reports whether the group has less
// capacity than the highest rate needs.
func moreConsumers(sc *scenarios.Scenario, sys *scenarios.System) (m models.Cure, overloaded bool) {
	i, k, work := busiest(sys)
	if i < 0 {
		return m, false
	}
	s := sys.Streams[i]
	have := s.Consumers[k].Count
	assigned := countAssigned(sys, &s)
	want := countConsumers(have, assigned, work)
	consumers, partitions := sc.SizePaths(sys, i, k)
	if want > maxConsumers || slices.Contains(listSingledOut(sc, sys), consumerKind) {
		return m, false
	}
	m = models.Mitigation(nil, "the services that the consumers call get more requests at a time", fmt.Sprintf("/%s=%d", consumers, want))
	if s.Consumers[k].PoisonPPM > 0 && sys.Model == "rabbitmq" {
		m = m.Noting("If poison messages are retried without a limit, they accumulate, and this only postpones the problem.")
	}
	whose := i18n.Raw(s.Name)
	if group := s.Consumers[k].Group; slices.ContainsFunc(s.Consumers, func(g models.ConsumerGroup) bool { return g.Group != group }) {
		whose = i18n.Textf("group %q", group)
	}
	m.Action = i18n.Textf("running %d consumers of %s instead of %d", want, whose, have)
	if sys.Model == "rabbitmq" && have == 1 && len(s.Consumers) == 1 {
		m = m.Noting(unordered)
	}
	if assigned > 0 && assigned < want {
		need := (want*s.Partitions + assigned - 1) / assigned // on each broker group
		m = m.And(fmt.Sprintf("/%s=%d", partitions, need)).Noting("An existing backlog stays where it is.")
		m.TradeOff = i18n.Join([]i18n.Text{m.TradeOff, i18n.T("keys move to other partitions or queues, which can reorder their messages")}, "; ")
		if sys.Model == "kafka" && sys.Set.ForStream(&s).Int(models.Topic, "retention.bytes") > 0 {
			m = m.Noting("retention.bytes applies to each partition, so the topic then uses more disk space.")
		}
		m.Action = i18n.Textf("running %d consumers of %s instead of %d (with a partition or queue for each)", want, whose, have)
	}
	if action := growthOfGroup(s, k, want-have, whose); !action.IsZero() {
		m.Action = action
		if len(m.Set) > 1 {
			m.Action = i18n.Textf("%s (with more partitions or queues)", action)
		}
	}
	return m, work > int64(have)*1_000_000
}

// growthOfGroup describes added consumers in terms of their whole group, if their entry is only a part of it.
func growthOfGroup(s models.Stream, entry, added int, whose i18n.Text) i18n.Text {
	own := s.Consumers[entry]
	members, late := 0, false // those of the group that start together with the entry, and whether others start later
	for _, g := range s.Consumers {
		if g.Group == own.Group && g.Group != "new" {
			late = late || g.Start > own.Start
			if g.Start <= own.Start {
				members += g.Count
			}
		}
	}
	action := i18n.Textf("running %d consumers of %s instead of %d", members+added, whose, members)
	switch {
	case late:
		return i18n.Textf("%s before the later ones start", action)
	case members > own.Count:
		return action
	}
	return i18n.Text{}
}

// withPrefetch adds a prefetch limit to further consumers, if the first one would otherwise take the whole backlog.
func withPrefetch(scaleOut models.Cure, model []models.Cure) models.Cure {
	limit := listed(model, "consumer.prefetch=20")
	m := scaleOut.Plus(limit).Whole()
	m.Action = i18n.Textf("%s with prefetch=20", scaleOut.Action)
	return m.If(len(scaleOut.Set) > 0 && len(limit.Set) > 0)
}

const unordered i18n.Msg = "Consumers that share a queue do not process its messages in order."

// startOrder returns the mitigation that lets the node that stopped last change places with the one that is started first.
func startOrder(sc *scenarios.Scenario, sys *scenarios.System, r *result.Result) models.Cure {
	first := -1
	starts := func(i int) bool {
		o := &sc.Operations[i]
		return o.Do == "start" && o.When == nil && len(o.Order) > 0 && o.Concerns(sys.Name)
	}
	for i, o := range sc.Operations {
		if starts(i) && (first < 0 || o.At.Min < sc.Operations[first].At.Min) {
			first = i
		}
	}
	if first < 0 {
		return models.Cure{}
	}
	early, late := sc.Operations[first].Order[0], ""
	for _, e := range r.Events {
		if (e.Kind == "process-died" || e.Kind == "host-down") && e.T < result.Seconds(int64(sc.Operations[first].At.Min)) {
			late = e.Host
		}
	}
	m := models.Mitigation(models.AgainstDowntime, "the node that stopped last has to be able to start").Given("awaiting-tables").
		Noting("If it cannot, rabbitmqctl force_boot starts another node without it, which loses what only that node had.")
	m.Action = i18n.Textf("starting %s first (the node that stopped last)", late)
	for i, o := range sc.Operations {
		if starts(i) && (i == first || slices.Contains(o.Order, late)) {
			order := slices.Clone(o.Order)
			for k, node := range order {
				switch node {
				case early:
					order[k] = late
				case late:
					order[k] = early
				}
			}
			m.Set = append(m.Set, fmt.Sprintf("/operations[%d].order=[%s]", i, strings.Join(order, ",")))
		}
	}
	return m.If(len(m.Set) > 1)
}

// restartAfterCatchUp returns the mitigation for a rolling restart that goes on to the next server too early.
func restartAfterCatchUp(sc *scenarios.Scenario, sys *scenarios.System) models.Cure {
	m := models.Mitigation(models.AgainstFailure, "the rolling restart takes longer").Whole()
	m.Action = i18n.T("waiting until the replicas have caught up before restarting the next server")
	for i, o := range sc.Operations {
		if o.Do == "restart" && o.Concerns(sys.Name) && len(o.Order) > 1 && (o.Wait == "none" || o.Wait == "ready") {
			m.Set = append(m.Set, fmt.Sprintf("/operations[%d].wait=synced", i))
		}
	}
	return m.Given(tooFewReplicas...)
}

// tooFewReplicas are the blockers of a cluster in which too many servers are down at once.
var tooFewReplicas = []string{"isr-below-minimum", "no-majority", "no-controller", "no-eligible-leader", "unsynced-mirror-promoted"}

// rejectOverflow returns the mitigation for an operator's policy that limits the length of queues and drops what exceeds it.
func rejectOverflow(sc *scenarios.Scenario, sys *scenarios.System, model []models.Cure) models.Cure {
	for i, o := range sc.Operations {
		has := func(name string) bool {
			return slices.ContainsFunc(o.Definition, func(e models.Entry) bool { return e.Name == name })
		}
		if o.Do == "set-policy" && o.Concerns(sys.Name) && (has("max-length") || has("max-length-bytes")) && !has("overflow") {
			m := models.Mitigation(models.AgainstLoss, "a full queue rejects new messages, which the application has to publish again",
				fmt.Sprintf("/operations[%d].definition.overflow=reject-publish", i)).Given("retention")
			m.Action = i18n.Textf("adding overflow=reject-publish to the policy %s", o.Target)
			if lacksConfirms(sys) {
				m = m.Plus(listed(model, "producer.confirms=true")).Whole()
				m.Action = i18n.Textf("%s, with publisher confirms", m.Action)
			}
			return m
		}
	}
	return models.Cure{}
}

// lacksConfirms reports whether some RabbitMQ producer would not learn that a message was rejected.
func lacksConfirms(sys *scenarios.System) bool {
	return slices.ContainsFunc(sys.Streams, func(s models.Stream) bool {
		return slices.ContainsFunc(s.Producers, func(g models.ProducerGroup) bool {
			return !sys.Set.With(models.ProducerSection, g.Settings).Bool(models.ProducerSection, "confirms")
		})
	})
}
