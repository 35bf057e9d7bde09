package claims

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

func parse(t *testing.T, text string) (c Claim) {
	require.NoError(t, yaml.Unmarshal([]byte(text), &c))
	return c
}

func newResult() *result.Result {
	return &result.Result{Incidents: []result.Incident{{
		Side: result.WriteSide, Kind: result.Down, To: result.Int(20),
		Reasons: []result.Reason{
			{Rule: "a", Because: "inner", Host: "n1", To: result.Int(15), Setting: "broker.tick", Value: "60", Text: i18n.Raw("n1 needs 2.5 s")},
			{Rule: "b", Host: "n10", From: result.Int(15), To: result.Int(20), Setting: "broker.poll", Incidental: true, Text: i18n.Raw("it waits for n10.")},
		},
	}}}
}

func TestOneFactMustHaveAllValues(t *testing.T) {
	facts := Extract(newResult(), View{})
	for claim, holds := range map[string]bool{
		"{side: write, rule: [a, inner], host: n1, setting: broker.tick=60, for: 14..15, length: 20}": true,

		"{side: read, rule: a}":      false,
		"{rule: [a, b]}":             false,
		"{rule: a, host: n10}":       false,
		"{rule: a, for: 15.1..}":     false,
		"{rule: a, for: ..14.9}":     false,
		"{setting: broker.tick}":     true,
		"{setting: broker.tick=6}":   false,
		"{setting: broker.poll}":     false,
		"{rule: b, names: n10}":      true,
		"{rule: b, names: n1}":       false,
		"{names: 2.5}":               true,
		"{names: 2}":                 false,
		"{names: 5}":                 false,
		"{rule: b, text: waits for}": true,
	} {
		assert.Equal(t, holds, len(parse(t, claim).Find(facts)) > 0, claim)
	}
}

func TestOnlyWhatIsPrintedCounts(t *testing.T) {
	facts := Extract(newResult(), View{Report: "Why  n1 needs\n     2.5 s"})
	assert.NotEmpty(t, parse(t, "{rule: a}").Find(facts))
	assert.Empty(t, parse(t, "{setting: broker.tick}").Find(facts))
	assert.Empty(t, parse(t, "{rule: b}").Find(facts))

	assert.Empty(t, parse(t, "{side: write}").Find(Extract(newResult(), View{Report: "n1 needs 2.5 s", Timeline: true})))
}

func TestProhibitionCannotDecay(t *testing.T) {
	v := Vocabulary{"host": {"n1"}, "setting": {"broker.tick"}}
	v.addDeclared()

	valid := parse(t, "{side: write, rule: common.server-down, host: n1, setting: broker.tick=60, for: 15.., text: the}")
	assert.NoError(t, v.CheckProhibition(valid))

	for _, claim := range []string{
		"{}", "{rule: []}", "{rul: common.server-down}", "{side: write, harm: lost}", "{rule: common.renamed}", "{blocker: renamed}", "{host: n2}",
		"{setting: broker.tock}", "{kind: slow}", "{open: yes}", "{length: 15.1}", "{length: 9..2}", "{length: 1s..}", "{text: a phrase that no message has}",
	} {
		assert.Error(t, v.CheckProhibition(parse(t, claim)), claim)
	}
}

func TestSearch(t *testing.T) {
	findLast := func(visits int, raced, held func(uint64) bool) (last uint64) {
		Search(5, visits, func(seed uint64) (bool, bool) {
			last = seed
			return raced(seed), held(seed)
		})
		return last
	}
	every := func(n uint64) func(uint64) bool { return func(seed uint64) bool { return seed%n == 0 } }

	require.EqualValues(t, 6, findLast(1, every(2), every(1)), "claims count only on a seed with the race")
	require.EqualValues(t, 14, findLast(1, every(2), every(7)), "it goes on until they hold")
	require.EqualValues(t, 24, findLast(10, every(2), every(7)), "and until it has visited ten")
	require.EqualValues(t, 4+SeedLimit, findLast(1, every(1000), every(1)))
}
