// Package cited knows which functions and files of the brokers' sources exist in which version, so that a reader of a result is
// sent to none that is not there. names.txt is made from the sources by
//
//	go run ./cmd/dev/generate/citations -kafka DIR -rocketmq DIR -rabbitmq DIR -ra DIR -osiris DIR
//
// with a git clone of each project, tags included.
package cited

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/models"
)

//go:embed names.txt
var text string

// names are, by model and name, the versions that have it; those of "versions" were looked at.
var names = sync.OnceValue(func() map[string][]string {
	out, model := map[string][]string{}, ""
	for line := range strings.Lines(text) {
		switch name, versions, ok := strings.Cut(strings.TrimSpace(line), ":  "); {
		case strings.HasPrefix(line, "# "):
			model = strings.TrimSpace(line[2:])
		case ok:
			out[model+" "+name] = strings.Fields(versions)
		}
	}
	return out
})

// name finds what may be a function, class or file in a sentence: GroupCoordinator.onExpireHeartbeat, rabbit_channel:handle_eol,
// HAConnection.java, SubscriptionState, rabbit_autoheal, docs/en/operation.md.
var name = regexp.MustCompile(`docs/[\w/]+\.md|\b[a-z]\w*(\.erl|:[a-z]\w+)|\brabbit_\w+|\b[A-Z]\w*[a-z]\w*\.[A-Za-z]\w+|\b[A-Z]+[a-z]+\w*[A-Z]\w*`)

// others are names that no source of a broker has: products, requests, properties, and what is written in other projects.
var others = []string{"ZooKeeper", "RocketMQ", "RabbitMQ", "KafkaTruncateToHighWatermark", "FindCoordinator", "Drocketmq.broker", "Drocketmq.client",
	"ClientCnxn.java", "ExpiryQueue.java", "dist_util.erl", "mnesia_controller:last_consistent_replica", "aten_detect.erl",
	"DLedgerLeaderElector.java", "DLedgerMmapFileStore.FlushDataService", "DLedgerMmapFileStore.appendAsFollower"}

// Names are the functions, classes and files that a sentence names.
func Names(sentence string) []string {
	return slices.DeleteFunc(name.FindAllString(sentence, -1), func(n string) bool { return slices.Contains(others, n) })
}

// Versions are those of a model's versions that have a function, class or file.
func Versions(model, name string) []string { return names()[model+" "+name] }

// In is the part of a source that exists in a version: a list, of which what the version lacks is left out.
func In(model, version, source string) string {
	known := Versions(model, "versions")
	if len(Names(source)) == 0 || len(known) == 0 {
		return source
	}
	at := known[0] // a version between two that were looked at is like the one before
	for _, v := range known {
		if models.CompareVersions(v, version) <= 0 {
			at = v
		}
	}
	parts := strings.Split(source, ", ")
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool {
		return slices.ContainsFunc(Names(part), func(n string) bool {
			return !strings.HasPrefix(n, "docs/") && !slices.Contains(Versions(model, n), at) // a page may be younger than what it describes
		})
	}), ", ")
}
