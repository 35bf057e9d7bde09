package native

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file reads what Kafka's tools print, and gives each cluster its topics.

var (
	describeField = lazyregexp.New(
		`\b(TopicId|Topic|PartitionCount|ReplicationFactor|Configs|Partition|Leader|Adding Replicas|Removing Replicas|Replicas|` +
			`Isr|LastKnownElr|Elr|Offline|MarkedForDeletion):[ \t]*`)
	describeTopic = lazyregexp.New(`(?m)^\s*Topic:\s*\S+\s+(?:TopicId:\s*\S+\s+)?Partition(?:Count)?:`)
	configsOf     = lazyregexp.New(`(?m)^\s*(?:Dynamic |All |Default )?configs for (topic|broker|brokers)s? ?'?([^' ]*)'? ?(?:in the cluster )?are:?(.*)$`)
	configsLine   = lazyregexp.New(`(?i)^\s*(?:Dynamic |All |Default )?configs for `)
	reported      = lazyregexp.New(`^\s*([a-z][\w.\-]*)=(.*?) sensitive=(true|false) synonyms=\{(\w*)`)
)

// DescribesTopics recognises the output of kafka-topics.sh --describe.
func DescribesTopics(text string) bool { return describeTopic.MatchString(text) }

// DescribesConfigs recognises the output of kafka-configs.sh --describe.
func DescribesConfigs(text string) bool {
	return slices.ContainsFunc(strings.Split(text, "\n"), configsLine.MatchString)
}

// fields divides a line of kafka-topics.sh --describe.
func fields(line string) map[string]string {
	out := map[string]string{}
	found := describeField.FindAllStringSubmatchIndex(line, -1)
	for i, f := range found {
		end := len(line)
		if i+1 < len(found) {
			end = found[i+1][0]
		}
		out[line[f[2]:f[3]]] = strings.TrimSpace(line[f[1]:end])
	}
	return out
}

// DescribedTopics reads the output of kafka-topics.sh --describe.
func (r *Reader) DescribedTopics(text string, at source.Place) {
	for i, line := range strings.Split(text, "\n") {
		f := fields(line)
		name := f["Topic"]
		if name == "" {
			continue
		}
		where := at.Below(i, line)
		t := r.Out.Topic(name, "", where)
		if count, ok := f["PartitionCount"]; ok {
			t.Partitions, _ = strconv.Atoi(count)
			t.Copies, _ = strconv.Atoi(f["ReplicationFactor"])
			t.Items = append(t.Items, ConfigList(f["Configs"], where)...)
			continue
		}
		partition, err := strconv.Atoi(f["Partition"])
		if err != nil || partition < 0 || partition > 100_000 {
			continue
		}
		replicas, isr := ids(f["Replicas"]), ids(f["Isr"])
		for len(t.Assignment) <= partition {
			t.Assignment = append(t.Assignment, nil)
		}
		t.Assignment[partition] = replicas
		r.stateOf(name, partition, f["Leader"], replicas, isr, where)
	}
}

// stateOf notes a partition that is not as it should be.
func (r *Reader) stateOf(topic string, number int, leader string, replicas, isr []int, at source.Place) {
	partition := fmt.Sprintf("%s-%d", topic, number)
	if n, err := strconv.Atoi(leader); leader != "" && (err != nil || n < 0) {
		r.Out.State = append(r.Out.State, deployment.Fact{Kind: "offline", Topic: topic, Partition: partition, At: at,
			Text: i18n.Textf("%s has no leader, so it can be neither written nor read", partition)})
		return
	}
	var missing []string
	for _, id := range slices.Sorted(slices.Values(replicas)) {
		if !slices.Contains(isr, id) {
			missing = append(missing, strconv.Itoa(id))
		}
	}
	if len(missing) > 0 {
		fact := deployment.Fact{Kind: "isr", Topic: topic, Partition: partition, InSync: len(isr), Missing: strings.Join(missing, ", "), At: at}
		fact.Text = i18n.Textf("%s has only %d of %d replicas in sync; missing brokers: %s", partition, len(replicas)-len(missing), len(replicas), fact.Missing)
		r.Out.State = append(r.Out.State, fact)
	}
}

func ids(list string) []int {
	var out []int
	for _, word := range strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' }) {
		if n, err := strconv.Atoi(word); err == nil {
			out = append(out, n)
		}
	}
	return out
}

// ConfigList reads a=1,b=2, where a value may have commas of its own (cleanup.policy=compact,delete).
func ConfigList(text string, at source.Place) source.Items {
	var out source.Items
	for _, part := range strings.Split(text, ",") {
		name, value, ok := strings.Cut(part, "=")
		switch {
		case ok:
			out = append(out, source.Item{Name: strings.TrimSpace(name), Value: value, At: at})
		case len(out) > 0 && strings.TrimSpace(part) != "":
			out[len(out)-1].Value += "," + part
		}
	}
	return out
}

// DescribedConfigs reads the output of kafka-configs.sh --describe. Values that it calls sensitive, and those of users and
// clients, are passed over.
func (r *Reader) DescribedConfigs(text string, at source.Place) {
	add := func(source.Items) {}
	for i, line := range strings.Split(text, "\n") {
		where := at.Below(i, line)
		if configsLine.MatchString(line) {
			add = func(source.Items) {}
			m := configsOf.FindStringSubmatch(strings.Replace(line, "Configs for", "configs for", 1))
			if m == nil {
				continue
			}
			name := m[2]
			if m[1] == "topic" {
				t := r.Out.Topic(name, "", where)
				add = func(list source.Items) { t.Items = append(t.Items, list...) }
			} else {
				add = func(list source.Items) {
					r.Out.Dynamic = append(r.Out.Dynamic, deployment.Dynamic{ID: name, Items: list, At: where})
				}
				add(nil)
			}
			add(ConfigList(m[3], where))
			continue
		}
		if m := reported.FindStringSubmatch(line); m != nil && m[3] == "false" && m[4] != "DEFAULT_CONFIG" && m[4] != "" && m[2] != "null" {
			add(source.Items{{Name: m[1], Value: m[2], At: where}})
		}
	}
}

// FactorSettings name the replication factors of Kafka's own topics. They count only until the topics are created.
var FactorSettings = map[string]string{
	"__consumer_offsets":  "offsets.topic.replication.factor",
	"__transaction_state": "transaction.state.log.replication.factor",
}
