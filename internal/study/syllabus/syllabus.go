// Package syllabus orders the scenarios and the interview questions by subject, basics first, for mqsim list and the page of mqsim play.
package syllabus

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
)

// Subject is a heading with the names of its scenarios, in the order in which to study them.
type Subject struct {
	Title     i18n.Msg
	Scenarios []string
}

var chapters = []struct {
	title     i18n.Msg
	scenarios string
}{
	{"The brokers compared: availability, message loss, performance and throughput", `comparison`},
	{"Basics: partitions, consumers and replicas", `one-message consumer-group more-consumers primary-crash acks-ladder isr-shrink
		high-watermark sparse-index peak-shaving push-or-pull queue-consumers late-subscriber commitlog-or-partitions`},
	{"Message loss", `three-losses nothing-lost confirm-or-nothing durable-matrix flush-by-role confirm-and-fsync send-statuses primary-power-loss
		rack-power-loss unclean-election first-in-line master-returns sync-master-dead-slave promoted-while-behind
		machine-gone-for-ever kafka-defaults-by-version bit-rot`},
	{"Failover and availability", `failover production-crash side-by-side leader-then-controller slave-reads groups-or-failover
		primary-crash-today replica-crash master-down two-masters plain-vs-mirrored
		quorum-vs-mirrored two-of-three min-isr-equals-factor kafka-zookeeper-vs-kraft controller-dies controller-outage
		rocketmq-modes dledger-switch controller-settings route-staleness nameserver-blackout zone-outage two-data-centres
		two-and-a-half-data-centres`},
	{"Duplicates, order and transactions", `three-duplicates consumer-crash idempotence order-by-key order-with-retries
		order-across-failover two-transactions half-messages open-transaction`},
	{"Consumer groups and backlog", `backlog hot-partition group-member-dies poll-too-slow blocking-consumer group-protocols
		consumer-gone-silent broadcast-or-clustering pull-or-pop shared-client-id consume-retry poison-message
		read-from-follower slave-for-the-late`},
	{"Network partitions and split brain", `split-brain primary-isolated partition-strategies autoheal-wrong-winner two-node-pause-minority
		quorum-minority khepri-partition leader-cut-from-metadata controller-master-isolated producer-cut-from-primary
		primary-pause idle-connection`},
	{"Routing, expiry and dead letters", `bindings-and-dead-letters exchange-types tag-filter unroutable-messages dead-letters
		delay-queue priority-queue queue-full old-segments-go log-compaction`},
	{"Performance and slow hardware", `producer-batching batching-throughput send-modes price-of-confirms capacity
		mirror-cost mirrors-do-not-scale mirror-sync-blocks slow-link cold-reader no-headroom slow-follower-disk slow-disk-no-failover
		broker-busy memory-alarm disk-full`},
	{"Restarts, upgrades and scaling", `rolling-restart rolling-deployment group-upgrade add-partitions add-queues
		throttled-reassignment`},
}

// Arrange puts each of the named scenarios under one subject, and a case in its parent's place. It omits the subjects that have none of them.
func Arrange(names []string) (subjects []Subject) {
	rest := slices.Clone(names)
	for _, chapter := range chapters {
		s := Subject{Title: chapter.title}
		for name := range strings.FieldsSeq(chapter.scenarios) {
			rest = slices.DeleteFunc(rest, func(given string) bool {
				parent, _, _ := strings.Cut(given, ".")
				if parent == name {
					s.Scenarios = append(s.Scenarios, given)
				}
				return parent == name
			})
		}
		subjects = append(subjects, s)
	}
	more, incidents := Subject{Title: "More scenarios"}, Subject{Title: "Publicly reported failures of real brokers"}
	for _, name := range rest {
		entry, _, _ := scenarios.Find(name)
		if _, ok := entry.Incident(); ok {
			incidents.Scenarios = append(incidents.Scenarios, name)
		} else {
			more.Scenarios = append(more.Scenarios, name)
		}
	}
	return slices.DeleteFunc(append(subjects, more, incidents), func(s Subject) bool { return len(s.Scenarios) == 0 })
}
