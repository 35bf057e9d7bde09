package importer

import (
	"cmp"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file checks the values that the scenario does not get, because a server rejects those too.

// valueForms are the forms that the names of settings imply. RocketMQ has none: it ignores what it cannot parse.
var valueForms = []struct {
	model       string
	name, value *lazyregexp.Regexp
	shown       string
}{
	{"kafka", anyOf(`.*\.(ms|bytes|threads|seconds|minutes|hours|partitions|replication\.factor|isr|insync\.replicas|requests|messages) num\..* (advertised\.)?port`), anyOf(`[-+]?\d+`), "[0-9]+"},
	{"kafka", anyOf(`.*\.enable`), anyOf(`(?i:true|false)`), "true|false"},
	{"kafka", anyOf(`compression\.type`), anyOf(`uncompressed zstd lz4 snappy gzip producer`), "producer|uncompressed|gzip|snappy|lz4|zstd"},
	{"kafka", anyOf(`log\.message\.timestamp\.type`), anyOf(`CreateTime LogAppendTime`), "CreateTime|LogAppendTime"},
	{"kafka", anyOf(`(inter\.broker\.protocol|log\.message\.format)\.version`), anyOf(`[0-4]\.\d.*`), "3.9"},
	{"rabbitmq", anyOf(`(management|prometheus)\.(tcp|ssl|listener)\.port channel_max frame_max num_acceptors\.\w+ (ssl_)?handshake_timeout collect_statistics_interval`), anyOf(`\d+`), "[0-9]+"},
	{"rabbitmq", anyOf(`listeners\.(tcp|ssl)\.\w+`), anyOf(`(.*:)?\d+`), "[IP:]PORT"},
	{"rabbitmq", anyOf(`log\.(console|exchange|syslog) ssl_options\.fail_if_no_peer_cert`), anyOf(`true false`), "true|false"},
	{"rabbitmq", anyOf(`log\.\w+\.level`), anyOf(`debug info notice warning error critical alert emergency none`), "debug|info|warning|error|critical|none"},
}

// checkForm warns of a value that does not have the form which the name of its setting implies.
func (r *reader) checkForm(t *models.Table, section models.Section, it item) {
	value := strings.TrimSpace(it.value)
	if section != models.Broker || unset(value) || strings.Contains(value, "_") || it.guessed || it.built || it.from != "" ||
		strings.HasPrefix(it.name, "confluent.") || t.Model == "rabbitmq" && !it.inConf {
		return
	}
	for _, f := range valueForms {
		if f.model == t.Model && f.name.MatchString(it.name) && !f.value.MatchString(value) {
			r.assume(t.Model, it.at, cmp.Or(it.as, it.name), "the value does not have the form %s, so the server probably does not start; it is simulated as running", f.shown)
			return
		}
	}
}
