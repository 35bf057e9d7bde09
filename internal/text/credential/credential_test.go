package credential

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestIsName(t *testing.T) {
	for name := range strings.FieldsSeq(`ssl.keystore.password ssl.keystore.key listener.name.a.plain.sasl.jaas.config password.encoder.secret
		delegation.token.master.key confluent.license basic.auth.user.info default_pass default_user erlang_cookie aws.access_key_id
		cluster_formation.consul.acl_token innerClientAuthenticationCredentials initAuthenticationUser objectStoreSecretKey KAFKA_CLIENT_PASSWORDS`) {
		assert.True(t, IsName(name), name)
	}
	for name := range strings.FieldsSeq(`ssl.keystore.location ssl.protocol sasl.mechanism delegation.token.max.lifetime.ms key.serializer
		x-dead-letter-routing-key useReentrantLockWhenPutMessage streams.users.partitions KAFKA_VERSION`) {
		assert.False(t, IsName(name), name)
	}
}

func TestRedactArgument(t *testing.T) {
	for argument, want := range map[string]string{
		"kafka.broker.ssl.key.password=*a: {b":                     "kafka.broker.ssl.key.password=REDACTED",
		"kafka.hosts.broker-1.ssl.key.password=a":                  "kafka.hosts.broker-1.ssl.key.password=REDACTED",
		`streams[0].producers[0].sasl.jaas.config=M password="a";`: "streams[0].producers[0].sasl.jaas.config=REDACTED",
		"rabbitmq.broker.definitions.https.url=https://u:a@h/d":    "rabbitmq.broker.definitions.https.url=REDACTED",
		`rocketmq.producer.socksProxyConfig='{"password":"a"}'`:    "rocketmq.producer.socksProxyConfig=REDACTED",
		`kafka.producer={acks: 1, ssl.key.password: "a, b"}`:       "kafka.producer={acks: 1, ssl.key.password: REDACTED}",
		`kafka.producer={ssl.key.password: "a`:                     "kafka.producer=REDACTED",
		"kafka.broker.ssl.key.password:a":                          "kafka.broker.ssl.key.password:REDACTED",
	} {
		assert.Equal(t, want, RedactArgument(argument))
	}

	for _, argument := range []string{
		"kafka.producer.acks=1", "kafka.broker.ssl.key.password=null", "expect.active-passive=[lost == 0]", "kafka.zones={user: [broker-1]}",
		"kafka.broker=&a {loop: *a, user: {}}",
	} {
		assert.Equal(t, argument, RedactArgument(argument))
	}
}
