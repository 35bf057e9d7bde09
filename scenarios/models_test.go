package scenarios

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const rows = `name: s
duration: 60s
workload: {producerRate: 10}
systems:
  kafka: {version: "4.4"}
  ours: {model: kafka, version: "4.4", producer: {acks: 1, linger.ms: 1}}
  twin: {model: kafka, version: "4.4", producer: {acks: 1, linger.ms: 1}}
  copy: {like: ours}
  tuned: {like: copy, producer: {linger.ms: 2}}
  bare: {like: ours, producer: null}
  rabbit: {like: kafka, model: rabbitmq, version: "4.2"}
`

func TestTwinRowsGetTheSameCase(t *testing.T) {
	c := casesOf(t, rows+`cases:
  a:
    models: {kafka: {producer: {linger.ms: 10, maxInFlight: 77}}}
    operations: [{at: 1s, do: restart, selector: broker-1, models: [kafka]}]
`)[0]
	require.NoError(t, check(t, schema(t), c.Entry().Data))
	require.Nil(t, c.System("rabbit"), "nothing happens to it")
	alone, problems := c.Entry().Load()
	require.Empty(t, problems.String())

	want := c.Canonical("ours")
	require.Regexp(t, `(?s)MaxInFlight=77.*linger.ms="10".*Do="restart"`, want)
	for _, name := range []string{"twin", "copy", "tuned"} {
		require.Equal(t, want, strings.ReplaceAll(c.Canonical(name), name, "ours"))
		require.Equal(t, c.Digest(name), alone.Digest(name))
	}
	require.Equal(t, c.Canonical("kafka"), strings.ReplaceAll(c.Canonical("bare"), "bare", "kafka"))
}

func TestModelsRankBetweenTheTopLevelAndTheSystemsOfACase(t *testing.T) {
	const ten = "models: {kafka: {producer: {linger.ms: 10}}}"
	for _, c := range []struct{ keys, set, want string }{
		{ten, "", "10 10 10 10 10 10 -"},
		{ten + ", systems: {ours: {producer: {linger.ms: 7}}}", "", "10 7 10 7 10 10 -"},
		{ten, "ours.producer.linger.ms=7", "10 7 10 7 10 10 -"},
		{"models: {kafka: {producer: {linger.ms: null}}}", "", "- - - - - - -"},
		{"models: {rocketmq: {slaves: 2}}", "", "- 1 1 1 2 - -"},
	} {
		var got []string
		for i, sys := range casesOf(t, rows+"cases: {a: {"+c.keys+"}}", strings.Fields(c.set)...)[0].Systems {
			got = append(got, "-")
			if n := sys.node.get("producer").get("linger.ms"); n != nil {
				got[i] = n.text
			}
		}
		require.Equal(t, c.want, strings.Join(got, " "), c)
	}
}

func TestModelsReachAnEntryWithoutKeys(t *testing.T) {
	c := casesOf(t, rows+"  rabbitmq:\ncases: {a: {models: {rabbitmq: {nodes: 5}}}}")[0]
	require.Len(t, c.System("rabbitmq").Hosts, 5)
}

func TestAFaultAddressesModels(t *testing.T) {
	for keys, want := range map[string][]string{
		"models: [rabbitmq]":                  {"rabbit"},
		"models: [rabbitmq], systems: [twin]": {"twin", "rabbit"},
		"models: [rocketmq]":                  nil,
	} {
		c := casesOf(t, rows+"cases: {a: {faults: [{at: 1s, action: kill, selector: primary, "+keys+"}]}}")[0]
		require.Equal(t, want, systemNames(c), keys)
	}
}

func TestWrongKeysOfACaseHaveAPosition(t *testing.T) {
	for keys, want := range map[string]string{
		"models: {kafak: {}}":           `12:22: cases.a.models.kafak: "kafak" is not one of`,
		"models: [kafka]":               "12:21: cases.a.models: must be a mapping",
		"models: {kafka: 1}":            "12:29: cases.a.models.kafka: must be a mapping",
		"models: {kafka: {like: ours}}": "12:30: cases.a.models.kafka.like: belongs under systems",
		"models: {kafka: {brokerz: 1}}": "12:30: cases.a.systems.kafka.brokerz: unknown key",
		"label: {fr: a}":                "12:21: cases.a.label.fr: unknown key",
		"onRequest: often":              "12:24: cases.a.onRequest: must be",
		"onRequest: true":               "12:8: cases: must have at least one case without onRequest",

		"faults: [{models: [ours], at: 1s, action: kill, selector: primary}]": `12:32: cases.a.faults[0].models: "ours" is not one of`,
	} {
		_, problems := Load("s.yaml", []byte(rows+"cases: {a: {"+keys+"}}"))
		require.Len(t, problems, 1, keys)
		require.ErrorContains(t, problems, want)
	}
}

func TestFaultsForNoSystemGetAWarning(t *testing.T) {
	const kill, restart = "{at: 1s, action: kill, selector: primary, ", "{at: 1s, do: restart, selector: primary, "
	for keys, want := range map[string]string{
		"faults: [" + kill + "models: [rocketmq]}]":                                  "12:1: faults: ",
		"operations: [" + restart + "models: [rocketmq]}]":                           "12:1: operations: ",
		"faults: [" + kill + "systems: [twin]}]\nonly: [ours]":                       "12:1: faults: ",
		"faults: [" + kill + "models: [rocketmq]}, " + kill + "models: [rabbitmq]}]": "",
		"faults: []": "",
	} {
		for _, wanted := range [][]string{nil, {"ours"}} { // the choice of --systems is no mistake of the file
			s, problems := LoadFor("s.yaml", []byte(rows+keys), wanted)
			require.Empty(t, problems.String())
			if want == "" {
				require.Empty(t, s.Warnings.String(), keys)
			} else {
				require.ErrorContains(t, s.Warnings, want+"no entry applies to a system that runs", keys)
			}
		}
	}

	c := casesOf(t, rows+"cases: {a: {faults: ["+kill+"models: [rocketmq]}], operations: ["+restart+"models: [kafka]}]}}")[0]
	require.ErrorContains(t, c.Warnings, "faults: no entry applies")
}
