package scenarios

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// synonyms are words that users write for a key, by that key. A word may stand for several keys, of which a mapping
// has one at most.
var synonyms = [][2]string{
	{"action", "type kind fault"},
	{"allowProblems", "allow allowed ignore tolerate"},
	{"at", "time start after begin"},
	{"bandwidth", "speed throughput"},
	{"brokers", "nodes servers size"},
	{"capacity", "size space"},
	{"count", "replicas instances number"},
	{"do", "action op operation command"},
	{"duration", "for length time lasts"},
	{"every", "interval period repeat"},
	{"expect", "assert asserts checks expectations"},
	{"faults", "chaos failures events"},
	{"latency", "delay rtt"},
	{"memory", "ram mem"},
	{"messageSize", "size payload bytes"},
	{"nodes", "brokers servers size"},
	{"partitionsPerTopic", "partitions queues"},
	{"partitions", "queues"},
	{"producerRate", "rate tps qps"},
	{"producersPerTopic", "producers"},
	{"consumersPerTopic", "consumers"},
	{"rate", "tps qps"},
	{"selector", "target targets host hosts node broker"},
	{"slaves", "replicas"},
	{"streams", "topics queues"},
	{"systems", "clusters cluster system"},
	{"zones", "rack racks az azs datacenters datacentres sites"},
}

// elsewhere shows how to write keys that users look for in another mapping, by their spelling without separators.
var elsewhere = map[string]string{
	"capacity": "disk: {capacity: 20GB}", "diskcapacity": "disk: {capacity: 20GB}", "disksize": "disk: {capacity: 20GB}",
	"fsync": "disk: {fsync: 2ms}", "memory": "cpu: {memory: 8GiB}", "cpumemory": "cpu: {memory: 8GiB}",
	"ram": "cpu: {memory: 8GiB}", "cores": "cpu: {cores: 4}", "cpucores": "cpu: {cores: 4}",
	"latency": "network: {latency: 1ms}", "networklatency": "network: {latency: 1ms}",
	"bandwidth": "network: {bandwidth: 1Gbit}", "networkbandwidth": "network: {bandwidth: 1Gbit}",
}

// suggest returns the key of this mapping that an unknown key probably stands for, or "".
func (o *object) suggest(key string) string {
	if pair := asPair(key); pair != "" {
		return pair
	}
	for _, s := range synonyms {
		if slices.Contains(o.known, s[0]) && slices.Contains(strings.Fields(s[1]), strings.ToLower(key)) {
			return s[0]
		}
	}
	return o.d.nearest(key, o.known)
}

// misplaced says where an unknown key belongs, if it is a key of the hardware or of the top level.
func (o *object) misplaced(key string) i18n.Text {
	if form := elsewhere[strings.NewReplacer(".", "", "_", "", "-", "").Replace(strings.ToLower(key))]; form != "" {
		return i18n.Textf("unknown key; write `%s` at the top level", form)
	}
	if strings.HasPrefix(o.path, "systems.") && slices.Contains(topKeys, key) {
		return i18n.Textf("%s belongs at the top level", key)
	}
	return i18n.Text{}
}

// commonRoleOf maps the brokers' own names of a role to the selector that works for all of them.
var commonRoleOf = map[string]string{
	"leader": "primary", "master": "primary", "home": "primary",
	"follower": "replica", "slave": "replica", "mirror": "replica",
}

// assignment matches a key and a value that YAML reads as one string, such as acks=all or acks:all.
var assignment = regexp.MustCompile(`^([A-Za-z][\w.-]*) *[=:：] *([^\s=,]+)$`)

// asPair returns an assignment in YAML's syntax, or "" for any other text.
func asPair(text string) string {
	if m := assignment.FindStringSubmatch(text); m != nil {
		return m[1] + ": " + m[2]
	}
	return ""
}

// asMapping returns the mapping that an assignment stands for, or "" for any other node.
func asMapping(n *node) string {
	if pair := asPair(n.text); pair != "" {
		return "{" + pair + "}"
	}
	return ""
}
