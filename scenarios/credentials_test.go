package scenarios

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/credential"
)

// Otherwise a run would depend on a value that is replaced.
func TestNoSimulatedSettingIsNamedLikeACredential(t *testing.T) {
	for _, table := range tables() {
		for _, setting := range slices.Concat(table.Settings, table.Topology) {
			assert.False(t, credential.IsSetting(setting.Name, ""), setting.Name)
		}
	}
}

func TestTheLibraryKeepsItsComments(t *testing.T) {
	for _, e := range Library() {
		assert.False(t, credential.IsMentioned(string(e.Data)), e.Name)
	}
}

func TestAScenarioWithoutItsCredentialsMeansTheSame(t *testing.T) {
	const text = `name: &name shop # default_pass: hunter2
x-token: &lifetime 5s
x-checks: &checks {active-passive: [lost == 0]}
duration: *lifetime
workload: {producerRate: 1}
systems:
  x-base: {model: rabbitmq, version: "3.13", x-secret: &secret hunter2, broker: {default_user: *name, default_pass: *secret}}
  active-passive:
    like: x-base
    zones: {user: [n1, n2, n3]}
    queue: {x-queue-type: quorum, x-max-in-memory-length: 5}
expect: *checks
`
	redacted := WithoutCredentials([]byte(text))
	require.NotContains(t, string(redacted), "hunter2")

	var canonical []string
	for _, data := range [][]byte{[]byte(text), redacted} {
		s, problems := Load("s.yaml", data)
		require.Empty(t, problems.String())
		require.Equal(t, "shop", s.Name)
		require.Equal(t, "5s", s.Keys()["duration"])
		require.Equal(t, "[n1, n2, n3]", s.Keys()["active-passive.zones.user"])
		require.Len(t, s.Systems[0].Expect, 1)
		require.Subset(t, s.UnsimulatedSettings(s.Systems[0]), []string{"default_pass", "x-max-in-memory-length"})
		canonical = append(canonical, s.Canonical("active-passive"))
	}
	require.Equal(t, canonical[0], canonical[1])
}

func TestAProblemQuotesNoCredential(t *testing.T) {
	for _, line := range []string{
		"broker: {ssl.key.password: hunter2, unknown: 1}", "broker: {password: hunter2}", "ssl.key.password: hunter2",
		"broker: {ssl.key.password=hunter2}", "broker: {ssl.key.password:hunter2}", "broker: ssl.key.password = hunter2",
		"broker: {ssl.key.password: *hunter2}", "broker: {ssl.key.password: @hunter2}", `broker: {ssl.key.password: "hunter2}`,
		`broker: {sasl.jaas.config=Module required password="a hunter2";}`, "broker:\n      ssl.keystore.key: |\n        a\n     hunter2",
		"producer:\n      ssl.key.password hunter2", "producer: {ssl.key.password hunter2}", "producer:\n      acks: 1\n      ssl.key.password hunter2",
		"producer:\n      acks: 1\n        ssl.key.password hunter2", "producer:\n      password hunter2",
	} {
		_, problems := Load("s.yaml", []byte("name: a\nduration: 1s\nworkload: {producerRate: 1}\nsystems:\n  kafka:\n    version: '4.1'\n    "+line))
		assert.Regexp(t, `^s.yaml:([7-9]|10):\d+: `, problems.String(), line)
		assert.NotContains(t, problems.String()+problems.Report("zh"), "hunter2", line)
	}
}

func TestAMalformedSettingIsPassedOnWithoutItsCredential(t *testing.T) {
	for _, section := range []string{"ssl.key.password hunter2", "{ssl.key.password=hunter2}", "[ssl.key.password = hunter2]"} {
		assert.NotContains(t, string(WithoutCredentials([]byte("systems:\n  kafka:\n    broker: "+section))), "hunter2")
	}
}

func TestTheUsersNamesAreNoSectionsOrCredentials(t *testing.T) {
	s, problems := Load("s.yaml", []byte(`name: a
duration: 2s
workload: {producerRate: 1}
x-shared: {queue: &zones {users: [n1], b: [n2, n3]}}
systems:
  queue: {model: rabbitmq, version: "4.2", nodes: 3, zones: *zones, broker: {default_pass: hunter2}}
  bypass: {like: queue}
cases:
  consumer: {expect: {bypass: [lost == 0]}}
  systems: {systems: {queue: {broker: {default_pass: hunter2}}}}
`))
	require.Empty(t, problems.String())
	require.Equal(t, "[n1]", s.Keys()["queue.zones.users"])
	require.NotContains(t, string(s.Entry().Data), "hunter2")
}

func TestAMalformedVariationQuotesNoCredential(t *testing.T) {
	_, err := ParseVariation("broker.default_pass=hunter2")
	require.ErrorContains(t, err, "default_pass=REDACTED")
}

func TestOnlyAHarmlessValueIsRepeated(t *testing.T) {
	const broker = "{ssl.keystore.pwd: hunter2, confluent.tier.pwd: hunter2, confluent.tier.pin: 7345, confluent.tier.on: true, compression.type: lz4}"
	text := []byte(zoned + `systems: {kafka: {version: "4.1", broker: ` + broker + `, hosts: {broker-1: {confluent.own.pwd: hunter2}}}}`)
	s, problems := Load("s.yaml", text)
	require.Empty(t, problems.String())

	assert.NotRegexp(t, "hunter2|7345", fmt.Sprint(s.Keys(), s.Caveats(s.Systems[0]), s.Canonical("kafka"), string(WithoutHiddenValues(text))))
	assert.Subset(t, s.Keys(), map[string]string{
		"kafka.broker.confluent.tier.pwd": "…", "kafka.broker.confluent.tier.on": "true", "kafka.broker.compression.type": "lz4",
	})
	assert.Contains(t, string(WithoutCredentials(text)), "ssl.keystore.pwd: REDACTED")
}

func TestAnArgumentKeepsOnlyHarmlessValues(t *testing.T) {
	for argument, want := range map[string]string{
		"kafka.broker.confluent.pin=7345":                     "kafka.broker.confluent.pin=…",
		"kafka.hosts.broker-1.confluent.host=10.0.0.1":        "kafka.hosts.broker-1.confluent.host=…",
		"kafka.broker={confluent.pin: a, max.connections: 5}": "kafka.broker={confluent.pin: …, max.connections: 5}",
		"kafka.broker.ssl.key.password=a":                     "kafka.broker.ssl.key.password=REDACTED",
	} {
		assert.Equal(t, []string{want}, HideArguments([]string{argument}))
	}

	kept := []string{
		"kafka.broker.confluent.pin=null", "kafka.broker.log.retention.ms=5", "kafka.broker.max.connections=5", "streams[0].producers[0].rate=5",
		"rabbitmq.broker.cluster_formation.node_type=disc", "kafka.producer={acks:  1}", "duration=[", "seed",
	}
	assert.Equal(t, kept, HideArguments(kept))
}

func TestTheLibraryHasNoHiddenValue(t *testing.T) {
	for _, e := range Library() {
		assert.Equal(t, string(e.Data), string(WithoutHiddenValues(e.Data)), e.Name)
	}
}
