package native

import (
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file checks the values that the scenario does not get, because a server rejects those too.

// valueForms are the forms that the names of settings imply. RocketMQ has none: it ignores what it cannot parse.
var valueForms = []struct {
	model       string
	name, value *lazyregexp.Regexp
	shown       string
}{
	{"kafka",
		source.AnyOf(
			`.*\.(ms|bytes|threads|seconds|minutes|hours|partitions|replication\.factor|isr|insync\.replicas|requests|messages) num\..* (advertised\.)?port`),
		source.AnyOf(`[-+]?\d+`), "[0-9]+"},
	{"kafka", source.AnyOf(`.*\.enable`), source.AnyOf(`(?i:true|false)`), "true|false"},
	{"kafka", source.AnyOf(`compression\.type`), source.AnyOf(`uncompressed zstd lz4 snappy gzip producer`), "producer|uncompressed|gzip|snappy|lz4|zstd"},
	{"kafka", source.AnyOf(`log\.message\.timestamp\.type`), source.AnyOf(`CreateTime LogAppendTime`), "CreateTime|LogAppendTime"},
	{"kafka", source.AnyOf(`(inter\.broker\.protocol|log\.message\.format)\.version`), source.AnyOf(`[0-4]\.\d.*`), "3.9"},
	{"rabbitmq",
		source.AnyOf(
			`(management|prometheus)\.(tcp|ssl|listener)\.port channel_max frame_max num_acceptors\.\w+ (ssl_)?handshake_timeout collect_statistics_interval`),
		source.AnyOf(`\d+`), "[0-9]+"},
	{"rabbitmq", source.AnyOf(`listeners\.(tcp|ssl)\.\w+`), source.AnyOf(`(.*:)?\d+`), "[IP:]PORT"},
	{"rabbitmq", source.AnyOf(`log\.(console|exchange|syslog) ssl_options\.fail_if_no_peer_cert`), source.AnyOf(`true false`), "true|false"},
	{"rabbitmq", source.AnyOf(`log\.\w+\.level`), source.AnyOf(`debug info notice warning error critical alert emergency none`),
		"debug|info|warning|error|critical|none"},
}

// CheckForm warns of a value that does not have the form which the name of its setting implies.
func (r *Reader) CheckForm(t *models.Table, section models.Section, it source.Item) {
	value := strings.TrimSpace(it.Value)
	if section != models.Broker || source.Unset(value) || strings.Contains(value, "_") || it.Guessed || it.Built || it.From != "" ||
		strings.HasPrefix(it.Name, "confluent.") || (t.Model == "rabbitmq" && !it.InConf) {
		return
	}
	for _, f := range valueForms {
		if f.model == t.Model && f.name.MatchString(it.Name) && !f.value.MatchString(value) {
			r.Log.Assume(t.Model, it.At, it.Spelling(),
				"the value does not have the form %s, so the server probably does not start; it is simulated as running", f.shown)
			return
		}
	}
}
