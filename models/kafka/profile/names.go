package profile

import (
	_ "embed"
	"strings"

	"github.com/mqsim/mqsim/models"
)

// configDefs lists the settings that Kafka's releases define. cmd/dev/generate/kafkasettings generates it.
//
//go:embed settings.txt
var configDefs string

// undeclared are the names that a real configuration may hold although no ConfigDef has them: families with a free suffix,
// the settings of authorizers, plug-ins and vendors, and quotas.
var undeclared = models.Names{
	models.Broker: `
		allow.everyone.if.no.acl.found alter.log.dirs.* config.providers* confluent.* connection_creation_rate consumer_byte_rate
		controller_mutation_rate cruise.control.* delegation.token.* follower.replication.throttled.replicas group.share.* group.streams.*
		leader.replication.throttled.replicas listener.name.* log.local.* max.connection* metrics.* oauth.* password.encoder.*
		producer_byte_rate remote.log.* request_percentage sasl.* security.protocol share.* ssl.* strimzi.* super.users zookeeper.ssl.*`,
	models.Topic:           `confluent.* remote.log.*`,
	models.ProducerSection: `config.providers* metrics.* sasl.* ssl.*`,
	models.ConsumerSection: `config.providers* metrics.* sasl.* ssl.*`,
}

// declared is a setting of a ConfigDef. It exists in the versions [since, until); "" leaves an end open.
type declared struct {
	section            models.Section
	name, since, until string
}

func declaredSettings() (all []declared) {
	for line := range strings.Lines(configDefs) {
		f := strings.Fields(line)
		if section, ok := models.SectionNamed(f[0]); ok {
			all = append(all, declared{section, f[1], strings.Trim(f[2], "-"), strings.Trim(f[3], "-")})
		}
	}
	return all
}

// addIdle makes a table accept every real setting that it has no row for, as one without effect.
func addIdle(t *models.Table) {
	t.Idle, t.Gone = undeclared, map[string]string{}
	for _, s := range declaredSettings() {
		if t.Find(s.section, s.name) != nil {
			continue
		}
		if undeclared.Has(s.section, s.name) {
			t.InFamilies = append(t.InFamilies, s.name)
		} else if t.Instead[s.name] == "" {
			t.Idle[s.section] += " " + s.name
		}
		if s.until != "" {
			t.Gone[s.name] = s.until
		}
	}
}
