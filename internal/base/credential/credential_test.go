package credential

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestIsName(t *testing.T) {
	for name := range strings.FieldsSeq(`ssl.keystore.password ssl.keystore.key listener.name.a.plain.sasl.jaas.config password.encoder.secret
		delegation.token.master.key confluent.license basic.auth.user.info default_pass default_user erlang_cookie aws.access_key_id
		cluster_formation.consul.acl_token innerClientAuthenticationCredentials initAuthenticationUser objectStoreSecretKey KAFKA_CLIENT_PASSWORDS
		ssl.key.pem sasl.oauthbearer.config metricsGrpcExporterHeader x-api-key`) {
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
		"queue.broker.default_pass=a":                              "queue.broker.default_pass=REDACTED",
		"cases.broker.default_pass=a":                              "cases.broker.default_pass=REDACTED",
		"kafka.broker.ssl.key.password:a":                          "kafka.broker.ssl.key.password:REDACTED",
	} {
		assert.Equal(t, want, RedactArgument(argument))
	}

	for _, argument := range []string{
		"kafka.producer.acks=1", "kafka.broker.ssl.key.password=null", "expect.active-passive=[lost == 0]", "kafka.zones={user: [broker-1]}",
		"kafka.broker=&a {loop: *a, user: {}}", "queue.zones.users=[n1]", "systems.queue.zones={users: [n1]}", "systems={queue: {zones: {users: [n1]}}}",
	} {
		assert.Equal(t, argument, RedactArgument(argument))
	}
}

func TestACredentialWithinAValue(t *testing.T) {
	for _, value := range []string{
		"principal=a secret=b", "https://h/d?api_key=a", "https://h/d?v=1&sig=a", "https://u:a/b@h/d", "https://token@h", "Authorization:Bearer a",
		"X-Api-Key: a", `{"accessKey":"a"}`, `{\"token\":\"a\"}`, "{'password': 'a'}", "1 ssl.key.password a",
	} {
		assert.True(t, IsAt("kafka.broker.option", value), value)
		assert.True(t, IsMentioned("option: "+value), value)
	}
	for _, value := range []string{"ex:user:created", "password:reset", "user=7", "PLAINTEXT://a:9092,SSL://b:9093", "https://h/@shop", "first pass: a"} {
		assert.False(t, IsAt("rabbitmq.producer.routing_key", value), value)
	}
}

func TestEveryPatternHasAClue(t *testing.T) {
	texts := []string{"paſſword=a", "amqp://a:b@host", "h?KEY=a", "h?a=b&Sig=c", "h?signature=a", "Authorization: a"}
	for _, name := range slices.Concat(words, exactWords, endings) {
		texts = append(texts, "a"+name+"=b")
	}
	for _, text := range texts {
		assert.True(t, IsMentioned(text), text)
	}
}

func TestProseIsNoMention(t *testing.T) {
	for _, text := range []string{
		`title: "First pass: one node"`, "# expected to pass: nothing is lost", `['ex:user:created', "users:topic"]`, "# the password is elsewhere",
	} {
		assert.False(t, IsMentioned(text), text)
	}
	for _, text := range []string{
		"{a: b, pass: c}", "a: b\n  pass: c", "# pass: a", "# the password: a", "# set default_pass: a", `{"user":"a"}`, "password:user:a", "  secretKey a\n",
	} {
		assert.True(t, IsMentioned(text), text)
	}
}

func TestEverySettingOfAFamilyIsHidden(t *testing.T) {
	for _, path := range strings.Fields(`kafka.broker.ssl.keystore.pwd kafka.hosts.broker-1.listener.name.a.sasl.x streams[0].producers[0].ssl.x
		rabbitmq.broker.ssl_options.pwd rabbitmq.broker.auth_ldap.dn_lookup_bind`) {
		assert.Equal(t, path+"=REDACTED", RedactArgument(path+"=a"))
	}
	for _, path := range strings.Fields("ssl.producer.acks streams.auth.topic.retention.ms kafka.network.tls") {
		assert.False(t, IsAt(path, "1"), path)
	}
}
