package play

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study/syllabus"
	"github.com/mqsim/mqsim/result"
)

// Subject is a chapter of the start page: scenarios in the order in which to study them.
type Subject struct {
	Title     result.Text `json:"title"`
	Scenarios []string    `json:"scenarios"`
}

// featured names the systems that show a scenario's lesson, where the page has no room for all of them. If it has
// room for only two, it takes the first two.
var featured = map[string]string{
	"backlog":                   "kafka-4-consumers kafka-4-consumers-1-partition kafka-1-consumer",
	"capacity":                  "kafka-1-partition kafka-3-partitions",
	"consumer-crash":            "kafka kafka-commit-before rabbitmq-auto-ack",
	"controller-outage":         "kafka-quorum-lost kafka-then-leader-dies kafka-then-follower-dies",
	"disk-full":                 "kafka rocketmq rabbitmq-plain",
	"failover":                  "kafka rocketmq rabbitmq-classic",
	"flush-by-role":             "rocketmq-async-async rocketmq-async-flush-sync-master rocketmq-sync-flush-async-master",
	"group-protocols":           "kafka-classic kafka-cooperative kafka-consumer",
	"half-messages":             "plain transactions undecided",
	"kafka-zookeeper-vs-kraft":  "kafka-zookeeper kafka-kraft",
	"leader-cut-from-metadata":  "kafka-acks1 kafka-acks-all",
	"machine-gone-for-ever":     "kafka rabbitmq-plain rocketmq-sync",
	"mirrors-do-not-scale":      "rabbitmq-mirrored rabbitmq-mirrored-5 rabbitmq-plain",
	"nothing-lost":              "rabbitmq-defaults rabbitmq-safe",
	"old-segments-go":           "kafka-reader-keeps-up kafka-late-earliest kafka-kept-a-week",
	"partition-strategies":      "rabbitmq-autoheal rabbitmq-pause-minority rabbitmq-default",
	"primary-crash":             "kafka rabbitmq-classic rocketmq",
	"primary-isolated":          "kafka kafka-acks1 rabbitmq-ignore",
	"primary-pause":             "kafka rocketmq rabbitmq-mirrored",
	"primary-power-loss":        "kafka kafka-one-copy kafka-one-copy-flush",
	"producer-cut-from-primary": "kafka rocketmq-2-groups rabbitmq-plain",
	"rack-power-loss":           "kafka kafka-flush rocketmq",
	"replica-crash":             "kafka kafka-acks1 rocketmq",
	"rocketmq-modes":            "classic controller dledger",
	"rolling-restart":           "kafka kafka-no-controlled-shutdown rocketmq",
	"slow-disk-no-failover":     "rocketmq-async-flush rocketmq-sync-flush kafka",
	"slow-link":                 "kafka kafka-acks1 rocketmq",
	"sync-master-dead-slave":    "rocketmq-sync rocketmq-async rocketmq-5.3-two-copies",
}

// subjects arranges scenarios by subject. The user's own come first. The cases of the comparison come last, because the web UI has
// their table, and each alone is only a fragment.
func subjects(own, library []Playable) (out []Subject) {
	if len(own) > 0 {
		out = append(out, Subject{Title: i18n.T("Your scenarios"), Scenarios: playableNames(own)})
	}
	var last []Subject
	for _, s := range syllabus.Arrange(playableNames(library)) {
		subject := Subject{Title: s.Title.Text(), Scenarios: s.Scenarios}
		if strings.HasPrefix(s.Scenarios[0], "comparison.") {
			last = append(last, subject)
		} else {
			out = append(out, subject)
		}
	}
	return append(out, last...)
}

func playableNames(list []Playable) (names []string) {
	for _, p := range list {
		names = append(names, p.Name)
	}
	return names
}
